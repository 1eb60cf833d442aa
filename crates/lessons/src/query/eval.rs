//! Evaluates queries such as `hw of 2`, `isr` and `count of lost`.

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Isolation;
use highwater_core::scenario::{names, time};
use highwater_core::sim::impact::Outage;
use highwater_core::sim::replay;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{Instant, State, latest_at_leader};
use highwater_lab::session::RunResult;

use super::fact::Fact;
use super::mismatch::Mismatch;
use super::syntax::{ClusterValue, Quantity, Query, ReplicaValue, RunValue, invalid};
use super::value::Value;
use super::{anchor, fetch, operator};

/// Evaluates a query at an instant of a run.
pub fn value(result: &RunResult, when: Instant, query: &Query) -> Result<Value, Mismatch> {
    let found = match query.quantity() {
        Quantity::Replica(value, id) => replica_value(&result.run.at(when), *value, *id),
        Quantity::Cluster(value) => cluster_value(&result.run.at(when), *value),
        Quantity::Records(facts) => Some(records_with(result, when, facts)),
        Quantity::Count(set) => {
            let set = value(result, when, set)?;
            matches!(set, Value::Records(_) | Value::Brokers(_)).then(|| Value::Number(set.count()))
        }
        Quantity::FetchField(direction, name, node) => {
            fetch::field(result, when, *direction, name, *node)
        }
        Quantity::Outcome(name) => {
            let last = anchor::record(result, name)?.last_outcome;
            let (outcome, _) =
                last.ok_or_else(|| Mismatch::new(name, "a record with an outcome"))?;
            Some(Value::Word(outcome_word(outcome).to_owned()))
        }
        Quantity::Metric(name, node) => operator::metric(result, when, name, *node),
        Quantity::Run(value) => return run_value(result, when, value, query.text()),
    };
    found.ok_or_else(|| invalid(query.text()))
}

