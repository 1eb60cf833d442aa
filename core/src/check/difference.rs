//! Checks that a counterexample, once exported as a scenario and simulated, passes through the same states as it did in
//! the search.

use super::counterexample::{Counterexample, Snapshot};
use crate::kafka::cluster::Cluster;
use crate::kafka::event::{EventKind, Outcome};
use crate::kafka::ids::{BrokerSet, Millis};
use crate::kafka::map::{Map, Set};
use crate::kafka::partition::PartitionState;
use crate::kafka::settings::Settings;
use crate::scenario::value::Scenario;
use crate::sim::{Instant, Run};

/// The first difference between a counterexample and the run of its exported scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The number of counterexample events after which the simulated run first differs from the search.
    pub events: usize,
    /// A description of the difference.
    pub what: String,
}

/// The time between consecutive counterexample events in an exported scenario. It is longer than each of the
/// timers for the broker session, the follower lag, the HW checkpoint and the heartbeat.
pub(super) fn period(settings: &Settings) -> Millis {
    let session = settings.session_timeout.0 + settings.session_check_period().0;
    let longest = session
        .max(settings.replica_lag_time_max.0)
        .max(settings.hw_checkpoint_interval.0)
        .max(settings.heartbeat_interval.0);
    Millis((longest / 1_000 + 2) * 1_000)
}

impl Counterexample {
    /// Compares a run of the exported scenario with this counterexample after each event: logs,
    /// HWs, processes, roles, partition state, fenced brokers and acknowledged records. Returns the
    /// first difference.
    pub fn difference(&self, scenario: &Scenario, run: &Run) -> Option<Difference> {
        let period = period(&scenario.settings);
        for (index, snapshot) in self.snapshots.iter().enumerate() {
            let at = Millis(period.0.saturating_mul(index as u64 + 1).saturating_sub(1));
            let state = run.at(Instant::end_of(at));
            let found = state_difference(snapshot, state.cluster());
            if let Some(what) = found.or_else(|| acked_difference(snapshot, run, at)) {
                return Some(Difference {
                    events: index,
                    what,
                });
            }
        }
        None
    }
}

/// Describes the first difference between a search snapshot and the simulated cluster.
fn state_difference(snapshot: &Snapshot, cluster: &Cluster) -> Option<String> {
    let compare = |what: &str, searched: String, found: String| {
        (searched != found).then(|| format!("{what}: the search has {searched}, the lab {found}"))
    };
    for broker in &snapshot.brokers {
        let id = broker.id;
        let Some(lab) = cluster.broker(id) else {
            return Some(format!("the lab has no broker {id}"));
        };
        let log = |b: &crate::kafka::broker::Broker| {
            let record = |batch: &crate::kafka::record::Batch| {
                format!("{:?}@{}", batch.payload, batch.epoch)
            };
            let records: Vec<String> = b.log.batches().iter().map(record).collect();
            records.join(" ")
        };
        let epochs = |b: &crate::kafka::broker::Broker| format!("{:?}", b.log.epochs().entries());
        // After a power loss the HW can exceed the LEO until the log is reloaded, so clamp it.
        let hw = |b: &crate::kafka::broker::Broker| b.hw().min(b.leo()).to_string();
        let role = |b: &crate::kafka::broker::Broker| match (b.leader(), b.follower()) {
            (Some(leader), _) => format!("leads {} with {}", leader.epoch, leader.committed_isr),
            (_, Some(follower)) => format!("follows {:?} in {}", follower.leader, follower.epoch),
            _ => "has no role".to_owned(),
        };
        let found = compare(
            &format!("broker {id} runs"),
            broker.is_up().to_string(),
            lab.is_up().to_string(),
        )
        .or_else(|| compare(&format!("log of {id}"), log(broker), log(lab)))
        .or_else(|| compare(&format!("epochs of {id}"), epochs(broker), epochs(lab)))
        .or_else(|| compare(&format!("HW of {id}"), hw(broker), hw(lab)))
        .or_else(|| compare(&format!("role of {id}"), role(broker), role(lab)));
        if found.is_some() {
            return found;
        }
    }
    let record = |p: &PartitionState| {
        format!(
            "leader {:?} epoch {} ISR {} ELR {}",
            p.leader, p.leader_epoch, p.isr, p.elr
        )
    };
    let fenced: BrokerSet = snapshot
        .brokers
        .iter()
        .map(|broker| broker.id)
        .filter(|id| !cluster.controller.is_active(*id))
        .collect();
    compare(
        "controller",
        record(&snapshot.partition),
        record(&cluster.controller.partition),
    )
    .or_else(|| {
        compare(
            "brokers that may not lead",
            snapshot.fenced.to_string(),
            fenced.to_string(),
        )
    })
}

/// Describes a difference, if any, between the records acknowledged in `snapshot` and those acknowledged in `run` up to
/// the time `by`.
fn acked_difference(snapshot: &Snapshot, run: &Run, by: Millis) -> Option<String> {
    let mut first_of = Map::new();
    let mut acked = Set::new();
    for event in run.events.iter().take_while(|event| event.at <= by) {
        match event.kind {
            EventKind::ProduceCalled {
                send, first_record, ..
            } => {
                first_of.insert(send, first_record);
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_),
                ..
            } => acked.extend(first_of.get(&send).copied()),
            _ => {}
        }
    }
    let mut searched = Set::new();
    searched.extend(snapshot.acked.iter().map(|number| u64::from(*number)));
    (searched != acked)
        .then(|| format!("acknowledged records: the search has {searched:?}, the lab {acked:?}"))
}
