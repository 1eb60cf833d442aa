//! The simulator: a cluster, its network links, a queue of scheduled inputs and a script. `advance`
//! processes one input (a message arrival, timer or script step) at a time.

use super::agenda::{Agenda, Due, Stalls, is_recurring};
use super::connections::Connections;
use super::event_log::Recorder;
use super::failover::PendingControllerElection;
use super::isr_order::IsrOrder;
use super::network::{Fate, Network, Waiting, is_request};
use super::progress::Progress;
use super::start::{controller_start, establish_leader, first_truncation, load};
use super::traffic::RunningTraffic;
use super::transaction_state::Transactions;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::cause::Cause;
use crate::kafka::cluster::{Cluster, Input};
use crate::kafka::consumer::Consumer;
use crate::kafka::context::Context;
use crate::kafka::controller::{Controller, is_kept_without_controller};
use crate::kafka::event::{EventKind, Loss};
use crate::kafka::ids::{BrokerId, EventId, MessageId, Millis, Offset};
use crate::kafka::message::{Body, Message, Node};
use crate::kafka::producer::{METADATA_MAX_AGE, Producer};
use crate::kafka::release::Feature;
use crate::kafka::sink::{Sink, Task, Timer};
use crate::scenario::value::Scenario;
use std::sync::Arc;

/// The complete state of a simulation, which determines the rest of the run.
#[derive(Clone, Debug)]
pub struct Simulation {
    /// The script, shared by all checkpoints of a run.
    pub scenario: Arc<Scenario>,
    /// The state of the brokers, the controller and the clients.
    pub cluster: Cluster,
    /// The state of all links between nodes.
    pub network: Network,
    pub(super) connections: Connections,
    pub(super) transactions: Transactions,
    /// The queue of pending message arrivals and timers.
    pub agenda: Agenda,
    /// How far the script has run.
    pub progress: Progress,
    /// The latest `traffic` step, even if it has ended.
    pub(super) traffic: Option<RunningTraffic>,
    /// The current simulated time.
    pub now: Millis,
    /// The earliest time at which brokers can reconnect to a restarted controller.
    pub controller_found_at: Millis,
    pub(crate) failover: Option<PendingControllerElection>,
    /// Whether ZooKeeper sessions ended while no broker was the controller. The next controller
    /// must handle them.
    pub(super) has_unhandled_session_ends: bool,
    /// Whether the controller has yet to see that the start section has no running leader. It may
    /// be down from the first step on.
    pub(super) awaits_first_election: bool,
    pub(super) stalls: Stalls,
    pub(crate) isr_order: IsrOrder,
}

/// Collects the cluster's output while it handles one message, timer or script step: records the
/// events, and buffers the new messages and timers.
pub struct Outputs<'a> {
    /// Where events and messages are recorded.
    pub recorder: &'a mut Recorder,
    sends: Vec<Waiting>,
    timers: Vec<(Millis, Timer, Option<EventId>)>,
}

impl Sink for Outputs<'_> {
    fn records_events(&self) -> bool {
        true
    }

    fn event(&mut self, make: impl FnOnce() -> (EventKind, Cause)) -> Option<EventId> {
        let (kind, cause) = make();
        Some(self.recorder.event(kind, cause))
    }

    fn send(&mut self, message: Message) -> MessageId {
        let message = Arc::new(message);
        let id = self.recorder.sent(&message);
        self.sends.push((id, message));
        id
    }

    fn timer(&mut self, at: Millis, timer: Timer) {
        let set_by = if is_recurring(timer) {
            None
        } else {
            self.recorder.trigger()
        };
        self.timers.push((at, timer, set_by));
    }
}

/// Builds the nodes, with the logs and the open transaction of the script's `start` section.
fn initial_cluster(scenario: &Scenario, progress: &mut Progress) -> Cluster {
    let settings = &scenario.settings;
    let controller_start = scenario
        .start
        .as_ref()
        .map(|start| controller_start(scenario, start));
    let controller = Controller::new(settings, controller_start.as_ref());
    let mut brokers: Vec<Broker> = controller
        .brokers
        .iter()
        .map(|(&id, registration)| Broker::new(id, registration.epoch))
        .collect();

    let mut producer = Producer::default();
    let open = scenario.start.as_ref().and_then(|s| s.open_transaction);
    let open = open.map(|first| (first, progress.open_transaction(&mut producer)));
    for broker in &mut brokers {
        if let Some(replica) = scenario
            .start
            .iter()
            .flat_map(|s| &s.replicas)
            .find(|r| r.broker == broker.id)
        {
            load(broker, replica, open);
        }
    }

    Cluster {
        settings: settings.clone(),
        controller,
        brokers,
        producer,
        consumer: Consumer::default(),
    }
}

