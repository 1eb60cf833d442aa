//! Explains the state changes in a row of the Steps view, in a panel under that row.

use std::sync::Arc;

use highwater_diagram::steps::StepsRow;
use highwater_i18n::say;
use highwater_lab::session::describe;
use leptos::prelude::*;

use super::table::StepsState;
use crate::i18n::{use_run_text, use_text};

#[component]
pub fn RowExplanation(table: StepsState, row: Arc<StepsRow>) -> impl IntoView {
    let text = use_text();
    let run_text = use_run_text();
    let at = row.at;
    let sides = row.sides.len();

    let sentences = move || {
        let timelines = table.timelines.get();
        let sentences = table.lab.peek(|session| {
            describe::explain_events_at(
                &run_text.get(),
                session,
                &timelines[..sides.min(timelines.len())],
                at,
            )
        });
        sentences
            .into_iter()
            .map(|sentence| view! { <p>{sentence}</p> })
            .collect_view()
    };

    view! {
        <div class="tl-explanation" role="row">
            <div role="cell">
                <button
                    type="button"
                    class="btn plain"
                    aria-label=say!(text, Close)
                    on:click=move |_| table.close()
                >
                    "✕"
                </button>
                <div role="note" aria-label=say!(text, TimelineExplanation)>{sentences}</div>
            </div>
        </div>
    }
}
