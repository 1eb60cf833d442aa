//! Draws the marks that only lessons and challenges add to the cluster view.

use std::ops::Range;
use std::sync::Arc;

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels::Band;
use highwater_diagram::cluster::{Replica, Sent};
use highwater_diagram::marks::{LegendEntry, LegendSample};
use highwater_i18n::{Text, say};
use highwater_lessons::marks::{self, ExchangeLine, ExchangeRow, LessonMarks, WaitingFetch};
use leptos::prelude::*;

use super::lesson::decision::{DecisionMarks, DecisionRow};
use super::lesson::walkthrough::{SubjectMarks, SubjectMessages};
use crate::components::cluster::{Board, ClusterExtras};
use crate::i18n::use_text;
use crate::store::{Lab, use_lab};

struct Extras {
    marks: LessonMarks,
    /// Highlights the node, records or message that a walkthrough's sentence is about.
    subjects: Option<SubjectMarks>,
    /// Shows the values behind a node's decision on its card.
    decisions: Option<DecisionMarks>,
    is_asking: bool,
    lab: Lab,
    text: &'static Text,
}

/// Returns the drawing of `marks` for the [`Lab`] in the context. `is_asking` says whether the
/// step's question is open.
pub fn cluster_extras(
    marks: LessonMarks,
    subjects: Option<SubjectMarks>,
    decisions: Option<DecisionMarks>,
    is_asking: bool,
) -> Arc<dyn ClusterExtras> {
    Arc::new(Extras {
        marks,
        subjects,
        decisions,
        is_asking,
        lab: use_lab(),
        text: use_text(),
    })
}

impl ClusterExtras for Extras {
    fn send_detail(&self, sent: &Sent) -> Option<String> {
        if self.marks.errors {
            marks::error_name(self.text, sent)
        } else {
            None
        }
    }

    fn bands(&self, board: Board, replica: &Replica) -> Option<Vec<(Range<usize>, Band)>> {
        if !self.marks.disk {
            return None;
        }

        let result = self.lab.result(board.side);
        let now = self.lab.playhead.get();
        let assumed = self
            .lab
            .peek(|session| marks::assumed_flush_point(session.runs().map(|result| &result.run)));
        Some(marks::disk_bands(
            self.text,
            &result.run,
            now,
            replica,
            assumed,
        ))
    }

    fn card_footer(&self, board: Board, node: Node) -> AnyView {
        let shows_fetches = self.marks.waiting && matches!(node, Node::Broker(_));
        let fetches = shows_fetches.then(|| view! { <WaitingFetches board node /> });
        let decision = self
            .decisions
            .map(|marks| view! { <DecisionRow marks board node /> });
        (fetches, decision).into_any()
    }

    fn explains(&self, board: Board, node: Node) -> bool {
        self.decisions
            .is_some_and(|marks| marks.line(board, node).is_some())
    }

    fn row(&self, board: Board) -> AnyView {
        let is_asking = self.is_asking;
        let messages = self
            .subjects
            .map(|marks| view! { <SubjectMessages marks board /> });
        let exchange = self
            .marks
            .request
            .clone()
            .map(|row| view! { <ExchangeBox board row=*row is_asking /> });
        (messages, exchange).into_any()
    }

    fn is_subject(&self, board: Board, node: Node) -> bool {
        let moment = self.subjects.and_then(|marks| marks.moment_on(board));
        moment.is_some_and(|moment| moment.is_about_node(node))
    }

    fn subject_records(&self, board: Board, node: Node) -> Vec<u64> {
        let moment = self.subjects.and_then(|marks| marks.moment_on(board));
        moment.map_or_else(Vec::new, |moment| moment.records_on(node))
    }

    fn legend_entry(&self, board: Board) -> Option<LegendEntry> {
        let selected = self.lab.selected.get()?;
        let snapshot = board.snapshot.read();
        let mut cells = snapshot.brokers.iter().flat_map(|replica| &replica.cells);
        let is_drawn = cells.any(|cell| cell.record() == Some(selected));
        is_drawn.then(|| LegendEntry::new(LegendSample::Ring, say!(self.text, ClusterKeyRing)))
    }
}

/// The request that the step is about, and its response.
#[component]
fn ExchangeBox(board: Board, row: ExchangeRow, is_asking: bool) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let lines = Memo::new(move |_| {
        let result = lab.result(board.side);
        row.lines(text, &result.run, board.side, lab.playhead.get(), is_asking)
    });

    move || {
        lines
            .get()
            .map(|lines| view! { <div class="lesson-exchange">{lines.map(line_view)}</div> })
    }
}

fn line_view(line: ExchangeLine) -> impl IntoView {
    let field = |(name, value): (String, String)| {
        view! {
            " "<span class="lesson-field">{name}" "<b>{value}</b></span>
        }
    };
    let content = match line.content {
        Ok(fields) => fields.into_iter().map(field).collect_view().into_any(),
        Err(missing) => view! { " "<span class="cl-quiet">{missing}</span> }.into_any(),
    };
    view! { <p><span><b>{line.route}</b>" "{line.kind}</span>{content}</p> }
}

/// The fetches that wait on the broker `node`, each with the time that it has left.
#[component]
fn WaitingFetches(board: Board, node: Node) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let fetches = board.select(move |snapshot, parts| {
        let result = lab.result(board.side);
        let now = lab.playhead.get();
        let mut fetches = marks::waiting_fetches(&result.run, now, &snapshot.rows(parts));
        fetches.retain(|fetch| Node::Broker(fetch.broker) == node);
        fetches
    });
    let now = move || lab.animated_time();

    let line = move |fetch: WaitingFetch| {
        let label = fetch.label(text);
        let until = fetch.until;
        view! {
            <p>
                <span class="cl-badge mark mark-stored">{label}</span>" "
                <span
                    class="cl-timer"
                    role="timer"
                    style=move || format!("--left:{:.3}", fetch.fraction_left(now()))
                >
                    {move || say!(text, ClusterTimeLeft, time = until.since(now()))}
                </span>
            </p>
        }
    };
    view! {
        <div class="lesson-waiting">
            {move || fetches.get().into_iter().map(line).collect_view()}
        </div>
    }
}
