//! Selects the messages and events that explain a wrong choice, the most direct one first.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::sim::waits::{Fact, waits};
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::Message;
use super::{answers, brokers, offsets, records};
use crate::query::Value;

/// One sentence of feedback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// A message written for this kind of mistake.
    Message(Message),
    /// The sentence of an event.
    Event(EventId),
    /// In an order, `event` was placed before one that precedes it.
    TooEarly { event: EventId, after: EventId },
    /// The facts of a record.
    Record(u64),
    /// Explains why a record is not yet acknowledged, committed or visible at an instant.
    Wait {
        record: u64,
        fact: Fact,
        at: Instant,
    },
}

impl Reason {
    /// Whether the reason says why the reader's choice is wrong, rather than only describing an event or a record.
    pub fn is_direct(&self) -> bool {
        !matches!(self, Reason::Event(_) | Reason::Record(_))
    }
}

/// The latest matching event before an instant.
fn last(result: &RunResult, at: Instant, matches: impl Fn(&EventKind) -> bool) -> Option<&Event> {
    let happened = result.run.events_before(at);
    let events = result.run.events.get(..happened).unwrap_or_default();
    events.iter().rev().find(|event| matches(&event.kind))
}

/// The first event that was found, as a reason.
fn first_of<const N: usize>(found: [Option<&Event>; N]) -> Vec<Reason> {
    let event = found.into_iter().flatten().next();
    event.map(|e| Reason::Event(e.id)).into_iter().collect()
}

/// A reason for each of these facts that the record does not have yet.
fn lacks(result: &RunResult, record: &RecordVerdict, facts: &[Fact], at: Instant) -> Vec<Reason> {
    let lacking = waits(&result.run, record, at);
    let of = |fact: &&Fact| lacking.iter().any(|(lacked, _)| lacked == *fact);
    let list = facts.iter().filter(of);
    list.map(|fact| Reason::Wait {
        record: record.record,
        fact: *fact,
        at,
    })
    .collect()
}

/// The record at an offset of the leader's log.
fn record_at(result: &RunResult, offset: Offset, at: Instant) -> Option<&RecordVerdict> {
    let happened = result.run.events_before(at);
    result.verdict.records.iter().find(|record| {
        let last = record.appended.iter().rev();
        let mut known = last.filter(|append| (append.since.event.0 as usize) < happened);
        known.next().is_some_and(|append| append.offset == offset)
    })
}

/// Explains why the offset query `what`, such as `hw of 1`, does not return `guess`. `key` is the correct offset.
pub fn offset(result: &RunResult, at: Instant, what: &str, guess: u64, key: u64) -> Vec<Reason> {
    let (name, broker) = match what.split_once(" of ") {
        Some((name, of)) => (name, of.trim().parse().ok().map(BrokerId)),
        None => (
            "hw",
            result.run.at(at).cluster().controller.partition.leader,
        ),
    };
    let Some(broker) = broker else {
        return first_of([last(result, at, |k| {
            matches!(k, EventKind::PartitionChanged { .. })
        })]);
    };
    let about = offsets::Guess {
        what,
        broker,
        offset: guess,
    };
    let (guess, key) = (Offset(guess), Offset(key));
    // These fetch fields carry the follower's LEO and its next HW.
    let name = match name {
        "request.fetchOffset" => "leo",
        "response.highWatermark" => "hw",
        _ => name,
    };
    let cut = (name == "leo" && guess > key).then(|| offsets::cut_off(result, at, &about));
    let cut = cut.flatten().map(Reason::Message);
    if cut.is_none()
        && let Some(beyond) = offsets::beyond(result, at, &about)
    {
        return vec![Reason::Message(beyond)];
    }
    if name == "lso"
        && let Some(marker) = offsets::marker(result, at, &about)
    {
        return vec![Reason::Message(marker)];
    }
    // For a guess that is too high, explain what the record just below it is waiting for.
    let facts: &[Fact] = match name {
        _ if what == "consumer_end" => &[Fact::Committed],
        "lso" if leads(result, at, broker) => &[Fact::Visible],
        "hw" => &[Fact::Committed],
        _ => &[],
    };
    let below = guess.0.checked_sub(1).filter(|_| guess > key);
    let included = below.and_then(|below| record_at(result, Offset(below), at));
    if let Some(record) = included {
        let why = lacks(result, record, facts, at);
        if !why.is_empty() {
            let too_high = offsets::too_high(&about, record.record, Key::FeedbackTooHigh);
            return [Reason::Message(too_high)].into_iter().chain(why).collect();
        }
    }
    let events = match name {
        "leo" => leo(result, at, broker, guess, key),
        _ => hw(result, at, broker, guess, key),
    };
    let own = match name {
        "leo" if guess > key && cut.is_none() => offsets::elsewhere(result, at, &about),
        "hw" if guess > key => {
            included.map(|record| offsets::too_high(&about, record.record, Key::FeedbackNotLearned))
        }
        _ if guess > key => None,
        "leo" => offsets::left_out(result, at, &about, Key::FeedbackInLog),
        _ => offsets::left_out(result, at, &about, Key::FeedbackPassed),
    };
    let own = cut.or(own.map(Reason::Message));
    own.into_iter().chain(events).collect()
}

