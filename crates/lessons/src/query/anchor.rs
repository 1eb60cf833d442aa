//! Names for the instants and events of a run: `m3.acknowledged`, `step 4`, `leader 2`, `530ms`.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Offset, SendId};
use highwater_core::kafka::partition::PartitionState;
use highwater_core::scenario::time;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_lab::session::RunResult;

use super::mismatch::Mismatch;

const FORMS: &str = "a time such as `530ms`, `start`, `end`, `step N`, `mN.sent`, `mN.appended`, `mN.appended@BROKER`, \
     `mN.noted@BROKER`, `mN.known@BROKER`, `mN.read`, `mN.answered`, `mN.acknowledged`, `mN.committed`, `mN.visible`, `mN.lost`, `leader BROKER`, \
     `isr BROKERS`, `elr BROKERS`, `stopped BROKER`, `started BROKER`, `fenced BROKER`, `unfenced BROKER`, \
     `truncated BROKER`, `diverged BROKER`, `following BROKER`, `registered BROKER`, `held BROKER`, `hw BROKER`, `lso BROKER`, \
     `proposed BROKERS`, `refused mN`, `waiting mN`, `completed mN`, `sequence mN`, `reply N`, each with `#2` for the second one, or `+ 5ms`";

/// The instant that an expression names.
pub fn instant(result: &RunResult, text: &str) -> Result<Instant, Mismatch> {
    let text = text.trim();
    if let Some((front, after)) = text.rsplit_once('+') {
        let more = time::read(after.trim()).ok_or_else(|| unknown(text))?;
        let at = instant(result, front)?.at.plus(more);
        return Ok(Instant::end_of(at));
    }

    match text {
        "start" => Ok(Instant::default()),
        "end" => Ok(result.run.end()),
        _ if let Some(at) = time::read(text) => Ok(Instant::end_of(at)),
        _ => event(result, text).map(|id| result.run.after(id)),
    }
}

fn unknown(text: &str) -> Mismatch {
    Mismatch::new(text, FORMS)
}

/// Finds the event that an expression such as `m2.committed` or `leader 2 #2` names.
pub fn event(result: &RunResult, text: &str) -> Result<EventId, Mismatch> {
    let text = text.trim();
    let (what, nth) = match text.rsplit_once('#') {
        Some((what, nth)) => (
            what.trim(),
            nth.trim().parse::<usize>().map_err(|_| unknown(text))?,
        ),
        None => (text, 1),
    };
    let never =
        |hint: &str| Mismatch::new(text, format!("an event that happens in this run{hint}"));

    if let Some((record, fact)) = what.split_once('.') {
        let number = record_number(record).ok_or_else(|| unknown(text))?;
        return record_event(result, number, fact, nth)
            .ok_or_else(|| unknown(text))?
            .ok_or_else(|| never(""));
    }

    let (word, of) = what.split_once(' ').unwrap_or((what, ""));
    let matches = predicate(result, word, of.trim()).ok_or_else(|| unknown(text))?;
    let found: Vec<&Event> = result
        .run
        .events
        .iter()
        .filter(|event| matches(event))
        .collect();

    let event = found.get(nth.saturating_sub(1));
    event.map(|event| event.id).ok_or_else(|| {
        let times: Vec<String> = found.iter().map(|e| time::print(e.at)).collect();
        let why = match word {
            _ if !found.is_empty() => format!(": `{what}` happens only at {}", times.join(", ")),
            "leader" | "isr" | "elr" => ": the initial state is not an event".to_owned(),
            _ => String::new(),
        };
        never(&why)
    })
}

/// The verdict of a record such as `m3`.
pub fn record<'a>(result: &'a RunResult, name: &str) -> Result<&'a RecordVerdict, Mismatch> {
    let number = record_number(name);
    let found = result
        .verdict
        .records
        .iter()
        .find(|record| Some(record.record) == number);
    found.ok_or_else(|| Mismatch::new(name, "a record that the script sends, such as `m1`"))
}

/// Parses a record's name: `m3` is 3.
pub fn record_number(text: &str) -> Option<u64> {
    text.trim().strip_prefix('m')?.parse().ok()
}

/// Parses `1,2` or `none`.
pub fn brokers(text: &str) -> Option<BrokerSet> {
    if text == "none" {
        return Some(BrokerSet::new());
    }
    text.split(',')
        .map(|part| part.trim().parse().ok().map(BrokerId))
        .collect()
}

/// `None` for an unknown record or fact; `Some(None)` if it never happens.
fn record_event(
    result: &RunResult,
    number: u64,
    fact: &str,
    nth: usize,
) -> Option<Option<EventId>> {
    let record = result.verdict.records.iter().find(|r| r.record == number)?;
    let (fact, broker) = match fact.split_once('@') {
        Some((fact, broker)) => (fact, Some(BrokerId(broker.parse().ok()?))),
        None => (fact, None),
    };

    Some(match (fact, broker) {
        ("sent", None) => Some(record.sent.event),
        ("acknowledged", None) => record.acknowledged.map(|s| s.event),
        ("answered", None) => record.last_outcome.map(|(_, s)| s.event),
        ("committed", None) => record.committed.map(|s| s.event),
        ("visible", None) => record.visible.map(|s| s.event),
        ("lost", None) => record.lost.map(|s| s.event),
        ("appended", None) => record
            .appended
            .get(nth.saturating_sub(1))
            .map(|a| a.since.event),
        ("appended", Some(broker)) => {
            nth_event(result, nth, |event| appends(event, broker, number))
        }
        // The broker knows that the record is committed.
        ("known", Some(broker)) => {
            let offset = record.appended.last().map(|a| a.offset)?;
            nth_event(result, nth, |event| hw_passes(event, broker, offset))
        }
        // The leader learns that this follower has the record.
        ("noted", Some(broker)) => {
            let offset = record.appended.last().map(|a| a.offset)?;
            nth_event(result, nth, |event| {
                matches!(&event.kind, EventKind::FollowerStateUpdated { follower, leo, .. }
                    if *follower == broker && *leo > offset)
            })
        }
        ("read", None) => {
            let offset = record.appended.last().map(|a| a.offset)?;
            nth_event(result, nth, |event| event.kind.consumes(offset))
        }
        _ => return None,
    })
}

