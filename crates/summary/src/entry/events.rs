//! Finds the events of a run's entries. A step that changed nothing is none.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Incident};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::value::{Action, StepOutcome};

use super::{Elected, Entry, EntryEvent};
use crate::cause::{expired_session, removal_rule};
use crate::facts::{Facts, LONG_WAIT};
use crate::index::{BrokerFault, ClusterStatus, ElectionKind, Fault, FaultKind, PartitionChange};
use crate::interval::FOREVER;
use crate::timeout::Timeout;

/// The entries of all events in order, without effects.
pub(super) fn find(facts: Facts<'_>) -> Vec<Entry> {
    let mut finder = Finder {
        facts,
        entries: Vec::new(),
    };
    for event in facts.run.infrequent_events() {
        finder.read(event);
    }
    for change in facts.index.partition_changes() {
        finder.read_election(change);
    }

    finder.entries.sort_by_cached_key(|entry| entry.id);
    finder.entries
}

struct Finder<'a> {
    facts: Facts<'a>,
    entries: Vec<Entry>,
}

impl Finder<'_> {
    fn read(&mut self, event: &Event) {
        let facts = self.facts;
        if let Some(broker) = expired_session(facts, event) {
            return self.read_expiry(event, broker);
        }

        match event.kind {
            EventKind::Step { step } => self.read_step(event, step as usize),
            // A disk can also be lost while its broker is down, which is no new fault.
            EventKind::Incident {
                broker,
                what: Incident::DiskWiped,
            } => {
                let fault = EntryEvent::Fault(FaultKind::DiskLoss);
                self.add(event.id, fault, [broker], self.return_of(broker, event.at));
            }
            EventKind::BrokerStarted { broker, .. } => {
                let must_wait = is_refused(facts, event, broker);
                let restart = EntryEvent::Restart { must_wait };
                self.add(
                    event.id,
                    restart,
                    [broker],
                    self.return_of(broker, event.at),
                );
            }
            EventKind::ControllerStopped => {
                let back = facts.index.next_event(event.id, &|it| !it.controller_down);
                let until = back.map_or(FOREVER, |id| facts.event(id).at);
                self.add(event.id, EntryEvent::ControllerDown, [], until);
            }
            EventKind::ControllerStarted { elected } => {
                let what = if elected {
                    EntryEvent::Timeout(Timeout::QUORUM_FETCH_TIMEOUT)
                } else {
                    EntryEvent::ControllerUp
                };
                self.add(event.id, what, [], event.at);
            }
            EventKind::ConfigSet {
                name,
                ref value,
                result: Ok(()),
            } => self.add(
                event.id,
                EntryEvent::ConfigSet(name, value.clone()),
                [],
                FOREVER,
            ),
            _ if let Some(change) = facts.index.partition_change(event.id) => {
                self.read_isr_change(event, change);
                self.read_reassignment(change);
            }
            _ => {}
        }
    }

    /// Adds the fault that a step caused, and its repair.
    fn read_step(&mut self, event: &Event, step: usize) {
        let Facts { run, index, .. } = self.facts;
        if matches!(run.steps[step].outcome, StepOutcome::Impossible(_)) {
            return;
        }
        let Some(interval) = index.fault_of_step(event, &run.scenario.steps[step].action) else {
            return;
        };
        let Fault::Broker(broker, kind) = interval.by else {
            return;
        };

        let fault = interval.by;
        let is_felt =
            |status: &ClusterStatus| fault.persists(status) && is_felt(status, broker, kind);
        let began = index.next_event(event.id, &is_felt);
        let began = began.filter(|id| interval.period().contains(self.facts.event(*id).at));
        let Some(began) = began.filter(|_| kind != FaultKind::DiskLoss) else {
            return;
        };

        let until = match kind.peer() {
            Some(Node::Producer | Node::Consumer) => interval.end_or_forever(),
            _ => self.return_of(broker, interval.end_or_forever()),
        };
        self.add(began, EntryEvent::Fault(kind), [broker], until);

        // A restart has its own event, and a frozen process that is killed does not recover.
        let Some(ended) = index.next_event(began, &|status| !fault.persists(status)) else {
            return;
        };
        let [before, after] = [ended.0, ended.0 + 1].map(|n| index.status_after_events(n));
        let is_killed = after.down.contains(broker) && !before.down.contains(broker);
        if is_felt(before) && !kind.ends_process() && !is_killed {
            self.add(ended, EntryEvent::Repair(kind), [broker], until);
        }
    }

    fn read_expiry(&mut self, event: &Event, broker: BrokerId) {
        let timeout = Timeout::session_timeout(self.facts.settings());
        let before = self.facts.index.status_after_events(event.id.0);
        let is_registration = matches!(event.kind, EventKind::BrokerRegistered { .. });

        let what = if !is_registration && !before.fenced.contains(broker) {
            EntryEvent::SessionExpired(timeout)
        } else if before.registering.contains(broker) {
            EntryEvent::OldSessionExpired(timeout)
        } else {
            return;
        };
        self.add(event.id, what, [broker], event.at);
    }

    fn read_isr_change(&mut self, event: &Event, change: &PartitionChange) {
        if !change.is_proposed_by_leader() {
            return;
        }

        let (left, joined) = (change.left_isr(), change.joined_isr());
        // The join that completes a reassignment removes the old replicas, which did not lag.
        if !joined.is_empty() {
            self.add(event.id, EntryEvent::JoinedIsr, joined.iter(), event.at);
        } else if !left.is_empty() {
            let limit = Timeout::replica_lag_time(self.facts.settings());
            let what = match removal_rule(self.facts, event) {
                Some(Rule::LagMessages) => EntryEvent::TooFarBehind,
                rule => EntryEvent::LeftIsr((rule == Some(Rule::IsrShrink)).then_some(limit)),
            };
            self.add(event.id, what, left.iter(), event.at);
        }
    }

    fn read_reassignment(&mut self, change: &PartitionChange) {
        let what = match change.reason {
            ChangeReason::Reassignment => {
                // The partition keeps parts of an earlier reassignment, so only the step has the target.
                let steps = &self.facts.run.scenario.steps;
                let mut earlier = self.facts.run.events[..change.event.0 as usize]
                    .iter()
                    .rev();
                let target = earlier.find_map(|event| match event.kind {
                    EventKind::Step { step }
                        if let Action::Reassign(target) = &steps[step as usize].action =>
                    {
                        Some(target.clone())
                    }
                    _ => None,
                });
                EntryEvent::Reassignment(target.unwrap_or_default())
            }
            ChangeReason::ReassignmentCancelled => EntryEvent::ReassignmentCancelled,
            _ => return,
        };
        self.add(change.event, what, [], FOREVER);
    }

    /// Adds an election to the timeout or the shutdown that led to it, or else as an entry.
    fn read_election(&mut self, change: &PartitionChange) {
        let facts = self.facts;
        // Sessions that expire together can elect a broker that is fenced in the same millisecond.
        let Some(election) = change
            .election
            .filter(|it| facts.partition_at(it.at).leader == Some(it.winner))
        else {
            return;
        };
        let elected = Elected {
            election,
            change: change.reason.into(),
            is_away: facts.index.at(change.at).is_away(election.winner),
        };

        let has_led_to_it = |entry: &&mut Entry| match (&entry.event, change.reason) {
            (Some(EntryEvent::SessionExpired(_)), ChangeReason::SessionExpired(id)) => {
                entry.at == change.at && entry.brokers.contains(id)
            }
            (
                Some(EntryEvent::Fault(FaultKind::Shutdown)),
                ChangeReason::ControlledShutdown(id),
            ) => {
                (entry.at..=entry.at.plus(LONG_WAIT)).contains(&change.at)
                    && entry.brokers.contains(id)
                    && entry.election.is_none()
                    && election.kind == ElectionKind::Handover
            }
            _ => false,
        };
        match self.entries.iter_mut().rfind(has_led_to_it) {
            Some(entry) => {
                entry.id = entry.id.min(change.event);
                entry.election = Some(elected);
            }
            None => self.entries.push(Entry {
                election: Some(elected),
                ..Entry::new(facts, change.at, change.event)
            }),
        }
    }

    /// Adds an event. Those of one kind in one millisecond, such as a zone's crash, are one.
    fn add(
        &mut self,
        id: EventId,
        event: EntryEvent,
        brokers: impl IntoIterator<Item = BrokerId>,
        relevant_until: Millis,
    ) {
        let at = self.facts.event(id).at;
        let brokers: BrokerSet = brokers.into_iter().collect();
        let event = Some(event);

        match self
            .entries
            .iter_mut()
            .find(|it| it.at == at && it.event == event)
        {
            Some(entry) => {
                entry.brokers = entry.brokers.union(&brokers);
                entry.relevant_until = entry.relevant_until.max(relevant_until);
            }
            None => self.entries.push(Entry {
                event,
                brokers,
                relevant_until,
                ..Entry::new(self.facts, at, id)
            }),
        }
    }

    /// The first time from `since` on at which `broker` runs and is in the ISR.
    fn return_of(&self, broker: BrokerId, since: Millis) -> Millis {
        let in_sync = self.facts.index.spans_where(&|status| {
            status.partition.isr.contains(broker) && !status.misses_heartbeats(broker)
        });
        let next = in_sync.iter().find(|span| span.end_or_forever() > since);
        next.map_or(FOREVER, |span| span.start.max(since))
    }
}

/// Whether a fault of this `kind` has any effect. Only a running follower can stall or fetch slowly.
fn is_felt(status: &ClusterStatus, broker: BrokerId, kind: FaultKind) -> bool {
    match kind {
        FaultKind::Stall => status.faults_of(broker).contains(&BrokerFault::Paused),
        FaultKind::SlowFetch => status.faults_of(broker).contains(&BrokerFault::SlowFetch),
        _ => true,
    }
}

/// Whether a broker's old session blocks the registration that follows its `start`.
fn is_refused(facts: Facts<'_>, start: &Event, id: BrokerId) -> bool {
    let later = facts.run.events[start.id.0 as usize..].iter();
    let mut soon = later.take_while(|event| event.at < start.at.plus(LONG_WAIT));
    let response = soon.find_map(|event| match event.kind {
        EventKind::RegistrationRefused { broker, .. } => {
            (broker == id).then_some(event.cause.rule == Rule::DuplicateRegistration)
        }
        EventKind::BrokerRegistered { broker, .. } => (broker == id).then_some(false),
        _ => None,
    });
    response == Some(true)
}
