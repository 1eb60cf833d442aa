//! Randomly mutated inputs for the parsers' tests.

use std::hash::{BuildHasher, RandomState};

/// Texts made of seeds by up to six changes each.
pub struct Mutator {
    seeds: &'static [&'static str],
    signs: &'static [u8],
    state: u64,
    round: usize,
}

/// `PROPTEST_RNG_SEED`, or a fresh seed. The test harness shows it when a test fails.
fn seed() -> u64 {
    let given = std::env::var("PROPTEST_RNG_SEED")
        .ok()
        .and_then(|seed| seed.parse().ok());
    let seed: u64 = given.unwrap_or_else(|| RandomState::new().hash_one(()));
    println!("PROPTEST_RNG_SEED={seed}");
    // Xorshift never leaves zero.
    seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).max(1)
}

impl Mutator {
    /// From these seeds, with these signs put between.
    pub fn new(seeds: &'static [&'static str], signs: &'static [u8]) -> Mutator {
        Mutator {
            seeds,
            signs,
            state: seed(),
            round: 0,
        }
    }

    /// So many as `HIGHWATER_FUZZ` asks for, or as many as every run of the tests has time for.
    pub fn count(usual: u64) -> u64 {
        let asked = std::env::var("HIGHWATER_FUZZ").ok();
        asked.and_then(|n| n.parse().ok()).unwrap_or(usual)
    }

    fn next(&mut self) -> u64 {
        self.state ^= self.state << 13;
        self.state ^= self.state >> 7;
        self.state ^= self.state << 17;
        self.state
    }

    /// The next text.
    pub fn text(&mut self) -> String {
        let mut bytes = self.seeds[self.round % self.seeds.len()]
            .as_bytes()
            .to_vec();
        self.round += 1;
        for _ in 0..=self.next() % 6 {
            let at = (self.next() as usize) % bytes.len();
            match self.next() % 4 {
                0 => bytes[at] = self.next() as u8,
                1 => bytes.insert(at, self.signs[self.next() as usize % self.signs.len()]),
                2 => drop(bytes.drain(at..(at + (self.next() as usize) % 8).min(bytes.len()))),
                _ => {
                    let part: Vec<u8> = bytes[at..(at + 20).min(bytes.len())].to_vec();
                    bytes.extend(part);
                }
            }
            if bytes.is_empty() {
                bytes.push(b'?');
            }
        }
        String::from_utf8_lossy(&bytes).into_owned()
    }
}
