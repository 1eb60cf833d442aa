//! Stores each distinct broker and controller state of a search once, with a summary of the fields
//! that the search reads often.
//!
//! A *state id* is the number under which such a state is stored. A *replica index* is a broker's
//! position in `World::ids`, and its bit in a mask of replicas: with brokers 1, 2 and 3, the mask
//! `0b101` means brokers 1 and 3.

use super::baseline::{self, BASE_METADATA_OFFSET, NOW};
use super::intern::{Interner, Table};
use super::outbox::Outbox;
use super::pack::{self, Packed, offset_byte};
use super::question::{Bounds, Fault, Question};
use super::replica_ids::ReplicaIds;
use crate::kafka::broker::{Broker, Role};
use crate::kafka::context::Context;
use crate::kafka::controller::Controller;
use crate::kafka::follower::Phase;
use crate::kafka::partition::PartitionState;
use crate::kafka::record::Payload;
use crate::kafka::settings::Settings;

/// The maximum number of replicas in a search.
pub(super) const MAX_REPLICAS: usize = 5;

/// Identifies one state of a broker in the [`World`]. The state includes the broker's own id.
pub(super) type BrokerStateId = u32;
/// Identifies one state of the controller in the [`World`].
pub(super) type ControllerStateId = u32;
/// The state of the other node in an event: a follower's in a fetch, and otherwise the controller's.
pub(super) type PeerStateId = u32;

/// A summary of a broker state: the fields needed to find the enabled events and to evaluate the
/// properties.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct View {
    pub up: bool,
    pub leads: bool,
    /// The replica index of the leader, if this broker is fetching from one.
    pub follows: Option<u8>,
    /// The broker's leader epoch.
    pub epoch: u8,
    pub epoch_start: u8,
    pub hw: u8,
    /// Each record in the log, as `(record number, leader epoch)`.
    pub log: Box<[(u8, u8)]>,
    prefix: LogPrefix,
    /// Whether leader epochs never go back along the log.
    pub ascending: bool,
    /// A bit mask of the records that the log contains, by record number.
    pub records: u32,
    /// A leader's committed ISR, as a bit mask of replica indices.
    pub committed_isr: u8,
    /// A leader's maximal ISR, as a bit mask of replica indices.
    pub maximal_isr: u8,
    /// Whether a leader has an ISR proposal pending.
    pub pending: bool,
}

impl View {
    pub fn leo(&self) -> u8 {
        self.log.len() as u8
    }

    /// Whether both logs match at every offset below `end` that both have.
    pub fn agrees(&self, other: &View, end: u8) -> bool {
        let end = usize::from(end).min(self.log.len()).min(other.log.len());
        if end > LogPrefix::LEN {
            return self.log[..end] == other.log[..end];
        }
        self.prefix.common_length(other.prefix) >= end
    }
}

/// The first records of a log in one word, so that two logs are compared in one operation.
///
/// Each record takes a byte, from the lowest up, with its number above its epoch: m1 in epoch 0 and
/// then m2 in epoch 3 give `0x23_10`. [`Bounds`] keeps both values below 16.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct LogPrefix(u64);

impl LogPrefix {
    /// The number of records that fit, which is enough for most logs.
    const LEN: usize = 8;

    fn of(log: &[(u8, u8)]) -> LogPrefix {
        let mut bytes = [0; LogPrefix::LEN];
        for (byte, (number, epoch)) in bytes.iter_mut().zip(log) {
            *byte = (number & 15) << 4 | epoch & 15;
        }
        LogPrefix(u64::from_le_bytes(bytes))
    }

    /// The number of leading records that are equal.
    fn common_length(self, other: LogPrefix) -> usize {
        (self.0 ^ other.0).trailing_zeros() as usize / 8
    }
}

/// The controller's partition record, with the ELR and the fenced brokers as bit masks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ControllerView {
    pub record: PartitionRecord,
    pub elr: u8,
    pub fenced: u8,
}

/// A partition record's leader, leader epoch and ISR, packed in 16 bits.
///
/// ```text
/// ISR mask  epoch  leader slot
/// 00000011  00010  001           replica 0 leads in epoch 2, and replicas 0 and 1 are the ISR
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct PartitionRecord(pub u16);

impl PartitionRecord {
    const EPOCH_SHIFT: u32 = 3;
    const ISR_SHIFT: u32 = 8;

    pub fn new(leader: Option<u8>, epoch: u8, isr: u8) -> PartitionRecord {
        let slot = leader.map_or(0, |index| u16::from(index) + 1);
        let epoch = u16::from(epoch) << Self::EPOCH_SHIFT;
        PartitionRecord(u16::from(isr) << Self::ISR_SHIFT | epoch | slot)
    }

