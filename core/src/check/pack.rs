//! Packs a broker into a few dozen bytes, keeping only the state that matters between events.
//!
//! Monotonic counters (metadata offset, partition epoch, broker epoch, incarnation, message ids)
//! reduce to "current" or "older". Timestamps are dropped because any time may pass between events,
//! as are values that the next event overwrites.
//!
//! Each `unpack_*` function reads the bytes in the order in which they were packed. An optional
//! index or offset is stored plus one, so that 0 can mean `None`.

use super::baseline::{self, BASE_PARTITION_EPOCH, current_epoch};
use super::replica_ids::ReplicaIds;
use crate::kafka::broker::{Broker, HwCheckpoint, Process, Role};
use crate::kafka::delayed_produce::PartitionStatus;
use crate::kafka::epoch_cache::EpochCache;
use crate::kafka::event::IsrChange;
use crate::kafka::follower::{Follower, Phase};
use crate::kafka::ids::{
    BrokerEpoch, BrokerId, LeaderEpoch, MessageId, Millis, Offset, ProducerId, SendId,
};
use crate::kafka::leader::{FollowerState, Leader, ParkedProduce, PendingIsr};
use crate::kafka::log::Log;
use crate::kafka::message::MetadataImage;
use crate::kafka::partition::Recovery;
use crate::kafka::record::{Batch, Payload, ProducerStamp};
use crate::kafka::settings::Settings;

/// A broker's state, encoded as bytes by `pack`.
pub(super) type Packed = Box<[u8]>;

/// The broker epoch that represents any outdated registration.
const OLD_EPOCH: BrokerEpoch = BrokerEpoch(0);
const PHASES: [Phase; 5] = [
    Phase::Idle,
    Phase::Truncating,
    Phase::Fetching,
    Phase::OutOfRange,
    Phase::Failed,
];

/// A bit position in the byte that encodes a follower's phase. The bit is set if the next byte
/// holds `passed_over_hw`, the HW that the follower ignored in a diverging fetch response.
const PASSED_OVER: u8 = 3;

// The bits of a broker's flag byte.
const UP: u8 = 1;
const CLEAN_SHUTDOWN: u8 = 2;

// A broker's role.
const NO_ROLE: u8 = 0;
const FOLLOWER: u8 = 1;
const LEADER: u8 = 2;

// A leader's pending ISR change.
const NO_CHANGE: u8 = 0;
const SHRINK: u8 = 1;
const EXPAND: u8 = 2;

// The broker epoch that a leader holds for a follower. The same byte has the `FETCHED` bit.
const EPOCH_UNKNOWN: u8 = 0;
const EPOCH_CURRENT: u8 = 1;
const EPOCH_OUTDATED: u8 = 2;
const FETCHED: u8 = 4;

fn flag(bit: u8, is_set: bool) -> u8 {
    if is_set { bit } else { 0 }
}

/// Converts an offset to a `u8`. It fits, because the search's bounds on records and retries keep
/// logs short.
pub(super) fn offset_byte(offset: Offset) -> u8 {
    u8::try_from(offset.0).unwrap_or(u8::MAX)
}

fn offset(byte: u8) -> Offset {
    Offset(u64::from(byte))
}

fn epoch(byte: u8) -> LeaderEpoch {
    LeaderEpoch(u32::from(byte))
}

/// Encodes the broker state that matters between events as bytes in `to`.
pub(super) fn pack(settings: &Settings, ids: &ReplicaIds, broker: &Broker, to: &mut Vec<u8>) {
    to.push(ids.index_of(broker.id));
    to.push(flag(UP, broker.is_up()) | flag(CLEAN_SHUTDOWN, broker.clean_shutdown.is_some()));

    let log = &broker.log;
    pack_log(log, to);
    if !broker.is_up() {
        to.push(offset_byte(broker.checkpoint.written().min(log.leo())));
    }

    match &broker.role {
        Role::None => to.push(NO_ROLE),
        Role::Follower(follower) => {
            to.push(FOLLOWER);
            pack_follower(ids, follower, to);
        }
        Role::Leader(leader) => {
            to.push(LEADER);
            pack_leader(settings, ids, leader, to);
        }
    }
}

