//! The search's replica events (append, fetch, metadata, ISR changes), run on the broker state
//! machine. Results are cached by the states of the participants, so a transition runs once per
//! pair of broker states instead of once per search state.
//!
//! An event takes and returns state ids. It returns `None` if it is impossible or changes nothing.

use super::event::Asked;
use super::outbox::Outbox;
use super::pack;
use super::world::{BrokerStateId, ControllerStateId, Effect, PartitionRecord, PeerStateId, World};
use crate::kafka::broker::Broker;
use crate::kafka::controller::Controller;
use crate::kafka::ids::{MessageId, Millis, Offset, SendId};
use crate::kafka::message::{Body, FetchResponse, Message, ProduceRequest};
use crate::kafka::record::{Batch, Payload};

/// An upper bound on the round trips in one fetch event. Truncation needs at most one per epoch.
const MAX_EXCHANGES: usize = 40;

/// The kind of a search event, as part of the key under which the event's result is cached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    // The kinds start at 1, because a cache key must not be 0.
    Produce = 1,
    Learn,
    Stop,
    Bounce,
    Forget,
    Fetch,
    FetchLost,
    ChangeIsr,
    ChangeIsrLost,
    Restart,
    Clean,
    SessionExpires,
    Fence,
    Unfence,
    Move,
}

/// Packs all inputs of an event into the key under which its result is cached. An input that the
/// event lacks is 0.
///
/// - `actor` (26 bits) is the state of the broker that acts, or of the controller if it acts alone.
/// - `peer` (26 bits) is the state of the other node, or the partition record that a broker reads.
/// - `argument` (6 bits) is a record number, a replica index or the like.
pub(super) fn key(kind: Kind, actor: u32, peer: u32, argument: u8) -> u64 {
    let append = |key: u64, value: u32, bits: u32| key << bits | u64::from(value % (1 << bits));
    let key = append(kind as u64, actor, 26);
    let key = append(key, peer, 26);
    append(key, argument.into(), 6)
}

impl World {
    /// Returns the cached result of an event between a broker and a peer, and computes it on first
    /// use. The second value is the peer's new state id.
    fn memoized_with_peer(
        &mut self,
        key: u64,
        compute: impl FnOnce(&mut World) -> Option<(Effect, PeerStateId)>,
    ) -> Option<(Effect, PeerStateId)> {
        if let Some(known) = self.memo.get(key) {
            return known;
        }
        let result = compute(self);
        self.memo.insert(key, result);
        result
    }

    /// Returns the cached result of an event of one broker, and computes it on first use.
    fn memoized(
        &mut self,
        key: u64,
        compute: impl FnOnce(&mut World) -> Option<Effect>,
    ) -> Option<Effect> {
        let (effect, _) = self.memoized_with_peer(key, |world| Some((compute(world)?, 0)))?;
        Some(effect)
    }

    /// Stores a broker's state after an event, in which it wrote to `outbox`.
    fn effect_on(&mut self, broker: &Broker, outbox: &Outbox) -> Effect {
        Effect {
            state: self.intern_broker(broker),
            acked: outbox.acked,
        }
    }

    /// Applies `act` to a copy of one broker. Returns `None` if its state is unchanged.
    fn update_broker(
        &mut self,
        broker: BrokerStateId,
        act: impl FnOnce(&World, &mut Broker, &mut Outbox),
    ) -> Option<Effect> {
        let mut copy = self.broker_state(broker);
        let mut outbox = Outbox::default();
        act(self, &mut copy, &mut outbox);

        let effect = self.effect_on(&copy, &outbox);
        (effect.state != broker).then_some(effect)
    }

    /// Sends record `number` as a single batch to a broker that believes it leads.
    pub fn produce(&mut self, broker: BrokerStateId, number: u8) -> Option<Effect> {
        self.memoized(key(Kind::Produce, broker, 0, number), |world| {
            let send = SendId(u32::from(number));
            let request = ProduceRequest {
                send,
                attempt: 1,
                acks: world.settings.acks,
                timeout: Millis(u64::MAX),
                batch: Batch {
                    base: Offset(0),
                    count: 1,
                    epoch: Default::default(),
                    producer: pack::stamp(&world.settings, number),
                    payload: Payload::Records {
                        first: u64::from(number),
                    },
                },
            };
            world.update_broker(broker, |world, copy, outbox| {
                copy.produce(&world.context(), MessageId(send.0), &request, outbox);
            })
        })
    }

