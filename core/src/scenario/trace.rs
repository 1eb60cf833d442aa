//! A step-by-step recording of a real cluster, and the equivalent scenario.
//!
//! The file format is described in `core/cases/cluster-traces/README.md`.

mod observation;
mod read;
mod scripted;
mod step;
mod values;

pub use observation::{Ack, End, Known, LogEntry, Observation};
pub use read::{MAX_BYTES, read};

use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset, PartitionEpoch};
use crate::kafka::partition::Recovery;
use crate::kafka::settings::Settings;

use super::value::{Action, Scenario, Start, StartReplica, Step, When};

/// A recording of a real Kafka cluster: the steps performed on it, and the state observed after
/// each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    /// The recording's id, used in file names and links.
    pub id: String,
    /// A one-line description.
    pub title: String,
    /// The release that was recorded, such as `4.4.0`.
    pub kafka: String,
    /// How many times the same steps were run and recorded on a real cluster.
    pub recorded: u64,
    /// The settings of the cluster and its clients.
    pub settings: Settings,
    /// The cluster's complete state before the first step.
    pub start: Observation,
    /// Every partition record that the controller wrote to the metadata log, in order. Empty before
    /// Kafka 3.0.
    pub partition_history: Vec<PartitionRecord>,
    /// The steps, each with the observation that followed it.
    pub steps: Vec<TraceStep>,
    /// The brokers whose HW could not be recorded at any step.
    pub hw_not_recorded: Vec<BrokerId>,
    /// The scripted time of each step, if the recording was made with Kafka's Java clients. Empty
    /// if it was made with raw protocol requests.
    pub schedule: Vec<When>,
}

/// One step of a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceStep {
    /// The step's number in the recording. Numbers can have gaps, because `check` steps that
    /// observed no change are omitted.
    pub index: u64,
    /// The step's kind as the recording file spells it, such as `stop_clean`.
    pub word: String,
    /// One action, or several if a `set_config` changes several configs.
    pub actions: Vec<Action>,
    /// The wall-clock time since the first step.
    pub at: Millis,
    /// The state observed after the step. Recordings made with the Java clients list every value;
    /// the others list only the changes.
    pub observed: Observation,
    /// The names of the values, such as `hw/2` for broker 2's HW, that are unknown from this step
    /// until a later step observes them.
    pub varies: Vec<String>,
    /// Kafka's response, if the step sent a request such as a fetch or an election.
    pub result: Option<StepResult>,
    /// For a `follower_fetch` step, the number of fetches made if the follower stopped before the
    /// requested number.
    pub rounds_possible: Option<u32>,
}

/// Kafka's response to the request that a recorded step sent. A field that Kafka sets to -1 is
/// `None` here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepResult {
    /// No broker was running to take the request.
    NoBroker,
    /// The error, if any, of an election, a config change, a commit or an abort.
    Done(Option<KafkaError>),
    /// The response to a transactional produce request.
    Produced {
        /// The error, if any.
        error: Option<KafkaError>,
        /// The batch's first offset.
        base_offset: Option<Offset>,
    },
    /// The response to a consumer's fetch request.
    Consumed {
        /// The error, if any.
        error: Option<KafkaError>,
        /// The high watermark in the response.
        hw: Option<Offset>,
        /// The last stable offset in the response.
        lso: Option<Offset>,
        /// The number of aborted transactions in the response.
        aborted: u64,
        /// The fetched records, including aborted ones and markers.
        values: Vec<LogEntry>,
    },
    /// The response to a ListOffsets request for the latest offset.
    Listed {
        /// The error, if any.
        error: Option<KafkaError>,
        /// The latest offset that the broker returned.
        offset: Option<Offset>,
        /// The leader epoch returned with the offset.
        epoch: Option<LeaderEpoch>,
    },
    /// The response to an OffsetsForLeaderEpoch request.
    EpochEnd {
        /// The error, if any.
        error: Option<KafkaError>,
        /// The epoch in the response.
        epoch: Option<LeaderEpoch>,
        /// The end offset of the returned epoch, exclusive.
        end_offset: Option<Offset>,
    },
}

/// A record of the controller's metadata log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionRecord {
    /// `PartitionRecord`, `PartitionChangeRecord` or `ClearElrRecord`.
    pub kind: String,
    /// The leader once the record is applied.
    pub leader: Option<BrokerId>,
    /// The leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
    /// The ISR.
    pub isr: BrokerSet,
    /// The ELR.
    pub elr: BrokerSet,
    /// The last known ELR.
    pub last_known_elr: Vec<BrokerId>,
    /// The leader recovery state (KIP-704).
    pub recovery: Recovery,
}

