//! Script steps that change network links, act on the controller or query a broker.

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::broker::Broker;
use crate::kafka::cause::Rule;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{EventKind, LinkState, QueryAnswer};
use crate::kafka::ids::{BrokerId, BrokerSet, EventId, LeaderEpoch, Millis, Offset};
use crate::kafka::message::{Body, FetchRequest, ListOffsetsRequest, MetadataImage, Node};
use crate::kafka::settings::{Isolation, IsrMode};
use crate::kafka::sink::Sink;
use crate::scenario::value::{Action, SkipReason, StepOutcome};

/// The consumer's default `fetch.max.bytes`.
const FETCH_MAX_BYTES: u64 = 50 << 20;

impl Simulation {
    /// Performs a script step that changes a network link.
    pub(super) fn perform_link(
        &mut self,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        let controller = Node::Controller;
        match *action {
            Action::Isolate(broker) => {
                for other in self.neighbours(broker) {
                    self.cut(Node::Broker(broker), other, recorder);
                }
            }
            Action::Heal(broker) => {
                self.reconnect(broker, recorder);
                for other in self.neighbours(broker) {
                    self.heal(Node::Broker(broker), other, event, recorder);
                }
            }
            Action::HealAll => {
                for broker in self.stalls.blackholed.clone().iter() {
                    self.reconnect(broker, recorder);
                }
                let cuts: Vec<(Node, Node)> = self.network.cuts().collect();
                for (a, b) in cuts {
                    self.heal(a, b, event, recorder);
                }
            }
            Action::CutController(broker) => self.cut(Node::Broker(broker), controller, recorder),
            Action::HealController(broker) => {
                self.heal(Node::Broker(broker), controller, event, recorder)
            }
            Action::Cut(a, b) => self.cut(a, b, recorder),
            Action::HealLink(a, b) => self.heal(a, b, event, recorder),
            Action::Slow { from, to, latency } => {
                self.network.slow(from, to, latency);
                self.link_changed(from, to, LinkState::Slow(latency), recorder);
            }
            Action::Hold { from, to } => {
                self.network.hold_link(from, to);
                self.link_changed(from, to, LinkState::Held, recorder);
            }
            Action::Release { from, to, count } => {
                let waiting = self.network.release_link(from, to, count);
                self.link_changed(from, to, LinkState::Open, recorder);
                self.let_go(waiting);
            }
            Action::LoseNext { from, to } => self.network.lose_next(from, to),
            Action::HoldAlterPartition(broker) => {
                self.network.hold_alter_partition(broker);
                self.link_changed(Node::Broker(broker), controller, LinkState::Held, recorder);
            }
            Action::ReleaseAlterPartition(broker) => {
                let waiting = self.network.release_alter_partition(broker);
                self.link_changed(Node::Broker(broker), controller, LinkState::Open, recorder);
                self.let_go(waiting);
            }
            Action::LoseAlterPartitionResponse(broker) => {
                self.network.lose_alter_partition_response(broker)
            }
            Action::HoldMetadata(broker) => {
                self.network.hold_metadata(broker);
                self.link_changed(controller, Node::Broker(broker), LinkState::Held, recorder);
            }
            Action::DeliverMetadata { broker, count } => {
                let waiting = self.network.release_metadata(broker, count);
                self.let_go(waiting.into_iter().collect());
            }
            _ => {}
        }
        StepOutcome::Done
    }

    /// Lists the nodes that `broker` has cluster links to: the controller and all the other
    /// brokers.
    fn neighbours(&self, broker: BrokerId) -> Vec<Node> {
        let brokers = self
            .cluster
            .brokers
            .iter()
            .map(|b| b.id)
            .filter(|id| *id != broker)
            .map(Node::Broker);
        brokers.chain([Node::Controller]).collect()
    }

    fn link_changed(&self, from: Node, to: Node, state: LinkState, recorder: &mut Recorder) {
        recorder.report(EventKind::LinkChanged { from, to, state }, Rule::Script);
    }

    fn cut(&mut self, a: Node, b: Node, recorder: &mut Recorder) {
        self.link_changed(a, b, LinkState::Cut, recorder);
        let broken = self.network.cut_link(a, b);
        self.break_requests(broken);
    }

