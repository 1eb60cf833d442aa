//! Parses the JSON values that all recordings of real clusters share: brokers, offsets, logs and
//! cluster states.

use std::collections::BTreeMap;

use super::{Ack, End, LogEntry, Observation, PartitionRecord};
use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionEpoch};
use crate::kafka::partition::Recovery;
use crate::scenario::error::Expected;
use crate::scenario::form::OFFSET_MAX;
use crate::scenario::json_item::{Item, JsonError, Read};
use crate::scenario::lists::{read_broker, read_number};
use crate::scenario::names::INT_MAX;

pub(super) fn broker(item: &Item<'_>) -> Read<BrokerId> {
    item.int().map(BrokerId)
}

/// Reads a leader's broker id. Returns `None` for -1, which means no leader.
fn leader(item: &Item<'_>) -> Read<Option<BrokerId>> {
    if item.value.as_i64() == Some(-1) {
        return Ok(None);
    }
    broker(item).map(Some)
}

/// Reads distinct broker ids, keeping their order.
fn brokers(item: &Item<'_>) -> Read<Vec<BrokerId>> {
    let mut list = Vec::new();
    for member in item.list()? {
        let id = broker(&member)?;
        if list.contains(&id) {
            return Err(member.error(Expected::Once));
        }
        list.push(id);
    }
    Ok(list)
}

pub(super) fn broker_set(item: &Item<'_>) -> Read<BrokerSet> {
    Ok(brokers(item)?.into_iter().collect())
}

pub(super) fn offset(item: &Item<'_>) -> Read<Offset> {
    item.number(OFFSET_MAX).map(Offset)
}

/// Reads the name of an error. `NONE` is no error.
pub(super) fn error_name(item: &Item<'_>) -> Read<Option<KafkaError>> {
    match item.text()? {
        "NONE" => Ok(None),
        name => match KafkaError::from_name(name) {
            Some(error) => Ok(Some(error)),
            None => Err(item.error(Expected::Json("the name of a Kafka error"))),
        },
    }
}

fn recovery(item: &Item<'_>) -> Read<Recovery> {
    match item.text()? {
        "RECOVERED" => Ok(Recovery::Recovered),
        "RECOVERING" => Ok(Recovery::Recovering),
        _ => Err(item.error(Expected::OneOf(&["RECOVERED", "RECOVERING"]))),
    }
}

pub(super) fn partition_record(item: &Item<'_>) -> Read<PartitionRecord> {
    item.allow_only(&[
        "record",
        "leader",
        "leader_epoch",
        "partition_epoch",
        "isr",
        "elr",
        "last_known_elr",
        "recovery",
    ])?;
    Ok(PartitionRecord {
        kind: item.required_field("record")?.text()?.to_owned(),
        leader: leader(&item.required_field("leader")?)?,
        leader_epoch: LeaderEpoch(item.required_field("leader_epoch")?.int()?),
        partition_epoch: PartitionEpoch(item.required_field("partition_epoch")?.int()?),
        isr: broker_set(&item.required_field("isr")?)?,
        elr: broker_set(&item.required_field("elr")?)?,
        last_known_elr: brokers(&item.required_field("last_known_elr")?)?,
        recovery: recovery(&item.required_field("recovery")?)?,
    })
}

/// Reads a whole state, or the changes since the previous one. `null` counts as missing.
pub(super) fn observation(item: &Item<'_>) -> Read<Observation> {
    item.allow_only(&[
        "leader",
        "leader_epoch",
        "partition_epoch",
        "isr",
        "elr",
        "last_known_elr",
        "recovery",
        "leo",
        "hw",
        "epochs",
        "logs",
        "fenced",
        "running",
        "consumer_end",
        "read_committed_end",
        "acks",
        "consumed",
    ])?;

    Ok(Observation {
        leader: optional(item, "leader", leader)?,
        leader_epoch: optional(item, "leader_epoch", |it| it.int())?.map(LeaderEpoch),
        partition_epoch: optional(item, "partition_epoch", |it| it.int())?.map(PartitionEpoch),
        isr: optional(item, "isr", broker_set)?,
        elr: optional(item, "elr", broker_set)?,
        last_known_elr: optional(item, "last_known_elr", brokers)?,
        recovery: optional(item, "recovery", recovery)?,
        leo: by_broker(item, "leo", offset)?,
        hw: by_broker(item, "hw", offset)?,
        epochs: by_broker(item, "epochs", epochs)?,
        logs: by_broker(item, "logs", entries)?,
        fenced: optional(item, "fenced", broker_set)?,
        running: optional(item, "running", broker_set)?,
        consumer_end: optional(item, "consumer_end", end)?,
        read_committed_end: optional(item, "read_committed_end", end)?,
        consumed: optional(item, "consumed", entries)?,
        acks: match item.field("acks") {
            Some(acks) => acks
                .entries()?
                .iter()
                .map(|(name, answer)| Ok(((*name).to_owned(), ack(answer)?)))
                .collect::<Read<_>>()?,
            None => BTreeMap::new(),
        },
    })
}

