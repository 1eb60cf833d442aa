//! The faults of each broker, and the broker on which the fault of a link is shown.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::Node;

use super::ClusterStatus;

/// A fault of a broker or of one of its links, from the worst to the mildest. Views match this
/// exhaustively.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerFault {
    /// The broker process is not running.
    Down,
    /// The broker process is suspended, as in a long GC pause.
    Frozen,
    /// No packet reaches or leaves the broker, and no connection closes.
    Blackholed,
    /// The broker's links to the controller and to every other replica are cut.
    Isolated,
    /// The leader's links to all its followers are cut, but it still reaches the controller.
    CutFromFollowers,
    CutFrom(Node),
    /// The link to this node holds messages back, in either direction.
    HeldLink(Node),
    /// The broker runs, but its replica fetching is paused.
    Paused,
    /// The link to this node has more than the usual latency, in either direction.
    SlowLink(Node),
    /// The broker waits between its fetches.
    SlowFetch,
}

impl BrokerFault {
    /// Whether the fault only delays the broker's work, and does not stop it.
    pub fn is_slowdown(self) -> bool {
        matches!(self, BrokerFault::SlowLink(_) | BrokerFault::SlowFetch)
    }

    /// The node at the other end of a faulty link.
    fn peer(self) -> Option<Node> {
        match self {
            BrokerFault::CutFrom(peer)
            | BrokerFault::HeldLink(peer)
            | BrokerFault::SlowLink(peer) => Some(peer),
            _ => None,
        }
    }
}

/// Links, as (sender, receiver), that have the same fault.
pub(super) type Links = Set<(Node, Node)>;

pub(super) fn connects(links: &Links, a: Node, b: Node) -> bool {
    links.contains(&(a, b)) || links.contains(&(b, a))
}

impl ClusterStatus {
    /// All faults that are shown on the broker, the worst first.
    pub fn faults_of(&self, broker: BrokerId) -> Vec<BrokerFault> {
        let of_broker = [
            (&self.down, BrokerFault::Down),
            (&self.frozen, BrokerFault::Frozen),
            (&self.blackholed, BrokerFault::Blackholed),
            (&self.isolated, BrokerFault::Isolated),
        ];
        let present = of_broker.iter().filter(|(set, _)| set.contains(broker));
        let mut faults: Vec<BrokerFault> = present.map(|(_, fault)| *fault).collect();
        if self.down.contains(broker) {
            return faults;
        }

        if !self.isolated.contains(broker) {
            faults.extend(self.cuts_shown_on(broker));
        }
        let held = self.peers_shown_on(broker, &self.held);
        faults.extend(held.into_iter().map(BrokerFault::HeldLink));

        let fetches = !self.leaders.contains(broker);
        let is_paused = fetches && self.paused.contains(broker);
        faults.extend(is_paused.then_some(BrokerFault::Paused));
        let slow = self.peers_shown_on(broker, &self.slow_links);
        faults.extend(slow.into_iter().map(BrokerFault::SlowLink));
        if fetches && !is_paused && self.fetch_delays.contains_key(&broker) {
            faults.push(BrokerFault::SlowFetch);
        }
        faults
    }

    /// The broker's worst fault, for a view that has room for one. A link between two followers
    /// carries nothing, so it does not count.
    pub fn fault_of(&self, broker: BrokerId) -> Option<BrokerFault> {
        let leader = self.partition.leader;
        let is_in_use = |fault: &BrokerFault| match fault.peer() {
            Some(Node::Broker(peer)) => leader == Some(broker) || leader == Some(peer),
            _ => true,
        };
        self.faults_of(broker).into_iter().find(is_in_use)
    }

    /// Whether the broker's links have `fault`, even if it is now shown on their other end.
    pub fn has_link_fault(&self, broker: BrokerId, fault: BrokerFault) -> bool {
        let node = Node::Broker(broker);
        match fault {
            BrokerFault::CutFromFollowers => self.affects_all_replicas(broker, &self.cuts),
            BrokerFault::CutFrom(peer) => self.is_cut(node, peer),
            BrokerFault::HeldLink(peer) => self.is_held(node, peer),
            BrokerFault::SlowLink(peer) => self.is_slow_link(node, peer),
            _ => false,
        }
    }

    fn cuts_shown_on(&self, broker: BrokerId) -> Vec<BrokerFault> {
        let mut peers = self.peers_shown_on(broker, &self.cuts);
        let mut faults = Vec::new();
        if self.partition.leader == Some(broker)
            && self
                .other_replicas(broker)
                .all(|follower| peers.contains(&follower))
            && self.other_replicas(broker).count() > 1
        {
            faults.push(BrokerFault::CutFromFollowers);
            peers.retain(|peer| !matches!(peer, Node::Broker(_)));
        }
        faults.extend(peers.into_iter().map(BrokerFault::CutFrom));
        faults
    }

    /// The other ends of those `links` whose fault is shown on `broker`.
    ///
    /// A link to a client or the controller is shown on its broker. A link between two brokers is
    /// shown on the one that is worse off: isolated, or else affected on its links to all other
    /// replicas. If they are alike, it is shown on the follower.
    fn peers_shown_on(&self, broker: BrokerId, links: &Links) -> Vec<Node> {
        let rank = |id: BrokerId| {
            (
                self.isolated.contains(id),
                self.affects_all_replicas(id, links),
                self.partition.leader != Some(id),
                id,
            )
        };
        let mut both_directions = links.clone();
        both_directions.extend(links.iter().map(|&(a, b)| (b, a)));
        both_directions
            .iter()
            .filter(|(own, _)| *own == Node::Broker(broker))
            .map(|(_, peer)| *peer)
            .filter(|peer| !matches!(*peer, Node::Broker(id) if rank(id) > rank(broker)))
            .collect()
    }

    fn affects_all_replicas(&self, broker: BrokerId, links: &Links) -> bool {
        self.other_replicas(broker)
            .all(|peer| connects(links, Node::Broker(broker), peer))
    }

    fn other_replicas(&self, broker: BrokerId) -> impl Iterator<Item = Node> {
        let replicas = self.partition.replicas.iter().copied();
        replicas.filter(move |id| *id != broker).map(Node::Broker)
    }
}
