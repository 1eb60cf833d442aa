//! The setting that a lesson's last step lets the reader change. Each value is one of the lesson's
//! runs.

use highwater_lessons::clip::LessonClip;
use highwater_lessons::content::{Setting, SettingValue};
use leptos::prelude::*;

use crate::browser::{IS_IN_BROWSER, scroll};
use crate::components::segmented::Segmented;
use crate::pages::course::has_one_column;
use crate::pages::course::prose::inline;

#[derive(Clone, Copy)]
pub struct SettingChoice {
    setting: StoredValue<Setting>,
    /// The index of the chosen value.
    chosen: RwSignal<usize>,
}

impl SettingChoice {
    pub fn new(setting: Setting) -> SettingChoice {
        SettingChoice {
            chosen: RwSignal::new(setting.initial),
            setting: StoredValue::new(setting),
        }
    }

    /// The picture of the chosen value. Reactive.
    pub fn clip(self) -> LessonClip {
        self.value().clip
    }

    /// Whether the chosen value is the one that the step opens with. Reactive.
    pub fn is_initial(self) -> bool {
        self.chosen.get() == self.setting.read_value().initial
    }

    fn value(self) -> SettingValue {
        self.setting.read_value().values[self.chosen.get()].clone()
    }
}

/// The control above the picture.
#[component]
pub fn SettingControl(choice: SettingChoice) -> impl IntoView {
    let setting = choice.setting.read_value();
    let label = setting.label.clone();
    let labels = setting.values.iter().map(|value| value.label.clone());
    let options = Signal::stored(labels.enumerate().collect::<Vec<_>>());

    let announcement = RwSignal::new(None);
    let on_change = Callback::new(move |index: usize| {
        choice.chosen.set(index);
        announcement.set(Some(untrack(|| choice.value())));

        if has_one_column() {
            request_animation_frame(|| scroll::to_each(&[".lesson-picture", ".lesson-setting"]));
        }
    });

    view! {
        <fieldset class="lesson-setting" disabled=!IS_IN_BROWSER>
            <b>{label.clone()}</b>
            <Segmented label options value=choice.chosen.into() on_change />
            <div class="unseen" aria-live="polite" aria-atomic="true">
                {move || announcement.get().map(outcome_view)}
            </div>
        </fieldset>
    }
}

/// The chosen value's result. Print and a page without the app also list the results of all values.
#[component]
pub fn SettingResult(choice: SettingChoice) -> impl IntoView {
    let Setting { label, values, .. } = choice.setting.get_value();
    let item = |value: SettingValue| {
        let name = format!("{label}: {}", value.label);
        view! { <li><b>{name}</b>{outcome_view(value)}</li> }
    };
    let items = values.into_iter().map(item).collect_view();

    view! {
        <p class="lesson-setting-result">{move || inline(&choice.value().result)}</p>
        <ul class="lesson-list lesson-transcript">{items}</ul>
    }
}

/// A value's result and its decision line, as text.
fn outcome_view(value: SettingValue) -> impl IntoView {
    let lines = value.clip.decisions.0.into_iter();
    view! {
        <p>{inline(&value.result)}</p>
        {lines.map(|line| view! { <p>{line.text()}</p> }).collect_view()}
    }
}
