//! Parses the query of `embed.html`, which holds a lab link's parameters and the attributes of
//! `<highwater-lab>`. Those attributes are a public interface.

mod errors;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::{Counted, Expected, names, nearest};
use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::style::Theme;
use highwater_summary::scenes::FetchRows;

use super::v1;
use super::{LinkError, query};
use crate::controls::{Button, Buttons};
use crate::figure::names::is_broker_name;
use crate::figure::{AnswerLength, FigureSpec};
use crate::snippet::hosting;
use crate::toggle::Toggle;
pub use errors::{error_messages, with_view_suggestion};

/// The valid values of the widget's `question` attribute, which selects the outcome that the reader
/// predicts.
pub const QUESTIONS: &[&str] = &["lost", "acknowledged", "visible", "leader"];
/// The valid values of the widget's `theme` attribute.
pub const THEMES: &[&str] = &["auto", "light", "dark"];
/// The parameters that only widgets accept.
pub const NAMES: &[&str] = &[
    "show",
    "controls",
    "start",
    "end",
    "question",
    "caption",
    "theme",
    "autoplay",
    "height",
    "load",
    "heading",
    "answer",
    "rows",
    "columns",
    "hide",
    "layout",
    "lab",
    "buttons",
    "broker-names",
    "scene-titles",
    "fetch-rows",
];
/// The valid values of the `layout` attribute, which arranges the cluster view.
const LAYOUTS: &[&str] = &["rows", "tree"];
/// The values of the `load` attribute. This module only validates them; the widget's boot script
/// applies them.
const LOADS: &[&str] = &["near", "touch"];
/// The maximum length of a widget's heading, caption or question, in characters.
pub const LONGEST: usize = 600;
/// The maximum length of a row's title, in characters.
const LONGEST_TITLE: usize = 120;
/// The maximum number of runs in a table of outcomes: its rows times its columns.
pub const MAX_RUNS: usize = 12;
/// The minimum and maximum of the widget's `height` attribute, in px.
pub const HEIGHT_LIMITS: (u32, u32) = (80, 4_000);
/// The width in px below which a widget and its placeholder use the phone layout. `embed.js` and
/// `widget.css` repeat it.
pub const NARROW_BREAKPOINT: u32 = 660;

/// The default height of a widget with one diagram, in px. `embed.js` has a copy of this and the
/// next three constants, so that it can reserve space on the page.
const BASE_HEIGHT: u32 = 640;
/// The extra height of a widget that asks the reader a question, in px.
const QUESTION_HEIGHT: u32 = 160;
/// The extra height of a widget that shows both the cluster view and timelines, in px.
const SECOND_DIAGRAM_HEIGHT: u32 = 300;
/// The default heights of a widget with `buttons` in a wide and in a narrow column, in px.
const RUNNING_HEIGHTS: [u32; 2] = [860, 960];

/// The step that a script needs if its widget has `buttons`.
pub(crate) const TRAFFIC_STEP: Expected = Expected::OneOf(&["traffic every 500ms for 60s"]);

/// The outcome that a question asks the reader to predict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PredictionKind {
    /// Which records are lost at the end.
    Lost,
    /// Which records were acknowledged.
    Acknowledged,
    /// Which records a consumer could read.
    Visible,
    /// Which broker is the leader at the end.
    Leader,
}

impl PredictionKind {
    /// All kinds, in the order of [`QUESTIONS`].
    pub const ALL: [PredictionKind; 4] = [
        PredictionKind::Lost,
        PredictionKind::Acknowledged,
        PredictionKind::Visible,
        PredictionKind::Leader,
    ];
}

/// The value of the `height` attribute of `<highwater-lab>`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Height {
    /// No height was given, as in a plain iframe that the author sizes with CSS.
    #[default]
    Unspecified,
    /// The host page resizes the frame to the height that the widget reports.
    Auto,
    /// A fixed height in px.
    Fixed(u32),
    /// Two heights in px, for a wide and for a narrow page column. They apply until the reader
    /// presses "Show all".
    Fitted([u32; 2]),
    /// The widget is as tall as its content, which is unknown until it loads. The Share dialog uses
    /// this to measure a figure.
    Content,
}

/// The options of an embedded widget, parsed from the attributes of `<highwater-lab>`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WidgetOptions {
    /// The widget's heading, diagrams, controls and question.
    pub figure: FigureSpec,
    /// The simulated time at which the widget's diagrams and playback start.
    pub start: Option<Millis>,
    /// The simulated time at which the widget's diagrams and playback end.
    pub end: Option<Millis>,
    pub autoplay: bool,
    /// Whether the widget's iframe has a fixed height, fits its content or is sized by the host
    /// page's CSS.
    pub height: Height,
    /// The URL that "Open in the lab" leads to instead of this copy's lab. An empty one removes the
    /// link.
    pub lab: Option<String>,
    /// The query parameters that are not widget options. They choose the scenario and its settings,
    /// as in a lab link.
    pub link: String,
    /// One error for each invalid attribute of `<highwater-lab>`.
    pub mistakes: Vec<LinkError>,
}

