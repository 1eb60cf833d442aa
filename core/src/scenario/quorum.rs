//! Tracks which voters are running and connected to each other while a script's steps are parsed.

use super::placement::{Placement, Voter};
use super::value::Action;
use crate::kafka::ids::BrokerId;
use crate::kafka::map::Set;
use crate::kafka::message::Node;

/// A broker or a dedicated controller, as the target of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Host {
    /// A broker, which may also be a voter.
    Broker(BrokerId),
    /// A dedicated controller, by its index among the voters.
    Controller(usize),
}

/// The hosts of a cluster, and the faults that the script's steps have caused so far.
#[derive(Default)]
pub(super) struct Quorum {
    hosts: Vec<Host>,
    voters: Vec<Host>,
    pub down: Set<Host>,
    /// The hosts that are still shutting down, so that `start` has no effect on them.
    pub stopping: Set<Host>,
    /// The hosts that were live when a `stop` reached them, and have not started since.
    pub stopped_cleanly: Set<Host>,
    /// The active controller. `None` with ZooKeeper, or if the script marks no voter as `:active`.
    pub active: Option<Host>,
    frozen: Set<Host>,
    blackholed: Set<Host>,
    /// Both directions of every link that is cut.
    cuts: Set<(Host, Host)>,
}

impl Quorum {
    pub fn new(placement: &Placement) -> Quorum {
        let host = |(place, voter): (usize, &Voter)| match voter {
            Voter::Broker(broker) => Host::Broker(*broker),
            Voter::Zone(_) => Host::Controller(place),
        };
        let voters: Vec<Host> = placement.voters().iter().enumerate().map(host).collect();
        let brokers = placement.brokers.iter().copied().map(Host::Broker);
        let controllers = voters
            .iter()
            .copied()
            .filter(|host| matches!(host, Host::Controller(_)));
        Quorum {
            hosts: brokers.chain(controllers).collect(),
            voters,
            ..Quorum::default()
        }
    }

    pub fn hosts(&self) -> &[Host] {
        &self.hosts
    }

    pub fn voters(&self) -> &[Host] {
        &self.voters
    }

    /// Records the effect of a fault or repair on `host`. `host` replaces the action's target,
    /// which can only be a broker.
    pub fn apply(&mut self, action: &Action, host: Host) {
        match action {
            // A frozen process does not react to SIGTERM.
            Action::Stop(_) if self.frozen.contains(&host) => {}
            Action::Stop(_) => {
                if self.is_live(host) {
                    self.stopped_cleanly.insert(host);
                }
                self.down.insert(host);
            }
            Action::Kill(_) | Action::Wipe(_) | Action::PowerLoss { .. } => {
                self.down.insert(host);
                self.frozen.remove(&host);
                self.stopping.remove(&host);
            }
            Action::Start { .. } if !self.stopping.contains(&host) => {
                self.down.remove(&host);
                self.stopped_cleanly.remove(&host);
            }
            Action::Freeze(_) if !self.down.contains(&host) => {
                self.frozen.insert(host);
            }
            Action::Thaw(_) | Action::Bounce { .. } => {
                self.frozen.remove(&host);
            }
            Action::Blackhole(_) => {
                self.blackholed.insert(host);
            }
            Action::Isolate(_) | Action::Heal(_) => {
                let is_cut = matches!(action, Action::Isolate(_));
                for other in self.hosts.clone() {
                    self.set_cut(host, other, is_cut);
                }
                if !is_cut {
                    self.blackholed.remove(&host);
                }
            }
            Action::Cut(_, Node::Broker(other)) => self.set_cut(host, Host::Broker(*other), true),
            Action::HealLink(_, Node::Broker(other)) => {
                self.set_cut(host, Host::Broker(*other), false)
            }
            _ => {}
        }
    }

    pub fn heal_all(&mut self) {
        self.cuts = Set::new();
        self.blackholed = Set::new();
    }

    pub fn set_cut(&mut self, a: Host, b: Host, is_cut: bool) {
        for link in [(a, b), (b, a)] {
            if is_cut && a != b {
                self.cuts.insert(link);
            } else {
                self.cuts.remove(&link);
            }
        }
    }

    pub fn is_cut(&self, a: Host, b: Host) -> bool {
        self.cuts.contains(&(a, b))
    }

    /// Whether a host is neither down, frozen nor blackholed. Ignores cut links.
    pub fn is_live(&self, host: Host) -> bool {
        let faults = [&self.down, &self.frozen, &self.blackholed];
        faults.iter().all(|hosts| !hosts.contains(&host))
    }

    /// Returns every voter that belongs to some quorum: more than half of the voters, all live and
    /// connected to each other. Empty if there is no quorum.
    pub fn majority(&self) -> Vec<Host> {
        let mut live = self.voters.clone();
        live.retain(|voter| self.is_live(*voter));
        let needed = self.voters.len() / 2 + 1;
        let is_member = |voter: &Host| self.has_connected_group(*voter, &live, needed);
        live.iter().copied().filter(is_member).collect()
    }

    /// Whether `voter` and some of the `candidates` form a group of `size` hosts that are all
    /// connected to each other.
    fn has_connected_group(&self, voter: Host, candidates: &[Host], size: usize) -> bool {
        if size <= 1 {
            return true;
        }

        let mut peers = candidates.to_vec();
        peers.retain(|peer| *peer != voter && !self.is_cut(voter, *peer));
        (0..peers.len())
            .any(|index| self.has_connected_group(peers[index], &peers[index + 1..], size - 1))
    }

    /// Replaces an active controller that has left `majority` with the next voter in `majority`,
    /// wrapping around. Returns the replaced controller, or `None` if nothing changed.
    pub fn replace_active(&mut self, majority: &[Host]) -> Option<Host> {
        let lost = self.active.filter(|active| !majority.contains(active))?;
        let mut later = self.voters.iter().skip_while(|voter| **voter != lost);
        let next = later.find(|voter| majority.contains(voter));
        let successor = *next.or(majority.first())?;
        self.active = Some(successor);
        Some(lost)
    }

    /// Whether a broker has a link to the active controller. If `majority` holds no active
    /// controller, a link to any of its members counts.
    pub fn reaches(&self, broker: BrokerId, majority: &[Host]) -> bool {
        let has_link = |voter: &Host| !self.is_cut(Host::Broker(broker), *voter);
        match self.active.filter(|active| majority.contains(active)) {
            Some(active) => has_link(&active),
            None => majority.iter().any(has_link),
        }
    }
}

/// Returns the broker whose process or network an action changes: broker 2 for both `kill 2` and
/// `cut 2 3`. `None` for an action on a link to the controller or to a client.
pub(super) fn affected_broker(action: &Action) -> Option<BrokerId> {
    match *action {
        Action::Stop(broker)
        | Action::Kill(broker)
        | Action::Wipe(broker)
        | Action::PowerLoss { broker, .. }
        | Action::Start { broker, .. }
        | Action::Bounce { broker, .. }
        | Action::Freeze(broker)
        | Action::Thaw(broker)
        | Action::Blackhole(broker)
        | Action::Isolate(broker)
        | Action::Heal(broker)
        | Action::Cut(Node::Broker(broker), Node::Broker(_))
        | Action::HealLink(Node::Broker(broker), Node::Broker(_)) => Some(broker),
        _ => None,
    }
}
