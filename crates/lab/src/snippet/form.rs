//! The fields of the embed dialog.

use highwater_i18n::Locale;

use super::platform::Platform;
use crate::link::widget::{TOGGLES, VIEWS};

/// The views that a widget shows if it has no `show` attribute: the three timelines, but not the cluster view.
const DEFAULT_VIEWS: [bool; 4] = [true, true, true, false];

/// The author's choices in the embed dialog. Text is kept as typed; the widget itself reports invalid values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmbedForm {
    /// The publishing platform that the embed code is for.
    pub platform: Platform,
    /// Whether the widget shows each of the three timelines and the cluster view, in the order of [`VIEWS`].
    pub views: [bool; 4],
    /// Which of the settings in [`TOGGLES`] the reader can change.
    pub toggles: [bool; 4],
    /// The outcome that readers are asked to predict, such as `lost`. Empty if the widget asks no question.
    pub question: &'static str,
    /// The simulated time at which the widget starts, as the author typed it.
    pub start: String,
    /// The simulated time at which the widget ends, as the author typed it.
    pub end: String,
    /// The caption below the widget's diagram.
    pub caption: String,
    /// The widget's language.
    pub locale: Locale,
    /// The widget's colour scheme: `auto`, `light` or `dark`.
    pub theme: &'static str,
    /// Whether the widget's placeholder, shown until it loads, is a picture instead of a text link.
    pub picture: bool,
    /// Whether the widget loads only after the reader interacts with its placeholder picture.
    pub load_on_touch: bool,
    /// The URL at which the author publishes the picture. If empty, the platform's usual image path is used.
    pub picture_url: String,
}

impl EmbedForm {
    /// Creates the form with the default value of every widget option.
    pub fn new(locale: Locale) -> EmbedForm {
        EmbedForm {
            platform: Platform::Html,
            views: DEFAULT_VIEWS,
            toggles: [true; 4],
            question: "",
            start: String::new(),
            end: String::new(),
            caption: String::new(),
            locale,
            theme: "auto",
            picture: false,
            load_on_touch: false,
            picture_url: String::new(),
        }
    }

    /// Shows or hides one of [`VIEWS`]. The last visible view cannot be hidden.
    pub fn set_view(&mut self, index: usize, shown: bool) {
        self.views[index] = shown;
        self.views[index] |= !self.views.contains(&true);
    }

    /// The widget attributes that differ from their defaults.
    pub(super) fn attributes(&self) -> Vec<(&'static str, String)> {
        let list = |names: &[&str], chosen: [bool; 4]| {
            let names: Vec<_> = names
                .iter()
                .zip(chosen)
                .filter_map(|(name, on)| on.then_some(*name))
                .collect();
            if names.is_empty() {
                "none".to_owned()
            } else {
                names.join(",")
            }
        };
        let unless =
            |value: &str, default| (value.trim() != default).then(|| value.trim().to_owned());
        [
            (
                "show",
                (self.views != DEFAULT_VIEWS).then(|| list(VIEWS, self.views)),
            ),
            (
                "controls",
                self.toggles
                    .contains(&false)
                    .then(|| list(TOGGLES, self.toggles)),
            ),
            ("question", unless(self.question, "")),
            ("start", unless(&self.start, "")),
            ("end", unless(&self.end, "")),
            ("caption", unless(&self.caption, "")),
            ("theme", unless(self.theme, "auto")),
        ]
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)))
        .collect()
    }
}
