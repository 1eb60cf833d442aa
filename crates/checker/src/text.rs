//! The ladder's results in words, for the page and the command line.

use highwater_i18n::{Text, kafka_names, say};
use highwater_summary::setting_names::{ELR, REPLICATION_FACTOR, VERSION};

use crate::failure::Failure;
use crate::guidance::Guidance;
use crate::ladder::{BOUNDS, LadderReport};
use crate::search::{LossCondition, Outcome, SearchReport};

/// The translated name of a failure.
pub fn failure(text: &Text, failure: Failure) -> String {
    match failure {
        Failure::OneCrash => say!(text, RungOneCrash),
        Failure::NetworkPartition => say!(text, RungPartition),
        Failure::TwoCrashes => say!(text, RungTwoCrashes),
        Failure::PowerLoss => say!(text, RungPowerLoss),
        Failure::CrashesAndPowerLoss => say!(text, RungCombined),
    }
}

/// The translated result of the search for one failure. `outcome` is `None` while the search is running.
pub fn outcome(text: &Text, outcome: Option<&Outcome>) -> String {
    match outcome {
        None => say!(text, LadderChecking),
        Some(Outcome::Safe) => say!(text, RungSafe),
        Some(Outcome::Violated { .. }) => say!(text, RungLoses),
        Some(Outcome::Unknown(events)) => say!(text, RungUnknown, n = events),
        Some(Outcome::NothingAcknowledged) => say!(text, RungNoWrites),
        Some(Outcome::DependsOn(names)) => {
            let names: Vec<_> = names
                .iter()
                .map(|name| kafka_names::name(text, name))
                .collect();
            say!(text, RungDependsOn, names = names.join(", "))
        }
        Some(Outcome::Unsupported(reason)) => say!(text, CheckerUnsupported, reason),
    }
}

/// The [`outcome`] of one failure in `report`, with the assumption that a "safe" rests on.
pub fn outcome_of(text: &Text, report: &LadderReport, failure: Failure) -> String {
    match report.search_report(failure).outcome.as_ref() {
        Some(Outcome::Safe) if report.needs_assumed_elr.contains(&failure) => {
            say!(text, RungSafeWithElr)
        }
        other => outcome(text, other),
    }
}

/// Describes how the followers fell behind in the loss found for `failure`, such as "if both followers have already left
/// the ISR". `None` if no loss was found, or if the loss has no [`LossCondition`].
pub fn loss_condition(text: &Text, report: &LadderReport, failure: Failure) -> Option<String> {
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

/// Summarizes the searches: the first failure that loses a record and under what condition, or else the overall result.
pub fn headline(text: &Text, report: &LadderReport) -> String {
    let all = |outcome: Outcome| {
        report
            .rungs
            .iter()
            .all(|rung| rung.outcome.as_ref() == Some(&outcome))
    };
    let answer = match report.first_loss() {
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
    };

    let condition = report
        .first_loss()
        .and_then(|failure| loss_condition(text, report, failure))
        .map(|condition| say!(text, LadderCondition, condition));
    text.sentences([answer].into_iter().chain(condition))
}

/// Describes the change of settings that prevents the first loss, or states that no change does. `None` if there is no loss,
/// or if the search for a fix is still running or was inconclusive. The cluster is known to have `known_brokers` brokers.
pub fn advice(text: &Text, report: &LadderReport, known_brokers: usize) -> Option<String> {
    if !report.done {
        return None;
    }
    let loss = report.first_loss()?;
    let rung = failure(text, loss);
    let Some(change) = &report.fix else {
        return (!report.fix_unfinished).then(|| say!(text, LadderNoFix, failure = rung));
    };

    let settings = kafka_names::settings(text, change.pairs());
    let mut sentences = vec![say!(text, LadderFix, failure = rung, change = settings)];
    if let Some(factor) = change.settings_change().get(REPLICATION_FACTOR)
        && let Ok(factor) = factor.parse()
    {
        sentences.extend(brokers_needed(text, factor, known_brokers));
    }
    if report.needs_assumed_elr.contains(&loss) {
        sentences.push(say!(text, LadderAssumesElr));
    }
    // Brokers of a release with ELR may still run with the metadata version of an older one.
    if change.has(ELR) && !change.has(VERSION) {
        sentences.push(say!(text, LadderElrNeedsMetadata));
    }
    sentences.extend(Guidance::for_upgrade(text, change).sentences(text));

    Some(text.sentences(sentences))
}

/// Says how many brokers an advised replication factor needs, unless the cluster is known to have them.
pub fn brokers_needed(text: &Text, factor: usize, known_brokers: usize) -> Option<String> {
    (known_brokers < factor).then(|| say!(text, LadderNeedsBrokers, n = factor))
}

/// The caveats to show with the results, such as the search bounds or that ZooKeeper was modelled as KRaft.
pub fn caveats(text: &Text, report: &LadderReport) -> String {
    if report.unacknowledged {
        return say!(text, LadderSentRecords);
    }
    let zookeeper = report.approximate.then(|| say!(text, LadderZooKeeper));
    text.sentences([describe_bounds(text)].into_iter().chain(zookeeper))
}

/// States how many records and epochs each search covers.
pub fn describe_bounds(text: &Text) -> String {
    let (records, epochs) = (u32::from(BOUNDS.records), u32::from(BOUNDS.epochs));
    say!(text, LadderBounds, records, epochs)
}