    /// Restores a link. A broker that reconnects to the controller receives the metadata that it
    /// missed.
    fn heal(&mut self, a: Node, b: Node, event: EventId, recorder: &mut Recorder) {
        if !self.network.heal_link(a, b) {
            return;
        }
        self.link_changed(a, b, LinkState::Open, recorder);

        let ((Node::Broker(broker), Node::Controller) | (Node::Controller, Node::Broker(broker))) =
            (a, b)
        else {
            return;
        };
        if !self.cluster.controller.running {
            return;
        }

        let image: MetadataImage = self.cluster.controller.image();
        self.with_outputs(recorder, Some(event), |_, outputs| {
            outputs.request(
                Node::Controller,
                Node::Broker(broker),
                Body::Metadata(Box::new(image)),
            );
        });
    }

    /// Performs a script step that acts on the controller.
    pub(super) fn perform_admin(
        &mut self,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        if matches!(action, Action::Elect(_) | Action::SetConfig(_)) && self.admin_call_fails() {
            return StepOutcome::Impossible(SkipReason::NoBrokerRunning);
        }
        if self.is_controller_vacant()
            && let Some(outcome) = self.perform_without_controller(action, event, recorder)
        {
            return outcome;
        }

        let result = match action.clone() {
            Action::Fence(broker) => self.on_controller(event, recorder, |c, context, out| {
                c.fence(context, broker, out)
            }),
            Action::Reassign(target) => self.on_controller(event, recorder, |c, context, out| {
                c.reassign(context, &target, out)
            }),
            Action::CancelReassignment => self.on_controller(event, recorder, |c, context, out| {
                c.cancel_reassignment(context, out)
            }),
            // Unfencing takes effect at the next heartbeat, which a frozen broker cannot send now.
            Action::Unfence(broker) if self.is_frozen(broker) => {
                self.cluster.controller.unfence(broker)
            }
            Action::Unfence(broker) => {
                let result = self.cluster.controller.unfence(broker);
                self.on_broker(broker, event, recorder, |b, _, out| b.send_heartbeat(out));
                result
            }
            Action::Elect(kind) => self.on_controller(event, recorder, |c, context, out| {
                c.elect(context, kind, out)
            }),
            Action::SetConfig(change) => self.on_controller(event, recorder, |c, context, out| {
                c.set_config(context, change, out)
            }),
            Action::ProposeIsr(isr) if self.isr_is_manual() => {
                return if self.leader_proposes(&isr, event, recorder) {
                    StepOutcome::Done
                } else {
                    StepOutcome::Impossible(SkipReason::IsrNotAllowed)
                };
            }
            Action::ProposeIsr(isr) => self.force_isr(&isr, event, recorder),
            Action::IsrCheck(broker) => {
                self.on_broker(broker, event, recorder, |b, context, out| {
                    b.maybe_shrink_isr(context, out)
                });
                Ok(())
            }
            _ => Ok(()),
        };
        result.map_or_else(StepOutcome::Error, |()| StepOutcome::Done)
    }

    /// Commits `isr` at the controller, as if the leader had proposed it.
    fn force_isr(
        &mut self,
        isr: &BrokerSet,
        event: EventId,
        recorder: &mut Recorder,
    ) -> Result<(), KafkaError> {
        let before = self.cluster.controller.partition.isr.clone();
        self.on_controller(event, recorder, |c, context, out| {
            c.propose(context, isr, out)
        })?;

        // A real leader removes only lagging followers, so mark the removed ones as lagging.
        let leader = self.cluster.controller.partition.leader;
        let leader = leader.and_then(|id| self.cluster.broker_mut(id));
        if let Some(leader) = leader.and_then(Broker::leader_mut) {
            leader.take_as_late(&before.minus(isr));
        }
        Ok(())
    }

    /// Whether ISR changes happen only in `propose-isr` steps.
    fn isr_is_manual(&self) -> bool {
        self.cluster.settings.isr_mode == IsrMode::Manual
    }

    /// Makes the current leader send an AlterPartition request for `isr`. Returns false if it
    /// cannot.
    fn leader_proposes(
        &mut self,
        isr: &BrokerSet,
        event: EventId,
        recorder: &mut Recorder,
    ) -> bool {
        let Some(leader) = self.cluster.acting_leader().map(|b| b.id) else {
            return false;
        };

        let mut proposed = false;
        self.on_broker(leader, event, recorder, |b, context, out| {
            proposed = b.propose_isr(context, isr, out);
        });
        proposed
    }