impl WidgetOptions {
    /// The height in px that the host page reserves before the widget loads, as
    /// `[wide column, narrow column]`. The widget keeps this height until the reader presses "Show
    /// all". [`Height::Content`] reserves 0.
    pub fn collapsed_heights(&self) -> [u32; 2] {
        let two_diagrams =
            self.figure.parts.has(FigurePart::Cluster) && self.figure.has_timelines_or_messages();
        let default = BASE_HEIGHT
            + u32::from(self.figure.question.is_some()) * QUESTION_HEIGHT
            + u32::from(two_diagrams) * SECOND_DIAGRAM_HEIGHT;

        match self.height {
            Height::Fixed(height) => [height; 2],
            Height::Fitted(heights) => heights,
            Height::Content => [0; 2],
            Height::Unspecified | Height::Auto if self.figure.has_buttons() => RUNNING_HEIGHTS,
            Height::Unspecified | Height::Auto => [default; 2],
        }
    }
}

/// A toggle's name in the `controls` attribute.
pub fn control_name(toggle: Toggle) -> &'static str {
    match toggle {
        Toggle::Acks | Toggle::MinIsr | Toggle::LagLimit => toggle.name(),
        Toggle::Unclean => "unclean",
        Toggle::Elr => "elr",
    }
}

/// Splits a bulleted caption into lines: "• a • b" gives "• a" and "• b". A caption with no leading
/// `•` stays one line.
pub fn caption_lines(caption: &str) -> Vec<String> {
    match caption.strip_prefix('•') {
        Some(items) => items
            .split('•')
            .map(|item| format!("• {}", item.trim()))
            .collect(),
        None => vec![caption.to_owned()],
    }
}

/// Resolves a setting's name or alias to its full name.
fn full_name(name: &str) -> Option<&'static str> {
    names::find(name).map(|setting| setting.name)
}

/// Parses a widget's URL query. Invalid options are reported in [`WidgetOptions::mistakes`] and
/// ignored, except that a list keeps its valid items and overlong text is truncated.
pub fn read(address: &str) -> WidgetOptions {
    let mut options = WidgetOptions::default();
    let mut link: Vec<(String, String)> = Vec::new();
    let mut seen: Vec<&str> = Vec::new();
    for parameter in query::parameters(address) {
        let (given, value) = (&parameter.name, &parameter.value);
        let Some(name) = NAMES.iter().find(|name| given.eq_ignore_ascii_case(name)) else {
            add_link_parameter(&mut link, given, value);
            continue;
        };
        if seen.contains(name) {
            reject_attribute(&mut options, name, value, Expected::Once);
            continue;
        }
        seen.push(name);
        read_attribute(&mut options, address, name, value);
    }

    // A table needs rows, so columns that are given alone become its rows.
    if options.figure.rows.is_empty() {
        options.figure.rows = std::mem::take(&mut options.figure.columns);
    }
    // A table of outcomes shows every result at once, so it has nothing to predict or break. It
    // has no one Story to retitle either.
    if !options.figure.rows.is_empty() {
        options.figure.scene_titles.clear();
        options.figure.question = None;
        options.figure.buttons = Buttons::default();
    }
    options.figure.answer = options.figure.fitting_answer();
    if options.figure.has_buttons() {
        let parts = &mut options.figure.parts;
        if seen.contains(&"show") && parts.has_any(&[PartView::Timelines]) {
            parts.set(FigurePart::Requests, false);
        } else {
            *parts = parts.only(PartView::IN_SHOW_ATTRIBUTE, FigureSpec::RUNNING_DIAGRAMS);
        }
    }

    options.link.push('?');
    for (name, value) in link {
        query::encode(&mut options.link, &name);
        options.link.push('=');
        query::encode(&mut options.link, &value);
        options.link.push('&');
    }
    options
}

/// Appends a parameter to those of the lab link. A setting may appear in the link and again, under
/// another name, as a widget attribute. The attribute comes later and replaces the link's value.
fn add_link_parameter(link: &mut Vec<(String, String)>, given: &str, value: &str) {
    // The lab's other tabs would replace the figure's `view`.
    if given.eq_ignore_ascii_case("tab") {
        return;
    }
    if let Some(setting) = full_name(given) {
        let is_alias =
            |name: &str| full_name(name) == Some(setting) && !name.eq_ignore_ascii_case(given);
        link.retain(|(name, _)| !is_alias(name));
    }
    link.push((given.to_owned(), value.to_owned()));
}

