//! A report in words, for the page and the command line.

use highwater_core::scenario::names::MAX_REPLICAS;
use highwater_i18n::mistake::expected;
use highwater_i18n::{Text, say};

use crate::config::Origin;
use crate::keys;
use crate::reading::{Format, Location, Problem};
use crate::report::{Effect, Finding, Profile, Report, Status};
use crate::source::{ImportError, MAX_BYTES};

/// Why nothing could be imported.
pub fn error(text: &Text, error: &ImportError) -> String {
    match error {
        ImportError::TooLarge => say!(text, ImportTooLarge, max = MAX_BYTES / 1_000_000),
        ImportError::Unrecognized => {
            text.sentences([say!(text, ImportUnrecognized), say!(text, ImportFormats)])
        }
        ImportError::Invalid(source, at, invalid) => format!(
            "{}: {}",
            line(text, source, at.line),
            problem(text, invalid)
        ),
    }
}

/// The most important finding, in one sentence.
pub fn headline(text: &Text, report: &Report) -> String {
    let statuses = || {
        report
            .findings
            .iter()
            .filter(|finding| finding.at.is_some())
            .map(|finding| finding.status)
    };
    let Some(worst) = statuses().min() else {
        return say!(text, ImportOnlySettings);
    };
    let (n, total) = (
        statuses().filter(|status| *status == worst).count(),
        statuses().count(),
    );
    match worst {
        Status::Offline => say!(text, ImportHeadOffline, n = n, total = total),
        Status::BelowMinIsr => say!(text, ImportHeadBelow, n = n, total = total),
        Status::OneFailureAway => say!(text, ImportHeadAway, n = n, total = total),
        Status::NotSimulated => say!(text, ImportHeadUnknown, n = n, total = total),
        Status::UnderReplicated | Status::Healthy => say!(text, ImportHeadHealthy),
    }
}

/// The name of a status, and what it means.
pub fn status(text: &Text, status: Status) -> (String, String) {
    match status {
        Status::Offline => (say!(text, HealthOffline), say!(text, HealthOfflineHelp)),
        Status::BelowMinIsr => (say!(text, HealthBelow), say!(text, HealthBelowHelp)),
        Status::OneFailureAway => (say!(text, HealthAway), say!(text, HealthAwayHelp)),
        Status::NotSimulated => (
            say!(text, HealthUnknown),
            say!(text, HealthUnknownHelp, max = MAX_REPLICAS),
        ),
        Status::UnderReplicated => (say!(text, HealthLagging), say!(text, HealthLaggingHelp)),
        Status::Healthy => (say!(text, HealthGood), say!(text, HealthGoodHelp)),
    }
}

/// The effect of an outage on `n` partitions.
pub fn effect(text: &Text, effect: Effect, n: usize) -> String {
    match effect {
        Effect::LosesCommitted => say!(text, ImpactLosesCommitted, n = n),
        Effect::Offline => say!(text, ImpactOffline, n = n),
        Effect::BelowMinIsr => say!(text, ImpactBelow, n = n),
        Effect::LosesLatest => say!(text, ImpactLosesLatest, n = n),
        Effect::NotSimulated => say!(text, ImpactUnknown, n = n),
        Effect::LeaderMoves => say!(text, ImpactLeaderMoves, n = n),
        Effect::Unchanged => say!(text, ImpactUnchanged, n = n),
    }
}

/// A partition's state in the notation of `kafka-topics.sh`.
pub fn state(report: &Report, finding: &Finding) -> String {
    let list = |ids: &[u32]| match ids {
        [] => "none".to_owned(),
        ids => Vec::from_iter(ids.iter().map(u32::to_string)).join(","),
    };
    let partition = &finding.partition;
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
        report.profiles[finding.profile].min_isr
    )
}

