//! One search for one property, run in slices.

use highwater_core::check::{Answer, Checker, Counterexample, Property, Question};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::print;
use serde::{Deserialize, Serialize};

/// The most states that one call to `Search::next` expands. A search with a depth limit expands
/// fewer.
const STATES_PER_SLICE: u64 = 10_000;

/// The result of a finished search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The property holds in every state within the bounds.
    Safe,
    /// The property can be violated.
    Violated {
        /// The length of the counterexample.
        events: u32,
        /// The untitled script that replays it, if the simulator reproduces it.
        script: Option<String>,
    },
    /// The search ended early. No counterexample has this many events or fewer.
    Unknown(u32),
    /// No record is ever acknowledged with these settings, so a property about acknowledged records
    /// holds trivially.
    NothingAcknowledged,
    /// The checker cannot search with these settings. The string is the reason.
    Unsupported(String),
    /// Whether a record can be lost depends on the named settings, whose values are unknown. A loss
    /// was found assuming their least durable values, but not assuming their most durable.
    DependsOn(Vec<String>),
}

/// How the followers fell behind in a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LossCondition {
    /// Running followers fell behind and left the ISR.
    LeftIsr {
        /// The number of followers that left the ISR.
        count: usize,
        /// The number of followers that the partition has.
        followers: usize,
    },
    /// The leader acknowledged the record before the followers had fetched it.
    NotFetched,
}

impl LossCondition {
    fn from_counterexample(loss: &Counterexample, settings: &Settings) -> Option<LossCondition> {
        let mut left = BrokerSet::default();
        for (before, after) in loss.snapshots.iter().zip(&loss.snapshots[1..]) {
            // Count only the followers that lagged, not those removed by an election or fencing.
            if before.partition.leader == after.partition.leader {
                let removed = before.partition.isr.minus(&after.partition.isr);
                for broker in removed.minus(&after.fenced).iter() {
                    left.insert(broker);
                }
            }
        }

        let count = left.len();
        let followers = settings.replicas.len() - 1;
        if count > 0 {
            return Some(LossCondition::LeftIsr { count, followers });
        }
        (settings.acks == Acks::Leader && followers > 0).then_some(LossCondition::NotFetched)
    }
}

/// The progress of a search and, once it has ended, its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchReport {
    /// Distinct states found.
    pub states: u64,
    /// The depth reached so far, in events from the initial state.
    pub depth: u32,
    /// States waiting to be expanded.
    pub queued: u64,
    /// The memory that the search uses, in bytes.
    pub bytes: u64,
    /// The search's result. `None` until its last report.
    pub outcome: Option<Outcome>,
    /// How the followers fell behind in the counterexample, if they did. Never set under
    /// `Search::without_script`.
    pub condition: Option<LossCondition>,
}

impl SearchReport {
    pub(crate) fn is_violated(&self) -> bool {
        matches!(self.outcome, Some(Outcome::Violated { .. }))
    }
}

/// A search that yields a report after each slice.
pub struct Search(SearchState);

enum SearchState {
    Running(RunningSearch),
    /// The outcome is known without searching, and has yet to be reported.
    Decided(Outcome),
    Finished,
}

struct RunningSearch {
    checker: Box<Checker>,
    property: Property,
    max_states: u64,
    with_script: bool,
    max_depth: Option<u32>,
}

impl RunningSearch {
    /// Expands one slice of states.
    fn advance(&mut self) -> SearchReport {
        // Use smaller slices under a depth limit, because the depth is checked only between slices.
        let slice = if self.max_depth.is_some() {
            STATES_PER_SLICE / 20
        } else {
            STATES_PER_SLICE
        };
        let progress = self.checker.advance(slice);
        let mut report = SearchReport {
            states: progress.states,
            depth: progress.depth,
            queued: progress.queue,
            bytes: progress.bytes,
            outcome: None,
            condition: None,
        };

        let reached_max_depth = self.max_depth.is_some_and(|depth| progress.depth >= depth);
        if progress.done || reached_max_depth || progress.states >= self.max_states {
            let example = self.counterexample();
            let settings = &self.checker.question().settings;
            report.outcome = Some(final_outcome(
                &self.checker,
                self.property,
                example.as_ref(),
            ));
            report.condition =
                example.and_then(|loss| LossCondition::from_counterexample(&loss, settings));
        }
        report
    }

    /// The property's counterexample, if one was found and its script is wanted.
    fn counterexample(&self) -> Option<Counterexample> {
        if !self.with_script {
            return None;
        }
        let found = self
            .checker
            .found()
            .iter()
            .find(|found| found.property == self.property)?;
        Some(self.checker.counterexample(found))
    }
}

impl Search {
    /// Searches for a violation of the question's first property, and gives up after `max_states`.
    pub fn new(question: Question, max_states: u64) -> Search {
        use Property::{AckedDurable, AckedSomewhere, CandidatesComplete};
        let property = question.properties.iter().next().unwrap_or(AckedDurable);
        if matches!(property, AckedDurable | AckedSomewhere | CandidatesComplete)
            && !can_acknowledge(&question.settings)
        {
            return Search::decided(Outcome::NothingAcknowledged);
        }

        match Checker::new(question) {
            Ok(checker) => Search(SearchState::Running(RunningSearch {
                checker: Box::new(checker),
                property,
                max_states,
                with_script: true,
                max_depth: None,
            })),
            Err(error) => Search::decided(Outcome::Unsupported(error.to_string())),
        }
    }

    /// Skips the replay script, which often takes longer than finding the violation.
    pub(crate) fn without_script(mut self) -> Search {
        if let SearchState::Running(search) = &mut self.0 {
            search.with_script = false;
        }
        self
    }

    /// Makes the search give up once it has ruled out every counterexample of up to `events`
    /// events.
    pub(crate) fn with_max_events(mut self, events: Option<u32>) -> Search {
        if let SearchState::Running(search) = &mut self.0 {
            search.max_depth = events;
        }
        self
    }

    pub(crate) fn decided(outcome: Outcome) -> Search {
        Search(SearchState::Decided(outcome))
    }
}

impl Iterator for Search {
    type Item = SearchReport;

    fn next(&mut self) -> Option<SearchReport> {
        let report = match &mut self.0 {
            SearchState::Finished => return None,
            SearchState::Decided(outcome) => SearchReport {
                outcome: Some(outcome.clone()),
                ..SearchReport::default()
            },
            SearchState::Running(search) => search.advance(),
        };

        if report.outcome.is_some() {
            self.0 = SearchState::Finished;
        }
        Some(report)
    }
}

fn can_acknowledge(settings: &Settings) -> bool {
    match settings.acks {
        Acks::None => false,
        Acks::Leader => true,
        Acks::All => {
            settings.effective_min_isr(settings.min_insync_replicas) as usize
                <= settings.replicas.len()
        }
    }
}

fn final_outcome(
    checker: &Checker,
    property: Property,
    example: Option<&Counterexample>,
) -> Outcome {
    match checker.answer(property) {
        Answer::Holds { .. } => Outcome::Safe,
        Answer::Unknown { none_up_to } => Outcome::Unknown(none_up_to),
        Answer::Violated { length } => Outcome::Violated {
            events: length,
            script: example.and_then(|example| counterexample_script(checker, example)),
        },
    }
}

fn counterexample_script(checker: &Checker, example: &Counterexample) -> Option<String> {
    let mut scenario = example.scenario(checker.question()).ok()?;
    scenario.title.clear();
    Some(print(&scenario))
}
