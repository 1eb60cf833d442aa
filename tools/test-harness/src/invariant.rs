//! Invariants of every model state, in every version. A violation is a bug in the model. Unlike the
//! named properties, they say nothing about Kafka's guarantees.

use highwater_core::kafka::broker::{Broker, Role};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::epoch_cache::EpochCache;
use highwater_core::kafka::ids::{BrokerId, LeaderEpoch, Offset};
use highwater_core::kafka::leader::Leader;
use highwater_core::kafka::log::Log;
use highwater_core::kafka::rules::LastKnownLeader;

/// Describes the first violated invariant, if any. `relaxed` skips the epoch cache and ELR checks,
/// which a script's initial state or a restart with lost records can break. `all_replicas` are the
/// brokers that ever hold a replica, since one that a reassignment removes can stay in the ELR.
pub fn broken_invariant(
    cluster: &Cluster,
    all_replicas: &[BrokerId],
    relaxed: bool,
) -> Option<String> {
    check_partition(cluster, all_replicas, relaxed).or_else(|| {
        cluster.brokers.iter().find_map(|broker| {
            let what = check_broker(cluster, broker, relaxed)?;
            Some(format!("broker {}: {what}", broker.id))
        })
    })
}

/// Returns the message of the first condition that is false, or `None` if all are true.
macro_rules! first_false {
    ($($holds:expr => $($words:expr),+;)*) => {{
        $(if !$holds {
            return Some(format!($($words),+));
        })*
        None
    }};
}

fn check_partition(cluster: &Cluster, all_replicas: &[BrokerId], relaxed: bool) -> Option<String> {
    let partition = &cluster.controller.partition;
    let replica = |broker| partition.replicas.contains(&broker);
    let overlap = partition.isr.iter().find(|b| partition.elr.contains(*b));
    // With last known leader election off, the last known ELR can have several members
    // (`useLastKnownLeaderInBalancedRecovery=false`).
    let allows_several = cluster.settings.rules.last_known_leader == LastKnownLeader::Off;

    first_false! {
        partition.isr.iter().all(replica) => "ISR {} is not among the replicas", partition.isr;
        partition.elr.iter().all(|b| all_replicas.contains(&b)) => "ELR {} was never among the replicas", partition.elr;
        partition.leader.is_none_or(replica) => "leader {:?} is not a replica", partition.leader;
        relaxed || overlap.is_none() => "{overlap:?} is in ISR and ELR";
        relaxed || cluster.controller.elr_enabled || partition.elr.is_empty() => "ELR {} although ELR is off", partition.elr;
        relaxed || allows_several || partition.last_known_elr.len() <= 1 => "last known ELR {:?}", partition.last_known_elr;
        cluster.controller.brokers.len() >= partition.replicas.len() => "a replica is not registered";
    }
}

fn check_broker(cluster: &Cluster, broker: &Broker, relaxed: bool) -> Option<String> {
    let partition = &cluster.controller.partition;
    let role_epoch = match &broker.role {
        Role::Leader(leader) => Some(leader.epoch),
        Role::Follower(follower) => Some(follower.epoch),
        Role::None => None,
    };

    if let Some(what) = check_log(&broker.log, broker.is_up(), relaxed) {
        return Some(what);
    }
    if let Some(leader) = broker.leader()
        && let Some(what) = check_leader(broker, leader)
    {
        return Some(what);
    }

    first_false! {
        broker.is_up() || broker.role == Role::None => "it is down and has a role";
        broker.is_up() || broker.parked_fetches.is_empty() => "it is down and has waiting fetches";
        role_epoch.is_none_or(|epoch| epoch <= partition.leader_epoch) => "leader epoch {role_epoch:?} is ahead of the controller";
        broker.metadata.offset <= cluster.controller.offset => "its metadata is ahead of the controller";
    }
}

fn check_log(log: &Log, up: bool, relaxed: bool) -> Option<String> {
    let (start, hw, leo) = (log.log_start(), log.hw(), log.leo());
    let batches = log.batches();
    let gap = batches
        .windows(2)
        .find(|pair| pair[0].end() != pair[1].base);

    let entries = log.epochs().entries();
    let cache_ascends = entries
        .windows(2)
        .all(|pair| pair[0].0 < pair[1].0 && pair[0].1 < pair[1].1);
    let log_epochs_ascend = batches
        .windows(2)
        .all(|pair| pair[0].epoch <= pair[1].epoch);

    // Find a batch whose epoch disagrees with the epoch cache. A mismatch is valid if epochs
    // decrease along the log, which is possible without epoch fencing: the cache then drops
    // entries, as Kafka's does.
    let mismatched = batches.iter().find(|batch| {
        batch.base >= start && epoch_for_offset(log.epochs(), batch.base) != Some(batch.epoch)
    });

    first_false! {
        start <= leo => "log start {start} is beyond LEO {leo}";
        !up || hw <= leo => "HW {hw} is beyond LEO {leo}";
        !up || start <= hw => "log start {start} is beyond HW {hw}";
        gap.is_none() => "offsets are not contiguous: {gap:?}";
        batches.iter().all(|batch| batch.count > 0) => "an empty batch";
        batches.last().is_none_or(|last| last.end() == leo) => "LEO {leo} is not the end of the last batch";
        batches.first().is_some_and(|first| first.base <= start) || start == leo => "log start {start} is before the first batch";
        cache_ascends => "the epoch cache does not ascend: {entries:?}";
        relaxed || !log_epochs_ascend || mismatched.is_none() => "the epoch cache {entries:?} does not match {mismatched:?}";
        log.lso() <= hw => "LSO {} is beyond HW {hw}", log.lso();
    }
}

fn check_leader(broker: &Broker, leader: &Leader) -> Option<String> {
    let hw = broker.hw();
    let waiting = leader.parked.iter().find(|p| p.required <= hw);
    let beyond = leader.parked.iter().find(|p| p.required > broker.leo());

    first_false! {
        leader.committed_isr.iter().all(|b| leader.replicas.contains(&b)) => "its ISR {} is not among the replicas", leader.committed_isr;
        !leader.followers.contains_key(&broker.id) => "it follows itself";
        leader.followers.keys().all(|b| leader.replicas.contains(b)) => "it tracks a follower that is not a replica";
        waiting.is_none() => "HW {hw} has passed {waiting:?}, which still waits";
        beyond.is_none() => "{beyond:?} waits for more than LEO {}", broker.leo();
        leader.epoch_start <= broker.leo() => "its epoch starts at {} beyond LEO {}", leader.epoch_start, broker.leo();
    }
}

/// The epoch of the record at `offset`, or `None` before the cache's first entry
/// (`LeaderEpochFileCache.epochForOffset`).
pub fn epoch_for_offset(cache: &EpochCache, offset: Offset) -> Option<LeaderEpoch> {
    let entry = cache.entries().iter().rfind(|(_, start)| *start <= offset);
    entry.map(|&(epoch, _)| epoch)
}
