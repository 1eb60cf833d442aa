//! Turns a partition's state and an outage into a scenario. The analysis runs it, and links open it
//! in the lab.

use highwater_core::kafka::ids::{BrokerId, LeaderEpoch, Millis, Offset};
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::check::check;
use highwater_core::scenario::names::MAX_REPLICAS;
use highwater_core::scenario::{Action, Produce, Scenario, Start, StartReplica, Step, When};
use serde::{Deserialize, Serialize};

use crate::partition::{Partition, ReplicaRole};

/// The tools do not print offsets, so the current epoch gets this many committed records.
const RECORDS: u64 = 2;
/// Older epochs of a checkpoint file would only lengthen the link.
const MAX_EPOCHS: usize = 8;

/// The time between the previous step and each crash.
const CRASH_DELAY: Millis = Millis(20);

/// How brokers go down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Outage {
    /// A controlled shutdown.
    Stop,
    /// The process dies.
    Crash,
}

/// Builds a scenario that writes a record, takes `brokers` down and writes another. It has only one
/// write if none of `brokers` hosts a running replica. `None` if the partition is inconsistent or
/// outside the model's limits.
pub(crate) fn build(
    partition: &Partition,
    settings: &Settings,
    epochs: &[(u32, u64)],
    outage: Outage,
    brokers: &[u32],
) -> Option<Scenario> {
    if partition.replicas.len() > MAX_REPLICAS || !partition.is_consistent() {
        return None;
    }

    let mut settings = Settings {
        replicas: ids(&partition.replicas),
        brokers: ids(&partition.replicas),
        ..settings.clone()
    };
    settings.brokers.sort_unstable();

    let start = start(partition, &settings, epochs);
    let scenario = Scenario {
        title: String::new(),
        steps: steps(&start, &settings, outage, brokers),
        start: Some(start),
        settings,
    };
    check(&scenario).is_empty().then_some(scenario)
}

fn ids<T: FromIterator<BrokerId>>(brokers: &[u32]) -> T {
    brokers.iter().copied().map(BrokerId).collect()
}

/// The partition's state at the start. `epochs` has each leader epoch and its first offset.
fn start(partition: &Partition, settings: &Settings, epochs: &[(u32, u64)]) -> Start {
    let epochs = &epochs[epochs.len().saturating_sub(MAX_EPOCHS)..];
    let (epoch, epoch_start) = epochs.last().copied().unwrap_or_default();

    let replica = |&broker: &u32| {
        let role = partition.role(broker);
        let records = if role == ReplicaRole::Lagging {
            RECORDS - 1
        } else {
            RECORDS
        };
        let older = epochs
            .array_windows()
            .map(|[(epoch, start), (_, end)]| (LeaderEpoch(*epoch), end - start));
        // In a partition without a leader, every electable replica must be down, or it would have
        // been elected.
        let may_lead = role != ReplicaRole::Lagging
            || settings.unclean_leader_election
            || partition.last_known_elr.contains(&broker);
        StartReplica {
            broker: BrokerId(broker),
            log: older.chain([(LeaderEpoch(epoch), records)]).collect(),
            log_start: Offset(epochs.first().map_or(0, |(_, offset)| *offset)),
            hw: Offset(epoch_start).plus(records),
            down: partition.offline.contains(&broker) || (partition.leader.is_none() && may_lead),
            ..StartReplica::default()
        }
    };

    let if_elr = |brokers| {
        if settings.elr_enabled() {
            brokers
        } else {
            &[][..]
        }
    };
    Start {
        leader: partition.leader.map(BrokerId),
        leader_epoch: LeaderEpoch(epoch),
        isr: ids(&partition.isr),
        elr: ids(if_elr(&partition.elr[..])),
        last_known_elr: ids(if_elr(&partition.last_known_elr[..])),
        replicas: partition.replicas.iter().map(replica).collect(),
        ..Start::default()
    }
}

fn steps(start: &Start, settings: &Settings, outage: Outage, brokers: &[u32]) -> Vec<Step> {
    let running = || {
        start
            .replicas
            .iter()
            .filter(|replica| !replica.down)
            .map(|replica| replica.broker)
    };
    let failing: Vec<BrokerId> = running()
        .filter(|broker| brokers.contains(&broker.0))
        .collect();

    let produce = Action::Produce(Produce {
        records: 1,
        ..Produce::default()
    });
    let at_start = |action| Step {
        when: When::At(Millis(0)),
        action,
    };
    let then = |action| Step {
        when: When::Settled,
        action,
    };

    // Without acks=all, the worst moment for a crash is between the leader's append and the next
    // fetch.
    let races_fetch = outage == Outage::Crash
        && settings.acks != Acks::All
        && start.leader.is_some_and(|leader| failing.contains(&leader));
    let delayed = || {
        running().filter(|broker| {
            races_fetch && start.isr.contains(*broker) && Some(*broker) != start.leader
        })
    };
    // Whatever keeps a replica out of the ISR is assumed to continue.
    let lagging = running().filter(|broker| !start.isr.contains(*broker));

    let mut steps: Vec<Step> = lagging
        .chain(delayed())
        .map(Action::PauseFetch)
        .map(at_start)
        .collect();
    if !failing.is_empty() {
        steps.push(then(produce.clone()));
        steps.extend(failing.iter().map(|&broker| match outage {
            Outage::Stop => then(Action::Stop(broker)),
            Outage::Crash => Step {
                when: When::After(CRASH_DELAY),
                action: Action::Kill(broker),
            },
        }));
        steps.extend(delayed().map(Action::ResumeFetch).map(then));
        steps.extend(failing.iter().copied().map(Action::AwaitFenced).map(then));
    }
    steps.push(then(produce));
    steps
}
