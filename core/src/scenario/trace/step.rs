//! Converts the steps of a recording to scenario actions.

use crate::kafka::ids::{BrokerId, LeaderEpoch, Millis, Offset};
use crate::kafka::settings::{Acks, Isolation};
use crate::scenario::convert;

use super::super::error::Expected;
use super::super::form::{Kind, OFFSET_MAX, Value};
use super::super::json_item::{Item, JsonError, Read};
use super::super::names::{INT_MAX, find as find_setting};
use super::super::time;
use super::super::value::{Action, ConfigChange, ElectionKind, Produce};
use super::super::verbs::{MAX_RECORDS, MAX_ROUNDS};
use super::super::words::nearest;
use super::values::{broker, broker_set, entries, error_name, observation, offset};
use super::{StepResult, TraceStep};

/// A kind of step, with the keys that it accepts besides [`EVERY_STEP`].
struct Shape {
    word: &'static str,
    keys: &'static [&'static str],
}

macro_rules! shapes {
    ($($word:literal: $($key:literal)*;)*) => {
        &[$(Shape { word: $word, keys: &[$($key),*] },)*]
    };
}

static SHAPES: &[Shape] = shapes! {
    "produce": "n" "acks" "id" "to_broker" "timeout_ms" "producer" "seq" "retry_of" "drop_response" "drop_request";
    "follower_fetch": "broker" "times" "deliver_response" "times_possible";
    "pause_fetch": "broker";
    "resume_fetch": "broker";
    "catch_up": "broker";
    "stop_clean": "broker";
    "kill": "broker";
    "power_loss": "broker" "keep_leo";
    "fence": "broker";
    "start": "broker" "wait";
    "isolate": "broker";
    "heal": "broker";
    "cut_controller": "broker";
    "heal_controller": "broker";
    "kill_controller":;
    "start_controller":;
    "delay_alter_partition": "broker";
    "release_alter_partition": "broker";
    "isr_shrink": "to";
    "await_isr": "to";
    "await_ack": "id";
    "await_unfenced": "broker";
    "elect": "type" "winner";
    "set_config": "set";
    "wait": "ms";
    "check":;
    "consume": "offset" "from_broker" "leader_epoch" "read_committed";
    "list_offset_latest": "read_committed";
    "end_offset_for_epoch": "epoch" "broker";
    "txn_begin": "txn";
    "txn_produce": "n" "txn";
    "txn_end": "commit" "txn";
};

const EVERY_STEP: &[&str] = &["step", "do", "t_ms", "observed", "varies", "result"];

/// Parses one step of a recording from its JSON object.
pub(super) fn read_step(item: &Item<'_>) -> Read<TraceStep> {
    let what = item.required_field("do")?;
    let word = what.text()?;
    let words = || SHAPES.iter().map(|s| s.word);
    let shape = SHAPES
        .iter()
        .find(|s| s.word == word)
        .ok_or_else(|| JsonError {
            instead: nearest(word, words()).map(str::to_owned),
            ..what.error(Expected::Words(words().collect()))
        })?;
    item.allow_only(&[EVERY_STEP, shape.keys].concat())?;

    let mut varies = Vec::new();
    for name in item.optional_list("varies")? {
        varies.push(name.text()?.to_owned());
    }
    if let Some(observed) = item.field("observed") {
        varies.extend(not_recorded(&observed)?);
    }

    Ok(TraceStep {
        index: item.required_field("step")?.number(INT_MAX)?,
        word: word.to_owned(),
        actions: actions(item, word)?,
        at: match item.field("t_ms") {
            Some(at) => Millis(at.number(OFFSET_MAX)?),
            None => Millis(0),
        },
        observed: match item.field("observed") {
            Some(observed) => observation(&observed)?,
            None => super::Observation::default(),
        },
        varies,
        result: item.field("result").map(|r| result(&r, word)).transpose()?,
        rounds_possible: maybe_rounds(item, "times_possible")?,
    })
}

/// Lists the names of the observed values that are `null`, which means unknown from this step on.
/// For example, before Kafka 3.0 the ISR is not recorded while there is no leader.
fn not_recorded(observed: &Item<'_>) -> Read<Vec<String>> {
    let entries = observed.entries()?.into_iter();
    let names = entries.filter(|(_, item)| item.value.is_null());
    Ok(names.map(|(name, _)| name.to_owned()).collect())
}