impl Simulation {
    /// Builds a scenario's initial state and records its start-up events.
    pub fn new(scenario: &Scenario, recorder: &mut Recorder) -> Simulation {
        let settings = &scenario.settings;
        let mut progress = Progress {
            next_record: 1,
            ..Progress::default()
        };
        let cluster = initial_cluster(scenario, &mut progress);
        let leader = cluster.controller.partition.leader;

        let mut simulation = Simulation {
            scenario: Arc::new(scenario.clone()),
            network: Network::new(settings),
            stalls: Stalls::default(),
            isr_order: IsrOrder::new(&cluster.controller.partition),
            connections: Connections::default(),
            transactions: Transactions::default(),
            agenda: Agenda::default(),
            progress,
            traffic: None,
            now: Millis(0),
            controller_found_at: Millis(0),
            failover: None,
            has_unhandled_session_ends: false,
            awaits_first_election: !leader.is_some_and(|id| cluster.controller.is_active(id)),
            cluster,
        };

        if let Some(identity) = simulation.progress.transaction {
            simulation.track_transaction(identity, None);
            simulation.add_partition(0);
        }
        simulation.begin(recorder);
        simulation
    }

    /// Applies the initial metadata, starts the timers and sends the first fetches.
    fn begin(&mut self, recorder: &mut Recorder) {
        let image = self.cluster.controller.image();
        let epoch = image.partition.leader_epoch;
        let settings = self.cluster.settings.clone();
        let ids: Vec<BrokerId> = self.cluster.brokers.iter().map(|b| b.id).collect();
        self.with_outputs(recorder, None, |simulation, outputs| {
            let now = Millis(0);
            for &id in &ids {
                let cluster = &mut simulation.cluster;
                let broker = cluster.broker(id);
                let epoch_start = broker.and_then(|b| b.log.epochs().start_of(epoch));
                let truncation = first_truncation(cluster, id);
                cluster.with_broker(now, id, |broker, context| {
                    broker.apply_image(context, &image, truncation, outputs)
                });
                if simulation.scenario.start.is_some() {
                    establish_leader(cluster, id, epoch_start);
                }

                let period = settings.lag_check_period();
                let phase = Millis(settings.isr_tick_phase.0 % period.0);
                cluster.with_broker(now, id, |broker, _| {
                    broker.schedule(period.since(phase), Task::IsrTick, outputs);
                    broker.schedule(now, Task::Heartbeat, outputs);
                });
            }

            outputs.timer(settings.session_check_period(), Timer::SessionCheck);
            outputs.timer(settings.unclean_election_interval, Timer::UncleanElection);
            outputs.timer(
                settings.leader_imbalance_check_interval,
                Timer::LeaderRebalance,
            );
            outputs.timer(METADATA_MAX_AGE, Timer::ClientMetadata);

            let cluster = &mut simulation.cluster;
            cluster.refresh_producer_metadata();
            // The consumer has read everything that is visible at the start.
            if let Some(leader) = image.partition.leader.and_then(|id| cluster.broker(id)) {
                let position = leader.hw();
                let last_read = position
                    .0
                    .checked_sub(1)
                    .and_then(|last| leader.log.epoch_at(Offset(last)));
                cluster.consumer.position = position;
                cluster.consumer.position_epoch = last_read.filter(|read| *read <= epoch);
                cluster.consumer.leader_epoch = Some(epoch);
            }
            cluster.poll(now, outputs);
        });
    }

