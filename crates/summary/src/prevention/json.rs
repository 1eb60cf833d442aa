//! The JSON that `highwater run` prints: a run's outcome and the changes of settings that prevent
//! its damage. `docs/run-json.md` describes the format.

use serde::Serialize;

use super::{Prevention, Remedy};
use crate::{Answer, AnswerJson};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PreventionJson {
    #[serde(flatten)]
    answer: AnswerJson,
    prevented_by: Vec<RemedyJson>,
    prevented_by_config: Vec<RemedyJson>,
    prevented_by_complete: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct RemedyJson {
    set: Vec<String>,
    trade: bool,
    answer: AnswerJson,
}

impl PreventionJson {
    /// `prevention` is `None` for a run without lasting damage.
    pub fn new(answer: &Answer, prevention: Option<&Prevention>) -> PreventionJson {
        let remedy = |remedy: &Remedy| RemedyJson {
            set: remedy
                .change
                .pairs()
                .map(|(name, to)| format!("{name}={to}"))
                .collect(),
            trade: remedy.is_trade_off,
            answer: AnswerJson::from(&remedy.answer),
        };

        let remedies = prevention.into_iter().flat_map(|found| &found.remedies);
        // A program that passes `set` to `--set` could not reproduce a remedy that edits steps, so
        // those have their own list.
        let (in_steps, plain): (Vec<_>, Vec<_>) = remedies.partition(|it| it.edits_config_steps);
        PreventionJson {
            answer: AnswerJson::from(answer),
            prevented_by: plain.into_iter().map(remedy).collect(),
            prevented_by_config: in_steps.into_iter().map(remedy).collect(),
            prevented_by_complete: prevention.is_none_or(|found| found.is_complete),
        }
    }
}
