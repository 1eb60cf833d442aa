//! The answer in words, with its reasons and premises.

use std::collections::BTreeSet;

use highwater_i18n::{Text, kafka_names, say};

use super::location::format_location;
use super::problem::problem;
use super::summary::{describe_reason_with_location, format_truncated_ids};
use super::{ids, quorum, some_names};
use crate::answer::{ImportAnswer, Reason};
use crate::finding::{Status, described_partitions};
use crate::keys::{
    ACKS, CONTROLLED_SHUTDOWN, CONTROLLER, ELR, MIN_ISR, REPLICATION_FACTOR, SEPARATE_VOTERS,
    UNCLEAN, VERSION, VOTERS,
};
use crate::location::Location;
use crate::problem::Problem;
use crate::quorum::MIN_VOTERS;
use crate::report::ImportReport;
use crate::setting::{Edit, Origin, Target};
use crate::summary::{has_unclean_election, weak_acks};

/// A label such as "At risk". `None` for `Safe` if the input has no partitions, because config
/// files cannot prove safety.
pub fn answer_label(text: &Text, report: &ImportReport, answer: ImportAnswer) -> Option<String> {
    match answer {
        ImportAnswer::Risk => Some(say!(text, ImportAnswerRisk)),
        ImportAnswer::Unknown => Some(say!(text, ImportAnswerUnknown)),
        ImportAnswer::Safe if filtered_topics(text, report).is_some() => {
            Some(say!(text, ImportAnswerSafeTopics))
        }
        ImportAnswer::Safe => report
            .has_partitions()
            .then(|| say!(text, ImportAnswerSafe)),
    }
}

/// The most important finding, in one sentence.
pub fn headline(text: &Text, report: &ImportReport) -> String {
    match report.assessment.reasons.first() {
        Some(first) => describe_reason_with_location(text, report, first),
        None if let Some(names) = filtered_topics(text, report) => {
            say!(text, ImportHeadSomeTopics, names)
        }
        None if report.has_partitions() => say!(text, ImportHeadHealthy),
        None => say!(text, ImportHeadFiles),
    }
}

/// The described topics, if a command such as `--describe --topic orders` left out the others.
fn filtered_topics(text: &Text, report: &ImportReport) -> Option<String> {
    let mut doubts = report.cluster.doubts_about_stop.iter();
    if !doubts.any(|it| matches!(it, Reason::Filtered(_))) || !report.has_partitions() {
        return None;
    }

    let described = described_partitions(&report.findings);
    let topics: BTreeSet<_> = described.map(|(_, it)| &it.partition.topic).collect();
    Some(some_names(text, topics.into_iter().cloned()))
}

/// Says why the effects of a broker's outage are not fully known, if they are not.
pub fn describe_doubt_about_outages(text: &Text, report: &ImportReport) -> Option<String> {
    let reason = describe_reason(text, report, &report.doubt_about_outages()?);
    Some(text.sentences([reason, say!(text, ImportOutagesUnknown)]))
}

/// The assumptions behind the headline "No risk found in these files." `None` if the report has
/// another headline.
pub fn config_only_assumptions(text: &Text, report: &ImportReport) -> Option<String> {
    if !report.assessment.reasons.is_empty() || report.has_partitions() {
        return None;
    }

    let mut parts = vec![
        describe_assumed_settings(text, report),
        say!(text, ImportFilesAssumed),
    ];
    parts.retain(|part| !part.is_empty());

    // ELR matters for one crash only where it takes the place of an unclean election.
    let rests_on_elr = report
        .profiles
        .iter()
        .any(|profile| profile.assumes_elr && profile.query.value(UNCLEAN) == "true");
    if rests_on_elr {
        parts.push(say!(text, LossChecksAssumesElr));
    }
    Some(text.sentences(parts))
}

pub(super) fn describe_unknown_setting(text: &Text, name: &str) -> String {
    match name {
        CONTROLLER => say!(text, ImportDependsOnController),
        _ => say!(text, ImportDependsOn, name = kafka_names::name(text, name)),
    }
}

