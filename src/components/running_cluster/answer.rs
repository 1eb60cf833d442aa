//! The tiles and their cause, in a fixed height. What does not fit is behind one disclosure.

use highwater_i18n::answer::Part;
use highwater_i18n::say;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::{fold_last, shrink_to_fit, unfold_all};
use crate::components::live::{cause_by_sentence, use_causes};
use crate::components::remark::{SettingChangeRemark, UndoFlip};
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::tiles::{Tile, TileView};
use crate::i18n::use_text;
use crate::store::use_lab;

/// The parts that may be folded, least important first. Those of one kind fold from the end.
const FOLDING_ORDER: [&str; 4] = [
    ".running-sentence ~ .running-sentence",
    ".answer small:not(:empty)",
    ".running-sentence",
    ".answer-before",
];

#[component]
pub fn RunningAnswer(
    /// Whether to say what to try, until the first fault.
    suggests_fault: bool,
    /// Whether the reader has opened the disclosure.
    is_open: RwSignal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let tiles = Part::ALL.map(|part| Tile::new(part, true));
    let causes = use_causes(suggests_fault);

    let node = NodeRef::<Div>::new();
    let has_folded = RwSignal::new(false);
    let overflows = RwSignal::new(false);
    let restore = move || {
        tiles.into_iter().for_each(Tile::track);
        let _ = (causes.get(), lab.is_live.get());
        unfold_all(node);
        has_folded.set(false);
        overflows.set(false);
        !is_open.get()
    };
    let fold_next = move |answer: &Element, _| {
        let has_shrunk = FOLDING_ORDER
            .into_iter()
            .any(|kind| fold_last(answer, kind));
        has_folded.set(true);
        overflows.set(!has_shrunk);
        has_shrunk
    };
    shrink_to_fit(node, restore, fold_next);

    let label = move || match (is_open.get(), lab.is_live.get()) {
        (true, _) => say!(text, VerdictCollapse),
        (false, true) => say!(text, LiveMore),
        (false, false) => say!(text, VerdictExpand),
    };

    view! {
        <div
            class="verdict"
            class:running-open=move || is_open.get() || overflows.get()
            role="status"
            aria-label=say!(text, VerdictLabel)
            node_ref=node
        >
            <dl class="answer">{tiles.map(|tile| view! { <TileView tile /> })}</dl>
            <p class="running-cause">
                <span role="status" aria-live="polite" aria-label=say!(text, LiveCauseLabel)>
                    {move || causes.get().into_iter().map(cause_by_sentence).collect_view()}
                </span>
                <Show when=move || !lab.is_live.get()><UndoFlip /></Show>
                <button
                    type="button"
                    class="link"
                    hidden=move || lab.is_live.get() && !has_folded.get() && !is_open.get()
                    aria-expanded=move || is_open.get().to_string()
                    on:click=move |_| is_open.update(|open| *open = !*open)
                >
                    {label}
                </button>
            </p>
            <Show when=move || is_open.get() && !lab.is_live.get()>
                <SettingChangeRemark />
                <FullVerdict has_tiles=false />
            </Show>
        </div>
    }
}
