//! Checks the gain and the price of a flip.

use std::collections::{BTreeMap, BTreeSet};

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::settings::Acks;
use highwater_i18n::impact::duration;
use highwater_summary::results::{Effect, Harm, Interruption};
use highwater_summary::{DelayKind, LONG_WAIT, Part, Service, Severity};

use super::Side;

pub(super) fn check(effect: Effect, old: &Side<'_>, new: &Side<'_>) -> Result<(), &'static str> {
    let (holds, why) = match effect {
        Effect::Harm {
            harm,
            before,
            after,
        } => (
            has_harm(old, harm, before) && has_harm(new, harm, after),
            "miscounts a harm",
        ),
        Effect::Service {
            service,
            before,
            after,
        } => (
            is_interrupted(old, service, before) && is_interrupted(new, service, after),
            "misstates an interruption",
        ),
        Effect::FailedSends { before, after } => (
            [old, new].map(failed_records) == [before, after],
            "miscounts the failed sends",
        ),
        Effect::Leader(has_one) => {
            let has_leader = |it: &Side<'_>| it.history.partition_at(it.end()).leader.is_some();
            let holds = [old, new].map(has_leader) == [!has_one, has_one];
            (holds, "misstates the leader")
        }
        Effect::Acks(has_any) => {
            let holds = [old, new].map(|it| fewest_copies(it).is_some()) == [!has_any, has_any];
            (holds, "misstates the acks")
        }
        Effect::Copies { before, after } => (
            fewest_copies(new) == Some(after) && fewest_copies(old).is_none_or(|it| it == before),
            "miscounts the copies",
        ),
    };
    if holds { Ok(()) } else { Err(why) }
}

fn has_harm(side: &Side<'_>, harm: Harm, count: u64) -> bool {
    let tile = side.tile(Part::Data);
    if count > 0 && tile.severity < Severity::Warning {
        return false;
    }
    if side.present.is_some() {
        let is_counted = tile.value.starts_with(&format!("{count} record"));
        return harm != Harm::Lost || is_counted || (count == 0 && !tile.value.contains("record"));
    }

    // Without a working leader, or with records from before the run, the events do not tell.
    let cluster = side.result.run.last().cluster();
    let Some(leader) = cluster.acting_leader().map(|it| it.id) else {
        return true;
    };
    let history = side.history;
    let copies_of = |record| {
        let entries = history.entries_at(record, side.end());
        entries.filter(|entry| entry.broker == leader).count()
    };
    let sent: BTreeSet<u64> = history.sends.values().flat_map(|it| it.0.clone()).collect();
    match harm {
        Harm::Lost if side.result.run.scenario.start.is_none() => {
            let acked = history.acks.iter().flat_map(|ack| ack.records.clone());
            let acked: BTreeSet<u64> = acked.filter(|it| !history.was_deleted(*it)).collect();
            let missing =
                |all: &BTreeSet<u64>| all.iter().filter(|it| copies_of(**it) == 0).count();
            (missing(&acked)..=missing(&sent)).contains(&(count as usize))
        }
        Harm::Duplicated => sent.iter().filter(|it| copies_of(**it) > 1).count() as u64 >= count,
        _ => true,
    }
}

fn is_interrupted(side: &Side<'_>, service: Service, claim: Interruption) -> bool {
    let tile = side.tile(service.into());
    let Some(delay) = claim.delay() else {
        let has_duration = tile.value.ends_with(" s") || tile.value.ends_with(" ms");
        return match claim {
            Interruption::None => !has_duration && !tile.value.contains("still"),
            _ => tile.severity >= Severity::Warning,
        };
    };

    // A live tile has one note, so a later problem displaces the duration that it has shown.
    let has_ended = side
        .present
        .is_some_and(|now| delay.period.end <= Some(now.at));
    let is_displaced = has_ended && claim.is_over() && tile.severity >= Severity::Warning;
    let words = format!("{} {}", tile.value, tile.note);
    let is_shown = is_displaced || words.contains(&duration(delay.length()));
    if service == Service::Reads || !matches!(delay.kind, DelayKind::Stopped { .. }) {
        return is_shown;
    }

    // No send of an outage is acknowledged well before its end. Only `acks=all` counts if a script
    // mixes values. Under traffic, a late ack for a send of its first second ends no outage.
    let run = &side.result.run;
    let counts_from = if run.scenario.has_traffic() {
        delay.period.start.plus(LONG_WAIT)
    } else {
        delay.period.start
    };
    let uses_all = side.history.sends.values().any(|it| it.1 == Acks::All);
    let mut acks = side.history.acks.iter();
    is_shown
        && !acks.any(|ack| {
            let sent = side.result.verdict.records[ack.records.start as usize - 1]
                .sent
                .at;
            let at = run.events[ack.sent.0 as usize].at;
            (ack.acks == Acks::All || !uses_all)
                && sent > counts_from
                && Some(at.plus(LONG_WAIT)) < delay.period.end
        })
}

/// The records whose first send has ended in an error. The application has seen that error, even if
/// the script sends them again.
pub(super) fn failed_records(side: &Side<'_>) -> u64 {
    let mut has_failed = BTreeMap::new();
    for event in side.events() {
        let (send, is_error) = match event.kind {
            EventKind::ProduceAnswered {
                send,
                outcome,
                retry: false,
                ..
            } => (
                send,
                !matches!(outcome, Outcome::Ok(_) | Outcome::NoAnswerExpected),
            ),
            EventKind::DeliveryTimedOut { send } => (send, true),
            _ => continue,
        };
        has_failed.entry(send).or_insert(is_error);
    }

    let mut first_sends = BTreeMap::new();
    for (send, (records, _)) in &side.history.sends {
        for record in records.clone() {
            first_sends.entry(record).or_insert(send);
        }
    }
    let first_sends = first_sends.into_values();
    first_sends
        .filter(|send| has_failed.get(*send) == Some(&true))
        .count() as u64
}

fn fewest_copies(side: &Side<'_>) -> Option<usize> {
    let acks = side.history.acks.iter();
    let received = acks.filter(|ack| ack.received < side.end());
    received.map(|ack| side.history.copies(ack)).min()
}