fn saturating_u32(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn flag(item: &Item<'_>, name: &str, default: bool) -> Read<bool> {
    match item.field(name) {
        Some(item) => item.boolean(),
        None => Ok(default),
    }
}

fn millis(item: &Item<'_>) -> Read<Millis> {
    item.number(time::LONGEST.0).map(Millis)
}

fn isolation(item: &Item<'_>) -> Read<Isolation> {
    if flag(item, "read_committed", false)? {
        Ok(Isolation::ReadCommitted)
    } else {
        Ok(Isolation::ReadUncommitted)
    }
}

fn maybe_int(item: &Item<'_>, name: &str) -> Read<Option<u32>> {
    item.field(name).map(|item| item.int()).transpose()
}

fn maybe_broker(item: &Item<'_>, name: &str) -> Read<Option<BrokerId>> {
    Ok(maybe_int(item, name)?.map(BrokerId))
}

fn maybe_rounds(item: &Item<'_>, name: &str) -> Read<Option<u32>> {
    let rounds = item.field(name).map(|item| item.number(MAX_ROUNDS));
    Ok(rounds.transpose()?.map(saturating_u32))
}

fn actions(item: &Item<'_>, word: &str) -> Read<Vec<Action>> {
    if word == "set_config" {
        return config_changes(&item.required_field("set")?);
    }
    action(item, word).map(|action| vec![action])
}

fn action(item: &Item<'_>, word: &str) -> Read<Action> {
    let broker = || broker(&item.required_field("broker")?);
    Ok(match word {
        "produce" => Action::Produce(produce(item)?),
        "txn_produce" => Action::Produce(Produce {
            records: records(item)?,
            acks: Some(Acks::All),
            transactional: true,
            ..Produce::default()
        }),
        "follower_fetch" => Action::Fetch {
            broker: broker()?,
            rounds: maybe_rounds(item, "times")?.unwrap_or(1),
            lose_response: !flag(item, "deliver_response", true)?,
        },
        "pause_fetch" => Action::PauseFetch(broker()?),
        "resume_fetch" => Action::ResumeFetch(broker()?),
        "catch_up" => Action::CatchUp(broker()?),
        "stop_clean" => Action::Stop(broker()?),
        "kill" => Action::Kill(broker()?),
        "power_loss" => Action::PowerLoss {
            broker: broker()?,
            keep: offset(&item.required_field("keep_leo")?)?,
        },
        // A recorded `fence` step does not force fencing. It waits for the broker's session to
        // expire.
        "fence" => Action::AwaitFenced(broker()?),
        "start" => Action::Start {
            broker: broker()?,
            clean: None,
            wait: flag(item, "wait", true)?,
        },
        "isolate" => Action::Isolate(broker()?),
        "heal" => Action::Heal(broker()?),
        "cut_controller" => Action::CutController(broker()?),
        "heal_controller" => Action::HealController(broker()?),
        "kill_controller" => Action::KillController,
        "start_controller" => Action::StartController,
        "delay_alter_partition" => Action::HoldAlterPartition(broker()?),
        "release_alter_partition" => Action::ReleaseAlterPartition(broker()?),
        "isr_shrink" | "await_isr" => Action::AwaitIsr(broker_set(&item.required_field("to")?)?),
        "await_ack" => Action::AwaitAck(item.required_field("id")?.text()?.to_owned()),
        "await_unfenced" => Action::AwaitUnfenced(broker()?),
        "elect" => Action::Elect(election(item)?),
        "wait" => Action::Wait(millis(&item.required_field("ms")?)?),
        "consume" => Action::Consume {
            offset: offset(&item.required_field("offset")?)?,
            from: maybe_broker(item, "from_broker")?,
            leader_epoch: maybe_int(item, "leader_epoch")?.map(LeaderEpoch),
            isolation: isolation(item)?,
        },
        "list_offset_latest" => Action::ListOffset {
            isolation: isolation(item)?,
        },
        "end_offset_for_epoch" => Action::EpochEnd {
            epoch: LeaderEpoch(item.required_field("epoch")?.int()?),
            broker: maybe_broker(item, "broker")?,
        },
        "txn_begin" => Action::TransactionBegin,
        "txn_end" => Action::TransactionEnd {
            commit: item.required_field("commit")?.boolean()?,
        },
        // The step must be `check`: every other kind of step in `SHAPES` is matched above.
        _ => Action::Check,
    })
}

fn records(item: &Item<'_>) -> Read<u64> {
    match item.field("n") {
        Some(count) => match count.value(Kind::Number(1, MAX_RECORDS))? {
            Value::Number(count) => Ok(count),
            _ => Ok(1),
        },
        None => Ok(1),
    }
}

fn produce(item: &Item<'_>) -> Read<Produce> {
    let name = |key: &str| -> Read<Option<String>> {
        let item = item.field(key);
        item.map(|item| item.text().map(str::to_owned)).transpose()
    };
    let acks = match item.field("acks") {
        Some(acks) => convert::acks(&acks.value(Kind::Acks)?.print()),
        None => None,
    };

    Ok(Produce {
        records: records(item)?,
        acks,
        to: maybe_broker(item, "to_broker")?,
        timeout: item.field("timeout_ms").map(|ms| millis(&ms)).transpose()?,
        id: name("id")?,
        producer: name("producer")?,
        sequence: maybe_int(item, "seq")?,
        retry_of: name("retry_of")?,
        lose_request: flag(item, "drop_request", false)?,
        lose_response: flag(item, "drop_response", false)?,
        transactional: false,
    })
}

fn election(item: &Item<'_>) -> Read<ElectionKind> {
    if let Some(winner) = maybe_broker(item, "winner")? {
        return Ok(ElectionKind::Named(winner));
    }
    let kind = item.required_field("type")?;
    match kind.text()? {
        "preferred" => Ok(ElectionKind::Preferred),
        "unclean" => Ok(ElectionKind::Unclean),
        _ => Err(kind.error(Expected::OneOf(&["preferred", "unclean"]))),
    }
}

fn config_changes(item: &Item<'_>) -> Read<Vec<Action>> {
    let mut changes = Vec::new();
    for (name, value) in item.entries()? {
        let change = match find_setting(name).map(|setting| setting.name) {
            Some("min.insync.replicas") => match value.value(Kind::Number(1, INT_MAX))? {
                Value::Number(min) => ConfigChange::MinInsyncReplicas(saturating_u32(min)),
                _ => continue,
            },
            Some("unclean.leader.election.enable") => match value.value(Kind::Bool)? {
                Value::Bool(on) => ConfigChange::UncleanLeaderElection(on),
                _ => continue,
            },
            _ => {
                let known = &["min.insync.replicas", "unclean.leader.election.enable"];
                return Err(JsonError {
                    found: name.to_owned(),
                    ..value.error(Expected::OneOf(known))
                });
            }
        };
        changes.push(Action::SetConfig(change));
    }

    if changes.is_empty() {
        return Err(item.error(Expected::Json("an object with the config that changes")));
    }
    Ok(changes)
}

/// Reads an optional number. Returns `None` if it is absent or -1, Kafka's value for unknown.
fn optional_number(item: Option<Item<'_>>) -> Read<Option<u64>> {
    match item {
        Some(item) if item.value.as_i64() == Some(-1) => Ok(None),
        Some(item) => item.number(OFFSET_MAX).map(Some),
        None => Ok(None),
    }
}

fn result(item: &Item<'_>, word: &str) -> Read<StepResult> {
    if item.value.as_str() == Some("no broker") {
        return Ok(StepResult::NoBroker);
    }
    if item.value.is_string() {
        return error_name(item).map(StepResult::Done);
    }

    let error = error_name(&item.required_field("error")?)?;
    let epoch = |item: &Item<'_>| -> Read<Option<LeaderEpoch>> {
        Ok(optional_number(item.field("epoch"))?.map(|epoch| LeaderEpoch(saturating_u32(epoch))))
    };
    let offset =
        |name: &str| -> Read<Option<Offset>> { Ok(optional_number(item.field(name))?.map(Offset)) };

    match word {
        "txn_produce" => {
            item.allow_only(&["error", "base_offset"])?;
            Ok(StepResult::Produced {
                error,
                base_offset: offset("base_offset")?,
            })
        }
        "consume" => {
            item.allow_only(&["error", "hw", "lso", "aborted", "values"])?;
            Ok(StepResult::Consumed {
                error,
                hw: offset("hw")?,
                lso: offset("lso")?,
                aborted: optional_number(item.field("aborted"))?.unwrap_or(0),
                values: match item.field("values") {
                    Some(values) => entries(&values)?,
                    None => Vec::new(),
                },
            })
        }
        "list_offset_latest" => {
            item.allow_only(&["error", "offset", "epoch"])?;
            Ok(StepResult::Listed {
                error,
                offset: offset("offset")?,
                epoch: epoch(item)?,
            })
        }
        "end_offset_for_epoch" => {
            item.allow_only(&["error", "epoch", "end_offset"])?;
            let end_offset = offset("end_offset")?;
            Ok(StepResult::EpochEnd {
                error,
                epoch: epoch(item)?,
                end_offset,
            })
        }
        _ => Err(item.error(Expected::Json("the name of a Kafka error"))),
    }
}
