//! `highwater check`: searches every interleaving of a budget of faults for a violated property.

mod report;

use std::time::Instant;

use clap::value_parser;
use highwater_core::check::{
    Bounds, Budget, Checker, Counterexample, Fault, NoBudget, Property, PropertySet, Question,
};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::print;

use crate::error::{Error, Result};
use crate::overrides::Overrides;
use crate::terminal::{self, ProgressLine};
use report::{CheckReport, ReportedViolation};

/// The number of states expanded between progress updates.
const STATES_PER_PROGRESS_UPDATE: u64 = 20_000;

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    overrides: Overrides,
    /// How often each fault may happen, such as crash=1,fence=unbounded
    ///
    /// Kinds: crash, power, clean, fence, move, bounce, bounce_power, retry, lost_fetch,
    /// lost_alter_partition
    #[arg(long, value_name = "LIST", default_value = "power=1,fence=1", value_parser = parse_faults)]
    faults: Budget,
    /// The maximum number of records
    #[arg(long, value_name = "N", default_value_t = 2)]
    #[arg(value_parser = value_parser!(u8).range(1..=i64::from(Bounds::MOST_RECORDS)))]
    records: u8,
    /// The maximum number of leader epochs
    #[arg(long, value_name = "N", default_value_t = 3)]
    #[arg(value_parser = value_parser!(u8).range(1..=i64::from(Bounds::MOST_EPOCHS)))]
    epochs: u8,
    #[arg(long = "property", value_name = "NAME", value_parser = parse_property)]
    #[arg(help = format!("Check only this property; may be repeated. One of: {}", joined_property_names()))]
    properties: Vec<Property>,
    /// Give up after this many states. The extra searches for a counterexample's fewest faults are
    /// not limited
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..u64::from(u32::MAX)))]
    states: Option<u64>,
    /// Count states that differ only in broker ids as one
    #[arg(long)]
    symmetry: bool,
    /// Print the scenario that replays the shortest counterexample
    #[arg(long)]
    scenario: bool,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl Args {
    pub fn execute(self) -> Result {
        let question = self.question()?;
        let start = Instant::now();
        let checker = search(question, self.states)?;
        let report = CheckReport {
            seconds: start.elapsed().as_secs_f64(),
            violations: self.reported_violations(&checker),
            checker,
        };

        if self.json {
            terminal::print_json(&report.json(&self.overrides.pairs))
        } else {
            terminal::print(&report.text(self.scenario))
        }
    }

    fn question(&self) -> Result<Question> {
        let mut settings = Settings::default();
        self.overrides.apply(&mut settings)?;
        Ok(Question {
            faults: self.faults,
            bounds: Bounds {
                records: self.records,
                epochs: self.epochs,
            },
            properties: match self.properties.as_slice() {
                [] => PropertySet::all(),
                chosen => chosen.iter().copied().collect(),
            },
            symmetry: self.symmetry,
            ..Question::of(settings)
        })
    }

    /// Returns one counterexample for each violated `--property`. Without that option, only
    /// `AckedDurable` gets one.
    fn reported_violations(&self, checker: &Checker) -> Vec<ReportedViolation> {
        let question = checker.question();
        checker
            .found()
            .iter()
            .filter(|found| !self.properties.is_empty() || found.property == Property::AckedDurable)
            .map(|found| checker.counterexample(found))
            .map(|counterexample| ReportedViolation {
                fewest_faults: fewest_faults(question, &counterexample),
                script: counterexample
                    .scenario(question)
                    .map(|scenario| print(&scenario)),
                counterexample,
            })
            .collect()
    }
}

fn search(question: Question, max_states: Option<u64>) -> Result<Checker> {
    let mut checker =
        Checker::new(question).map_err(|error| Error::Input(format!("cannot check {error}")))?;

    let mut line = ProgressLine::start();
    let mut progress = checker.progress();
    while !progress.done && max_states.is_none_or(|max| progress.states < max) {
        progress = checker.advance(STATES_PER_PROGRESS_UPDATE);
        line.update(&format!(
            "searching: {} states, depth {}, {} queued, {} MB",
            progress.states,
            progress.depth,
            progress.queue,
            progress.bytes.div_ceil(1_000_000)
        ));
    }
    Ok(checker)
}

/// Returns the fewest faults needed to violate the property. The shortest counterexample may use
/// more faults than necessary, so this searches again with smaller budgets. These searches ignore
/// `--states`.
fn fewest_faults(question: &Question, counterexample: &Counterexample) -> u8 {
    let is_enough = |faults: &u8| {
        let question = Question {
            properties: [counterexample.property].into_iter().collect(),
            most_faults: Some(*faults),
            ..question.clone()
        };
        search(question, None).is_ok_and(|checker| !checker.found().is_empty())
    };
    let used = counterexample.faults();
    (0..used).find(is_enough).unwrap_or(used)
}

fn parse_faults(list: &str) -> Result<Budget> {
    Budget::read(list).map_err(|error| {
        Error::Input(match error {
            NoBudget::Kind(name) => format!(
                "found `{name}`, expected {}",
                Fault::ALL.map(Fault::name).join(", ")
            ),
            NoBudget::Times(name, found) => {
                format!(
                    "found `{name}={found}`, expected 0 to {} or `unbounded`",
                    Budget::MOST
                )
            }
        })
    })
}

fn joined_property_names() -> String {
    Property::ALL.map(Property::name).join(", ")
}

fn parse_property(name: &str) -> Result<Property> {
    Property::from_name(name)
        .ok_or_else(|| Error::expected(&format!("one of {}", joined_property_names())))
}