fn read_attribute(options: &mut WidgetOptions, address: &str, name: &str, value: &str) {
    // `value` was percent-decoded repeatedly and may have lost trailing punctuation, so free text
    // is read again from the address.
    let free_text = || query::plain(address, name);
    match name {
        "caption" => {
            options.figure.caption = truncate_and_report(options, name, &free_text(), LONGEST)
        }
        "heading" => {
            options.figure.heading = truncate_and_report(options, name, &free_text(), LONGEST)
        }
        "rows" => options.figure.rows = free_text().trim().to_owned(),
        "columns" => options.figure.columns = free_text().trim().to_owned(),
        "lab" => set_lab(options, free_text().trim()),
        "question" => set_question(options, &free_text()),
        "broker-names" => set_broker_names(options, &free_text()),
        "scene-titles" => {
            for title in free_text().split('|') {
                let title = truncate_and_report(options, name, title, LONGEST_TITLE);
                options.figure.scene_titles.push(title);
            }
        }
        _ => {
            let word = value.trim().to_ascii_lowercase();
            if let Err(expected) = set_attribute(options, name, &word) {
                reject_attribute(options, name, &word, expected);
            }
        }
    }
}

/// Records an error for an invalid widget attribute, and suggests a valid value if it can.
fn reject_attribute(options: &mut WidgetOptions, name: &str, found: &str, expected: Expected) {
    let near = match &expected {
        Expected::OneOf(words) => nearest(found, words.iter().copied()),
        Expected::Words(words) => nearest(found, words.iter().copied()),
        // Only `height` expects a number.
        Expected::Number { .. } => {
            let number = found.strip_suffix("px").map(str::trim);
            number
                .filter(|number| parse_height(number).is_some())
                .or(Some("auto"))
        }
        _ => None,
    };
    let instead = near.map(str::to_owned);

    // Report no position in the query, because the author wrote an HTML attribute and never saw the
    // query.
    let mistake = LinkError::new(name, 0, found, expected);
    let mistake = with_view_suggestion(LinkError { instead, ..mistake });
    options.mistakes.push(mistake);
}

fn set_lab(options: &mut WidgetOptions, url: &str) {
    if url.eq_ignore_ascii_case("none") {
        options.lab = Some(String::new());
    } else if hosting::host(url).is_some() && !url.contains(['?', '#']) {
        options.lab = Some(url.to_owned());
    } else {
        let expected = Expected::OneOf(&["none", hosting::EXAMPLE_ADDRESS]);
        options
            .mistakes
            .push(LinkError::new("lab", 0, url, expected));
    }
}

fn set_buttons(options: &mut WidgetOptions, list: &str) {
    // A bare `buttons` counts as one empty word, so that its author learns the values.
    let mut words = split_list(list);
    let first = words.next().unwrap_or_default();
    for word in std::iter::once(first).chain(words) {
        match Button::from_name(word) {
            Some(button) => options.figure.buttons.insert(button),
            None => reject_attribute(options, "buttons", word, Expected::OneOf(Button::NAMES)),
        }
    }
}

/// Reads a list such as `1:L,2:F1`.
fn set_broker_names(options: &mut WidgetOptions, list: &str) {
    for entry in list.split(',').map(str::trim).filter(|it| !it.is_empty()) {
        let names = &mut options.figure.broker_names;
        match parse_broker_name(entry) {
            Some(new) if names.iter().any(|old| old.0 == new.0 || old.1 == new.1) => {
                reject_attribute(options, "broker-names", entry, Expected::Once)
            }
            Some(new) => names.push(new),
            None => reject_attribute(options, "broker-names", entry, Expected::BrokerName),
        }
    }
}

fn parse_broker_name(entry: &str) -> Option<(BrokerId, String)> {
    let (id, name) = entry.split_once(':')?;
    let name = name.trim();
    is_broker_name(name).then_some((BrokerId(id.trim().parse().ok()?), name.to_owned()))
}

/// Reads `KIND` or `KIND: wording`, such as `lost: Which records are gone?`.
fn set_question(options: &mut WidgetOptions, value: &str) {
    let (kind, words) = value.split_once(':').unwrap_or((value, ""));
    let kind = kind.trim();
    let is_named = |asks: &PredictionKind| kind.eq_ignore_ascii_case(QUESTIONS[*asks as usize]);
    match PredictionKind::ALL.into_iter().find(is_named) {
        Some(asks) => {
            options.figure.question = Some((
                asks,
                truncate_and_report(options, "question", words, LONGEST),
            ))
        }
        None => reject_attribute(options, "question", kind, Expected::OneOf(QUESTIONS)),
    }
}

