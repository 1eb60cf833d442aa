//! Checks invariants and guaranteed properties on random scenarios covering every version and
//! fault.

use highwater_core::check::{Property, PropertySet};
use random_runs::{EXPERIMENTS, Experiment, Tally, run_seeds};

/// `cargo xtask test --full` runs the optimized build.
const RUNS: u64 = if cfg!(debug_assertions) {
    1_000
} else {
    20_000
};

#[test]
fn random_runs_keep_what_any_run_must() {
    let threads = std::thread::available_parallelism().map_or(1, |n| n.get() as u64);
    let total = run_seeds(1, RUNS, threads, &|_| {});
    let told: Vec<String> = total
        .failed
        .iter()
        .map(|f| format!("seed {}: {}\n{}", f.seed, f.why, f.text))
        .collect();
    assert!(told.is_empty(), "{}", told.join("\n"));
    assert_eq!(total.runs, RUNS);
    // An experiment skips runs that make no claim of its kind, so require a minimum number of
    // checked claims.
    for Experiment { name, every, .. } in EXPERIMENTS {
        assert!(
            total.claims[name] >= RUNS / every / 20,
            "{:?}",
            total.claims
        );
    }
    // Properties that Kafka does not always guarantee must be violated in some run, or the
    // scenarios are too weak.
    let found: PropertySet = total.findings.keys().copied().collect();
    let never = PropertySet::all().minus(found);
    let by_construction: PropertySet = [
        Property::LeaderInIsr,
        Property::OneLeaderPerEpoch,
        Property::EpochMonotone,
    ]
    .into_iter()
    .collect();
    assert_eq!(never, by_construction);
    leave(&total);
}

/// Writes the results in the JSON format of the conformance report (`docs/evidence.md`).
fn leave(total: &Tally) {
    let mut figures = format!("\"events\": {}", total.events);
    for (property, runs) in &total.findings {
        figures.push_str(&format!(", \"{property}\": {runs}"));
    }
    let text = format!(
        "{{\"checked\": [{{\"source\": \"random runs\", \"count\": {}, \"passed\": {}, \"failed\": 0, \"skipped\": 0, \
         \"figures\": {{{figures}}}}}]}}\n",
        total.runs, total.runs
    );
    let target = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).parent();
    let target = target.expect("a folder in the target folder");
    std::fs::write(target.join("checked-random.json"), text).expect("the target folder is there");
}
