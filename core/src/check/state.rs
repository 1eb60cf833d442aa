//! One state of the search: the ids of the broker and controller states, how much metadata each
//! broker has applied, and the facts about the past that properties need.

use super::intern::mix;
use super::question::Budget;
use super::world::{BrokerStateId, ControllerStateId, MAX_REPLICAS, PartitionRecord, World};

/// The maximum number of partition changes in `State::history`. A state that needs more is dropped,
/// and the search reports that it hit this bound.
pub(super) const MAX_HISTORY: usize = 20;

/// The value in `State::positions` for a stopped broker, which applies no metadata.
pub(super) const NO_POSITION: u8 = u8::MAX;

/// The value of `State::faults_left` if the total number of faults has no limit.
pub(super) const UNLIMITED_FAULTS: u8 = u8::MAX;

/// The flag that is set once consumers could read two different records at the same offset.
pub(super) const CONFLICT: u8 = 1;
/// The flag that is set once consumers could read the same record at two offsets.
pub(super) const DUPLICATE: u8 = 2;
/// The flag that is set once two brokers were leader in the same leader epoch.
pub(super) const TWO_LEADERS: u8 = 4;
/// The flag that is set once a running broker's leader epoch decreased.
pub(super) const EPOCH_DECREASED: u8 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct State {
    /// The id of each broker's state in the `World`, by replica index.
    pub brokers: [BrokerStateId; MAX_REPLICAS],
    pub controller: ControllerStateId,
    /// The interned id of the longest log prefix that was ever visible to consumers.
    pub visible: u32,
    /// The acknowledged records. Bit n - 1 represents record n.
    pub acked: u32,
    /// How many more times each kind of fault may happen.
    pub faults: Budget,
    /// How many more faults of any kind may happen, or `UNLIMITED_FAULTS`.
    pub faults_left: u8,
    /// The number that the next produced record gets.
    pub next_record: u8,
    /// Past violations, such as [`CONFLICT`]. These bits are never cleared.
    pub flags: u8,
    /// For each broker, the index in `history` of the last partition change that it applied.
    pub positions: [u8; MAX_REPLICAS],
    /// The partition changes that some broker still needs, oldest first. The last is the
    /// controller's current state.
    pub history: [PartitionRecord; MAX_HISTORY],
    /// The number of entries of `history` that are in use.
    pub history_len: u8,
}

/// A search state serialized as 32-bit words, for the queue of states to expand.
pub(super) type Words = Vec<u32>;

/// The number of words in a serialized state before the brokers' state ids.
const HEADER_WORDS: usize = 6;

/// The seed for hashing a state into its fingerprint.
const SEED: u64 = 0x9AE1_6A3B_2F90_404F;

/// Mixes 64 more bits into a hash. It is bijective, and uses only 64-bit multiplication, the widest
/// that wasm has.
fn step(hash: u64, bits: u64) -> u64 {
    let product = (hash.rotate_left(23) ^ bits).wrapping_mul(0xD6E8_FEB8_6659_FD93);
    product ^ (product >> 32)
}

impl State {
    /// The position in `history` of the controller's current partition record.
    pub fn newest(&self) -> u8 {
        self.history_len - 1
    }

    pub fn record(&self, position: u8) -> PartitionRecord {
        self.history
            .get(usize::from(position))
            .copied()
            .unwrap_or_default()
    }

    /// Appends a partition record to the history. Returns false if the history is full.
    pub fn push(&mut self, record: PartitionRecord) -> bool {
        match self.history.get_mut(usize::from(self.history_len)) {
            Some(free) => {
                *free = record;
                self.history_len += 1;
                true
            }
            None => false,
        }
    }

    /// Whether the replica at `index` needs the partition change at `position` in `history`. It
    /// does if the change names it as leader or is the last change of a leader epoch.
    pub fn needs_change(&self, index: u8, position: u8) -> bool {
        let record = self.record(position);
        let last_of_epoch =
            position + 1 >= self.history_len || self.record(position + 1).epoch() != record.epoch();
        last_of_epoch || record.leader() == Some(index)
    }

    /// Reduces the history of partition changes so that equivalent states compare equal. Followers
    /// skip changes that do not affect them, and changes that no broker needs are dropped. A change
    /// keeps its ISR only until the leader that it names has applied it.
    pub fn normalise(&mut self, world: &World) {
        let newest = self.newest();
        let (last, led) = self.needed_changes();
        // Entry `i + 1` is a bit mask of the partition changes that replica `i` has yet to apply.
        // Entry 0 means "no leader" and stays empty.
        let mut learnable = [0_u32; 8];

        // Advance each broker to the first change that affects it, and mark the changes to keep.
        let mut kept = 1 << newest;
        for index in 0..world.ids.len() {
            if !world.view(self.brokers[index]).up {
                self.positions[index] = NO_POSITION;
                continue;
            }
            let needed = last | led[index + 1];
            let from = self.positions[index].min(newest);
            // `needed >> from` is never 0, because every broker has to apply the newest partition
            // change.
            let at = u32::from(from) + (needed >> from).trailing_zeros();
            self.positions[index] = at as u8;
            let applied: u32 = (2 << at) - 1;
            learnable[index + 1] = needed & !applied;
            kept |= 1 << at | learnable[index + 1];
        }

        // Move the marked changes to the front of the history.
        let mut length = 0;
        let mut rest: u32 = kept;
        while rest != 0 {
            let position = rest.trailing_zeros();
            rest &= rest - 1;
            let record = self.history[position as usize];
            let by_leader = learnable[record.leader_slot()] >> position & 1 == 1;
            self.history[length] = if by_leader {
                record
            } else {
                record.without_isr()
            };
            length += 1;
        }
        // Clear the unused slots, because states are compared and hashed whole.
        for record in &mut self.history[length..usize::from(self.history_len)] {
            *record = PartitionRecord::default();
        }

        // A change's new position is the number of kept changes before it.
        for position in &mut self.positions[..world.ids.len()] {
            if *position != NO_POSITION {
                *position = (kept & ((1 << *position) - 1)).count_ones() as u8;
            }
        }
        self.history_len = length as u8;
    }

