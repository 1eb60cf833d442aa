//! Formats [`Answer::full`], which holds every finding about a run, as translated text.

mod failure;
mod loss;
mod notes;
mod outage;
mod outcome;
mod records;

use highwater_summary::{Answer, Finding};

pub(crate) use failure::leader_move_name;
pub(crate) use notes::rejected_marker;
pub use outcome::describe_simulation_limit;

use crate::Text;

/// The translated verdict of a run: a title and its details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// One or two short sentences: whether records were lost, and the worst other problem.
    pub title: String,
    /// Further findings, the most important first.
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

/// Describes a finding in one or more sentences.
pub fn paragraph(text: &Text, finding: &Finding) -> String {
    match finding {
        Finding::Outcome(it) => text.sentences(outcome::describe(text, it)),
        Finding::Loss(it) => loss::describe(text, it),
        Finding::Record(it) => records::describe(text, it),
        Finding::Outage(it) => outage::describe(text, it),
        Finding::Failure(it) => failure::describe(text, it),
        Finding::Note(it) => text.sentences(notes::describe(text, it)),
    }
}
