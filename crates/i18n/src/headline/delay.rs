//! Words the answer's causes: who waited after which fault, what is still blocked, and what must
//! recover.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_summary::prevention::Traffic;
use highwater_summary::{LONG_WAIT, NamedFault, Repair, WaitCause, WaitReason};

use super::cause::{Tense, brief_cause_clause, briefly, describe_reason, with_timeout};
use super::fault;
use crate::arg::{broker_list, list};
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::{Arg, Key, Text, say};

/// For example, "Broker 2 stalled at 3.2 s, and writes waited for it."
pub fn delayed(
    text: &Text,
    faults: &[NamedFault],
    traffic: Option<Traffic>,
    found: &WaitCause,
) -> String {
    let effect = wait_clause(text, fault::subjects(faults), traffic, found);
    match &fault::clauses(text, faults)[..] {
        [] => say!(text, CauseWhole, cause = effect),
        [a] => say!(
            text,
            CauseWhole,
            cause = say!(text, InjectedAnd, a, b = effect)
        ),
        _ => text.sentences([
            fault::sentence(text, faults),
            say!(text, CauseWhole, cause = effect),
        ]),
    }
}

/// Says what `clients` waited for, or else the idle partition.
/// The brokers that were just `named` get a pronoun.
fn wait_clause(
    text: &Text,
    named: Option<BrokerSet>,
    clients: Option<Traffic>,
    found: &WaitCause,
) -> String {
    let is_named = |brokers: &BrokerSet| named.as_ref() == Some(brokers);
    let name = |brokers: &BrokerSet| {
        if is_named(brokers) && brokers.len() == 1 {
            say!(text, ThatBroker)
        } else if is_named(brokers) {
            say!(text, ThoseBrokers)
        } else {
            say!(text, TheBrokers, brokers = broker_list(brokers))
        }
    };

    let name_one = |broker| name(&[broker].into_iter().collect());
    let traffic = clients.map_or(Arg::Said(Key::ThePartition), traffic_name);

    let clause = match &found.cause {
        WaitReason::LeaderSession { brokers, .. } if is_named(brokers) => {
            say!(text, WaitedForController, traffic)
        }
        WaitReason::LeaderSession { brokers, .. } => say!(
            text,
            WaitedForControllerOf,
            traffic,
            brokers = broker_list(brokers)
        ),
        WaitReason::Followers {
            brokers, removed, ..
        } => {
            let who = name(brokers);
            if *removed {
                say!(text, WaitedForRemoval, traffic, who)
            } else {
                say!(text, WaitedForFollowers, traffic, who, n = brokers.len())
            }
        }
        &(WaitReason::LeaderAway { broker, .. } | WaitReason::LeaderCutOff(broker)) => {
            say!(text, WaitedForLeader, traffic, who = name_one(broker))
        }
        &WaitReason::FailedLeader { broker } => {
            say!(text, WaitedForOldLeader, traffic, who = name_one(broker))
        }
        &WaitReason::WrongLeader {
            broker,
            timed_out: true,
        } => say!(text, WaitedForTimeout, traffic, who = name_one(broker)),
        WaitReason::SmallIsr { min, .. } | WaitReason::HwFrozen { min, .. }
            if found.timeout.is_none() && named != Some(BrokerSet::new()) =>
        {
            say!(text, CauseTooFewReplicas, traffic, min)
        }
        WaitReason::Handover { .. } => return brief_cause_clause(text, found),
        reason if clients.is_none() || names_its_client(reason) => {
            return brief_cause_clause(text, found);
        }
        _ => {
            return say!(
                text,
                WaitedBecause,
                traffic,
                cause = brief_cause_clause(text, found)
            );
        }
    };
    with_timeout(text, clause, briefly(found).timeout)
}

fn names_its_client(reason: &WaitReason) -> bool {
    reason.broker_awaited_by_client().is_some()
        || matches!(
            reason,
            WaitReason::Unreachable(_)
                | WaitReason::ConsumerCutOff(_)
                | WaitReason::ReadReplicaUnreachable(_)
                | WaitReason::ConsumerAtStalledFollower(_)
        )
}