    /// The leader's replica index.
    pub fn leader(self) -> Option<u8> {
        (self.leader_slot() as u8).checked_sub(1)
    }

    /// The leader's replica index plus one, or 0 without a leader.
    pub fn leader_slot(self) -> usize {
        usize::from(self.0 % (1 << Self::EPOCH_SHIFT))
    }

    pub fn epoch(self) -> u8 {
        (self.without_isr().0 >> Self::EPOCH_SHIFT) as u8
    }

    pub fn isr(self) -> u8 {
        (self.0 >> Self::ISR_SHIFT) as u8
    }

    pub fn without_isr(self) -> PartitionRecord {
        PartitionRecord(self.0 % (1 << Self::ISR_SHIFT))
    }
}

/// The effect of an event on one broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Effect {
    /// The broker's state after the event.
    pub state: BrokerStateId,
    /// The records that the broker acknowledged. Bit n - 1 represents record n.
    pub acked: u32,
}

/// One outcome of a controller action. An election has one for each possible winner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Decision {
    /// The broker's new state, unless only the controller takes part.
    pub broker: Option<BrokerStateId>,
    pub controller: ControllerStateId,
    /// Whether the controller changed the partition's metadata, which bumps the partition epoch.
    pub wrote: bool,
}

/// The outcomes of one event, as a start index and a count in [`World::decisions`].
pub(super) type DecisionSpan = (u32, u32);

/// The data that all states of a search share: each distinct broker and controller state, and the
/// cached results of events.
#[derive(Clone, Debug)]
pub(super) struct World {
    pub settings: Settings,
    pub bounds: Bounds,
    pub ids: ReplicaIds,
    brokers: Interner<Packed>,
    /// A reusable buffer for encoding a broker as bytes, so that looking up a known broker state
    /// allocates nothing.
    packing: Vec<u8>,
    /// The summary of each broker state, by state id.
    views: Vec<View>,
    pub controllers: Interner<Controller>,
    controller_views: Vec<ControllerView>,
    /// The log prefixes that were visible to consumers, as record numbers. Id 0 is the empty one.
    pub sequences: Interner<Vec<u8>>,
    /// The cached results of replica events: the effect on the broker, and the new state of any peer.
    /// `None` caches an event without a result.
    pub memo: Table<Option<(Effect, PeerStateId)>>,
    /// The outcomes of all controller events so far. The spans in `decided` point into it.
    pub decisions: Vec<Decision>,
    /// The cached results of controller events.
    pub decided: Table<DecisionSpan>,
}

impl World {
    pub fn new(question: &Question) -> World {
        // Sequence numbers matter only with both retries and idempotence.
        let retries = question.faults.allows(Fault::Retry);
        let stamped = question.settings.idempotence && retries;
        let settings = baseline::settings(&question.settings, stamped);

        let mut sequences = Interner::new();
        sequences.intern(Vec::new());
        World {
            ids: ReplicaIds(settings.replicas.clone()),
            settings,
            bounds: question.bounds,
            brokers: Interner::new(),
            packing: Vec::new(),
            views: Vec::new(),
            controllers: Interner::new(),
            controller_views: Vec::new(),
            sequences,
            memo: Table::new(),
            decisions: Vec::new(),
            decided: Table::new(),
        }
    }

    /// Returns the initial state ids of the brokers and the controller. All replicas are running,
    /// empty and in the ISR; the first leads, and none has fetched.
    pub fn start(&mut self) -> (Vec<BrokerStateId>, ControllerStateId) {
        let mut controller = Controller::new(&self.settings, None);
        let image = controller.image();

        let mut brokers = Vec::new();
        for id in self.ids.0.clone() {
            let epoch = image.broker(id).map(|b| b.epoch).unwrap_or_default();
            let mut broker = Broker::new(id, epoch);
            broker.apply_metadata(&self.context(), &image, &mut Outbox::default());
            brokers.push(self.intern_broker(&broker));
        }

        controller.running = true;
        (brokers, self.intern_controller(controller))
    }

    pub fn view(&self, broker: BrokerStateId) -> &View {
        &self.views[broker as usize]
    }

    pub fn controller_view(&self, controller: ControllerStateId) -> ControllerView {
        self.controller_views[controller as usize]
    }