fn nth_event(result: &RunResult, nth: usize, matches: impl Fn(&Event) -> bool) -> Option<EventId> {
    let mut found = result.run.events.iter().filter(|event| matches(event));
    found.nth(nth.saturating_sub(1)).map(|event| event.id)
}

fn appends(event: &Event, wanted: BrokerId, number: u64) -> bool {
    let EventKind::Appended { broker, .. } = &event.kind else {
        return false;
    };
    let records = event.kind.records();
    *broker == wanted && records.is_some_and(|(first, n)| (first..first + n).contains(&number))
}

/// Whether the HW of a broker passes an offset.
fn hw_passes(event: &Event, wanted: BrokerId, offset: Offset) -> bool {
    matches!(&event.kind, EventKind::HwChanged { broker, from, to, .. }
        if *broker == wanted && *from <= offset && offset < *to)
}

type Predicate<'a> = Box<dyn Fn(&Event) -> bool + 'a>;

/// Builds the test for the events named `word of`, such as `leader 2`. `None` for an invalid name.
fn predicate<'a>(result: &RunResult, word: &'a str, of: &str) -> Option<Predicate<'a>> {
    let broker = of.parse().ok().map(BrokerId);
    let step = of
        .parse::<u32>()
        .ok()
        .and_then(|number| number.checked_sub(1));
    Some(match word {
        "step" => {
            let wanted = step?;
            Box::new(move |e| matches!(e.kind, EventKind::Step { step } if step == wanted))
        }
        "reply" => {
            let wanted = step?;
            Box::new(
                move |e| matches!(e.kind, EventKind::QueryAnswered { step, .. } if step == wanted),
            )
        }
        "leader" => {
            let wanted = if of == "none" { None } else { Some(broker?) };
            changes_to(wanted, |partition| &partition.leader)
        }
        "isr" => changes_to(brokers(of)?, |partition| &partition.isr),
        "elr" => changes_to(brokers(of)?, |partition| &partition.elr),
        "proposed" => {
            let wanted = brokers(of)?;
            Box::new(
                move |e| matches!(&e.kind, EventKind::IsrProposed { isr, .. } if *isr == wanted),
            )
        }
        "refused" | "waiting" | "completed" | "sequence" => {
            let wanted = record(result, of).ok()?.send;
            Box::new(move |e| send_of(word, &e.kind) == Some(wanted))
        }
        "stopped" | "started" | "fenced" | "unfenced" | "truncated" | "diverged" | "following"
        | "registered" | "hw" | "lso" | "held" => {
            let wanted = broker?;
            Box::new(move |e| broker_of(word, &e.kind) == Some(wanted))
        }
        _ => return None,
    })
}

/// Builds the test for the controller's changes that give `field` the new value `wanted`.
fn changes_to<T: PartialEq + 'static>(
    wanted: T,
    field: fn(&PartitionState) -> &T,
) -> Predicate<'static> {
    Box::new(move |event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, .. }
            if *field(before) != wanted && *field(after) == wanted)
    })
}

/// The produce call of an event, if `word`, such as `refused`, names its kind.
fn send_of(word: &str, kind: &EventKind) -> Option<SendId> {
    match (word, kind) {
        ("refused", EventKind::AppendRefused { send, .. })
        | ("waiting", EventKind::ProduceParked { send, .. })
        | ("completed", EventKind::ProduceCompleted { send, .. }) => Some(*send),
        // The leader's sequence check either appends the batch or recognizes a retry.
        ("sequence", EventKind::Appended { send, .. }) => *send,
        ("sequence", EventKind::DuplicateRecognised { send, .. }) => Some(*send),
        _ => None,
    }
}

/// The broker of an event, if `word`, such as `stopped`, names its kind.
fn broker_of(word: &str, kind: &EventKind) -> Option<BrokerId> {
    match (word, kind) {
        ("stopped", EventKind::BrokerStopped { broker, .. })
        | ("started", EventKind::BrokerStarted { broker, .. })
        | ("fenced", EventKind::BrokerFenced { broker, .. })
        | ("unfenced", EventKind::BrokerUnfenced { broker, .. })
        | ("truncated", EventKind::Truncated { broker, .. })
        | ("diverged", EventKind::Diverged { broker, .. })
        | ("following", EventKind::BecameFollower { broker, .. })
        | ("registered", EventKind::BrokerRegistered { broker, .. })
        | ("hw", EventKind::HwChanged { broker, .. })
        | ("hw" | "held", EventKind::HwHeld { broker, .. }) => Some(*broker),
        // The leader recomputes its LSO when its HW moves, even if the LSO then stays.
        ("lso", EventKind::HwChanged { broker, leads, .. }) => leads.then_some(*broker),
        _ => None,
    }
}