    /// Performs a script step that only reads from a broker, such as a one-off consumer fetch or an
    /// offset lookup. The broker's state does not change.
    pub(super) fn perform_query(
        &mut self,
        index: usize,
        action: &Action,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        let asked = match action {
            Action::Consume { from, .. } => *from,
            Action::EpochEnd { broker, .. } => *broker,
            _ => None,
        };
        let leader = self.cluster.controller.partition.leader;
        let broker = asked
            .or(leader)
            .and_then(|id| self.cluster.broker(id))
            .filter(|b| b.is_up());
        let context = self.context();

        let (answer, rule) = match (action, broker) {
            (_, None) => (QueryAnswer::NoLeader, Rule::FetchNotLeader),
            (
                Action::Consume {
                    offset,
                    from,
                    leader_epoch,
                    isolation,
                },
                Some(broker),
            ) => (
                fetch_once(
                    broker,
                    &context,
                    *offset,
                    from.is_some(),
                    *leader_epoch,
                    *isolation,
                ),
                Rule::FetchRead,
            ),
            (Action::ListOffset { isolation }, Some(broker)) => {
                let latest = latest_for_client(broker, &context, *isolation);
                (QueryAnswer::Latest(latest), Rule::ListOffsets)
            }
            (Action::EpochEnd { epoch, .. }, Some(broker)) => {
                (epoch_end(broker, &context, *epoch), Rule::EpochEnd)
            }
            _ => return StepOutcome::Done,
        };

        let step = u32::try_from(index).unwrap_or(u32::MAX);
        recorder.report(EventKind::QueryAnswered { step, answer }, rule);
        StepOutcome::Done
    }
}

fn fetch_once(
    broker: &Broker,
    context: &Context<'_>,
    offset: Offset,
    allows_follower: bool,
    leader_epoch: Option<LeaderEpoch>,
    isolation: Isolation,
) -> QueryAnswer {
    let fetch = FetchRequest {
        replica: None,
        broker_epoch: None,
        max_wait: Millis(0),
        min_bytes: 1,
        max_bytes: FETCH_MAX_BYTES,
        isolation,
        current_leader_epoch: if context.rules().epoch_fencing {
            leader_epoch
        } else {
            None
        },
        fetch_offset: offset,
        last_fetched_epoch: None,
        log_start: Offset(0),
        client_metadata: allows_follower,
    };

    match broker.read(&fetch, context) {
        Err(error) => QueryAnswer::Fetch {
            error: Some(error),
            hw: broker.hw(),
            lso: broker.log.lso(),
            aborted: 0,
            batches: Vec::new(),
        },
        Ok(read) => {
            let end = read
                .batches
                .last()
                .map_or(offset, crate::kafka::record::Batch::end);
            let aborted = broker.aborted_in(&fetch, end).len();
            QueryAnswer::Fetch {
                error: None,
                hw: read.hw,
                lso: read.lso,
                aborted: u32::try_from(aborted).unwrap_or(u32::MAX),
                batches: read.batches,
            }
        }
    }
}

fn epoch_end(broker: &Broker, context: &Context<'_>, epoch: LeaderEpoch) -> QueryAnswer {
    match broker.epoch_end(epoch, None, true) {
        Ok(answer) => QueryAnswer::EpochEnd {
            error: None,
            epoch: answer.epoch,
            end: answer.end_offset,
        },
        Err(error) => QueryAnswer::EpochEnd {
            error: Some(context.rules().rename(error)),
            epoch: None,
            end: None,
        },
    }
}

/// The leader's current response to a client's ListOffsets for the latest offset, or `None` without
/// a running leader.
pub fn latest_at_leader(
    simulation: &Simulation,
    isolation: Isolation,
) -> Option<Result<Offset, KafkaError>> {
    let leader = simulation.cluster.controller.partition.leader?;
    let broker = simulation.cluster.broker(leader).filter(|b| b.is_up())?;
    Some(latest_for_client(broker, &simulation.context(), isolation))
}

fn latest_for_client(
    broker: &Broker,
    context: &Context<'_>,
    isolation: Isolation,
) -> Result<Offset, KafkaError> {
    let asked = ListOffsetsRequest {
        replica: None,
        isolation,
        current_leader_epoch: None,
    };
    broker.latest_offset(&asked, context)
}