fn leads(result: &RunResult, at: Instant, broker: BrokerId) -> bool {
    let state = result.run.at(at);
    let broker = state.cluster().broker(broker);
    broker.is_some_and(|b| b.leader().is_some())
}

fn leo(result: &RunResult, at: Instant, of: BrokerId, guess: Offset, key: Offset) -> Vec<Reason> {
    let appended = |k: &EventKind| matches!(k, EventKind::Appended { broker, .. } if *broker == of);
    if guess < key {
        return first_of([
            last(result, at, |k| {
                matches!(k, EventKind::Appended { broker, batch, leo, .. }
                    if *broker == of && batch.base <= guess && guess < *leo)
            }),
            last(result, at, appended),
        ]);
    }
    first_of([
        last(
            result,
            at,
            |k| matches!(k, EventKind::Truncated { broker, to, .. } if *broker == of && *to == key),
        ),
        // The follower's fetch is waiting at the leader for enough data.
        last(result, at, |k| {
            matches!(k, EventKind::FetchParked { by: Node::Broker(by), offset, until, .. }
                if *by == of && *offset == key && *until > at.at)
        }),
        // Cite the follower's last append, or a later change to its network link, which may be why nothing more arrived.
        last(result, at, |k| {
            appended(k)
                || matches!(k, EventKind::LinkChanged { from: Node::Broker(from), .. } if *from == of)
        }),
        last(
            result,
            at,
            |k| matches!(k, EventKind::FetchServed { by: Node::Broker(by), .. } if *by == of),
        ),
        last(
            result,
            at,
            |k| matches!(k, EventKind::BecameFollower { broker, .. } if *broker == of),
        ),
        last(
            result,
            at,
            |k| matches!(k, EventKind::BecameLeader { broker, .. } if *broker == of),
        ),
    ])
}

fn hw(result: &RunResult, at: Instant, of: BrokerId, guess: Offset, key: Offset) -> Vec<Reason> {
    let moved = |k: &EventKind| matches!(k, EventKind::HwChanged { broker, .. } if *broker == of);
    if guess < key {
        return first_of([
            last(result, at, |k| {
                matches!(k, EventKind::HwChanged { broker, from, to, .. }
                    if *broker == of && *from <= guess && guess < *to)
            }),
            last(result, at, moved),
            last(
                result,
                at,
                |k| matches!(k, EventKind::BecameLeader { broker, .. } if *broker == of),
            ),
        ]);
    }
    if leads(result, at, of) {
        return first_of([
            last(
                result,
                at,
                |k| matches!(k, EventKind::HwHeld { broker, at, .. } if *broker == of && *at == key),
            ),
            last(
                result,
                at,
                |k| matches!(k, EventKind::HwChanged { broker, to, .. } if *broker == of && *to == key),
            ),
            last(
                result,
                at,
                |k| matches!(k, EventKind::Appended { broker, .. } if *broker == of),
            ),
            last(
                result,
                at,
                |k| matches!(k, EventKind::BecameLeader { broker, .. } if *broker == of),
            ),
        ]);
    }
    // The leader's HW may have reached the guess without the follower knowing.
    let passed = last(result, at, |k| {
        matches!(k, EventKind::HwChanged { broker, from, to, leads: true }
            if *broker != of && *from < guess && guess <= *to)
    });
    let mut reasons = first_of([passed]);
    reasons.extend(first_of([
        last(result, at, |k| {
            matches!(k, EventKind::FetchServed { by: Node::Broker(by), hw, error: None, .. }
                if *by == of && *hw == key)
        }),
        last(result, at, moved),
        last(
            result,
            at,
            |k| matches!(k, EventKind::BrokerStarted { broker, .. } if *broker == of),
        ),
        last(
            result,
            at,
            |k| matches!(k, EventKind::BecameFollower { broker, .. } if *broker == of),
        ),
    ]));
    reasons
}

