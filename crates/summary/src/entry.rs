//! Tells a run as a list of timed entries, as an incident report does. Nothing is ranked: an
//! [`Entry`] has what happened at its time, and what that meant for the application.
//!
//! ```text
//! 10.6 s  Leader 1 crashes. Nobody leads until the controller notices.
//!         └ event           └ effect
//! ```
//!
//! `events` finds the events, `effects` joins the effects to them, and `selection` picks the
//! entries of one incident.

mod countdown;
mod effects;
mod events;
mod selection;
#[cfg(test)]
mod tests;

use highwater_core::kafka::cause::Value;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis};
use highwater_core::kafka::message::Node;

use crate::answer::{LeaderMove, Loss};
use crate::cause::Phase;
use crate::facts::Facts;
use crate::index::{Election, FaultKind};
use crate::interval::Period;
use crate::outages::Service;
use crate::timeout::Timeout;

pub use countdown::Countdown;
pub(crate) use effects::ClientWaits;

/// Entries in order of time: those of a whole run, or of one incident.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EntryList {
    pub entries: Vec<Entry>,
    /// The index of the entry that says most about the incident.
    pub key: Option<usize>,
    /// Whether the run has traffic. Its records are then counted rather than named.
    pub has_traffic: bool,
}

/// One event with its effects. An effect that follows no event is an entry of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub at: Millis,
    /// The event of the run at which this entry begins.
    pub id: EventId,
    pub event: Option<EntryEvent>,
    /// The brokers that `event` happened to. Empty if it concerns the whole cluster.
    pub brokers: BrokerSet,
    /// The controller's leader just before the entry.
    pub leader: Option<BrokerId>,
    /// The election that is the event, or that a timeout or a shutdown led to.
    pub election: Option<Elected>,
    pub effects: Vec<EntryEffect>,
    /// Until when the event shapes what follows: a fault lasts, or its broker is out of the ISR.
    relevant_until: Millis,
}

/// Something that happened to the cluster, other than an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryEvent {
    Fault(FaultKind),
    /// The end of a fault that left the broker's process alive.
    Repair(FaultKind),
    Restart {
        /// Whether the controller refused the new process, because the old session was still open.
        must_wait: bool,
    },
    /// The controller declared the brokers dead.
    SessionExpired(Timeout),
    /// The session of the restarted brokers' previous process ended.
    OldSessionExpired(Timeout),
    /// The leader removed the brokers from the ISR, after this lag limit or at a step of the script.
    LeftIsr(Option<Timeout>),
    /// The leader removed the brokers because of `replica.lag.max.messages` (before Kafka 0.9).
    TooFarBehind,
    JoinedIsr,
    ControllerDown,
    ControllerUp,
    ConfigSet(&'static str, Value),
    /// An operator began to move the partition to these replicas.
    Reassignment(Vec<BrokerId>),
    ReassignmentCancelled,
    /// A timeout that ended a phase of a wait, and that no other event reports.
    Timeout(Timeout),
}

/// An election, with what a reader would not expect of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Elected {
    pub election: Election,
    /// Why the previous leader gave way.
    pub change: LeaderMove,
    /// Whether the winner was down, unresponsive or cut off, unnoticed by the controller.
    pub is_away: bool,
}

/// What an event meant for the application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryEffect {
    /// A phase of a client's wait begins.
    Wait(Service, Phase),
    /// While writes are below min ISR, acknowledged records are unreadable from this time on.
    AckedStayHidden(Millis),
    /// A client's outage or wait ends at this time.
    Resume(Service, Millis),
    /// The first record of a later loss is acknowledged or sent.
    Written(Loss),
    /// The next leader drops the records of a later loss, by truncating to its own HW.
    Truncated(Loss),
    Lost(Loss),
}

