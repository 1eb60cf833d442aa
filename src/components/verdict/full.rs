//! The full verdict: the four tiles, the whole cause, every fix and the notes.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::headline;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::session::present::Present;
use leptos::prelude::*;

use super::tiles::AnswerTiles;
use crate::components::live::AnswerLater;
use crate::components::prevention::PreventedByLine;
use crate::components::run_key::RunName;
use crate::components::run_warnings::RunWarnings;
use crate::i18n::use_run_text;
use crate::store::use_lab;

/// During live play, it has the tiles and the cause of the present.
#[component]
pub fn FullVerdict() -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();
    let has_errors = lab.select(|session| !session.errors().is_empty());

    let present_causes = Memo::new(move |_| {
        let text = &text.get();
        let mut causes = Vec::new();
        if let Some(now) = lab.present.get() {
            let cause = |side| text.sentences(Present::new(text, &lab.result(side), now).cause());
            causes.push(cause(Side::A));
            causes.extend(lab.run_b.read().is_some().then(|| cause(Side::B)));
        }
        causes.dedup();
        causes
    });
    let lines = move || {
        let causes = present_causes.get();
        let differ = causes.len() > 1;
        let line = |(side, cause): (Side, String)| {
            let name = differ.then(|| view! { <RunName side />" " });
            view! { <p hidden=cause.is_empty()>{name}{with_non_breaking_durations(&cause)}</p> }
        };
        Side::enumerate(causes).map(line).collect_view()
    };
    let of_present = move || view! { {lines}<AnswerLater /> };

    view! {
        <AnswerTiles names_runs=true />
        <div class="verdict-full" hidden=has_errors>
            <Show when=move || !lab.is_live.get() fallback=of_present>
                <Findings />
                <PreventedByLine />
            </Show>
            <RunWarnings only=WarningSeverity::Note />
        </div>
    }
}

/// Every finding of run A, and of run B during a comparison.
#[component]
pub fn Findings() -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();

    let verdict = move |side: Side| {
        let text = &text.get();
        let headline = headline::full_verdict(text, lab.result(side).answer());
        view! {
            <p>
                {lab.run_b.read().is_some().then(|| view! { <RunName side />" " })}
                <strong>{with_non_breaking_durations(&headline.title)}</strong>" "
                {with_non_breaking_durations(&text.sentences(headline.details))}
            </p>
        }
    };

    view! {
        {move || verdict(Side::A)}
        {move || lab.run_b.read().is_some().then(|| verdict(Side::B))}
    }
}