    /// Applies the partition metadata in `record` to a running broker. `missed` means that the
    /// broker lost its leadership in an earlier metadata change that it never applied. The broker
    /// then steps down first, dropping its delayed requests and its followers' fetch positions.
    pub fn learn(
        &mut self,
        broker: BrokerStateId,
        record: PartitionRecord,
        missed: bool,
    ) -> Option<Effect> {
        let leads = self.view(broker).leads;
        let missed = missed && leads && record.epoch() > 0;
        let key = key(Kind::Learn, broker, u32::from(record.0), u8::from(missed));
        self.memoized(key, |world| {
            let mut image = world.image(record);
            let demotion = world.image(PartitionRecord::new(
                None,
                record.epoch().saturating_sub(1),
                0,
            ));
            let effect = world.update_broker(broker, |world, copy, outbox| {
                if missed {
                    copy.apply_metadata(&world.context(), &demotion, outbox);
                    image.offset.0 += 1;
                    image.partition.partition_epoch = image.partition.partition_epoch.next();
                }
                copy.apply_metadata(&world.context(), &image, outbox);
            });

            // Even if the broker's state is unchanged, the event counts: the broker has now applied
            // this metadata change.
            effect.or(Some(Effect {
                state: broker,
                acked: 0,
            }))
        })
    }

    /// Crashes a broker. For a power loss, `keep` is the number of records that survive.
    pub fn stop(&mut self, broker: BrokerStateId, keep: Option<u8>) -> Option<Effect> {
        let argument = keep.map_or(0, |keep| keep + 1);
        self.memoized(key(Kind::Stop, broker, 0, argument), |world| {
            world.update_broker(broker, |world, copy, outbox| {
                let keep = keep.map(|keep| Offset(u64::from(keep)));
                copy.crash(&world.context(), keep, outbox);
            })
        })
    }

    /// Restarts a broker without the controller noticing. It resumes from the partition `record`
    /// that it last applied.
    pub fn bounce(
        &mut self,
        broker: BrokerStateId,
        record: PartitionRecord,
        keep: Option<u8>,
    ) -> Option<Effect> {
        let argument = keep.map_or(0, |keep| keep + 1);
        let key = key(Kind::Bounce, broker, u32::from(record.0), argument);
        self.memoized(key, |world| {
            let image = world.image(record);
            world.update_broker(broker, |world, copy, outbox| {
                copy.metadata = image;
                let keep = keep.map(|keep| Offset(u64::from(keep)));
                copy.bounce(&world.context(), keep, outbox);
            })
        })
    }

    /// Marks the broker epoch that a leader holds for the replica at `index` as outdated (KIP-903).
    /// Returns the leader's new state id.
    pub fn forget(&mut self, broker: BrokerStateId, index: u8) -> BrokerStateId {
        let id = self.ids[usize::from(index)];
        let effect = self.memoized(key(Kind::Forget, broker, 0, index), |world| {
            world.update_broker(broker, |_, copy, _| pack::registration_ends(copy, id))
        });
        effect.map_or(broker, |effect| effect.state)
    }

    /// Runs one fetch by `follower`, including any truncation requests before it. If the follower
    /// truncates records, the event ends without the fetch. `lost` drops the fetch response, so it
    /// cannot apply to an event that only truncates. Returns the effect on the leader, and the
    /// follower's new state.
    pub fn fetch(
        &mut self,
        leader: BrokerStateId,
        follower: BrokerStateId,
        lost: bool,
    ) -> Option<(Effect, BrokerStateId)> {
        let kind = if lost { Kind::FetchLost } else { Kind::Fetch };
        self.memoized_with_peer(key(kind, leader, follower, 0), |world| {
            let mut leading = world.broker_state(leader);
            let mut following = world.broker_state(follower);
            let mut outbox = Outbox::default();
            let asked = &mut Vec::new();
            if !world.exchange(&mut leading, &mut following, lost, asked, &mut outbox) {
                return None;
            }

            let effect = world.effect_on(&leading, &outbox);
            let follower_after = world.intern_broker(&following);
            let has_changed = effect.state != leader || follower_after != follower;
            has_changed.then_some((effect, follower_after))
        })
    }

