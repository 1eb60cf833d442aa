//! The four tiles: data, copies, writes and reads.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{Part, PartText, Severity};
use highwater_i18n::say;
use leptos::prelude::*;

use crate::components::run_key::RunName;
use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

#[component]
pub fn AnswerTiles(
    /// Names the runs of a comparison. A figure has no room, and names them in its heading.
    #[prop(optional)]
    names_runs: bool,
) -> impl IntoView {
    let tiles = Part::ALL.map(|part| view! { <TileView part names_runs /> });
    view! { <dl class="answer">{tiles}</dl> }
}

pub fn severity_class(severity: Severity) -> &'static str {
    match severity {
        Severity::Loss => "bad",
        Severity::Warning => "warning",
        Severity::Good => "good",
        Severity::Neutral => "neutral",
    }
}

/// Shows the data, copies, writes or reads result of run A, and of run B during a comparison.
/// During live play it shows the present.
#[component]
fn TileView(part: Part, names_runs: bool) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let run_text = use_run_text();
    let words = Memo::new(move |_| {
        lab.present.track();
        lab.with_content(|session| session.tile(&run_text.get(), part))
    });

    let value = move |words: PartText, side: Option<Side>| {
        view! {
            <dd class=severity_class(words.severity)>
                {side.filter(|_| names_runs).map(|side| view! { <RunName side />" " })}
                {side.filter(|_| !names_runs).map(|side| view! { <b class="run-letter">{side.letter()}</b>" " })}
                <strong>{with_non_breaking_durations(&words.value)}</strong>" "
                <small>{with_non_breaking_durations(&words.note)}</small>
            </dd>
        }
    };

    let a = Memo::new(move |_| words.read().a.clone());
    let b = Memo::new(move |_| words.read().b.clone());
    let differs = move || words.read().differs;
    let is_shared = move || b.read().is_none() && lab.run_b.read().is_some();
    view! {
        <div
            class=move || if differs() { "differs" } else { severity_class(a.read().severity) }
            // `Announcements` speaks for a tile that counts up.
            aria-live=move || lab.is_live.get().then_some("off")
        >
            <dt>
                {move || a.read().name.clone()}
                {move || differs().then(|| view! { " "<em>{say!(text, AnswerDiffers)}</em> })}
                {move || is_shared().then(|| format!(" · {}", say!(text, AnswerSame)))}
            </dt>
            {move || value(a.get(), b.read().is_some().then_some(Side::A))}
            {move || b.get().map(|b| value(b, Some(Side::B)))}
        </div>
    }
}
