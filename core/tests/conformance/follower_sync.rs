//! Kind `follower_sync`: a follower reconciles its log with the leader's, round by round.

mod rounds;

use highwater_core::kafka::broker::{Broker, Role};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::epoch_cache::EpochCache;
use highwater_core::kafka::follower::Phase;
use highwater_core::kafka::ids::{
    BrokerEpoch, BrokerId, LeaderEpoch, Millis, Offset, PartitionEpoch,
};
use highwater_core::kafka::leader::{FollowerState, Leader};
use highwater_core::kafka::log::Log;
use highwater_core::kafka::partition::{PartitionState, Recovery};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::settings::Settings;
use serde_json::{Map, Value, json};

use crate::conformance::case::{Fields, or_minus_one};
use crate::conformance::outbox::Outbox;
use crate::conformance::properties;
use crate::conformance::{Answer, Machine};

const LEADER: BrokerId = BrokerId(1);
const FOLLOWER: BrokerId = BrokerId(2);

/// The two brokers, and a tally of the follower's actions.
pub struct Runner {
    settings: Settings,
    now: Millis,
    leader: Broker,
    follower: Broker,
    outbox: Outbox,
    batches_per_fetch: usize,
    /// The case's initial fetch offset, until it has been used. A real follower starts at its LEO.
    fetch_offset: Option<Offset>,
    truncations: Vec<Offset>,
    append_count: u64,
}

/// Reads a batch from its base and last offsets.
fn batch(value: &Value) -> Result<Batch, String> {
    let fields = Fields::of(value)?;
    fields.only(&["base", "last", "epoch"])?;
    let base = fields.number("base")?;
    let last = fields.number_or("last", base)?;
    Ok(Batch {
        base: Offset(base),
        count: last.saturating_sub(base) + 1,
        epoch: LeaderEpoch(fields.small("epoch")?),
        producer: None,
        payload: Payload::Records { first: base + 1 },
    })
}

fn batches(fields: &Fields) -> Result<Vec<Batch>, String> {
    match fields.get("batches") {
        None => Ok(Vec::new()),
        Some(Value::Array(list)) => list.iter().map(batch).collect(),
        Some(other) => Err(format!("batches is {other}")),
    }
}

/// A log of the given batches, with the matching epoch cache.
fn log(fields: &Fields) -> Result<Log, String> {
    let batches = batches(fields)?;
    let count = batches.len();
    let epochs = EpochCache::from_entries(batches.iter().map(|b| (b.epoch, b.base)));
    let log = Log::load(batches, epochs, Offset(fields.number_or("hw", 0)?));
    if log.batches().len() != count {
        return Err("the batches overlap".to_string());
    }
    Ok(log)
}

fn partition(epoch: LeaderEpoch, partition_epoch: u32) -> PartitionState {
    PartitionState {
        replicas: vec![LEADER, FOLLOWER],
        isr: [LEADER].into_iter().collect(),
        leader: Some(LEADER),
        leader_epoch: epoch,
        partition_epoch: PartitionEpoch(partition_epoch),
        ..PartitionState::default()
    }
}

/// A leader role without an election, which would add to the case's epoch cache. The ISR is below
/// min ISR, so the given HW stays.
fn leading(epoch: LeaderEpoch) -> Role {
    Role::Leader(Box::new(Leader {
        epoch,
        epoch_start: Offset(0),
        partition_epoch: PartitionEpoch(0),
        replicas: vec![LEADER, FOLLOWER],
        committed_isr: [LEADER].into_iter().collect(),
        pending: None,
        recovery: Recovery::Recovered,
        followers: [(FOLLOWER, FollowerState::default())].into_iter().collect(),
        parked: Vec::new(),
    }))
}

pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    let of_leader = given.object_or_empty("leader")?;
    let of_follower = given.object_or_empty("follower")?;
    of_leader.only(&["batches", "leader_epoch", "hw"])?;
    of_follower.only(&[
        "batches",
        "leader_epoch",
        "hw",
        "fetch_offset",
        "has_epoch_cache",
    ])?;
    let settings = Settings {
        replicas: vec![LEADER, FOLLOWER],
        replica_fetch_wait_max: Millis(0),
        replica_fetch_backoff: Millis(0),
        replica_fetch_max_bytes: u64::MAX,
        ..Settings::default()
    };
    let mut leader = Broker::new(LEADER, BrokerEpoch(1));
    leader.metadata.min_insync_replicas = 2;
    leader.log = log(&of_leader)?;
    // If the case gives an epoch for only the leader or only the follower, both use it.
    let told = |own: &Fields, other: &Fields| {
        own.small_or("leader_epoch", other.small_or("leader_epoch", 0)?)
            .map(LeaderEpoch)
    };
    leader.role = leading(told(&of_leader, &of_follower)?);
    let mut follower = Broker::new(FOLLOWER, BrokerEpoch(2));
    follower.log = log(&of_follower)?;
    if !of_follower.flag_or("has_epoch_cache", true)? {
        follower.log.clear_epochs();
    }
    let epoch = told(&of_follower, &of_leader)?;
    follower.follow(&partition(epoch, 0), &settings.rules);
    Ok(Box::new(Runner {
        settings,
        now: Millis(1_000_000),
        leader,
        follower,
        outbox: Outbox::default(),
        batches_per_fetch: usize::try_from(given.number_or("batches_per_fetch", 1)?)
            .map_err(|e| e.to_string())?,
        fetch_offset: of_follower.maybe_number("fetch_offset")?.map(Offset),
        truncations: Vec::new(),
        append_count: 0,
    }))
}

impl Machine for Runner {
    fn cluster(&self) -> Option<Cluster> {
        let partition = partition(self.leader.metadata.partition.leader_epoch, 0);
        let brokers = vec![self.leader.clone(), self.follower.clone()];
        Some(properties::cluster(&self.settings, partition, brokers))
    }

    fn apply(&mut self, op: &Fields) -> Answer {
        match op.op() {
            "round" => {
                for _ in 0..op.number_or("count", 1)? {
                    self.round();
                }
            }
            "until_in_sync" => self.until_in_sync()?,
            "truncate_phase" => {
                self.truncate_phase();
            }
            "leader_epoch" => {
                let epoch = LeaderEpoch(op.small("epoch")?);
                let leader = self.leader.leader_mut().ok_or("it does not lead")?;
                leader.epoch = epoch;
            }
            "leader_reset" => self.leader.log.truncate_fully(Offset(0)),
            "add_partition" => {
                let offset = op.maybe_number("initial_offset")?.map(Offset);
                self.add_partition(LeaderEpoch(op.small("leader_epoch")?), offset);
            }
            "late_response" => self.late_response(op)?,
            "diverging_response" => self.diverging_response(op)?,
            other => return Err(format!("no such operation: {other}")),
        }
        Ok(self.tell())
    }
}

impl Runner {
    fn in_sync(&self) -> bool {
        let (leader, follower) = (&self.leader.log, &self.follower.log);
        leader.leo() == follower.leo()
            && leader.log_start() == follower.log_start()
            && leader.first_difference(follower).is_none()
    }

    fn tell(&self) -> Map<String, Value> {
        let log = &self.follower.log;
        let state = self.follower.follower();
        let status = state.and_then(|state| match state.phase {
            Phase::Idle => None,
            Phase::Truncating => Some("TRUNCATING"),
            Phase::Fetching | Phase::OutOfRange => Some("FETCHING"),
            Phase::Failed => Some("FAILED"),
        });
        let next = self.fetch_offset.unwrap_or(log.leo());
        let batches: Vec<Value> = log
            .batches()
            .iter()
            .map(|b| json!([b.base.0, b.end().0 - 1, b.epoch.0]))
            .collect();
        let truncations: Vec<u64> = self.truncations.iter().map(|to| to.0).collect();
        let told = json!({
            "status": status,
            "leo": log.leo().0,
            "hw": log.hw().0,
            "log_start": log.log_start().0,
            "fetch_offset": next.0,
            "last_fetched_epoch": or_minus_one(log.epochs().latest().map(|e| e.0.into())),
            "batches": batches,
            "truncation_count": truncations.len(),
            "truncations": truncations,
            "append_count": self.append_count,
            "in_sync": self.in_sync(),
        });
        told.as_object().cloned().unwrap_or_default()
    }
}
