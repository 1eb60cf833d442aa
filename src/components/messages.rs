//! The message diagram, with a list as its text alternative and the details of the selected
//! message.

mod arrows;
mod details;
mod diagram;
mod list;
mod state;

use highwater_i18n::say;
use highwater_lab::messages;
use highwater_lab::session::Command;
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;
use arrows::Arrows;
use details::MessageDetails;
pub use diagram::SequenceDiagrams;
use list::MessageList;
use state::MessagesState;

/// Draws every request and response as a sequence diagram.
#[component]
pub fn MessagesView() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let state = MessagesState::new();

    let announcement = move || {
        let result = state.active_run_messages().result.get();
        let record = messages::find(&result.run, state.selected.get()?)?;
        Some(messages::summary(text, &result.run, record))
    };
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && state.selected.get().is_some() {
            event.stop_propagation();
            state.close();
        }
    };
    let overlay = Callback::new(move |drawing| view! { <Arrows state drawing /> }.into_any());

    view! {
        <div
            class="messages-view"
            class:messages-open=move || state.selected.get().is_some()
            on:keydown=close_on_escape
        >
            <div class="messages-tools">
                <p>{say!(text, MessagesHint)}</p>
                <label>
                    <input
                        type="checkbox"
                        prop:checked=state.show_idle
                        on:change=move |event| lab.dispatch(Command::ShowIdle(event_target_checked(&event)))
                    />
                    {move || say!(text, IdleShow, n = state.active_run_messages().index.get().idle_count())}
                </label>
            </div>
            <SequenceDiagrams overlay />
            <MessageList state />
            <Show when=move || state.selected.get().is_some()>
                <MessageDetails state />
            </Show>
            <p class="unseen" role="status">{announcement}</p>
        </div>
    }
}
