//! The cluster state machine. [`Cluster::step`] takes an input, updates the state, and writes
//! messages, timers and events to a sink. The caller (the simulator or the model checker) delivers
//! the messages and fires the timers.

mod clients;

use super::broker::Broker;
use super::consumer::Consumer;
use super::context::Context;
use super::controller::Controller;
use super::ids::{BrokerId, MessageId, Millis, Offset};
use super::message::{Body, Message, Node};
use super::producer::Producer;
use super::settings::Settings;
use super::sink::{Sink, Timer};

/// An input to [`Cluster::step`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input<'a> {
    /// A message arrives at a running node.
    Message {
        /// The message id.
        id: MessageId,
        /// The message.
        message: &'a Message,
        /// Whether the broker had sent a response that was then lost. Applies only to
        /// `Body::Disconnected`.
        response_lost: bool,
    },
    /// A timer is due.
    Timer(Timer),
}

/// The cluster: controller, brokers, producers and consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// The simulation's settings.
    pub settings: Settings,
    /// The active controller.
    pub controller: Controller,
    /// The brokers, ascending by id.
    pub brokers: Vec<Broker>,
    /// The producers.
    pub producer: Producer,
    /// The consumer.
    pub consumer: Consumer,
}

impl Cluster {
    /// Looks up a broker by id.
    pub fn broker(&self, id: BrokerId) -> Option<&Broker> {
        self.brokers.iter().find(|b| b.id == id)
    }

    /// Looks up a broker by id, mutably.
    pub fn broker_mut(&mut self, id: BrokerId) -> Option<&mut Broker> {
        self.brokers.iter_mut().find(|b| b.id == id)
    }

    /// Whether a node's process runs; clients always do.
    pub fn is_up(&self, node: Node) -> bool {
        match node {
            Node::Broker(id) => self.broker(id).is_some_and(Broker::is_up),
            Node::Controller => self.controller.running,
            Node::Producer | Node::Consumer => true,
        }
    }

    /// Returns the controller's current leader, provided that this broker is running and has
    /// already become leader in the current leader epoch.
    pub fn acting_leader(&self) -> Option<&Broker> {
        let broker = self.broker(self.controller.partition.leader?)?;
        let epoch = self.controller.partition.leader_epoch;
        (broker.is_up() && broker.leader().is_some_and(|leader| leader.epoch == epoch))
            .then_some(broker)
    }

    /// Handles one input at time `now`. An input that no longer applies is ignored.
    pub fn step<S: Sink>(&mut self, now: Millis, input: &Input<'_>, sink: &mut S) {
        match input {
            Input::Message {
                id,
                message,
                response_lost,
            } => self.message(now, *id, message, *response_lost, sink),
            Input::Timer(timer) => self.timer(now, *timer, sink),
        }
    }

    fn message<S: Sink>(
        &mut self,
        now: Millis,
        id: MessageId,
        message: &Message,
        response_lost: bool,
        sink: &mut S,
    ) {
        match message.to {
            Node::Broker(broker) => self.deliver_to_broker(now, broker, id, message, sink),
            Node::Controller => {
                let Node::Broker(from) = message.from else {
                    return;
                };
                self.with_controller(now, |controller, context| {
                    controller.handle(context, id, from, &message.body, sink);
                });
            }
            Node::Producer => self.deliver_to_producer(now, message, response_lost, sink),
            Node::Consumer => self.deliver_to_consumer(now, message, sink),
        }
    }

