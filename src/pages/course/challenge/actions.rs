//! The buttons for the moves of a challenge. Where possible, a button is on the card of the node
//! that it acts on.

use std::collections::BTreeMap;

use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, Produce};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot};
use highwater_diagram::part::{FigurePart, Parts};
use highwater_i18n::step::describe_action;
use highwater_i18n::{Key, say};
use highwater_lessons::challenge::{has_no_effect, present};
use leptos::prelude::*;

use super::state::Game;
use crate::browser::{IS_IN_BROWSER, click, focus};
use crate::i18n::use_text;

/// A move that a challenge offers as a button, such as crashing broker 2. `script` is `action` as a
/// script line.
#[derive(Clone, PartialEq)]
pub struct AllowedMove {
    script: String,
    action: Action,
    label: String,
}

impl AllowedMove {
    /// Groups the moves by the node whose card shows their button. The `None` group is shown below
    /// the figure.
    pub fn group_by_node(game: Game, parts: Parts) -> BTreeMap<Option<Node>, Vec<AllowedMove>> {
        let text = use_text();
        let challenge = game.challenge.read_value();
        let mut moves: BTreeMap<_, Vec<AllowedMove>> = BTreeMap::new();
        for script in &challenge.rules.actions {
            let Some(action) = challenge.rules.action(script) else {
                continue;
            };

            // A button can be on a card only if the figure draws that card.
            let button = button_node_and_label(&action).filter(|(node, _)| match node {
                Node::Producer => parts.has(FigurePart::Producer),
                _ => parts.has(FigurePart::Followers),
            });
            let label = match button {
                Some((_, key)) => text.fill(key, &[]),
                None => say!(
                    text,
                    LessonPress,
                    action = describe_action(text, &action, None)
                ),
            };

            moves
                .entry(button.map(|(node, _)| node))
                .or_default()
                .push(AllowedMove {
                    script: script.clone(),
                    action,
                    label,
                });
        }
        moves
    }
}

/// The node whose card can offer `action`, and the short label that the button has there.
fn button_node_and_label(action: &Action) -> Option<(Node, Key)> {
    let is_send = |lose_request, lose_response| {
        *action
            == Action::Produce(Produce {
                records: 1,
                lose_request,
                lose_response,
                ..Produce::default()
            })
    };

    Some(match *action {
        Action::Kill(broker) => (Node::Broker(broker), Key::ControlCrash),
        Action::Stop(broker) => (Node::Broker(broker), Key::ControlStop),
        Action::Start {
            broker,
            clean: None,
            ..
        } => (Node::Broker(broker), Key::ControlRestart),
        Action::PauseFetch(broker) => (Node::Broker(broker), Key::ControlPause),
        Action::ResumeFetch(broker) => (Node::Broker(broker), Key::ControlResume),
        _ if is_send(false, false) => (Node::Producer, Key::ControlSend),
        _ if is_send(true, false) => (Node::Producer, Key::ControlLoseRequest),
        _ if is_send(false, true) => (Node::Producer, Key::ControlLoseResponse),
        _ => return None,
    })
}

/// Shows a button for each of `moves`. Omits a move that would change nothing, such as restarting a
/// running broker.
#[component]
pub fn MoveButtons(game: Game, moves: Vec<AllowedMove>) -> impl IntoView {
    let offered = Memo::new(move |_| {
        let result = game.lab.run.get();
        let cluster = ClusterSnapshot::new(&result.run, present(&result), COLUMNS);
        let useful = moves
            .iter()
            .filter(|each| !has_no_effect(&each.action, &cluster));
        useful.cloned().collect::<Vec<_>>()
    });

    // Key the buttons by position from the right, so that Restart reuses the element of Crash and
    // keeps the keyboard focus.
    let button = move |slot: usize| {
        let current = move || offered.read().iter().nth_back(slot).cloned();
        let act = move |event| {
            if let Some(current) = current()
                && (matches!(current.action, Action::Produce(_)) || !click::is_second(&event))
                && !game.is_out_of_moves()
            {
                game.play_move(current.script);
            }
        };
        view! {
            <button
                class="btn"
                disabled=!IS_IN_BROWSER
                aria-disabled=move || game.is_out_of_moves().to_string()
                on:click=act
            >
                {move || current().map(|current| current.label)}
            </button>
        }
    };
    let slots = move || {
        focus::keep_in(".cl-actions, .lesson-buttons", &["button"]);
        (0..offered.read().len()).rev()
    };
    view! { <For each=slots key=|slot| *slot children=button /> }
}