fn run_value(
    result: &RunResult,
    when: Instant,
    value: &RunValue,
    text: &str,
) -> Result<Value, Mismatch> {
    match value {
        RunValue::Setting(name) => names::get(&result.run.scenario.settings, name)
            .map(|value| match time::read(&value) {
                Some(at) if name.ends_with(".ms") || name.ends_with("latency") => Value::Millis(at),
                _ => Value::Word(value),
            })
            .ok_or_else(|| Mismatch::new(name, "the name of a setting")),
        RunValue::Time(instant) => Ok(Value::Millis(anchor::instant(result, instant)?.at)),
        RunValue::TimeBetween(first, second) => {
            let from = anchor::instant(result, first)?;
            let to = anchor::instant(result, second)?;
            if to < from {
                return Err(Mismatch::new(
                    format!("{first} to {second}"),
                    "the earlier instant first",
                ));
            }
            Ok(Value::Millis(to.at.since(from.at)))
        }
        RunValue::Reply(step) => fetch::answered(result, step)
            .and_then(fetch::reply)
            .map(|word| Value::Word(word.to_owned()))
            .ok_or_else(|| Mismatch::new(step, "a `consume` step")),
        RunValue::Offset(name) => anchor::record(result, name)?
            .appended
            .last()
            .map(|append| Value::Number(append.offset.0))
            .ok_or_else(|| Mismatch::new(name, "a record that is appended")),
        RunValue::Describe(field) => {
            operator::described(result, when, field).ok_or_else(|| invalid(text))
        }
        RunValue::Logged(word, node) => {
            operator::logged(result, when, word, *node).ok_or_else(|| invalid(text))
        }
        RunValue::Restarted => Ok(affected_brokers(result, when, |kind| match kind {
            EventKind::BrokerStarted { broker, .. } => Some(*broker),
            _ => None,
        })),
        RunValue::Truncated => Ok(affected_brokers(result, when, |kind| match kind {
            EventKind::Truncated {
                broker, from, to, ..
            } if to < from => Some(*broker),
            _ => None,
        })),
        RunValue::Unavailable => Ok(Value::Word(unavailable(result).to_owned())),
        RunValue::Downtime => {
            let total = outages(result, when).map(|(_, length)| length.0).sum();
            Ok(Value::Millis(Millis(total)))
        }
        RunValue::WritesStopped => result
            .answer()
            .writes
            .longest_outage
            .map_or(Some(Millis(0)), |outage| outage.duration())
            .map(Value::Millis)
            .ok_or_else(|| Mismatch::new(text, "a run in which writes resume")),
        RunValue::LongestAck => result
            .impact
            .longest_ack()
            .and_then(|(_, wait)| wait.duration())
            .map(Value::Millis)
            .ok_or_else(|| Mismatch::new(text, "a run in which every write gets a result")),
        RunValue::RecordCount => Ok(Value::Number(result.verdict.records.len() as u64)),
    }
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

/// The brokers that `broker_of` finds in the events so far.
fn affected_brokers(
    result: &RunResult,
    when: Instant,
    broker_of: fn(&EventKind) -> Option<BrokerId>,
) -> Value {
    let past = result.run.events[..result.run.events_before(when)].iter();
    Value::Brokers(past.filter_map(|event| broker_of(&event.kind)).collect())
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

/// The records that have all of `facts`.
pub fn records_with(result: &RunResult, when: Instant, facts: &[Fact]) -> Value {
    let records = result.verdict.records.iter();
    let matching = records.filter(|record| facts.iter().all(|fact| fact.holds(record, when.at)));
    Value::Records(matching.map(|record| record.record).collect())
}

fn cluster_value(state: &State, value: ClusterValue) -> Option<Value> {
    let cluster = state.cluster();
    let partition = &cluster.controller.partition;
    Some(match value {
        ClusterValue::Isr => Value::Brokers(partition.isr.clone()),
        ClusterValue::Elr => Value::Brokers(partition.elr.clone()),
        ClusterValue::LastKnownElr => {
            Value::Brokers(partition.last_known_elr.iter().copied().collect())
        }
        ClusterValue::MaximalIsr => {
            let leader = cluster.broker(partition.leader?)?.leader()?;
            let pending = leader.pending.as_ref().map(|p| p.isr.clone());
            Value::Brokers(leader.committed_isr.union(&pending.unwrap_or_default()))
        }
        ClusterValue::Leader => Value::Broker(partition.leader),
        ClusterValue::LeaderEpoch => Value::Number(u64::from(partition.leader_epoch.0)),
        ClusterValue::PartitionEpoch => Value::Number(u64::from(partition.partition_epoch.0)),
        ClusterValue::EffectiveMinIsr => {
            Value::Number(u64::from(cluster.controller.effective_min_isr()))
        }
        ClusterValue::Running => Value::Brokers(
            cluster
                .brokers
                .iter()
                .filter(|b| b.is_up())
                .map(|b| b.id)
                .collect(),
        ),
        ClusterValue::Fenced => {
            let registered = cluster.controller.brokers.iter();
            Value::Brokers(
                registered
                    .filter(|(_, r)| r.fenced)
                    .map(|(id, _)| *id)
                    .collect(),
            )
        }
        ClusterValue::ConsumerEnd => {
            match latest_at_leader(&state.simulation, Isolation::ReadUncommitted) {
                Some(Ok(offset)) => Value::Number(offset.0),
                Some(Err(error)) => Value::Word(error.name().to_owned()),
                None => Value::Word("no leader".to_owned()),
            }
        }
    })
}

fn replica_value(state: &State, value: ReplicaValue, id: BrokerId) -> Option<Value> {
    let broker = state.cluster().broker(id)?;
    Some(match value {
        ReplicaValue::Hw => Value::Number(broker.hw().0),
        ReplicaValue::Leo => Value::Number(broker.leo().0),
        ReplicaValue::Lso => Value::Number(broker.log.lso().0),
        ReplicaValue::EpochCache => {
            let entries = broker.log.epochs().entries().iter();
            word_list(entries.map(|(epoch, start)| format!("{epoch}@{start}")))
        }
        ReplicaValue::Log => {
            let log = replay::observe(&state.simulation).logs.remove(&broker.id);
            word_list(log.into_iter().flatten().map(|entry| match entry.record {
                Some(number) => format!("m{number}"),
                None => "marker".to_owned(),
            }))
        }
    })
}

/// Joins words with spaces. An empty list is `none`.
fn word_list(words: impl Iterator<Item = String>) -> Value {
    let joined = words.reduce(|list, word| list + " " + &word);
    Value::Word(joined.unwrap_or_else(|| "none".to_owned()))
}
