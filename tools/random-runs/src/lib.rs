//! Simulates random scenarios, catches panics, and shrinks each failing scenario to a small
//! example.

mod case;
pub mod claims;
pub mod findings;
pub mod generators;
pub mod incidents;
pub mod next_send;
pub mod prevention;
pub mod repairs;
mod start_sections;
pub mod steady_sends;
pub mod unused_settings;
pub mod views;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use highwater_core::check::Property;
use highwater_core::scenario::{Scenario, print};
use highwater_core::sim::{Impact, Run, Verdict};
use highwater_summary::{Analysis, Summary};
use test_harness::{same_again, shrink, trial};

pub use case::Case;

/// The maximum number of candidates to try when shrinking a failing scenario.
const SHRINK_BUDGET: usize = 600;

/// Seeds that are multiples of this number are run twice, to check that the simulation is
/// deterministic.
const SEEDS_PER_DETERMINISM_CHECK: u64 = 8;

struct SummarizedRun {
    run: Run,
    verdict: Verdict,
    impact: Impact,
    summary: Summary,
}

impl SummarizedRun {
    fn new(run: Run) -> SummarizedRun {
        let Analysis {
            verdict,
            impact,
            summary,
        } = Analysis::of(&run);
        SummarizedRun {
            run,
            verdict,
            impact,
            summary,
        }
    }
}

/// A check that compares a run's summary or diagrams with what happened in the run. Most
/// experiments need extra simulations, so each runs for only some seeds.
pub struct Experiment {
    pub name: &'static str,
    /// The experiment runs for the seeds that are multiples of this number.
    pub every: u64,
    generator: fn(u64) -> Case,
    check: ClaimCheck,
}

/// Runs a scenario and verifies what its summary or diagrams claim, such as an outage's length.
/// Returns the number of claims checked, or a description of a false one.
type ClaimCheck = fn(&Case) -> Result<u64, String>;

const fn experiment(
    name: &'static str,
    every: u64,
    generator: fn(u64) -> Case,
    check: ClaimCheck,
) -> Experiment {
    Experiment {
        name,
        every,
        generator,
        check,
    }
}

const fn under_traffic(name: &'static str, every: u64, check: ClaimCheck) -> Experiment {
    experiment(name, every, generators::traffic, check)
}

