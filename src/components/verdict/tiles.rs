//! The four tiles: data, copies, writes and reads.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{Part, PartText, Severity};
use highwater_i18n::say;
use highwater_lab::session::tiles::TileText;
use leptos::prelude::*;

use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

#[component]
pub fn AnswerTiles() -> impl IntoView {
    let tiles = Part::ALL.map(|part| view! { <TileView tile=Tile::new(part, false) /> });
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

/// The words of one tile.
#[derive(Clone, Copy)]
pub struct Tile {
    words: Memo<TileText>,
    before_flip: Memo<Option<String>>,
}

impl Tile {
    /// Derives the tile of `part`. With `shows_flip`, it also has its value before a flip.
    pub fn new(part: Part, shows_flip: bool) -> Tile {
        let lab = use_lab();
        let text = use_run_text();

        let words = Memo::new(move |_| {
            let _ = lab.present.get();
            lab.with_content(|session| session.tile(&text.get(), part))
        });
        let before_flip = Memo::new(move |_| {
            if !shows_flip {
                return None;
            }
            lab.with(|session| session.tile_before_flip(&text.get(), part))
        });
        Tile { words, before_flip }
    }

    /// Subscribes to all of its words.
    pub fn track(self) {
        let _ = (self.words.get(), self.before_flip.get());
    }
}

/// Shows the data, copies, writes or reads result of run A, and of run B during a comparison.
/// During live play it shows the present.
#[component]
pub fn TileView(tile: Tile) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let Tile { words, before_flip } = tile;

    let value = move |words: PartText, side: Option<Side>| {
        view! {
            <dd class=severity_class(words.severity)>
                {side.map(|side| view! { <b class="run-letter">{side.letter()}</b>" " })}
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
            data-flipped=move || before_flip.read().is_some()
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
            {move || before_flip.get().map(|words| view! {
                <dd class="answer-before">{with_non_breaking_durations(&words)}</dd>
            })}
        </div>
    }
}
