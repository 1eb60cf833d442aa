//! Prediction questions and their grading, shared by lessons and widgets. The solution always comes
//! from a run.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::value::Action;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_i18n::describe::record_line;
use highwater_i18n::{Arg, Text, say};
use serde::{Deserialize, Serialize};

use crate::link::widget::PredictionKind;
use crate::session::run_result::RunResult;

/// The maximum number of records listed as choices in a question.
const MAX_RECORDS: usize = 12;

/// How a question is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mode {
    /// Pick exactly one choice.
    One,
    /// Pick any number of choices, or [none of them](Question::none_pick).
    Many,
    /// Put all choices in order.
    Order,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    pub label: String,
    /// The feedback for a reader who gets this choice wrong. May be empty.
    pub reason: String,
}

/// A multiple-choice or ordering question in one language. An answer is a list of picks: indices
/// into `choices`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub mode: Mode,
    /// The options, in the order offered.
    pub choices: Vec<Choice>,
    /// The correct answer, as indices into `choices`.
    pub solution: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// The reader submitted these choices, by index.
    Picked(Vec<usize>),
    /// The reader asked to see the solution.
    Revealed,
}

impl Question {
    /// Builds a question that asks the reader to predict the run's outcome, such as which records
    /// are lost.
    pub fn about_run(asks: PredictionKind, result: &RunResult, text: &Text) -> Question {
        match asks {
            PredictionKind::Leader => Self::about_leader(result, text),
            PredictionKind::Lost => Self::about_records(result, text, |r| r.lost.is_some()),
            PredictionKind::Acknowledged => {
                Self::about_records(result, text, |r| r.acknowledged.is_some())
            }
            PredictionKind::Visible => Self::about_records(result, text, |r| r.visible.is_some()),
        }
    }

    fn about_leader(result: &RunResult, text: &Text) -> Question {
        let state = result.run.last();
        let cluster = state.cluster();
        let replicas = &result.run.scenario.settings.replicas;
        let leader = cluster.controller.partition.leader;

        let broker = |id: &BrokerId| Choice {
            label: Arg::Node(Node::Broker(*id)).write(text),
            reason: if cluster.broker(*id).is_some_and(|broker| !broker.is_up()) {
                say!(text, QuestionBrokerDown, broker = *id)
            } else if let Some(leader) = leader {
                say!(text, QuestionOtherLeads, broker = *id, other = leader)
            } else {
                say!(text, QuestionNotElected, broker = *id)
            },
        };
        let nobody = Choice {
            label: say!(text, QuestionNobody),
            reason: leader
                .map(|id| say!(text, QuestionHasLeader, broker = id))
                .unwrap_or_default(),
        };

        let position = replicas.iter().position(|id| Some(*id) == leader);
        Question {
            mode: Mode::One,
            choices: replicas.iter().map(broker).chain([nobody]).collect(),
            // "Nobody" is the choice after the replicas.
            solution: vec![position.unwrap_or(replicas.len())],
        }
    }

    fn about_records(
        result: &RunResult,
        text: &Text,
        holds: fn(&RecordVerdict) -> bool,
    ) -> Question {
        let records = &result.verdict.records;
        let offered = 0..records.len().min(MAX_RECORDS);
        let choice = |record: &RecordVerdict| Choice {
            label: text.record_name(record.record),
            reason: record_line(text, record, &result.impact),
        };
        Question {
            mode: Mode::Many,
            choices: records[offered.clone()].iter().map(choice).collect(),
            solution: offered.filter(|index| holds(&records[*index])).collect(),
        }
    }

    /// Returns the initial answer: all choices in the order shown for an ordering question, and no
    /// choices otherwise.
    pub fn initial_picks(&self) -> Vec<usize> {
        if self.mode != Mode::Order {
            return Vec::new();
        }

        // A reversed list takes the most moves to sort. The choices keep their indices, which saved
        // answers refer to.
        let count = self.choices.len();
        let mut picks: Vec<usize> = (0..count).collect();
        if count > 2 && picks.iter().eq(self.solution.iter().rev()) {
            picks.rotate_left(count / 2);
        }
        picks
    }

    /// The pick that stands for "none of them" in the form of a [`Mode::Many`] question. It follows
    /// the choices. An answer never has it: there, "none of them" is an empty list.
    pub fn none_pick(&self) -> Option<usize> {
        (self.mode == Mode::Many).then_some(self.choices.len())
    }

    /// Checks or unchecks the choice at `index` in a form's `picks`. A radio button replaces the
    /// selection, and "none of them" excludes every other checkbox.
    pub fn pick(&self, picks: &mut Vec<usize>, index: usize, is_checked: bool) {
        let combines = |pick: usize| self.none_pick().is_some_and(|none| pick != none);
        picks.retain(|&other| other != index && combines(other) && combines(index));
        picks.extend(is_checked.then_some(index));
    }

    /// The answer that a form's `picks` give. `None` if it is incomplete, as an empty form is.
    pub fn answer_of(&self, picks: &[usize]) -> Option<Vec<usize>> {
        match picks {
            [] => None,
            [only] if Some(*only) == self.none_pick() => Some(Vec::new()),
            _ => self.accepts(picks).then(|| picks.to_vec()),
        }
    }

    /// The picks with which a form shows `answer`.
    pub fn picks_of(&self, answer: &[usize]) -> Vec<usize> {
        match self.none_pick() {
            Some(none) if answer.is_empty() => vec![none],
            _ => answer.to_vec(),
        }
    }

