//! The links between nodes: latency, cuts, held and dropped messages, and paused fetches.
//!
//! A *cut* link loses messages and breaks connections. A *held* link queues them until the script
//! releases them. A hold is in force while its map has an entry, even one with an empty queue.

use crate::kafka::ids::{BrokerId, MessageId, Millis, SendId};
use crate::kafka::map::{Map, Set};
use crate::kafka::message::{Body, Message, Node};
use crate::kafka::settings::{Acks, FetchMode, Settings};
use std::collections::VecDeque;
use std::sync::Arc;

/// A message that is held back on a link, with its id.
pub type Waiting = (MessageId, Arc<Message>);

/// Controls whether a follower's fetch requests reach the leader, for `pause-fetch` and `fetch`
/// steps.
#[derive(Clone, Debug, Default)]
pub struct Gate {
    /// Whether the follower's requests are held back instead of being delivered.
    pub held: bool,
    /// The number of fetch round trips that the script's current `fetch` step still has to make.
    pub rounds: u32,
    /// Whether the responses in the current `fetch` step are dropped.
    pub lose_responses: bool,
    /// The fetch request whose response the current `fetch` step is waiting for.
    pub in_round: Option<MessageId>,
    /// The follower's request that is being held back, if any.
    pub waiting: Option<Waiting>,
}

/// The result of sending a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The message arrives at this time.
    Arrives(Millis),
    /// The message is lost, because a script step asked for it to be dropped.
    Dropped,
    /// The message is lost, because its link is cut.
    Cut,
    /// The message is held until the script releases it.
    Held,
}

/// The state of all links between nodes.
#[derive(Clone, Debug, Default)]
pub struct Network {
    pub(super) latency: Map<(Node, Node), Millis>,
    cut: Set<(Node, Node)>,
    held: Map<(Node, Node), VecDeque<Waiting>>,
    /// How many of the next messages on each link are dropped.
    lose_next: Map<(Node, Node), u32>,
    /// The latest arrival scheduled on each link, which no later message may precede.
    last_arrival: Map<(Node, Node), Millis>,
    /// For each follower, whether its fetch requests are paused or being stepped through.
    pub gates: Map<BrokerId, Gate>,
    alter_partition_held: Map<BrokerId, VecDeque<Waiting>>,
    alter_partition_response_lost: Set<BrokerId>,
    metadata_held: Map<BrokerId, VecDeque<Waiting>>,
    /// The sender and receiver of each request that awaits a response.
    outstanding: Map<MessageId, (Node, Node)>,
    lose_request_of: Set<SendId>,
    lose_response_of: Set<SendId>,
}

impl Network {
    /// Creates the network as it is at the start of a run.
    pub fn new(settings: &Settings) -> Network {
        let mut network = Network::default();
        for &broker in &settings.brokers {
            let held = settings.fetch_mode == FetchMode::Manual;
            network.gates.insert(
                broker,
                Gate {
                    held,
                    ..Gate::default()
                },
            );
        }
        network
    }

    /// Routes a message sent at `now`, storing it if it is held.
    pub fn send(
        &mut self,
        settings: &Settings,
        now: Millis,
        id: MessageId,
        message: &Arc<Message>,
    ) -> Fate {
        match message.reply_to {
            Some(request) => {
                self.outstanding.remove(&request);
            }
            None if is_request(&message.body) => {
                self.outstanding.insert(id, (message.from, message.to));
            }
            None => {}
        }

        let link = (message.from, message.to);
        if self.take_scripted_drop(message) {
            return Fate::Dropped;
        }
        if self.cut.contains(&link) {
            return Fate::Cut;
        }
        if self.try_hold(id, message) {
            return Fate::Held;
        }
        Fate::Arrives(self.arrival(settings, now, message))
    }

    /// Whether the script asked for this message to be dropped. Uses up a one-time request to drop.
    fn take_scripted_drop(&mut self, message: &Message) -> bool {
        let link = (message.from, message.to);
        if let Some(left) = self.lose_next.get_mut(&link) {
            *left -= 1;
            if *left == 0 {
                self.lose_next.remove(&link);
            }
            return true;
        }

        match &message.body {
            Body::ProduceRequest(request) => {
                request.attempt == 1 && self.lose_request_of.remove(&request.send)
            }
            Body::ProduceResponse(response) => self.lose_response_of.remove(&response.send),
            Body::AlterPartitionResponse(_) => {
                matches!(message.to, Node::Broker(b) if self.alter_partition_response_lost.contains(&b))
            }
            Body::FetchResponse(_) => {
                let Node::Broker(follower) = message.to else {
                    return false;
                };
                self.gates.get(&follower).is_some_and(|gate| {
                    gate.lose_responses
                        && gate.in_round.is_some()
                        && gate.in_round == message.reply_to
                })
            }
            _ => false,
        }
    }

