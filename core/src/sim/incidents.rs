//! Script steps that simulate incidents: process pauses, silent network outages, wiped disks and
//! retention.
//!
//! Pauses and outages close no connection. Undeliverable messages wait, as they would in a socket
//! buffer or TCP's retransmission queue, so other nodes notice only through their timeouts.

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::cause::Rule;
use crate::kafka::event::{EventKind, Incident};
use crate::kafka::ids::{BrokerId, EventId, Millis};
use crate::kafka::message::Node;
use crate::kafka::release::Feature;
use crate::kafka::rules::ControllerKind;
use crate::kafka::settings::IsrMode;
use crate::scenario::notices::missing_for;
use crate::scenario::value::{Action, SkipReason, StepOutcome};

/// `controller.quorum.request.timeout.ms`: a longer pause times out a broker's metadata fetch.
const METADATA_FETCH_TIMEOUT: Millis = Millis(2_000);

/// The time that a woken broker takes to fetch metadata again. Measured on 4.4.0; it is a race.
const METADATA_REFETCH: Millis = Millis(100);

impl Simulation {
    /// Whether the broker's process is paused.
    pub fn is_frozen(&self, broker: BrokerId) -> bool {
        self.stalls.frozen.contains_key(&broker)
    }

    /// Whether the broker's network traffic is stalled without any connection closing (a
    /// `blackhole` step).
    pub fn is_blackholed(&self, broker: BrokerId) -> bool {
        self.stalls.blackholed.contains(broker)
    }

    /// Whether the broker's process is paused, or the broker is in a silent network outage.
    pub fn is_unresponsive(&self, broker: BrokerId) -> bool {
        self.is_frozen(broker) || self.is_blackholed(broker)
    }

    /// Why a script step cannot run: the Kafka release does not support it, or the target broker is
    /// unresponsive.
    pub(super) fn obstacle(&self, action: &Action) -> Option<SkipReason> {
        let settings = &self.cluster.settings;
        let controller = &self.cluster.controller;
        let replaces_reassignment =
            matches!(action, Action::Reassign(_)) && controller.partition.is_reassigning();
        if missing_for(action, settings, controller.config.unclean_leader_election).is_some()
            || (replaces_reassignment && !settings.release.has(Feature::CancelReassignment))
            || (*action == Action::ControllerFailover
                && settings.rules.controller == ControllerKind::ZooKeeper)
        {
            return Some(SkipReason::NotInRelease);
        }

        let leader = controller.partition.leader;
        let is_unresponsive = match *action {
            Action::Stop(broker) | Action::Freeze(broker) | Action::IsrCheck(broker) => {
                self.is_frozen(broker)
            }
            Action::Retention(_) => self.is_frozen(leader?),
            Action::ProposeIsr(_) if settings.isr_mode == IsrMode::Manual => {
                self.is_frozen(leader?)
            }
            Action::Consume { from: broker, .. } | Action::EpochEnd { broker, .. } => {
                self.is_unresponsive(broker.or(leader)?)
            }
            Action::ListOffset { .. } => self.is_unresponsive(leader?),
            _ => false,
        };
        is_unresponsive.then_some(SkipReason::BrokerUnresponsive)
    }

    pub(super) fn perform_incident(
        &mut self,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        match *action {
            Action::Freeze(broker) => {
                if !self.cluster.is_up(Node::Broker(broker)) {
                    return StepOutcome::Impossible(SkipReason::BrokerDown);
                }
                self.stalls.frozen.insert(broker, self.now);
                self.report(broker, Incident::Frozen, recorder);
            }
            Action::Thaw(broker) => {
                let Some(&since) = self.stalls.frozen.get(&broker) else {
                    return StepOutcome::Impossible(SkipReason::BrokerNotFrozen);
                };
                self.report(broker, Incident::Thawed, recorder);
                self.refetch_metadata(broker, self.now.since(since));
                self.unfreeze(broker);
            }
            Action::Blackhole(broker) => {
                self.stalls.blackholed.insert(broker);
                self.report(broker, Incident::Blackholed, recorder);
            }
            Action::Wipe(broker) => {
                let settings = &self.cluster.settings;
                if settings.rules.controller == ControllerKind::KRaft
                    && settings.release.has(Feature::LogDirectoryCheck)
                {
                    self.cluster.controller.new_disks.insert(broker);
                }

                self.unfreeze(broker);
                self.on_broker(broker, event, recorder, |b, context, out| {
                    b.wipe(context, out)
                });
            }
            Action::Retention(start) => {
                let Some(leader) = self.cluster.acting_leader().map(|b| b.id) else {
                    return StepOutcome::Impossible(SkipReason::NoLeader);
                };
                self.on_broker(leader, event, recorder, |b, context, out| {
                    b.apply_retention(context, start, out)
                });
            }
            _ => {}
        }
        StepOutcome::Done
    }

    /// Delays the metadata of a broker whose fetch of it timed out during a pause. The broker must
    /// fetch again (`KafkaRaftClient.maybeSendFetchToBestNode`), and meanwhile serves its queued
    /// requests in its old role. A ZooKeeper controller pushes metadata instead.
    fn refetch_metadata(&mut self, broker: BrokerId, pause: Millis) {
        let fetches = self.cluster.settings.rules.controller == ControllerKind::KRaft;
        if fetches && pause >= METADATA_FETCH_TIMEOUT {
            let resumes = self.now.plus(METADATA_REFETCH);
            self.stalls.metadata_resumes.insert(broker, resumes);
        }
    }

    /// Marks a broker's process as no longer paused, because it resumes or is killed.
    pub(super) fn unfreeze(&mut self, broker: BrokerId) {
        if self.stalls.frozen.remove(&broker).is_some() {
            self.requeue_deferred();
        }
    }

    /// Lets the broker's network traffic flow again, if a `blackhole` step has stalled it.
    pub(super) fn reconnect(&mut self, broker: BrokerId, recorder: &mut Recorder) {
        if self.stalls.blackholed.remove(broker) {
            self.report(broker, Incident::Reconnected, recorder);
            self.requeue_deferred();
        }
    }

    /// Reschedules the messages and timers that were postponed while a broker was paused or
    /// silently cut off. They go before those due now, so that each link still delivers in order.
    fn requeue_deferred(&mut self) {
        let mut entries = std::mem::take(&mut self.stalls.deferred);
        while self.agenda.next_at().is_some_and(|at| at <= self.now) {
            entries.extend(self.agenda.take().map(|(_, due)| due));
        }
        for due in entries {
            self.agenda.add(self.now, due);
        }
    }

    fn report(&self, broker: BrokerId, what: Incident, recorder: &mut Recorder) {
        recorder.report(EventKind::Incident { broker, what }, Rule::Script);
    }
}
