//! The switches for the four main settings: `acks`, `min.insync.replicas`, unclean leader election
//! and ELR.

use highwater_i18n::say;
use highwater_lab::session::Command;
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
) -> impl IntoView {
    let is_shown = |toggle: &Toggle| which.as_ref().is_none_or(|which| which.contains(toggle));
    let controls = Toggle::ALL
        .into_iter()
        .filter(is_shown)
        .map(|toggle| view! { <ToggleControl toggle b in_full /> });
    view! { <div class="toggles">{controls.collect_view()}</div> }
}

#[component]
fn ToggleControl(toggle: Toggle, b: bool, in_full: bool) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let value = Signal::from(Memo::new(move |_| {
        toggle.value(&lab.result(b).run.scenario.settings)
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

    view! {
        <div
            class="toggle"
            hidden=move || !toggle.exists_in(&lab.result(b).run.scenario.settings)
            class:toggle-differs=move || b && value.get() != toggle.value(&lab.settings.read())
        >
            <Term id=term>{name}</Term>
            <Segmented label options value on_change />
        </div>
    }
}
