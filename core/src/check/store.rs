//! Storage for millions of search states. It grows in small chunks to keep peak memory close to
//! actual use.

/// The number of shards in the set of state hashes. Each shard grows independently.
const SHARDS: usize = 64;
/// The shift that leaves a fingerprint's top bits, which select its shard.
const SHARD_SHIFT: u32 = u64::BITS - SHARDS.ilog2();

/// The set of states seen so far, stored as 64-bit hashes (fingerprints) and kept 60 to 75% full.
#[derive(Clone, Debug)]
pub(super) struct Fingerprints {
    shards: Vec<Shard>,
}

#[derive(Clone, Debug)]
struct Shard {
    /// An open-addressing table in which 0 marks a free slot.
    slots: Vec<u64>,
    used: usize,
}

impl Fingerprints {
    pub fn new() -> Fingerprints {
        let shard = |index: usize| Shard {
            // Stagger the sizes so that the shards do not all grow at once.
            slots: vec![0; 48 + index / 4],
            used: 0,
        };
        Fingerprints {
            shards: (0..SHARDS).map(shard).collect(),
        }
    }

    /// Adds a state's hash to the set. Returns false if it was already present.
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        // 0 marks a free slot.
        let fingerprint = fingerprint.max(1);
        let shard = &mut self.shards[(fingerprint >> SHARD_SHIFT) as usize];
        let index = shard.find(fingerprint);
        if shard.slots[index] == fingerprint {
            return false;
        }

        shard.slots[index] = fingerprint;
        shard.used += 1;
        if shard.used * 4 >= shard.slots.len() * 3 {
            shard.grow();
        }
        true
    }

    /// Reads the table slot where the lookup of `fingerprint` begins, to load it into the CPU
    /// cache.
    pub fn prefetch(&self, fingerprint: u64) -> u64 {
        let fingerprint = fingerprint.max(1);
        let shard = &self.shards[(fingerprint >> SHARD_SHIFT) as usize];
        shard.slots[shard.first_slot(fingerprint)]
    }

    pub fn bytes(&self) -> usize {
        self.shards
            .iter()
            .map(|shard| shard.slots.capacity() * 8)
            .sum()
    }
}

impl Shard {
    /// The first slot to probe. Scales the low 32 bits to the table length, which need not be a
    /// power of two.
    fn first_slot(&self, fingerprint: u64) -> usize {
        (((fingerprint & 0xFFFF_FFFF) * self.slots.len() as u64) >> 32) as usize
    }

    /// The slot that holds `fingerprint`, or the free slot where it belongs.
    fn find(&self, fingerprint: u64) -> usize {
        let length = self.slots.len();
        let mut index = self.first_slot(fingerprint);
        while self.slots[index] != 0 && self.slots[index] != fingerprint {
            index += 1;
            if index == length {
                index = 0;
            }
        }
        index
    }

    fn grow(&mut self) {
        let length = self.slots.len() * 5 / 4 + 8;
        let old = core::mem::replace(&mut self.slots, vec![0; length]);
        for fingerprint in old.into_iter().filter(|fingerprint| *fingerprint != 0) {
            let index = self.find(fingerprint);
            self.slots[index] = fingerprint;
        }
    }
}

/// The number of items per chunk (512 KiB for `u32` items). Chunks are large because growing wasm
/// memory calls into the JavaScript engine and can trigger garbage collection.
const CHUNK_LEN: usize = 1 << 17;

/// An append-only list stored in chunks, so that growing does not copy the whole list.
#[derive(Clone, Debug)]
pub(super) struct ChunkedVec<T> {
    chunks: Vec<Vec<T>>,
    length: usize,
}

impl<T: Copy> ChunkedVec<T> {
    pub fn new() -> ChunkedVec<T> {
        ChunkedVec {
            chunks: Vec::new(),
            length: 0,
        }
    }

    pub fn push(&mut self, value: T) {
        if self.length.is_multiple_of(CHUNK_LEN) {
            // The first chunk grows on demand, which keeps small searches small.
            let capacity = if self.length == 0 { 0 } else { CHUNK_LEN };
            self.chunks.push(Vec::with_capacity(capacity));
        }
        if let Some(last) = self.chunks.last_mut() {
            last.push(value);
            self.length += 1;
        }
    }

    pub fn get(&self, index: u32) -> Option<T> {
        let index = index as usize;
        self.chunks
            .get(index / CHUNK_LEN)?
            .get(index % CHUNK_LEN)
            .copied()
    }

    pub fn len(&self) -> u32 {
        self.length as u32
    }

    pub fn bytes(&self) -> usize {
        let values: usize = self.chunks.iter().map(Vec::capacity).sum();
        values * size_of::<T>()
    }
}

/// A queue of variable-length entries that frees each chunk once it is consumed.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    chunks: std::collections::VecDeque<Vec<u32>>,
    /// The offset of the next entry in the first chunk.
    at: usize,
}

impl Queue {
    pub fn push(&mut self, entry: &[u32]) {
        let fits = |chunk: &Vec<u32>| chunk.len() + entry.len() <= CHUNK_LEN;
        if !self.chunks.back().is_some_and(fits) {
            // The first chunk grows on demand, which keeps small searches small.
            let capacity = if self.chunks.is_empty() { 0 } else { CHUNK_LEN };
            self.chunks.push_back(Vec::with_capacity(capacity));
        }
        if let Some(last) = self.chunks.back_mut() {
            last.extend_from_slice(entry);
        }
    }

    /// A slice that starts with the next entry, if there is one.
    pub fn front(&mut self) -> Option<&[u32]> {
        if self
            .chunks
            .front()
            .is_some_and(|chunk| self.at >= chunk.len())
        {
            self.chunks.pop_front();
            self.at = 0;
        }
        self.chunks.front()?.get(self.at..)
    }

    /// Removes the next entry, given its length in words.
    pub fn pop(&mut self, words: usize) {
        self.at += words;
    }

    pub fn is_empty(&self) -> bool {
        match (self.chunks.len(), self.chunks.front()) {
            (1, Some(chunk)) => self.at >= chunk.len(),
            (chunks, _) => chunks == 0,
        }
    }

    pub fn bytes(&self) -> usize {
        let words: usize = self.chunks.iter().map(Vec::capacity).sum();
        words * 4
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::intern::mix;

    #[test]
    fn a_fingerprint_is_new_once() {
        let mut set = Fingerprints::new();
        assert!((0..50_000).all(|n| set.insert(mix(n))));
        assert!((0..50_000).all(|n| !set.insert(mix(n))));
        assert!(set.bytes() < 50_000 * 16);
    }

    #[test]
    fn a_queue_gives_its_entries_in_order() {
        let mut queue = Queue::default();
        let entry = |n: u32| vec![n; (n % 7 + 1) as usize];
        for n in 0..20_000 {
            queue.push(&entry(n));
        }
        for n in 0..20_000 {
            let expected = entry(n);
            let front = queue.front().expect("an entry");
            assert_eq!(front[..expected.len()], expected[..]);
            queue.pop(expected.len());
        }
        assert!(queue.is_empty() && queue.front().is_none());
    }

    #[test]
    fn a_column_gives_back_what_was_pushed() {
        let mut column = ChunkedVec::new();
        for n in 0..40_000_u32 {
            column.push(n);
        }
        assert_eq!(
            (column.len(), column.get(39_999), column.get(40_000)),
            (40_000, Some(39_999), None)
        );
        assert!((0..40_000).all(|n| column.get(n) == Some(n)));
    }
}
