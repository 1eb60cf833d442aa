//! Converts the notation's steps to actions.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset};
use highwater_core::kafka::settings::{Acks, Isolation};
use highwater_core::scenario::{Action, ConfigChange, ElectionKind, Produce, When};
use serde_json::{Value, json};

use super::{Writer, broker, words};

/// Actions, each with its own time if it has one.
pub(super) type Actions = Vec<(Option<When>, Action)>;

/// The duration and the interval of the writes during a follower's pause, in ms.
const WRITES: (u64, u64) = (60_000, 1_000);

/// The generated id of a produce call.
fn produce_name(number: u32) -> String {
    format!("p{number}")
}

impl Writer {
    pub(super) fn actions(&mut self, raw: &Value) -> Result<Actions, String> {
        let word = super::text(raw, "do")?;
        let word = words::usual(&word, raw);
        if word == "check" {
            return Ok(self.check(raw));
        }
        words::check(word, raw.as_object().into_iter().flat_map(|o| o.keys()))?;
        let mut actions = self.plain(word, raw)?;
        // An expected error, such as a timeout, may take time.
        if let (true, Some(call)) = (expects_error(raw), &self.last_call) {
            actions.push((None, Action::AwaitAck(call.clone())));
        }
        actions.extend(waits(raw).map(|wait| (None, wait)));
        Ok(actions)
    }

    /// A check. It waits for an expected response, and takes the expected leader as the current one
    /// if that is unknown.
    fn check(&mut self, raw: &Value) -> Actions {
        if let Ok(leader) = broker(&raw["leader"], &self.brokers) {
            self.leader = Some(leader);
        }
        let answer = raw["ack"].as_str().filter(|ack| *ack != "pending");
        match (answer, raw.get("t"), self.last_call.clone()) {
            (Some(_), None, Some(call)) => {
                vec![(None, Action::AwaitAck(call)), (None, Action::Check)]
            }
            _ => vec![(None, Action::Check)],
        }
    }

    fn plain(&mut self, word: &str, raw: &Value) -> Result<Actions, String> {
        let one = |action| Ok(vec![(None, action)]);
        let id = |key: &str| broker(&raw[key], &self.brokers);
        match word {
            "produce" | "txn_produce" | "retry" => self.produce(word, raw),
            "loop" => self.repeat(raw),
            "advance_ms" => self.advance(raw),
            "pause_fetch" if raw.get("with_writes").is_some() => self.pause_with_writes(raw),
            "follower_fetch" | "zombie_fetch" => one(Action::Fetch {
                broker: id("broker")?,
                rounds: raw["times"].as_u64().unwrap_or(1) as u32,
                lose_response: raw["deliver_response"] == false,
            }),
            "pause_fetch" => one(Action::PauseFetch(id("broker")?)),
            "resume_fetch" => one(Action::ResumeFetch(id("broker")?)),
            "catch_up" | "start_follow" => one(Action::CatchUp(id("broker")?)),
            "fetch_delay" => one(Action::SlowFetch {
                broker: id("broker")?,
                delay: millis(raw, "ms")?,
            }),
            "set_fetch_rate" => {
                let broker = id("broker")?;
                let rate = number(raw, "records_per_s")?.max(1);
                Ok(vec![
                    (
                        None,
                        Action::LimitFetch {
                            broker,
                            records: Some(1),
                        },
                    ),
                    (
                        Some(When::After(Millis(0))),
                        Action::SlowFetch {
                            broker,
                            delay: Millis(1_000 / rate),
                        },
                    ),
                ])
            }
            "drop_next_response" => {
                self.lose_next_response = true;
                Ok(Vec::new())
            }
            "isr_shrink" => one(Action::ProposeIsr(self.set(&raw["to"])?)),
            "await_isr" => one(Action::AwaitIsr(self.set(&raw["to"])?)),
            "await_ack" => one(Action::AwaitAck(super::text(raw, "id")?)),
            "await_unfenced" => one(Action::AwaitUnfenced(id("broker")?)),
            "isr_check" => match raw.get("broker") {
                Some(_) => one(Action::IsrCheck(id("broker")?)),
                None => one(Action::IsrCheck(self.leader()?)),
            },
            "wait" => one(Action::Wait(millis(raw, "ms")?)),
            "set_config" => config_changes(&raw["set"]),
            "elect" => self.elect(raw),
            "consumer_fetch" | "consume" | "list_offset_latest" | "end_offset_for_epoch" => {
                one(self.query(word, raw)?)
            }
            "txn_begin" => one(Action::TransactionBegin),
            "txn_end" => one(Action::TransactionEnd {
                commit: raw["commit"] != false,
            }),
            _ => self.fault(word, raw),
        }
    }

    pub(super) fn leader(&self) -> Result<BrokerId, String> {
        self.leader
            .ok_or_else(|| "the script does not tell who leads".to_owned())
    }

