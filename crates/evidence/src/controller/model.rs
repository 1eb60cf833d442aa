//! Performs operations on the model's controller, as `SequenceRunner.java` does on Kafka's.

use highwater_core::kafka::cause::Cause;
use highwater_core::kafka::context::Context;
use highwater_core::kafka::controller::{Controller, Registration};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{
    BrokerEpoch, BrokerId, EventId, LeaderEpoch, MessageId, MetadataOffset, Millis, PartitionEpoch,
};
use highwater_core::kafka::message::{
    AlterPartitionRequest, Body, HeartbeatRequest, Message, RegistrationRequest,
};
use highwater_core::kafka::partition::Recovery;
use highwater_core::kafka::settings::Settings;
use highwater_core::kafka::sink::{Sink, Timer};
use highwater_core::kafka::topic::{ConfigChange, ElectionKind};

use super::{Oddity, Operation, Process, Setup, State, Wish};

/// A little more than half of `broker.session.timeout.ms`.
const HALF_SESSION: Millis = Millis(5_000);
/// A broker epoch that no sequence reaches.
const WRONG_EPOCH: BrokerEpoch = BrokerEpoch(1_000_000);

/// The content of a response, if it has any, or its error.
type Outcome = Result<&'static str, KafkaError>;

pub struct Model {
    pub controller: Controller,
    settings: Settings,
    now: Millis,
}

impl Model {
    pub fn new(setup: &Setup) -> Model {
        let settings = Settings {
            brokers: (1..=setup.brokers).map(BrokerId).collect(),
            replicas: ids(&setup.replicas),
            min_insync_replicas: setup.min_isr,
            elr: setup.elr,
            unclean_leader_election: setup.unclean,
            ..Settings::default()
        };
        let mut model = Model {
            controller: Controller::new(&settings, None),
            settings,
            now: Millis(0),
        };
        for broker in model.settings.brokers.clone() {
            let _ = model.heartbeat(broker, Wish::Run);
        }
        model
    }

    pub fn perform(&mut self, operation: &Operation) -> State {
        let response = self.apply(operation).unwrap_or_else(KafkaError::name);
        let partition = &self.controller.partition;
        let brokers = |is_listed: fn(&Registration) -> bool| {
            let all = self.controller.brokers.iter();
            list(all.filter(|(_, it)| is_listed(it)).map(|(id, _)| id))
        };

        let values = [
            ("response", response.to_owned()),
            ("leader", list(partition.leader)),
            ("leader_epoch", partition.leader_epoch.to_string()),
            ("partition_epoch", partition.partition_epoch.to_string()),
            ("recovery", partition.recovery.name().to_owned()),
            ("isr", list(partition.isr.iter())),
            ("elr", list(partition.elr.iter())),
            ("last_known_elr", list(partition.stored_last_known_elr())),
            ("replicas", list(&partition.replicas)),
            ("adding", list(&partition.adding)),
            ("removing", list(&partition.removing)),
            ("fenced", brokers(|it| it.fenced)),
            ("shutting_down", brokers(|it| it.in_controlled_shutdown)),
        ];
        values.map(|(name, value)| (name.to_owned(), value)).into()
    }

    fn apply(&mut self, operation: &Operation) -> Outcome {
        let context = &Context {
            settings: &self.settings,
            now: self.now,
        };
        let controller = &mut self.controller;
        let sink = &mut Response(None);
        match *operation {
            Operation::Heartbeat { broker, wish } => return self.heartbeat(BrokerId(broker), wish),
            Operation::Register {
                broker,
                process,
                clean,
            } => return self.register(BrokerId(broker), process, clean),
            Operation::AlterPartition { ref isr, oddity } => self.alter_partition(isr, oddity)?,
            Operation::Silence { broker } => {
                self.outlast_session(BrokerId(broker));
                self.check_sessions();
            }
            Operation::Elect { unclean: true } => {
                controller.elect(context, ElectionKind::Unclean, sink)?;
            }
            Operation::Elect { unclean: false } => {
                controller.elect(context, ElectionKind::Preferred, sink)?;
            }
            Operation::ElectPeriodically { unclean: true } => {
                controller.periodic_unclean(context, sink);
            }
            Operation::ElectPeriodically { unclean: false } => {
                controller.periodic_preferred(context, sink);
            }
            Operation::SetMinIsr { value } => {
                controller.set_config(context, ConfigChange::MinInsyncReplicas(value), sink)?;
            }
            Operation::SetUnclean { value } => {
                controller.set_config(context, ConfigChange::UncleanLeaderElection(value), sink)?;
            }
            Operation::Reassign { ref replicas } => {
                controller.reassign(context, &ids(replicas), sink)?;
            }
            Operation::CancelReassignment => controller.cancel_reassignment(context, sink)?,
            Operation::Failover => controller.restart(self.now),
        }
        Ok("")
    }