pub const EXPERIMENTS: &[Experiment] = &[
    experiment(
        "ends of outages",
        17,
        generators::random,
        claims::check_recovery_claims,
    ),
    experiment(
        "ends of incidents",
        13,
        generators::occasional_sends,
        claims::check_recovery_claims,
    ),
    experiment(
        "named repairs",
        5,
        generators::unrepaired_faults,
        repairs::check_named_repairs,
    ),
    experiment(
        "named repairs in incidents",
        11,
        generators::occasional_sends,
        repairs::check_named_repairs,
    ),
    experiment(
        "findings after unrepaired faults",
        13,
        generators::unrepaired_faults,
        findings::check_findings,
    ),
    experiment(
        "next send",
        7,
        generators::random,
        next_send::check_next_send,
    ),
    experiment(
        "lengths of outages",
        47,
        generators::steady_sends,
        claims::check_outage_lengths,
    ),
    experiment(
        "idle outages",
        7,
        generators::occasional_sends,
        claims::check_idle_outages,
    ),
    experiment(
        "named settings",
        11,
        generators::random,
        claims::check_settings_named_as_cause,
    ),
    experiment(
        "settings of incidents",
        19,
        generators::occasional_sends,
        claims::check_settings_named_as_cause,
    ),
    experiment(
        "unused settings",
        37,
        generators::random,
        unused_settings::check_unused_settings,
    ),
    experiment(
        "unused settings in incidents",
        43,
        generators::occasional_sends,
        unused_settings::check_unused_settings,
    ),
    experiment(
        "prevented by",
        8,
        generators::random,
        prevention::check_prevention_advice,
    ),
    experiment(
        "pauses at any send rate",
        7,
        generators::any_send_rate,
        steady_sends::check_pauses_between_sends,
    ),
    experiment(
        "pauses between sends",
        9,
        generators::random,
        steady_sends::check_pauses_between_sends,
    ),
    experiment("findings", 2, generators::random, findings::check_findings),
    experiment(
        "findings in incidents",
        3,
        generators::occasional_sends,
        findings::check_findings,
    ),
    experiment(
        "findings at any send rate",
        11,
        generators::any_send_rate,
        findings::check_findings,
    ),
    experiment(
        "findings of start sections",
        4,
        generators::start_section,
        findings::check_findings,
    ),
    experiment(
        "prevented in start sections",
        19,
        generators::start_section,
        prevention::check_prevention_advice,
    ),
    experiment("flips", 7, generators::random, findings::flips::check_flips),
    experiment(
        "flips in incidents",
        17,
        generators::occasional_sends,
        findings::flips::check_flips,
    ),
    under_traffic("flips under traffic", 13, findings::flips::check_flips),
    experiment("roles", 9, generators::random, views::check_broker_roles),
    experiment(
        "roles in incidents",
        23,
        generators::occasional_sends,
        views::check_broker_roles,
    ),
    experiment(
        "stories",
        6,
        generators::random,
        views::check_story_completeness,
    ),
    experiment("rows", 5, generators::random, views::check_story_rows),
    experiment(
        "rows of start sections",
        13,
        generators::start_section,
        views::check_story_rows,
    ),
    experiment(
        "stories of incidents",
        10,
        generators::occasional_sends,
        views::check_story_completeness,
    ),
    experiment("tracks", 7, generators::random, views::charts::check_tracks),
    experiment(
        "tracks in incidents",
        31,
        generators::occasional_sends,
        views::charts::check_tracks,
    ),
    experiment("bars", 5, generators::random, views::charts::check_bars),
    experiment(
        "bars in incidents",
        23,
        generators::occasional_sends,
        views::charts::check_bars,
    ),
    experiment(
        "record marks",
        4,
        generators::random,
        views::records::check_record_marks,
    ),
    experiment(
        "rejections",
        3,
        generators::random,
        views::records::check_rejections,
    ),
    experiment(
        "prevented incidents",
        41,
        generators::occasional_sends,
        prevention::check_prevention_advice,
    ),
    experiment(
        "prevented at any send rate",
        31,
        generators::any_send_rate,
        prevention::check_prevention_advice,
    ),
    experiment(
        "lengths of outages under traffic",
        59,
        generators::steady_traffic,
        claims::check_outage_lengths,
    ),
    under_traffic("the simulator under traffic", 7, check_simulator_twice),
    under_traffic(
        "ends of outages under traffic",
        43,
        claims::check_recovery_claims,
    ),
    under_traffic(
        "named settings under traffic",
        37,
        claims::check_settings_named_as_cause,
    ),
    under_traffic(
        "prevented under traffic",
        53,
        prevention::check_prevention_advice,
    ),
    under_traffic(
        "pauses under traffic",
        17,
        steady_sends::check_pauses_between_sends,
    ),
    under_traffic("findings under traffic", 5, findings::check_findings),
    under_traffic("roles under traffic", 41, views::check_broker_roles),
    under_traffic("stories under traffic", 13, views::check_story_completeness),
    under_traffic("tracks under traffic", 17, views::charts::check_tracks),
    under_traffic("live screens", 11, views::live::check_live_screen),
    under_traffic("present causes", 19, views::live::check_present_causes),
    under_traffic("bars under traffic", 29, views::charts::check_bars),
    under_traffic(
        "record marks under traffic",
        31,
        views::records::check_record_marks,
    ),
    under_traffic(
        "rejections under traffic",
        11,
        views::records::check_rejections,
    ),
];

