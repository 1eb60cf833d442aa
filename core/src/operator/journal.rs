//! Generates broker and controller log lines from a run's events.
//!
//! Some lines need state that events do not carry: each replica's log, its previous role, and the
//! registrations. This module rebuilds that state from the events, using the model's log and epoch
//! cache.

mod broker;
mod controller;

use super::line::{Level, Line, Origin};
use super::topic::Topic;
use crate::kafka::event::{Event, EventKind, Incident, Stop};
use crate::kafka::ids::{BrokerEpoch, BrokerId, EventId, LeaderEpoch, Millis, Offset};
use crate::kafka::log::Log;
use crate::kafka::map::Map;
use crate::kafka::partition::PartitionState;
use crate::kafka::rules::{ControllerKind, Version};
use crate::kafka::settings::Settings;
use crate::sim::Simulation;

/// A broker's state, rebuilt from events.
#[derive(Clone, Debug)]
pub(super) struct BrokerState {
    /// The replica's log.
    pub log: Log,
    /// The offset up to which the log is flushed, as stored in `recovery-point-offset-checkpoint`.
    pub recovery_point: Offset,
    /// The leader and leader epoch that the broker knows, or `None` until it has received metadata.
    role: Option<(Option<BrokerId>, LeaderEpoch)>,
    /// Whether the broker is the leader.
    leads: bool,
}

/// The registration details that appear in the controller's log.
#[derive(Clone, Copy, Debug)]
struct Registration {
    epoch: BrokerEpoch,
    /// The offset of the broker's `RegisterBrokerRecord` in the metadata log.
    record: u64,
    /// Whether the broker has stayed fenced since it registered.
    fresh: bool,
    shutting_down: bool,
}

/// Generates log lines. Pass it a run's events in order with [`Journal::take`].
#[derive(Clone, Debug)]
pub struct Journal {
    topic: Topic,
    settings: Settings,
    brokers: Map<BrokerId, BrokerState>,
    registrations: Map<BrokerId, Registration>,
    partition: PartitionState,
    min_isr: u32,
    lines: Vec<Line>,
    /// The lines logged when applying metadata records. A restarted controller logs them again.
    replayed: Vec<Line>,
    /// The time and id of the event being processed, which each new line carries.
    at: Millis,
    event: EventId,
}

impl Journal {
    /// Creates a log line generator for a run that starts in the state `simulation`.
    pub fn of_start(topic: &Topic, simulation: &Simulation) -> Journal {
        let cluster = &simulation.cluster;
        let state = |log: &Log| BrokerState {
            log: log.clone(),
            recovery_point: log.log_start(),
            role: None,
            leads: false,
        };
        let registrations = cluster.controller.brokers.iter().map(|(id, known)| {
            let registration = Registration {
                epoch: known.epoch,
                record: known.registered_at.0,
                fresh: false,
                shutting_down: known.in_controlled_shutdown,
            };
            (*id, registration)
        });

        let mut journal = Journal {
            topic: topic.clone(),
            settings: cluster.settings.clone(),
            brokers: cluster
                .brokers
                .iter()
                .map(|b| (b.id, state(&b.log)))
                .collect(),
            registrations: registrations.collect(),
            partition: cluster.controller.partition.clone(),
            min_isr: cluster.controller.config.min_insync_replicas,
            lines: Vec::new(),
            replayed: Vec::new(),
            at: Millis(0),
            event: EventId(0),
        };
        journal.log_creation(simulation.scenario.start.is_none());
        journal
    }

    /// Generates the log lines for the next events of the run.
    pub fn take(&mut self, events: &[Event]) {
        for (place, event) in events.iter().enumerate() {
            self.at = event.at;
            self.event = event.id;
            // The lines for a fencing mention the partition change that it causes, which is the
            // next event.
            let next = events.get(place + 1);
            let changes_partition = next.is_some_and(|next| {
                let changed = matches!(next.kind, EventKind::PartitionChanged { .. });
                changed && next.cause.trigger == Some(event.id)
            });
            self.log_controller_event(event, changes_partition);
            self.log_broker_event(event);
            self.update_state(event);
        }
    }