    /// Returns bit masks over the partition changes in `history`. The first marks the last change
    /// of each leader epoch. In the array, entry `i + 1` marks the changes that name replica `i` as
    /// leader.
    fn needed_changes(&self) -> (u32, [u32; 8]) {
        let mut last = 1 << self.newest();
        let mut led = [0_u32; 8];
        let mut before = None;
        for (position, record) in self.history[..usize::from(self.history_len)]
            .iter()
            .enumerate()
        {
            led[record.leader_slot()] |= 1 << position;
            if before.is_some_and(|epoch| epoch != record.epoch()) {
                last |= 1 << (position - 1);
            }
            before = Some(record.epoch());
        }
        (last, led)
    }

    /// A 64-bit hash of a normalised state. Among n states, the chance of a collision is about n² /
    /// 2⁶⁵.
    pub fn fingerprint(&self) -> u64 {
        let both = |low: u32, high: u32| u64::from(low) | u64::from(high) << 32;
        let [first, second, third, fourth, fifth] = self.brokers;
        let mut one = step(SEED, both(self.head(), self.acked));
        let mut two = step(!SEED, both(self.controller, self.visible));
        one = step(one, self.faults.bits());
        two = step(two, both(first, second));
        one = step(one, both(third, fourth));
        two = step(two, both(fifth, self.packed_positions(MAX_REPLICAS)));
        for four in self.history[..usize::from(self.history_len)].chunks(4) {
            let word = four.iter().fold(0, |word, r| word << 16 | u64::from(r.0));
            one = step(one, word);
        }
        mix(one ^ mix(two).rotate_left(32))
    }

    /// Packs the four one-byte fields into a word.
    fn head(&self) -> u32 {
        u32::from(self.next_record)
            | u32::from(self.flags) << 8
            | u32::from(self.history_len) << 16
            | u32::from(self.faults_left) << 24
    }

    /// Packs each broker's index into `history` in 5 bits. A stopped broker gets 31, which is
    /// beyond the longest history.
    fn packed_positions(&self, replicas: usize) -> u32 {
        self.positions[..replicas]
            .iter()
            .fold(0, |word, position| word << 5 | u32::from(position & 31))
    }

    /// Serializes the state onto the end of `to`.
    pub fn write(&self, replicas: usize, to: &mut Words) {
        let bits = self.faults.bits();
        to.extend_from_slice(&[
            self.head(),
            self.controller,
            self.visible,
            self.acked,
            bits as u32,
            (bits >> 32) as u32,
        ]);
        to.extend_from_slice(&self.brokers[..replicas]);
        to.push(self.packed_positions(replicas));
        for pair in self.history[..usize::from(self.history_len)].chunks(2) {
            let second = pair.get(1).map_or(0, |record| u32::from(record.0));
            to.push(pair.first().map_or(0, |record| u32::from(record.0)) | second << 16);
        }
    }

    /// Deserializes the state at the start of `from`, and returns it with its length in words.
    pub fn read(replicas: usize, from: &[u32]) -> (State, usize) {
        let word = |index: usize| from.get(index).copied().unwrap_or(0);
        let head = word(0);
        let mut state = State {
            brokers: [0; MAX_REPLICAS],
            controller: word(1),
            visible: word(2),
            acked: word(3),
            faults: Budget::from_bits(u64::from(word(4)) | u64::from(word(5)) << 32),
            faults_left: (head >> 24) as u8,
            next_record: head as u8,
            flags: (head >> 8) as u8,
            positions: [NO_POSITION; MAX_REPLICAS],
            history: [PartitionRecord::default(); MAX_HISTORY],
            history_len: ((head >> 16) as u8).min(MAX_HISTORY as u8),
        };

        let mut positions = word(HEADER_WORDS + replicas);
        for index in (0..replicas).rev() {
            state.brokers[index] = word(HEADER_WORDS + index);
            state.positions[index] = match (positions & 31) as u8 {
                31 => NO_POSITION,
                position => position,
            };
            positions >>= 5;
        }

        let first = HEADER_WORDS + replicas + 1;
        for index in 0..usize::from(state.history_len) {
            let pair = word(first + index / 2);
            state.history[index] = PartitionRecord((pair >> (16 * (index % 2))) as u16);
        }
        (state, first + usize::from(state.history_len).div_ceil(2))
    }
}
