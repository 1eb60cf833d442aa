//! Describes how run B differs from run A: its gains and costs, and the first difference.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::compare::{Kind, Moment, Subject};
use highwater_i18n::because::because;
use highwater_i18n::difference::sentence;
use highwater_i18n::impact::{blocker, duration};
use highwater_i18n::{Text, say};
use highwater_summary::NOTICEABLE;
use highwater_summary::trade_off::{Metric, changes};

use crate::session::RunResult;
use crate::session::comparison::{ComparedRun, reason};

/// The text that describes how runs A and B differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// A heading with the time of the first difference, or saying that there is none.
    pub title: String,
    /// A sentence that describes the first difference between the runs.
    pub sentence: String,
    /// Sentences that give the cause of the first difference in each run, then the settings that differ.
    pub reasons: Vec<String>,
    /// The number of differences between the outcomes of runs A and B.
    pub count: usize,
}

/// Describes what clients gain and lose in run B compared with run A. Returns `None` if there is no difference, or if
/// either run was cut off before it finished.
pub fn trade_off(text: &Text, a: &RunResult, b: &RunResult) -> Option<String> {
    if a.run.cut_off || b.run.cut_off {
        return None;
    }
    let changes = changes((&a.verdict, &a.impact), (&b.verdict, &b.impact));
    let differences = highwater_i18n::trade_off::sentences(text, &changes)?;
    // Also mention a delay that occurs in both runs. Otherwise, if only one run's verdict reports it, the user would
    // assume that the other run has no such delay.
    let shared = |metric: Metric, time: Option<Millis>| {
        let unchanged = changes.iter().all(|change| change.metric != metric);
        time.filter(|time| unchanged && *time >= NOTICEABLE)
            .map(duration)
    };
    let hidden = a
        .impact
        .longest_hidden()
        .filter(|_| b.impact.longest_hidden().is_some())
        .and_then(|(_, wait)| wait.duration());
    let in_both = shared(Metric::Downtime, a.impact.downtime())
        .map(|time| say!(text, TradeSameOutage, time = time))
        .or_else(|| {
            shared(Metric::HiddenTime, hidden).map(|time| say!(text, TradeSameHidden, time = time))
        });
    Some(text.sentences([differences].into_iter().chain(in_both)))
}

/// Summarizes how `b` differs from `a`.
pub fn summarize(text: &Text, a: &RunResult, b: &ComparedRun) -> Summary {
    let differences = &b.comparison.differences;
    let changed = b.changed(&a.run.scenario.settings).into_iter();
    let settings =
        changed.map(|(name, a, b)| say!(text, DifferenceOf, subject = name, a = a, b = b));
    let Some(first) = b.comparison.first() else {
        let title = match differences.len() {
            _ if b.comparison.cut_off => say!(text, ComparisonIncomplete),
            0 => say!(text, NoDifference),
            n => say!(text, NoDifferenceTiming, n = n),
        };
        return Summary {
            title,
            reasons: settings.collect(),
            ..Summary::default()
        };
    };
    let in_a = cause(text, a, first.subject, first.a.as_ref());
    let in_b = cause(text, &b.result, first.subject, first.b.as_ref());
    let causes = if in_a == in_b {
        [in_a, None]
    } else {
        [("A", in_a), ("B", in_b)]
            .map(|(run, cause)| Some(say!(text, InRun, run = run, text = cause?)))
    };
    Summary {
        title: say!(text, FirstDifferenceAt, time = first.at()),
        sentence: sentence(text, first, [&a.run, &b.result.run]),
        reasons: causes.into_iter().flatten().chain(settings).collect(),
        count: differences
            .iter()
            .filter(|difference| difference.kind == Kind::Outcome)
            .count(),
    }
}

fn cause(
    text: &Text,
    result: &RunResult,
    subject: Subject,
    moment: Option<&Moment>,
) -> Option<String> {
    if subject == Subject::Unavailable {
        result.verdict.unavailable.as_ref()?;
        let cause = blocker(text, result.impact.outages.last()?.wait.held_by()?);
        return Some(say!(text, CauseWhole, cause = cause));
    }
    let event = reason(result, subject, moment)?;
    Some(match &event.kind {
        // The usual explanation of a partition change describes the ISR, so a growing ELR needs its own wording.
        EventKind::PartitionChanged { before, after, .. }
            if subject == Subject::Elr && after.elr.len() > before.elr.len() =>
        {
            say!(text, WhyTargetElr)
        }
        _ => because(text, &result.run, event).text,
    })
}