    /// Returns the log lines generated so far, in the order in which they were written.
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// Consumes the generator and returns its log lines.
    pub fn into_lines(self) -> Vec<Line> {
        self.lines
    }

    pub(super) fn broker_state(&self, broker: BrokerId) -> Option<&BrokerState> {
        self.brokers.get(&broker)
    }

    fn version(&self) -> Version {
        self.settings.release.version
    }

    fn kraft(&self) -> bool {
        self.settings.rules.controller == ControllerKind::KRaft
    }

    fn write(&mut self, origin: Origin, level: Level, logger: &'static str, message: String) {
        self.lines.push(Line {
            at: self.at,
            event: self.event,
            origin,
            level,
            message,
            logger,
            exception: None,
        });
    }

    /// Updates the rebuilt state with `event`.
    fn update_state(&mut self, event: &Event) {
        match &event.kind {
            EventKind::PartitionChanged { after, .. } => self.partition = (**after).clone(),
            EventKind::ConfigSet {
                name,
                value,
                result,
            } => {
                use crate::kafka::cause::Value;
                if let (&"min.insync.replicas", Value::Count(min), Ok(())) = (name, value, result) {
                    self.min_isr = u32::try_from(*min).unwrap_or(u32::MAX);
                }
            }
            other => self.update_broker_state(other),
        }
    }

    fn update_broker_state(&mut self, kind: &EventKind) {
        let broker = match kind {
            EventKind::Appended { broker, .. }
            | EventKind::Truncated { broker, .. }
            | EventKind::HwChanged { broker, .. }
            | EventKind::Incident { broker, .. }
            | EventKind::EpochAssigned { broker, .. }
            | EventKind::Diverged { broker, .. }
            | EventKind::BecameLeader { broker, .. }
            | EventKind::BecameFollower { broker, .. }
            | EventKind::BrokerStarted { broker, .. }
            | EventKind::BrokerStopped { broker, .. } => *broker,

            _ => return,
        };
        let Some(state) = self.brokers.get_mut(&broker) else {
            return;
        };

        match kind {
            EventKind::Appended { batch, .. } => {
                state.log.append_follower(*batch);
            }
            EventKind::Incident {
                what: Incident::LogStartMoved(start),
                ..
            } => state.log.raise_log_start(*start),
            EventKind::Incident {
                what: Incident::DiskWiped | Incident::ReplicaDeleted,
                ..
            } => {
                state.log = Log::default();
                state.role = None;
                state.leads = false;
            }
            // A follower that is behind the leader's log start empties its log and restarts there.
            EventKind::Truncated { from, to, .. } if to > from => state.log.truncate_fully(*to),
            EventKind::Truncated { to, hw, .. } => {
                state.log.truncate_to(*to);
                state.log.set_hw(*hw);
                state.recovery_point = state.recovery_point.min(*to);
            }
            // A truncation that removes no records still drops the epochs that begin at the LEO.
            EventKind::Diverged { cut, .. } if *cut >= state.log.leo() => {
                state.log.truncate_to(*cut);
            }
            EventKind::HwChanged { to, .. } => {
                state.log.set_hw(*to);
            }
            EventKind::EpochAssigned { epoch, start, .. } => {
                state.log.assign_epoch(*epoch, *start);
            }
            EventKind::BecameLeader { epoch, .. } => {
                state.role = Some((Some(broker), *epoch));
                state.leads = true;
            }
            EventKind::BecameFollower { leader, epoch, .. } => {
                state.role = Some((*leader, *epoch));
                state.leads = false;
            }

            EventKind::BrokerStopped { how, .. } => {
                state.role = None;
                state.leads = false;
                match how {
                    Stop::Clean => state.recovery_point = state.log.leo(),
                    Stop::Kill => {}
                    Stop::PowerLoss(keep) => state.log.lose_tail(*keep),
                }
            }
            EventKind::BrokerStarted { hw, .. } => {
                state.log.load_from_disk(*hw);
                state.recovery_point = state.log.leo();
            }
            _ => {}
        }
    }
}

/// Formats an id, an epoch or an offset as Kafka logs it, with -1 for none.
fn or_minus_one(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-1".to_owned(), |value| value.to_string())
}
