//! Evaluates queries such as `hw of 2`, `isr` and `count of lost`.

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Isolation;
use highwater_core::scenario::{names, time};
use highwater_core::sim::impact::Outage;
use highwater_core::sim::replay;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{Instant, RecordVerdict, State, latest_at_leader};
use highwater_lab::session::RunResult;

use super::mismatch::Mismatch;
use super::value::Value;
use super::{anchor, fetch, operator};

/// Evaluates a query at an instant of a run.
pub fn value(result: &RunResult, when: Instant, what: &str) -> Result<Value, Mismatch> {
    let unknown = || {
        Mismatch::new(
            what,
            "a query such as `hw of 2`, `isr` or `count of lost` (see lessons/README.md)",
        )
    };
    let (key, of) = match what.split_once(" of ") {
        Some((key, of)) => (key.trim(), of.trim()),
        None => (what.trim(), ""),
    };
    if let Some(name) = what.strip_prefix("setting ") {
        let name = name.trim();
        let found = names::get(&result.run.scenario.settings, name);
        return found
            .map(|value| match time::read(&value) {
                Some(at) if name.ends_with(".ms") || name.ends_with("latency") => Value::Millis(at),
                _ => Value::Word(value),
            })
            .ok_or_else(|| Mismatch::new(name, "the name of a setting"));
    }
    if let Some(both) = what.strip_prefix("time from ") {
        let (from, to) = both.split_once(" to ").ok_or_else(unknown)?;
        let (from, to) = (anchor::instant(result, from)?, anchor::instant(result, to)?);
        if to < from {
            return Err(Mismatch::new(both, "the earlier instant first"));
        }
        return Ok(Value::Millis(to.at.since(from.at)));
    }
    match key {
        "reply" => {
            let reply = fetch::answered(result, of).and_then(fetch::reply);
            return reply
                .map(|word| Value::Word(word.to_owned()))
                .ok_or_else(|| Mismatch::new(of, "a `consume` step"));
        }
        "describe" => return operator::described(result, when, of).ok_or_else(unknown),
        "time" => return Ok(Value::Millis(anchor::instant(result, of)?.at)),
        "outcome" | "offset" => return of_record(result, key, of),
        "restarted" | "truncated" => return Ok(affected_brokers(result, when, key)),
        "count" | "size" => {
            return match value(result, when, of)? {
                Value::Records(records) => Ok(Value::Number(records.len() as u64)),
                Value::Brokers(brokers) => Ok(Value::Number(brokers.len() as u64)),
                _ => Err(unknown()),
            };
        }
        "unavailable" => return Ok(Value::Word(unavailable(result).to_owned())),
        "downtime" => {
            let total = outages(result, when).map(|(_, length)| length.0).sum();
            return Ok(Value::Millis(Millis(total)));
        }
        "writes_stopped" => {
            let stop = result.answer().writes.longest_outage;
            return stop
                .map_or(Some(Millis(0)), |stop| stop.duration())
                .map(Value::Millis)
                .ok_or_else(|| Mismatch::new(what, "a run in which writes resume"));
        }
        "longest_ack" => {
            let wait = result
                .impact
                .longest_ack()
                .and_then(|(_, wait)| wait.duration());
            return wait
                .map(Value::Millis)
                .ok_or_else(|| Mismatch::new(what, "a run in which every write gets a result"));
        }
        "records" => return Ok(Value::Number(result.verdict.records.len() as u64)),
        _ => {}
    }
    if key.starts_with("request.") || key.starts_with("response.") {
        return fetch::field(result, when, key, of).ok_or_else(unknown);
    }
    if let Some(name) = key.strip_prefix("metric ") {
        return operator::metric(result, when, name, of).ok_or_else(unknown);
    }
    if let Some(word) = key.strip_prefix("logged ") {
        return operator::logged(result, when, word, of).ok_or_else(unknown);
    }
    if let Some(records) = with_fact(result, when, key) {
        return Ok(Value::Records(records));
    }
    of_state(&result.run.at(when), key, of).ok_or_else(unknown)
}

/// The outages that stopped writes before an instant, each with its length up to that instant.
pub fn outages(result: &RunResult, when: Instant) -> impl Iterator<Item = (&Outage, Millis)> {
    let outages = result.impact.outages.iter();
    outages
        .filter(move |outage| outage.stops_writes && outage.wait.start < when.at)
        .map(move |outage| {
            let end = outage.wait.end.map_or(when.at, |end| end.min(when.at));
            (outage, end.since(outage.wait.start))
        })
}

/// The brokers that were `restarted` or `truncated` so far.
fn affected_brokers(result: &RunResult, when: Instant, key: &str) -> Value {
    let past = result
        .run
        .events
        .iter()
        .take(result.run.events_before(when));
    let brokers = past.filter_map(|event| match (key, &event.kind) {
        ("restarted", EventKind::BrokerStarted { broker, .. }) => Some(*broker),
        (
            "truncated",
            EventKind::Truncated {
                broker, from, to, ..
            },
        ) if to < from => Some(*broker),
        _ => None,
    });
    Value::Brokers(brokers.collect())
}

fn of_record(result: &RunResult, key: &str, name: &str) -> Result<Value, Mismatch> {
    let record = anchor::record(result, name)?;
    if key == "offset" {
        let append = record.appended.last();
        let append = append.ok_or_else(|| Mismatch::new(name, "a record that is appended"))?;
        return Ok(Value::Number(append.offset.0));
    }
    let (outcome, _) = record
        .last_outcome
        .ok_or_else(|| Mismatch::new(name, "a record with an outcome"))?;
    Ok(Value::Word(outcome_word(outcome).to_owned()))
}