/// Applies an attribute that is not free text. On failure, returns the valid values. A list reports
/// its invalid items itself.
fn set_attribute(options: &mut WidgetOptions, name: &str, word: &str) -> Result<(), Expected> {
    match name {
        "show" => {
            let shown = parse_parts(options, name, word, PartView::IN_SHOW_ATTRIBUTE);
            if !shown.is_empty() {
                options.figure.parts = options
                    .figure
                    .parts
                    .only(PartView::IN_SHOW_ATTRIBUTE, &shown);
            }
            if shown.contains(&FigurePart::Requests) {
                options.figure.set_part_visible(FigurePart::Requests, true);
            }
        }
        "hide" => {
            let hidden = parse_parts(options, name, word, PartView::IN_HIDE_ATTRIBUTE);
            options.figure.parts = options.figure.parts.without(hidden);
        }
        "controls" => {
            let names = Toggle::IN_FIGURES.map(control_name);
            options.figure.controls.clear();
            for word in split_list(word).filter(|word| *word != "none") {
                let mut toggles = Toggle::IN_FIGURES.into_iter();
                match toggles.find(|toggle| full_name(word) == Some(toggle.name())) {
                    Some(toggle) => options.figure.controls.push(toggle),
                    None => reject_attribute(options, name, word, Expected::Words(names.into())),
                }
            }
        }
        "buttons" => set_buttons(options, word),
        "start" => options.start = Some(v1::parse_time(word)?),
        "end" => options.end = Some(v1::parse_time(word)?),
        "theme" => options.figure.theme = Theme::of(word).ok_or(Expected::OneOf(THEMES))?,
        "layout" if LAYOUTS.contains(&word) => options.figure.parts.tree = word == "tree",
        "layout" => return Err(Expected::OneOf(LAYOUTS)),
        "fetch-rows" => match word {
            "merged" => options.figure.fetch_rows = FetchRows::Merged,
            "each" => options.figure.fetch_rows = FetchRows::Each,
            _ => return Err(Expected::OneOf(&["merged", "each"])),
        },
        "load" if LOADS.contains(&word) => {}
        "load" => return Err(Expected::OneOf(LOADS)),
        "answer" => match word {
            "" | "on" | "true" => {}
            "short" => options.figure.answer = AnswerLength::Short,
            "why" => options.figure.answer = AnswerLength::Why,
            "off" | "false" => options.figure.answer = AnswerLength::Off,
            _ => return Err(Expected::OneOf(&["on", "short", "why", "off"])),
        },
        "autoplay" => match word {
            "" | "on" | "true" | "autoplay" => options.autoplay = true,
            "off" | "false" => {}
            _ => return Err(Expected::OneOf(&["on", "off"])),
        },
        // `height` is the only attribute left.
        _ => {
            let (min, max) = (HEIGHT_LIMITS.0.into(), HEIGHT_LIMITS.1.into());
            options.height = parse_height(word).ok_or(Expected::Number { min, max })?;
        }
    }
    Ok(())
}

/// Parses the `show` or `hide` attribute. A word that names no [`FigurePart`] of `views` is skipped
/// and reported in `options`.
fn parse_parts(
    options: &mut WidgetOptions,
    name: &str,
    list: &str,
    views: &[PartView],
) -> Vec<FigurePart> {
    let mut parts = Vec::new();
    for word in split_list(list) {
        match FigurePart::find(word, views) {
            Ok(part) => parts.push(part),
            Err(names) => reject_attribute(options, name, word, Expected::Words(names)),
        }
    }
    parts
}

/// Parses `auto`, `content`, `480` or `480,620`. The second height is raised to at least the first.
fn parse_height(word: &str) -> Option<Height> {
    let px = |word: &str| {
        let px = word.trim().parse().ok();
        px.filter(|px| (HEIGHT_LIMITS.0..=HEIGHT_LIMITS.1).contains(px))
    };
    Some(match (word, word.split_once(',')) {
        ("auto", _) => Height::Auto,
        ("content", _) => Height::Content,
        (_, Some((wide, narrow))) => Height::Fitted([px(wide)?, px(narrow)?.max(px(wide)?)]),
        (_, None) => Height::Fixed(px(word)?),
    })
}

/// Splits a list at commas and spaces.
fn split_list(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ' ']).filter(|word| !word.is_empty())
}

/// Truncates `words` to `max` characters, and records an error in `options` if it was longer.
fn truncate_and_report(options: &mut WidgetOptions, name: &str, words: &str, max: usize) -> String {
    let words = words.trim();
    if words.chars().nth(max).is_none() {
        return words.to_owned();
    }
    let expected = Expected::AtMost {
        what: Counted::Characters,
        max: max as u64,
    };
    reject_attribute(options, name, words, expected);
    words.chars().take(max).collect()
}

#[cfg(test)]
mod tests;
