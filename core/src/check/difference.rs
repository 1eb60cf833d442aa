//! Checks that a counterexample, once exported as a scenario and simulated, passes through the same
//! states as it did in the search.

use super::counterexample::{Counterexample, Snapshot};
use crate::kafka::broker::Broker;
use crate::kafka::cluster::Cluster;
use crate::kafka::event::{EventKind, Outcome};
use crate::kafka::ids::{BrokerSet, Millis};
use crate::kafka::map::{Map, Set};
use crate::kafka::partition::PartitionState;
use crate::kafka::record::Batch;
use crate::kafka::settings::Settings;
use crate::scenario::value::Scenario;
use crate::sim::{Instant, Run};

/// The first difference between a counterexample and the run of its exported scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The number of counterexample events after which the simulated run first differs from the
    /// search.
    pub events: usize,
    /// A description of the difference.
    pub what: String,
}

/// The time between consecutive counterexample events in an exported scenario. It is longer than
/// each of the timers for the broker session, the follower lag, the HW checkpoint and the
/// heartbeat.
pub(super) fn period(settings: &Settings) -> Millis {
    let session = settings.session_timeout.0 + settings.session_check_period().0;
    let longest = session
        .max(settings.replica_lag_time_max.0)
        .max(settings.hw_checkpoint_interval.0)
        .max(settings.heartbeat_interval.0);
    // Round up to a whole second, with a margin of more than one second.
    Millis((longest / 1_000 + 2) * 1_000)
}

impl Counterexample {
    /// Compares a run of the exported scenario with this counterexample after each event: logs,
    /// HWs, processes, roles, partition state, fenced brokers and acknowledged records. Returns the
    /// first difference.
    pub fn difference(&self, scenario: &Scenario, run: &Run) -> Option<Difference> {
        let period = period(&scenario.settings);
        for (index, snapshot) in self.snapshots.iter().enumerate() {
            // Compare in the last millisecond before the next event.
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
    for searched in &snapshot.brokers {
        let Some(simulated) = cluster.broker(searched.id) else {
            return Some(format!("the lab has no broker {}", searched.id));
        };
        if let Some(difference) = broker_difference(searched, simulated) {
            return Some(difference);
        }
    }
    controller_difference(snapshot, cluster)
}

fn compare(what: &str, searched: String, found: String) -> Option<String> {
    (searched != found).then(|| format!("{what}: the search has {searched}, the lab {found}"))
}

fn broker_difference(searched: &Broker, simulated: &Broker) -> Option<String> {
    let id = searched.id;
    let compare_by = |what: String, describe: fn(&Broker) -> String| {
        compare(&what, describe(searched), describe(simulated))
    };

    compare_by(format!("broker {id} runs"), |b| b.is_up().to_string())
        .or_else(|| compare_by(format!("log of {id}"), describe_log))
        .or_else(|| compare_by(format!("epochs of {id}"), describe_epochs))
        .or_else(|| compare_by(format!("HW of {id}"), describe_hw))
        .or_else(|| compare_by(format!("role of {id}"), describe_role))
}

fn describe_log(broker: &Broker) -> String {
    let record = |batch: &Batch| format!("{:?}@{}", batch.payload, batch.epoch);
    let records: Vec<String> = broker.log.batches().iter().map(record).collect();
    records.join(" ")
}

fn describe_epochs(broker: &Broker) -> String {
    format!("{:?}", broker.log.epochs().entries())
}

fn describe_hw(broker: &Broker) -> String {
    // After a power loss the HW can exceed the LEO until the log is reloaded, so clamp it.
    broker.hw().min(broker.leo()).to_string()
}

fn describe_role(broker: &Broker) -> String {
    match (broker.leader(), broker.follower()) {
        (Some(leader), _) => format!("leads {} with {}", leader.epoch, leader.committed_isr),
        (_, Some(follower)) => format!("follows {:?} in {}", follower.leader, follower.epoch),
        _ => "has no role".to_owned(),
    }
}

fn controller_difference(snapshot: &Snapshot, cluster: &Cluster) -> Option<String> {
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

/// Describes a difference, if any, between the records acknowledged in `snapshot` and those
/// acknowledged in `run` up to the time `by`.
fn acked_difference(snapshot: &Snapshot, run: &Run, by: Millis) -> Option<String> {
    let mut first_record_by_send = Map::new();
    let mut acked = Set::new();
    for event in run.events.iter().take_while(|event| event.at <= by) {
        match event.kind {
            EventKind::ProduceCalled {
                send, first_record, ..
            } => {
                first_record_by_send.insert(send, first_record);
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_),
                ..
            } => acked.extend(first_record_by_send.get(&send).copied()),
            _ => {}
        }
    }

    let searched: Set<u64> = snapshot.acked.iter().map(|it| u64::from(*it)).collect();
    (searched != acked)
        .then(|| format!("acknowledged records: the search has {searched:?}, the lab {acked:?}"))
}
