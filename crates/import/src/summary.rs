//! Reduces a report's per-partition findings to their common causes and a few example partitions.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::answer::{ImportAnswer, Reason};
use crate::assessment::ShutdownReport;
use crate::finding::{OutageEffect, PartitionHealth, Status};
use crate::keys::{ACKS, MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::nodes::NodeTrouble;
use crate::partition::Partition;
use crate::report::ImportReport;
use crate::setting::Origin;

const MAX_EXAMPLES: usize = 3;
/// Above this limit, brokers are grouped in [`CommonCause::ManyDown`] or
/// [`CommonCause::ManyBehind`] to keep the summary short.
const MAX_BROKERS_REPORTED_SEPARATELY: usize = 2;

/// A cause that several findings share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommonCause {
    /// An earlier output shows trouble that a later one does not.
    EarlierOutput,
    /// A broker that counts as down, the reason, and the number of ISRs that still list it.
    StillListed(u32, NodeTrouble, usize),
    /// A broker that is down, and the number of partitions in which it is offline or outside the
    /// ISR.
    Down(u32, usize),
    /// Brokers that are down, and too many to report separately. Those in the most at-risk
    /// partitions come first.
    ManyDown(Vec<u32>),
    /// A broker that is not known to be down, and the number of ISRs that it is missing from.
    Behind(u32, usize),
    /// Like `ManyDown`, for brokers that are not known to be down.
    ManyBehind(Vec<u32>),
    /// The brokers that hold Confluent's observers. Given only if no partition is at risk, to
    /// explain their short ISRs.
    Observers(Vec<u32>),
    /// The at-risk topics that have one replica, sorted. An empty name means topics that are yet to
    /// be created.
    SingleReplica(Vec<String>),
    /// The at-risk topics, sorted, whose min ISR requires every replica, such as min ISR 3 with
    /// replication factor 3.
    NoSpareReplica(Vec<String>),
    /// The number of at-risk partitions in which the shutdown stops two or more in-sync replicas.
    StoppedTogether(usize),
    NoControlledShutdown,
    /// A producer has this `acks`, 0 or 1. Given only for a stop that harms no partition.
    WeakAcks(String),
    UncleanElection,
    /// Unclean election is on by a managed service's default, as on Amazon MSK.
    UncleanByDefault,
}

/// The short form of an [`ImportReport`]: the common causes of its findings, and a few example
/// partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportSummary {
    /// The causes in display order. [`CommonCause::StoppedTogether`] is first if it covers most
    /// at-risk partitions.
    pub causes: Vec<CommonCause>,
    /// The worst partitions, of different topics where possible, as indexes in
    /// [`ImportReport::findings`].
    pub examples: Vec<usize>,
}

impl ImportSummary {
    /// Summarizes the findings for the shutdown `stop`. If `stop` is `None`, summarizes those for
    /// the crash of any one node.
    pub fn new(report: &ImportReport, stop: Option<&ShutdownReport>) -> ImportSummary {
        let affected = at_risk_partition_indexes(report, stop);
        let findings: Vec<_> = affected
            .iter()
            .map(|index| &report.findings[*index])
            .collect();

        let mut causes = still_listed_causes(report);
        causes.extend(down_or_lagging_causes(report, &findings));
        causes.extend(replication_causes(report, &findings));
        if findings.is_empty() {
            causes.extend(observers_note(report));
        }

        match stop {
            Some(stop) => {
                causes.extend(shutdown_causes(stop, &findings));
                let explains_most = |cause: &CommonCause| match cause {
                    CommonCause::StoppedTogether(count) => 2 * count > findings.len(),
                    _ => false,
                };
                causes.sort_by_key(|cause| !explains_most(cause));

                let is_harmless = stop.assessment.answer() != ImportAnswer::Risk;
                if is_harmless && let Some(acks) = weak_acks(report) {
                    causes.push(CommonCause::WeakAcks(acks.to_owned()));
                }
            }
            None if report.assessment.reasons.contains(&Reason::LosesRecord)
                && has_unclean_election(report) =>
            {
                causes.push(unclean_election_cause(report));
            }
            None => {}
        }

        let assessment = stop.map_or(&report.assessment, |stop| &stop.assessment);
        if report.cluster.shows_recovery && assessment.answer() != ImportAnswer::Safe {
            causes.insert(0, CommonCause::EarlierOutput);
        }
        ImportSummary {
            causes,
            examples: example_indexes(report, &affected),
        }
    }
}

/// The value of `acks`, if it is known to be 0 or 1.
pub(crate) fn weak_acks(report: &ImportReport) -> Option<&str> {
    let row = report.settings.iter().find(|row| row.name == ACKS)?;
    row.known_value().filter(|value| ["0", "1"].contains(value))
}

