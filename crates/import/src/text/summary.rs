//! Translated messages for a report's summary: causes, warnings, zone losses and the basis of the
//! answer.

use std::mem::discriminant;

use highwater_i18n::{Text, say};

use super::answer::{config_only_assumptions, describe_assumed_settings, describe_unknown_setting};
use super::location::format_location;
use super::quorum::to_broker_ids;
use super::{describe_effect, describe_quorum, describe_reason, problem, some_names};
use crate::answer::{Assessment, ImportAnswer, Reason};
use crate::finding::Status;
use crate::keys::VOTERS;
use crate::location::Location;
use crate::nodes::NodeTrouble;
use crate::problem::Problem;
use crate::quorum::Majority;
use crate::report::{AssessmentBasis, ImportReport};
use crate::summary::CommonCause;
use crate::zone::ZoneLoss;

/// Appends a location such as "(line 12)" only if the reason comes from a warning.
pub fn describe_reason_with_location(text: &Text, report: &ImportReport, cause: &Reason) -> String {
    let sentence = describe_reason(text, report, cause);
    match report
        .problems
        .iter()
        .find(|(_, problem)| reason_matches_problem(cause, problem))
    {
        Some((at, _)) => format!("{sentence} ({})", format_location(text, report, *at)),
        None => sentence,
    }
}

fn reason_matches_problem(reason: &Reason, problem: &Problem) -> bool {
    match reason {
        Reason::Hazard(own) | Reason::Unchecked(own) => own == problem,
        Reason::UncertainConfig(_, kind) => Problem::UncertainConfig(*kind) == *problem,
        _ => false,
    }
}

/// The label before the causes: "Cause:", or the milder "Note:" when no risk was established.
pub fn cause_label(text: &Text, answer: ImportAnswer) -> String {
    match answer {
        ImportAnswer::Risk => say!(text, ImportCause),
        ImportAnswer::Unknown | ImportAnswer::Safe => say!(text, ImportNote),
    }
}

pub fn describe_cause(text: &Text, cause: &CommonCause) -> String {
    match cause {
        CommonCause::EarlierOutput => say!(text, ImportCauseEarlierOutput),
        CommonCause::StillListed(broker, trouble, n) => text.sentences([
            describe_trouble(text, *broker, *trouble),
            say!(text, ImportCauseStillListed, n),
        ]),
        CommonCause::Down(broker, n) => say!(text, ImportCauseDown, broker, n),
        CommonCause::ManyDown(ids) => {
            say!(
                text,
                ImportCauseManyDown,
                names = format_truncated_ids(text, ids)
            )
        }
        CommonCause::Behind(broker, n) => say!(text, ImportCauseBehind, broker, n),
        CommonCause::ManyBehind(ids) => {
            say!(
                text,
                ImportCauseManyBehind,
                names = format_truncated_ids(text, ids)
            )
        }
        CommonCause::Observers(ids) => say!(text, ImportObservers, brokers = to_broker_ids(ids)),
        CommonCause::SingleReplica(names) => {
            say!(text, ImportCauseSingle, names = format_topics(text, names))
        }
        CommonCause::NoSpareReplica(names) => {
            say!(text, ImportCauseNoSpare, names = format_topics(text, names))
        }
        CommonCause::StoppedTogether(n) => say!(text, ImportCauseTogether, n),
        CommonCause::NoControlledShutdown => say!(text, ImportCauseAbrupt),
        CommonCause::WeakAcks(value) => say!(text, ImportStopLosesInFlight, value),
        CommonCause::UncleanElection => say!(text, ImportCauseUnclean),
        CommonCause::UncleanByDefault => say!(text, ImportCauseUncleanByDefault),
    }
}

fn describe_trouble(text: &Text, broker: u32, trouble: NodeTrouble) -> String {
    match trouble {
        NodeTrouble::Down => say!(text, ImportNodeDown, broker),
        NodeTrouble::Fenced => say!(text, ImportNodeFenced, broker),
        NodeTrouble::Unreachable => say!(text, ImportNodeUnreachable, broker),
        NodeTrouble::Silent(n) => say!(text, ImportNodeNotFetching, broker, n),
        NodeTrouble::Lagging => say!(text, ImportNodeLagging, broker),
        NodeTrouble::Unlisted => say!(text, ImportNodeUnlisted, broker),
        NodeTrouble::OutOfSync => say!(text, ImportNodeOutOfSync, broker),
    }
}

/// The report's warnings, except those that `assessment` already gives as reasons.
pub fn warnings<'a>(
    report: &'a ImportReport,
    assessment: &'a Assessment,
) -> impl Iterator<Item = &'a (Location, Problem)> {
    let is_reason = |problem: &Problem| {
        assessment
            .reasons
            .iter()
            .any(|reason| reason_matches_problem(reason, problem))
    };
    report
        .problems
        .iter()
        .filter(move |(_, problem)| !is_reason(problem))
}

/// The warnings of one [`Problem`] variant.
struct WarningGroup<'a> {
    at: Location,
    first: &'a Problem,
    others: usize,
}