fn pack_log(log: &Log, to: &mut Vec<u8>) {
    to.push(offset_byte(log.hw().min(log.leo())));

    to.push(log.batches().len() as u8);
    for batch in log.batches() {
        let number = match batch.payload {
            Payload::Records { first } => first as u8,
            Payload::Marker { .. } | Payload::Before => 0,
        };
        to.extend([number, batch.epoch.0 as u8]);
    }

    to.push(log.epochs().entries().len() as u8);
    for (epoch, start) in log.epochs().entries() {
        to.extend([epoch.0 as u8, offset_byte(*start)]);
    }
}

fn pack_follower(ids: &ReplicaIds, follower: &Follower, to: &mut Vec<u8>) {
    let phase = PHASES.iter().position(|phase| *phase == follower.phase);
    let leader = follower.leader.map_or(0, |id| ids.index_of(id) + 1);
    let passed_over = follower.passed_over_hw.map(offset_byte);
    let phase = phase.unwrap_or(0) as u8 | u8::from(passed_over.is_some()) << PASSED_OVER;
    to.extend([leader, follower.epoch.0 as u8, phase]);
    to.extend(passed_over);
}

fn pack_leader(settings: &Settings, ids: &ReplicaIds, leader: &Leader, to: &mut Vec<u8>) {
    to.extend([
        leader.epoch.0 as u8,
        offset_byte(leader.epoch_start),
        ids.mask(&leader.committed_isr),
    ]);
    match &leader.pending {
        None => to.push(NO_CHANGE),
        Some(pending) => {
            let change = match pending.change {
                IsrChange::Shrink => SHRINK,
                IsrChange::Expand => EXPAND,
            };
            to.extend([change, ids.mask(&pending.isr)]);
        }
    }

    for (&id, state) in &leader.followers {
        let registration = match state.broker_epoch {
            None => EPOCH_UNKNOWN,
            Some(epoch) if epoch == current_epoch(id) => EPOCH_CURRENT,
            Some(_) => EPOCH_OUTDATED,
        };
        let fetched = state.fetched || !settings.rules.broker_epoch_check;
        to.push(state.leo.map_or(0, |leo| offset_byte(leo) + 1));
        to.push(registration | flag(FETCHED, fetched));
    }

    to.push(leader.parked.len() as u8);
    for parked in &leader.parked {
        let send = parked.send.0 as u8;
        to.extend([send, offset_byte(parked.base), offset_byte(parked.required)]);
    }
}

/// Reads bytes one by one; 0 past the end.
struct Reader<'a>(std::slice::Iter<'a, u8>);

impl Reader<'_> {
    fn byte(&mut self) -> u8 {
        self.0.next().copied().unwrap_or(0)
    }
}

/// Rebuilds a broker from its packed form.
pub(super) fn unpack(settings: &Settings, ids: &ReplicaIds, packed: &[u8]) -> Broker {
    let mut from = Reader(packed.iter());
    let index = from.byte();
    let id = ids.at(index);
    let mut broker = Broker::new(id, current_epoch(id));
    let flags = from.byte();
    let up = flags & UP != 0;
    broker.clean_shutdown = if flags & CLEAN_SHUTDOWN != 0 {
        broker.epoch
    } else {
        None
    };

    broker.log = unpack_log(settings, &mut from);
    if up {
        broker.metadata = baseline::image(settings, baseline::blank_partition(settings));
    } else {
        broker.process = Process::Down;
        broker.metadata = MetadataImage::default();
        broker.checkpoint = HwCheckpoint::of(offset(from.byte()));
    }

    broker.role = match from.byte() {
        FOLLOWER => Role::Follower(unpack_follower(ids, &mut from)),
        LEADER => Role::Leader(Box::new(unpack_leader(settings, ids, id, &mut from))),
        _ => Role::None,
    };
    broker
}

