//! The purpose, fields, counterpart and effects of the selected message.

use highwater_core::kafka::message::Body;
use highwater_core::sim::{MessageRecord, Run};
use highwater_diagram::side::Side;
use highwater_i18n::because::Narrator;
use highwater_i18n::say;
use highwater_lab::message_fields::{fields_in_release, name, purpose};
use highwater_lab::messages;
use leptos::prelude::*;

use super::state::MessagesState;
use crate::browser::focus;
use crate::components::field_list::FieldList;
use crate::i18n::use_text;
use crate::store::use_lab;

const PANEL_ID: &str = "message-details";

#[component]
pub fn MessageDetails(state: MessagesState) -> impl IntoView {
    let text = use_text();
    let panel = move |(side, id)| {
        let result = state.run_messages(side).result.get_untracked();
        let run = &result.run;
        let record = messages::find(&result.run, id)?;
        let body = &record.message.body;
        let rules = &run.scenario.settings.rules;

        let parked = match body {
            Body::FetchResponse(response) if response.parked.0 > 0 => {
                Some(say!(text, MessageParked, time = response.parked))
            }
            _ => None,
        };
        let about = text.sentences(
            [text.fill(purpose(body, rules), &[])]
                .into_iter()
                .chain(parked),
        );

        Some(view! {
            <section
                id=PANEL_ID
                class="message-details"
                tabindex="0"
                aria-label=say!(text, MessageDetails)
            >
                <div class="message-title">
                    <h2 translate="no">{(side == Side::B).then_some("B: ")}{name(body, rules)}</h2>
                    <button type="button" class="btn plain" on:click=move |_| state.close()>
                        {say!(text, Close)}
                    </button>
                </div>
                <p>
                    <b>{messages::route(text, run, record)}</b>
                    " · "
                    {messages::delivery(text, run, record)}
                </p>
                <p>{about}</p>
                <FieldList fields=fields_in_release(body, rules) />
                {counterpart(state, run, record)}
                <h3>{say!(text, MessageEffects)}</h3>
                {effects(state, run, record)}
            </section>
        })
    };

    // Recreate the panel for each selected message, so that it starts scrolled to the top.
    let selection = move || state.selected.get().map(|id| (state.side.get(), id));
    view! { <For each=selection key=|selection| *selection children=panel /> }
}

fn counterpart(state: MessagesState, run: &Run, record: &MessageRecord) -> Option<AnyView> {
    let text = use_text();
    let heading = match record.message.reply_to {
        Some(_) => say!(text, MessageRequest),
        None if matches!(record.message.body, Body::Metadata(_) | Body::Disconnected) => {
            return None;
        }
        None => say!(text, MessageResponse),
    };

    let other = messages::counterpart(run, record.id);
    // Live play does not tell whether or how a request will be answered.
    let lab = use_lab();
    let sent = other.map(|other| run.after(other.sent_event));
    let is_ahead = move || {
        let present = lab.present.get();
        present.is_some_and(|now| sent.is_none_or(|sent| sent > now))
    };

    let content = match other {
        Some(other) => {
            let id = other.id;
            let summary = messages::summary(text, run, other);
            let follow = move |_| {
                state.select(id);
                focus::after_render(PANEL_ID);
            };
            view! { <button type="button" class="link" on:click=follow>{summary}</button> }
                .into_any()
        }
        None => say!(text, MessageNoResponse).into_any(),
    };

    Some(view! { <h3 hidden=is_ahead>{heading}</h3><p hidden=is_ahead>{content}</p> }.into_any())
}

fn effects(state: MessagesState, run: &Run, record: &MessageRecord) -> AnyView {
    let text = use_text();
    let events = match messages::effects(run, record) {
        None => return say!(text, MessageUndelivered).into_any(),
        Some(events) if events.is_empty() => return say!(text, MessageNoEffects).into_any(),
        Some(events) => events,
    };

    let narrator = Narrator::new(text, run);
    let items = events.into_iter().map(|event| {
        let id = event.id;
        let caption = narrator.caption(event);
        view! {
            <li>
                <button type="button" class="link" on:click=move |_| state.seek(id)>
                    {caption}
                </button>
            </li>
        }
    });
    view! { <ul>{items.collect_view()}</ul> }.into_any()
}