    /// Processes the next script step, scheduled input or send of traffic, in that order if they
    /// tie. Returns false if nothing is due at or before `until`.
    pub fn advance(&mut self, until: Millis, recorder: &mut Recorder) -> bool {
        self.finish_active(recorder);
        let due = self.agenda.next_at();
        let step = self.next_step_at(recorder);

        if let Some(at) = self.next_traffic_at()
            && at <= until
            && step.is_none_or(|step| at < step)
            && due.is_none_or(|due| at < due)
        {
            self.send_traffic(recorder);
            self.resume_clients(recorder);
            return true;
        }

        match (step, due) {
            (Some(at), due) if at <= until && due.is_none_or(|due| at <= due) => {
                self.now = at.max(self.now);
                self.begin_step(recorder);
                self.update_reachability();
                self.handle_ended_sessions(recorder);
                self.resume_clients(recorder);
                true
            }
            (_, Some(at)) if at <= until => {
                self.process_next_due(recorder);
                self.handle_ended_sessions(recorder);
                self.resume_clients(recorder);
                true
            }
            _ => {
                self.now = self.now.max(until);
                false
            }
        }
    }

    fn process_next_due(&mut self, recorder: &mut Recorder) {
        let Some((at, due)) = self.agenda.take() else {
            return;
        };
        self.now = at.max(self.now);
        if self.stalls.blocks(&due) {
            return self.stalls.deferred.push(due);
        }
        if let Some(at) = self.stalls.delayed_arrival(&due, self.now) {
            return self.agenda.add(at, due);
        }

        match due {
            Due::Arrival { id, message } => self.arrive(id, &message, recorder),
            Due::Broken {
                request,
                asked,
                requester,
                response_lost,
            } => {
                let message = Message {
                    from: asked,
                    to: requester,
                    reply_to: Some(request),
                    body: Body::Disconnected,
                };
                self.end_fetch_round(request);
                if self.cluster.is_up(requester) {
                    self.input(
                        recorder,
                        None,
                        &Input::Message {
                            id: request,
                            message: &message,
                            response_lost,
                        },
                    );
                }
            }
            Due::ControllerElection => self.finish_failover_if_due(recorder),
            Due::LeaderExit => self.cluster.refresh_producer_metadata(),
            // `resume_clients` follows every input, and checks the deadlines.
            Due::TransactionDeadline => recorder.begin(self.now, None),
            Due::Timer {
                timer: timer @ (Timer::SessionCheck | Timer::LeaderRebalance),
                ..
            } if self.is_controller_vacant() => self.fire_timer_without_controller(timer, recorder),
            Due::Timer { timer, set_by } => self.input(recorder, set_by, &Input::Timer(timer)),
        }
    }

    fn arrive(&mut self, id: MessageId, message: &Arc<Message>, recorder: &mut Recorder) {
        recorder.begin(self.now, None);
        if let Some(why) = self.loss_on_arrival(id, message) {
            recorder.lost(id, message, why);
            return self.notify_disconnect(id, message, false);
        }

        recorder.arrived(id, message);
        if matches!(message.body, Body::ProduceRequest(_)) {
            return self.receive_produce(id, message, recorder);
        }

        if let Some(request) = message.reply_to {
            self.end_fetch_round(request);
        }
        self.deliver(id, message, recorder);
    }

    /// Why a message that is due now cannot be delivered, if it cannot.
    fn loss_on_arrival(&self, id: MessageId, message: &Message) -> Option<Loss> {
        let is_produce = matches!(message.body, Body::ProduceRequest(_));
        if self.network.is_cut(message.from, message.to) {
            Some(Loss::LinkCut)
        } else if self.receiver_is_down(message) {
            Some(Loss::ReceiverDown)
        } else if (is_request(&message.body) && !self.network.is_outstanding(id))
            || (is_produce && self.connections.is_severed(id))
        {
            Some(Loss::ConnectionClosed)
        } else {
            None
        }
    }

    /// Whether the receiver is down or not yet accepting connections.
    fn receiver_is_down(&self, message: &Message) -> bool {
        match message.to {
            // `BrokerServer.startup` opens the listeners for clients and followers once the broker
            // is registered.
            Node::Broker(broker) => {
                match self.cluster.broker(broker).map(|broker| broker.process) {
                    None | Some(Process::Down) => true,
                    Some(Process::Registering) => is_request(&message.body),
                    Some(_) => false,
                }
            }
            Node::Controller => {
                let found = self.cluster.controller.running && self.now >= self.controller_found_at;
                !found && !is_kept_without_controller(&self.cluster.settings.rules, &message.body)
            }
            Node::Producer | Node::Consumer => false,
        }
    }

