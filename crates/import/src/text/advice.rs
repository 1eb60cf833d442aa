//! Advice on what to do next, chosen from a report's causes, reasons and current settings.

use std::collections::BTreeSet;

use highwater_checker::text::brokers_needed;
use highwater_i18n::{Text, say};

use super::answer::how_to_find;
use super::quorum;
use crate::answer::{Assessment, Reason};
use crate::finding::PartitionHealth;
use crate::keys::{self, ACKS, DEFAULT_REPLICATION_FACTOR, MIN_ISR, UNCLEAN};
use crate::parsed_input::Format;
use crate::problem::{Problem, UncertainConfig};
use crate::report::ImportReport;
use crate::summary::{CommonCause, has_unclean_election, weak_acks};

/// Three replicas with min ISR 2 keep acks=all writes durable and available after one failure.
const ADVISED_REPLICAS: usize = 3;
const ADVISED_MIN_ISR: u32 = 2;

pub fn how_to_find_racks(text: &Text) -> String {
    say!(text, ImportNextRacks)
}

/// Lists the user's next steps without repeats, starting with the fixes for `causes`. `for_reason`
/// supplies the advice for each of the assessment's reasons.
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
        CommonCause::ManyDown(_) => say!(text, ImportNextStartAll),
        CommonCause::Behind(broker, _) => say!(text, ImportNextCatchUp, broker),
        CommonCause::ManyBehind(_) => say!(text, ImportNextCatchUpAll),
        CommonCause::SingleReplica(topics) | CommonCause::NoSpareReplica(topics) => {
            let weak = report
                .findings
                .iter()
                .filter(|it| topics.binary_search(&it.partition.topic).is_ok());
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
    let moving_data = |advice| text.sentences([advice, say!(text, ImportNextMoveLog)]);
    Some(match reason {
        Reason::LosesRecord if weak_acks(report).is_some() => say!(text, ImportNextAcks),
        Reason::LosesRecord if has_unclean_election(report) => {
            advice_to_disable_unclean_election(text)
        }
        Reason::LosesRecord => return replication_advice(text, report, report.findings.iter()),
        Reason::Quorum(..) => quorum::advice_for_quorum(text, &report.cluster.quorum),
        Reason::Hazard(
            Problem::EphemeralStorage | Problem::NoDataVolume | Problem::LogOutsideVolume,
        ) => moving_data(say!(text, ImportNextStorage)),
        Reason::Hazard(Problem::DefaultLogOutsideVolume(_, name)) => {
            moving_data(say!(text, ImportNextLogDirectory, name))
        }
        Reason::Hazard(Problem::HiddenMount(name) | Problem::ZooKeeperOutsideVolume(name)) => {
            moving_data(say!(text, ImportNextExactMount, name))
        }
        Reason::Hazard(Problem::UnfitVolume(_)) => moving_data(say!(text, ImportNextDurableVolume)),
        Reason::Hazard(Problem::EphemeralZooKeeper) => {
            moving_data(say!(text, ImportNextZooKeeperStorage))
        }
        Reason::Hazard(Problem::SharedLogDirectory) => moving_data(say!(text, ImportNextOwnVolume)),
        Reason::Hazard(Problem::StandaloneZooKeeper(name)) => {
            say!(text, ImportNextServerList, name)
        }
        Reason::Hazard(Problem::FragileEnsemble(_)) => say!(text, ImportNextEnsemble),
        Reason::Unchecked(Problem::UncheckedStorage) => say!(text, ImportNextShowStorage),
        Reason::Unchecked(Problem::UnusedLogDirectory) => say!(text, ImportNextUnusedDirectory),
        Reason::Unchecked(Problem::ErasedVolume) => say!(text, ImportNextErasedVolume),
        Reason::Hazard(Problem::TooFewBrokers(_, n) | Problem::TooFewForInternal(_, _, n)) => {
            say!(text, ImportNextBrokers, n)
        }
        Reason::Hazard(Problem::SingleReplica(topic)) => {
            let change = format!("{topic}.{}={ADVISED_REPLICAS}", keys::REPLICATION_FACTOR);
            let mut sentences = vec![say!(text, ImportNextSet, names = change)];
            sentences.extend(brokers_needed(
                text,
                ADVISED_REPLICAS,
                report.cluster.known_brokers,
            ));
            text.sentences(sentences)
        }
        Reason::Hazard(Problem::NoQuorumLeader) => say!(text, ImportNextMajority),
        // The remaining hazard is a quorum with too few voters.
        Reason::Hazard(_) => say!(text, ImportNextVoters),
        Reason::UncertainConfig(_, UncertainConfig::NoInitialControllers) => {
            say!(text, ImportNextInitialControllers)
        }
        Reason::UncertainConfig(_, UncertainConfig::UnmergedService) => say!(text, ImportNextMerge),
        Reason::UncertainConfig(_, UncertainConfig::OptionalService) => {
            say!(text, ImportNextProfiles)
        }
        Reason::UncertainConfig(_, UncertainConfig::UnresolvedNodes) => {
            say!(text, ImportNextResolve)
        }
        Reason::UncertainConfig(_, UncertainConfig::ConflictingNodeId) => {
            say!(text, ImportNextNodeId)
        }
        Reason::UncertainConfig(
            _,
            UncertainConfig::MissingNodePool | UncertainConfig::MissingControllerPool,
        ) => {
            say!(text, ImportNextNodePools)
        }
        Reason::UncertainConfig(_, UncertainConfig::MskServerless) => {
            say!(text, ImportNextDescribe)
        }
        Reason::UncertainConfig(_, UncertainConfig::MissingHosts) => say!(text, ImportNextHosts),
        Reason::UnknownSoftware(at) | Reason::UncertainConfig(at, _) => {
            let unverified = &report.unverified_settings;
            if unverified.iter().any(|name| name == ACKS) {
                say!(text, ImportNextProducerConfig)
            } else if report.has_partitions()
                && let Some(name) = unverified.first()
            {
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
        Reason::Piped(_) | Reason::NoOutput(_) | Reason::NoBrokerListed(_) => {
            say!(text, ImportNextWholeOutput)
        }
        Reason::UnreadOutput(_) => say!(text, ImportNextUnreadOutput),
        Reason::OmitsStopped(_) => say!(text, ImportNextListAll),
        Reason::RecentStart(_) => say!(text, ImportNextWait),
        Reason::ShortListing(_) => say!(text, ImportNextCountBrokers),
        Reason::Changed(_) => say!(text, ImportNextFreshOutput),
        Reason::UnnamedOutage(_) => say!(text, ImportNextReachable),
        Reason::UnnamedLag => say!(text, ImportNextReplication),
        Reason::Damaged if has_only_empty_sources(report) => advice_for_empty_sources(text, report),
        Reason::Damaged => say!(text, ImportNextWarnings),
        Reason::Filtered(_) | Reason::OnlyLogs => say!(text, ImportNextDescribe),
        Reason::NoPartitions => say!(text, ImportNextRealAnswer),
        _ => return None,
    })
}

/// Whether the only sign of incomplete input is a source in which nothing was recognized.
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

/// Advises how these partitions can survive one failure, such as "Set default.replication.factor=3,
/// min.insync.replicas=2." `None` if there is nothing to change.
fn replication_advice<'a>(
    text: &Text,
    report: &ImportReport,
    findings: impl Iterator<Item = &'a PartitionHealth>,
) -> Option<String> {
    let mut changes = BTreeSet::new();
    let mut adds_replicas = false;
    let mut needs_reassignment = false;
    let mut lowers_min_isr = false;
    let mut raises_min_isr = false;

    for finding in findings {
        let topic = &finding.partition.topic;
        let profile = &report.profiles[finding.profile];
        // Advise a broker setting only for a topic that may not exist yet, because an existing
        // topic needs a reassignment.
        let internal = if finding.is_example() {
            keys::internal_topic(topic)
        } else {
            None
        };

        if profile.replicas < ADVISED_REPLICAS {
            adds_replicas = true;
            if let Some(internal) = internal {
                changes.insert((internal.factor, ADVISED_REPLICAS));
            } else if topic.is_empty() && finding.is_example() {
                let own = report
                    .settings
                    .iter()
                    .find(|row| row.name == keys::REPLICATION_FACTOR && row.topics.is_empty());
                let name = own.map_or(DEFAULT_REPLICATION_FACTOR, |row| &row.name);
                changes.insert((name, ADVISED_REPLICAS));
            } else {
                needs_reassignment = true;
            }
        }

        let has_spare = (profile.min_isr as usize) < profile.replicas.max(ADVISED_REPLICAS);
        if (!has_spare || profile.lowest_min_isr < ADVISED_MIN_ISR) && !profile.is_unknown(MIN_ISR)
        {
            let name = internal.map_or(MIN_ISR, |internal| internal.min_isr);
            changes.insert((name, ADVISED_MIN_ISR as usize));
            lowers_min_isr |= profile.min_isr > ADVISED_MIN_ISR;
            raises_min_isr |= name == MIN_ISR && profile.lowest_min_isr < ADVISED_MIN_ISR;
        }
    }

    let mut sentences = Vec::new();
    if raises_min_isr {
        sentences.push(say!(text, ImportNextReassignFirst));
    }
    if needs_reassignment {
        sentences.push(say!(text, ImportNextReplicas));
    }
    if !changes.is_empty() {
        let settings: Vec<_> = changes
            .iter()
            .map(|(name, n)| format!("{name}={n}"))
            .collect();
        let names = settings.join(", ");
        let controllers_omit = |(_, problem): &(_, Problem)| match problem {
            Problem::ControllerOmits(omitted) => changes.iter().any(|(name, _)| name == omitted),
            _ => false,
        };
        sentences.push(if report.problems.iter().any(controllers_omit) {
            say!(text, ImportNextSetOnControllers, names)
        } else {
            say!(text, ImportNextSet, names)
        });
    }
    if adds_replicas {
        sentences.extend(brokers_needed(
            text,
            ADVISED_REPLICAS,
            report.cluster.known_brokers,
        ));
    }
    if lowers_min_isr {
        sentences.push(say!(text, ImportNextFewerCopies));
    }
    (!sentences.is_empty()).then(|| text.sentences(sentences))
}
