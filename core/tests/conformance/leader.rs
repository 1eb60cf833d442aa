//! Kind `leader`: one broker with its log, role and metadata.

mod requests;
mod tell;

use std::collections::BTreeMap;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::context::Context;
use highwater_core::kafka::epoch_cache::EpochCache;
use highwater_core::kafka::ids::{
    BrokerEpoch, BrokerId, LeaderEpoch, MessageId, MetadataOffset, Millis, Offset, PartitionEpoch,
};
use highwater_core::kafka::log::{Appended, Log};
use highwater_core::kafka::message::{
    AlterPartitionRequest, AlterPartitionResponse, Body, BrokerImage, MetadataImage,
};
use highwater_core::kafka::metrics::IsrMetrics;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::roles::HwTruncation;
use highwater_core::kafka::settings::Settings;
use highwater_core::kafka::sink::{Task, Timer};
use serde_json::{Map, Value, json};

use crate::conformance::case::Fields;
use crate::conformance::delayed_produce;
use crate::conformance::outbox::Outbox;
use crate::conformance::partition;
use crate::conformance::properties;
use crate::conformance::{Answer, Machine};

/// The broker and the case's progress.
pub struct Runner {
    settings: Settings,
    now: Millis,
    broker: Broker,
    outbox: Outbox,
    metrics: IsrMetrics,
    /// The number of the next record.
    next_record: u64,
    /// The parked requests, each with its name and the result of its append.
    parked: BTreeMap<MessageId, (String, Map<String, Value>)>,
    /// The AlterPartition requests so far.
    proposals: BTreeMap<MessageId, AlterPartitionRequest>,
}

/// A broker's default epoch.
fn usual_epoch(broker: BrokerId) -> BrokerEpoch {
    BrokerEpoch(u64::from(broker.0) + 1_000)
}

fn image(broker: BrokerId) -> BrokerImage {
    BrokerImage {
        id: broker,
        epoch: usual_epoch(broker),
        fenced: false,
        in_controlled_shutdown: false,
    }
}

/// A broker with `log` (single-record batches, written as [epoch, count]) on its disk, which has no
/// role yet.
pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    let config = given.object_or_empty("config")?;
    config.only(&["replica_lag_time_max_ms", "min_insync_replicas"])?;
    let local = BrokerId(given.small_or("local", 101)?);
    let mut broker = Broker::new(local, usual_epoch(local));
    let mut batches: Vec<Batch> = Vec::new();
    for (epoch, count) in given.epochs("log")? {
        for _ in 0..count {
            let base = batches.last().map_or(Offset(0), Batch::end);
            batches.push(Batch {
                base,
                count: 1,
                epoch,
                producer: None,
                payload: Payload::Records { first: base.0 + 1 },
            });
        }
    }
    let next_record = batches.len() as u64 + 1;
    let epochs = EpochCache::from_entries(batches.iter().map(|b| (b.epoch, b.base)));
    let checkpointed = Offset(given.number_or("checkpoint_hw", 0)?);
    broker.log = Log::load(batches, epochs, checkpointed);
    broker.metadata = MetadataImage {
        offset: MetadataOffset(1),
        brokers: vec![image(local)],
        min_insync_replicas: config.small_or("min_insync_replicas", 1)?,
        ..MetadataImage::default()
    };
    Ok(Box::new(Runner {
        settings: Settings {
            replica_lag_time_max: Millis(config.number_or("replica_lag_time_max_ms", 30_000)?),
            ..Settings::default()
        },
        now: Millis(given.number_or("t0", 1_000_000)?),
        broker,
        outbox: Outbox::default(),
        metrics: IsrMetrics::default(),
        next_record,
        parked: BTreeMap::new(),
        proposals: BTreeMap::new(),
    }))
}

impl Machine for Runner {
    fn cluster(&self) -> Option<Cluster> {
        let partition = self.broker.metadata.partition.clone();
        Some(properties::cluster(
            &self.settings,
            partition,
            vec![self.broker.clone()],
        ))
    }

    fn apply(&mut self, op: &Fields) -> Answer {
        self.outbox.clear();
        let mut told = Map::new();
        match op.op() {
            "append" => self.append(op, &mut told)?,
            "fetch" => self.follower_fetch(op, &mut told)?,
            "consume" => self.consume(op, &mut told)?,
            "list_offset" => self.list_offset(op, &mut told)?,
            "end_offset_for_epoch" => self.end_offset_for_epoch(op, &mut told)?,
            "make_leader" | "make_follower" => self.apply_metadata(op, &mut told)?,
            "append_raw" => self.append_raw(op)?,
            "alter_ok" | "alter_fail" => self.answer_proposal(op)?,
            "broker" => self.change_broker(op)?,
            "sleep" => self.sleep(op)?,
            "shrink" => {
                self.act(|broker, context, sink| broker.maybe_shrink_isr(context, sink));
            }
            "delete_records" | "set_hw" | "truncate_fully" => self.on_log(op, &mut told)?,
            other => return Err(format!("no such operation: {other}")),
        }
        for (id, message) in &self.outbox.messages {
            if let Body::AlterPartitionRequest(request) = &message.body {
                self.proposals.insert(*id, request.clone());
            }
        }
        for event in &self.outbox.events {
            self.metrics.note(event);
        }
        told.insert("completed".into(), self.completed().into());
        self.tell(&mut told);
        Ok(told)
    }
}

