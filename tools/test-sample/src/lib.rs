//! Lets sweeps and property tests take a small fixed sample of their cases under plain `cargo test`.
//! `cargo xtask test` sets [`ALL_CASES_VARIABLE`], and the same binaries then run every case.

use std::env;

/// The environment variable that turns sampling off.
pub const ALL_CASES_VARIABLE: &str = "HIGHWATER_ALL_CASES";

/// A sample has one case in this many. It is prime, so that a sweep which alternates languages or
/// settings still meets each of them.
const STRIDE: u32 = 13;

/// Whether tests take a sample. They do not while stored outputs are being rewritten.
pub fn is_active() -> bool {
    env::var_os(ALL_CASES_VARIABLE).is_none() && env::var_os("UPDATE_EXPECT").is_none()
}

/// The cases to run. A sample is evenly spaced, and starts with the first case.
pub fn of<I: IntoIterator>(cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().step_by(stride() as usize)
}

/// The number of cases to generate, out of `all`.
pub fn count(all: u32) -> u32 {
    all.div_ceil(stride())
}

/// The bound for a test's check that it met enough relevant cases: `found > floor(100)`. A sample
/// only has to meet one.
pub fn floor<N: From<u8>>(for_all_cases: N) -> N {
    if is_active() {
        N::from(0)
    } else {
        for_all_cases
    }
}

fn stride() -> u32 {
    if is_active() { STRIDE } else { 1 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_is_never_empty_and_a_whole_run_omits_nothing() {
        assert_eq!((of([7]).next(), count(1)), (Some(7), 1));

        let expected = if is_active() {
            (8, 8, 0)
        } else {
            (100, 100, 100)
        };
        assert_eq!((of(0..100).count(), count(100), floor(100)), expected);
    }
}
