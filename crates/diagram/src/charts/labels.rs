//! The labels in the corner of the producer's and the consumer's chart.

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_i18n::answer::describe_delay;
use highwater_i18n::{Text, say};
use highwater_summary::{ClientDelay, LONG_WAIT, Service};

use super::counts::Passage;
use super::incidents::WARNING_CLASS;
use super::waits::missing_latency_label;
use super::{Form, Scope, initial};
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, RecordProblem, SendLatency, Timeline};
use crate::view::{Panel, Source};

/// A fact about the records of one client's chart. The worst is first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    Lost {
        records: u64,
        /// How many of them the line counts.
        counted: u64,
        /// Whether the producer's line counts any of them as sent with `acks=0`.
        has_unconfirmed: bool,
    },
    Problem(RecordProblem, u64),
    /// This many sends failed, all in the same way if one is given.
    Failed(Option<NoLatency>, u64),
    NeverReadable(u64),
    /// This many records still wait. During playback, one of them has waited a second.
    Waiting(u64),
    /// The duration in the client's tile. Under traffic, only a figure with a range of its own has
    /// the next two instead. Without traffic, it replaces `Waited` if the tile gives an outage.
    Delay(ClientDelay),
    /// The consumer got nothing new for longer than any record waited.
    NothingNew(Millis),
    /// The longest wait of a counted record, which is at least a second.
    Waited(Millis),
    /// The shortest and the longest wait, in a chart that has no other label.
    Prompt(Millis, Millis),
    /// The waiting records include these offsets of the `start` section. The end is exclusive.
    Initial(Offset, Offset),
}

/// Returns the labels of the `passages` that are drawn, the worst first.
pub(super) fn labels(
    passages: &[Passage],
    source: &Source<'_>,
    panel: Panel,
    scope: Scope,
) -> Vec<Label> {
    let timeline = source.timeline;
    let (from, to) = scope.shown;
    let is_drawn = |it: &&Passage| it.sent <= to && it.left.is_none_or(|at| at >= from);
    let is_lost_later = |it: &&Passage| it.sent <= to && it.lost >= Some(from);
    let drawn = passages
        .iter()
        .filter(|it| is_drawn(it) || is_lost_later(it));
    let (lost, kept): (Vec<&Passage>, Vec<&Passage>) = drawn.partition(|it| it.lost.is_some());
    let count = |passages: &[&Passage], is_wanted: &dyn Fn(&Passage) -> bool| -> u64 {
        let wanted = passages.iter().filter(|it| is_wanted(it));
        wanted.map(|it| it.records).sum()
    };
    let mut labels = Vec::new();

    let is_ack = panel == Panel::Acks;
    let is_unconfirmed = |send: &SendLatency| is_ack && send.ack == Err(NoLatency::NotRequested);
    if !lost.is_empty() {
        let mut sends = timeline.sends.iter();
        labels.push(Label::Lost {
            records: count(&lost, &|_| true),
            counted: count(&lost, &|it| it.counted().is_some()),
            has_unconfirmed: sends.any(|it| it.loss.is_some() && is_unconfirmed(it)),
        });
    }

    let has_failed = |it: &Passage| it.failure.is_some() && it.left.is_some();
    let failed = count(&kept, &has_failed);
    if !is_ack {
        labels.extend(problems(timeline, (from, to)));
        let is_aborted = |label: &Label| matches!(label, Label::Problem(RecordProblem::Aborted, _));
        if failed > 0 && !labels.iter().any(is_aborted) {
            labels.push(Label::NeverReadable(failed));
        }
    } else if let Some(first) = kept.iter().find(|it| has_failed(it)) {
        let is_uniform = count(&kept, &|it| it.failure == first.failure) == failed;
        labels.push(Label::Failed(first.failure.filter(|_| is_uniform), failed));
    }

    // During playback, a healthy send would flash as waiting in any frame that catches it.
    let least_wait = if scope.form == Form::Full {
        Millis(0)
    } else {
        LONG_WAIT
    };
    let oldest = kept.iter().find(|it| it.left.is_none());
    if oldest.is_some_and(|it| timeline.end.since(it.sent) >= least_wait) {
        labels.push(Label::Waiting(count(&kept, &|it| it.left.is_none())));
    }

    let all = lost.iter().chain(&kept);
    let waits = all.filter_map(|it| Some(it.counted()?.since(it.sent)));
    let longest = waits.clone().max();
    let service = if is_ack {
        Service::Writes
    } else {
        Service::Reads
    };
    let tile = timeline.delays.of(service).map(Label::Delay);
    if scope.repeats_tiles(source) {
        labels.extend(tile);
    } else {
        let pause = timeline.progress.read_pause;
        if let Some(pause) = pause.filter(|it| !is_ack && it.start <= to && it.end >= Some(from))
            && pause.length() >= longest.unwrap_or_default().plus(LONG_WAIT)
        {
            labels.push(Label::NothingNew(pause.length()));
        }

        // The label must not understate the amber of records that were never counted.
        let widest = kept
            .iter()
            .map(|it| it.left.unwrap_or(timeline.end).since(it.sent))
            .max();
        let is_told = |wait: &Millis| *wait >= LONG_WAIT && widest < Some(wait.plus(LONG_WAIT));
        // A record's wait during an outage would be a second, slightly different figure for it.
        let outage = tile.filter(|_| scope.is_whole_run);
        let wait = longest.filter(is_told);
        labels.extend(wait.map(|wait| outage.unwrap_or(Label::Waited(wait))));
    }

    // With `acks=0`, the producer's line counts sends, which nobody waits for.
    if labels.is_empty() && !timeline.sends.iter().any(is_unconfirmed) {
        let prompt = waits.min().zip(longest.filter(|wait| *wait < LONG_WAIT));
        labels.extend(prompt.map(|(a, b)| Label::Prompt(a, b)));
    }

    if !is_ack {
        let initial = initial::waits(source).filter(|(_, passage)| is_drawn(&passage));
        let offsets = initial.map(|it| it.0).reduce(|a, b| a.start..b.end);
        labels.extend(offsets.map(|it| Label::Initial(it.start, it.end)));
    }
    labels
}

