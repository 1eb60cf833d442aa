//! A report in words, for the page and the command line.

mod advice;
mod answer;
mod location;
mod problem;
mod quorum;
mod summary;

use highwater_core::scenario::names::MAX_REPLICAS;
use highwater_i18n::{Text, kafka_names, say};

use crate::finding::{OutageEffect, PartitionHealth, Status};
use crate::keys;
use crate::parsed_input::Format;
pub use crate::partition::ids;
use crate::profile::Profile;
use crate::report::ImportReport;
use crate::setting::Origin;
pub use advice::{advice_for_reason, collect_advice, how_to_find_racks};
pub use answer::{
    answer_label, choices, config_only_assumptions, describe_assumed_settings,
    describe_doubt_about_outages, describe_reason, headline, how_to_find, question_for_setting,
};
pub use location::format_location;
pub use problem::{error, problem};
pub use quorum::{describe_majority_without_broker, describe_quorum};
pub use summary::{
    cause_label, describe_answer_basis, describe_cause, describe_reason_with_location,
    describe_zone_loss, describe_zone_tolerance, format_topics, format_truncated_ids, warnings,
    warnings_by_kind,
};

/// The name of a status, and what it means.
pub fn status(text: &Text, status: Status) -> (String, String) {
    match status {
        Status::Offline => (say!(text, HealthOffline), say!(text, HealthOfflineHelp)),
        Status::BelowMinIsr => (say!(text, HealthBelow), say!(text, HealthBelowHelp)),
        Status::OneFailureAway => (say!(text, HealthAway), say!(text, HealthAwayHelp)),
        Status::Unknown => (
            say!(text, ImportAnswerUnknown),
            say!(text, HealthDependsHelp),
        ),
        Status::NotSimulated => (
            say!(text, HealthUnknown),
            say!(text, HealthUnknownHelp, max = MAX_REPLICAS),
        ),
        Status::UnderReplicated => (say!(text, HealthLagging), say!(text, HealthLaggingHelp)),
        Status::Healthy => (say!(text, HealthGood), say!(text, HealthGoodHelp)),
    }
}

/// For example, "3 partitions go offline".
pub fn describe_effect(text: &Text, effect: OutageEffect, n: usize) -> String {
    match effect {
        OutageEffect::LosesCommitted => say!(text, ImpactLosesCommitted, n),
        OutageEffect::Offline => say!(text, ImpactOffline, n),
        OutageEffect::BelowMinIsr => say!(text, ImpactBelow, n),
        OutageEffect::LosesLatest => say!(text, ImpactLosesLatest, n),
        OutageEffect::Unknown => say!(text, ImportEffectDepends, n),
        OutageEffect::NotSimulated => say!(text, ImpactUnknown, n),
        OutageEffect::LeaderMoves => say!(text, ImpactLeaderMoves, n),
        OutageEffect::Unchanged => say!(text, ImpactUnchanged, n),
    }
}

/// A partition's state in the notation of `kafka-topics.sh`.
pub fn format_partition_state(report: &ImportReport, finding: &PartitionHealth) -> String {
    let list = |brokers: &[u32]| match brokers {
        [] => "none".to_owned(),
        _ => ids(brokers),
    };
    let partition = &finding.partition;
    let profile = &report.profiles[finding.profile];
    let elr = if partition.elr.is_empty() {
        String::new()
    } else {
        format!("  Elr: {}", list(&partition.elr))
    };

    format!(
        "Leader: {}  Replicas: {}  Isr: {}{elr}  min ISR: {}",
        list(partition.leader.as_slice()),
        list(&partition.replicas),
        list(&partition.isr),
        value_or_question_mark(profile, keys::MIN_ISR, profile.min_isr.to_string())
    )
}