    /// Schedules a disconnection for the requester after a request or its response is lost.
    fn notify_disconnect(&mut self, id: MessageId, message: &Message, response_lost: bool) {
        let (request, asked, requester) = match message.reply_to {
            Some(request) => (request, message.from, message.to),
            // An `acks=0` request expects no response, but its loss still breaks the connection.
            None if is_request(&message.body) || message.from == Node::Producer => {
                self.connections.sever(id);
                self.network.forget(id);
                (id, message.to, message.from)
            }
            None => return,
        };

        let settings = &self.cluster.settings;
        let at = match requester {
            // The producer notices the disconnection when the lost message would have arrived, so
            // after the responses that are already in transit.
            Node::Producer => self.network.arrival(settings, self.now, message),
            _ => self.now.plus(settings.link_latency.max(Millis(1))),
        };
        self.agenda.add(
            at,
            Due::Broken {
                request,
                asked,
                requester,
                response_lost,
            },
        );
    }

    /// Passes an input, such as a message or timer, to the cluster, and schedules the resulting
    /// messages and timers.
    pub fn input(&mut self, recorder: &mut Recorder, trigger: Option<EventId>, input: &Input<'_>) {
        self.with_outputs(recorder, trigger, |simulation, outputs| {
            simulation.cluster.step(simulation.now, input, outputs);
            // Only a leader's proposal can sort the ISR. `with_outputs` tracks all other changes.
            if let Input::Message { message, .. } = input
                && matches!(message.body, Body::AlterPartitionRequest(_))
            {
                let cluster = &simulation.cluster;
                let sorted = cluster.settings.release.has(Feature::SortedIsrProposal);
                simulation
                    .isr_order
                    .follow(&cluster.controller.partition, sorted);
            }
        });
    }

    /// Passes a message to its receiver, as a consequence of the latest event.
    pub(super) fn deliver(&mut self, id: MessageId, message: &Message, recorder: &mut Recorder) {
        let input = Input::Message {
            id,
            message,
            response_lost: false,
        };
        self.input(recorder, recorder.trigger(), &input);
    }