pub fn question_for_setting(text: &Text, name: &str) -> String {
    match name {
        CONTROLLER => say!(text, ImportAskController),
        _ => say!(text, ImportAsk, name = kafka_names::name(text, name)),
    }
}

/// One reason why the answer is not "safe".
pub fn describe_reason(text: &Text, report: &ImportReport, reason: &Reason) -> String {
    let total = described_partitions(&report.findings).count();
    let place = |at: &Location| format_location(text, report, *at);
    match reason {
        Reason::StopHarms(n) => say!(text, ImportStopHarms, n),
        Reason::Quorum(trigger, majority) => {
            quorum::describe_majority(text, &report.cluster.quorum, *trigger, *majority)
        }
        Reason::Partitions(status @ (Status::Offline | Status::BelowMinIsr), _) => {
            describe_unavailable(text, report, *status, total)
        }
        Reason::Partitions(_, n) => say!(text, ImportHeadAway, n, total),
        Reason::WeakTopics(n) => say!(text, ImportWeakTopics, n),
        Reason::LosesRecord => match weak_acks(report) {
            Some(value) => say!(text, ImportLosesRecordByAcks, value),
            None if has_unclean_election(report) => say!(text, ImportLosesRecordUnclean),
            None => say!(text, ImportLosesRecord),
        },
        Reason::UnknownSoftware(at) => say!(text, ImportUnknownSoftware, place = place(at)),
        Reason::UnknownRacks(ids) => say!(
            text,
            ImportUnknownRacks,
            names = format_truncated_ids(text, ids)
        ),
        Reason::Hazard(cause) | Reason::Unchecked(cause) => problem(text, cause),
        Reason::UncertainConfig(_, kind) => problem(text, &Problem::UncertainConfig(*kind)),
        Reason::NoPartitions => say!(text, ImportNoPartitions),
        Reason::Damaged => say!(text, ImportDamaged),
        Reason::Filtered(at) => say!(text, ImportFiltered, place = place(at)),
        Reason::Piped(at) => say!(text, ImportPiped, place = place(at)),
        Reason::NoOutput(at) => say!(text, ImportNoOutput, place = place(at)),
        Reason::UnreadOutput(at) => say!(text, ImportUnreadOutput, place = place(at)),
        Reason::OmitsStopped(at) => say!(text, ImportOmitsStopped, place = place(at)),
        Reason::RecentStart(at) => say!(text, ImportRecentStart, place = place(at)),
        Reason::ShortListing(at) => say!(text, ImportShortListing, place = place(at)),
        Reason::Changed(at) => say!(text, ImportChanged, place = place(at)),
        Reason::UnnamedOutage(at) => say!(text, ImportUnnamedOutage, place = place(at)),
        Reason::NoBrokerListed(at) => say!(text, ImportNoBrokerListed, place = place(at)),
        Reason::UnnamedLag => quorum::describe_unnamed_lag(text, &report.cluster.quorum),
        Reason::OnlyLogs => say!(text, ImportOnlyLogs),
        Reason::AllIgnored => say!(text, ImportAllIgnored),
        Reason::UnknownSetting(name) => describe_unknown_setting(text, name),
        Reason::NotSimulated(name, n) => say!(text, ImportNotSimulated, name, n),
    }
}

/// Names the partitions that are offline or below min ISR now, and then those that may be.
fn describe_unavailable(
    text: &Text,
    report: &ImportReport,
    status: Status,
    total: usize,
) -> String {
    let sentence = |is_presumed: bool| {
        let findings = report.described_partitions_with_status(status);
        let findings: Vec<_> = findings
            .filter(|it| it.is_presumed() == is_presumed)
            .collect();
        if findings.is_empty() {
            return None;
        }

        let n = findings.len();
        let names = some_names(text, findings.iter().map(|it| it.partition.name()));
        Some(match (status, is_presumed) {
            (Status::Offline, false) => say!(text, ImportHeadOffline, names, n, total),
            (Status::Offline, true) => say!(text, ImportHeadMayBeOffline, names, n, total),
            (_, false) => say!(text, ImportHeadBelow, names, n, total),
            (_, true) => say!(text, ImportHeadMayBeBelow, names, n, total),
        })
    };
    text.sentences([false, true].into_iter().filter_map(sentence))
}

