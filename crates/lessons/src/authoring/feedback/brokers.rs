//! Feedback on a wrong guess of the leader, the ISR, the ELR, an epoch or a metric.

use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::sim::Instant;
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::{Message, members, word};
use crate::query::Value;

fn broker_slot(broker: BrokerId) -> (u16, Value) {
    (slot::broker, Value::Broker(Some(broker)))
}

/// The latest matching partition change: the states before and after it, and its time.
fn change(
    result: &RunResult,
    at: Instant,
    matches: impl Fn(&PartitionState, &PartitionState) -> bool,
) -> Option<(&PartitionState, &PartitionState, Value)> {
    let happened = result.run.events_before(at);
    let past = result.run.events.get(..happened)?;
    past.iter().rev().find_map(|event| match &event.kind {
        EventKind::PartitionChanged { before, after, .. } if matches(before, after) => {
            Some((&**before, &**after, Value::Millis(event.at)))
        }
        _ => None,
    })
}

/// Explains why the broker that the reader chose is not the leader. `picked` is `None` for the choice "no leader".
pub fn leader(result: &RunResult, at: Instant, picked: Option<BrokerId>) -> Option<Message> {
    let state = result.run.at(at);
    let partition = &state.cluster().controller.partition;
    let about = |key, broker| Some(Message::new(key, [broker_slot(broker)]));
    let Some(picked) = picked else {
        return about(Key::FeedbackHasLeader, partition.leader?);
    };
    if !state.cluster().broker(picked)?.is_up() {
        return about(Key::FeedbackIsDown, picked);
    }
    if !partition.replicas.contains(&picked) {
        return about(Key::FeedbackNoReplica, picked);
    }
    let (before, after, _) = change(result, at, |before, after| before.leader != after.leader)?;
    // Without a leader, the remaining candidates matter.
    let sets = if after.leader.is_some() {
        before
    } else {
        after
    };
    if sets.isr.contains(picked) && after.leader.is_some() {
        let slots = [
            broker_slot(picked),
            (slot::other, Value::Broker(after.leader)),
        ];
        return Some(Message::new(Key::FeedbackLaterInList, slots));
    }
    let eligible = sets.isr.contains(picked) || sets.elr.contains(picked);
    (!eligible).then(|| {
        let (isr, elr) = (members(&sets.isr), members(&sets.elr));
        // An empty ELR explains nothing, and the lesson may not have introduced it yet.
        if sets.elr.is_empty() {
            return Message::new(
                Key::FeedbackNotInIsr,
                [broker_slot(picked), (slot::isr, isr)],
            );
        }
        Message::new(
            Key::FeedbackNotEligible,
            [broker_slot(picked), (slot::isr, isr), (slot::elr, elr)],
        )
    })
}

/// Explains why broker `of` is, or is not, in the set that `what` names: `isr` or `elr`.
pub fn member(result: &RunResult, at: Instant, what: &str, of: BrokerId) -> Option<Message> {
    let state = result.run.at(at);
    let partition = &state.cluster().controller.partition;
    if what == "elr" {
        return eligible(result, at, of, partition);
    }
    if !partition.isr.contains(of) {
        let left = change(result, at, |before, after| {
            before.isr.contains(of) && !after.isr.contains(of)
        });
        let (_, _, when) = left?;
        return Some(Message::new(
            Key::FeedbackLeftAt,
            [broker_slot(of), (slot::at, when)],
        ));
    }
    if partition.leader == Some(of) {
        return Some(Message::new(Key::FeedbackLeads, [broker_slot(of)]));
    }
    // A follower stays in the ISR if it is caught up, or was recently.
    let broker = state.cluster().acting_leader()?;
    let follower = broker.leader()?.followers.get(&of)?;
    if follower.leo == Some(broker.leo()) {
        let leo = Value::Number(broker.leo().0);
        return Some(Message::new(
            Key::FeedbackHasAll,
            [broker_slot(of), (slot::leo, leo)],
        ));
    }
    let joined = change(result, at, |before, after| {
        !before.isr.contains(of) && after.isr.contains(of)
    });
    if let Some((_, _, Value::Millis(when))) = joined
        && follower.last_caught_up.is_none_or(|last| last < when)
    {
        let slots = [
            broker_slot(of),
            (slot::at, Value::Millis(when)),
            (slot::hw, Value::Number(broker.hw().0)),
        ];
        return Some(Message::new(Key::FeedbackJoined, slots));
    }
    let ago = state.simulation.now.since(follower.last_caught_up?);
    let lag = state.cluster().settings.replica_lag_time_max;
    let key = if ago > lag {
        Key::FeedbackNoLookYet
    } else {
        Key::FeedbackInTimeIsr
    };
    let slots = [
        broker_slot(of),
        (slot::ago, Value::Millis(ago)),
        (slot::lag, Value::Millis(lag)),
    ];
    Some(Message::new(key, slots))
}

