//! One state of the search: the ids of the broker and controller states, how much metadata each broker has applied, and
//! the facts about the past that properties need.

use super::intern::mix;
use super::question::Budget;
use super::world::{MAX_REPLICAS, Record, World};

/// The maximum number of partition changes in `State::history`. A state that needs more is dropped, and the search
/// reports that it hit this bound.
pub(super) const MAX_HISTORY: usize = 20;

/// The value in `State::positions` for a stopped broker, which applies no metadata.
pub(super) const NO_POSITION: u8 = u8::MAX;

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
    pub brokers: [u32; MAX_REPLICAS],
    pub controller: u32,
    /// The interned id of the longest log prefix that was ever visible to consumers.
    pub visible: u32,
    /// The acknowledged records. Bit n - 1 represents record n.
    pub acked: u32,
    /// How many more times each kind of fault may happen.
    pub faults: Budget,
    /// How many more faults of any kind may happen, or 255 for no limit.
    pub faults_left: u8,
    /// The number that the next produced record gets.
    pub next: u8,
    /// Past violations, such as [`CONFLICT`]. These bits are never cleared.
    pub flags: u8,
    /// For each broker, the index in `history` of the last partition change that it applied.
    pub positions: [u8; MAX_REPLICAS],
    /// The partition changes that some broker still needs, oldest first. The last is the controller's current state.
    pub history: [Record; MAX_HISTORY],
    /// The number of entries of `history` that are in use.
    pub length: u8,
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
    pub fn newest(&self) -> u8 {
        self.length - 1
    }

    pub fn record(&self, position: u8) -> Record {
        self.history
            .get(usize::from(position))
            .copied()
            .unwrap_or_default()
    }

    /// Appends a partition record to the history. Returns false if the history is full.
    pub fn push(&mut self, record: Record) -> bool {
        match self.history.get_mut(usize::from(self.length)) {
            Some(free) => {
                *free = record;
                self.length += 1;
                true
            }
            None => false,
        }
    }

    /// Whether the replica at `index` needs the partition change at `position` in `history`. It does if the change
    /// names it as leader or is the last change of a leader epoch.
    pub fn is_target(&self, index: u8, position: u8) -> bool {
        let record = self.record(position);
        let last_of_epoch =
            position + 1 >= self.length || self.record(position + 1).epoch() != record.epoch();
        last_of_epoch || record.leader() == Some(index)
    }

    /// Reduces the history of partition changes so that equivalent states compare equal. Followers skip changes that do
    /// not affect them, and changes that no broker needs are dropped. A change keeps its ISR only until the leader that
    /// it names has applied it.
    pub fn normalise(&mut self, world: &World) {
        let newest = self.newest();
        let (last, led) = self.targets();
        // Entry `i + 1` is a bit mask of the partition changes that replica `i` has yet to apply. Entry 0 means "no
        // leader" and stays empty.
        let mut learnable = [0_u32; 8];

        // Advance each broker to the first change that affects it, and mark the changes to keep.
        let mut wanted = 1 << newest;
        for index in 0..world.ids.len() {
            if !world.view(self.brokers[index]).up {
                self.positions[index] = NO_POSITION;
                continue;
            }
            let targets = last | led[index + 1];
            let from = self.positions[index].min(newest);
            // `targets >> from` is never 0, because every broker has to apply the newest partition change.
            let at = u32::from(from) + (targets >> from).trailing_zeros();
            self.positions[index] = at as u8;
            learnable[index + 1] = targets & !((2 << at) - 1);
            wanted |= 1 << at | learnable[index + 1];
        }

        // Move the marked changes to the front of the history.
        let mut length = 0;
        let mut rest: u32 = wanted;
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
        for record in &mut self.history[length..usize::from(self.length)] {
            *record = Record::default();
        }

        // A change's new position is the number of kept changes before it.
        for position in &mut self.positions[..world.ids.len()] {
            if *position != NO_POSITION {
                *position = (wanted & ((1 << *position) - 1)).count_ones() as u8;
            }
        }
        self.length = length as u8;
    }

    /// Returns bit masks over the partition changes in `history`. The first marks the last change of each leader epoch.
    /// In the array, entry `i + 1` marks the changes that name replica `i` as leader.
    fn targets(&self) -> (u32, [u32; 8]) {
        let mut last = 1 << self.newest();
        let mut led = [0_u32; 8];
        let mut before = None;
        for (position, record) in self.history[..usize::from(self.length)].iter().enumerate() {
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
        for four in self.history[..usize::from(self.length)].chunks(4) {
            let word = four.iter().fold(0, |word, r| word << 16 | u64::from(r.0));
            one = step(one, word);
        }
        mix(one ^ mix(two).rotate_left(32))
    }

    /// Packs the four one-byte fields into a word.
    fn head(&self) -> u32 {
        u32::from(self.next)
            | u32::from(self.flags) << 8
            | u32::from(self.length) << 16
            | u32::from(self.faults_left) << 24
    }

    /// Packs each broker's index into `history` in 5 bits. A stopped broker gets 31, which is beyond the longest
    /// history.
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
        for pair in self.history[..usize::from(self.length)].chunks(2) {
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
            next: head as u8,
            flags: (head >> 8) as u8,
            positions: [NO_POSITION; MAX_REPLICAS],
            history: [Record::default(); MAX_HISTORY],
            length: ((head >> 16) as u8).min(MAX_HISTORY as u8),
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
        for index in 0..usize::from(state.length) {
            let pair = word(first + index / 2);
            state.history[index] = Record((pair >> (16 * (index % 2))) as u16);
        }
        (state, first + usize::from(state.length).div_ceil(2))
    }
}
