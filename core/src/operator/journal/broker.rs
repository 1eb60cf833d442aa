//! Generates a broker's log lines (Kafka's `Partition`, `ReplicaFetcherThread`, `UnifiedLog` and
//! state-change loggers).
//!
//! An event is logged before it is applied to the journal's state, so `self.brokers` still shows
//! each broker as it was before the event.

use super::Journal;
use super::or_minus_one;
use crate::kafka::cause::{Cause, Quantity, Rule, Value};
use crate::kafka::error::KafkaError;
use crate::kafka::event::{Event, EventKind, IsrChange};
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionEpoch};
use crate::kafka::partition::Recovery;
use crate::kafka::rules::{Truncation, Version};
use crate::operator::clock::epoch_millis;
use crate::operator::line::{Level, Origin};
use crate::operator::segment;

const STATE: &str = "state.change.logger";
const PARTITION: &str = "kafka.cluster.Partition";
const FETCHER: &str = "kafka.server.ReplicaFetcherThread";
const MANAGER: &str = "kafka.server.ReplicaManager";

impl Journal {
    pub(super) fn log_broker_event(&mut self, event: &Event) {
        match &event.kind {
            EventKind::BecameLeader { broker, .. } => self.became_leader(*broker, &event.kind),
            EventKind::BecameFollower {
                broker,
                leader,
                epoch,
                partition_epoch,
            } => self.became_follower(*broker, *leader, *epoch, *partition_epoch),
            EventKind::Diverged {
                broker,
                epoch,
                end,
                cut,
            } => self.diverged(*broker, *epoch, *end, *cut),
            EventKind::Truncated {
                broker,
                from,
                to,
                hw,
                ..
            } if to < from && event.cause.rule != Rule::LogDeleted => {
                self.truncated(*broker, *to, *hw)
            }
            EventKind::HwChanged {
                broker,
                from,
                to,
                leads: false,
            } if to < from => self.hw_went_down(*broker, *from, *to),
            EventKind::IsrProposed {
                leader,
                isr,
                change,
                members,
            } => self.isr_proposed(*leader, isr, *change, members, &event.cause),
            EventKind::IsrAnswered {
                leader,
                result: Ok(isr),
            } => self.isr_updated(*leader, isr, &event.cause),
            EventKind::FetchFailed {
                broker,
                error: KafkaError::FencedLeaderEpoch,
            } => self.fetch_failed(*broker),
            EventKind::AppendRefused {
                broker,
                error: KafkaError::NotEnoughReplicas,
                ..
            } => self.not_enough_replicas(*broker, &event.cause),
            _ => {}
        }
    }

    /// Writes the log lines that Kafka's `Partition.makeLeader` prints.
    fn became_leader(&mut self, broker: BrokerId, kind: &EventKind) {
        let EventKind::BecameLeader {
            epoch,
            epoch_start,
            hw,
            isr,
            partition_epoch,
            ..
        } = kind
        else {
            return;
        };

        let (previous_leader, previous_epoch) = self.previous_leader(broker);
        let was_leader = self.brokers.get(&broker).is_some_and(|state| state.leads);
        let recovering = self.partition.leader_epoch == *epoch
            && self.partition.recovery == Recovery::Recovering;
        let partition = self.topic.partition();
        let version = self.version();
        if recovering && self.kraft() {
            let message = format!(
                "[Broker id={broker}] The topic partition {partition} was marked as RECOVERING. Marking the topic \
                 partition as RECOVERED."
            );
            self.write(Origin::Broker(broker), Level::Info, STATE, message);
        }

        // Kafka logs the leader's state-change line before changing role, so "(under-min-isr)" can
        // appear in it only if the broker was already the leader.
        let under = was_leader && self.is_under_min(isr);
        let note = if under { "(under-min-isr)" } else { "" };
        let message = match version {
            Version::V0_10 => return,
            _ if version < Version::V2_6 => format!(
                "[Partition {partition} broker={broker}] {partition} starts at Leader Epoch {epoch} from offset \
                 {epoch_start}. Previous Leader Epoch was: {previous_epoch}"
            ),
            _ if version < Version::V3_3 => format!(
                "[Broker id={broker}] Leader {partition} starts at leader epoch {epoch} from offset {epoch_start} with \
                 high watermark {hw} ISR [{isr}] addingReplicas [] removingReplicas []. Previous leader epoch was \
                 {previous_epoch}."
            ),
            _ => format!(
                "[Broker id={broker}] Leader {partition} with topic id Some({}) starts at leader epoch {epoch} from offset \
                 {epoch_start} with partition epoch {partition_epoch}, high watermark {hw}, ISR [{isr}], adding replicas \
                 [] and removing replicas [] {note}. Previous leader {previous_leader} and previous leader epoch was {previous_epoch}.",
                self.topic.id
            ),
        };

        let logger = if version < Version::V2_6 {
            PARTITION
        } else {
            STATE
        };
        self.write(Origin::Broker(broker), Level::Info, logger, message);
    }

