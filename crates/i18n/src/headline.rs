//! Formats [`Answer::full`], which holds every finding about a run, as translated text.

mod cause;
mod delay;
mod failure;
mod fault;
mod finding;
mod loss;
mod notes;
mod outage;
mod outcome;
mod records;
mod repair;

use highwater_summary::Answer;

pub use cause::{cause_clause, describe_timeout, present_clause};
pub(crate) use finding::gist;
pub use finding::{paragraph, sentences};
pub use loss::describe as loss_sentences;
pub(crate) use notes::rejected_marker;
pub use outcome::describe_simulation_limit;

use crate::Text;

/// The translated verdict of a run: a title and its details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// One or two short sentences: whether records were lost, and the worst other problem.
    pub title: String,
    /// Causes and further findings, the most important first.
    pub details: Vec<String>,
}

/// Formats every finding of an answer as a translated title and detail sentences.
pub fn headline(text: &Text, answer: &Answer) -> Headline {
    let describe = |finding| paragraph(text, finding);
    Headline {
        title: text.sentences(answer.full.title.iter().map(describe)),
        details: answer.full.details.iter().map(describe).collect(),
    }
}

/// Like [`headline`], for a page that shows only the answer's [short cause](crate::answer::short_cause).
/// The details begin with the whole cause.
pub fn full_verdict(text: &Text, answer: &Answer) -> Headline {
    let mut answer = answer.clone();
    answer
        .full
        .details
        .retain(|it| !answer.reasons.contains(it));
    answer.reasons.retain(|it| !answer.full.title.contains(it));
    answer.full.details.splice(..0, answer.reasons.clone());
    headline(text, &answer)
}