    fn set(&self, value: &Value) -> Result<BrokerSet, String> {
        let list = value.as_array().ok_or("no list of brokers")?;
        list.iter().map(|b| broker(b, &self.brokers)).collect()
    }

    fn elect(&mut self, raw: &Value) -> Result<Actions, String> {
        let kind = match (raw.get("winner"), raw["type"].as_str()) {
            (Some(winner), kind) => {
                let winner = broker(winner, &self.brokers)?;
                self.leader = Some(winner);
                let mut actions = vec![(None, Action::Elect(ElectionKind::Named(winner)))];
                if kind != Some("clean") {
                    // Forces the winner, with an unclean election if it is not eligible and there
                    // is no leader.
                    let unclean = Action::Elect(ElectionKind::Unclean);
                    actions.push((Some(When::After(Millis(0))), unclean));
                }
                return Ok(actions);
            }
            (None, Some("preferred")) => ElectionKind::Preferred,
            (None, Some("unclean")) => ElectionKind::Unclean,
            _ => return Err("neither winner nor type".into()),
        };
        Ok(vec![(None, Action::Elect(kind))])
    }

    fn query(&self, word: &str, raw: &Value) -> Result<Action, String> {
        let isolation = if raw["read_committed"] == true {
            Isolation::ReadCommitted
        } else {
            Isolation::ReadUncommitted
        };
        let whom = ["from_replica", "from_broker", "broker"]
            .into_iter()
            .find_map(|k| raw.get(k));
        let from = whom.map(|b| broker(b, &self.brokers)).transpose()?;
        let epoch = raw
            .get("epoch")
            .or(raw.get("leader_epoch"))
            .and_then(Value::as_u64);
        let epoch = epoch.map(|e| LeaderEpoch(e as u32));
        Ok(match word {
            "list_offset_latest" => Action::ListOffset { isolation },
            "end_offset_for_epoch" => Action::EpochEnd {
                epoch: epoch.ok_or("no epoch")?,
                broker: from,
            },
            _ => Action::Consume {
                offset: Offset(number(raw, "offset")?),
                from,
                leader_epoch: epoch,
                isolation,
            },
        })
    }

    fn produce(&mut self, word: &str, raw: &Value) -> Result<Actions, String> {
        self.calls += 1;
        let name = raw["id"]
            .as_str()
            .map_or_else(|| produce_name(self.calls), str::to_owned);
        let retry_of = match (word, raw["of"].as_str().or(raw["retry_of"].as_str())) {
            (_, Some(call)) => Some(call.to_owned()),
            ("retry", None) => Some(self.last_call.clone().ok_or("nothing to retry")?),
            _ => None,
        };
        let again = retry_of.as_ref().and_then(|call| self.call(call)).cloned();
        if let Some(first) = &again {
            let same_producer = raw
                .get("producer")
                .is_none_or(|name| name.as_str() == first.producer.as_deref());
            if !same_producer
                || raw
                    .get("n")
                    .is_some_and(|n| n.as_u64() != Some(first.records))
            {
                return Err(
                    "a batch is sent again unchanged: the same records of the same producer".into(),
                );
            }
        }
        let acks = match &raw["acks"] {
            Value::Null => again
                .as_ref()
                .and_then(|call| call.acks)
                .unwrap_or(self.settings.acks),
            Value::String(word) if word == "all" || word == "-1" => Acks::All,
            other => match other.to_string().trim_matches('"') {
                "1" => Acks::Leader,
                "0" => Acks::None,
                _ => return Err(format!("unknown acks {other}")),
            },
        };
        let producer = match raw["producer"].as_str() {
            Some(name) => Some(name.to_owned()),
            None => self.idempotent.then(|| "idempotent".to_owned()),
        };
        let call = Produce {
            records: match &again {
                Some(call) => call.records,
                None => raw["n"].as_u64().unwrap_or(1),
            },
            acks: Some(acks),
            to: raw
                .get("to_broker")
                .map(|b| broker(b, &self.brokers))
                .transpose()?,
            timeout: raw["timeout_ms"].as_u64().map(Millis),
            id: Some(name.clone()),
            producer,
            sequence: raw["seq"].as_u64().map(|s| s as u32),
            retry_of,
            lose_request: false,
            lose_response: core::mem::take(&mut self.lose_next_response)
                || raw["drop_response"] == true,
            transactional: word == "txn_produce",
        };
        self.last_call = Some(name);
        Ok(vec![(None, Action::Produce(call))])
    }

    fn call(&self, name: &str) -> Option<&Produce> {
        self.steps.iter().find_map(|step| match &step.action {
            Action::Produce(call) if call.id.as_deref() == Some(name) => Some(call),
            _ => None,
        })
    }

    /// `count` produce calls of one record each, `every` ms apart.
    fn writes(&mut self, count: u64, every: u64, acks: &str) -> Result<Actions, String> {
        let mut actions = Vec::new();
        for _ in 0..count {
            let call = self.produce("produce", &json!({"n": 1, "acks": acks}))?;
            let timed = |(_, action)| (Some(When::After(Millis(every))), action);
            actions.extend(call.into_iter().map(timed));
        }
        Ok(actions)
    }