/// Notes to show with a partition, such as "If broker 2 crashes, the partition goes offline." May
/// be empty.
pub fn remarks(text: &Text, report: &ImportReport, finding: &PartitionHealth) -> String {
    let in_sync = finding.partition.isr.len();
    let may_fail_now = report.profiles[finding.profile].is_unknown(keys::MIN_ISR)
        && finding.status > Status::BelowMinIsr
        && in_sync < finding.partition.replicas.len();
    let threat = finding.weakest.map(|(broker, effect)| match effect {
        OutageEffect::LosesCommitted => say!(text, ThreatLoss, broker),
        OutageEffect::Offline => say!(text, ThreatOffline, broker),
        _ => say!(text, ThreatBelow, broker),
    });
    let internal = match finding.partition.topic.as_str() {
        _ if finding.status == Status::Healthy => None,
        keys::OFFSETS_TOPIC => Some(say!(text, ImportOffsetsTopic)),
        keys::TRANSACTIONS_TOPIC => Some(say!(text, ImportTransactionsTopic)),
        keys::SHARE_TOPIC => Some(say!(text, ImportShareTopic)),
        _ => None,
    };
    let now = match finding.status {
        _ if finding.is_presumed() => None,
        Status::Offline => Some(say!(text, HealthOfflineHelp)),
        Status::BelowMinIsr => Some(say!(text, ImportRejectsNow)),
        _ => None,
    };

    let remarks = [
        now,
        may_fail_now.then(|| say!(text, ImportMayFailNow, n = in_sync)),
        threat,
        internal,
        finding.is_example().then(|| say!(text, ImportStandIn)),
        finding
            .partition
            .from_log
            .then(|| say!(text, ImportFromLog)),
        finding
            .partition
            .reassigning
            .then(|| say!(text, ImportReassigning)),
    ];
    text.sentences(remarks.into_iter().flatten())
}

/// The settings that distinguish a profile.
pub fn describe_profile(text: &Text, profile: &Profile) -> String {
    let settings = [
        (keys::REPLICATION_FACTOR, profile.replicas.to_string()),
        (keys::ACKS, profile.query.value(keys::ACKS)),
        (keys::MIN_ISR, profile.lowest_min_isr.to_string()),
        (keys::UNCLEAN, profile.query.value(keys::UNCLEAN)),
    ];
    settings
        .map(|(name, value)| {
            kafka_names::setting(text, name, &value_or_question_mark(profile, name, value))
        })
        .join(", ")
}

/// The first few names, and how many more there are.
pub fn some_names(text: &Text, mut names: impl ExactSizeIterator<Item = String>) -> String {
    let first = names.by_ref().take(3).collect::<Vec<_>>().join(", ");
    match names.len() {
        0 => first,
        n => say!(text, ImportAndMore, names = first, n),
    }
}

pub fn describe_recognized_formats(text: &Text, report: &ImportReport) -> String {
    let name = |format: &Format| match format {
        Format::Describe => "kafka-topics.sh --describe".to_owned(),
        Format::Kcat => "kcat -L".to_owned(),
        Format::Configs => "kafka-configs.sh --describe".to_owned(),
        Format::LoggedConfig => say!(text, ImportLoggedConfig),
        Format::Properties => "key=value".to_owned(),
        Format::Yaml => "YAML".to_owned(),
        Format::Terraform => "Terraform".to_owned(),
        Format::Checkpoint => "leader-epoch-checkpoint".to_owned(),
        Format::Nodes => say!(text, ImportNodeList),
        Format::IsrLog => say!(text, ImportIsrLog),
    };

    let names: Vec<_> = report.formats.iter().map(name).collect();
    say!(text, ImportRecognized, names = names.join(", "))
}

/// The entries of the checkpoint file, newest first.
pub fn describe_epochs(text: &Text, report: &ImportReport) -> Option<String> {
    let (at, epochs) = report.epochs.as_ref()?;
    let entries = some_names(
        text,
        epochs
            .iter()
            .rev()
            .map(|(epoch, offset)| format!("{epoch}@{offset}")),
    );
    Some(say!(
        text,
        ImportEpochs,
        place = format_location(text, report, *at),
        names = entries
    ))
}

pub fn describe_origin(text: &Text, report: &ImportReport, name: &str, origin: Origin) -> String {
    match origin {
        Origin::Read(at) => format_location(text, report, at),
        Origin::Inferred(at) => say!(
            text,
            ImportInferred,
            place = format_location(text, report, at)
        ),
        Origin::Default if name == keys::VERSION => say!(text, ImportNewest),
        Origin::Default => say!(text, ImportDefault),
        Origin::SoftwareDefault(at) => say!(
            text,
            ImportSoftwareDefault,
            place = format_location(text, report, at)
        ),
        Origin::Typical => say!(text, ImportTypical),
        Origin::Unknown => say!(text, ImportNotShown),
        Origin::Edited => say!(text, ImportEdited),
    }
}

/// Explains why a profile has no data-loss checks: its replication factor is unknown, or it cannot
/// be simulated.
pub fn why_unchecked(text: &Text, profile: &Profile) -> String {
    if profile.is_unknown(keys::REPLICATION_FACTOR) {
        answer::describe_unknown_setting(text, keys::REPLICATION_FACTOR)
    } else {
        let (_name, meaning) = status(text, Status::NotSimulated);
        meaning
    }
}

fn value_or_question_mark(profile: &Profile, name: &str, value: String) -> String {
    if profile.is_unknown(name) {
        "?".to_owned()
    } else {
        value
    }
}