fn unpack_follower(ids: &ReplicaIds, from: &mut Reader<'_>) -> Follower {
    let leader = from.byte().checked_sub(1).map(|index| ids.at(index));
    let epoch = epoch(from.byte());
    let bits = from.byte();
    let phase = PHASES.get(usize::from(bits & !(1 << PASSED_OVER))).copied();
    let passed_over = bits >> PASSED_OVER == 1;

    Follower {
        leader,
        epoch,
        partition_epoch: BASE_PARTITION_EPOCH,
        phase: phase.unwrap_or(Phase::Idle),
        in_flight: None,
        generation: 0,
        // Set the fetcher's back-off as already expired, so that the follower can fetch at once.
        backoff_until: Some(Millis(0)),
        passed_over_hw: passed_over.then(|| offset(from.byte())),
        // The checker does not model delays.
        keeps_delay: false,
        answered: true,
    }
}

fn unpack_log(settings: &Settings, from: &mut Reader<'_>) -> Log {
    let hw = offset(from.byte());
    let count = from.byte();
    let batches = (0..count)
        .map(|base| {
            let number = from.byte();
            Batch {
                base: offset(base),
                count: 1,
                epoch: epoch(from.byte()),
                producer: stamp(settings, number),
                payload: Payload::Records {
                    first: u64::from(number),
                },
            }
        })
        .collect();
    let mut log = Log::load(batches, EpochCache::default(), hw);

    // `Log::load` drops an epoch that begins at the LEO, but a running leader keeps it. Restore the
    // cache separately.
    log.clear_epochs();
    for _ in 0..from.byte() {
        let number = epoch(from.byte());
        log.assign_epoch(number, offset(from.byte()));
    }
    log
}

fn unpack_leader(
    settings: &Settings,
    ids: &ReplicaIds,
    own: BrokerId,
    from: &mut Reader<'_>,
) -> Leader {
    let leader_epoch = epoch(from.byte());
    let epoch_start = offset(from.byte());
    let committed_isr = ids.set(from.byte());
    let pending = match from.byte() {
        NO_CHANGE => None,
        change => Some(PendingIsr {
            change: if change == EXPAND {
                IsrChange::Expand
            } else {
                IsrChange::Shrink
            },
            isr: ids.set(from.byte()),
            request: None,
            stuck: true,
        }),
    };

    let followers = ids
        .iter()
        .filter(|id| **id != own)
        .map(|&id| (id, unpack_follower_state(id, from)))
        .collect();
    let parked = (0..from.byte()).map(|_| unpack_parked(from)).collect();

    Leader {
        epoch: leader_epoch,
        epoch_start,
        partition_epoch: BASE_PARTITION_EPOCH,
        replicas: settings.replicas.clone(),
        committed_isr,
        pending,
        recovery: Recovery::Recovered,
        followers,
        parked,
    }
}

fn unpack_follower_state(id: BrokerId, from: &mut Reader<'_>) -> FollowerState {
    let leo = from.byte().checked_sub(1).map(offset);
    let bits = from.byte();
    FollowerState {
        leo,
        fetched: bits & FETCHED != 0,
        broker_epoch: match bits & !FETCHED {
            EPOCH_UNKNOWN => None,
            EPOCH_CURRENT => Some(current_epoch(id)),
            _ => Some(OLD_EPOCH),
        },
        ..FollowerState::default()
    }
}

fn unpack_parked(from: &mut Reader<'_>) -> ParkedProduce {
    let send = SendId(u32::from(from.byte()));
    ParkedProduce {
        request: MessageId(send.0),
        send,
        attempt: 1,
        base: offset(from.byte()),
        required: offset(from.byte()),
        until: Millis(u64::MAX),
        status: PartitionStatus::after_append(None),
    }
}

/// Marks the broker epoch that `leader` last saw from `follower` as outdated.
pub(super) fn registration_ends(leader: &mut Broker, follower: BrokerId) {
    if let Some(state) = leader
        .leader_mut()
        .and_then(|leader| leader.followers.get_mut(&follower))
    {
        state.broker_epoch = state.broker_epoch.map(|_| OLD_EPOCH);
    }
}

/// The producer id, epoch and sequence number of record `number`, if the search's producer is
/// idempotent.
pub(super) fn stamp(settings: &Settings, number: u8) -> Option<ProducerStamp> {
    settings.idempotence.then(|| ProducerStamp {
        id: ProducerId(1),
        epoch: 0,
        first_sequence: u32::from(number).saturating_sub(1),
        transactional: false,
    })
}