    /// Whether `picks` is a complete answer, right or wrong.
    pub fn accepts(&self, picks: &[usize]) -> bool {
        let distinct = (0..self.choices.len())
            .filter(|index| picks.contains(index))
            .count();
        if distinct != picks.len() {
            // A pick is repeated or out of range.
            return false;
        }

        match self.mode {
            Mode::One => distinct == 1,
            Mode::Many => true,
            Mode::Order => distinct == self.choices.len(),
        }
    }

    /// Returns the choices that were wrongly picked and then, in `Mode::Many`, those wrongly
    /// omitted. For an ordering question, returns only the first misplaced choice.
    pub fn mistakes(&self, picks: &[usize]) -> Vec<usize> {
        match self.mode {
            Mode::Many => {
                let extra = picks.iter().filter(|pick| !self.solution.contains(pick));
                let omitted = self.solution.iter().filter(|right| !picks.contains(right));
                extra.chain(omitted).copied().collect()
            }
            Mode::One | Mode::Order => {
                let wrong = picks
                    .iter()
                    .zip(&self.solution)
                    .find(|(pick, right)| pick != right);
                wrong.map(|(pick, _)| *pick).into_iter().collect()
            }
        }
    }

    pub fn is_correct(&self, picks: &[usize]) -> bool {
        self.accepts(picks) && self.mistakes(picks).is_empty()
    }
}

/// Returns the default wording of a prediction question, for use when the author wrote none.
pub fn default_prompt(asks: PredictionKind, text: &Text) -> String {
    match asks {
        PredictionKind::Lost => say!(text, QuestionLost),
        PredictionKind::Acknowledged => say!(text, QuestionAcknowledged),
        PredictionKind::Visible => say!(text, QuestionVisible),
        PredictionKind::Leader => say!(text, QuestionLeader),
    }
}

/// Returns where playback pauses for a question by default: after the fault, but before any record
/// is lost. The fault is taken to be the last non-produce step before the first loss, falling back
/// to the script's last step.
pub fn default_pause(result: &RunResult) -> Instant {
    let losses = result.verdict.lost().filter_map(|record| record.lost);
    let first_loss = losses.map(|since| since.at).min();
    let steps = result.run.scenario.steps.iter().zip(&result.times);
    let fault = steps
        .filter(|(step, _)| !matches!(step.action, Action::Produce(_) | Action::Traffic(_)))
        .map(|(_, at)| at)
        .rfind(|at| first_loss.is_none_or(|loss| **at < loss));
    result.settle(fault.or(result.times.last()).copied().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn question(mode: Mode, solution: &[usize]) -> Question {
        let choices = ["a", "b", "c"].map(|label| Choice {
            label: label.to_owned(),
            reason: String::new(),
        });
        Question {
            mode,
            choices: choices.into(),
            solution: solution.into(),
        }
    }

    #[test]
    fn incomplete_repeated_and_unknown_picks_are_rejected() {
        for (mode, picks) in [
            (Mode::One, &[][..]),
            (Mode::One, &[0, 1]),
            (Mode::Many, &[3]),
            (Mode::Order, &[0, 1]),
            (Mode::Order, &[0, 1, 1]),
        ] {
            assert!(!question(mode, &[0]).accepts(picks), "{mode:?} {picks:?}");
        }
    }

    #[test]
    fn none_of_them_must_be_chosen_and_excludes_the_other_choices() {
        let many = question(Mode::Many, &[]);
        let none = many.none_pick().unwrap();
        let mut picks = many.initial_picks();
        assert_eq!(many.answer_of(&picks), None);

        for (index, is_checked, answer) in [
            (0, true, Some(vec![0])),
            (2, true, Some(vec![0, 2])),
            (none, true, Some(vec![])),
            (none, false, None),
            (none, true, Some(vec![])),
            (1, true, Some(vec![1])),
            (1, false, None),
        ] {
            many.pick(&mut picks, index, is_checked);
            assert_eq!(many.answer_of(&picks), answer, "{index} {is_checked}");
            if let Some(answer) = answer {
                assert_eq!(many.picks_of(&answer), picks);
            }
        }
        assert_eq!(many.answer_of(&[0, none]), None);
        assert_eq!(question(Mode::One, &[0]).answer_of(&[none]), None);
    }

    #[test]
    fn only_an_order_depends_on_the_order_of_picks() {
        assert!(question(Mode::Many, &[0, 2]).is_correct(&[2, 0]));
        assert_eq!(question(Mode::Many, &[0, 2]).mistakes(&[0, 1]), [1, 2]);
        assert_eq!(question(Mode::Many, &[0, 1]).mistakes(&[2]), [2, 0, 1]);
        assert_eq!(question(Mode::Order, &[0, 2, 1]).mistakes(&[0, 1, 2]), [1]);
    }

    #[test]
    fn the_run_decides_the_solution() {
        let script = "set acks=1\nat 0 produce\nat 1s isolate 1\nat 2s produce\nat 3s kill 1\nthen await-fenced 1";
        let result = RunResult::of(&highwater_core::scenario::parse(script).expect("valid script"));
        let solution = |asks| {
            let Question {
                choices, solution, ..
            } = Question::about_run(asks, &result, &Text::english());
            solution
                .iter()
                .map(|index| choices[*index].label.clone())
                .collect::<Vec<_>>()
        };
        assert_eq!(solution(PredictionKind::Acknowledged), ["m1", "m2"]);
        assert_eq!(solution(PredictionKind::Lost), ["m2"]);
        assert_eq!(solution(PredictionKind::Leader), ["broker 2"]);
    }
}