/// Says since when `writes` and `reads` have been stopped, and what blocks them now.
pub fn still_blocked(
    text: &Text,
    writes: Option<Millis>,
    reads: Option<Millis>,
    found: &WaitCause,
) -> String {
    let found = briefly(found);
    let reason = describe_reason(text, &found.cause, Tense::Present);
    let cause = with_timeout(text, reason, found.timeout);
    let (traffic, since) = match (writes, reads) {
        (None, None) => return say!(text, CauseOfHidden, cause),
        (Some(at), None) => (Traffic::Writes, at),
        (None, Some(at)) => (Traffic::Reads, at),
        (Some(a), Some(b)) if a.0.abs_diff(b.0) < LONG_WAIT.0 => (Traffic::Both, a.max(b)),
        (Some(a), Some(b)) => {
            return say!(
                text,
                StoppedSinceEach,
                a = duration(a),
                b = duration(b),
                cause
            );
        }
    };
    say!(
        text,
        StoppedSince,
        traffic = traffic_name(traffic),
        at = duration(since),
        cause
    )
}

pub fn must_recover(text: &Text, repair: &Repair) -> String {
    let failed = repair.all_of.minus(&repair.healthy);
    let healthy = repair.all_of.minus(&failed);
    let links = healthy.iter().map(|id| links_of(text, repair, id));
    // The links come first, because "broker 2 and broker 3's links" would be ambiguous.
    let parts = links.chain([
        repair.controller.then(|| say!(text, NodeController)),
        repair.producer_link.then(|| say!(text, RepairProducerLink)),
        (!failed.is_empty()).then(|| {
            let which = say!(text, TheBrokers, brokers = broker_list(&failed));
            with_links(text, repair, which, &failed, failed.len())
        }),
        (repair.needed > 0).then(|| some_of(text, repair)),
    ]);
    let list = list(text, parts.flatten().collect());

    let traffic = traffic_name(repair.traffic);
    let mut cause = if !repair.controller && repair.all_of.union(&repair.some_of) == repair.healthy
    {
        say!(text, RepairLinksNeeded, traffic, list)
    } else {
        say!(text, RepairNeeded, traffic, list)
    };
    if let Some(min) = repair.min {
        let limit = format!("min.insync.replicas={min}");
        cause = say!(text, CauseWithLimit, cause, limit);
    }
    say!(text, CauseWhole, cause)
}

fn links_of(text: &Text, repair: &Repair, broker: BrokerId) -> Option<String> {
    let mut links = repair.links.iter().filter(|(id, _)| *id == broker);
    let &(_, to) = links.next()?;
    // A link's two ends would blur into a list of other brokers.
    let is_alone = repair.all_of == repair.healthy && repair.all_of.len() == 1;
    Some(if is_alone && links.next().is_none() {
        say!(text, RepairLink, broker, to)
    } else {
        say!(text, RepairLinks, broker)
    })
}

/// Names the brokers of which only some are needed, or their links.
fn some_of(text: &Text, repair: &Repair) -> String {
    let n = repair.needed;
    let which = say!(
        text,
        RepairSomeOf,
        n,
        brokers = broker_list(&repair.some_of)
    );
    if repair.some_of.minus(&repair.healthy).is_empty() {
        say!(text, RepairLinksOf, which)
    } else {
        with_links(text, repair, which, &repair.some_of, n)
    }
}

/// Adds their links to `which`, the name of `n` of `brokers`, if those need a repair too.
fn with_links(
    text: &Text,
    repair: &Repair,
    which: String,
    brokers: &BrokerSet,
    n: usize,
) -> String {
    if repair.links.iter().any(|(id, _)| brokers.contains(*id)) {
        say!(text, RepairWithLinks, which, n)
    } else {
        which
    }
}