    /// The settings and the current time.
    pub fn context(&self) -> Context<'_> {
        self.cluster.settings.at(self.now)
    }

    /// Whether the controller runs and the link between it and `broker` is not cut.
    pub(crate) fn reaches_controller(&self, broker: BrokerId) -> bool {
        let is_cut = self.network.is_cut(Node::Broker(broker), Node::Controller);
        self.cluster.controller.running && !is_cut
    }

    /// Runs `act`, schedules the messages and timers that it produces, and closes the connections
    /// of any broker that stopped.
    pub fn with_outputs<R>(
        &mut self,
        recorder: &mut Recorder,
        trigger: Option<EventId>,
        act: impl FnOnce(&mut Simulation, &mut Outputs<'_>) -> R,
    ) -> R {
        recorder.begin(self.now, trigger);
        let running = self.running_brokers();

        let (sends, timers) = std::mem::take(&mut recorder.lists);
        let mut outputs = Outputs {
            recorder,
            sends,
            timers,
        };
        let result = act(self, &mut outputs);
        self.isr_order
            .follow(&self.cluster.controller.partition, false);

        let Outputs {
            mut sends,
            mut timers,
            ..
        } = outputs;
        for (at, timer, set_by) in timers.drain(..) {
            self.agenda
                .add(at.max(self.now), Due::Timer { timer, set_by });
        }
        for (id, message) in sends.drain(..) {
            self.send(id, message, recorder);
        }
        recorder.lists = (sends, timers);

        let died = running & !self.running_brokers();
        if died != 0 {
            for index in 0..self.cluster.brokers.len() {
                if died & broker_bit(index) != 0 {
                    self.node_died(Node::Broker(self.cluster.brokers[index].id));
                }
            }
        }
        result
    }

    /// The running brokers. This is needed for every input, so it is a bit mask rather than a set.
    fn running_brokers(&self) -> u64 {
        self.cluster
            .brokers
            .iter()
            .enumerate()
            .filter(|(_, broker)| broker.is_up())
            .fold(0, |bits, (index, _)| bits | broker_bit(index))
    }

    fn send(&mut self, id: MessageId, message: Arc<Message>, recorder: &mut Recorder) {
        if message.to == Node::Producer
            && let Some(request) = message.reply_to
            && self.connections.is_reset(request)
        {
            self.network.forget(request);
            self.connections.complete(request, false);
            recorder.lost(id, &message, Loss::ConnectionClosed);
            return;
        }

        let fate = self
            .network
            .send(&self.cluster.settings, self.now, id, &message);
        if message.from == Node::Producer || message.to == Node::Producer {
            self.track_connection(id, &message, matches!(fate, Fate::Dropped | Fate::Cut));
        }

        match fate {
            Fate::Arrives(at) => self.agenda.add(at, Due::Arrival { id, message }),
            Fate::Dropped => {
                recorder.lost(id, &message, Loss::Dropped);
                self.notify_disconnect(id, &message, message.reply_to.is_some());
            }
            Fate::Cut => {
                recorder.lost(id, &message, Loss::LinkCut);
                self.notify_disconnect(id, &message, false);
            }
            Fate::Held => {
                recorder.held(id);
                if let (Body::FetchRequest(_), Node::Broker(follower)) =
                    (&message.body, message.from)
                {
                    self.pass_rounds(follower);
                }
            }
        }
    }

    /// Schedules the arrival of messages that the script held back and has now released.
    pub fn let_go(&mut self, waiting: Vec<Waiting>) {
        for (id, message) in waiting {
            // The request's connection broke while it was held.
            if is_request(&message.body) && !self.network.is_outstanding(id) {
                continue;
            }
            let at = self
                .network
                .arrival(&self.cluster.settings, self.now, &message);
            self.agenda.add(at, Due::Arrival { id, message });
        }
    }

    /// Delivers a follower's held-back request if its fetching is no longer paused, or if the
    /// script's `fetch` step allows another round trip.
    pub fn pass_rounds(&mut self, follower: BrokerId) {
        let current = self
            .cluster
            .broker(follower)
            .and_then(Broker::follower)
            .and_then(|f| f.in_flight);
        let Some(gate) = self.network.gates.get_mut(&follower) else {
            return;
        };
        let Some((id, message)) = &gate.waiting else {
            return;
        };

        let is_fetch = matches!(message.body, Body::FetchRequest(_));
        // Do not deliver a stale request, sent by a fetcher that has since been replaced.
        if current.is_some() && current != Some(*id) {
            return;
        }

        if gate.held {
            if gate.rounds == 0 || gate.in_round.is_some() {
                return;
            }
            // Only a Fetch request counts towards the `fetch` step, not the truncation requests
            // before it.
            gate.in_round = is_fetch.then_some(*id);
        }

        let waiting = gate.waiting.take();
        self.let_go(waiting.into_iter().collect());
    }

    /// Completes a fetch round trip after its response arrived or was lost.
    fn end_fetch_round(&mut self, request: MessageId) {
        for gate in self.network.gates.values_mut() {
            if gate.in_round == Some(request) {
                gate.in_round = None;
                gate.rounds = gate.rounds.saturating_sub(1);
            }
        }
    }

    /// Breaks all connections to a node whose process ended.
    pub fn node_died(&mut self, node: Node) {
        let broken = self.network.node_died(node);
        self.break_requests(broken);
        self.close_connections(node);
    }

    /// Notifies the sender of each request in `broken` that its connection broke.
    pub fn break_requests(&mut self, broken: Vec<(MessageId, Node, Node)>) {
        let at = self
            .now
            .plus(self.cluster.settings.link_latency.max(Millis(1)));
        for (request, requester, asked) in broken {
            self.agenda.add(
                at,
                Due::Broken {
                    request,
                    asked,
                    requester,
                    response_lost: false,
                },
            );
        }
    }
}

/// The bit for the broker at `index` of `Cluster::brokers`. There are never more than 64 brokers.
fn broker_bit(index: usize) -> u64 {
    1_u64.checked_shl(index as u32).unwrap_or(0)
}