impl Runner {
    /// Runs a transition of the broker.
    fn act<R>(&mut self, act: impl FnOnce(&mut Broker, &Context<'_>, &mut Outbox) -> R) -> R {
        let context = Context {
            settings: &self.settings,
            now: self.now,
        };
        act(&mut self.broker, &context, &mut self.outbox)
    }

    /// The broker's entry in the metadata, which is added if missing.
    fn known(&mut self, broker: BrokerId) -> &mut BrokerImage {
        let brokers = &mut self.broker.metadata.brokers;
        let place = match brokers.iter().position(|b| b.id == broker) {
            Some(place) => place,
            None => {
                brokers.push(image(broker));
                brokers.len() - 1
            }
        };
        &mut brokers[place]
    }

    fn apply_metadata(&mut self, op: &Fields, told: &mut Map<String, Value>) -> Result<(), String> {
        let leads = op.op() == "make_leader";
        let leader = if leads {
            Some(self.broker.id)
        } else {
            op.maybe_small("leader")?.map(BrokerId)
        };
        let state = PartitionState {
            replicas: partition::brokers(op, "replicas")?,
            isr: partition::broker_set(op, "isr")?,
            leader,
            leader_epoch: LeaderEpoch(op.small("leader_epoch")?),
            partition_epoch: PartitionEpoch(op.small("partition_epoch")?),
            ..PartitionState::default()
        };
        for &replica in state.replicas.iter().chain(&leader) {
            self.known(replica);
        }
        let (key, new) = self.act(|broker, context, sink| {
            if leads {
                ("new_leader", broker.make_leader(context, &state, sink))
            } else {
                (
                    "new_leader_epoch",
                    broker.make_follower(context, &state, HwTruncation::Due, sink),
                )
            }
        });
        told.insert(key.into(), json!(new));
        Ok(())
    }

    /// Appends batches directly to the log.
    fn append_raw(&mut self, op: &Fields) -> Result<(), String> {
        let epoch = LeaderEpoch(op.small("epoch")?);
        for _ in 0..op.number("n")? {
            let first = self.next_record;
            self.next_record += 1;
            let payload = Payload::Records { first };
            match self.broker.log.append_leader(1, epoch, None, payload) {
                Ok(Appended::Batch(_)) => {}
                other => return Err(format!("not appended: {other:?}")),
            }
        }
        Ok(())
    }

    /// Delivers the controller's response to the pending AlterPartition.
    fn answer_proposal(&mut self, op: &Fields) -> Result<(), String> {
        let outstanding = self.broker.alter_partition_in_flight;
        let id = outstanding.ok_or("no AlterPartition is outstanding")?;
        let request = self.proposals.get(&id).ok_or("it was never sent")?;
        let error = match op.op() {
            "alter_fail" => delayed_produce::error(op, "error")?,
            _ => None,
        };
        let partition_epoch = match error {
            None => PartitionEpoch(op.small("partition_epoch")?),
            Some(_) => request.partition_epoch,
        };
        let response = AlterPartitionResponse {
            error,
            leader: Some(request.broker),
            leader_epoch: request.leader_epoch,
            partition_epoch,
            isr: request.isr.iter().map(|(member, _)| *member).collect(),
            recovery: request.recovery,
        };
        self.act(|broker, context, sink| {
            broker.alter_partition_answered(context, id, Some(&response), sink)
        });
        Ok(())
    }

    /// Changes a broker in the leader's metadata, leaving the partition as it is.
    fn change_broker(&mut self, op: &Fields) -> Result<(), String> {
        let id = BrokerId(op.small("id")?);
        self.known(id);
        let mut image = self.broker.metadata.clone();
        image.offset = MetadataOffset(image.offset.0 + 1);
        for broker in image.brokers.iter_mut().filter(|b| b.id == id) {
            broker.fenced = op.flag_or("fenced", broker.fenced)?;
            broker.in_controlled_shutdown =
                op.flag_or("shutting_down", broker.in_controlled_shutdown)?;
            broker.epoch = BrokerEpoch(op.number_or("alive_epoch", broker.epoch.0)?);
        }
        self.act(|broker, context, sink| broker.apply_metadata(context, &image, sink));
        Ok(())
    }

    /// Advances time, which may expire parked requests. The ISR check is a separate operation.
    fn sleep(&mut self, op: &Fields) -> Result<(), String> {
        let until = self.now.plus(Millis(op.number("ms")?));
        while let Some((at, timer)) = self.outbox.due(until) {
            self.now = at.max(self.now);
            self.act(|broker, context, sink| match timer {
                Timer::ProduceExpires { request, .. } => {
                    broker.produce_expires(request, context, sink)
                }
                Timer::FetchExpires { request, .. } => broker.fetch_expires(request, context, sink),
                Timer::Process {
                    task: Task::AlterPartition,
                    ..
                } => broker.retry_alter_partition(sink),
                _ => {}
            });
        }
        self.now = until;
        Ok(())
    }

    /// Runs an operation on the log alone, bypassing the partition.
    fn on_log(&mut self, op: &Fields, told: &mut Map<String, Value>) -> Result<(), String> {
        let offset = Offset(op.number("offset")?);
        let log = &mut self.broker.log;
        let result = match op.op() {
            "delete_records" => log.delete_records(offset),
            "set_hw" => {
                log.set_hw(offset);
                Ok(())
            }
            _ => {
                log.truncate_fully(offset);
                Ok(())
            }
        };
        told.insert("result".into(), json!(delayed_produce::name(result.err())));
        Ok(())
    }
}
