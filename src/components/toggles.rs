//! The switches for the four main settings: `acks`, `min.insync.replicas`, unclean leader election
//! and ELR.

use highwater_core::kafka::settings::Settings;
use highwater_i18n::say;
use highwater_lab::session::Command;
use highwater_lab::session::run_names::LETTERS;
use highwater_lab::toggle::{Toggle, value_label};
use highwater_summary::trial::SettingsChange;
use leptos::prelude::*;

use super::segmented::Segmented;
use super::term::Term;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The toggles of run A or run B.
#[component]
pub fn Toggles(
    /// The settings to show. All four by default.
    #[prop(optional)]
    which: Option<Vec<Toggle>>,
    /// Controls run B instead of run A.
    #[prop(optional)]
    b: bool,
    /// Labels the ELR toggle with words as well as its abbreviation.
    #[prop(optional)]
    in_full: bool,
    /// Marks the toggles with their run's letter during a comparison.
    #[prop(optional)]
    names_run: bool,
) -> impl IntoView {
    let is_shown = |toggle: &Toggle| which.as_ref().is_none_or(|which| which.contains(toggle));
    let controls = Toggle::ALL
        .into_iter()
        .filter(is_shown)
        .map(|toggle| view! { <ToggleControl toggle b in_full /> });

    let lab = use_lab();
    let letter = move || {
        (names_run && lab.run_b.read().is_some())
            .then(|| view! { <b class="run-letter">{LETTERS[usize::from(b)]}</b> })
    };
    view! { <div class="toggles">{letter}{controls.collect_view()}</div> }
}

#[component]
fn ToggleControl(toggle: Toggle, b: bool, in_full: bool) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let required = Memo::new(move |_| toggle.required_release(lab.result(b).script.settings()));
    let is_disabled = Signal::derive(move || required.get().is_some());
    let value = Signal::from(Memo::new(move |_| {
        shown_value(toggle, lab.result(b).script.settings())
    }));
    let values = Memo::new(move |_| toggle.values(&lab.result(b).run.scenario.settings));
    let options = Signal::derive(move || {
        values
            .get()
            .into_iter()
            .map(|value| (value.clone(), value_label(text, &value)))
            .collect()
    });

    let on_change = Callback::new(move |value| {
        let name = toggle.name().to_owned();
        lab.dispatch(if b {
            Command::Compare(SettingsChange::of(&name, value))
        } else {
            Command::SetSetting { name, value }
        });
    });

    let term = match toggle {
        Toggle::Acks => "acks",
        Toggle::MinIsr => "min-isr",
        Toggle::Unclean => "unclean-election",
        Toggle::Elr => "elr",
    };
    let name = match toggle {
        Toggle::Elr if in_full => say!(text, SettingElrInFull),
        _ => toggle.label(text),
    };
    let label = if b {
        say!(text, InRun, run = "B", text = name)
    } else {
        name.clone()
    };

    let note = move || {
        let note = say!(text, ToggleNeedsRelease, since = required.get()?.name());
        Some(view! { " "<small>{note}</small> })
    };
    let reason = move || {
        let since = required.get()?.name();
        let version = lab.result(b).script.settings().release_name();
        Some(say!(text, ToggleNotInRelease, version, since))
    };

    view! {
        <div
            class="toggle"
            hidden=move || !toggle.exists_in(lab.result(b).script.settings()) && !is_disabled.get()
            class:toggle-disabled=is_disabled
            class:toggle-differs=move || b && value.get() != shown_value(toggle, &lab.settings.read())
        >
            <Term id=term>{name}{note}</Term>
            <Segmented label options value on_change disabled=is_disabled attr:title=reason />
        </div>
    }
}

/// The value that the toggle shows. A setting that the release lacks is off, whatever the script
/// asks for.
fn shown_value(toggle: Toggle, settings: &Settings) -> String {
    match toggle.required_release(settings) {
        Some(_) => "off".to_owned(),
        None => toggle.value(settings),
    }
}
