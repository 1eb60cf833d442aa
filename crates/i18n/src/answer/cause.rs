//! Words the cause of a run's [`Answer`].

use highwater_summary::{Answer, Finding, OutageFinding, ServiceOutage};

use crate::Text;
use crate::headline::{cause_clause, gist, paragraph, sentences};

/// The room for a cause beside its result, in any language.
pub const MAX_SHORT_SENTENCES: usize = 2;

/// Explains each harm that the answer reports. Empty if there is nothing to explain.
pub fn explain_cause(text: &Text, answer: &Answer) -> String {
    text.sentences(answer.reasons.iter().map(|found| paragraph(text, found)))
}

/// The part of [`explain_cause`] that a page or a picture shows under the tiles: the worst problem's
/// cause, in two sentences at most.
pub fn short_cause(text: &Text, answer: &Answer) -> String {
    text.sentences(main_sentences(text, answer))
}

/// The cause of the worst problem in one statement, which is never cut short.
pub fn main_statement(text: &Text, answer: &Answer) -> Option<String> {
    let mut findings = answer.main_reasons.iter().map(|it| &answer.reasons[*it]);
    Some(gist(text, findings.find(|it| explains(it))?))
}

/// A list of faults explains nothing by itself, so it gives way to a finding that does.
fn explains(finding: &Finding) -> bool {
    !matches!(finding, Finding::Outage(OutageFinding::Faults(_)))
}

/// The sentences of [`short_cause`], in the order of [`explain_cause`].
pub fn main_sentences(text: &Text, answer: &Answer) -> Vec<String> {
    let mut main = Vec::new();
    for &index in &answer.main_reasons {
        let finding = &answer.reasons[index];
        if finding.is_lack_of_controller() {
            main.truncate(MAX_SHORT_SENTENCES - 1);
        }
        // The result beside the cause already says that a client is stopped.
        let words = match finding {
            Finding::Outage(OutageFinding::StillBlocked { .. }) => vec![gist(text, finding)],
            _ => sentences(text, finding),
        };
        main.extend(words.into_iter().map(|it| (index, it)));
    }

    let mut findings = main.iter().map(|(index, _)| &answer.reasons[*index]);
    let Some(first) = findings.position(explains) else {
        return Vec::new();
    };
    main.drain(first.min(MAX_SHORT_SENTENCES - 1)..first);

    main.truncate(MAX_SHORT_SENTENCES);
    main.sort_by_cached_key(|(index, _)| *index);
    main.into_iter().map(|(_, words)| words).collect()
}

/// Describes an outage's main cause with [`cause_clause`]. `None` if the outage has no recorded
/// cause.
pub fn describe_outage_cause(text: &Text, outage: &ServiceOutage) -> Option<String> {
    outage.causes.first().map(|cause| cause_clause(text, cause))
}
