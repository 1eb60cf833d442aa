//! Draws a decision line in the card of the node that decides.
//!
//! A decision line states the values that a Kafka rule read, and the result that it reached,
//! as in "acks=all: in sync 1 < min ISR 2 → reject m3".

use highwater_core::kafka::message::Node;
use highwater_lessons::clip::LessonClip;
use highwater_lessons::decision::{DecisionLine, Emphasis};
use leptos::prelude::*;

use super::walkthrough::SubjectMarks;
use crate::components::cluster::Board;
use crate::store::Lab;

/// A step's decision lines, and the state that selects the one to show.
#[derive(Clone, Copy)]
pub struct DecisionMarks {
    pub clip: StoredValue<LessonClip>,
    pub subjects: Option<SubjectMarks>,
    /// Whether the step's question is still open.
    pub is_asking: bool,
    pub lab: Lab,
}

impl DecisionMarks {
    /// The line that the card of `node` shows now. Reactive.
    pub fn line(self, board: Board, node: Node) -> Option<DecisionLine> {
        let sentence = self.subjects.and_then(SubjectMarks::sentence);
        let playhead = self.lab.playhead.get();

        let clip = self.clip.read_value();
        let line = clip
            .decisions
            .shown(board.side, sentence, playhead, self.is_asking)?;
        (line.place.node() == node).then(|| line.clone())
    }
}

/// A row as tall as the longest line that `node` shows during the step. A node that decides nothing
/// gets no row.
#[component]
pub fn DecisionRow(marks: DecisionMarks, board: Board, node: Node) -> impl IntoView {
    let clip = marks.clip.read_value();
    let lines = clip.decisions.of_node(board.side, node);
    let spacers: Vec<_> = lines.cloned().map(spacer_view).collect();
    if spacers.is_empty() {
        return None;
    }

    let line = Memo::new(move |_| marks.line(board, node));
    Some(view! { <div class="decision-row">{spacers}{move || line.get().map(line_view)}</div> })
}

fn line_view(line: DecisionLine) -> impl IntoView {
    let span = |(emphasis, words): (Emphasis, String)| {
        view! {
            <span class=class_of(emphasis)>{words}</span>
        }
    };
    view! { <p class="decision-line">{line.spans.into_iter().map(span).collect_view()}</p> }
}

/// Takes the room of a line. Its words are attributes, so that an answer is not in the page's text
/// before its time.
fn spacer_view(line: DecisionLine) -> impl IntoView {
    let span = |(emphasis, words): (Emphasis, String)| {
        view! {
            <span class=class_of(emphasis) data-words=words></span>
        }
    };
    view! { <p class="decision-spacer">{line.spans.into_iter().map(span).collect_view()}</p> }
}

fn class_of(emphasis: Emphasis) -> &'static str {
    match emphasis {
        Emphasis::Plain => "",
        Emphasis::Deciding => "decision-value",
        Emphasis::Result => "decision-result",
    }
}