    /// Writes the lines of `Partition.makeFollower` and, if the log has no epochs, of
    /// `AbstractFetcherThread.truncateToHighWatermark`.
    fn became_follower(
        &mut self,
        broker: BrokerId,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
        partition_epoch: PartitionEpoch,
    ) {
        let (previous_leader, previous_epoch) = self.previous_leader(broker);
        let partition = self.topic.partition();
        let version = self.version();
        let Some(state) = self.brokers.get(&broker) else {
            return;
        };
        let (leo, hw) = (state.log.leo(), state.log.hw());
        let no_epochs = state.log.epochs().latest().is_none();

        let id = or_minus_one(leader);
        let message = match version {
            _ if version < Version::V2_6 => None,
            _ if version < Version::V3_3 => Some(format!(
                "[Broker id={broker}] Follower {partition} starts at leader epoch {epoch} from offset {leo} with high \
                 watermark {hw}. Previous leader epoch was {previous_epoch}."
            )),
            _ => Some(format!(
                "[Broker id={broker}] Follower {partition} starts at leader epoch {epoch} from offset {leo} with \
                 partition epoch {partition_epoch} and high watermark {hw}. Current leader is {id}. Previous leader \
                 {previous_leader} and previous leader epoch was {previous_epoch}."
            )),
        };
        if let Some(message) = message {
            self.write(Origin::Broker(broker), Level::Info, STATE, message);
        }

        let in_fetch = self.settings.rules.truncation == Truncation::InFetch;
        if let Some(leader) = leader
            && no_epochs
            && in_fetch
        {
            let message = format!(
                "{} Truncating partition {partition} with TruncationState(offset={hw}, completed=true) due to local high \
                 watermark {hw}",
                fetcher(broker, leader)
            );
            self.write(Origin::Broker(broker), Level::Info, FETCHER, message);
        }
    }

    /// Writes the log line that Kafka's `AbstractFetcherThread.maybeTruncateToEpochEndOffsets`
    /// prints.
    fn diverged(
        &mut self,
        broker: BrokerId,
        epoch: Option<LeaderEpoch>,
        end: Option<Offset>,
        cut: Offset,
    ) {
        // Before 2.8 the fetcher's message had different wording, so it is omitted. Those releases
        // show only the message of `Log.truncateTo`.
        if self.settings.rules.truncation != Truncation::InFetch {
            return;
        }
        let Some(state) = self.brokers.get(&broker) else {
            return;
        };

        let leader = state.role.and_then(|(leader, _)| leader);
        // Truncation is incomplete if the follower lacks the leader's epoch and must ask again.
        let own = state.log.epochs().end_offset_for(epoch, state.log.leo());
        let completed = epoch.is_none() || own.epoch.is_none() || own.epoch == epoch;

        let message = format!(
            "{} Truncating partition {} with TruncationState(offset={cut}, completed={completed}) due to leader epoch and \
             offset EpochEndOffset(errorCode=0, partition=0, leaderEpoch={}, endOffset={})",
            fetcher(broker, leader.unwrap_or_default()),
            self.topic.partition(),
            or_minus_one(epoch),
            or_minus_one(end),
        );
        self.write(Origin::Broker(broker), Level::Info, FETCHER, message);
    }

