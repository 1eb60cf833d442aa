//! The results of the data-loss checks in words, for the page and the command line.

use highwater_i18n::{Text, kafka_names, say};
use highwater_summary::setting_names::{ELR, REPLICATION_FACTOR, VERSION};

use crate::failure::Failure;
use crate::guidance::Guidance;
use crate::loss_checks::{BOUNDS, LossReport};
use crate::search::{LossCondition, Outcome, SearchReport};

/// The translated name of a failure.
pub fn failure(text: &Text, failure: Failure) -> String {
    match failure {
        Failure::OneCrash => say!(text, FailureOneCrash),
        Failure::NetworkPartition => say!(text, FailurePartition),
        Failure::TwoCrashes => say!(text, FailureTwoCrashes),
        Failure::PowerLoss => say!(text, FailurePowerLoss),
        Failure::CrashesAndPowerLoss => say!(text, FailureCombined),
    }
}

/// The translated result of the search for one failure. `outcome` is `None` while the search is
/// running.
pub fn outcome(text: &Text, outcome: Option<&Outcome>) -> String {
    match outcome {
        None => say!(text, LossChecksChecking),
        Some(Outcome::Safe) => say!(text, CheckResultSafe),
        Some(Outcome::Violated { .. }) => say!(text, CheckResultLoses),
        Some(Outcome::Unknown(events)) => say!(text, CheckResultUnknown, n = events),
        Some(Outcome::NothingAcknowledged) => say!(text, CheckResultNoWrites),
        Some(Outcome::DependsOn(names)) => {
            let names: Vec<_> = names
                .iter()
                .map(|name| kafka_names::name(text, name))
                .collect();
            say!(text, CheckResultDependsOn, names = names.join(", "))
        }
        Some(Outcome::Unsupported(reason)) => say!(text, CheckerUnsupported, reason),
    }
}

/// The [`outcome`] of one failure in `report`, with the assumption that a "safe" rests on.
pub fn outcome_of(text: &Text, report: &LossReport, failure: Failure) -> String {
    match report.search_report(failure).outcome.as_ref() {
        Some(Outcome::Safe) if report.needs_assumed_elr.contains(&failure) => {
            say!(text, CheckResultSafeWithElr)
        }
        other => outcome(text, other),
    }
}

/// Describes how the followers fell behind in the loss found for `failure`, such as "if both
/// followers have already left the ISR". `None` if no loss was found, or if the loss has no
/// [`LossCondition`].
pub fn loss_condition(text: &Text, report: &LossReport, failure: Failure) -> Option<String> {
    describe_condition(text, report.search_report(failure))
}

/// Like [`loss_condition`], for any search.
pub fn describe_condition(text: &Text, search: &SearchReport) -> Option<String> {
    if !search.is_violated() {
        return None;
    }

    Some(match search.condition? {
        LossCondition::NotFetched => say!(text, LossIfNotFetched),
        LossCondition::LeftIsr { count, followers } => match (count, followers) {
            (1, _) => say!(text, LossIfOneLeft),
            (2, 2) => say!(text, LossIfBothLeft),
            _ => say!(text, LossIfSeveralLeft, n = count),
        },
    })
}

/// Summarizes the searches: the first failure that loses a record and under what condition, or else
/// the overall result.
pub fn headline(text: &Text, report: &LossReport) -> String {
    let all = |outcome: Outcome| {
        report
            .checks
            .iter()
            .all(|check| check.outcome.as_ref() == Some(&outcome))
    };
    let answer = match report.first_loss() {
        Some(_) if report.unacknowledged => say!(text, LossChecksUnacknowledged),
        Some(Failure::OneCrash) => say!(text, LossChecksOneCrash),
        Some(Failure::NetworkPartition) => say!(text, LossChecksPartition),
        Some(Failure::TwoCrashes) => say!(text, LossChecksTwoCrashes),
        Some(Failure::PowerLoss) => say!(text, LossChecksPowerLoss),
        Some(Failure::CrashesAndPowerLoss) => say!(text, LossChecksCombined),
        None if !report.done => say!(text, LossChecksChecking),
        None if all(Outcome::Safe) => say!(text, LossChecksSafe),
        None if all(Outcome::NothingAcknowledged) => say!(text, LossChecksNoWrites),
        None => {
            let mut outcomes = report
                .checks
                .iter()
                .filter_map(|check| check.outcome.as_ref());
            match outcomes.find(|outcome| matches!(outcome, Outcome::DependsOn(_))) {
                None => say!(text, LossChecksUnknown),
                depends => outcome(text, depends),
            }
        }
    };

    let condition = report
        .first_loss()
        .and_then(|failure| loss_condition(text, report, failure))
        .map(|condition| say!(text, LossChecksCondition, condition));
    text.sentences([answer].into_iter().chain(condition))
}

/// Describes the change of settings that prevents the first loss, or states that no change does.
/// `None` if there is no loss, or if the search for a fix is still running or was inconclusive. The
/// cluster is known to have `known_brokers` brokers.
pub fn advice(text: &Text, report: &LossReport, known_brokers: usize) -> Option<String> {
    if !report.done {
        return None;
    }
    let loss = report.first_loss()?;
    let name = failure(text, loss);
    let Some(change) = &report.fix else {
        return (!report.fix_unfinished).then(|| say!(text, LossChecksNoFix, failure = name));
    };

    let settings = kafka_names::settings(text, change.pairs());
    let mut sentences = vec![say!(text, LossChecksFix, failure = name, change = settings)];
    if let Some(factor) = change.settings_change().get(REPLICATION_FACTOR)
        && let Ok(factor) = factor.parse()
    {
        sentences.extend(brokers_needed(text, factor, known_brokers));
    }
    if report.needs_assumed_elr.contains(&loss) {
        sentences.push(say!(text, LossChecksAssumesElr));
    }
    // Brokers of a release with ELR may still run with the metadata version of an older one.
    if change.has(ELR) && !change.has(VERSION) {
        sentences.push(say!(text, LossChecksElrNeedsMetadata));
    }
    sentences.extend(Guidance::for_upgrade(text, change).sentences(text));

    Some(text.sentences(sentences))
}

/// Says how many brokers an advised replication factor needs, unless the cluster is known to have
/// them.
pub fn brokers_needed(text: &Text, factor: usize, known_brokers: usize) -> Option<String> {
    (known_brokers < factor).then(|| say!(text, LossChecksNeedsBrokers, n = factor))
}

/// The caveats to show with the results, such as the search bounds or that ZooKeeper was modelled
/// as KRaft.
pub fn caveats(text: &Text, report: &LossReport) -> String {
    if report.unacknowledged {
        return say!(text, LossChecksSentRecords);
    }
    let zookeeper = report.approximate.then(|| say!(text, LossChecksZooKeeper));
    text.sentences([describe_bounds(text)].into_iter().chain(zookeeper))
}

/// States how many records and epochs each search covers.
pub fn describe_bounds(text: &Text) -> String {
    let (records, epochs) = (u32::from(BOUNDS.records), u32::from(BOUNDS.epochs));
    say!(text, LossChecksBounds, records, epochs)
}
