//! The states of the HW's ribbon: whether the elected leader's HW rises, and why not.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_summary::answer::Period;
use highwater_summary::{BrokerFault, ClusterStatus, Interval, LONG_WAIT, NOTICEABLE, WaitReason};

use crate::charts::periods::{Times, divide, joined, value_at};
use crate::timeline::{Lane, NoLatency, Span, SpanKind, Timeline};
use crate::view::Source;

/// The first of these that applies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HwState {
    /// No elected leader serves clients.
    NoLeader {
        /// Whether a broker acts as leader all the same, as a frozen or a stale one does.
        has_acting_leader: bool,
    },
    /// The leader cannot reach the followers that its HW needs.
    LeaderCutOff,
    /// The HW stands still until these followers fetch, or leave the ISR.
    WaitsFor(BrokerSet),
    /// The HW rises in steps, whenever these followers fetch.
    SlowedBy(BrokerSet),
    /// The HW stands still below min ISR.
    TooFewInSync {
        have: usize,
        min: u32,
    },
    /// The HW stands still, because the producer sends its records to this stale leader.
    ProducerAtStaleLeader(BrokerId),
    Rising,
    /// The HW does not rise steadily, for another reason such as pauses in sending.
    Still,
}

impl HwState {
    /// Whether the HW stands still for a reason that the ribbon gives.
    pub fn is_stuck(&self) -> bool {
        !matches!(
            self,
            HwState::SlowedBy(_) | HwState::Rising | HwState::Still
        )
    }
}

/// A period of one state, with the size of the ISR if the ribbon counts it.
type HwPeriod = (Millis, Millis, (HwState, Option<usize>));

/// The facts that the ribbon needs from a [`ClusterStatus`].
#[derive(PartialEq)]
struct Replicas {
    has_acting_leader: bool,
    is_cut_off: bool,
    stale: BrokerSet,
    in_sync: usize,
    is_isr_full: bool,
    /// The replicas whose worst fault is a slowdown.
    slow: BrokerSet,
    /// The replicas with any other fault.
    failed: BrokerSet,
}

impl Replicas {
    fn of(status: &ClusterStatus) -> Replicas {
        let elected = status.partition.leader;
        let fault = elected.and_then(|leader| status.fault_of(leader));
        let reaches_no_follower = matches!(
            fault,
            Some(BrokerFault::Isolated | BrokerFault::CutFromFollowers)
        );
        let replicas = &status.partition.replicas;
        let with_fault = |is_slowdown: bool| -> BrokerSet {
            let has_it = |id: &BrokerId| status.fault_of(*id).map(BrokerFault::is_slowdown);
            let all = replicas.iter().copied();
            all.filter(|id| has_it(id) == Some(is_slowdown)).collect()
        };
        Replicas {
            in_sync: status.partition.isr.len(),
            is_isr_full: status.partition.isr.len() >= replicas.len(),
            slow: with_fault(true),
            failed: with_fault(false),
            has_acting_leader: !status.leaders.is_empty(),
            is_cut_off: reaches_no_follower && status.leader_isr.len() > 1,
            stale: status
                .leaders
                .iter()
                .filter(|id| Some(*id) != elected)
                .collect(),
        }
    }
}

pub(super) fn periods(source: &Source<'_>) -> Vec<HwPeriod> {
    let history = HwHistory::of(source);

    // Once the ISR has lacked a replica, its full size is worth a count too.
    let is_counted = history.replicas.iter().any(|it| !it.by.is_isr_full);
    let periods = divide(history.changes(), source.timeline.end, |from, to| {
        let state = history.state_in(from, to);
        let replicas = value_at(&history.replicas, from);
        let has_count = match state {
            HwState::Rising | HwState::Still => is_counted,
            HwState::WaitsFor(_) | HwState::SlowedBy(_) => !replicas.is_isr_full,
            _ => false,
        };
        (state, has_count.then_some(replicas.in_sync))
    });
    history.rises.judge(periods)
}