    /// Writes the log lines that Kafka's `UnifiedLog.truncateTo` prints.
    fn truncated(&mut self, broker: BrokerId, to: Offset, hw: Offset) {
        let Some(state) = self.brokers.get(&broker) else {
            return;
        };
        let before = state.log.hw();
        let partition = self.topic.partition();
        let version = self.version();
        let (name, logger) = log_class(version);
        if version == Version::V0_10 {
            let message = format!("Truncating log {partition} to offset {to}.");
            return self.write(Origin::Broker(broker), Level::Info, logger, message);
        }

        let prefix = format!("[{name} partition={partition}, dir=/var/lib/kafka]");
        if to < before && version >= Version::V2_8 {
            let message = format!(
                "{prefix} Truncating {partition} to offset {to} below high watermark {before}"
            );
            self.write(Origin::Broker(broker), Level::Warn, logger, message);
        }
        let message = format!("{prefix} Truncating to offset {to}");
        self.write(Origin::Broker(broker), Level::Info, logger, message);
        if hw < before {
            self.hw_went_down(broker, before, hw);
        }
    }

    /// Writes the warning that Kafka's `UnifiedLog.updateHighWatermarkMetadata` logs when the HW
    /// decreases.
    fn hw_went_down(&mut self, broker: BrokerId, from: Offset, to: Offset) {
        if self.version() < Version::V2_8 {
            return;
        }
        let Some(state) = self.brokers.get(&broker) else {
            return;
        };
        let place = |offset: Offset| match segment::position(&state.log, offset) {
            Some(bytes) => format!("(offset={offset}, segment=[0:{bytes}])"),
            None => format!("(offset={offset}, segment=[-1:-1])"),
        };

        let (name, logger) = log_class(self.version());
        let message = format!(
            "[{name} partition={}, dir=/var/lib/kafka] Non-monotonic update of high watermark from {} to {}",
            self.topic.partition(),
            place(from),
            place(to)
        );
        self.write(Origin::Broker(broker), Level::Warn, logger, message);
    }

    /// Writes the log line that Kafka's `Partition.maybeShrinkIsr` or, before 2.8,
    /// `Partition.expandIsr` prints.
    fn isr_proposed(
        &mut self,
        leader: BrokerId,
        isr: &BrokerSet,
        change: IsrChange,
        members: &BrokerSet,
        cause: &Cause,
    ) {
        let version = self.version();
        let committed = cause.brokers(Quantity::CommittedIsr(leader));
        let committed = committed.cloned().unwrap_or_else(|| isr.union(members));
        let partition = self.topic.partition();
        let prefix = format!("[Partition {partition} broker={leader}]");

        let message = match change {
            IsrChange::Expand if version >= Version::V2_8 => return,
            IsrChange::Expand => format!("{prefix} Expanding ISR from {committed} to {isr}"),
            IsrChange::Shrink if version < Version::V2_2 => {
                format!("{prefix} Shrinking ISR from {committed} to {isr}")
            }
            IsrChange::Shrink => {
                let Some(state) = self.brokers.get(&leader) else {
                    return;
                };
                let (hw, leo) = (state.log.hw(), state.log.leo());
                let late: Vec<String> = members
                    .iter()
                    .map(|member| out_of_sync_entry(leader, member, cause, version))
                    .collect();
                format!(
                    "{prefix} Shrinking ISR from {committed} to {isr}. Leader: (highWatermark: {hw}, endOffset: {leo}). \
                     Out of sync replicas: {}.",
                    late.join(" ")
                )
            }
        };
        self.write(Origin::Broker(leader), Level::Info, PARTITION, message);
    }

    /// Writes the log line that Kafka's `Partition.handleAlterPartitionUpdate` prints.
    fn isr_updated(&mut self, leader: BrokerId, isr: &BrokerSet, cause: &Cause) {
        let version = self.version();
        let epoch = match cause.value(Quantity::PartitionEpoch) {
            Some(Value::PartitionEpoch(epoch)) => *epoch,
            _ => self.partition.partition_epoch,
        };
        let prefix = format!("[Partition {} broker={leader}]", self.topic.partition());
        let under = if self.is_under_min(isr) {
            "(under-min-isr)"
        } else {
            ""
        };

        let message = match version {
            // Older releases log only the preceding "Shrinking ISR" or "Expanding ISR" line.
            _ if version < Version::V2_8 => return,
            _ if version < Version::V3_1 => {
                format!("{prefix} ISR updated to {isr} and version updated to [{epoch}]")
            }
            _ if version < Version::V3_5 => {
                format!("{prefix} ISR updated to {isr} and version updated to {epoch}")
            }
            _ => format!("{prefix} ISR updated to {isr} {under} and version updated to {epoch}"),
        };
        self.write(Origin::Broker(leader), Level::Info, PARTITION, message);
    }