/// Where the user can look up an unknown setting.
pub fn how_to_find(text: &Text, name: &str) -> String {
    let command = match name {
        ACKS => return say!(text, ImportFindAcks),
        CONTROLLER => return say!(text, ImportFindController),
        VERSION => return say!(text, ImportFindVersion),
        MIN_ISR | UNCLEAN => {
            "kafka-configs.sh --bootstrap-server HOST --describe --all --entity-type topics"
        }
        REPLICATION_FACTOR => "kafka-topics.sh --bootstrap-server HOST --describe",
        ELR => "kafka-features.sh --bootstrap-server HOST describe",
        VOTERS => "kafka-metadata-quorum.sh --bootstrap-server HOST describe --replication",
        _ => "kafka-configs.sh --bootstrap-server HOST --describe --all --entity-type brokers",
    };
    say!(text, ImportFindSetting, name = command)
}

/// The usual answers to the question for an unknown setting, each with its label.
pub fn choices(text: &Text, report: &ImportReport, name: &str) -> Vec<(String, Edit)> {
    let values: &[&str] = match name {
        VOTERS => return voter_choices(text, report),
        ACKS => &["0", "1", "all"],
        UNCLEAN | CONTROLLED_SHUTDOWN => &["false", "true"],
        CONTROLLER => &["zookeeper", "kraft"],
        ELR => &["off", "on"],
        VERSION => &["2.8", "3.6", "3.9", "4.1"],
        _ => &["1", "2", "3"],
    };
    let choice = |value: &&str| ((*value).to_owned(), cluster_edit(name, value));
    values.iter().map(choice).collect()
}

/// The first brokers vote, or separate controllers do, or ZooKeeper takes their place.
fn voter_choices(text: &Text, report: &ImportReport) -> Vec<(String, Edit)> {
    let nodes = &report.cluster.nodes;
    let voters = if report.has_partitions() {
        ids(&nodes[..nodes.len().min(MIN_VOTERS)])
    } else {
        "1,2,3".to_owned()
    };
    let mut choices = vec![
        (voters.clone(), cluster_edit(VOTERS, &voters)),
        (
            say!(text, ImportSeparateControllers),
            cluster_edit(VOTERS, SEPARATE_VOTERS),
        ),
    ];

    let controller = report.settings.iter().find(|row| row.name == CONTROLLER);
    if controller.and_then(|row| row.known_value()) != Some("kraft") {
        choices.push((
            "ZooKeeper".to_owned(),
            cluster_edit(CONTROLLER, "zookeeper"),
        ));
    }
    choices
}

fn cluster_edit(name: &str, value: &str) -> Edit {
    Edit {
        target: Target::Cluster,
        name: name.to_owned(),
        value: value.to_owned(),
    }
}

/// Says which topic and producer settings were assumed, such as "The input does not set acks, so
/// the answer is for a default Java producer: acks=all." May be empty.
pub fn describe_assumed_settings(text: &Text, report: &ImportReport) -> String {
    let rows = || report.settings.iter();
    let typical = rows().filter(|row| row.origin == Origin::Typical);
    let typical = typical.map(|row| (row.name.trim_start_matches("default."), row.value.as_str()));
    let typical = kafka_names::settings(text, typical);

    let producer = rows()
        .filter(|row| row.name == ACKS)
        .find_map(|row| match row.origin {
            Origin::Default => Some(say!(text, ImportDefaultProducer, value = row.value)),
            Origin::Inferred(at) => Some(say!(
                text,
                ImportLoggedProducer,
                place = format_location(text, report, at),
                value = row.value
            )),
            _ => None,
        });

    let premises = [
        (!typical.is_empty()).then(|| say!(text, ImportTypicalTopic, names = typical)),
        producer,
    ];
    text.sentences(premises.into_iter().flatten())
}
