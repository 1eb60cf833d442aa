//! The full verdict: the four tiles, every entry and finding, every fix and the notes.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::cause::Cause;
use highwater_lab::session::Session;
use leptos::prelude::*;

use super::cause::{CauseView, use_forecast};
use super::tiles::AnswerTiles;
use crate::components::live::AnswerLater;
use crate::components::prevention::PreventedByLine;
use crate::components::run_key::RunName;
use crate::components::run_warnings::RunWarnings;
use crate::i18n::use_run_text;
use crate::store::use_lab;

/// During live play, it has the tiles and the entries up to the present.
#[component]
pub fn FullVerdict() -> impl IntoView {
    let lab = use_lab();
    let has_errors = lab.select(|session| !session.errors().is_empty());

    view! {
        <AnswerTiles names_runs=true />
        <div class="verdict-full" hidden=has_errors>
            <Findings />
            <Show when=move || !lab.is_live.get() fallback=AnswerLater><PreventedByLine /></Show>
            <RunWarnings only=WarningSeverity::Note />
        </div>
    }
}

/// Every entry and finding of run A, and of run B during a comparison.
#[component]
pub fn Findings() -> impl IntoView {
    let lab = use_lab();
    view! {
        <FindingsOfRun side=Side::A />
        <Show when=move || lab.run_b.read().is_some()><FindingsOfRun side=Side::B /></Show>
    }
}

#[component]
fn FindingsOfRun(side: Side) -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();

    let title = move || {
        let title = (!lab.is_live.get()).then(|| lab.result(side).headline(&text.get()).title);
        title.map(|it| with_non_breaking_durations(&it))
    };
    let cause =
        Memo::new(move |_| Cause::in_full(&text.get(), &lab.result(side), lab.present.get()));
    let forecast = use_forecast(move || {
        lab.present.track();
        lab.with_content(Session::open_wait)
    });

    view! {
        <div>
            <p>
                {move || lab.run_b.read().is_some().then(|| view! { <RunName side />" " })}
                <strong>{title}</strong>
            </p>
            <CauseView cause forecast />
        </div>
    }
}
