//! Requests of producers, followers and clients to the broker.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{
    BrokerEpoch, BrokerId, LeaderEpoch, MessageId, Millis, Offset, SendId,
};
use highwater_core::kafka::message::{
    Body, FetchRequest, FetchResponse, ListOffsetsRequest, Node, ProduceRequest,
};
use highwater_core::kafka::record::Batch;
use highwater_core::kafka::settings::{Acks, Isolation};
use serde_json::{Map, Value, json};

use super::Runner;
use crate::conformance::case::{Fields, or_minus_one};
use crate::conformance::delayed_produce::name;
use crate::conformance::log::{records, stamp};

type Told<'a> = &'a mut Map<String, Value>;

fn isolation(op: &Fields) -> Result<Isolation, String> {
    let levels = [
        ("read_uncommitted", Isolation::ReadUncommitted),
        ("read_committed", Isolation::ReadCommitted),
    ];
    op.word_or_first("isolation", &levels)
}

/// The fields of a fetch response.
fn tell_fetch(response: &FetchResponse) -> Map<String, Value> {
    let records: u64 = response.batches.iter().map(|batch| batch.count).sum();
    let diverging = response.diverging.map(|answer| {
        json!({
            "epoch": or_minus_one(answer.epoch.map(|e| e.0.into())),
            "end_offset": or_minus_one(answer.end_offset.map(|o| o.0)),
        })
    });
    let told = json!({
        "error": name(response.error),
        "result": name(response.error),
        "records": records,
        "diverging": diverging,
        "response_hw": response.high_watermark.0,
        "response_lso": response.last_stable_offset.0,
    });
    told.as_object().cloned().unwrap_or_default()
}

impl Runner {
    pub(super) fn append(&mut self, op: &Fields, told: Told<'_>) -> Result<(), String> {
        let acks = match op.signed("acks")? {
            -1 => Acks::All,
            0 => Acks::None,
            1 => Acks::Leader,
            // The model's requests cannot hold another value.
            _ => {
                let error = KafkaError::InvalidRequiredAcks;
                told.insert("result".into(), json!(error.name()));
                return Ok(());
            }
        };
        let (count, payload) = records(op, self.next_record)?;
        self.next_record += count;
        let request = self.outbox.number();
        let produce = ProduceRequest {
            send: SendId(request.0),
            attempt: 1,
            acks,
            timeout: Millis(op.number_or("timeout_ms", 30_000)?),
            batch: Batch {
                base: Offset(0),
                count,
                epoch: LeaderEpoch(0),
                producer: stamp(op)?,
                payload,
            },
        };
        self.act(|broker, context, sink| broker.produce(context, request, &produce, sink));
        self.tell_append(told, produce.send);
        self.park(op, request, told);
        Ok(())
    }

    /// Reports the result of an append, from the broker's events.
    fn tell_append(&self, told: Told<'_>, call: SendId) {
        let mut say = |key: &str, value: Value| told.insert(key.to_string(), value);
        let mut batch = |base: Offset, end: Offset, duplicate: bool| {
            say("base_offset", json!(base.0));
            say("last_offset", json!(end.0.saturating_sub(1)));
            say("duplicate", json!(duplicate));
        };
        for event in &self.outbox.events {
            match event {
                EventKind::Appended {
                    batch: appended,
                    send: Some(send),
                    ..
                } if *send == call => batch(appended.base, appended.end(), false),
                EventKind::DuplicateRecognised {
                    send, base, end, ..
                } if *send == call => batch(*base, *end, true),
                _ => {}
            }
        }
        let result = self.outbox.events.iter().find_map(|event| match event {
            EventKind::AppendRefused { send, error, .. } if *send == call => Some(error.name()),
            EventKind::ProduceCompleted { send, result, .. } if *send == call => {
                Some(name(result.err()))
            }
            _ => None,
        });
        told.insert("result".into(), json!(result.unwrap_or("PENDING")));
    }

    /// Remembers a request that has no response yet.
    fn park(&mut self, op: &Fields, request: MessageId, told: Told<'_>) {
        if told.get("result") == Some(&json!("PENDING")) {
            let appended = ["last_offset", "duplicate"].into_iter();
            let appended =
                appended.filter_map(|key| Some((key.to_owned(), told.get(key)?.clone())));
            if let Ok(id) = op.text("id") {
                let parked = (id.to_owned(), appended.collect());
                self.parked.insert(request, parked);
            }
        }
    }

    pub(super) fn follower_fetch(&mut self, op: &Fields, told: Told<'_>) -> Result<(), String> {
        let from = BrokerId(op.small("from")?);
        let usual = super::usual_epoch(from);
        let broker_epoch = match op.get("broker_epoch") {
            None => Some(usual),
            Some(_) => op.maybe_number("broker_epoch")?.map(BrokerEpoch),
        };
        let fetch = FetchRequest {
            replica: Some(from),
            broker_epoch,
            last_fetched_epoch: op.maybe_small("last_fetched_epoch")?.map(LeaderEpoch),
            log_start: Offset(op.number_or("log_start", 0)?),
            client_metadata: false,
            isolation: Isolation::ReadUncommitted,
            ..self.fetch(op)?
        };
        self.send_fetch(op, Node::Broker(from), &fetch, told);
        Ok(())
    }

