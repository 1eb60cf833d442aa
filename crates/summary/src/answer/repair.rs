//! Finds what is broken when a run ends with a blocked client, and what must recover.

use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::message::Node;

use super::service::Delays;
use crate::cause::{WaitReason, lasting_faults_of};
use crate::facts::Facts;
use crate::finding::Repair;
use crate::index::{ClusterStatus, Fault};
use crate::interval::{FOREVER, Interval};
use crate::prevention::Traffic;

/// The condition for recovery, if min ISR asks for more than the present cause says, and meeting it
/// is known to be enough.
pub(super) fn find(facts: Facts<'_>, delays: &Delays<'_>) -> Option<Repair> {
    let outage = delays
        .writes
        .longest_outage()
        .filter(|it| it.endless && facts.uses_acks_all());
    let reads = delays.reads.availability;
    let cause = match outage {
        Some(outage) => Some(&outage.causes.first()?.cause),
        None if reads.frozen_hw.is_some()
            && reads.delay() == FOREVER
            && !reads.has_ongoing_outage() =>
        {
            None
        }
        None => return None,
    };
    // No repair helps against a timeout that is too short.
    if matches!(cause, Some(WaitReason::SlowAck(_))) {
        return None;
    }
    let is_below_min_isr = cause.is_none_or(|it| it.unmet_min_isr().is_some());
    let status = facts.index.last();
    let min = facts.final_cluster().controller.effective_min_isr();

    // An election needs particular brokers, or any one of several.
    let mut all_of = match cause {
        Some(WaitReason::NoCandidate {
            awaited,
            all_needed,
            ..
        }) if awaited.len() <= 1 => awaited.union(all_needed),
        // A failed leader stays listed under ZooKeeper, or while there is no controller.
        _ if has_no_successor(facts) => status.partition.leader.into_iter().collect(),
        _ => BrokerSet::new(),
    };
    // The controller can overlook a healthy candidate, which has nothing to recover from.
    all_of = all_of
        .iter()
        .filter(|id| !status.can_replicate(*id))
        .collect();
    let awaits_any = all_of.is_empty() && cause.is_some_and(WaitReason::lacks_candidate);
    let broken = status.broken_replicas();
    let mut some_of = broken.minus(&all_of);
    let mut needed = status
        .replicas_short_of(min)
        .saturating_sub(broken.len() - some_of.len());

    if needed > some_of.len() {
        return None;
    }

    let needs_more_than_leader = needed > usize::from(awaits_any);
    if needed == some_of.len() {
        all_of = all_of.union(&std::mem::take(&mut some_of));
        needed = 0;
    }
    let controller = status.controller_down && needs_controller(facts, &all_of, &some_of, min);
    let says_more = needs_more_than_leader || (controller && is_below_min_isr);
    let knows_candidates = cause.is_some_and(WaitReason::lacks_candidate) && !controller;
    if !says_more || !is_enough(status, &all_of, &some_of, knows_candidates) {
        return None;
    }

    let named = all_of.union(&some_of);
    let links: Vec<_> = named
        .iter()
        .flat_map(|id| blocked_links(status, id))
        .collect();
    let is_healthy = |id: &BrokerId| {
        let faulty = [&status.down, &status.stopping, &status.paused];
        !status.is_unresponsive(*id) && faulty.iter().all(|set| !set.contains(*id))
    };
    let cut_off = links.iter().map(|(id, _)| *id);

    Some(Repair {
        healthy: cut_off.filter(is_healthy).collect(),
        links,
        traffic: outage.map_or(Traffic::Reads, |_| Traffic::Writes),
        controller,
        producer_link: outage.is_some() && status.leader_blocked_for(Node::Producer).is_some(),
        all_of,
        needed,
        some_of,
        min: (!is_below_min_isr).then_some(min),
    })
}

/// Whether only the listed leader could win an election when the run ends.
fn has_no_successor(facts: Facts<'_>) -> bool {
    let controller = &facts.final_cluster().controller;
    let partition = &controller.partition;
    let candidates = partition.candidates();
    !controller.config.unclean_leader_election && candidates.iter().eq(partition.leader)
}

/// Whether the repair of `all_of`, and of any choice among `some_of`, can be in vain without the
/// controller.
fn needs_controller(facts: Facts<'_>, all_of: &BrokerSet, some_of: &BrokerSet, min: u32) -> bool {
    let status = facts.index.last();
    let partition = &status.partition;
    let needs_election = partition.leader.is_none_or(|id| some_of.contains(id));
    let restarting = status
        .down
        .union(&status.registering)
        .union(&status.stopping);
    let mut named = all_of.iter().chain(some_of.iter());
    let needs_registration = named.any(|id| restarting.contains(id));

    // Under ZooKeeper, the leader changes the ISR itself.
    let changes_isr = status.leader_isr.len().min(partition.isr.len()) < min as usize
        || some_of.iter().any(|id| partition.isr.contains(id));
    needs_election || needs_registration || (changes_isr && !facts.uses_zookeeper())
}