    fn advance(&mut self, raw: &Value) -> Result<Actions, String> {
        let time = number(raw, "ms")?;
        match raw["writes"].as_str() {
            Some(words) => {
                let acks = words
                    .split(&[' ', ','][..])
                    .find_map(|w| w.strip_prefix("acks="));
                self.writes(time / 100, 100, acks.unwrap_or("all"))
            }
            None => Ok(vec![(None, Action::Wait(Millis(time)))]),
        }
    }

    fn pause_with_writes(&mut self, raw: &Value) -> Result<Actions, String> {
        let mut actions = vec![(
            None,
            Action::PauseFetch(broker(&raw["broker"], &self.brokers)?),
        )];
        if raw["with_writes"] == true {
            actions.extend(self.writes(WRITES.0 / WRITES.1, WRITES.1, "1")?)
        } else {
            actions.push((None, Action::Wait(Millis(WRITES.0))))
        }
        Ok(actions)
    }

    /// Repeats a loop's body. Its first step waits for the interval, and the others follow at once.
    fn repeat(&mut self, raw: &Value) -> Result<Actions, String> {
        let (every, long) = (number(raw, "every_ms")?.max(1), number(raw, "for_ms")?);
        let body: Vec<Value> = raw["body"]
            .as_array()
            .ok_or("no body")?
            .iter()
            .map(body_step)
            .collect::<Result<_, _>>()?;
        let mut actions = Vec::new();
        for _ in 0..long / every {
            for (place, step) in body.iter().enumerate() {
                let wait = if place == 0 { every } else { 0 };
                let when = Some(When::After(Millis(wait)));
                actions.extend(
                    self.actions(step)?
                        .into_iter()
                        .map(|(_, action)| (when, action)),
                );
            }
        }
        Ok(actions)
    }
}

/// Converts a short form such as `produce 1 acks=1` to a step.
fn body_step(step: &Value) -> Result<Value, String> {
    let Some(text) = step.as_str() else {
        return Ok(step.clone());
    };
    let mut words = text.split_whitespace();
    let word = words.next().ok_or("an empty step")?;
    let mut positions = match word {
        "produce" => vec!["n"],
        _ => vec!["broker", "times"],
    }
    .into_iter();
    let mut raw = json!({ "do": word });
    for word in words {
        let (key, value) = match word.split_once('=') {
            Some(pair) => pair,
            None => (positions.next().ok_or("too many words")?, word),
        };
        raw[key] = match value.parse::<u64>() {
            Ok(number) if key != "acks" => number.into(),
            _ => value.into(),
        };
    }
    Ok(raw)
}

/// Whether an untimed produce call is expected to fail with a Kafka error in some run, and to get a
/// response in all.
fn expects_error(raw: &Value) -> bool {
    let of_runs: Vec<&Value> = match &raw["expect"] {
        Value::Object(each) => each.values().collect(),
        one => vec![one],
    };
    let is_error = |word: &&Value| word.as_str().and_then(KafkaError::from_name).is_some();
    matches!(
        raw["do"].as_str(),
        Some("produce" | "txn_produce" | "retry")
    ) && raw.get("t").is_none()
        && of_runs.iter().any(is_error)
        && of_runs.iter().all(|word| **word != "pending")
}

/// The wait that an expectation with a deadline needs.
fn waits(raw: &Value) -> Option<Action> {
    let keys = raw.as_object().into_iter().flatten();
    let mut within =
        keys.filter(|(key, _)| key.starts_with("expect") && key.ends_with("within_ms"));
    within
        .next()
        .and_then(|(_, ms)| ms.as_u64())
        .map(|ms| Action::Wait(Millis(ms)))
}

pub(super) fn number(raw: &Value, key: &str) -> Result<u64, String> {
    raw[key]
        .as_u64()
        .ok_or_else(|| format!("no number under {key}"))
}

fn millis(raw: &Value, key: &str) -> Result<Millis, String> {
    number(raw, key).map(Millis)
}

fn config_changes(set: &Value) -> Result<Actions, String> {
    let mut actions = Vec::new();
    for (name, value) in set.as_object().ok_or("nothing to set")? {
        let text = value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned);
        let change = match name.as_str() {
            "min.insync.replicas" | "min_isr" => {
                ConfigChange::MinInsyncReplicas(text.parse().map_err(|e| format!("{name}: {e}"))?)
            }
            "unclean.leader.election.enable" | "unclean" => ConfigChange::UncleanLeaderElection(
                text.parse().map_err(|e| format!("{name}: {e}"))?,
            ),
            other => return Err(format!("unknown config {other}")),
        };
        actions.push((None, Action::SetConfig(change)));
    }
    Ok(actions)
}
