//! The messages as a paged list. Idle polling, heartbeats and repeated failures are listed only if
//! `show_idle` is set.

use highwater_core::kafka::ids::MessageId;
use highwater_diagram::side::Side;
use highwater_i18n::arg::millis;
use highwater_i18n::say;
use highwater_lab::messages;
use leptos::prelude::*;
use web_sys::HtmlDetailsElement;

use super::state::MessagesState;
use crate::i18n::use_text;
use crate::store::use_lab;

const PAGE_SIZE: usize = 40;

#[component]
pub fn MessageList(state: MessagesState) -> impl IntoView {
    let open = RwSignal::new(false);
    let toggled = move |event| open.set(event_target::<HtmlDetailsElement>(&event).open());
    view! {
        <details class="message-list" on:toggle=toggled>
            <summary>
                {say!(use_text(), MessageList)}{move || (state.side.get() == Side::B).then_some(" (B)")}
            </summary>
            <Show when=move || open.get()><PagedMessageList state /></Show>
        </details>
    }
}

#[component]
fn PagedMessageList(state: MessagesState) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let horizon = lab.select(|session| session.horizon());
    let listed = Memo::new(move |_| {
        let active = state.active_run_messages();
        let idle = state.show_idle.get();
        let result = active.result.get();
        let index = active.index.get();
        let horizon = horizon.get();
        let shown = result
            .run
            .messages
            .iter()
            .take_while(|record| {
                horizon.is_none_or(|last| result.run.after(record.sent_event) <= last)
            })
            .filter(|record| idle || !index.is_idle(record.id));
        shown
            .map(|record| (record.id, record.sent_at))
            .collect::<Vec<_>>()
    });
    let total = move || listed.read().len();
    let last_page = move || total().saturating_sub(1) / PAGE_SIZE;

    let page = RwSignal::new(0);
    // Turn to the page with the selected message, or else to the page at the playhead.
    Effect::new(move || {
        let selected = state.selected.get();
        let now = lab.playhead.get().at;
        let index = listed
            .read()
            .partition_point(|(id, sent)| selected.map_or(*sent < now, |selected| *id < selected));
        page.set((index / PAGE_SIZE).min(last_page()));
    });

    let start = Memo::new(move |_| page.get() * PAGE_SIZE);
    let rows = move || {
        listed
            .read()
            .iter()
            .skip(start.get())
            .take(PAGE_SIZE)
            .map(|(id, _)| *id)
            .collect::<Vec<_>>()
    };
    let range = move || {
        let (first, last) = (
            total().min(start.get() + 1),
            total().min(start.get() + PAGE_SIZE),
        );
        say!(text, MessageListRange, first, last, total = total())
    };

    let page_button = move |label: String, by: isize| {
        let target = move || page.get().saturating_add_signed(by).min(last_page());
        let at_end = move || (target() == page.get()).to_string();
        view! {
            <button
                type="button"
                class="btn"
                aria-disabled=at_end
                on:click=move |_| page.set(target())
            >
                {label}
            </button>
        }
    };

    view! {
        <p class="message-pages">
            {page_button(say!(text, MessageListEarlier), -1)}
            {page_button(say!(text, MessageListLater), 1)}
            <span class="quiet">{range}</span>
        </p>
        <ol aria-label=say!(text, MessageList)>
            <For each=rows key=|id| *id let:id><MessageItem id state /></For>
        </ol>
    }
}

#[component]
fn MessageItem(id: MessageId, state: MessagesState) -> impl IntoView {
    let text = use_text();
    let content = move || {
        let result = state.active_run_messages().result.get();
        let record = messages::find(&result.run, id)?;
        Some(view! {
            <b>{millis(record.sent_at)}</b>
            <span>{messages::summary(text, &result.run, record)}</span>
        })
    };
    let current = move || (state.selected.get() == Some(id)).then_some("true");
    view! {
        <li>
            <button type="button" aria-current=current on:click=move |_| state.select(id)>
                {content}
            </button>
        </li>
    }
}
