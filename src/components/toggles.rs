//! The switches for the four main settings: `acks`, `min.insync.replicas`, unclean leader election
//! and ELR. A figure can add `replica.lag.time.max.ms`.

use std::sync::Arc;

use highwater_core::kafka::settings::Settings;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::session::{Command, RunResult, Session};
use highwater_lab::toggle::Toggle;
use highwater_summary::trial::SettingsChange;
use leptos::prelude::*;

use super::segmented::Segmented;
use super::term::Term;
use crate::i18n::use_text;
use crate::store::use_lab;

/// In the context of a figure: the session that its author published.
#[derive(Clone, Copy)]
pub struct Published(pub StoredValue<Session>);

/// The toggles of run A or run B.
#[component]
pub fn Toggles(
    /// The settings to show. All four by default.
    #[prop(optional)]
    which: Option<Vec<Toggle>>,
    /// The run to control. A by default.
    #[prop(optional)]
    side: Side,
    /// Marks the toggles with their run's letter during a comparison.
    #[prop(optional)]
    names_run: bool,
) -> impl IntoView {
    let which = which.unwrap_or(Toggle::ALL.into());
    let controls = Toggle::IN_FIGURES
        .into_iter()
        .filter(|toggle| which.contains(toggle))
        .map(|toggle| view! { <LabToggle toggle side /> });

    let lab = use_lab();
    let letter = move || {
        (names_run && lab.run_b.read().is_some())
            .then(|| view! { <b class="run-letter">{side.letter()}</b> })
    };
    view! { <div class="toggles">{letter}{controls.collect_view()}</div> }
}

/// A toggle of the [`Lab`](crate::store::Lab) in the context.
#[component]
fn LabToggle(toggle: Toggle, side: Side) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let run = Signal::derive(move || lab.result(side));
    let differs = Signal::derive(move || {
        side == Side::B
            && shown_value(toggle, run.get().script.settings())
                != shown_value(toggle, &lab.settings.read())
    });
    let on_change = Callback::new(move |value| {
        let name = toggle.name().to_owned();
        lab.dispatch(match side {
            Side::A => Command::SetSetting { name, value },
            Side::B => Command::Compare(SettingsChange::of(&name, value)),
        });
    });

    let name = toggle.label(text);
    let label = match side {
        Side::A => name.clone(),
        Side::B => say!(text, InRun, run = side.letter(), text = name),
    };
    view! { <ToggleControl toggle run name label differs on_change /> }
}

/// One setting with its name and its values.
#[component]
pub fn ToggleControl(
    toggle: Toggle,
    /// The run whose setting is shown.
    run: Signal<Arc<RunResult>>,
    /// The visible name.
    name: String,
    /// The accessible name.
    label: String,
    /// Marks the value as different from that of the other run.
    #[prop(optional, into)]
    differs: Signal<bool>,
    /// Receives the chosen value, in script syntax.
    on_change: Callback<String>,
) -> impl IntoView {
    let text = use_text();

    let required = Memo::new(move |_| toggle.required_release(run.get().script.settings()));
    let is_disabled = Signal::derive(move || required.get().is_some());
    let value = Signal::from(Memo::new(move |_| {
        shown_value(toggle, run.get().script.settings())
    }));
    let published = use_context::<Published>();
    let values = Memo::new(move |_| {
        let run = run.get();
        let settings = &run.run.scenario.settings;
        match published {
            Some(it) => toggle.values_in_figure(settings, &it.0.read_value().scenario().settings),
            None => toggle.values(settings),
        }
    });
    let options = Signal::derive(move || {
        values
            .get()
            .into_iter()
            .map(|value| (value.clone(), toggle.value_label(text, &value)))
            .collect()
    });

    let term = match toggle {
        Toggle::Acks => "acks",
        Toggle::MinIsr => "min-isr",
        Toggle::Unclean => "unclean-election",
        Toggle::Elr => "elr",
        Toggle::LagLimit => "lag-limit",
    };

    let note = move || {
        let note = say!(text, ToggleNeedsRelease, since = required.get()?.name());
        Some(view! { " "<small>{note}</small> })
    };
    let reason = move || {
        let since = required.get()?.name();
        let version = run.get().script.settings().release_name();
        Some(say!(text, ToggleNotInRelease, version, since))
    };

    view! {
        <div
            class="toggle"
            hidden=move || !toggle.exists_in(run.get().script.settings()) && !is_disabled.get()
            class:toggle-disabled=is_disabled
            class:toggle-differs=differs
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
