//! The KRaft controller's log lines (`ReplicationControlManager`, `ClusterControlManager`,
//! `BrokerHeartbeatManager`). ZooKeeper controller lines are not generated.

use super::or_minus_one;
use super::{Journal, Registration};
use crate::kafka::event::{ChangeReason, Event, EventKind};
use crate::kafka::ids::{BrokerId, BrokerSet};
use crate::kafka::partition::{PartitionState, Recovery};
use crate::kafka::rules::Version;
use crate::operator::describe::joined;
use crate::operator::line::{Level, Line, Origin};
use crate::operator::topic::id_of;

/// The controller's node id, above the usual broker ids.
pub const NODE: u32 = 100;

const REPLICATION: &str = "org.apache.kafka.controller.ReplicationControlManager";
const CLUSTER: &str = "org.apache.kafka.controller.ClusterControlManager";
const HEARTBEATS: &str = "org.apache.kafka.controller.BrokerHeartbeatManager";

/// The fields of a `BrokerRegistrationChangeRecord`.
#[derive(Clone, Copy)]
struct Change {
    /// The change to the broker's fencing: 1 if it is fenced, -1 if it is unfenced, 0 for no
    /// change.
    fenced: i8,
    /// Whether the record marks the broker as being in controlled shutdown.
    shutdown: bool,
    /// Whether the record includes an empty `cordonedLogDirs` list, as it does after a broker's
    /// first heartbeat.
    cordoned: bool,
}

impl Journal {
    /// Writes the log line for the topic's creation. `created` is false if the topic existed before
    /// the run; the line then appears only when a restarted controller replays the metadata log.
    pub(super) fn log_creation(&mut self, created: bool) {
        if !self.kraft() {
            return;
        }

        let ids: Vec<BrokerId> = self.registrations.keys().copied().collect();
        let before = self.lines.len();
        for id in ids {
            for change in STARTUP_CHANGES {
                self.registration_changed(id, change);
            }
        }
        // The brokers registered before the run began, so these lines appear only when a restarted
        // controller replays its log.
        self.lines.truncate(before);

        let message = self.creation_message();
        self.log_replayed(REPLICATION, message);
        if !created {
            self.lines.truncate(before);
        }
    }

    /// Writes the controller's log lines for `event`.
    pub(super) fn log_controller_event(&mut self, event: &Event, changes_partition: bool) {
        if !self.kraft() {
            return;
        }
        match &event.kind {
            EventKind::BrokerFenced {
                broker,
                session_expired,
            } => self.fenced(*broker, *session_expired, changes_partition),
            EventKind::BrokerUnfenced { broker, .. } => self.unfenced(*broker),
            EventKind::ControlledShutdownBegan { broker } => {
                let message = format!(
                    "Unfenced broker {broker} has requested and been granted a controlled shutdown."
                );
                self.log_info(HEARTBEATS, message);
                if let Some(known) = self.registrations.get_mut(broker) {
                    known.shutting_down = true;
                }
                self.registration_changed(*broker, SHUTDOWN);
            }
            EventKind::BrokerRegistered { broker, epoch, .. } => {
                let registration = Registration {
                    epoch: *epoch,
                    record: epoch.0,
                    fresh: true,
                    shutting_down: false,
                };
                self.registrations.insert(*broker, registration);
            }
            EventKind::PartitionChanged {
                before,
                after,
                reason,
                ..
            } => self.partition_changed(before, after, *reason),
            EventKind::ControllerStarted { .. } => {
                for line in self.replayed.clone() {
                    self.lines.push(Line {
                        at: self.at,
                        event: self.event,
                        ..line
                    });
                }
            }
            _ => {}
        }
    }

    fn fenced(&mut self, broker: BrokerId, session_expired: bool, changes_partition: bool) {
        let Some(known) = self.registrations.get(&broker).copied() else {
            return;
        };
        if session_expired {
            let epoch = known.epoch;
            let message = if self.version() >= Version::V4_0 {
                format!(
                    "Fencing broker {broker} at epoch {epoch} because its session has timed out."
                )
            } else {
                format!("Fencing broker {broker} because its session has timed out.")
            };
            self.log_info(REPLICATION, message);
        } else if !known.shutting_down {
            let message = format!(
                "Unfenced broker {broker} has requested and been granted an immediate shutdown."
            );
            self.log_info(HEARTBEATS, message);
        }

        if changes_partition {
            self.log_info(
                REPLICATION,
                "handleBrokerFenced: changing 1 partition(s)".to_owned(),
            );
        }
        self.registration_changed(broker, FENCED);
    }

    fn unfenced(&mut self, broker: BrokerId) {
        let Some(known) = self.registrations.get_mut(&broker) else {
            return;
        };
        let record = known.record;
        let fresh = std::mem::take(&mut known.fresh);

        if fresh && self.version() >= Version::V4_2 {
            self.registration_changed(broker, CORDONED);
        }
        let message = format!(
            "The request from broker {broker} to unfence has been granted because it has caught up with the offset of \
             its register broker record {record}."
        );
        self.log_info(HEARTBEATS, message);
        self.registration_changed(broker, UNFENCED);
    }