/// Everything that decides the HW's state, over time.
struct HwHistory<'a> {
    timeline: &'a Timeline,
    replicas: Vec<Interval<Replicas>>,
    /// The periods without a leader or below min ISR, and those in which a follower holds the HW.
    spans: Vec<&'a Span>,
    /// The waits of records for a leader that is cut off.
    cut_off: Vec<Period>,
    rises: Rises<'a>,
    pauses: Vec<Times>,
    idle: Vec<Times>,
}

impl<'a> HwHistory<'a> {
    fn of(source: &Source<'a>) -> HwHistory<'a> {
        use SpanKind::{BelowMinIsr, HoldsHw, NoLeader};

        let Source {
            timeline, index, ..
        } = *source;
        let shown = timeline.event_count as u32;
        let spans = timeline.spans.iter();
        let waits = timeline.unreadable.iter();
        let cut_off = waits.filter(|it| matches!(it.by, WaitReason::LeaderCutOff(_)));
        let rises = Rises::of(timeline);
        HwHistory {
            timeline,
            replicas: index.spans_until(shown, |status| Some(Replicas::of(status))),
            spans: spans
                .filter(|it| matches!(it.kind, NoLeader | BelowMinIsr | HoldsHw))
                .collect(),
            cut_off: cut_off.map(|it| it.period()).collect(),
            pauses: rises.pauses(),
            idle: idle_periods(timeline, rises.shortest_pause),
            rises,
        }
    }

    /// The times at which the state can change.
    fn changes(&self) -> impl Iterator<Item = Millis> {
        let progress = &self.timeline.progress;
        let mut changes: Vec<Millis> = self.replicas.iter().map(|it| it.start).collect();
        changes.extend(progress.shortages.iter().map(|(at, ..)| *at));
        changes.extend(progress.producer_targets.iter().map(|(at, _)| *at));

        let periods = self.spans.iter().map(|it| (it.start, it.end));
        for (start, end) in periods.chain(self.cut_off.iter().map(|it| (it.start, it.end))) {
            changes.extend(end.into_iter().chain([start]));
        }
        let quiet = self.pauses.iter().chain(&self.idle);
        let edges = quiet.flat_map(|&(from, to)| [from, to]);
        changes.extend(edges.filter(|at| *at < self.timeline.end));
        // A single rise between two pauses is a period of its own, in which the HW waits for nothing.
        changes.extend(self.pauses.iter().map(|(from, _)| from.plus(Millis(1))));
        changes.into_iter()
    }

    /// The state between two adjacent [changes](HwHistory::changes).
    fn state_in(&self, from: Millis, to: Millis) -> HwState {
        let replicas = value_at(&self.replicas, from);
        if self.spans_at(from, SpanKind::NoLeader).next().is_some() {
            let has_acting_leader = replicas.has_acting_leader;
            return HwState::NoLeader { has_acting_leader };
        }
        if replicas.is_cut_off || self.cut_off.iter().any(|it| it.contains(from)) {
            return HwState::LeaderCutOff;
        }
        if let Some(state) = self.hold_at(from).or_else(|| self.shortage_at(from)) {
            return state;
        }

        let is_within = |all: &[Times]| all.iter().any(|it| it.0 <= from && to <= it.1);
        let mut targets = self.timeline.progress.producer_targets.iter();
        match targets.rfind(|(at, _)| *at <= from) {
            _ if !is_within(&self.pauses) => HwState::Rising,
            Some(&(_, target))
                if replicas.stale.contains(target)
                    && !is_within(&self.idle)
                    && !self.rises.any(from, from) =>
            {
                HwState::ProducerAtStaleLeader(target)
            }
            _ => HwState::Still,
        }
    }

    /// The state while followers hold the HW back.
    fn hold_at(&self, at: Millis) -> Option<HwState> {
        let holds = || self.spans_at(at, SpanKind::HoldsHw);
        let holders = holds().filter_map(|span| match span.lane {
            Lane::Broker(broker) => Some(broker),
            _ => None,
        });
        let holders: BrokerSet = holders.collect();
        if holders.is_empty() {
            return None;
        }

        let replicas = value_at(&self.replicas, at);
        let are_all_slow = holders.minus(&replicas.slow).is_empty();
        let has_none_failed = holders.minus(&replicas.failed) == holders;
        if are_all_slow || (has_none_failed && holds().all(|it| self.rises_during(it))) {
            Some(HwState::SlowedBy(holders))
        } else {
            Some(HwState::WaitsFor(holders))
        }
    }

    /// The state below min ISR. Before Kafka 3.7, the HW goes on rising unless `acks=all` stops the
    /// writes.
    fn shortage_at(&self, at: Millis) -> Option<HwState> {
        let span = self.spans_at(at, SpanKind::BelowMinIsr).next()?;
        let mut shortages = self.timeline.progress.shortages.iter();
        let &(_, have, min) = shortages.rfind(|(since, ..)| *since <= at)?;
        (!self.rises_during(span)).then_some(HwState::TooFewInSync { have, min })
    }

    fn spans_at(&self, at: Millis, kind: SpanKind) -> impl Iterator<Item = &'a Span> {
        let all = self.spans.iter().copied();
        all.filter(move |span| span.kind == kind && span.overlaps(at, at))
    }