    /// Encodes a broker's state as bytes, interns them, and returns the state's id.
    pub fn intern_broker(&mut self, broker: &Broker) -> BrokerStateId {
        let mut packed = core::mem::take(&mut self.packing);
        packed.clear();
        pack::pack(&self.settings, &self.ids, broker, &mut packed);
        let (id, is_new) = self.brokers.intern_borrowed(packed.as_slice());
        self.packing = packed;
        if is_new {
            self.views.push(self.view_of(broker));
        }
        id
    }

    /// Rebuilds a broker from its state id.
    pub fn broker_state(&self, id: BrokerStateId) -> Broker {
        pack::unpack(&self.settings, &self.ids, self.brokers.get(id))
    }

    /// Normalises and interns a controller, and returns its state id.
    pub fn intern_controller(&mut self, mut controller: Controller) -> ControllerStateId {
        baseline::normalise_controller(&self.settings, &mut controller);
        let partition = &controller.partition;
        let view = ControllerView {
            record: self.record_of(partition),
            elr: self.ids.mask(&partition.elr),
            fenced: self
                .ids
                .iter()
                .enumerate()
                .filter(|(_, id)| !controller.is_active(**id))
                .fold(0, |mask, (index, _)| mask | 1 << index),
        };

        let (id, is_new) = self.controllers.intern(controller);
        if is_new {
            self.controller_views.push(view);
        }
        id
    }

    pub fn record_of(&self, partition: &PartitionState) -> PartitionRecord {
        PartitionRecord::new(
            partition.leader.map(|id| self.ids.index_of(id)),
            partition.leader_epoch.0 as u8,
            self.ids.mask(&partition.isr),
        )
    }

    /// Builds the metadata image for a partition change. Its partition epoch and metadata offset
    /// are one above the values that brokers are reset to between events, so that brokers accept
    /// the image as new.
    pub fn image(&self, record: PartitionRecord) -> crate::kafka::message::MetadataImage {
        let mut image = baseline::image(&self.settings, baseline::blank_partition(&self.settings));
        image.offset.0 = BASE_METADATA_OFFSET.0 + 1;

        let partition = &mut image.partition;
        partition.leader = record
            .leader()
            .and_then(|index| self.ids.get(usize::from(index)).copied());
        partition.leader_epoch.0 = u32::from(record.epoch());
        partition.isr = self.ids.set(record.isr());
        partition.partition_epoch = partition.partition_epoch.next();
        image
    }

    pub fn context(&self) -> Context<'_> {
        self.settings.at(NOW)
    }

    fn view_of(&self, broker: &Broker) -> View {
        let log: Box<[(u8, u8)]> = broker
            .log
            .batches()
            .iter()
            .filter_map(|batch| match batch.payload {
                Payload::Records { first } => Some((first as u8, batch.epoch.0 as u8)),
                _ => None,
            })
            .collect();
        let records = log.iter().fold(0, |mask, (number, _)| {
            mask | super::outbox::bit(u32::from(*number))
        });

        let mut view = View {
            up: broker.is_up(),
            leads: false,
            follows: None,
            epoch: 0,
            epoch_start: 0,
            hw: offset_byte(broker.hw().min(broker.leo())),
            ascending: log.windows(2).all(|pair| pair[0].1 <= pair[1].1),
            prefix: LogPrefix::of(&log),
            log,
            records,
            committed_isr: 0,
            maximal_isr: 0,
            pending: false,
        };

        match &broker.role {
            Role::None => {}
            Role::Leader(leader) => {
                view.leads = true;
                view.epoch = leader.epoch.0 as u8;
                view.epoch_start = offset_byte(leader.epoch_start);
                view.committed_isr = self.ids.mask(&leader.committed_isr);
                view.maximal_isr = self.ids.mask(&leader.maximal_isr(&self.context()));
                view.pending = leader.pending.is_some();
            }
            Role::Follower(follower) => {
                if !matches!(follower.phase, Phase::Idle | Phase::Failed) {
                    view.follows = follower.leader.map(|id| self.ids.index_of(id));
                }
                view.epoch = follower.epoch.0 as u8;
            }
        }
        view
    }

    /// Estimated memory use in bytes. The constants are upper bounds on each state's heap
    /// allocations.
    pub fn bytes(&self) -> usize {
        const PACKED: usize = 64;
        const LOG: usize = 32;
        const LISTS_OF_A_CONTROLLER: usize = 700;
        self.brokers.bytes()
            + self.brokers.len() * (PACKED + LOG)
            + self.views.capacity() * size_of::<View>()
            + self.controllers.bytes()
            + self.controllers.len() * LISTS_OF_A_CONTROLLER
            + self.sequences.bytes()
            + self.memo.bytes()
            + self.decided.bytes()
            + self.decisions.capacity() * size_of::<Decision>()
    }
}