#[derive(Clone, Debug)]
pub struct FailedSeed {
    pub seed: u64,
    /// The index in [`EXPERIMENTS`] of the experiment that failed, or `None` if a check of the
    /// simulator itself failed.
    pub experiment: Option<usize>,
    /// The failure message.
    pub why: String,
    /// The script of a shrunk scenario that fails in the same way.
    pub text: String,
}

/// A worker thread stops after this many failures.
const MOST_FAILURES: usize = 100;

/// How much of its input an experiment checked.
#[derive(Clone, Copy, Debug, Default)]
pub struct Coverage {
    pub cases: u64,
    /// The number of cases of which a part was left out for its size.
    pub incomplete: u64,
    /// The number of `cases` that are incident scripts.
    pub incidents: u64,
    pub incomplete_incidents: u64,
    pub claims: u64,
    pub time: Duration,
}

impl Coverage {
    fn add(&mut self, other: Coverage) {
        self.cases += other.cases;
        self.incomplete += other.incomplete;
        self.incidents += other.incidents;
        self.incomplete_incidents += other.incomplete_incidents;
        self.claims += other.claims;
        self.time += other.time;
    }
}

/// The combined results of many random runs.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    pub runs: u64,
    /// The total number of simulated events.
    pub events: u64,
    /// The number of runs that a limit stopped early.
    pub hit_limit: u64,
    /// How much each experiment checked, keyed by the experiment's name.
    pub coverage: BTreeMap<&'static str, Coverage>,
    /// The number of violations of each property that were expected, given the scenario's settings
    /// and faults.
    pub findings: BTreeMap<Property, u64>,
    /// The number of failed checks, counted before [`run_seeds`] reduces `failed` to one of each
    /// kind.
    pub failures: u64,
    /// The failure with the lowest seed for each kind of failure message.
    pub failed: Vec<FailedSeed>,
}

impl Tally {
    pub fn add(&mut self, other: Tally) {
        self.runs += other.runs;
        self.events += other.events;
        self.hit_limit += other.hit_limit;
        for (name, coverage) in other.coverage {
            self.coverage.entry(name).or_default().add(coverage);
        }
        for (property, count) in other.findings {
            *self.findings.entry(property).or_default() += count;
        }
        self.failed.extend(other.failed);
    }
}

/// Checks the simulator's invariants on a scenario, and its determinism if `twice` is set. Adds a
/// passing run to `tally`.
fn check_simulator(case: &Case, twice: bool, tally: &mut Tally) -> Result<(), String> {
    let passed = trial(case, case.most_events())?;
    if twice {
        same_again(&passed.run, case.most_events())?;
    }
    if passed.run.cut_off {
        case.mark_incomplete();
    }

    tally.events += passed.run.events.len() as u64;
    tally.hit_limit += u64::from(passed.run.cut_off);
    for finding in &passed.findings {
        *tally.findings.entry(finding.property).or_default() += 1;
    }
    Ok(())
}

/// [`check_simulator`] as an experiment, for the scenarios of another generator.
fn check_simulator_twice(case: &Case) -> Result<u64, String> {
    check_simulator(case, true, &mut Tally::default()).map(|()| 1)
}

/// Runs the experiment with this index, or [`check_simulator`] for `None`. Returns the failure or
/// panic message, if any.
fn find_failure(
    experiment: Option<usize>,
    case: &Case,
    twice: bool,
    tally: &mut Tally,
) -> Option<String> {
    let tried = catch_unwind(AssertUnwindSafe(|| match experiment {
        Some(index) => {
            let Experiment { name, check, .. } = EXPERIMENTS[index];
            let began = Instant::now();
            let claims = check(case)?;
            tally.coverage.entry(name).or_default().add(Coverage {
                cases: 1,
                incomplete: case.is_incomplete().into(),
                incidents: case.is_incident().into(),
                incomplete_incidents: (case.is_incident() && case.is_incomplete()).into(),
                claims,
                time: began.elapsed(),
            });
            Ok(())
        }
        None => check_simulator(case, twice, tally),
    }));

    match tried {
        Ok(result) => result.err(),
        Err(panic) => {
            let message = panic
                .downcast_ref::<String>()
                .map(String::as_str)
                .or_else(|| panic.downcast_ref::<&str>().copied())
                .unwrap_or("something else");
            Some(format!("panic: {message}"))
        }
    }
}