fn eligible(
    result: &RunResult,
    at: Instant,
    of: BrokerId,
    now: &PartitionState,
) -> Option<Message> {
    if now.isr.contains(of) {
        let isr = members(&now.isr);
        return Some(Message::new(
            Key::FeedbackInIsr,
            [broker_slot(of), (slot::isr, isr)],
        ));
    }
    let state = result.run.at(at);
    let min = state.cluster().controller.effective_min_isr();
    let (_, after, _) = change(result, at, |before, after| {
        before.isr.contains(of) && !after.isr.contains(of)
    })?;
    let key = match (now.elr.contains(of), after.isr.len() >= min as usize) {
        (true, false) => Key::FeedbackStaysEligible,
        (false, true) => Key::FeedbackLeftEnough,
        // Any other change of the ELR is explained by its event.
        _ => return None,
    };
    let min = Value::Number(u64::from(min));
    Some(Message::new(
        key,
        [
            broker_slot(of),
            (slot::isr, members(&after.isr)),
            (slot::min, min),
        ],
    ))
}

/// Explains why `guess` is above the `actual` value of the query `what`: "Reaching leader epoch 3 would take 2 more increments."
/// Handles only `leader_epoch`, `partition_epoch` and the `IsrShrinksPerSec` metric.
pub fn number_too_high(
    result: &RunResult,
    at: Instant,
    what: &str,
    guess: u64,
    actual: u64,
) -> Option<Message> {
    if let Some(of) = what.strip_prefix("metric IsrShrinksPerSec of ") {
        return shrinks(result, at, BrokerId(of.trim().parse().ok()?), guess, actual);
    }
    let name = match what {
        "leader_epoch" => "leader epoch",
        "partition_epoch" => "partition epoch",
        _ => return None,
    };
    let missing = guess.checked_sub(actual).filter(|missing| *missing > 0)?;
    if what == "leader_epoch"
        && let Some(same) = same_leader(result, at, missing)
    {
        return Some(same);
    }
    Some(Message::new(
        Key::FeedbackRaised,
        [
            (slot::what, word(&format!("{name} {guess}"))),
            (slot::missing, Value::Number(missing)),
        ],
    ))
}

/// An ISR change that the reader may have counted as a new leader epoch.
fn same_leader(result: &RunResult, at: Instant, nth: u64) -> Option<Message> {
    let past = result
        .run
        .events
        .get(..result.run.events_before(at))?
        .iter();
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
        (slot::isr, members(&after.isr)),
        (slot::at, Value::Millis(when)),
        (slot::broker, Value::Broker(after.leader)),
    ];
    after
        .leader
        .is_some()
        .then(|| Message::new(Key::FeedbackSameLeader, slots))
}

/// The leader's metric counts the shrinks that it asked for, and not those that the controller made by itself.
fn shrinks(result: &RunResult, at: Instant, of: BrokerId, guess: u64, key: u64) -> Option<Message> {
    let happened = result.run.events_before(at);
    let past = result.run.events.get(..happened)?.iter();
    let all = past.filter(|event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, reason, .. }
            if after.isr.len() < before.isr.len() && !matches!(reason, ChangeReason::Created))
    });
    let all = all.count() as u64;
    let count = (slot::all, Value::Number(all));
    if guess > all {
        return Some(Message::new(Key::FeedbackFewerShrinks, [count]));
    }
    (guess > key).then(|| Message::new(Key::FeedbackNotAsked, [broker_slot(of)]))
}