    /// Ignores the rises that come with the change of the ISR at either end.
    fn rises_during(&self, span: &Span) -> bool {
        let end = span.end.unwrap_or(self.timeline.end);
        self.rises
            .any(span.start.plus(NOTICEABLE), end.since(NOTICEABLE))
    }
}

/// The periods longer than `shortest` in which the producer has no send in progress. A send that
/// never left the producer does not count.
fn idle_periods(timeline: &Timeline, shortest: Millis) -> Vec<Times> {
    let mut gaps = Vec::new();
    let mut busy_until = Millis(0);
    let sends = timeline.sends.iter();
    for send in sends.filter(|send| send.ack != Err(NoLatency::NotDelivered)) {
        gaps.push((busy_until, send.at));
        busy_until = busy_until.max(send.finished_at().unwrap_or(timeline.end));
    }
    gaps.push((busy_until, timeline.end));
    gaps.retain(|(from, to)| to.since(*from) > shortest);
    gaps
}

/// The times at which the HW rose.
struct Rises<'a> {
    times: &'a [Millis],
    end: Millis,
    /// A shorter time between two rises is the pace of the traffic, and no pause.
    shortest_pause: Millis,
}

impl Rises<'_> {
    fn of(timeline: &Timeline) -> Rises<'_> {
        let interval = timeline.progress.interval.max(LONG_WAIT);
        Rises {
            times: &timeline.progress.hw_rises,
            end: timeline.end,
            shortest_pause: interval.plus(interval),
        }
    }

    fn pauses(&self) -> Vec<Times> {
        let starts = [Millis(0)].into_iter().chain(self.times.iter().copied());
        let gaps = starts.zip(self.times.iter().copied().chain([self.end]));
        gaps.filter(|(from, to)| to.since(*from) > self.shortest_pause)
            .collect()
    }

    fn any(&self, from: Millis, to: Millis) -> bool {
        let next = self.times.get(self.times.partition_point(|at| *at < from));
        next.is_some_and(|at| *at <= to)
    }

    /// Counts a brief rest as part of a rise beside it, and calls a period rising only if it has one.
    fn judge(&self, periods: Vec<HwPeriod>) -> Vec<HwPeriod> {
        let merged = joined(periods.into_iter().map(|(from, to, state)| match state {
            (HwState::Still, isr) if to.since(from) <= self.shortest_pause => {
                (from, to, (HwState::Rising, isr))
            }
            _ => (from, to, state),
        }));
        joined(merged.into_iter().map(|(from, to, state)| match state {
            (HwState::Rising, isr) if !self.any(from, to) => (from, to, (HwState::Still, isr)),
            _ => (from, to, state),
        }))
    }
}
