//! Randomly mutated inputs for the parsers' tests.

/// Generates inputs by applying up to six random edits to a seed text.
pub struct Mutator {
    seeds: &'static [&'static str],
    alphabet: &'static [u8],
    state: u64,
    round: usize,
}

/// Reads `PROPTEST_RNG_SEED`, which `.cargo/config.toml` sets. A failing test shows it.
fn seed() -> u64 {
    let seed: u64 = std::env::var("PROPTEST_RNG_SEED")
        .ok()
        .and_then(|seed| seed.parse().ok())
        .expect("PROPTEST_RNG_SEED should be a number");
    println!("PROPTEST_RNG_SEED={seed}");
    // Avoid a seed of zero, from which xorshift would generate only zeros.
    seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).max(1)
}

impl Mutator {
    /// Creates a generator that mutates the texts in `seeds`, taking any inserted bytes from
    /// `alphabet`.
    pub fn new(seeds: &'static [&'static str], alphabet: &'static [u8]) -> Mutator {
        Mutator {
            seeds,
            alphabet,
            state: seed(),
            round: 0,
        }
    }

    /// The number of inputs to try: `HIGHWATER_FUZZ`, or else `default`.
    pub fn count(default: u32) -> u64 {
        let asked = std::env::var("HIGHWATER_FUZZ").ok();
        asked
            .and_then(|n| n.parse().ok())
            .unwrap_or(test_sample::count(default).into())
    }

    /// Advances the xorshift64 generator.
    fn next(&mut self) -> u64 {
        self.state ^= self.state << 13;
        self.state ^= self.state >> 7;
        self.state ^= self.state << 17;
        self.state
    }

    /// Generates the next mutated input.
    pub fn text(&mut self) -> String {
        let mut bytes = self.seeds[self.round % self.seeds.len()]
            .as_bytes()
            .to_vec();
        self.round += 1;

        for _ in 0..=self.next() % 6 {
            let at = (self.next() as usize) % bytes.len();
            // Overwrite a byte, insert one, delete a few, or repeat a slice at the end.
            match self.next() % 4 {
                0 => bytes[at] = self.next() as u8,
                1 => bytes.insert(
                    at,
                    self.alphabet[self.next() as usize % self.alphabet.len()],
                ),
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
