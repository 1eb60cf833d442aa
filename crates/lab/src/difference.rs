//! Describes the first difference between runs A and B.

use highwater_core::sim::compare::{Kind, Moment, Subject, send_in_b};
use highwater_diagram::side::Side;
use highwater_i18n::because::because;
use highwater_i18n::difference::sentence;
use highwater_i18n::impact::blocker;
use highwater_i18n::{Text, answer, say};

use crate::session::RunResult;
use crate::session::comparison::{ComparedRun, reason};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ComparisonSummary {
    /// The heading, such as "First difference at {time}." or "A and B have the same outcome."
    pub title: String,
    /// A sentence that describes the first difference between the runs.
    pub sentence: String,
    /// Sentences that give the cause of the first difference in each run, then the settings that
    /// differ.
    pub reasons: Vec<String>,
    /// The number of differences between the outcomes of runs A and B.
    pub count: usize,
}

/// Summarizes how `b` differs from `a`.
pub fn summarize(text: &Text, a: &RunResult, b: &ComparedRun) -> ComparisonSummary {
    let differences = &b.comparison.differences;
    let changed = b.changed_settings(&a.script).into_iter();
    let settings = changed.map(|(name, a, b)| say!(text, DifferenceOf, subject = name, a, b));

    let Some(first) = b.comparison.first() else {
        return ComparisonSummary {
            title: title_without_first_difference(text, a, b),
            reasons: settings.collect(),
            ..ComparisonSummary::default()
        };
    };

    let in_a = cause(text, a, first.subject, first.a.as_ref());
    let subject_in_b = match first.subject {
        Subject::Answer { send, attempt } => {
            send_in_b(&a.run, &b.result.run, send).map(|send| Subject::Answer { send, attempt })
        }
        subject => Some(subject),
    };
    let in_b = subject_in_b.and_then(|subject| cause(text, &b.result, subject, first.b.as_ref()));
    let causes = if in_a == in_b {
        [in_a, None]
    } else {
        [(Side::A, in_a), (Side::B, in_b)]
            .map(|(side, cause)| Some(say!(text, InRun, run = side.letter(), text = cause?)))
    };

    ComparisonSummary {
        title: say!(text, FirstDifferenceAt, time = first.at()),
        sentence: sentence(text, first, [&a.run, &b.result.run]),
        reasons: causes.into_iter().flatten().chain(settings).collect(),
        count: differences
            .iter()
            .filter(|difference| difference.kind == Kind::Outcome)
            .count(),
    }
}

fn title_without_first_difference(text: &Text, a: &RunResult, b: &ComparedRun) -> String {
    if b.comparison.cut_off {
        return say!(text, ComparisonIncomplete);
    }

    let differing = a.answer().first_difference(b.result.answer());
    match (differing, b.comparison.differences.len()) {
        (Some(part), _) => {
            let name = answer::format_part(text, a.answer(), part).name;
            say!(text, RemarkOnlyPart, name)
        }
        (None, 0) => say!(text, NoDifference),
        (None, n) => say!(text, NoDifferenceTiming, n),
    }
}

/// Explains one run's side of a difference in `subject`.
fn cause(
    text: &Text,
    result: &RunResult,
    subject: Subject,
    moment: Option<&Moment>,
) -> Option<String> {
    if subject == Subject::Unavailable {
        result.verdict.unavailable.as_ref()?;
        let cause = blocker(text, result.impact.outages.last()?.wait.held_by()?);
        return Some(say!(text, CauseWhole, cause));
    }

    let event = reason(result, subject, moment)?;
    Some(match result.index().partition_change(event.id) {
        // The usual explanation of a partition change describes the ISR, so a growing ELR needs its
        // own wording.
        Some(change)
            if subject == Subject::Elr && change.after.elr.len() > change.before.elr.len() =>
        {
            say!(text, WhyTargetElr)
        }
        _ => because(text, &result.run, event).text,
    })
}