pub(crate) fn has_unclean_election(report: &ImportReport) -> bool {
    report
        .profiles
        .iter()
        .any(|profile| profile.query.value(UNCLEAN) == "true")
}

fn unclean_election_cause(report: &ImportReport) -> CommonCause {
    let mut rows = report
        .settings
        .iter()
        .filter(|row| row.name == UNCLEAN && row.value == "true");
    if rows.any(|row| matches!(row.origin, Origin::SoftwareDefault(_) | Origin::Inferred(_))) {
        CommonCause::UncleanByDefault
    } else {
        CommonCause::UncleanElection
    }
}

/// The indexes in [`ImportReport::findings`] of the partitions that are or may be at risk, worst
/// first. For a planned shutdown, lists the partitions that it endangers, then those that are
/// already unavailable.
fn at_risk_partition_indexes(report: &ImportReport, stop: Option<&ShutdownReport>) -> Vec<usize> {
    let with_status = |is_wanted: fn(Status) -> bool| {
        report
            .by_status()
            .into_iter()
            .filter(move |(status, _)| is_wanted(*status))
            .flat_map(|(_, indexes)| indexes)
    };
    let Some(stop) = stop else {
        return with_status(Status::is_risk).collect();
    };

    let impacts = stop.impacts.iter().filter(|impact| impact.effect.is_risk());
    let unavailable = with_status(|status| status <= Status::BelowMinIsr)
        .filter(|index| report.findings[*index].at.is_some());
    let mut seen = BTreeSet::new();
    impacts
        .flat_map(|impact| impact.partitions.iter().copied())
        .chain(unavailable)
        .filter(|index| seen.insert(*index))
        .collect()
}

fn observers_note(report: &ImportReport) -> Option<CommonCause> {
    let mut brokers = BTreeSet::new();
    for PartitionHealth { partition, .. } in &report.findings {
        brokers.extend(
            partition
                .observers
                .iter()
                .filter(|id| partition.is_observer(**id)),
        );
    }
    (!brokers.is_empty()).then(|| CommonCause::Observers(brokers.into_iter().collect()))
}

fn still_listed_causes(report: &ImportReport) -> Vec<CommonCause> {
    let mut counts: BTreeMap<u32, usize> = BTreeMap::new();
    for id in report
        .findings
        .iter()
        .flat_map(|it| it.partition.stale_members())
    {
        *counts.entry(id).or_default() += 1;
    }

    let causes = counts.into_iter().filter_map(|(id, count)| {
        Some(CommonCause::StillListed(
            id,
            *report.cluster.troubles.get(&id)?,
            count,
        ))
    });
    causes.take(MAX_EXAMPLES).collect()
}

/// The ids of the replicas that the partition itself shows as missing, each with `true` if it is
/// known to be down.
fn down_or_lagging_replicas(
    report: &ImportReport,
    partition: &Partition,
) -> impl Iterator<Item = (u32, bool)> {
    // No replica can catch up while the partition waits for an electable one to start.
    let has_electable = !partition.isr.is_empty() || !partition.elr.is_empty();
    let awaits_leader = partition.leader.is_none() && has_electable;

    // A state that Kafka cannot be in, such as a line that ends after `Isr:`, shows no cause.
    let is_consistent = partition.is_consistent();

    partition.replicas.iter().filter_map(move |id| {
        let is_in_isr = partition.isr.contains(id);
        // Without a leader, a member of the ISR or the ELR must be down, or it would have been
        // elected.
        let is_down = (partition.offline.contains(id) && !is_in_isr)
            || (partition.leader.is_none() && (is_in_isr || partition.elr.contains(id)));
        let is_waiting = awaits_leader && !report.cluster.troubles.contains_key(id);
        let is_behind = is_consistent && !(is_in_isr || is_waiting || partition.is_observer(*id));
        (is_down || is_behind).then_some((*id, is_down))
    })
}