    /// Stores the message for later delivery if the script is holding back such messages. Returns
    /// whether it did.
    fn try_hold(&mut self, id: MessageId, message: &Arc<Message>) -> bool {
        let waiting = (id, Arc::clone(message));
        match (&message.body, message.from, message.to) {
            // A fetcher's epoch and offset queries share its connection, so they pause too.
            // Observed on 0.11.0.3, where a paused follower truncated only after resuming.
            (
                Body::FetchRequest(_)
                | Body::OffsetsForLeaderEpochRequest(_)
                | Body::ListOffsetsRequest(_),
                Node::Broker(follower),
                _,
            ) => {
                let gate = self.gates.entry(follower).or_default();
                if gate.held {
                    // Overwrite any held request. A fetcher has only one request in flight, so the
                    // older one is from a fetcher that has since been replaced.
                    gate.waiting = Some(waiting);
                    return true;
                }
                if gate.rounds > 0
                    && gate.in_round.is_none()
                    && matches!(message.body, Body::FetchRequest(_))
                {
                    // The follower is not paused, so let the request through and count it towards
                    // the `fetch` step.
                    gate.in_round = Some(id);
                }
            }
            (Body::AlterPartitionRequest(_), Node::Broker(broker), _) => {
                if let Some(queue) = self.alter_partition_held.get_mut(&broker) {
                    queue.push_back(waiting);
                    return true;
                }
            }
            (Body::Metadata(_), _, Node::Broker(broker)) => {
                if let Some(queue) = self.metadata_held.get_mut(&broker) {
                    queue.push_back(waiting);
                    return true;
                }
            }
            _ => {}
        }

        if let Some(queue) = self.held.get_mut(&(message.from, message.to)) {
            queue.push_back((id, Arc::clone(message)));
            return true;
        }
        false
    }

    /// The arrival time of a message sent at `now`. Each link delivers in order.
    pub fn arrival(&mut self, settings: &Settings, now: Millis, message: &Message) -> Millis {
        let link = (message.from, message.to);
        let usual = match message.body {
            Body::Metadata(_) => settings.metadata_latency,
            _ => settings.link_latency,
        };
        let latency = self.latency.get(&link).copied().unwrap_or(usual);
        let last = self.last_arrival.entry(link).or_default();
        *last = now.plus(latency).max(*last);
        *last
    }

    /// Whether the link from `from` to `to` is cut.
    pub fn is_cut(&self, from: Node, to: Node) -> bool {
        self.cut.contains(&(from, to))
    }

    /// Whether messages from one node to another are held.
    pub fn is_held(&self, from: Node, to: Node) -> bool {
        self.held.contains_key(&(from, to))
    }

    /// Whether a request still awaits its response.
    pub fn is_outstanding(&self, request: MessageId) -> bool {
        self.outstanding.contains_key(&request)
    }

    /// Drops a request whose connection broke, and returns its sender and receiver.
    pub fn forget(&mut self, request: MessageId) -> Option<(Node, Node)> {
        self.outstanding.remove(&request)
    }

    /// Drops a stopped node's traffic. Returns the failed requests to it as `(request, sender,
    /// receiver)`.
    pub fn node_died(&mut self, node: Node) -> Vec<(MessageId, Node, Node)> {
        let broken = self.break_requests_where(|from, to| to == node && from != node);
        self.outstanding.retain(|_, (from, _)| *from != node);

        if let Node::Broker(broker) = node {
            if let Some(gate) = self.gates.get_mut(&broker) {
                gate.waiting = None;
                gate.in_round = None;
            }
            if let Some(queue) = self.alter_partition_held.get_mut(&broker) {
                queue.clear();
            }
            if let Some(queue) = self.metadata_held.get_mut(&broker) {
                queue.clear();
            }
        }

        for (&(from, to), queue) in &mut self.held {
            if from == node || to == node {
                queue.clear();
            }
        }
        broken
    }

    /// Removes and returns the outstanding requests whose sender and receiver satisfy `breaks`.
    fn break_requests_where(
        &mut self,
        breaks: impl Fn(Node, Node) -> bool,
    ) -> Vec<(MessageId, Node, Node)> {
        let broken: Vec<_> = self
            .outstanding
            .iter()
            .filter(|(_, (from, to))| breaks(*from, *to))
            .map(|(id, (f, t))| (*id, *f, *t))
            .collect();
        for (id, ..) in &broken {
            self.outstanding.remove(id);
        }
        broken
    }

