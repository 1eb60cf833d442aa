//! The search's events that involve the controller: session expiry, fencing, restarts, shutdowns
//! and leader moves. If several replicas could win an election, each winner is a separate outcome,
//! forced by reordering the replica list.
//!
//! `index` is a broker's position among the replicas.

use super::baseline;
use super::outbox::Outbox;
use super::replica::{Kind, key};
use super::world::{BrokerStateId, ControllerStateId, Decision, DecisionSpan, World};
use crate::kafka::broker::Broker;
use crate::kafka::controller::Controller;
use crate::kafka::ids::Millis;
use crate::kafka::message::Body;
use crate::kafka::topic::ElectionKind;

/// The maximum number of heartbeats that the search exchanges to complete one controlled shutdown.
const MAX_HEARTBEATS: usize = 8;

impl World {
    /// Computes the distinct outcomes of the event `act` by running it with each replica first in
    /// the election order. `act` returns false if the event is impossible.
    fn outcomes(
        &mut self,
        key: u64,
        broker: Option<BrokerStateId>,
        controller: ControllerStateId,
        act: impl Fn(&World, Option<&mut Broker>, &mut Controller, &mut Outbox) -> bool,
    ) -> DecisionSpan {
        if let Some(known) = self.decided.get(key) {
            return known;
        }

        let first = self.decisions.len();
        let epoch_before = self.controllers.get(controller).partition.leader_epoch;
        for winner in 0..self.ids.len() {
            let mut deciding = self.controllers.get(controller).clone();
            // Moving a replica to the front makes it win the election, if it is eligible.
            deciding.partition.replicas[..=winner].rotate_right(1);
            let mut process = broker.map(|number| self.broker_state(number));
            let mut outbox = Outbox::default();
            if !act(self, process.as_mut(), &mut deciding, &mut outbox) {
                break;
            }

            // Every stored controller state has the base partition epoch.
            let wrote = deciding.partition.partition_epoch != baseline::BASE_PARTITION_EPOCH;
            let elected = deciding.partition.leader_epoch != epoch_before;
            let decision = Decision {
                broker: process.map(|process| self.intern_broker(&process)),
                controller: self.intern_controller(deciding),
                wrote,
            };
            if !self.decisions[first..].contains(&decision) {
                self.decisions.push(decision);
            }

            // Replica order matters only in an election, and every election starts a leader epoch.
            if !elected {
                break;
            }
        }

        let found = (first as u32, (self.decisions.len() - first) as u32);
        self.decided.insert(key, found);
        found
    }

    /// Computes the distinct election outcomes of an event that changes a broker as well as the
    /// controller.
    fn broker_outcomes(
        &mut self,
        kind: Kind,
        broker: BrokerStateId,
        controller: ControllerStateId,
        act: impl Fn(&World, &mut Broker, &mut Controller, &mut Outbox) -> bool,
    ) -> DecisionSpan {
        let key = key(kind, broker, controller, 0);
        self.outcomes(
            key,
            Some(broker),
            controller,
            |world, broker, controller, outbox| {
                broker.is_some_and(|broker| act(world, broker, controller, outbox))
            },
        )
    }

    /// Expires the session of a stopped broker.
    pub fn session_expires(&mut self, controller: ControllerStateId, index: u8) -> DecisionSpan {
        let key = key(Kind::SessionExpires, controller, 0, index);
        self.outcomes(key, None, controller, |world, _, deciding, outbox| {
            let id = world.ids[usize::from(index)];
            if let Some(registration) = deciding.brokers.get_mut(&id) {
                registration.last_contact = Millis(0);
            }
            deciding.check_sessions(&world.context(), outbox);
            true
        })
    }

    /// Fences a running broker.
    pub fn fence(&mut self, controller: ControllerStateId, index: u8) -> DecisionSpan {
        let key = key(Kind::Fence, controller, 0, index);
        self.outcomes(key, None, controller, |world, _, deciding, outbox| {
            let id = world.ids[usize::from(index)];
            deciding.fence(&world.context(), id, outbox).is_ok()
        })
    }

    /// Unfences a running broker with its next heartbeat.
    pub fn unfence(
        &mut self,
        broker: BrokerStateId,
        controller: ControllerStateId,
    ) -> DecisionSpan {
        self.broker_outcomes(
            Kind::Unfence,
            broker,
            controller,
            |world, process, deciding, outbox| {
                process.send_heartbeat(outbox);
                world.heartbeat(process, deciding, outbox);
                true
            },
        )
    }

    /// Moves leadership to the replica at `index`.
    pub fn move_leader(&mut self, controller: ControllerStateId, index: u8) -> DecisionSpan {
        let key = key(Kind::Move, controller, 0, index);
        self.outcomes(key, None, controller, |world, _, deciding, outbox| {
            let kind = ElectionKind::Named(world.ids[usize::from(index)]);
            deciding.elect(&world.context(), kind, outbox).is_ok()
        })
    }

    /// Restarts a broker, which loads its log, registers, reads the latest metadata and is
    /// unfenced.
    pub fn restart(
        &mut self,
        broker: BrokerStateId,
        controller: ControllerStateId,
    ) -> DecisionSpan {
        self.broker_outcomes(
            Kind::Restart,
            broker,
            controller,
            |world, process, deciding, outbox| {
                let context = world.context();
                process.start(&context, None, outbox);
                let Some((id, request)) = outbox.take() else {
                    return false;
                };
                deciding.handle(&context, id, process.id, &request.body, outbox);

                if let Some((_, answer)) = outbox.take()
                    && let Body::RegistrationResponse(response) = &answer.body
                {
                    process.registration_answered(&context, Some(response), outbox);
                }

                process.apply_metadata(&context, &deciding.image(), outbox);
                world.heartbeat(process, deciding, outbox);
                process.apply_metadata(&context, &deciding.image(), outbox);
                true
            },
        )
    }

    /// Runs a controlled shutdown to completion.
    pub fn clean_shutdown(
        &mut self,
        broker: BrokerStateId,
        controller: ControllerStateId,
    ) -> DecisionSpan {
        self.broker_outcomes(
            Kind::Clean,
            broker,
            controller,
            |world, process, deciding, outbox| {
                process.begin_shutdown(outbox);
                for _ in 0..MAX_HEARTBEATS {
                    if !process.is_up() {
                        return true;
                    }
                    if outbox.peek().is_none() {
                        process.send_heartbeat(outbox);
                    }
                    world.heartbeat(process, deciding, outbox);
                }
                !process.is_up()
            },
        )
    }

    /// Delivers the pending heartbeat to the controller, and the response to the broker.
    fn heartbeat(&self, broker: &mut Broker, controller: &mut Controller, outbox: &mut Outbox) {
        // A broker that just became a follower may have queued a fetch request. Skip it, because
        // fetching is a separate event.
        let is_heartbeat = |body: &Body| matches!(body, Body::HeartbeatRequest(_));
        let request = core::iter::from_fn(|| outbox.take()).find(|(_, m)| is_heartbeat(&m.body));
        let Some((id, request)) = request else {
            return;
        };

        controller.handle(&self.context(), id, broker.id, &request.body, outbox);
        if let Some((_, answer)) = outbox.take()
            && let Body::HeartbeatResponse(response) = &answer.body
        {
            broker.heartbeat_answered(&self.context(), id, Some(response), outbox);
        }
    }
}
