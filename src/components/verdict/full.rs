//! The full verdict: the four tiles, the whole cause, every fix and the notes.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::headline;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::session::present::Present;
use leptos::prelude::*;

use super::tiles::AnswerTiles;
use crate::components::live::AnswerLater;
use crate::components::playback::caption::name_differing_runs;
use crate::components::prevention::PreventedByLine;
use crate::components::run_warnings::RunWarnings;
use crate::i18n::use_run_text;
use crate::store::use_lab;

/// During live play, it has the tiles and the cause of the present.
#[component]
pub fn FullVerdict() -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();
    let has_errors = lab.select(|session| !session.errors().is_empty());

    let present_cause = Memo::new(move |_| {
        let now = lab.present.get()?;
        let text = &text.get();
        let cause = |side| Some(text.sentences(Present::new(text, &lab.result(side), now).cause()));
        name_differing_runs(text, lab, cause).map(|it| with_non_breaking_durations(&it))
    });
    let of_present = move || view! { <p>{present_cause}</p><AnswerLater /> };

    view! {
        <AnswerTiles />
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
        let letter = lab.run_b.read().is_some().then_some(side.letter());
        view! {
            <p>
                {letter.map(|letter| view! { <b class="run-letter">{letter}</b>" " })}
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