    /// Cuts a link in both directions. Returns the failed requests as `(request, sender,
    /// receiver)`.
    pub fn cut_link(&mut self, a: Node, b: Node) -> Vec<(MessageId, Node, Node)> {
        self.cut.insert((a, b));
        self.cut.insert((b, a));
        self.break_requests_where(|from, to| (from, to) == (a, b) || (from, to) == (b, a))
    }

    /// Restores a link. Returns false if it was not cut.
    pub fn heal_link(&mut self, a: Node, b: Node) -> bool {
        let one = self.cut.remove(&(a, b));
        self.cut.remove(&(b, a)) || one
    }

    /// Returns the two ends of every link that is cut.
    pub fn cuts(&self) -> impl Iterator<Item = (Node, Node)> + '_ {
        self.cut.iter().copied()
    }

    /// Sets the latency from `from` to `to`, without changing the opposite direction.
    pub fn slow(&mut self, from: Node, to: Node, latency: Millis) {
        self.latency.insert((from, to), latency);
    }

    /// Holds back every message from one node to another until the link is released.
    pub fn hold_link(&mut self, from: Node, to: Node) {
        self.held.entry((from, to)).or_default();
    }

    /// Releases `count` held messages. Without a count, releases all and ends the hold.
    pub fn release_link(&mut self, from: Node, to: Node, count: Option<u32>) -> Vec<Waiting> {
        release(&mut self.held, (from, to), count)
    }

    /// Drops the next message from one node to another.
    pub fn lose_next(&mut self, from: Node, to: Node) {
        *self.lose_next.entry((from, to)).or_default() += 1;
    }

    /// Holds back a broker's AlterPartition requests until they are released.
    pub fn hold_alter_partition(&mut self, broker: BrokerId) {
        self.alter_partition_held.entry(broker).or_default();
    }

    /// Releases a broker's AlterPartition requests and stops dropping their responses.
    pub fn release_alter_partition(&mut self, broker: BrokerId) -> Vec<Waiting> {
        self.alter_partition_response_lost.remove(&broker);
        release(&mut self.alter_partition_held, broker, None)
    }

    /// Whether a broker's AlterPartition requests are held.
    pub fn holds_alter_partition(&self, broker: BrokerId) -> bool {
        self.alter_partition_held.contains_key(&broker)
    }

    /// Drops the responses to a broker's AlterPartition requests.
    pub fn lose_alter_partition_response(&mut self, broker: BrokerId) {
        self.alter_partition_response_lost.insert(broker);
    }

    /// Holds back the controller's metadata updates to a broker.
    pub fn hold_metadata(&mut self, broker: BrokerId) {
        self.metadata_held.entry(broker).or_default();
    }

    /// Releases `count` held metadata images, or all of them, which ends the hold. Only the last is
    /// delivered, because a lagging broker applies its backlog as one change
    /// (`MetadataLoader.handleCommit`).
    pub fn release_metadata(&mut self, broker: BrokerId, count: Option<u32>) -> Option<Waiting> {
        release(&mut self.metadata_held, broker, count).pop()
    }

    /// Drops the first request of a produce call.
    pub fn lose_request_of(&mut self, send: SendId) {
        self.lose_request_of.insert(send);
    }

    /// Drops the first response to a produce call.
    pub fn lose_response_of(&mut self, send: SendId) {
        self.lose_response_of.insert(send);
    }
}

fn release<K: Ord + Copy>(
    held: &mut Map<K, VecDeque<Waiting>>,
    key: K,
    count: Option<u32>,
) -> Vec<Waiting> {
    match count {
        None => held.remove(&key).map(Vec::from).unwrap_or_default(),
        Some(count) => {
            let Some(queue) = held.get_mut(&key) else {
                return Vec::new();
            };
            let most = (count as usize).min(queue.len());
            queue.drain(..most).collect()
        }
    }
}

/// Whether a message is a request that expects a response.
pub fn is_request(body: &Body) -> bool {
    match body {
        Body::ProduceRequest(request) => request.acks != Acks::None,
        Body::FetchRequest(_)
        | Body::OffsetsForLeaderEpochRequest(_)
        | Body::ListOffsetsRequest(_)
        | Body::AlterPartitionRequest(_)
        | Body::RegistrationRequest(_)
        | Body::HeartbeatRequest(_) => true,
        _ => false,
    }
}
