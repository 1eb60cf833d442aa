//! The facts that Charts needs besides marks and spans: when the HW rose, and what it waited for.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::Blocker;
use highwater_summary::Answer;
use highwater_summary::answer::Period;
use highwater_summary::entry::Countdown;
use highwater_summary::losses::UnnamedLoss;

use super::{Mark, MarkKind, SendLatency, Timeline, VisibleRun};

/// The lists of times are in ascending order, except for `problems`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress {
    /// When the elected leader raised its HW.
    pub hw_rises: Vec<Millis>,
    /// When the producer began to send its requests to each broker.
    pub producer_targets: Vec<(Millis, BrokerId)>,
    /// The periods from when a broker became leader until it fetched again.
    pub terms: Vec<(BrokerId, Period)>,
    /// When the ISR fell below min ISR or changed there, with its size and that minimum.
    pub shortages: Vec<(Millis, usize, u32)>,
    /// When each problem arose, and its number of records.
    pub problems: Vec<(Millis, RecordProblem, u64)>,
    /// See [`Answer::read_pause`].
    pub read_pause: Option<Period>,
    pub countdowns: Vec<Countdown>,
    /// When a broker truncated records that were lost by then, and how many.
    pub lost_copies: Vec<(Millis, BrokerId, u64)>,
    /// The median time between two sends.
    pub interval: Millis,
}

/// A problem with records that a dot does not show. The worst is first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordProblem {
    /// Records of the script's `start` section were lost.
    InitialLost,
    Duplicated,
    Reordered,
    Skipped,
    /// The records never became readable, because their transaction was aborted.
    Aborted,
}

impl Progress {
    pub(super) fn new(
        visible_run: &VisibleRun<'_>,
        timeline: &Timeline,
        answer: &Answer,
    ) -> Progress {
        let mut progress = Progress {
            shortages: shortages(visible_run),
            problems: problems(visible_run, &timeline.sends),
            read_pause: answer.read_pause.map(|pause| pause.period),
            countdowns: answer.entries.countdowns(visible_run.run),
            lost_copies: lost_copies(visible_run, &timeline.marks),
            interval: median_interval(&timeline.sends),
            ..Progress::default()
        };
        progress.read_events(visible_run);
        progress.up_to(|at| visible_run.covers(at))
    }

    fn read_events(&mut self, visible_run: &VisibleRun<'_>) {
        let from = |start| Period { start, end: None };
        let leaders = visible_run.index.status_after_events(0).leaders.iter();
        self.terms = leaders.map(|id| (id, from(Millis(0)))).collect();

        for event in visible_run.events {
            match event.kind {
                EventKind::HwChanged {
                    broker,
                    from,
                    to,
                    leads: true,
                } if to > from => {
                    let status = visible_run.index.status_after_events(event.id.0 + 1);
                    if status.partition.leader == Some(broker) {
                        self.hw_rises.push(event.at);
                    }
                }
                EventKind::ProduceSent { to, .. } => self.producer_targets.push((event.at, to)),
                EventKind::BecameLeader { broker, .. } if self.open_term(broker).is_none() => {
                    self.terms.push((broker, from(event.at)));
                }
                EventKind::FetchServed {
                    by: Node::Broker(broker),
                    error: None,
                    ..
                } => {
                    // A fetch that was parked before the broker's election can be answered after it.
                    let status = visible_run.index.status_after_events(event.id.0);
                    if let Some(term) = self.open_term(broker)
                        && !status.leaders.contains(broker)
                    {
                        term.end = Some(event.at);
                    }
                }
                _ => {}
            }
        }
        self.producer_targets.dedup_by_key(|(_, broker)| *broker);
    }

    fn open_term(&mut self, broker: BrokerId) -> Option<&mut Period> {
        let mut terms = self.terms.iter_mut();
        let (_, term) = terms.rfind(|(id, _)| *id == broker)?;
        term.end.is_none().then_some(term)
    }

    /// Leaves out everything at the times that are not `past`.
    pub(super) fn up_to(&self, past: impl Fn(Millis) -> bool) -> Progress {
        let mut cut = self.clone();
        cut.hw_rises.retain(|at| past(*at));
        cut.producer_targets.retain(|(at, _)| past(*at));
        cut.shortages.retain(|(at, ..)| past(*at));
        cut.problems.retain(|(at, ..)| past(*at));
        cut.lost_copies.retain(|(at, ..)| past(*at));
        cut.countdowns.retain(|it| past(it.phase_end));
        cut.read_pause = cut.read_pause.filter(|pause| pause.end.is_some_and(&past));

        cut.terms.retain(|(_, term)| past(term.start));
        for (_, term) in &mut cut.terms {
            term.end = term.end.filter(|at| past(*at));
        }
        cut
    }
}

fn median_interval(sends: &[SendLatency]) -> Millis {
    let gaps = sends.array_windows().map(|[a, b]| b.at.since(a.at));
    let mut gaps: Vec<Millis> = gaps.filter(|gap| *gap > Millis(0)).collect();
    gaps.sort();
    gaps.get(gaps.len() / 2).copied().unwrap_or_default()
}

fn lost_copies(visible_run: &VisibleRun<'_>, marks: &[Mark]) -> Vec<(Millis, BrokerId, u64)> {
    let drops = marks
        .iter()
        .filter(|mark| matches!(mark.kind, MarkKind::Dropped(_)));
    let count_lost = |mark: &Mark| {
        let event = visible_run.event(mark.event?)?;
        let EventKind::Truncated { broker, .. } = event.kind else {
            return None;
        };
        let records = mark.records?;
        let losses =
            (records.first..records.end()).filter_map(|it| visible_run.losses.event_of(it));
        let lost = losses.filter(|loss| *loss <= event.id).count() as u64;
        (lost > 0).then_some((event.at, broker, lost))
    };
    drops.filter_map(count_lost).collect()
}

fn shortages(visible_run: &VisibleRun<'_>) -> Vec<(Millis, usize, u32)> {
    let outages = visible_run.impact.outages.iter();
    let holds = outages.flat_map(|outage| &outage.wait.holds);
    holds
        .filter_map(|hold| match &hold.by {
            Blocker::BelowMinIsr { isr, min, .. } => Some((hold.start, isr.len(), *min)),
            _ => None,
        })
        .collect()
}

fn problems(
    visible_run: &VisibleRun<'_>,
    sends: &[SendLatency],
) -> Vec<(Millis, RecordProblem, u64)> {
    let mut problems = Vec::new();
    for &(event, loss) in &visible_run.losses.unnamed {
        if let (Some(event), UnnamedLoss::Offsets(from, end)) = (visible_run.event(event), loss) {
            problems.push((event.at, RecordProblem::InitialLost, end.since(from)));
        }
    }

    // Only the end of the run shows that the consumer never comes back for a record.
    let end = visible_run.run.end;
    for record in &visible_run.verdict.records {
        let appended = record.appended.last().map_or(end, |it| it.since.at);
        let own = [
            (record.duplicated, appended, RecordProblem::Duplicated),
            (record.reordered, appended, RecordProblem::Reordered),
            (record.skipped, end, RecordProblem::Skipped),
        ];
        let present = own.into_iter().filter(|(applies, ..)| *applies);
        problems.extend(present.map(|(_, at, problem)| (at, problem, 1)));
    }

    for send in sends {
        let write = visible_run.impact.record(send.records.first);
        if let Some(at) = send.discarded
            && send.loss.is_none()
            && write.is_some_and(|write| write.aborted)
        {
            problems.push((at, RecordProblem::Aborted, send.records.count));
        }
    }
    problems
}
