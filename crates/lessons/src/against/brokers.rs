//! Why a broker does not lead, why it is or is not a member, and why a number of the controller's or a metric is not that one.

use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::sim::Instant;

use super::{Against, members, word};
use crate::anchor::Ran;
use crate::value::Value;

fn the(broker: BrokerId) -> (&'static str, Value) {
    ("broker", Value::Broker(Some(broker)))
}

/// The last change of the partition before an instant that fits: when it was, and the states around it.
fn change(
    ran: &Ran,
    at: Instant,
    fits: impl Fn(&PartitionState, &PartitionState) -> bool,
) -> Option<(&PartitionState, &PartitionState, Value)> {
    let happened = ran.run.events_before(at);
    let past = ran.run.events.get(..happened)?;
    past.iter().rev().find_map(|event| match &event.kind {
        EventKind::PartitionChanged { before, after, .. } if fits(before, after) => {
            Some((&**before, &**after, Value::Millis(event.at)))
        }
        _ => None,
    })
}

/// A broker that is alive and was not elected: it was in neither set that a leader comes from.
pub fn leader(ran: &Ran, at: Instant, picked: BrokerId) -> Option<Against> {
    let state = ran.run.at(at);
    let alive = state.cluster().broker(picked)?.is_up();
    let (before, after, _) = change(ran, at, |before, after| before.leader != after.leader)?;
    // Without a leader, who may still come is what counts.
    let sets = if after.leader.is_some() {
        before
    } else {
        after
    };
    let eligible = sets.isr.contains(picked) || sets.elr.contains(picked);
    (alive && !eligible).then(|| {
        let (isr, elr) = (members(&sets.isr), members(&sets.elr));
        Against::new(
            "AgainstNotEligible",
            [the(picked), ("isr", isr), ("elr", elr)],
        )
    })
}

/// Why a broker is, or is not, in the ISR or the ELR.
pub fn member(ran: &Ran, at: Instant, what: &str, of: BrokerId) -> Option<Against> {
    let state = ran.run.at(at);
    let partition = &state.cluster().controller.partition;
    if what == "elr" {
        return eligible(ran, at, of, partition);
    }
    if !partition.isr.contains(of) {
        let left = change(ran, at, |before, after| {
            before.isr.contains(of) && !after.isr.contains(of)
        });
        let (_, _, when) = left?;
        return Some(Against::new("AgainstLeftAt", [the(of), ("at", when)]));
    }
    if partition.leader == Some(of) {
        return Some(Against::new("AgainstLeads", [the(of)]));
    }
    // A follower stays in while it lacks nothing, or lacked nothing a short time ago.
    let broker = state.cluster().acting_leader()?;
    let follower = broker.leader()?.followers.get(&of)?;
    if follower.leo == Some(broker.leo()) {
        let leo = Value::Number(broker.leo().0);
        return Some(Against::new("AgainstHasAll", [the(of), ("leo", leo)]));
    }
    let joined = change(ran, at, |before, after| {
        !before.isr.contains(of) && after.isr.contains(of)
    });
    if let Some((_, _, Value::Millis(when))) = joined
        && follower.last_caught_up.is_none_or(|last| last < when)
    {
        let slots = [
            the(of),
            ("at", Value::Millis(when)),
            ("leo", Value::Number(follower.leo?.0)),
            ("hw", Value::Number(broker.hw().0)),
        ];
        return Some(Against::new("AgainstJoined", slots));
    }
    let ago = state.simulation.now.since(follower.last_caught_up?);
    let lag = state.cluster().settings.replica_lag_time_max;
    let key = if ago > lag {
        "AgainstNoLookYet"
    } else {
        "AgainstInTimeIsr"
    };
    let slots = [
        the(of),
        ("ago", Value::Millis(ago)),
        ("lag", Value::Millis(lag)),
    ];
    Some(Against::new(key, slots))
}

fn eligible(ran: &Ran, at: Instant, of: BrokerId, now: &PartitionState) -> Option<Against> {
    if now.isr.contains(of) {
        let isr = members(&now.isr);
        return Some(Against::new("AgainstInIsr", [the(of), ("isr", isr)]));
    }
    let state = ran.run.at(at);
    let min = state.cluster().controller.effective_min_isr();
    let (_, after, _) = change(ran, at, |before, after| {
        before.isr.contains(of) && !after.isr.contains(of)
    })?;
    let key = match (now.elr.contains(of), after.isr.len() >= min as usize) {
        (true, false) => "AgainstStaysEligible",
        (false, true) => "AgainstLeftEnough",
        // It left the ELR later, or came into it another way: the change itself says how.
        _ => return None,
    };
    let min = Value::Number(u64::from(min));
    Some(Against::new(
        key,
        [the(of), ("isr", members(&after.isr)), ("min", min)],
    ))
}

/// Why an epoch or a count is not that number.
pub fn number(ran: &Ran, at: Instant, what: &str, guess: u64, key: u64) -> Option<Against> {
    if let Some(of) = what.strip_prefix("metric IsrShrinksPerSec of ") {
        return shrinks(ran, at, BrokerId(of.trim().parse().ok()?), guess, key);
    }
    let name = match what {
        "leader_epoch" => "leader epoch",
        "partition_epoch" => "partition epoch",
        _ => return None,
    };
    let missing = guess.checked_sub(key).filter(|missing| *missing > 0)?;
    if what == "leader_epoch"
        && let Some(same) = same_leader(ran, at, missing)
    {
        return Some(same);
    }
    Some(Against::new(
        "AgainstRaised",
        [
            ("what", word(&format!("{name} {guess}"))),
            ("missing", Value::Number(missing)),
        ],
    ))
}

/// The change that one may have counted: the ISR became another, and the leader epoch did not.
fn same_leader(ran: &Ran, at: Instant, nth: u64) -> Option<Against> {
    let past = ran.run.events.get(..ran.run.events_before(at))?.iter();
    let mut uncounted = past.filter_map(|event| match &event.kind {
        EventKind::PartitionChanged { before, after, .. }
            if before.isr != after.isr && before.leader_epoch == after.leader_epoch =>
        {
            Some((event.at, after))
        }
        _ => None,
    });
    let (when, after) = uncounted.nth(usize::try_from(nth).ok()?.checked_sub(1)?)?;
    let slots = [
        ("isr", members(&after.isr)),
        ("at", Value::Millis(when)),
        ("broker", Value::Broker(after.leader)),
    ];
    after
        .leader
        .is_some()
        .then(|| Against::new("AgainstSameLeader", slots))
}

/// The leader's metric counts the shrinks that it asked for, and not those that the controller made by itself.
fn shrinks(ran: &Ran, at: Instant, of: BrokerId, guess: u64, key: u64) -> Option<Against> {
    let happened = ran.run.events_before(at);
    let past = ran.run.events.get(..happened)?.iter();
    let all = past.filter(|event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, reason, .. }
            if after.isr.len() < before.isr.len() && !matches!(reason, ChangeReason::Created))
    });
    let all = all.count() as u64;
    let count = ("all", Value::Number(all));
    if guess > all {
        return Some(Against::new("AgainstFewerShrinks", [count]));
    }
    (guess > key).then(|| Against::new("AgainstNotAsked", [the(of)]))
}