fn down_or_lagging_causes(
    report: &ImportReport,
    affected: &[&PartitionHealth],
) -> Vec<CommonCause> {
    #[derive(Default)]
    struct MissingReplicaCounts {
        /// The at-risk partitions that the broker is missing from.
        affected: usize,
        /// All partitions that it is missing from.
        all: usize,
        is_down: bool,
    }

    let mut counts: BTreeMap<u32, MissingReplicaCounts> = BTreeMap::new();
    for (id, is_down) in report
        .findings
        .iter()
        .flat_map(|finding| down_or_lagging_replicas(report, &finding.partition))
    {
        let count = counts.entry(id).or_default();
        count.all += 1;
        count.is_down |= is_down;
    }
    for (id, _) in affected
        .iter()
        .flat_map(|finding| down_or_lagging_replicas(report, &finding.partition))
    {
        counts.entry(id).or_default().affected += 1;
    }

    // When partitions are at risk, a broker that lags only on other partitions is not a cause.
    let mut brokers: Vec<_> = counts.into_iter().collect();
    brokers.retain(|(_, count)| count.affected > 0 || affected.is_empty());
    brokers.sort_by_key(|(_, count)| Reverse((count.affected, count.all)));

    let with_state = |is_down: bool| {
        let brokers = brokers.iter().filter(|(_, count)| count.is_down == is_down);
        brokers.map(|(id, count)| (*id, count.all)).collect()
    };
    let mut causes = group_brokers(with_state(true), CommonCause::Down, CommonCause::ManyDown);
    causes.extend(group_brokers(
        with_state(false),
        CommonCause::Behind,
        CommonCause::ManyBehind,
    ));
    causes
}

/// Gives a few brokers a cause each, and more of them a common one. `brokers` has the number of
/// partitions that each is missing from, and starts with the worst.
fn group_brokers(
    brokers: Vec<(u32, usize)>,
    one: fn(u32, usize) -> CommonCause,
    many: fn(Vec<u32>) -> CommonCause,
) -> Vec<CommonCause> {
    // Keep the worst broker out of the group if it explains most of the problem.
    let dominates = matches!(brokers[..], [(_, first), (_, second), ..] if first >= 2 * second);
    let (named, others) = brokers.split_at(match brokers.len() {
        count @ ..=MAX_BROKERS_REPORTED_SEPARATELY => count,
        _ => usize::from(dominates),
    });

    let others = (!others.is_empty()).then(|| many(others.iter().map(|(id, _)| *id).collect()));
    let named = named.iter().map(|(id, count)| one(*id, *count));
    named.chain(others).collect()
}

fn replication_causes(
    report: &ImportReport,
    affected: &[&PartitionHealth],
) -> impl Iterator<Item = CommonCause> {
    let mut single = BTreeSet::new();
    let mut no_spare = BTreeSet::new();
    for PartitionHealth {
        partition, profile, ..
    } in affected
    {
        let profile = &report.profiles[*profile];
        if partition.from_log || profile.is_unknown(REPLICATION_FACTOR) {
            continue;
        } else if profile.replicas == 1 {
            single.insert(&partition.topic);
        } else if profile.replicas <= profile.min_isr as usize && !profile.is_unknown(MIN_ISR) {
            no_spare.insert(&partition.topic);
        }
    }

    let names = |topics: BTreeSet<&String>| {
        (!topics.is_empty()).then(|| topics.into_iter().cloned().collect::<Vec<_>>())
    };
    let single = names(single).map(CommonCause::SingleReplica);
    single
        .into_iter()
        .chain(names(no_spare).map(CommonCause::NoSpareReplica))
}

fn shutdown_causes(
    stop: &ShutdownReport,
    affected: &[&PartitionHealth],
) -> impl Iterator<Item = CommonCause> {
    let stopped: BTreeSet<_> = stop.brokers.iter().collect();
    let loses_several = |finding: &&&PartitionHealth| {
        finding
            .partition
            .isr
            .iter()
            .filter(|id| stopped.contains(id))
            .count()
            > 1
    };
    let count = affected.iter().filter(loses_several).count();

    // A stop loses the latest record only if it acts as a crash.
    let loses_latest = stop
        .impacts
        .iter()
        .any(|impact| impact.effect == OutageEffect::LosesLatest);
    let together = (count > 0).then_some(CommonCause::StoppedTogether(count));
    together
        .into_iter()
        .chain(loses_latest.then_some(CommonCause::NoControlledShutdown))
}

fn example_indexes(report: &ImportReport, affected: &[usize]) -> Vec<usize> {
    // Skip invented partitions unless they are known to be at risk.
    let candidates = affected.iter().copied().filter(|index| {
        let finding = &report.findings[*index];
        !finding.is_example() || finding.status < Status::Unknown
    });

    let mut topics = BTreeSet::new();
    let of_new_topic = |index: &usize| topics.insert(&report.findings[*index].partition.topic);
    let mut examples: Vec<_> = candidates
        .clone()
        .filter(of_new_topic)
        .take(MAX_EXAMPLES)
        .collect();

    // With too few topics, fill up with further partitions of the same ones.
    for index in candidates.take(MAX_EXAMPLES) {
        if examples.len() < MAX_EXAMPLES && !examples.contains(&index) {
            examples.push(index);
        }
    }
    examples
}
