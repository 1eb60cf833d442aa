//! Advice on what to do next, chosen from a report's causes, reasons and current settings.

use std::collections::BTreeSet;

use highwater_checker::text::brokers_needed;
use highwater_i18n::{Text, say};

use super::answer::how_to_find;
use super::quorum;
use crate::answer::{Assessment, CommandKind, Reason};
use crate::finding::PartitionHealth;
use crate::keys::{self, ACKS, DEFAULT_REPLICATION_FACTOR, MIN_ISR, UNCLEAN};
use crate::parsed_input::Format;
use crate::problem::{Problem, UncertainConfig};
use crate::report::ImportReport;
use crate::summary::{CommonCause, has_unclean_election, weak_acks};

pub fn how_to_find_racks(text: &Text) -> String {
    say!(text, ImportNextRacks)
}

/// Lists the user's next steps without repeats, starting with the fixes for `causes`. `for_reason` supplies the advice
/// for each of the assessment's reasons.
pub fn collect_advice(
    text: &Text,
    report: &ImportReport,
    causes: &[CommonCause],
    assessment: &Assessment,
    for_reason: impl Fn(&Reason) -> Option<String>,
) -> Vec<String> {
    let is_behind =
        |cause: &CommonCause| matches!(cause, CommonCause::Behind(..) | CommonCause::ManyBehind(_));
    let are_several_behind = causes.iter().filter(|cause| is_behind(cause)).count() > 1;
    let remedies = causes.iter().filter_map(|cause| {
        if are_several_behind && is_behind(cause) {
            Some(say!(text, ImportNextCatchUpAll))
        } else {
            advice_for_cause(text, report, cause)
        }
    });
    let for_files = assessment.reasons.is_empty() && !report.has_partitions();
    let for_files = for_files.then(|| say!(text, ImportNextRealAnswer));
    let for_reasons = assessment.reasons.iter().filter_map(for_reason);
    let mut steps = Vec::new();
    for step in remedies.chain(for_reasons).chain(for_files) {
        if !steps.contains(&step) {
            steps.push(step);
        }
    }
    steps
}

fn advice_for_cause(text: &Text, report: &ImportReport, cause: &CommonCause) -> Option<String> {
    Some(match cause {
        CommonCause::EarlierOutput => say!(text, ImportNextLastOutput),
        CommonCause::StillListed(broker, ..) => say!(text, ImportNextRecheck, broker),
        CommonCause::Down(broker, _) => say!(text, ImportNextStart, broker),
        CommonCause::Behind(broker, _) => say!(text, ImportNextCatchUp, broker),
        CommonCause::ManyBehind(_) => say!(text, ImportNextCatchUpAll),
        CommonCause::SingleReplica(topics) | CommonCause::NoSpareReplica(topics) => {
            let findings = report.findings.iter();
            let weak = findings.filter(|it| topics.binary_search(&it.partition.topic).is_ok());
            return replication_advice(text, report, weak);
        }
        CommonCause::Observers(_) | CommonCause::WeakAcks(_) => return None,
        CommonCause::StoppedTogether(_) => say!(text, ImportNextOneAtATime),
        CommonCause::NoControlledShutdown => say!(text, ImportNextControlled),
        CommonCause::UncleanElection | CommonCause::UncleanByDefault => {
            advice_to_disable_unclean_election(text)
        }
    })
}

