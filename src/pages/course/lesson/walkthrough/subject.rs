//! Marks a sentence's subject in the cluster view: the node, records or message that it is about.

use highwater_i18n::{arg, say};
use highwater_lessons::walkthrough::{
    MESSAGE_TRAVEL_MS, Moment, Phase, SubjectMessage, Walkthrough,
};
use leptos::prelude::*;

use super::WalkthroughPlayer;
use crate::components::cluster::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The state of a walkthrough that a cluster view draws.
#[derive(Clone, Copy)]
pub struct SubjectMarks {
    walkthrough: StoredValue<Walkthrough>,
    marked: Signal<Option<usize>>,
    phase: Signal<Phase>,
}

impl SubjectMarks {
    pub fn following(player: WalkthroughPlayer) -> SubjectMarks {
        SubjectMarks {
            walkthrough: player.walkthrough,
            marked: player.marked.into(),
            phase: Signal::derive(move || player.cursor.get().phase),
        }
    }

    /// The marks of a still picture, which shows the sentence at `index` or none.
    pub fn resting_at(self, index: Option<usize>) -> SubjectMarks {
        SubjectMarks {
            marked: Signal::stored(index),
            phase: Signal::stored(Phase::Resting),
            ..self
        }
    }

    /// The index of the marked sentence. Reactive.
    pub fn sentence(self) -> Option<usize> {
        self.marked.get()
    }

    /// The moment of the marked sentence. Reactive.
    pub fn moment(self) -> Option<Moment> {
        Some(self.walkthrough.read_value().moments[self.marked.get()?].clone())
    }

    /// Like [`SubjectMarks::moment`], if the subject is in the run of `board`.
    pub fn moment_on(self, board: Board) -> Option<Moment> {
        self.moment().filter(|moment| moment.is_in(board.side))
    }
}

#[derive(Clone, Copy, PartialEq)]
enum MessageState {
    Hidden,
    Travelling,
    /// The message has just arrived, or has just been lost.
    Resting,
    /// The message was lost at an earlier moment, and no retry has arrived yet.
    LostEarlier,
}

/// The marked sentence's message on its wire, and the messages that earlier sentences lost.
#[component]
pub fn SubjectMessages(marks: SubjectMarks, board: Board) -> impl IntoView {
    let moments = marks
        .walkthrough
        .get_value()
        .moments
        .into_iter()
        .enumerate();
    let own = moments.filter(|(_, moment)| moment.is_in(board.side));
    let messages = own.filter_map(|(sentence, moment)| {
        let message = moment.message()?;
        Some(view! { <SentenceMessage marks board sentence message /> })
    });
    messages.collect_view()
}

#[component]
fn SentenceMessage(
    marks: SubjectMarks,
    board: Board,
    /// The index of the sentence whose subject is the message.
    sentence: usize,
    message: usize,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let result = untrack(|| lab.result(board.side));
    let name = board.select(move |_, parts| {
        SubjectMessage::new(&lab.result(board.side).run, message).label(text, parts)
    });

    let message = SubjectMessage::new(&result.run, message);
    let [from, to] = message.route();
    let is_lost = message.is_lost();
    let end = marks.walkthrough.read_value().moments[sentence].at;
    let retry_arrival = message.retry_arrival();

    let state = Memo::new(move |_| {
        let marked = marks.marked.get();
        let playhead = lab.playhead.get();
        let own_phase = (marked == Some(sentence)).then(|| marks.phase.get());
        match own_phase {
            Some(Phase::Playing(_)) => MessageState::Hidden,
            Some(Phase::Travelling) => MessageState::Travelling,
            Some(Phase::Resting) if playhead.at == end.at => MessageState::Resting,
            _ if retry_arrival.is_some_and(|arrival| playhead >= arrival) => MessageState::Hidden,
            _ if is_lost && playhead >= end && marked.is_none_or(|marked| marked >= sentence) => {
                MessageState::LostEarlier
            }
            _ => MessageState::Hidden,
        }
    });

    let place = move || {
        board
            .connection_style(from, to)
            .unwrap_or_else(|| "display:none".to_owned())
    };

    move || {
        let state = state.get();
        let route = say!(text, ClusterRoute, from, to);
        let is_travelling = state == MessageState::Travelling;
        let label = if is_lost && !is_travelling {
            say!(text, WalkthroughDropped, message = name.get())
        } else {
            name.get()
        };

        match state {
            MessageState::Hidden => ().into_any(),
            MessageState::LostEarlier => view! {
                <div class="cl-wire walk-cross" style=place></div>
                <p class="cl-held">
                    {route}" "<span class="cl-badge mark walk-dropped">{label}</span>
                </p>
            }
            .into_any(),
            MessageState::Travelling | MessageState::Resting => view! {
                <div class="cl-wire cl-link walk-wire" class:walk-lost=is_lost style=place></div>
                <div
                    class="cl-wire walk-route"
                    class:walk-lost=is_lost
                    class:walk-travelling=is_travelling
                    style=place
                >
                    <span
                        class="walk-message"
                        class:walk-dropped=is_lost && !is_travelling
                        data-subject=""
                        style=format!("--travel:{MESSAGE_TRAVEL_MS}ms")
                    >
                        <span class="unseen">{route}" "</span>
                        {arg::with_break_opportunities(&label)}
                    </span>
                </div>
            }
            .into_any(),
        }
    }
}
