//! A/B: choosing run B, and where it first differs from run A.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::release::{Release, Version};
use highwater_i18n::answer::Timeout;
use highwater_i18n::impact::exact_duration;
use highwater_i18n::{Key, kafka_names, say};
use highwater_lab::difference::summarize;
use highwater_lab::session::Command;
use highwater_lab::toggle::{Toggle, value_label};
use highwater_summary::setting_names::VERSION;
use highwater_summary::trial::SettingsChange;
use leptos::prelude::*;

use super::dialog::Dialog;
use super::panels::tab_id;
use super::state::{Modal, Page, use_page};
use crate::browser::{focus, scroll};
use crate::components::screen::answer::ANSWER_SELECTOR;
use crate::i18n::use_text;

pub const CLOSE_B_ID: &str = "close-b";

/// Runs B with these settings and shows both runs at their first difference.
pub fn compare(page: Page, settings: SettingsChange) {
    page.lab.dispatch(Command::StartComparison(settings));
    page.modal.set(None);
    page.show_diagram();
    // The button that opened the dialog is gone. In one column, its successor is far below the
    // results.
    request_animation_frame(|| {
        focus::without_scrolling(CLOSE_B_ID);
        scroll::to_each(&[ANSWER_SELECTOR]);
    });
}

#[component]
pub fn CompareDialog() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let settings = page.lab.settings.get_untracked();
    let release = settings.release;

    let compare_button = |toggle: Toggle, value: &str| {
        let label = say!(text, Versus, value = value_label(text, value));
        let overrides = SettingsChange::of(toggle.name(), value);
        view! {
            <button type="button" class="btn" on:click=move |_| compare(page, overrides.clone())>
                {label}
            </button>
        }
    };
    let toggles = Toggle::ALL.into_iter().filter(|it| it.exists_in(&settings));
    let rows = toggles.map(|toggle| {
        let current = toggle.value(&settings);
        let others = toggle
            .values(&settings)
            .into_iter()
            .filter(|value| *value != current)
            .map(|value| compare_button(toggle, &value));
        view! {
            <div class="lab-row" role="group" aria-label=toggle.label(text)>
                <span>{toggle.label(text)}" = "<b>{value_label(text, &current)}</b></span>
                {others.collect_view()}
            </div>
        }
    });
    let rows = rows.collect_view();

    view! {
        <Dialog title=say!(text, CompareButton) kind="compare">
            <p class="quiet">{say!(text, CompareAbout)}</p>
            {rows}
            <ReleaseComparisonRow current=release />
            <TimeoutComparisonRows />
        </Dialog>
    }
}

/// Offers to start run B on another Kafka release.
#[component]
fn ReleaseComparisonRow(current: Release) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let name = kafka_names::name(text, VERSION);

    // The list starts at the next release, and for the newest at the last of the previous major
    // version.
    let next = Release::all().find(|release| *release > current);
    let initial = next.unwrap_or(Version::V3_9.into());
    let chosen = RwSignal::new(initial.to_string());

    let others = Release::all().rev().filter(|release| *release != current);
    let options = others.map(|release| {
        view! { <option selected={release == initial}>{release.to_string()}</option> }
    });
    let start = move |_| compare(page, SettingsChange::of(VERSION, chosen.get_untracked()));

    view! {
        <div class="lab-row compare-release" role="group" aria-label=name.clone()>
            <span>{name.clone()}" = "<b>{current.to_string()}</b></span>
            <select
                class="field"
                aria-label=say!(text, CompareRelease)
                on:change=move |event| chosen.set(event_target_value(&event))
            >
                {options.collect_view()}
            </select>
            <button type="button" class="btn" on:click=start>
                {move || say!(text, Versus, value = chosen.get())}
            </button>
        </div>
    }
}

/// For each configurable timeout that the list of run A names, offers to start run B with half or
/// double the value.
#[component]
fn TimeoutComparisonRows() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let run = page.lab.run.get_untracked();
    let list = run.answer().explain(run.answer().main_part()).list;
    let timeouts = list
        .timeouts()
        .into_iter()
        .filter(|timeout| !timeout.is_fixed);

    let row = |timeout: Timeout| {
        let others = [timeout.value.0 / 2, timeout.value.0.saturating_mul(2)].map(|ms| {
            let overrides = SettingsChange::of(timeout.setting, ms);
            view! {
                <button
                    type="button"
                    class="btn"
                    on:click=move |_| compare(page, overrides.clone())
                >
                    {say!(text, Versus, value = exact_duration(Millis(ms)))}
                </button>
            }
        });
        let current = say!(text, CompareValue, value = exact_duration(timeout.value));
        view! {
            <div class="lab-row" role="group" aria-label=timeout.setting>
                <span>{timeout.setting}" = "<b>{current}</b></span>
                {others}
            </div>
        }
    };
    timeouts.map(row).collect_view()
}

#[component]
pub fn CommandButton(command: Command, label: Key) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let click = move |_| {
        match command {
            Command::CloseB => focus::after_render(Modal::Compare.button_id()),
            Command::FirstDifference | Command::NextDifference => {
                page.show_diagram();
                focus::after_render(tab_id(page.panel.get_untracked()));
            }
            _ => {}
        }
        page.lab.dispatch(command.clone());
    };
    view! { <button type="button" class="btn" on:click=click>{text.fill(label, &[])}</button> }
}

/// Shows where and why runs A and B first differ.
#[component]
pub fn Difference() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    move || {
        let summary = summarize(text, &lab.run.read(), &*lab.run_b.get()?);
        let first = (summary.count > 0).then(
            || view! { <CommandButton command=Command::FirstDifference label=Key::GoToIt /> },
        );
        let next = (summary.count > 1).then(|| {
            view! {
                <CommandButton command=Command::NextDifference label=Key::NextDifference />
            }
        });

        Some(view! {
            <section class="lab-card lab-difference">
                <p><b>{summary.title}</b>" "{summary.sentence}</p>
                {summary.reasons.into_iter().map(|reason| view! {
                    <p class="quiet">{reason}</p>
                }).collect_view()}
                <div class="lab-row">{first}{next}</div>
            </section>
        })
    }
}