    /// Writes the log lines that Kafka's `AbstractFetcherThread.onPartitionFenced` prints.
    fn fetch_failed(&mut self, broker: BrokerId) {
        let Some((leader, epoch)) = self.brokers.get(&broker).and_then(|state| state.role) else {
            return;
        };
        let fetcher = fetcher(broker, leader.unwrap_or_default());
        let partition = self.topic.partition();

        let message = format!(
            "{fetcher} Partition {partition} has an older epoch ({epoch}) than the current leader. Will await the new \
             LeaderAndIsr state before resuming fetching."
        );
        self.write(Origin::Broker(broker), Level::Info, FETCHER, message);
        let message = format!("{fetcher} Partition {partition} marked as failed");
        self.write(Origin::Broker(broker), Level::Warn, FETCHER, message);
    }

    /// Writes the exception that `Partition.appendRecordsToLeader` throws and
    /// `ReplicaManager.appendToLocalLog` logs.
    fn not_enough_replicas(&mut self, broker: BrokerId, cause: &Cause) {
        let isr = cause.brokers(Quantity::CommittedIsr(broker));
        let isr = isr.unwrap_or(&self.partition.isr).clone();
        let partition = self.topic.partition();
        let message = format!(
            "[ReplicaManager broker={broker}] Error processing append operation on partition {partition}"
        );
        self.write(Origin::Broker(broker), Level::Error, MANAGER, message);

        let size = isr.len();
        let min = self.settings.effective_min_isr(self.min_isr);
        let members = format!("Set({})", isr.to_string().replace(',', ", "));
        let lacks = format!(
            "is insufficient to satisfy the min.isr requirement of {min} for partition {partition}"
        );
        let reason = if self.version() < Version::V2_1 {
            format!(
                "Number of insync replicas for partition {partition} is [{size}], below required minimum [{min}]"
            )
        } else if self.version() < Version::V4_1 {
            format!("The size of the current ISR {members} {lacks}")
        } else {
            format!(
                "The size of the current ISR : {size} {lacks}, live replica(s) broker.id are : {members}"
            )
        };

        let exception =
            format!("org.apache.kafka.common.errors.NotEnoughReplicasException: {reason}");
        if let Some(line) = self.lines.last_mut() {
            line.exception = Some(exception);
        }
    }

    /// The broker's previous leader and leader epoch, formatted as Kafka logs them.
    fn previous_leader(&self, broker: BrokerId) -> (String, String) {
        match self.brokers.get(&broker).and_then(|state| state.role) {
            None => ("None".to_owned(), "-1".to_owned()),
            Some((leader, epoch)) => {
                let leader = or_minus_one(leader);
                (format!("Some({leader})"), epoch.to_string())
            }
        }
    }

    fn is_under_min(&self, isr: &BrokerSet) -> bool {
        isr.len() < self.settings.effective_min_isr(self.min_isr) as usize
    }
}

/// The name of Kafka's partition log class in `version`, and the name of that class's logger.
fn log_class(version: Version) -> (&'static str, &'static str) {
    if version < Version::V3_1 {
        ("Log", "kafka.log.Log")
    } else if version < Version::V4_1 {
        ("UnifiedLog", "kafka.log.UnifiedLog")
    } else {
        (
            "UnifiedLog",
            "org.apache.kafka.storage.internals.log.UnifiedLog",
        )
    }
}

fn fetcher(broker: BrokerId, leader: BrokerId) -> String {
    format!("[ReplicaFetcher replicaId={broker}, leaderId={leader}, fetcherId=0]")
}

/// Formats one follower for the "Out of sync replicas" list that Kafka logs when the ISR shrinks.
fn out_of_sync_entry(
    leader: BrokerId,
    follower: BrokerId,
    cause: &Cause,
    version: Version,
) -> String {
    let leo = cause.offset(Quantity::FollowerLeo { leader, follower });
    let leo = or_minus_one(leo);
    if version < Version::V3_6 {
        return format!("(brokerId: {follower}, endOffset: {leo})");
    }
    let caught_up = cause.millis(Quantity::LastCaughtUp { leader, follower });
    let caught_up = caught_up.map_or(0, epoch_millis);
    format!("(brokerId: {follower}, endOffset: {leo}, lastCaughtUpTimeMs: {caught_up})")
}
