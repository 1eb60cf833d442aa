//! The URL parameters of a lesson: `step=N`, `#step-N`, `only=step-N|question-N` and `retry=`.

use highwater_i18n::{Text, say};
use highwater_lab::link::query::{encode, parameters};

use crate::content::{RecapScope, Step};

/// Longer parameter values are cut, because an error message quotes them.
const MAX_VALUE_CHARS: usize = 40;

/// The page that the Next button returns to after the reader has retried a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReturnPage {
    /// The score at the end of the same lesson. On the last step, the reader has returned to it.
    Lesson,
    /// The recap page of the core lessons or of the whole course.
    Recap(RecapScope),
}

impl ReturnPage {
    /// The value of the URL parameter `retry` that selects this page, as in `?step=3&retry=lesson`.
    pub fn parameter_value(self) -> &'static str {
        match self {
            ReturnPage::Lesson => "lesson",
            ReturnPage::Recap(scope) => scope.slug(),
        }
    }

    fn from_parameter_value(name: &str) -> Option<ReturnPage> {
        let mut all = RecapScope::ALL
            .map(ReturnPage::Recap)
            .into_iter()
            .chain([ReturnPage::Lesson]);
        all.find(|retry| retry.parameter_value() == name)
    }
}

/// The step that a URL selects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// An existing step, from 1.
    pub step: usize,
    /// Whether the URL names the step, which is otherwise the first.
    pub names_step: bool,
    /// Whether the rest of the lesson is hidden.
    pub only: bool,
    /// Whether the step opens at its question, after any sentences that lead up to it.
    pub at_question: bool,
    /// The page to return to, if the reader is retrying this step's question.
    pub retry: Option<ReturnPage>,
    /// The message about a parameter that was ignored.
    pub error: Option<String>,
}

impl Address {
    /// Reads `location.search` and `location.hash`.
    pub fn read(search: &str, hash: &str, steps: &[Step], text: &Text) -> Address {
        let parameters = parameters(search);
        let get = |name: &str| {
            let found = parameters
                .iter()
                .find(|p| p.name.eq_ignore_ascii_case(name));
            found.map(|p| p.value.chars().take(MAX_VALUE_CHARS).collect::<String>())
        };
        let existing = |number: &str| {
            number
                .parse()
                .ok()
                .filter(|n| (1..=steps.len()).contains(n))
        };

        let mut error = None;
        if let Some(only) = get("only") {
            let (kind, number) = only.split_once('-').unwrap_or_default();
            let offered = |step: &usize| {
                kind == "step" || (kind == "question" && steps[step - 1].prediction.is_some())
            };
            if let Some(step) = existing(number).filter(offered) {
                return Address {
                    step,
                    names_step: true,
                    only: true,
                    at_question: kind == "question",
                    retry: None,
                    error: None,
                };
            }
            error = Some(say!(text, LessonNoSuchPart, found = only));
        }

        let requested = get("step");
        let step = hash
            .strip_prefix("#step-")
            // A link in a sentence may have taken the punctuation after it along.
            .and_then(|number| existing(number.split(|c: char| !c.is_ascii_digit()).next()?))
            .or_else(|| existing(requested.as_deref()?));
        if let (None, Some(found)) = (step, requested) {
            error = Some(say!(text, LessonNoSuchStep, found = found, n = steps.len()));
        }

        Address {
            step: step.unwrap_or(1),
            names_step: step.is_some(),
            only: false,
            at_question: false,
            retry: get("retry").and_then(|name| ReturnPage::from_parameter_value(&name)),
            error,
        }
    }
}

/// Builds the query string that opens `step`. Only `embed` and `theme` are carried over from
/// `search`, the current query.
pub fn query_for_step(search: &str, step: usize, retry: Option<ReturnPage>) -> String {
    let mut query = format!("?step={step}");
    if let Some(retry) = retry {
        query.extend(["&retry=", retry.parameter_value()]);
    }
    for parameter in parameters(search) {
        if ["embed", "theme"].contains(&parameter.name.as_str()) {
            query += &format!("&{}=", parameter.name);
            encode(&mut query, &parameter.value);
        }
    }
    query
}