/// Has no advice for [`Reason::UnknownSetting`]: use [`how_to_find`] for that reason.
pub fn advice_for_reason(text: &Text, report: &ImportReport, reason: &Reason) -> Option<String> {
    Some(match reason {
        Reason::LosesRecord if weak_acks(report).is_some() => say!(text, ImportNextAcks),
        Reason::LosesRecord if has_unclean_election(report) => {
            advice_to_disable_unclean_election(text)
        }
        Reason::LosesRecord => return replication_advice(text, report, report.findings.iter()),
        Reason::Quorum(..) => quorum::advice_for_quorum(text, &report.cluster.quorum),
        Reason::Hazard(Problem::EphemeralStorage) => say!(text, ImportNextStorage),
        Reason::Hazard(Problem::TooFewBrokers(_, n) | Problem::TooFewForInternal(_, _, n)) => {
            say!(text, ImportNextBrokers, n)
        }
        Reason::Hazard(Problem::SingleReplica(topic)) => {
            let change = format!("{topic}.{}=3", keys::REPLICATION_FACTOR);
            let mut sentences = vec![say!(text, ImportNextSet, names = change)];
            sentences.extend(brokers_needed(text, 3, report.cluster.known_brokers));
            text.sentences(sentences)
        }
        Reason::Hazard(Problem::NoQuorumLeader) => say!(text, ImportNextMajority),
        Reason::Hazard(_) => say!(text, ImportNextVoters),
        Reason::UncertainConfig(_, UncertainConfig::NoInitialControllers) => {
            say!(text, ImportNextInitialControllers)
        }
        Reason::UnknownSoftware(at) | Reason::UncertainConfig(at, _) => {
            let unverified = &report.unverified_settings;
            if unverified.iter().any(|name| name == ACKS) {
                say!(text, ImportNextProducerConfig)
            } else if let Some(name) = unverified.first().filter(|_| report.has_partitions()) {
                how_to_find(text, name)
            } else if report.chart_sources.contains(&at.source) {
                say!(text, ImportNextRender)
            } else if report.has_partitions() {
                return None;
            } else {
                say!(text, ImportNextRealAnswer)
            }
        }
        Reason::UnknownRacks(_) if report.formats.contains(&Format::Nodes) => {
            say!(text, ImportNextRackConfigs)
        }
        Reason::UnknownRacks(_) => how_to_find_racks(text),
        Reason::Piped(_)
        | Reason::NoOutput(_)
        | Reason::NoBrokerListed(_)
        | Reason::UnhealthyCount(..) => {
            say!(text, ImportNextWholeOutput)
        }
        Reason::Changed(_, CommandKind::Unknown) => say!(text, ImportNextUnknownCommand),
        Reason::Changed(_, CommandKind::Known) => say!(text, ImportNextFreshOutput),
        Reason::Changed(_, CommandKind::Crash) => say!(text, ImportNextAfterKill),
        Reason::UnnamedOutage(_) => say!(text, ImportNextReachable),
        Reason::UnnamedLag => say!(text, ImportNextReplication),
        Reason::Damaged if has_only_empty_sources(report) => advice_for_empty_sources(text, report),
        Reason::Damaged => say!(text, ImportNextWarnings),
        Reason::Filtered(_) | Reason::OnlyLogs => say!(text, ImportNextDescribe),
        Reason::NoPartitions => say!(text, ImportNextRealAnswer),
        _ => return None,
    })
}

fn has_only_empty_sources(report: &ImportReport) -> bool {
    let mut problems = report.problems.iter().map(|(_, problem)| problem);
    problems.all(|problem| *problem == Problem::NothingRead || !problem.is_incomplete_input())
}

fn advice_for_empty_sources(text: &Text, report: &ImportReport) -> String {
    let may_be_helm_values = report.problems.iter().any(|(at, problem)| {
        *problem == Problem::NothingRead && report.chart_sources.contains(&at.source)
    });

    let mut sentences = vec![say!(text, ImportNextLeaveOut)];
    if may_be_helm_values {
        sentences.push(say!(text, ImportRenderValues));
    }
    text.sentences(sentences)
}

fn advice_to_disable_unclean_election(text: &Text) -> String {
    say!(text, ImportNextSet, names = format!("{UNCLEAN}=false"))
}

/// Advises how these partitions can survive one failure, such as "Set default.replication.factor=3, min.insync.replicas=2."
/// `None` if there is nothing to change.
fn replication_advice<'a>(
    text: &Text,
    report: &ImportReport,
    findings: impl Iterator<Item = &'a PartitionHealth>,
) -> Option<String> {
    let mut changes = BTreeSet::new();
    let mut adds_replicas = false;
    let mut needs_reassignment = false;
    let mut lowers_min_isr = false;

    for finding in findings {
        let (topic, profile) = (&finding.partition.topic, &report.profiles[finding.profile]);
        // Advise a broker setting only for a topic that may not exist yet, because an existing topic needs a reassignment.
        let internal = keys::internal_topic(topic).filter(|_| finding.is_example());
        match internal {
            _ if profile.replicas >= 3 => {}
            Some(internal) => _ = changes.insert((internal.factor, 3)),
            None if topic.is_empty() && finding.is_example() => {
                let mut rows = report.settings.iter();
                let own = rows.find(|row| row.name == keys::REPLICATION_FACTOR);
                changes.insert((own.map_or(DEFAULT_REPLICATION_FACTOR, |row| &row.name), 3));
            }
            None => needs_reassignment = true,
        }
        adds_replicas |= profile.replicas < 3;

        let has_spare = (profile.min_isr as usize) < profile.replicas.max(3);
        if (!has_spare || profile.lowest_min_isr < 2) && !profile.is_unknown(MIN_ISR) {
            changes.insert((internal.map_or(MIN_ISR, |internal| internal.min_isr), 2));
            lowers_min_isr |= profile.min_isr > 2;
        }
    }

    let mut sentences = Vec::new();
    if needs_reassignment {
        sentences.push(say!(text, ImportNextReplicas));
    }
    if !changes.is_empty() {
        let settings: Vec<_> = changes
            .iter()
            .map(|(name, n)| format!("{name}={n}"))
            .collect();
        sentences.push(say!(text, ImportNextSet, names = settings.join(", ")));
    }
    if adds_replicas {
        sentences.extend(brokers_needed(text, 3, report.cluster.known_brokers));
    }
    if lowers_min_isr {
        sentences.push(say!(text, ImportNextFewerCopies));
    }
    (!sentences.is_empty()).then(|| text.sentences(sentences))
}