/// What threatens a partition, and what was assumed about it. May be empty.
pub fn remarks(text: &Text, finding: &Finding) -> String {
    let threat = finding.weakest.map(|(broker, effect)| match effect {
        Effect::LosesCommitted => say!(text, ThreatLoss, broker = broker),
        Effect::Offline => say!(text, ThreatOffline, broker = broker),
        _ => say!(text, ThreatBelow, broker = broker),
    });
    let remarks = [
        threat,
        finding.at.is_none().then(|| say!(text, ImportStandIn)),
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
pub fn profile(profile: &Profile) -> String {
    let settings = ["acks", keys::MIN_ISR, keys::UNCLEAN]
        .map(|name| format!("{name}={}", profile.query.value(name)));
    format!(
        "replication.factor={}, {}",
        profile.replicas,
        settings.join(", ")
    )
}

/// The first few names, and how many more there are.
pub fn some_names(text: &Text, mut names: impl ExactSizeIterator<Item = String>) -> String {
    let first = Vec::from_iter(names.by_ref().take(3)).join(", ");
    match names.len() {
        0 => first,
        n => say!(text, ImportAndMore, names = first, n = n),
    }
}

/// The formats that were recognized.
pub fn formats(text: &Text, report: &Report) -> String {
    let name = |format: &Format| match format {
        Format::Describe => "kafka-topics.sh --describe".to_owned(),
        Format::Kcat => "kcat -L".to_owned(),
        Format::Configs => "kafka-configs.sh --describe".to_owned(),
        Format::LoggedConfig => say!(text, ImportLoggedConfig),
        Format::Properties => "key=value".to_owned(),
        Format::Yaml => "YAML".to_owned(),
        Format::Checkpoint => "leader-epoch-checkpoint".to_owned(),
        Format::IsrLog => say!(text, ImportIsrLog),
    };
    say!(
        text,
        ImportRecognized,
        names = Vec::from_iter(report.formats.iter().map(name)).join(", ")
    )
}

/// The entries of the checkpoint file, newest first.
pub fn epochs(text: &Text, report: &Report) -> Option<String> {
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
        place = location(text, report, *at),
        names = entries
    ))
}

/// Where a value comes from.
pub fn origin(text: &Text, report: &Report, name: &str, origin: Origin) -> String {
    match origin {
        Origin::Read(at) => location(text, report, at),
        Origin::Inferred(at) => say!(text, ImportInferred, place = location(text, report, at)),
        Origin::Default if name == keys::VERSION => say!(text, ImportNewest),
        Origin::Default => say!(text, ImportDefault),
        Origin::Edited => say!(text, ImportEdited),
    }
}

/// A line number, with the name of its source if there are several.
pub fn location(text: &Text, report: &Report, at: Location) -> String {
    let source = report
        .sources
        .get(at.source)
        .filter(|_| report.sources.len() > 1);
    line(text, source.map_or("", String::as_str), at.line)
}

fn line(text: &Text, source: &str, number: usize) -> String {
    let line = say!(text, ImportLine, n = number);
    if source.is_empty() {
        line
    } else {
        format!("{source}, {line}")
    }
}

/// What is wrong with a line.
pub fn problem(text: &Text, problem: &Problem) -> String {
    match problem {
        Problem::InvalidSetting(name, found) => {
            let wanted = keys::validate(name, found)
                .err()
                .map(|error| expected(text, &error.expected));
            say!(
                text,
                CheckerInvalid,
                name = *name,
                found = *found,
                expected = wanted.unwrap_or_default()
            )
        }
        Problem::Conflict(name) => say!(text, ImportConflict, name = *name),
        Problem::IdempotenceNeedsAcksAll => say!(text, ImportIdempotenceNeedsAcksAll),
        Problem::InvalidField(name) => say!(text, ImportInvalidField, name = *name),
        Problem::Inconsistent(name) => say!(text, ImportInconsistent, name = *name),
        Problem::MissingPartitions(name, n, total) => {
            say!(text, ImportMissing, name = *name, n = *n, total = *total)
        }
        Problem::InvalidYaml => say!(text, ImportInvalidYaml),
        Problem::InvalidCheckpoint => say!(text, ImportInvalidCheckpoint),
        Problem::UnusedCheckpoint => say!(text, ImportUnusedCheckpoint),
    }
}