/// Explains why `fact`, such as `committed`, is not true of a record at `at`.
pub fn fact(result: &RunResult, record: &RecordVerdict, fact: &str, at: Instant) -> Vec<Reason> {
    if let Some(message) = records::too_few_appends(record, fact) {
        return vec![Reason::Message(message), Reason::Record(record.record)];
    }
    let asked = match fact {
        "acknowledged" => Fact::Acknowledged,
        "committed" => Fact::Committed,
        "visible" => Fact::Visible,
        _ => return vec![Reason::Record(record.record)],
    };
    let why = lacks(result, record, &[asked, Fact::Committed], at);
    if why.is_empty() {
        return vec![Reason::Record(record.record)];
    }
    why
}

/// The event that made a fact of a record true.
pub fn event_of_fact(record: &RecordVerdict, fact: &str) -> Option<EventId> {
    let since = match fact {
        "acknowledged" => record.acknowledged,
        "committed" => record.committed,
        "visible" => record.visible,
        "lost" => record.lost,
        "refused" => record.refused.map(|(_, since)| since),
        "duplicated" => record.appended.last().map(|a| a.since),
        "unknown" => record.last_outcome.map(|(_, since)| since),
        _ => None,
    };
    since.map(|s| s.event)
}

/// Explains why the produce response for a record is not `pick`, the response that the reader chose.
pub fn produce_response(
    result: &RunResult,
    record: &RecordVerdict,
    answered: EventId,
    pick: &str,
) -> Vec<Reason> {
    let at = result.run.after(answered);
    let of = record.send;
    let found = |matches: &dyn Fn(&EventKind) -> bool| last(result, at, matches);
    let refused = found(&|k| matches!(k, EventKind::AppendRefused { send, .. } if *send == of));
    let completed =
        found(&|k| matches!(k, EventKind::ProduceCompleted { send, .. } if *send == of));
    let parked = found(&|k| matches!(k, EventKind::ProduceParked { send, .. } if *send == of));
    let mut appends = record
        .appended
        .iter()
        .rev()
        .map(|append| append.since.event);
    let appended = appends.find(|event| *event < answered);
    // Look at what the record was waiting for just before the response.
    let waited = completed.or(result.event(answered)).map(|event| Instant {
        at: event.at,
        position: event.sequence,
    });
    let held = |fact| waited.map_or_else(Vec::new, |at| lacks(result, record, &[fact], at));
    let own = answers::produce_response(result, record, answered, pick);
    let mut reasons: Vec<Reason> = own.map(Reason::Message).into_iter().collect();
    reasons.extend(match pick {
        // This error precedes the append, so an append rules it out.
        "NOT_ENOUGH_REPLICAS" => appended.map(Reason::Event).into_iter().collect(),
        "ok" if reasons.is_empty() => held(Fact::Acknowledged),
        _ => Vec::new(),
    });
    if reasons.len() < 2 {
        reasons.extend(first_of([refused, completed, parked]));
    }
    if reasons.is_empty() {
        reasons.push(Reason::Event(answered));
    }
    reasons
}

/// Explains why the response to a `consume` step is not `pick`, the response that the reader chose.
pub fn fetch_response(result: &RunResult, answered: &Event, pick: &str) -> Vec<Reason> {
    let own = answers::fetch_response(result, answered, pick);
    let own = own.map(Reason::Message).into_iter();
    own.chain([Reason::Event(answered.id)]).collect()
}

/// The last leader that started after a record was appended: its log is why the record is kept.
pub fn led_since(result: &RunResult, record: &RecordVerdict) -> Option<Reason> {
    let appended = record.appended.first()?.since.event;
    let end = result.run.end();
    let led = last(result, end, |k| matches!(k, EventKind::BecameLeader { .. }))?;
    (led.id > appended).then_some(Reason::Event(led.id))
}