    /// Calls `act` with the controller and a `Context` for time `now`.
    pub fn with_controller<R>(
        &mut self,
        now: Millis,
        act: impl FnOnce(&mut Controller, &Context<'_>) -> R,
    ) -> R {
        act(&mut self.controller, &self.settings.at(now))
    }

    /// Calls `act` with the given broker, if that broker exists.
    pub fn with_broker(
        &mut self,
        now: Millis,
        broker: BrokerId,
        act: impl FnOnce(&mut Broker, &Context<'_>),
    ) {
        let context = self.settings.at(now);
        if let Some(broker) = self.brokers.iter_mut().find(|b| b.id == broker) {
            act(broker, &context);
        }
    }

    fn deliver_to_broker<S: Sink>(
        &mut self,
        now: Millis,
        broker: BrokerId,
        id: MessageId,
        message: &Message,
        sink: &mut S,
    ) {
        let reply_to = message.reply_to.unwrap_or(id);
        self.with_broker(now, broker, |broker, context| match &message.body {
            Body::ProduceRequest(request) => broker.produce(context, id, request, sink),
            Body::FetchRequest(request) => broker.fetch(context, id, message.from, request, sink),
            Body::OffsetsForLeaderEpochRequest(request) => {
                broker.offsets_for_leader_epoch(context, id, message.from, request, sink)
            }
            Body::ListOffsetsRequest(request) => {
                broker.list_offsets(context, id, message.from, request, sink)
            }
            Body::FetchResponse(response) => {
                broker.fetch_answered(context, reply_to, response, sink)
            }
            Body::OffsetsForLeaderEpochResponse(response) => {
                broker.epoch_end_answered(context, reply_to, response, sink)
            }
            Body::ListOffsetsResponse(response) => {
                // The checker bounds shutdowns as faults, so only the simulator follows this one.
                if broker.list_offsets_answered(context, reply_to, response, sink) {
                    broker.begin_shutdown(sink);
                }
            }
            Body::AlterPartitionResponse(response) => {
                broker.alter_partition_answered(context, reply_to, Some(response), sink)
            }
            Body::RegistrationResponse(response) => {
                broker.registration_answered(context, Some(response), sink)
            }
            Body::HeartbeatResponse(response) => {
                broker.heartbeat_answered(context, reply_to, Some(response), sink)
            }
            Body::Metadata(image) => broker.apply_metadata(context, image, sink),
            Body::Disconnected => {
                // Each handler ignores a request that is not its own.
                broker.fetch_disconnected(context, reply_to, sink);
                broker.alter_partition_answered(context, reply_to, None, sink);
                broker.heartbeat_answered(context, reply_to, None, sink);
                broker.registration_disconnected(context, reply_to, sink);
            }
            Body::ProduceResponse(_)
            | Body::AlterPartitionRequest(_)
            | Body::RegistrationRequest(_)
            | Body::HeartbeatRequest(_) => {}
        });
    }

    fn timer<S: Sink>(&mut self, now: Millis, timer: Timer, sink: &mut S) {
        match timer {
            Timer::ProduceExpires { broker, request } => {
                self.with_broker(now, broker, |b, context| {
                    b.produce_expires(request, context, sink)
                });
            }
            Timer::FetchExpires { broker, request } => {
                self.with_broker(now, broker, |b, context| {
                    b.fetch_expires(request, context, sink)
                });
            }
            Timer::FollowerFetch { broker, generation } => {
                self.with_broker(now, broker, |b, context| {
                    b.follower_fetch_due(context, generation, sink)
                });
            }
            Timer::Process {
                broker,
                incarnation,
                task,
            } => self.with_broker(now, broker, |b, context| {
                if b.incarnation == incarnation {
                    b.run_task(context, task, sink);
                }
            }),
            Timer::SessionCheck | Timer::UncleanElection | Timer::LeaderRebalance => {
                self.controller_timer(now, timer, sink)
            }
            Timer::ProducerRetry { .. }
            | Timer::ProducerRequestTimeout { .. }
            | Timer::ProducerDeliveryTimeout { .. }
            | Timer::ClientMetadata
            | Timer::ConsumerRequestTimeout
            | Timer::ConsumerFetch { .. } => self.client_timer(now, timer, sink),
        }
    }

    /// Runs a periodic task of the controller. The timer repeats even while the controller is down.
    fn controller_timer<S: Sink>(&mut self, now: Millis, timer: Timer, sink: &mut S) {
        self.with_controller(now, |controller, context| {
            let settings = context.settings;
            let period = match timer {
                Timer::SessionCheck => {
                    if controller.running {
                        controller.check_sessions(context, sink);
                    }
                    settings.session_check_period()
                }
                Timer::UncleanElection => {
                    if controller.running {
                        controller.periodic_unclean(context, sink);
                    }
                    settings.unclean_election_interval
                }
                _ => {
                    if controller.running
                        && settings.auto_leader_rebalance
                        && settings.reads_leader_rebalance_config()
                    {
                        controller.periodic_preferred(context, sink);
                    }
                    settings.leader_imbalance_check_interval
                }
            };
            sink.timer(now.plus(period.max(Millis(1))), timer);
        });
    }

    /// The LEO of the running leader, as returned by [`Cluster::acting_leader`].
    pub fn leader_leo(&self) -> Option<Offset> {
        self.acting_leader().map(Broker::leo)
    }
}