/// The name of a produce outcome in claims.
pub fn outcome_word(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok(_) => "ok",
        Outcome::Refused(error) => error.name(),
        Outcome::NoAnswer | Outcome::ResponseLost => "no answer",
        Outcome::ConnectionClosed => "connection closed",
        Outcome::LeaderDown => "leader down",
        Outcome::NoLeader => "no leader",
        Outcome::NoAnswerExpected => "no answer expected",
    }
}

/// The outcomes that are not Kafka errors.
pub const OUTCOMES: [&str; 6] = [
    "ok",
    "no answer",
    "connection closed",
    "leader down",
    "no leader",
    "no answer expected",
];

fn unavailable(result: &RunResult) -> &'static str {
    match result.verdict.unavailable {
        None => "no",
        Some(Unavailable::NoLeader { .. }) => "no leader",
        Some(Unavailable::LeaderDown(_)) => "leader down",
        Some(Unavailable::LeaderUnresponsive(_)) => "leader unresponsive",
        Some(Unavailable::BelowMinIsr { .. }) => "below min isr",
    }
}

/// Whether a record has reached the state `fact`, one of [`FACTS`], by the time `when`. `unknown` and `kept` describe the end of
/// the run and ignore `when`. `refused`, `lost` and `duplicated` must also still hold at the end.
pub fn has_fact(record: &RecordVerdict, fact: &str, when: Millis) -> bool {
    let by =
        |since: Option<highwater_core::sim::verdict::Since>| since.is_some_and(|s| s.at <= when);
    match fact {
        "acknowledged" => by(record.acknowledged),
        "committed" => by(record.committed),
        "visible" => by(record.visible),
        "lost" => by(record.lost),
        "refused" => by(record.refused.map(|(_, since)| since)),
        "duplicated" => record.duplicated && by(record.appended.last().map(|copy| copy.since)),
        "unknown" => record.unknown,
        "kept" => record.in_final_log,
        _ => false,
    }
}

/// The facts that a record can have.
pub const FACTS: [&str; 8] = [
    "acknowledged",
    "committed",
    "visible",
    "lost",
    "refused",
    "duplicated",
    "unknown",
    "kept",
];

/// The records that have all the facts of a list such as `acknowledged and lost`.
fn with_fact(result: &RunResult, when: Instant, facts: &str) -> Option<Vec<u64>> {
    let facts = || facts.split(" and ");
    let records = result
        .verdict
        .records
        .iter()
        .filter(|record| facts().all(|fact| has_fact(record, fact, when.at)));
    facts()
        .all(|fact| FACTS.contains(&fact))
        .then(|| records.map(|record| record.record).collect())
}

fn of_state(state: &State, key: &str, of: &str) -> Option<Value> {
    let cluster = state.cluster();
    let partition = &cluster.controller.partition;
    if of.is_empty() {
        return Some(match key {
            "isr" => Value::Brokers(partition.isr.clone()),
            "elr" => Value::Brokers(partition.elr.clone()),
            "last_known_elr" => Value::Brokers(partition.last_known_elr.iter().copied().collect()),
            "maximal_isr" => {
                let leader = cluster.broker(partition.leader?)?.leader()?;
                let pending = leader.pending.as_ref().map(|p| p.isr.clone());
                Value::Brokers(leader.committed_isr.union(&pending.unwrap_or_default()))
            }
            "leader" => Value::Broker(partition.leader),
            "leader_epoch" => Value::Number(u64::from(partition.leader_epoch.0)),
            "partition_epoch" => Value::Number(u64::from(partition.partition_epoch.0)),
            "effective_min_isr" => Value::Number(u64::from(cluster.controller.effective_min_isr())),
            "running" => Value::Brokers(
                cluster
                    .brokers
                    .iter()
                    .filter(|b| b.is_up())
                    .map(|b| b.id)
                    .collect(),
            ),
            "fenced" => {
                let registered = cluster.controller.brokers.iter();
                Value::Brokers(
                    registered
                        .filter(|(_, r)| r.fenced)
                        .map(|(id, _)| *id)
                        .collect(),
                )
            }
            "consumer_end" => match latest_at_leader(&state.simulation, Isolation::ReadUncommitted)
            {
                Some(Ok(offset)) => Value::Number(offset.0),
                Some(Err(error)) => Value::Word(error.name().to_owned()),
                None => Value::Word("no leader".to_owned()),
            },
            _ => return None,
        });
    }
    let broker = cluster.broker(BrokerId(of.parse().ok()?))?;
    Some(match key {
        "hw" => Value::Number(broker.hw().0),
        "leo" => Value::Number(broker.leo().0),
        "lso" => Value::Number(broker.log.lso().0),
        "epoch_cache" => {
            let entries = broker.log.epochs().entries().iter();
            word_list(entries.map(|(epoch, start)| format!("{epoch}@{start}")))
        }
        "log" => {
            let log = replay::observe(&state.simulation).logs.remove(&broker.id);
            word_list(log.into_iter().flatten().map(|entry| match entry.record {
                Some(number) => format!("m{number}"),
                None => "marker".to_owned(),
            }))
        }
        _ => return None,
    })
}

/// Joins words with spaces. An empty list is `none`.
fn word_list(words: impl Iterator<Item = String>) -> Value {
    let joined = words.reduce(|list, word| list + " " + &word);
    Value::Word(joined.unwrap_or_else(|| "none".to_owned()))
}