    /// Exchanges the requests and responses of one fetch event. Returns whether the event is
    /// possible. Only the response to an ordinary fetch can be `lost`.
    pub fn exchange(
        &self,
        leading: &mut Broker,
        following: &mut Broker,
        lost: bool,
        asked: &mut Vec<Asked>,
        outbox: &mut Outbox,
    ) -> bool {
        let context = self.context();
        let leo_before = following.leo();
        following.follower_fetch_due(&context, 0, outbox);

        for _ in 0..MAX_EXCHANGES {
            let Some((id, request)) = outbox.take() else {
                break;
            };
            if let Body::FetchRequest(fetch) = &request.body {
                let diverges = leading
                    .read(fetch, &context)
                    .is_ok_and(|read| read.diverging.is_some());
                if !diverges && following.leo() < leo_before {
                    // The follower has finished truncating, which is an event of its own.
                    return !lost;
                }
                if lost && !diverges {
                    // The leader serves the fetch, but the follower sees only a disconnect.
                    asked.push(Asked::Fetch);
                    leading.fetch(&context, id, request.from, fetch, outbox);
                    outbox.take();
                    following.fetch_disconnected(&context, id, outbox);
                    return true;
                }
            }

            asked.push(match &request.body {
                Body::OffsetsForLeaderEpochRequest(_) => Asked::EpochEnd,
                Body::ListOffsetsRequest(_) => Asked::Offsets,
                _ => Asked::Fetch,
            });
            self.deliver_request(leading, id, &request, outbox);
            let Some((_, answer)) = outbox.take() else {
                break;
            };
            if self.deliver_response(following, id, &answer, outbox) {
                return !lost;
            }
        }
        false
    }

    fn deliver_request(
        &self,
        leading: &mut Broker,
        id: MessageId,
        request: &Message,
        outbox: &mut Outbox,
    ) {
        let context = self.context();
        match &request.body {
            Body::FetchRequest(fetch) => leading.fetch(&context, id, request.from, fetch, outbox),
            Body::OffsetsForLeaderEpochRequest(asked) => {
                leading.offsets_for_leader_epoch(&context, id, request.from, asked, outbox)
            }
            Body::ListOffsetsRequest(asked) => {
                leading.list_offsets(&context, id, request.from, asked, outbox)
            }
            _ => {}
        }
    }

    /// Delivers a response to the follower. Returns true for a successful, non-diverging fetch.
    fn deliver_response(
        &self,
        following: &mut Broker,
        request: MessageId,
        answer: &Message,
        outbox: &mut Outbox,
    ) -> bool {
        let context = self.context();
        match &answer.body {
            Body::FetchResponse(response) => {
                following.fetch_answered(&context, request, response, outbox);
                matches!(
                    response,
                    FetchResponse {
                        error: None,
                        diverging: None,
                        ..
                    }
                )
            }
            Body::OffsetsForLeaderEpochResponse(response) => {
                following.epoch_end_answered(&context, request, response, outbox);
                false
            }
            Body::ListOffsetsResponse(response) => {
                following.list_offsets_answered(&context, request, response, outbox);
                false
            }
            _ => false,
        }
    }

    /// Makes the leader propose adding or removing the replica at `index`; `lost` drops the
    /// response. Returns the effect on the leader and the controller's new state, or `None` if
    /// either rejects the change.
    pub fn change_isr(
        &mut self,
        broker: BrokerStateId,
        controller: ControllerStateId,
        index: u8,
        lost: bool,
    ) -> Option<(Effect, ControllerStateId)> {
        let kind = if lost {
            Kind::ChangeIsrLost
        } else {
            Kind::ChangeIsr
        };
        self.memoized_with_peer(key(kind, broker, controller, index), |world| {
            let mut leading = world.broker_state(broker);
            let mut deciding = world.controllers.get(controller).clone();
            let mut outbox = Outbox::default();
            world.propose(&mut leading, &mut deciding, index, lost, &mut outbox)?;
            let effect = world.effect_on(&leading, &outbox);
            Some((effect, world.intern_controller(deciding)))
        })
    }

    /// Exchanges the AlterPartition request and response of [`World::change_isr`].
    fn propose(
        &self,
        leading: &mut Broker,
        deciding: &mut Controller,
        index: u8,
        lost: bool,
        outbox: &mut Outbox,
    ) -> Option<()> {
        let context = self.context();
        let replica = *self.ids.get(usize::from(index))?;
        let leader = leading.leader()?;
        let mut isr = leader.committed_isr.clone();
        let out_of_sync = leader.out_of_sync(leading.id, leading.leo(), &context);
        let drops = isr.remove(replica);
        if !drops {
            isr.insert(replica);
        }
        let drops_in_sync_replica = drops && !out_of_sync.contains(replica);
        if drops_in_sync_replica || !leading.propose_isr(&context, &isr, outbox) {
            return None;
        }

        let (id, request) = outbox.take()?;
        deciding.handle(&context, id, leading.id, &request.body, outbox);
        let (_, answer) = outbox.take()?;
        let Body::AlterPartitionResponse(response) = &answer.body else {
            return None;
        };
        if response.error.is_some() {
            return None;
        }

        let delivered = (!lost).then_some(response);
        leading.alter_partition_answered(&context, id, delivered, outbox);
        Some(())
    }
}