/// One line per kind of warning, such as "line 4: ... There are 2 more like this." Warnings about
/// incomplete input come first.
pub fn warnings_by_kind(
    text: &Text,
    report: &ImportReport,
    assessment: &Assessment,
) -> Vec<String> {
    let mut groups: Vec<WarningGroup> = Vec::new();
    for (at, problem) in warnings(report, assessment) {
        let kind = discriminant(problem);
        match groups
            .iter_mut()
            .find(|group| discriminant(group.first) == kind)
        {
            Some(group) => group.others += 1,
            None => groups.push(WarningGroup {
                at: *at,
                first: problem,
                others: 0,
            }),
        }
    }
    groups.sort_by_key(|group| !group.first.is_incomplete_input());

    let line = |WarningGroup { at, first, others }| {
        let similar = (others > 0).then(|| say!(text, ImportSimilarWarnings, n = others));
        let message = text.sentences([problem(text, first)].into_iter().chain(similar));
        format!("{}: {message}", format_location(text, report, at))
    };
    groups.into_iter().map(line).collect()
}

/// Says what the answer rests on: cluster state or config files, assumed settings, and what is
/// known about the quorum.
pub fn describe_answer_basis(
    text: &Text,
    report: &ImportReport,
    assessment: &Assessment,
) -> String {
    let basis = match report.basis {
        AssessmentBasis::Cluster => say!(text, ImportBasisCluster),
        AssessmentBasis::Files => say!(text, ImportBasisFiles),
        AssessmentBasis::Both => say!(text, ImportBasisBoth),
    };
    // The headline for config files comes with these assumptions already.
    let premises = match config_only_assumptions(text, report) {
        Some(_) => String::new(),
        None => describe_assumed_settings(text, report),
    };
    let parts = [basis, premises, describe_quorum(text, report, assessment)];
    text.sentences(parts.into_iter().filter(|part| !part.is_empty()))
}

/// Describes the effect of losing a zone on the partitions and the quorum. Expects
/// [`ZoneLoss::may_cause_outage`] to hold.
pub fn describe_zone_loss(text: &Text, report: &ImportReport, zone: &ZoneLoss) -> String {
    let outages = zone.outages().map(|impact| {
        let describe = |index: &usize| {
            let partition = &report.findings[*index].partition;
            let replicas = partition.replicas.iter();
            say!(
                text,
                ImportZoneReplicas,
                name = partition.name(),
                n = replicas.filter(|id| zone.nodes.contains(id)).count(),
                total = partition.replicas.len()
            )
        };
        say!(
            text,
            ImportZoneImpact,
            effect = describe_effect(text, impact.effect, impact.partitions.len()),
            names = some_names(text, impact.partitions.iter().map(describe))
        )
    });

    let quorum = match zone.majority {
        Majority::Lost if zone.voters.is_empty() => Some(say!(text, ImportQuorumDown)),
        Majority::Lost => Some(say!(
            text,
            ImportZoneQuorum,
            names = format_truncated_ids(text, &zone.voters)
        )),
        Majority::InDoubt => Some(say!(text, ImportZoneQuorumInDoubt)),
        Majority::Uncounted => Some(describe_unknown_setting(text, VOTERS)),
        Majority::Kept => None,
    };

    let effects = text.sentences(outages.chain(quorum));
    say!(text, ImportZoneLost, name = zone.name, effect = effects)
}

/// Says which zones are safe to lose ("Zones whose loss stops no partition: a, b."), or why zones
/// were not fully checked. Empty if the check found no safe zone.
pub fn describe_zone_tolerance(text: &Text, report: &ImportReport) -> String {
    if report.zones.is_empty() {
        return say!(text, ImportZonesUnchecked);
    }

    let without_rack = &report.cluster.without_rack;
    let spared = report.zones.iter().filter(|zone| !zone.may_cause_outage());
    let spared: Vec<_> = spared.map(|zone| zone.name.clone()).collect();

    // Call no zone safe to lose while a partition is already unavailable, because that would
    // suggest a healthy cluster.
    let has_outage = report
        .findings
        .iter()
        .any(|finding| finding.status <= Status::BelowMinIsr);
    let is_in_doubt = report.cluster.has_suspect_host || report.doubt_about_outages().is_some();

    if !without_rack.is_empty() {
        say!(
            text,
            ImportZonesPartial,
            names = format_truncated_ids(text, without_rack)
        )
    } else if !report.has_partitions() {
        say!(text, ImportZonesNoPartitions)
    } else if spared.is_empty() || has_outage || is_in_doubt {
        String::new()
    } else {
        say!(
            text,
            ImportZonesSpared,
            names = some_names(text, spared.into_iter())
        )
    }
}

/// For example, "1, 2, 3 and 4 more".
pub fn format_truncated_ids(text: &Text, ids: &[u32]) -> String {
    some_names(text, ids.iter().map(u32::to_string))
}

/// The first few topics. An empty name stands for topics that are yet to be created.
pub fn format_topics(text: &Text, names: &[String]) -> String {
    // The settings that only new topics get have no named topic.
    if names.is_empty() {
        return say!(text, ImportNewTopics);
    }

    let name = |name: &String| match name.as_str() {
        "" => say!(text, ImportNewTopics),
        _ => name.clone(),
    };
    some_names(text, names.iter().map(name))
}
