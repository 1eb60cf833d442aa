//! Simulates random scenarios, catches panics, and shrinks each failing scenario to a small example.

pub mod prevention;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use highwater_core::check::{Property, random, same_again, shrink, trial};
use highwater_core::scenario::{Scenario, print};

/// The maximum number of candidates to try when shrinking a failing scenario.
const SHRINK_BUDGET: usize = 600;

/// The event limit for one random run. Some runs repeat forever, such as a consumer that finds no leader or a broker
/// whose session timeout is shorter than its heartbeat interval. They show nothing new after this many events.
pub const MOST_EVENTS: u32 = 6_000;

/// Seeds that are multiples of this number are run twice, to check that the simulation is deterministic. Their
/// "Prevented by" is checked too, which takes many more runs.
const TWICE: u64 = 8;

/// A seed whose run fails.
#[derive(Clone, Debug)]
pub struct Failed {
    /// The seed that was passed to [`random::scenario`].
    pub seed: u64,
    /// The failure message.
    pub why: String,
    /// The script of a shrunk scenario that fails in the same way.
    pub text: String,
}

/// A worker thread stops after this many failures.
const MOST_FAILURES: usize = 100;

/// The combined results of many random runs.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The number of runs.
    pub runs: u64,
    /// The total number of simulated events.
    pub events: u64,
    /// The number of runs that a limit stopped early.
    pub cut_off: u64,
    /// The number of changes under "Prevented by" that were checked.
    pub remedies: u64,
    /// The number of violations of each property that were expected, given the scenario's settings and faults.
    pub findings: BTreeMap<Property, u64>,
    /// The number of runs that failed.
    pub failures: u64,
    /// The failure with the lowest seed for each kind of failure message.
    pub failed: Vec<Failed>,
}

impl Tally {
    /// Merges the results of other runs into this tally.
    pub fn add(&mut self, other: Tally) {
        self.runs += other.runs;
        self.events += other.events;
        self.cut_off += other.cut_off;
        self.remedies += other.remedies;
        for (property, count) in other.findings {
            *self.findings.entry(property).or_default() += count;
        }
        self.failed.extend(other.failed);
    }
}

/// Runs a scenario and returns the failure or panic message, if any. A passing run's counts are added to `tally`.
fn attempt(scenario: &Scenario, twice: bool, tally: Option<&mut Tally>) -> Option<String> {
    let tried = catch_unwind(AssertUnwindSafe(|| {
        let passed = trial(scenario, MOST_EVENTS)?;
        let mut remedies = 0;
        if twice {
            same_again(&passed.run, MOST_EVENTS)?;
            if !passed.run.cut_off {
                remedies = prevention::check(scenario)?;
            }
        }
        Ok((passed, remedies))
    }));
    match tried {
        Ok(Ok((passed, remedies))) => {
            if let Some(tally) = tally {
                tally.events += passed.run.events.len() as u64;
                tally.remedies += remedies;
                tally.cut_off += u64::from(passed.run.cut_off);
                for finding in &passed.findings {
                    *tally.findings.entry(finding.property).or_default() += 1;
                }
            }
            None
        }
        Ok(Err(why)) => Some(why),
        Err(panic) => {
            let said = panic
                .downcast_ref::<String>()
                .map(String::as_str)
                .or_else(|| panic.downcast_ref::<&str>().copied())
                .unwrap_or("something else");
            Some(format!("panic: {said}"))
        }
    }
}

/// Reduces a failure message to a prefix without digits, so that the same failure still matches after shrinking.
fn kind(why: &str) -> String {
    why.chars()
        .take_while(|c| *c != '{')
        .filter(|c| !c.is_ascii_digit())
        .take(60)
        .collect()
}

/// Runs one seed.
pub fn run_seed(seed: u64, tally: &mut Tally) {
    let scenario = random::scenario(seed);
    tally.runs += 1;
    let Some(why) = attempt(&scenario, seed.is_multiple_of(TWICE), Some(tally)) else {
        return;
    };
    eprintln!("seed {seed}: {why}");
    tally.failed.push(Failed {
        seed,
        why,
        text: String::new(),
    });
}

/// Keeps the lowest-seed failure of each kind, and shrinks its scenario to a small one that fails in the same way.
fn explain(failed: Vec<Failed>) -> Vec<Failed> {
    let mut kinds = BTreeMap::new();
    for failure in failed {
        let first = kinds
            .entry(kind(&failure.why))
            .or_insert_with(|| failure.clone());
        if failure.seed < first.seed {
            *first = failure;
        }
    }
    let smaller = |(wanted, failure): (String, Failed)| {
        let small = shrink(
            &random::scenario(failure.seed),
            SHRINK_BUDGET,
            |candidate| attempt(candidate, true, None).is_some_and(|why| kind(&why) == wanted),
        );
        Failed {
            seed: failure.seed,
            why: attempt(&small, true, None).unwrap_or(failure.why),
            text: print(&small),
        }
    };
    kinds.into_iter().map(smaller).collect()
}

/// Runs the seeds `first..first + runs` on `threads` threads. Calls `progress` periodically with the approximate number
/// of completed runs.
pub fn run_seeds(first: u64, runs: u64, threads: u64, progress: &(dyn Fn(u64) + Sync)) -> Tally {
    let threads = threads.max(1);
    let mut total = Tally::default();
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads)
            .map(|worker| {
                scope.spawn(move || {
                    let mut tally = Tally::default();
                    for place in (worker..runs).step_by(usize::try_from(threads).unwrap_or(1)) {
                        run_seed(first.wrapping_add(place), &mut tally);
                        if place.is_multiple_of(1_000) {
                            progress(place);
                        }
                        if tally.failed.len() >= MOST_FAILURES {
                            break;
                        }
                    }
                    tally
                })
            })
            .collect();
        for worker in workers {
            if let Ok(tally) = worker.join() {
                total.add(tally);
            }
        }
    });
    total.failures = total.failed.len() as u64;
    total.failed = explain(std::mem::take(&mut total.failed));
    total
}