fn problems(timeline: &Timeline, (from, to): (Millis, Millis)) -> impl Iterator<Item = Label> {
    use RecordProblem::*;
    let kinds = [InitialLost, Duplicated, Reordered, Skipped, Aborted];
    kinds.into_iter().filter_map(move |kind| {
        let all = timeline.progress.problems.iter();
        let own = all.filter(|(at, problem, _)| *problem == kind && (from..=to).contains(at));
        let records: u64 = own.map(|(.., records)| records).sum();
        (records > 0).then_some(Label::Problem(kind, records))
    })
}

/// A label in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LabelText {
    /// The full text, then any shorter one.
    pub wordings: Vec<String>,
    /// The CSS class of its colour, which is empty if nothing is wrong.
    pub class: &'static str,
}

impl Label {
    pub(super) fn text(self, panel: Panel, text: &Text) -> LabelText {
        let class = match self {
            Label::Lost { .. } | Label::Problem(RecordProblem::InitialLost, _) => "chart-loss",
            Label::Prompt(..) | Label::Initial(..) => "",
            _ => WARNING_CLASS,
        };
        LabelText {
            wordings: self.wordings(panel == Panel::Acks, text),
            class,
        }
    }

    fn wordings(self, is_ack: bool, text: &Text) -> Vec<String> {
        let ended = |why, n: u64| {
            say!(
                text,
                ChartCounted,
                n,
                ending = missing_latency_label(text, why)
            )
        };
        match self {
            Label::Lost {
                records: n,
                counted,
                has_unconfirmed,
            } => {
                let full = match (is_ack, counted) {
                    _ if has_unconfirmed => Some(say!(text, ChartSentThenLost, n)),
                    (true, _) if counted == n => Some(say!(text, ChartAckedThenLost, n)),
                    (false, _) if counted == n => Some(say!(text, ChartReadableThenLost, n)),
                    (false, 0) => Some(say!(text, ChartLostUnreadable, n)),
                    _ => None,
                };
                full.into_iter().chain([say!(text, RowLost, n)]).collect()
            }
            Label::Problem(problem, n) => vec![match problem {
                RecordProblem::InitialLost => say!(text, ChartInitialLost, n),
                RecordProblem::Duplicated => say!(text, ChartDuplicated, n),
                RecordProblem::Reordered => say!(text, ChartReordered, n),
                RecordProblem::Skipped => say!(text, ChartSkipped, n),
                RecordProblem::Aborted => say!(text, ChartAborted, n),
            }],
            Label::Failed(Some(NoLatency::Unknown), n) => {
                vec![say!(text, ChartFailedUnknown, n), say!(text, RowFailed, n)]
            }
            Label::Failed(Some(why), n) => vec![ended(why, n), say!(text, RowFailed, n)],
            Label::Failed(None, n) => vec![say!(text, RowFailed, n)],
            Label::Waiting(n) => vec![say!(text, RowWaiting, n)],
            Label::Delay(delay) => vec![describe_delay(text, delay)],
            Label::Initial(from, end) => {
                let offsets = say!(text, TimelineOffsets, offsets = from..end);
                vec![say!(text, ChartFromStart, offsets), offsets]
            }
            Label::NothingNew(wait) => vec![say!(text, ChartNothingNew, wait = duration(wait))],
            Label::Waited(wait) => vec![
                say!(text, ChartWaited, wait = duration(wait)),
                say!(text, ChartWaitedShort, wait = duration(wait)),
            ],
            Label::NeverReadable(n) => vec![ended(NoLatency::NeverReadable, n)],
            Label::Prompt(shortest, longest) => {
                let wait = duration(longest);
                vec![match (is_ack, shortest == longest) {
                    (true, true) => say!(text, ChartAckedIn, wait),
                    (true, false) => say!(text, ChartAckedWithin, wait),
                    (false, true) => say!(text, ChartReadableIn, wait),
                    (false, false) => say!(text, ChartReadableWithin, wait),
                }]
            }
        }
    }
}
