//! Finds the times in which the application could get no ack.
//!
//! An outage is only part of such a time. A follower can hold every ack back while the partition has a leader, and a
//! producer can wait for a silent broker long after it was replaced.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::settings::{Acks, FetchMode};
use highwater_core::sim::impact::Blocker;

use crate::facts::{Facts, NOTICEABLE};
use crate::faults::Faults;
use crate::finding::LONG_WAIT;
use crate::interval::{Interval, Stop, flatten, overlay};
use crate::stalls::MIN_STALL;

/// The stops in order of time. If the run uses `acks=all` at all, they are those of its `acks=all` writes.
pub fn write_stops(facts: Facts<'_>) -> Vec<Stop> {
    let outages = facts.impact.outages.iter().filter(|o| o.stops_writes);
    let outages = flatten(outages.flat_map(|o| o.wait.holds.iter().map(Interval::from)));
    let waits_for_isr = facts.uses_acks_all();
    let calls = &facts.final_cluster().producer.calls;
    let counts = |send: u32| !waits_for_isr || calls[send as usize].acks == Acks::All;

    let writes = facts.impact.writes.iter().filter(|w| counts(w.send.0));
    let waits = writes.flat_map(|write| &write.ack);
    let waits = flatten(waits.flat_map(|wait| wait.holds.iter().map(Interval::from)));
    let records = facts.verdict.records.iter().filter(|r| counts(r.send.0));
    let mut acks: Vec<Millis> = records.filter_map(|r| Some(r.acknowledged?.at)).collect();
    acks.sort();

    let faults = if waits_for_isr {
        follower_faults(facts)
    } else {
        Vec::new()
    };
    // An idle follower stays in the ISR. A write would have ended that within one and a half lag limits.
    let lag_limit = facts.settings().replica_lag_time_max;
    let longest_stall = lag_limit
        .plus(facts.settings().lag_check_period())
        .plus(NOTICEABLE);
    let mut stalls = faults.clone();
    stalls.retain(|fault| fault.length() <= longest_stall);

    // A batch that is queued or in transit says less about the cause than a fault does.
    let (vague, specific): (Vec<_>, Vec<_>) = (waits.into_iter())
        .partition(|wait| matches!(wait.by, Blocker::Network | Blocker::ProducerQueue));
    let layers = [specific, stalls, vague];
    let blocked = (layers.iter()).fold(outages.clone(), |upper, lower| overlay(upper, lower));
    let mut stops = Stop::all(&blocked, &acks);
    stops.retain(|stop| {
        let during = |list: &[Interval], least| {
            let mut overlaps = list
                .iter()
                .map(|other| stop.overlap(other.start, other.end));
            overlaps.any(|time| time >= least)
        };
        let is_misdirected =
            |part: &Interval| matches!(part.by, Blocker::WrongLeader(_) | Blocker::Unreachable(_));
        match stop.length() {
            time if time < NOTICEABLE => false,
            time if time < MIN_STALL => during(&outages, NOTICEABLE),
            // Without a fault, a slow follower or link makes acks late, but does not stop them.
            time => {
                let has_no_ack = stop
                    .end()
                    .is_none_or(|end| acks.binary_search(&end).is_err());
                (has_no_ack && time >= LONG_WAIT)
                    || during(&outages, Millis(1))
                    || during(&faults, Millis(1))
                    || stop.intervals().iter().any(is_misdirected)
            }
        }
    });
    stops
}

/// The periods in which a member of the ISR cannot fetch from the leader.
fn follower_faults(facts: Facts<'_>) -> Vec<Interval> {
    let mut followers = Followers::initial(facts);
    let mut intervals: Vec<Interval> = Vec::new();
    let mut blocking = BrokerSet::new();
    for event in facts.run.events.iter().filter(|event| !event.idle) {
        if !followers.apply(facts, &event.kind) || followers.blocking() == blocking {
            continue;
        }
        blocking = followers.blocking();
        if let Some(open) = intervals.last_mut() {
            open.end.get_or_insert(event.at);
        }
        intervals.extend((!blocking.is_empty()).then(|| Interval {
            start: event.at,
            end: None,
            by: Blocker::Followers(blocking.clone()),
        }));
    }
    intervals
}

/// The leader's followers and their faults, at one point in a run.
struct Followers {
    leader: Option<BrokerId>,
    /// The ISR as the leader knows it.
    isr: BrokerSet,
    faults: Faults,
}

impl Followers {
    fn initial(facts: Facts<'_>) -> Followers {
        let partition = facts.partition_at(Millis(0));
        Followers {
            leader: partition.leader,
            isr: partition.isr.clone(),
            faults: Faults::after(facts.run, 0),
        }
    }

    /// Returns whether the event can have changed [`Followers::blocking`].
    fn apply(&mut self, facts: Facts<'_>, kind: &EventKind) -> bool {
        match *kind {
            EventKind::PartitionChanged { ref after, .. } if after.leader != self.leader => {
                (self.leader, self.isr) = (after.leader, after.isr.clone());
                true
            }
            EventKind::BecameLeader {
                broker: leader,
                ref isr,
                ..
            }
            | EventKind::IsrLearned {
                leader, ref isr, ..
            }
            | EventKind::IsrAnswered {
                leader,
                result: Ok(ref isr),
            } if Some(leader) == self.leader => {
                self.isr = isr.clone();
                true
            }
            // A script that drives every fetch decides by itself when a write completes.
            EventKind::LinkChanged { .. } if facts.settings().fetch_mode == FetchMode::Manual => {
                false
            }
            _ => self.faults.apply(facts.run, kind),
        }
    }

    fn blocking(&self) -> BrokerSet {
        let Some(leader) = self.leader else {
            return BrokerSet::new();
        };
        let faults = &self.faults;
        let stopped = [&faults.down, &faults.frozen, &faults.silent, &faults.paused];
        let followers = self.isr.iter().filter(|id| *id != leader);
        followers
            .filter(|id| faults.is_cut(*id, leader) || stopped.iter().any(|set| set.contains(*id)))
            .collect()
    }
}