impl Trace {
    /// Converts the recording to a scenario. If `schedule` is empty, each step waits for the
    /// cluster to settle.
    pub fn scenario(&self) -> Scenario {
        let actions = self.steps.iter().flat_map(|step| &step.actions);
        let step = |(index, action): (usize, &Action)| Step {
            when: self.schedule.get(index).copied().unwrap_or(When::Settled),
            action: action.clone(),
        };
        Scenario {
            title: self.title.clone(),
            settings: self.settings.clone(),
            start: self.start_section(),
            steps: actions.enumerate().map(step).collect(),
        }
    }

    /// Returns, for each recorded step, the index of the last step that it becomes in
    /// [`Trace::scenario`].
    pub fn last_scenario_steps(&self) -> Vec<Option<usize>> {
        let mut count = 0usize;
        let mut ends = Vec::new();
        for step in &self.steps {
            count += step.actions.len();
            ends.push(count.checked_sub(1));
        }
        ends
    }

    /// Builds the scenario's initial state, or returns `None` if the recording begins with a
    /// healthy, empty cluster.
    fn start_section(&self) -> Option<Start> {
        let observed = &self.start;
        let settings = &self.settings;
        let down = |broker: &BrokerId| {
            observed
                .running
                .as_ref()
                .is_some_and(|up| !up.contains(*broker))
        };
        let start = Start {
            leader: observed
                .leader
                .unwrap_or(settings.replicas.first().copied()),
            leader_epoch: observed.leader_epoch.unwrap_or_default(),
            partition_epoch: observed.partition_epoch.unwrap_or_default(),
            isr: match &observed.isr {
                Some(isr) => isr.clone(),
                None => settings.replicas.iter().copied().collect(),
            },
            elr: observed.elr.clone().unwrap_or_default(),
            last_known_elr: observed.last_known_elr.clone().unwrap_or_default(),
            recovery: observed.recovery.unwrap_or_default(),
            replicas: settings
                .brokers
                .iter()
                .map(|broker| self.start_replica(*broker, down(broker)))
                .filter(|replica| !is_running_and_empty(replica))
                .collect(),
            open_transaction: None,
        };

        let healthy = Start {
            leader: settings.replicas.first().copied(),
            isr: settings.replicas.iter().copied().collect(),
            ..Start::default()
        };
        (start != healthy).then_some(start)
    }

    fn start_replica(&self, broker: BrokerId, down: bool) -> StartReplica {
        let observed = &self.start;
        let leo = observed.leo.get(&broker).copied().unwrap_or_default();
        let hw = observed.hw.get(&broker).copied().unwrap_or_default();
        let epochs = observed.epochs.get(&broker).cloned().unwrap_or_default();
        let entries = observed
            .logs
            .get(&broker)
            .map(Vec::as_slice)
            .unwrap_or_default();

        let mut log = ranges_of_entries(entries);
        if log.is_empty() && leo.0 > 0 {
            log = ranges_of_epoch_cache(&epochs, leo);
        }

        // The epoch cache is given only if the log does not imply it.
        let own_epochs = observed.epochs.contains_key(&broker)
            && !log.is_empty()
            && epochs != epoch_starts(&log);

        StartReplica {
            broker,
            log,
            log_start: Offset(0),
            epochs: own_epochs.then_some(epochs),
            hw: hw.min(leo),
            down,
            clean: false,
        }
    }
}

/// Whether a replica is in the default state, so that a start section need not list it.
fn is_running_and_empty(replica: &StartReplica) -> bool {
    let default = StartReplica {
        broker: replica.broker,
        ..StartReplica::default()
    };
    *replica == default
}

/// Groups a log's records into pairs of leader epoch and record count.
fn ranges_of_entries(entries: &[LogEntry]) -> Vec<(LeaderEpoch, u64)> {
    let epoch = |entry: &LogEntry| entry.epoch.unwrap_or_default();
    entries
        .chunk_by(|a, b| epoch(a) == epoch(b))
        .map(|run| (epoch(&run[0]), run.len() as u64))
        .collect()
}

/// The start offset of each range of a log that begins at offset 0.
fn epoch_starts(ranges: &[(LeaderEpoch, u64)]) -> Vec<(LeaderEpoch, Offset)> {
    let mut starts = Vec::new();
    let mut offset = Offset(0);
    for (epoch, count) in ranges {
        starts.push((*epoch, offset));
        offset = offset.plus(*count);
    }
    starts
}

/// Splits a log of `leo` records into ranges by its epoch cache. Without a cache, all have epoch 0.
fn ranges_of_epoch_cache(epochs: &[(LeaderEpoch, Offset)], leo: Offset) -> Vec<(LeaderEpoch, u64)> {
    let ends = epochs.iter().skip(1).map(|(_, start)| *start).chain([leo]);
    let list: Vec<(LeaderEpoch, u64)> = epochs
        .iter()
        .zip(ends)
        .map(|((epoch, start), end)| (*epoch, end.since(*start)))
        .filter(|(_, count)| *count > 0)
        .collect();
    if list.is_empty() {
        vec![(LeaderEpoch(0), leo.0)]
    } else {
        list
    }
}
