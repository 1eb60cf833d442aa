//! The facts about the records in the producer's and the consumer's track.

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_i18n::answer::describe_delay;
use highwater_i18n::{Text, say};
use highwater_summary::{ClientDelay, LONG_WAIT, Service};

use super::incidents::{LOSS_CLASS, WARNING_CLASS};
use super::passages::{Passage, initial_waits};
use super::periods::Times;
use super::waits::missing_latency_label;
use super::{Form, Scope};
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, RecordProblem, SendLatency, Timeline};
use crate::view::Source;

/// A fact about the records of one client. The worst is first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    Lost {
        records: u64,
        /// How many of them have a cross in this track.
        served: u64,
        /// Whether the producer sent any of them with `acks=0`.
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
    /// The longest wait of a record that was served, which is at least a second.
    Waited(Millis),
    /// The shortest and the longest wait, in a track that has no other label.
    Prompt(Millis, Millis),
    /// The waiting records include these offsets of the `start` section. The end is exclusive.
    Initial(Offset, Offset),
}

/// Returns the labels of the `passages` that are drawn, the worst first, each with the period that
/// it is about.
pub(super) fn labels(
    passages: &[Passage],
    source: &Source<'_>,
    service: Service,
    scope: Scope,
) -> Vec<(Label, Times)> {
    let timeline = source.timeline;
    let (from, to) = scope.shown;
    let is_drawn = |it: &Passage| it.sent <= to && it.left.is_none_or(|at| at >= from);
    let is_lost_later = |it: &Passage| it.sent <= to && it.lost >= Some(from);
    let select = |is_wanted: &dyn Fn(&Passage) -> bool| -> Vec<&Passage> {
        let drawn = passages
            .iter()
            .filter(|it| is_drawn(it) || is_lost_later(it));
        drawn.filter(|it| is_wanted(it)).collect()
    };
    let count = |group: &[&Passage]| group.iter().map(|it| it.records).sum();
    let period = |group: &[&Passage]| {
        let ends = group.iter().map(|it| it.left.unwrap_or(timeline.end));
        (group[0].sent, ends.fold(group[0].sent, Ord::max))
    };
    let mut labels = Vec::new();

    let is_ack = service == Service::Writes;
    let is_unconfirmed = |send: &SendLatency| is_ack && send.ack == Err(NoLatency::NotRequested);
    let lost = select(&|it| it.lost.is_some());
    if !lost.is_empty() {
        let mut sends = timeline.sends.iter();
        let label = Label::Lost {
            records: count(&lost),
            served: count(&select(&|it| it.lost.and(it.served()).is_some())),
            has_unconfirmed: sends.any(|it| it.loss.is_some() && is_unconfirmed(it)),
        };
        labels.push((label, period(&lost)));
    }

    if !is_ack {
        labels.extend(problems(timeline, (from, to)));
    }
    let failed = select(&|it| it.lost.is_none() && it.has_failed());
    let all_aborted = Label::Problem(RecordProblem::Aborted, count(&failed));
    if !failed.is_empty() && !labels.iter().any(|(label, _)| *label == all_aborted) {
        let why = failed[0].failure;
        let is_uniform = failed.iter().all(|it| it.failure == why);
        let label = match service {
            Service::Writes => Label::Failed(why.filter(|_| is_uniform), count(&failed)),
            Service::Reads => Label::NeverReadable(count(&failed)),
        };
        labels.push((label, period(&failed)));
    }

    // During playback, a healthy send would flash as waiting in any frame that catches it.
    let least_wait = if scope.form == Form::Full {
        Millis(0)
    } else {
        LONG_WAIT
    };
    let waiting = select(&|it| it.lost.is_none() && it.left.is_none());
    let oldest = waiting.first();
    if oldest.is_some_and(|it| timeline.end.since(it.sent) >= least_wait) {
        labels.push((Label::Waiting(count(&waiting)), period(&waiting)));
    }

    let served = select(&|it| it.served().is_some());
    let tile = timeline.delays.of(service).map(|delay| {
        let times = (delay.period.start, delay.period.end.unwrap_or(timeline.end));
        (Label::Delay(delay), times)
    });
    if scope.repeats_tiles(source) {
        labels.extend(tile);
    } else {
        let wait_of = |it: &Passage| it.left.unwrap_or(timeline.end).since(it.sent);
        let slowest = served.iter().copied().max_by_key(|it| wait_of(it));
        let longest = slowest.map(wait_of).unwrap_or_default();

        if let Some(pause) = timeline.progress.read_pause
            && let Some(end) = pause.end
            && !is_ack
            && (pause.start <= to && from <= end)
            && pause.length() >= longest.plus(LONG_WAIT)
        {
            labels.push((Label::NothingNew(pause.length()), (pause.start, end)));
        }

        // The label must not understate the wait of records that were never served.
        let kept = select(&|it| it.lost.is_none());
        let widest = kept.into_iter().map(wait_of).max();
        if let Some(slowest) = slowest
            && longest >= LONG_WAIT
            && widest < Some(longest.plus(LONG_WAIT))
        {
            // A record's wait during an outage would be a second, slightly different figure for it.
            let outage = tile.filter(|_| scope.is_whole_run);
            labels.push(outage.unwrap_or((Label::Waited(longest), period(&[slowest]))));
        }
    }

    // With `acks=0`, the producer's dots are sends, which nobody waits for.
    if labels.is_empty() && !timeline.sends.iter().any(is_unconfirmed) {
        labels.extend(Label::prompt(served.into_iter()).map(|label| (label, scope.shown)));
    }

    let initial = initial_waits(source).filter(|(_, passage)| !is_ack && is_drawn(passage));
    if let Some((offsets, last)) = initial.reduce(|a, b| (a.0.start..b.0.end, b.1)) {
        labels.push((Label::Initial(offsets.start, offsets.end), period(&[&last])));
    }
    labels
}

