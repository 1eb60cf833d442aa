//! The ladder's results in words, for the page and the command line.

use highwater_i18n::{Text, say};

use crate::failure::Failure;
use crate::ladder::{BOUNDS, LadderReport};
use crate::query::Query;
use crate::search::Outcome;

/// The name of a rung.
pub fn failure(text: &Text, failure: Failure) -> String {
    match failure {
        Failure::OneCrash => say!(text, RungOneCrash),
        Failure::NetworkPartition => say!(text, RungPartition),
        Failure::TwoCrashes => say!(text, RungTwoCrashes),
        Failure::PowerLoss => say!(text, RungPowerLoss),
        Failure::CrashesAndPowerLoss => say!(text, RungCombined),
    }
}

/// The result of a rung.
pub fn outcome(text: &Text, outcome: Option<&Outcome>) -> String {
    match outcome {
        None => say!(text, LadderChecking),
        Some(Outcome::Safe) => say!(text, RungSafe),
        Some(Outcome::Violated { .. }) => say!(text, RungLoses),
        Some(Outcome::Unknown(events)) => say!(text, RungUnknown, n = *events),
        Some(Outcome::NothingAcknowledged) => say!(text, RungNoWrites),
        Some(Outcome::DependsOn(names)) => say!(text, RungDependsOn, names = names.join(", ")),
        Some(Outcome::Unsupported(reason)) => say!(text, CheckerUnsupported, reason = *reason),
    }
}

/// The answer in one sentence.
pub fn headline(text: &Text, report: &LadderReport) -> String {
    let all = |outcome: Outcome| {
        report
            .rungs
            .iter()
            .all(|rung| rung.outcome.as_ref() == Some(&outcome))
    };
    match report.first_loss() {
        Some(_) if report.unacknowledged => say!(text, LadderUnacknowledged),
        Some(Failure::OneCrash) => say!(text, LadderOneCrash),
        Some(Failure::NetworkPartition) => say!(text, LadderPartition),
        Some(Failure::TwoCrashes) => say!(text, LadderTwoCrashes),
        Some(Failure::PowerLoss) => say!(text, LadderPowerLoss),
        Some(Failure::CrashesAndPowerLoss) => say!(text, LadderCombined),
        None if !report.done => say!(text, LadderChecking),
        None if all(Outcome::Safe) => say!(text, LadderSafe),
        None if all(Outcome::NothingAcknowledged) => say!(text, LadderNoWrites),
        None => {
            let mut outcomes = report.rungs.iter().filter_map(|rung| rung.outcome.as_ref());
            match outcomes.find(|outcome| matches!(outcome, Outcome::DependsOn(_))) {
                None => say!(text, LadderUnknown),
                depends => outcome(text, depends),
            }
        }
    }
}

/// The suggested change, once the ladder has finished with a loss.
pub fn advice(text: &Text, report: &LadderReport) -> Option<String> {
    let rung = failure(text, report.first_loss().filter(|_| report.done)?);
    Some(match &report.fix {
        Some(change) => say!(text, LadderFix, failure = rung, change = settings(change)),
        None if report.fix_unfinished => return None,
        None => say!(text, LadderNoFix, failure = rung),
    })
}

/// The limits of the answer.
pub fn caveats(text: &Text, report: &LadderReport) -> String {
    if report.unacknowledged {
        return say!(text, LadderSentRecords);
    }
    let bounds = say!(
        text,
        LadderBounds,
        records = u32::from(BOUNDS.records),
        epochs = u32::from(BOUNDS.epochs)
    );
    let zookeeper = report.approximate.then(|| say!(text, LadderZooKeeper));
    text.sentences([bounds].into_iter().chain(zookeeper))
}

/// Settings as `name=value, name=value`.
pub fn settings(query: &Query) -> String {
    Vec::from_iter(query.pairs().map(|(name, value)| format!("{name}={value}"))).join(", ")
}
