//! Formats [`Answer::full`], which holds every finding about a run, as translated text.

mod cause;
mod delay;
mod failure;
mod fault;
mod finding;

use highwater_summary::Answer;

pub use cause::{cause_clause, describe_timeout};
pub use finding::describe_simulation_limit;
pub(crate) use finding::rejected_marker;
pub use finding::sentence;

use crate::Text;

/// The translated verdict of a run: a title and its details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// One or two short sentences: whether records were lost, and the worst other problem.
    pub title: String,
    /// Causes and further findings, one sentence each, the most important first.
    pub details: Vec<String>,
}

/// Formats every finding of an answer as a translated title and detail sentences.
pub fn headline(text: &Text, answer: &Answer) -> Headline {
    let sentence = |finding| finding::sentence(text, finding);
    Headline {
        title: text.sentences(answer.full.title.iter().map(sentence)),
        details: answer.full.details.iter().map(sentence).collect(),
    }
}