impl EntryList {
    /// Every entry of a run.
    pub(crate) fn new(facts: Facts<'_>, clients: [ClientWaits<'_>; 2], losses: &[Loss]) -> Self {
        let mut entries = events::find(facts);
        effects::add(facts, &mut entries, clients, losses);
        EntryList {
            entries,
            key: None,
            has_traffic: facts.run.scenario.has_traffic(),
        }
    }

    pub fn key_entry(&self) -> Option<&Entry> {
        self.entries.get(self.key?)
    }

    pub fn effects(&self) -> impl DoubleEndedIterator<Item = &EntryEffect> {
        self.entries.iter().flat_map(|entry| &entry.effects)
    }

    /// The phases in which `service` waited.
    pub fn phases(&self, service: Service) -> impl DoubleEndedIterator<Item = &Phase> {
        self.effects().filter_map(move |it| it.phase_of(service))
    }

    /// The timeouts that the entries name, each setting once.
    pub fn timeouts(&self) -> Vec<Timeout> {
        let mut timeouts: Vec<Timeout> = Vec::new();
        for timeout in self.entries.iter().filter_map(Entry::timeout) {
            if !timeouts.contains(&timeout) {
                timeouts.push(timeout);
            }
        }
        timeouts
    }
}

impl Entry {
    /// An entry with nothing in it yet, which begins at the event `id`.
    fn new(facts: Facts<'_>, at: Millis, id: EventId) -> Entry {
        Entry {
            at,
            id,
            event: None,
            brokers: BrokerSet::new(),
            leader: facts.index.status_after_events(id.0).partition.leader,
            election: None,
            effects: Vec::new(),
            relevant_until: at,
        }
    }

    /// Whether the entry has an event or an election, and not only effects.
    pub fn has_event(&self) -> bool {
        self.event.is_some() || self.election.is_some()
    }

    /// The largest loss that this entry decides.
    pub fn largest_loss(&self) -> Option<&Loss> {
        let losses = self.effects.iter().filter_map(|effect| match effect {
            EntryEffect::Lost(loss) => Some(loss),
            _ => None,
        });
        losses.max_by_key(|loss| loss.count())
    }

    /// The timeout that ran out in this entry.
    pub fn timeout(&self) -> Option<Timeout> {
        match *self.event.as_ref()? {
            EntryEvent::SessionExpired(timeout)
            | EntryEvent::OldSessionExpired(timeout)
            | EntryEvent::Timeout(timeout) => Some(timeout),
            EntryEvent::LeftIsr(timeout) => timeout,
            _ => None,
        }
    }

    /// Whether the event happened to one of `brokers`, or is of a kind that concerns everyone: an
    /// election, or an event of the controller, the operator or a client's link. `None` stands for
    /// all brokers.
    fn concerns(&self, brokers: Option<&BrokerSet>) -> bool {
        let Some(brokers) = brokers else {
            return self.has_event();
        };

        let peer = match self.event {
            Some(EntryEvent::Fault(kind) | EntryEvent::Repair(kind)) => kind.peer(),
            Some(_) => None,
            None => return self.election.is_some(),
        };
        let concerns_peer = match peer {
            Some(Node::Broker(id)) => brokers.contains(id),
            Some(Node::Producer | Node::Consumer) => true,
            Some(Node::Controller) | None => false,
        };
        let has_broker = self.brokers.iter().any(|id| brokers.contains(id));
        has_broker || concerns_peer || self.brokers.is_empty() || self.election.is_some()
    }
}

impl EntryEffect {
    pub fn phase_of(&self, service: Service) -> Option<&Phase> {
        match self {
            EntryEffect::Wait(own, phase) if *own == service => Some(phase),
            _ => None,
        }
    }

    pub fn loss(&self) -> Option<&Loss> {
        match self {
            EntryEffect::Written(loss) | EntryEffect::Truncated(loss) | EntryEffect::Lost(loss) => {
                Some(loss)
            }
            _ => None,
        }
    }

    /// When the phase or the loss goes on. Other effects are instants within those.
    fn period(&self) -> Option<Period> {
        match self {
            EntryEffect::Wait(_, phase) => Some(phase.period),
            _ => Some(self.loss()?.period),
        }
    }
}