fn generate_case(experiment: Option<usize>, seed: u64) -> Case {
    match experiment {
        Some(index) => (EXPERIMENTS[index].generator)(seed),
        None => generators::random(seed),
    }
}

/// Reduces a failure message to a prefix without digits, so that the same failure still matches
/// after shrinking.
fn failure_kind(why: &str) -> String {
    why.chars()
        .take_while(|c| *c != '{')
        .filter(|c| !c.is_ascii_digit())
        .take(60)
        .collect()
}

/// Checks the simulator's invariants and runs the experiments due for `seed`. Adds the results to
/// `tally` and prints failures.
pub fn run_seed(seed: u64, tally: &mut Tally) {
    tally.runs += 1;
    let due = (0..EXPERIMENTS.len()).filter(|index| seed.is_multiple_of(EXPERIMENTS[*index].every));
    for experiment in [None].into_iter().chain(due.map(Some)) {
        let case = generate_case(experiment, seed);
        if let Some(why) = find_failure(
            experiment,
            &case,
            seed.is_multiple_of(SEEDS_PER_DETERMINISM_CHECK),
            tally,
        ) {
            eprintln!("seed {seed}: {why}");
            tally.failed.push(FailedSeed {
                seed,
                experiment,
                why,
                text: String::new(),
            });
        }
    }
}

/// Keeps the lowest-seed failure of each kind, and shrinks its scenario to a small one that fails
/// in the same way.
fn shrink_one_per_kind(failed: Vec<FailedSeed>) -> Vec<FailedSeed> {
    let mut kinds = BTreeMap::new();
    for failure in failed {
        let first = kinds
            .entry(failure_kind(&failure.why))
            .or_insert_with(|| failure.clone());
        if failure.seed < first.seed {
            *first = failure;
        }
    }
    kinds.into_values().map(shrink_failure).collect()
}

fn shrink_failure(failure: FailedSeed) -> FailedSeed {
    let kind = failure_kind(&failure.why);
    let original = generate_case(failure.experiment, failure.seed);
    let retry = |scenario: &Scenario| {
        let case = original.with(scenario.clone());
        find_failure(failure.experiment, &case, true, &mut Tally::default())
    };

    let small = shrink(&original, SHRINK_BUDGET, |candidate| {
        retry(candidate).is_some_and(|why| failure_kind(&why) == kind)
    });
    FailedSeed {
        why: retry(&small).unwrap_or_else(|| failure.why.clone()),
        text: print(&small),
        ..failure
    }
}

/// Runs the seeds `first..first + runs` on `threads` threads. Calls `progress` periodically with
/// the approximate number of completed runs.
pub fn run_seeds(first: u64, runs: u64, threads: u64, progress: &(dyn Fn(u64) + Sync)) -> Tally {
    // The threads share a counter, because the slow experiments fall mostly on even seeds.
    let next = AtomicU64::new(0);
    let run_worker = || {
        let mut tally = Tally::default();
        while let index = next.fetch_add(1, Ordering::Relaxed)
            && index < runs
        {
            run_seed(first.wrapping_add(index), &mut tally);
            if index.is_multiple_of(1_000) {
                progress(index);
            }
            if tally.failed.len() >= MOST_FAILURES {
                break;
            }
        }
        tally
    };

    let mut total = Tally::default();
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads.max(1))
            .map(|_| scope.spawn(run_worker))
            .collect();
        for worker in workers {
            total.add(worker.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
    });

    total.failures = total.failed.len() as u64;
    total.failed = shrink_one_per_kind(std::mem::take(&mut total.failed));
    total
}