/// Whether the repairs are enough whoever leads after them. Unless the cause of the outage
/// `knows_candidates`, the order in which sessions expire will decide who can be elected.
fn is_enough(
    status: &ClusterStatus,
    all_of: &BrokerSet,
    some_of: &BrokerSet,
    knows_candidates: bool,
) -> bool {
    let partition = &status.partition;
    let replicas = || partition.replicas.iter().copied();
    let working: BrokerSet = replicas().filter(|id| status.can_replicate(*id)).collect();
    // A controller that returns completes the pending shutdowns, and a follower that exited does so
    // again.
    if working.iter().any(|id| status.stopping.contains(id))
        || replicas().any(|id| status.exited.contains(id))
    {
        return false;
    }
    // The first broker to return can complete a reassignment, which removes a working replica.
    if !some_of.is_empty() && partition.is_reassigning() {
        return false;
    }
    if partition.leader.is_some_and(|id| working.contains(id)) {
        return true;
    }

    let mut certain = working.iter().chain(all_of.iter());
    let has_candidate =
        knows_candidates || some_of.is_empty() || certain.any(|id| partition.isr.contains(id));
    // These faults are harmless only for as long as the broker has its present role.
    let has_latent_fault = |id| {
        status.is_link_blocked(Node::Producer, id)
            || (working.contains(id) && status.paused.contains(id))
    };
    has_candidate && !replicas().any(has_latent_fault)
}

/// The cut or held links that `broker` needs in order to replicate. Without a working leader, any
/// replica can be the next one.
fn blocked_links(status: &ClusterStatus, broker: BrokerId) -> Vec<(BrokerId, Node)> {
    let leader = status.partition.leader.filter(|id| !status.is_away(*id));
    let replicas = status.partition.replicas.iter().copied();
    let needed = replicas.filter(|id| {
        leader.is_none_or(|leader| leader == *id) || status.is_cut_off_from_cluster(broker)
    });
    needed
        .map(Node::Broker)
        .chain([Node::Controller])
        .filter(|peer| status.is_link_blocked(*peer, broker))
        .map(|peer| (broker, peer))
        .collect()
}

/// The faults that [`find`] asks to repair. Without a leader, those of every replica matter.
pub(super) fn faults_to_repair<'a>(
    facts: Facts<'a>,
    delays: &Delays<'_>,
) -> Vec<&'a Interval<Fault>> {
    let status = facts.index.last();
    let repair = find(facts, delays);
    // A stale leader can hide from the clients that the partition has none, and a run that hit the
    // limit cannot tell whether it needs a repair.
    let is_blocked = delays.writes.availability.needs_repair()
        || delays.reads.availability.needs_repair()
        || !status.leaders.is_empty()
        || facts.run.cut_off;
    if repair.is_none() && !(is_blocked && facts.final_cluster().acting_leader().is_none()) {
        return Vec::new();
    }

    let mut faults = lasting_faults_of(facts, &status.broken_replicas());
    let lasting = facts.index.faults.iter().filter(|it| it.end.is_none());
    faults.extend(lasting.filter(|it| match it.by {
        Fault::ControllerDown => true,
        Fault::Broker(id, kind) => {
            kind.peer() == Some(Node::Producer)
                && status.partition.leader == Some(id)
                && repair.as_ref().is_some_and(|it| it.producer_link)
        }
    }));
    faults
}

#[cfg(test)]
mod tests {
    use crate::test_runs::under_traffic;
    use crate::{Finding, OutageFinding};

    #[test]
    fn writes_resume_with_all_the_repairs_that_are_asked_for_and_no_fewer() {
        for (settings, faults, repairs) in [
            (
                "min.isr=3",
                "stop 2 / at 5s pause-fetch 3",
                ["start 2", "resume-fetch 3"],
            ),
            (
                "min.isr=3",
                "stop 2 / at 5s cut 3 1",
                ["start 2", "heal-link 3 1"],
            ),
            (
                "",
                "stop 2,3 / at 9s cut producer 1",
                ["start 3", "heal-link producer 1"],
            ),
            (
                "",
                "stop 2,3 / at 9s kill-controller",
                ["start-controller", "start 2"],
            ),
            (
                "",
                "freeze 2 / at 3s kill 1 / at 3s kill-controller",
                ["start-controller", "thaw 2"],
            ),
            ("elr=off", "stop 2,3 / at 9s kill 1", ["start 1", "start 3"]),
        ] {
            let answer_after = |repairs: &[&str]| {
                let steps = [&[faults], repairs].concat().join(" / at 30s ");
                under_traffic(settings, &format!("at 2s {steps}")).answer
            };
            let asked = answer_after(&[]).reasons.iter().find_map(|it| match it {
                Finding::Outage(OutageFinding::MustRecover(it)) => Some(
                    it.all_of.len()
                        + it.needed
                        + usize::from(it.controller)
                        + usize::from(it.producer_link),
                ),
                _ => None,
            });
            assert_eq!(asked, Some(repairs.len()), "{faults}");

            assert!(
                !answer_after(&repairs).writes.has_ongoing_outage(),
                "{faults}"
            );
            for only in repairs {
                assert!(answer_after(&[only]).writes.endless, "{faults}, {only}");
            }
        }
    }
}