fn problems(timeline: &Timeline, (from, to): Times) -> impl Iterator<Item = (Label, Times)> {
    use RecordProblem::*;
    let kinds = [InitialLost, Duplicated, Reordered, Skipped, Aborted];
    kinds.into_iter().filter_map(move |kind| {
        let all = timeline.progress.problems.iter();
        let own = all.filter(|(at, problem, _)| *problem == kind && (from..=to).contains(at));
        let first = own.clone().map(|(at, ..)| *at).min()?;
        let records = own.map(|(.., records)| records).sum();
        Some((Label::Problem(kind, records), (first, first)))
    })
}

impl Label {
    /// The waits of `passages`, if all were served within a second.
    pub(super) fn prompt<'a>(passages: impl Iterator<Item = &'a Passage> + Clone) -> Option<Label> {
        let waits = passages.filter_map(|it| Some(it.served()?.since(it.sent)));
        let longest = waits.clone().max().filter(|wait| *wait < LONG_WAIT)?;
        Some(Label::Prompt(waits.min()?, longest))
    }

    pub(super) fn is_prompt(&self) -> bool {
        matches!(self, Label::Prompt(..))
    }

    pub(super) fn is_duration(&self) -> bool {
        use Label::*;
        matches!(self, Delay(_) | NothingNew(_) | Waited(_))
    }

    /// Whether it tells of records that are lost, failed or still wait.
    pub(super) fn is_harm(&self) -> bool {
        !self.is_duration() && !matches!(self, Label::Prompt(..) | Label::Initial(..))
    }

    /// The CSS class of its colour, which is empty if nothing is wrong.
    pub(super) fn class(self) -> &'static str {
        match self {
            Label::Lost { .. } | Label::Problem(RecordProblem::InitialLost, _) => LOSS_CLASS,
            Label::Prompt(..) | Label::Initial(..) => "",
            _ => WARNING_CLASS,
        }
    }

    /// The full text, then any shorter one.
    pub(super) fn wordings(self, service: Service, text: &Text) -> Vec<String> {
        let is_ack = service == Service::Writes;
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
                served,
                has_unconfirmed,
            } => {
                let full = match (is_ack, served) {
                    _ if has_unconfirmed => Some(say!(text, ChartSentThenLost, n)),
                    (true, _) if served == n => Some(say!(text, ChartAckedThenLost, n)),
                    (false, _) if served == n => Some(say!(text, ChartReadableThenLost, n)),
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
