//! An interner, and a table from 64-bit keys to small values. Ids are assigned in order of first
//! appearance, so nothing depends on hash order.

use core::borrow::Borrow;
use core::hash::{Hash, Hasher};

/// A fast, unseeded hasher that gives the same result on every platform for the types used here.
#[derive(Default)]
struct MixHasher(u64);

/// A bijective 64-bit mixing function. It uses only 64-bit multiplication, the widest that wasm
/// has.
pub(super) fn mix(value: u64) -> u64 {
    let once = (value ^ (value >> 32)).wrapping_mul(0xD6E8_FEB8_6659_FD93);
    let twice = (once ^ (once >> 32)).wrapping_mul(0xD6E8_FEB8_6659_FD93);
    twice ^ (twice >> 32)
}

/// A cheap hash for table keys, which are small numbers packed together.
fn spread(key: u64) -> usize {
    let product = key.wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (product ^ (product >> 32)) as usize
}

impl Hasher for MixHasher {
    fn finish(&self) -> u64 {
        mix(self.0)
    }

    fn write(&mut self, bytes: &[u8]) {
        for eight in bytes.chunks(8) {
            let fold = |word, byte: &u8| word << 8 | u64::from(*byte);
            self.write_u64(eight.iter().fold(0, fold));
        }
    }

    fn write_u8(&mut self, value: u8) {
        self.write_u64(u64::from(value));
    }

    fn write_u32(&mut self, value: u32) {
        self.write_u64(u64::from(value));
    }

    fn write_u64(&mut self, value: u64) {
        self.0 = mix(self.0.rotate_left(5) ^ value);
    }

    fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }
}

fn hash_of<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = MixHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Stores each distinct value once and assigns it a sequential id.
#[derive(Clone, Debug)]
pub(super) struct Interner<T> {
    items: Vec<T>,
    /// An open-addressing table of id + 1, where 0 marks a free slot. Its length is a power of two.
    slots: Vec<u32>,
}

impl<T: Hash + Eq> Interner<T> {
    pub fn new() -> Interner<T> {
        Interner {
            items: Vec::new(),
            slots: vec![0; 64],
        }
    }

    /// Returns the id of `value`, and whether it is new.
    pub fn intern(&mut self, value: T) -> (u32, bool) {
        match self.find(&value) {
            Ok(number) => (number, false),
            Err(index) => (self.put(index, value), true),
        }
    }

    /// Returns the id of a borrowed value, and whether it is new. Copies it only if it is new.
    pub fn intern_borrowed<Q>(&mut self, value: &Q) -> (u32, bool)
    where
        Q: Hash + Eq + ?Sized,
        T: Borrow<Q> + for<'a> From<&'a Q>,
    {
        match self.find(value) {
            Ok(number) => (number, false),
            Err(index) => (self.put(index, T::from(value)), true),
        }
    }

    /// Returns the id of `value`, or the free slot where it belongs.
    fn find<Q>(&mut self, value: &Q) -> Result<u32, usize>
    where
        Q: Hash + Eq + ?Sized,
        T: Borrow<Q>,
    {
        // Keeping half of the slots free makes the probe below short, and ensures that it ends.
        if self.items.len() * 2 >= self.slots.len() {
            self.grow();
        }

        let mask = self.slots.len() - 1;
        let mut index = hash_of(value) as usize & mask;
        loop {
            match self.slots[index] {
                0 => return Err(index),
                number if self.items[number as usize - 1].borrow() == value => {
                    return Ok(number - 1);
                }
                _ => index = (index + 1) & mask,
            }
        }
    }

    fn put(&mut self, index: usize, value: T) -> u32 {
        let number = self.items.len() as u32;
        self.items.push(value);
        self.slots[index] = number + 1;
        number
    }

    /// Looks up a value by id.
    pub fn get(&self, number: u32) -> &T {
        &self.items[number as usize]
    }

    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// Memory use in bytes, excluding the values' own heap allocations.
    pub fn bytes(&self) -> usize {
        self.slots.capacity() * 4 + self.items.capacity() * size_of::<T>()
    }

    fn grow(&mut self) {
        let size = self.slots.len() * 2;
        self.slots = vec![0; size];
        for (index, item) in self.items.iter().enumerate() {
            let mut slot = hash_of(item) as usize & (size - 1);
            while self.slots[slot] != 0 {
                slot = (slot + 1) & (size - 1);
            }
            self.slots[slot] = index as u32 + 1;
        }
    }
}

/// A hash table from nonzero 64-bit keys to small values.
#[derive(Clone, Debug)]
pub(super) struct Table<V> {
    /// An open-addressing table in which key 0 marks a free slot. Its length is a power of two.
    slots: Vec<(u64, V)>,
    used: usize,
}

impl<V: Copy + Default> Table<V> {
    pub fn new() -> Table<V> {
        Table {
            slots: vec![(0, V::default()); 256],
            used: 0,
        }
    }

    pub fn get(&self, key: u64) -> Option<V> {
        let mask = self.slots.len() - 1;
        let mut index = spread(key) & mask;
        loop {
            let (found, value) = self.slots[index];
            if found == key {
                return Some(value);
            }
            if found == 0 {
                return None;
            }
            index = (index + 1) & mask;
        }
    }

    /// Inserts a key and its value. The key must not be in the table yet.
    pub fn insert(&mut self, key: u64, value: V) {
        if self.used * 3 >= self.slots.len() * 2 {
            let size = self.slots.len() * 2;
            let old = core::mem::replace(&mut self.slots, vec![(0, V::default()); size]);
            for (key, value) in old {
                if key != 0 {
                    self.put(key, value);
                }
            }
        }
        self.put(key, value);
        self.used += 1;
    }

    pub fn bytes(&self) -> usize {
        self.slots.capacity() * size_of::<(u64, V)>()
    }

    fn put(&mut self, key: u64, value: V) {
        let mask = self.slots.len() - 1;
        let mut index = spread(key) & mask;
        while self.slots[index].0 != 0 {
            index = (index + 1) & mask;
        }
        self.slots[index] = (key, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_values_have_one_number() {
        let mut interner = Interner::new();
        for value in 0..1_000_u32 {
            assert_eq!(interner.intern(value.to_string()), (value, true));
        }
        for value in 0..1_000_u32 {
            assert_eq!(interner.intern(value.to_string()), (value, false));
            assert_eq!(*interner.get(value), value.to_string());
        }
        assert_eq!(interner.len(), 1_000);
    }

    #[test]
    fn a_table_gives_back_what_was_put_in() {
        let mut table = Table::new();
        for key in 1..5_000_u64 {
            table.insert(key << 20, key as u32);
        }
        assert!((1..5_000_u64).all(|key| table.get(key << 20) == Some(key as u32)));
        assert_eq!(table.get(3), None);
    }
}