    pub(super) fn consume(&mut self, op: &Fields, told: Told<'_>) -> Result<(), String> {
        let fetch = FetchRequest {
            isolation: isolation(op)?,
            client_metadata: op.flag_or("client_metadata", false)?,
            ..self.fetch(op)?
        };
        self.send_fetch(op, Node::Consumer, &fetch, told);
        Ok(())
    }

    /// The fields that followers and consumers share.
    fn fetch(&self, op: &Fields) -> Result<FetchRequest, String> {
        Ok(FetchRequest {
            replica: None,
            broker_epoch: None,
            max_wait: Millis(op.number_or("max_wait_ms", 0)?),
            min_bytes: op.number_or("min_bytes", 1)?,
            max_bytes: self.settings.replica_fetch_max_bytes,
            isolation: Isolation::ReadUncommitted,
            current_leader_epoch: op.maybe_small("leader_epoch")?.map(LeaderEpoch),
            fetch_offset: Offset(op.number("offset")?),
            last_fetched_epoch: None,
            log_start: Offset(0),
            client_metadata: false,
        })
    }

    fn send_fetch(&mut self, op: &Fields, from: Node, fetch: &FetchRequest, told: Told<'_>) {
        let request = self.outbox.number();
        // The response has no LEO, so take it from the underlying read.
        let leo = self.act(|broker, context, _| broker.read(fetch, context).map(|read| read.leo));
        self.act(|broker, context, sink| broker.fetch(context, request, from, fetch, sink));
        match self.answer(request) {
            Some(Body::FetchResponse(response)) => told.extend(tell_fetch(response)),
            _ => {
                told.insert("result".into(), json!("PENDING"));
            }
        }
        told.remove("error");
        if let Ok(leo) = leo {
            told.insert("response_leo".into(), json!(leo.0));
        }
        self.park(op, request, told);
    }

    /// The response to a request, if it was sent in this step.
    fn answer(&self, request: MessageId) -> Option<&Body> {
        let messages = self.outbox.messages.iter();
        let mut answers = messages.filter(|(_, m)| m.reply_to == Some(request));
        answers.next().map(|(_, message)| &message.body)
    }

    /// The parked requests that completed in this step, by name.
    pub(super) fn completed(&mut self) -> Map<String, Value> {
        let mut completed = Map::new();
        for (request, (id, appended)) in self.parked.clone() {
            let told = match self.answer(request) {
                Some(Body::FetchResponse(response)) => {
                    let mut told = tell_fetch(response);
                    told.remove("result");
                    // The fetch was read again in this step, so it saw the current LEO.
                    told.insert("response_leo".into(), json!(self.broker.leo().0));
                    Value::Object(told)
                }
                Some(Body::ProduceResponse(response)) => {
                    let mut told = appended;
                    let base = response.result.ok().map(|base| base.0);
                    told.insert("error".into(), json!(name(response.result.err())));
                    told.insert("base_offset".into(), or_minus_one(base));
                    Value::Object(told)
                }
                _ => continue,
            };
            self.parked.remove(&request);
            completed.insert(id, told);
        }
        completed
    }

    pub(super) fn list_offset(&mut self, op: &Fields, told: Told<'_>) -> Result<(), String> {
        let asked = ListOffsetsRequest {
            // A replica's request has no isolation level.
            replica: op.get("isolation").is_none().then_some(BrokerId(0)),
            isolation: isolation(op)?,
            current_leader_epoch: op.maybe_small("leader_epoch")?.map(LeaderEpoch),
        };
        let latest = op.word("timestamp", &[("latest", true), ("earliest", false)])?;
        let answer: Result<Offset, KafkaError> = if latest {
            self.act(|broker, context, _| broker.latest_offset(&asked, context))
        } else {
            self.broker.earliest_offset(&asked)
        };
        told.insert("result".into(), json!(name(answer.err())));
        told.insert("offset".into(), or_minus_one(answer.ok().map(|o| o.0)));
        Ok(())
    }

    pub(super) fn end_offset_for_epoch(
        &mut self,
        op: &Fields,
        told: Told<'_>,
    ) -> Result<(), String> {
        let current = op.maybe_small("leader_epoch")?.map(LeaderEpoch);
        let asked = op.maybe_small("epoch")?.map(LeaderEpoch);
        let only_leader = op.flag_or("only_leader", true)?;
        let answer = self.broker.epoch_end(asked, current, only_leader);
        told.insert("result".into(), json!(name(answer.err())));
        let answer = answer.ok();
        let epoch = answer.and_then(|a| a.epoch).map(|e| e.0.into());
        told.insert("epoch".into(), or_minus_one(epoch));
        let end = answer.and_then(|a| a.end_offset).map(|o| o.0);
        told.insert("end_offset".into(), or_minus_one(end));
        Ok(())
    }
}