/// Explains why the reader's choice `picked` is not the leader, and how `actual` became leader. `None` means "no leader".
pub fn leader(
    result: &RunResult,
    at: Instant,
    picked: Option<BrokerId>,
    actual: Option<BrokerId>,
) -> Vec<Reason> {
    let mut reasons = Vec::from_iter(brokers::leader(result, at, picked).map(Reason::Message));
    if let Some(picked) = picked {
        let state = result.run.at(at);
        let down = state.cluster().broker(picked).is_some_and(|b| !b.is_up());
        // Cite the event that ruled the picked broker out: it stopped, or it ended up in neither the ISR nor the ELR.
        reasons.extend(if down {
            first_of([last(
                result,
                at,
                |k| matches!(k, EventKind::BrokerStopped { broker, .. } if *broker == picked),
            )])
        } else {
            first_of([last(result, at, |k| {
                matches!(k, EventKind::PartitionChanged { before, after, .. }
                    if eligible(before, picked) && !eligible(after, picked))
            })])
        });
    }
    reasons.extend(first_of([
        last(result, at, |k| {
            matches!(k, EventKind::PartitionChanged { before, after, .. }
                if after.leader == actual && before.leader != after.leader)
        }),
        last(
            result,
            at,
            |k| matches!(k, EventKind::BecameLeader { broker, .. } if Some(*broker) == actual),
        ),
    ]));
    // One event can both remove the picked broker and elect the leader.
    reasons.dedup();
    reasons
}

/// Whether an election may choose a broker without being unclean.
fn eligible(partition: &PartitionState, broker: BrokerId) -> bool {
    partition.isr.contains(broker) || partition.elr.contains(broker)
}

pub fn wrong_duration(guess: Millis, actual: Millis) -> Reason {
    let key = if guess < actual {
        Key::FeedbackTooShort
    } else {
        Key::FeedbackTooLong
    };
    let slots = [
        (slot::what, Value::Millis(guess)),
        (slot::time, Value::Millis(actual)),
    ];
    Reason::Message(Message::new(key, slots))
}

/// Explains why the query `what`, an epoch or a metric, returns `actual` and not `guess`.
pub fn number(result: &RunResult, at: Instant, what: &str, guess: u64, actual: u64) -> Vec<Reason> {
    let own = brokers::number_too_high(result, at, what, guess, actual).map(Reason::Message);
    let changed = last(result, at, |k| {
        matches!(k, EventKind::PartitionChanged { .. })
    });
    let leads = last(result, at, |k| matches!(k, EventKind::BecameLeader { .. }));
    // The start of a leadership explains an epoch, but not a metric.
    let leads = leads.filter(|_| !what.starts_with("metric"));
    let mut both: Vec<_> = leads.into_iter().chain(changed).map(|e| e.id).collect();
    // Event ids are in order of time.
    both.sort_unstable();
    let events = both.into_iter().map(Reason::Event);
    own.into_iter().chain(events).collect()
}

/// Explains why broker `of` is, or is not, in the set that `what` names: `isr` or `elr`.
pub fn member(result: &RunResult, at: Instant, what: &str, of: BrokerId) -> Vec<Reason> {
    let own = brokers::member(result, at, what, of).map(Reason::Message);
    // A rule explains the leader and the ELR; a follower in the ISR also needs its history.
    let leads = result.run.at(at).cluster().controller.partition.leader == Some(of);
    if own.is_some() && (what == "elr" || leads) {
        return own.into_iter().collect();
    }
    own.into_iter()
        .chain(joined(result, at, what, of))
        .collect()
}

/// The latest event about a broker's membership of the ISR or ELR.
fn joined(result: &RunResult, at: Instant, what: &str, of: BrokerId) -> Vec<Reason> {
    let set = |state: &PartitionState| -> BrokerSet {
        if what == "elr" {
            state.elr.clone()
        } else {
            state.isr.clone()
        }
    };
    first_of([
        // The broker joined or left the set.
        last(result, at, |k| {
            matches!(k, EventKind::PartitionChanged { before, after, .. }
                if set(before).contains(of) != set(after).contains(of))
        }),
        // The leader recorded its position and when it last caught up.
        last(result, at, |k| {
            what == "isr"
                && matches!(k, EventKind::FollowerStateUpdated { follower, .. } if *follower == of)
        }),
        // The set changed without it.
        last(
            result,
            at,
            |k| matches!(k, EventKind::PartitionChanged { before, after, .. } if set(before) != set(after)),
        ),
        last(result, at, |k| {
            matches!(k, EventKind::PartitionChanged { .. })
        }),
        last(result, at, |k| matches!(k, EventKind::BecameLeader { .. })),
    ])
}