    fn heartbeat(&mut self, broker: BrokerId, wish: Wish) -> Outcome {
        let registration = &self.controller.brokers[&broker];
        let request = HeartbeatRequest {
            broker,
            broker_epoch: self.epoch(broker, wish == Wish::RunStale),
            metadata_offset: match wish {
                Wish::RunBehind => MetadataOffset(0),
                _ => self.controller.offset,
            },
            want_fence: wish == Wish::Fence,
            want_shut_down: wish == Wish::ShutDown || registration.in_controlled_shutdown,
        };

        let Some(Body::HeartbeatResponse(response)) =
            self.send(broker, Body::HeartbeatRequest(request))
        else {
            return Err(KafkaError::RequestTimedOut);
        };
        match response.error {
            Some(error) => Err(error),
            None if response.should_shut_down => Ok("shut down"),
            None if response.is_fenced => Ok("fenced"),
            None => Ok(""),
        }
    }

    fn register(&mut self, broker: BrokerId, process: Process, clean: bool) -> Outcome {
        if process == Process::Late {
            self.outlast_session(broker);
        }

        let old = self.controller.brokers[&broker].clone();
        let request = RegistrationRequest {
            broker,
            incarnation: old.incarnation + u32::from(process != Process::Same),
            previous_broker_epoch: clean.then_some(old.epoch),
        };
        let response = self.send(broker, Body::RegistrationRequest(request));
        self.check_sessions();

        let Some(Body::RegistrationResponse(response)) = response else {
            return Err(KafkaError::RequestTimedOut);
        };
        let is_same = response.result? == old.epoch;
        Ok(if is_same { "same epoch" } else { "" })
    }

    fn alter_partition(&mut self, isr: &[u32], oddity: Option<Oddity>) -> Result<(), KafkaError> {
        let partition = &self.controller.partition;
        let is = |it| oddity == Some(it);
        let shifted = |epoch: u32, older, newer| {
            (epoch + u32::from(is(newer))).saturating_sub(u32::from(is(older)))
        };

        let sender = match partition.leader {
            Some(leader) if !is(Oddity::FromBrokerOne) => leader,
            _ => BrokerId(1),
        };
        let members = ids(isr).into_iter().map(|id| {
            let epoch = self.epoch(id, id != sender && is(Oddity::StaleFollowers));
            (id, (!is(Oddity::NoBrokerEpochs)).then_some(epoch))
        });
        let request = AlterPartitionRequest {
            broker: sender,
            broker_epoch: self.epoch(sender, is(Oddity::StaleSender)),
            leader_epoch: LeaderEpoch(shifted(
                partition.leader_epoch.0,
                Oddity::OlderLeaderEpoch,
                Oddity::NewerLeaderEpoch,
            )),
            partition_epoch: PartitionEpoch(shifted(
                partition.partition_epoch.0,
                Oddity::OlderPartitionEpoch,
                Oddity::NewerPartitionEpoch,
            )),
            isr: members.collect(),
            recovery: match oddity {
                Some(Oddity::Recovering) => Recovery::Recovering,
                _ => Recovery::Recovered,
            },
        };

        match self.send(sender, Body::AlterPartitionRequest(request)) {
            Some(Body::AlterPartitionResponse(response)) => response.error.map_or(Ok(()), Err),
            _ => Err(KafkaError::RequestTimedOut),
        }
    }

    /// Lets the session of `silent` run out, while every other broker that has one renews it.
    fn outlast_session(&mut self, silent: BrokerId) {
        self.now = self.now.plus(HALF_SESSION);
        for (broker, registration) in self.controller.brokers.clone().iter() {
            if *broker != silent && registration.has_session() {
                let wish = if registration.fenced {
                    Wish::Fence
                } else {
                    Wish::Run
                };
                let _ = self.heartbeat(*broker, wish);
            }
        }
        self.now = self.now.plus(HALF_SESSION);
    }

    fn check_sessions(&mut self) {
        let context = Context {
            settings: &self.settings,
            now: self.now,
        };
        self.controller
            .check_sessions(&context, &mut Response(None));
    }

    fn send(&mut self, from: BrokerId, request: Body) -> Option<Body> {
        let context = Context {
            settings: &self.settings,
            now: self.now,
        };
        let mut response = Response(None);
        self.controller
            .handle(&context, MessageId(0), from, &request, &mut response);
        response.0
    }

    fn epoch(&self, broker: BrokerId, is_stale: bool) -> BrokerEpoch {
        if is_stale {
            WRONG_EPOCH
        } else {
            self.controller.brokers[&broker].epoch
        }
    }
}

/// Keeps the controller's response, and discards its other output.
struct Response(Option<Body>);

impl Sink for Response {
    fn event(&mut self, _: impl FnOnce() -> (EventKind, Cause)) -> Option<EventId> {
        None
    }

    fn send(&mut self, message: Message) -> MessageId {
        if message.reply_to.is_some() {
            self.0 = Some(message.body);
        }
        MessageId(0)
    }

    fn timer(&mut self, _: Millis, _: Timer) {}
}

fn ids(brokers: &[u32]) -> Vec<BrokerId> {
    brokers.iter().copied().map(BrokerId).collect()
}

fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|it| it.to_string()).collect();
    items.join(",")
}