/// Reads the field `name`, unless it is missing or `null`.
fn optional<T>(
    item: &Item<'_>,
    name: &str,
    read: impl FnOnce(&Item<'_>) -> Read<T>,
) -> Read<Option<T>> {
    let given = item.field(name).filter(|item| !item.value.is_null());
    given.map(|item| read(&item)).transpose()
}

/// Reads the field `name` as an object whose keys are broker ids. A missing field is empty.
fn by_broker<T>(
    item: &Item<'_>,
    name: &str,
    read: impl Fn(&Item<'_>) -> Read<T>,
) -> Read<BTreeMap<BrokerId, T>> {
    let Some(item) = item.field(name) else {
        return Ok(BTreeMap::new());
    };
    let mut map = BTreeMap::new();
    for (key, value) in item.entries()? {
        let broker = read_broker(key).ok_or_else(|| JsonError {
            found: key.to_owned(),
            ..value.error(Expected::BrokerId)
        })?;
        map.insert(broker, read(&value)?);
    }
    Ok(map)
}

fn epochs(item: &Item<'_>) -> Read<Vec<(LeaderEpoch, Offset)>> {
    let entry = |item: &Item<'_>| match item.list()?.as_slice() {
        [epoch, start] => Ok((LeaderEpoch(epoch.int()?), offset(start)?)),
        _ => Err(item.error(Expected::Json("a pair of epoch and start offset"))),
    };
    item.list()?.iter().map(entry).collect()
}

/// Reads a list of log entries. Each is a record name such as `m1`, or `marker`, with an optional
/// `@epoch`.
pub(super) fn entries(item: &Item<'_>) -> Read<Vec<LogEntry>> {
    item.list()?.iter().map(entry).collect()
}

fn entry(item: &Item<'_>) -> Read<LogEntry> {
    let text = item.text()?;
    let invalid = || item.error(Expected::Json("a record such as m1@0 or marker@0"));
    let (value, epoch) = match text.split_once('@') {
        Some((value, epoch)) => (value, Some(epoch)),
        None => (text, None),
    };

    let epoch = match epoch {
        Some(epoch) => {
            let number = read_number(epoch).filter(|n| *n <= INT_MAX);
            let number = number.and_then(|n| u32::try_from(n).ok());
            Some(LeaderEpoch(number.ok_or_else(invalid)?))
        }
        None => None,
    };

    let record = match value {
        "marker" => None,
        value => Some(
            value
                .strip_prefix('m')
                .and_then(read_number)
                .ok_or_else(invalid)?,
        ),
    };
    Ok(LogEntry { record, epoch })
}

fn end(item: &Item<'_>) -> Read<End> {
    match item.value.as_str() {
        None => offset(item).map(End::At),
        Some("no leader") => Ok(End::NoLeader),
        Some("no answer") => Ok(End::NoAnswer),
        Some(_) => match error_name(item)? {
            Some(error) => Ok(End::Error(error)),
            None => Err(item.error(Expected::Json(
                "an offset, an error, `no leader` or `no answer`",
            ))),
        },
    }
}

fn ack(item: &Item<'_>) -> Read<Ack> {
    let text = item.text()?;
    if let Some(base) = text.strip_prefix("NONE@") {
        let base = read_number(base).filter(|n| *n <= OFFSET_MAX);
        let expected = Expected::Json("a base offset after NONE@");
        return base
            .map(|n| Ack::Success(Offset(n)))
            .ok_or_else(|| item.error(expected));
    }

    Ok(match text {
        "pending" => Ack::Pending,
        "no answer expected" => Ack::NoneExpected,
        "connection closed" => Ack::ConnectionClosed,
        "no answer" => Ack::NoAnswer,
        "no leader" => Ack::NoLeader,
        _ => match error_name(item)? {
            Some(error) => Ack::Error(error),
            None => return Err(item.error(Expected::Json("NONE@ with the base offset"))),
        },
    })
}
