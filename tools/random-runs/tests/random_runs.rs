//! Checks invariants and guaranteed properties on random scenarios covering every version and
//! fault.

use highwater_core::check::{Property, PropertySet};
use highwater_core::scenario::parse;
use random_runs::views::records::check_record_marks;
use random_runs::{EXPERIMENTS, Tally, run_seeds};

/// `cargo xtask test --full` runs the optimized build.
const RUNS: u32 = if cfg!(debug_assertions) {
    1_000
} else {
    20_000
};

/// The optimized build starts at the seed of the property tests, so that `cargo xtask test --full`
/// tries new scenarios as well as the fixed ones.
fn first_seed() -> u64 {
    if cfg!(debug_assertions) {
        return 1;
    }
    std::env::var("PROPTEST_RNG_SEED").map_or(1, |seed| seed.parse().expect("a number"))
}

#[test]
fn random_runs_keep_what_any_run_must() {
    let threads = std::thread::available_parallelism().map_or(1, |n| n.get() as u64);
    let runs = test_sample::count(RUNS).into();
    let total = run_seeds(first_seed(), runs, threads, &|_| {});
    let told: Vec<String> = total
        .failed
        .iter()
        .map(|f| format!("seed {}: {}\n{}", f.seed, f.why, f.text))
        .collect();
    assert!(told.is_empty(), "{}", told.join("\n"));
    assert_eq!(total.runs, runs);

    // A sample is too small to meet every kind of claim and violation.
    if !test_sample::is_active() {
        assert_coverage(&total);
        leave(&total);
    }
}

fn assert_coverage(total: &Tally) {
    // An experiment skips runs that make no claim of its kind, so require a minimum number of
    // checked claims. It must also check 90 % of the incident scripts in full.
    for experiment in EXPERIMENTS {
        let name = experiment.name;
        let coverage = total.coverage[name];
        assert!(
            coverage.claims >= coverage.cases / 20,
            "{name}: {coverage:?}"
        );
        assert!(
            coverage.incomplete_incidents <= coverage.incidents / 10
                && coverage.incomplete <= coverage.cases / 3,
            "{name} leaves out too many cases for their size: {coverage:?}"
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
}

#[test]
fn entries_before_a_committed_one_are_not_marked_as_committed_and_lost() {
    // Of broker 3's entries, only offsets 3 to 6 match those below broker 2's HW.
    let script = "start leader=1 epoch=4 isr=1,3 elr=2
  broker 3 log=1:8
  broker 2 log=0:3,1:4,2:5,3:8 hw=19
then reassign 3,2";
    let scenario = parse(script).expect("a valid script");
    assert!(check_record_marks(&scenario.into()).expect("the right marks") > 0);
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