    fn partition_changed(
        &mut self,
        before: &PartitionState,
        after: &PartitionState,
        reason: ChangeReason,
    ) {
        match reason {
            ChangeReason::Unfenced(_) => self.log_info(
                REPLICATION,
                "handleBrokerUnfenced: changing 1 partition(s)".to_owned(),
            ),
            // In the metadata log, the partition change comes before the broker's registration
            // record, so the registration's offset increases by one.
            ChangeReason::Registered { broker, .. } => {
                if let Some(known) = self.registrations.get_mut(&broker) {
                    known.record = known.record.saturating_add(1);
                }
            }
            ChangeReason::ElrCleared => {
                let message = format!(
                    "Removed ELRs from 1 partitions of topic {}.",
                    self.topic.name
                );
                self.log_replayed(REPLICATION, message);
            }
            _ => {}
        }

        if before.recovery != after.recovery && after.recovery == Recovery::Recovering {
            let message = self.unclean_election_message(before, after);
            self.log_replayed(REPLICATION, message);
        }
    }

    /// Formats the log line that Kafka's `ReplicationControlManager.replay(PartitionRecord)` prints
    /// for a new partition.
    fn creation_message(&self) -> String {
        let partition = &self.partition;
        let replicas = java_list(&joined(&partition.replicas));
        let version = self.version();
        let directories = if version >= Version::V3_7 {
            let ids = partition
                .replicas
                .iter()
                .map(|b| id_of(&format!("directory of {b}")));
            format!("directories=[{}], ", ids.collect::<Vec<_>>().join(", "))
        } else {
            String::new()
        };
        let elr = if version >= Version::V4_0 {
            format!(
                "elr={}, lastKnownElr={}, ",
                java_list(&partition.elr.to_string()),
                java_list(&joined(&partition.stored_last_known_elr()))
            )
        } else {
            String::new()
        };

        format!(
            "Replayed PartitionRecord for new partition {} with topic ID {} and PartitionRegistration(replicas={replicas}, \
             {directories}isr={}, removingReplicas=[], addingReplicas=[], {elr}leader={}, leaderRecoveryState={}, \
             leaderEpoch={}, partitionEpoch={}).",
            self.topic.partition(),
            self.topic.id,
            java_list(&partition.isr.to_string()),
            or_minus_one(partition.leader),
            partition.recovery.name(),
            partition.leader_epoch,
            partition.partition_epoch
        )
    }

    /// Formats an unclean election, listing only the changed fields
    /// (`PartitionRegistration.maybeLogPartitionChange`).
    fn unclean_election_message(&self, before: &PartitionState, after: &PartitionState) -> String {
        let set = |set: &BrokerSet| java_list(&set.to_string());
        let last_known = |it: &PartitionState| java_list(&joined(&it.stored_last_known_elr()));
        let pairs = [
            ("isr", set(&before.isr), set(&after.isr)),
            (
                "leader",
                or_minus_one(before.leader),
                or_minus_one(after.leader),
            ),
            (
                "leaderRecoveryState",
                before.recovery.name().to_owned(),
                after.recovery.name().to_owned(),
            ),
            (
                "leaderEpoch",
                before.leader_epoch.to_string(),
                after.leader_epoch.to_string(),
            ),
            ("elr", set(&before.elr), set(&after.elr)),
            ("lastKnownElr", last_known(before), last_known(after)),
            (
                "partitionEpoch",
                before.partition_epoch.to_string(),
                after.partition_epoch.to_string(),
            ),
        ];

        let changes: Vec<String> = pairs
            .into_iter()
            .filter(|(_, before, after)| before != after)
            .map(|(name, before, after)| format!("{name}: {before} -> {after}"))
            .collect();
        format!(
            "UNCLEAN partition change for {} with topic ID {}: {}",
            self.topic.partition(),
            self.topic.id,
            changes.join(", ")
        )
    }

    fn registration_changed(&mut self, broker: BrokerId, change: Change) {
        let Some(known) = self.registrations.get(&broker) else {
            return;
        };
        let Change {
            fenced,
            shutdown,
            cordoned,
        } = change;

        let version = self.version();
        let directories = if version < Version::V3_7 {
            ""
        } else if version < Version::V4_2 {
            ", logDirs=[]"
        } else if cordoned {
            ", logDirs=[], cordonedLogDirs=[]"
        } else {
            ", logDirs=[], cordonedLogDirs=null"
        };
        let message = format!(
            "Replayed BrokerRegistrationChangeRecord modifying the registration for broker {broker}: \
             BrokerRegistrationChangeRecord(brokerId={broker}, brokerEpoch={}, fenced={fenced}, inControlledShutdown={}\
             {directories})",
            known.epoch,
            u8::from(shutdown)
        );
        self.log_replayed(CLUSTER, message);
    }

    fn log_info(&mut self, logger: &'static str, message: String) {
        let message = format!("[QuorumController id={NODE}] {message}");
        self.write(Origin::Controller, Level::Info, logger, message);
    }

    /// Writes a line for an applied metadata record, and saves it for replay after a restart.
    fn log_replayed(&mut self, logger: &'static str, message: String) {
        self.log_info(logger, message);
        self.replayed.extend(self.lines.last().cloned());
    }
}

const FENCED: Change = Change {
    fenced: 1,
    shutdown: false,
    cordoned: false,
};
const UNFENCED: Change = Change {
    fenced: -1,
    ..FENCED
};
const SHUTDOWN: Change = Change {
    fenced: 0,
    shutdown: true,
    cordoned: false,
};
const CORDONED: Change = Change {
    fenced: 0,
    shutdown: false,
    cordoned: true,
};
/// The two `BrokerRegistrationChangeRecord`s that the controller writes for a newly started broker.
const STARTUP_CHANGES: [Change; 2] = [CORDONED, UNFENCED];

/// Turns `1,2,3` into `[1, 2, 3]`, as Java prints a list.
fn java_list(ids: &str) -> String {
    format!("[{}]", ids.replace(',', ", "))
}
