//! Warnings and errors in words.

use highwater_i18n::mistake::expected;
use highwater_i18n::{Text, kafka_names, say};

use super::location::line;
use crate::keys;
use crate::limit::InputLimit;
use crate::problem::{Problem, UncertainConfig, VolumeFault};
use crate::source::{ImportError, MAX_BYTES};

/// Explains why nothing could be imported.
pub fn error(text: &Text, error: &ImportError) -> String {
    match error {
        ImportError::TooLarge => say!(text, ImportTooLarge, max = MAX_BYTES / 1_000_000),
        ImportError::Exceeds(exceeded) => describe_limit(text, *exceeded),
        ImportError::Unrecognized => text.sentences([
            say!(text, ImportUnrecognized),
            say!(text, ImportRenderValues),
            say!(text, ImportFormats),
        ]),
        ImportError::Invalid(source, at, invalid) => {
            let mut sentences = vec![problem(text, invalid)];
            if *invalid == Problem::UncertainConfig(UncertainConfig::MskServerless) {
                sentences.push(say!(text, ImportNextDescribe));
            }
            let message = text.sentences(sentences);
            format!("{}: {message}", line(text, source, at.line))
        }
    }
}

fn describe_limit(text: &Text, limit: InputLimit) -> String {
    let max = limit.max();
    match limit {
        InputLimit::Lines => say!(text, ImportLimitLines, max),
        InputLimit::Partitions => say!(text, ImportLimitPartitions, max),
        InputLimit::Replicas => say!(text, ImportLimitReplicas, max),
        InputLimit::Brokers => say!(text, ImportLimitBrokers, max),
        InputLimit::Settings => say!(text, ImportLimitSettings, max),
        InputLimit::Profiles => say!(text, ImportLimitProfiles, max),
        InputLimit::Values => say!(text, ImportLimitValues, max),
        InputLimit::ItemLength => say!(text, ImportLimitItemLength, max),
    }
}

pub fn problem(text: &Text, problem: &Problem) -> String {
    let kafka_name = |name: &String| kafka_names::name(text, name);
    match problem {
        Problem::InvalidSetting(name, found) => {
            let wanted = keys::validate(name, found)
                .err()
                .map(|error| expected(text, &error.expected));
            say!(
                text,
                CheckerInvalid,
                name,
                found,
                expected = wanted.unwrap_or_default()
            )
        }
        Problem::Conflict(name) => say!(text, ImportConflict, name),
        Problem::IdempotenceNeedsAcksAll => say!(text, ImportIdempotenceNeedsAcksAll),
        Problem::InvalidField(name) => say!(text, ImportInvalidField, name),
        Problem::Inconsistent(name) => say!(text, ImportInconsistent, name),
        Problem::MissingPartitions(name, n, total) => say!(text, ImportMissing, name, n, total),
        Problem::InlineComment(name) => say!(text, ImportInlineComment, name),
        Problem::Unresolved(name) => say!(text, ImportUnresolved, name = kafka_name(name)),
        Problem::NotUnderstood(name) => say!(text, ImportNotUnderstood, name = kafka_name(name)),
        Problem::IgnoredKey(name) | Problem::IgnoredClientKey(name) => {
            say!(text, ImportIgnoredKey, name = kafka_name(name))
        }
        Problem::NeedsNewerStrimzi(name) => say!(text, ImportNeedsNewerStrimzi, name),
        Problem::TopicError(name) => say!(text, ImportTopicError, name),
        Problem::InComment(name) => say!(text, ImportInComment, name = kafka_name(name)),
        Problem::RepeatedPartition(name) => say!(text, ImportRepeatedPartition, name),
        Problem::UndescribedTopic(name) => say!(text, ImportUndescribedTopic, name),
        Problem::SingleReplica(name) => say!(text, ImportSingleReplica, name),
        Problem::OtherBrokersAssumed(factor) => {
            say!(text, ImportOtherBrokersAssumed, total = factor)
        }
        Problem::ProducerWithoutAcks => say!(text, ImportProducerWithoutAcks),
        Problem::NoQuorumLeader => say!(text, ImportNoQuorumLeader),
        Problem::InvalidTopicName => say!(text, ImportInvalidTopicName),
        Problem::ControllerOmits(name) => say!(text, ImportControllerOmits, name),
        Problem::UnreadPartition => say!(text, ImportUnreadPartition),
        Problem::MissingHeader => say!(text, ImportMissingHeader),
        Problem::Truncated => say!(text, ImportTruncated),
        Problem::CommandFailed => say!(text, ImportCommandFailed),
        Problem::NothingRead => say!(text, ImportNothingRead),
        Problem::Encoding => say!(text, ImportEncoding),
        Problem::InvalidSyntax => say!(text, ImportInvalidSyntax),
        Problem::EphemeralStorage => say!(text, ImportEphemeralStorage),
        Problem::EphemeralZooKeeper => say!(text, ImportEphemeralZooKeeper),
        Problem::ZooKeeperOutsideVolume(path) => {
            say!(text, ImportZooKeeperOutsideVolume, name = path)
        }
        Problem::StandaloneZooKeeper(name) => say!(text, ImportStandaloneZooKeeper, name),
        Problem::UnfitVolume(VolumeFault::Anonymous) => say!(text, ImportAnonymousVolume),
        Problem::UnfitVolume(VolumeFault::ReadOnly) => say!(text, ImportReadOnlyVolume),
        Problem::UnfitVolume(VolumeFault::TemporaryHostDirectory) => {
            say!(text, ImportTemporaryHostDirectory)
        }
        Problem::TooManyConfigs(max) => say!(text, ImportTooManyConfigs, max),
        Problem::IgnoredConfig { .. } => say!(text, ImportIgnoredConfig),
        Problem::NoDataVolume => say!(text, ImportNoDataVolume),
        Problem::UncheckedStorage => say!(text, ImportStorageUnchecked),
        Problem::ErasedVolume => say!(text, ImportErasedVolume),
        Problem::UnusedLogDirectory => say!(text, ImportUnusedLogDirectory),
        Problem::LogOutsideVolume => say!(text, ImportLogOutsideVolume),
        Problem::DefaultLogOutsideVolume(path, _) => {
            say!(text, ImportDefaultLogOutsideVolume, name = path)
        }
        Problem::HiddenMount(path) => say!(text, ImportHiddenMount, name = path),
        Problem::SharedLogDirectory => say!(text, ImportSharedLogDirectory),
        Problem::NoControlledShutdown => say!(text, ImportNoControlledShutdown),
        Problem::Disagreement(name, max) if name == keys::MIN_ISR => {
            say!(text, ImportSeveralMinIsrs, max)
        }
        Problem::Disagreement(name, value) => say!(text, ImportDisagreement, name, value),
        Problem::MissingTopics(n, total) => say!(text, ImportMissingTopics, n, total),
        Problem::TooFewBrokers(n, factor) => say!(text, ImportTooFewBrokers, n, total = factor),
        Problem::TooFewForInternal(name, n, factor) => {
            say!(text, ImportTooFewForInternal, name, n, total = factor)
        }
        Problem::MountedConfig => say!(text, ImportMountedConfig),
        Problem::UncertainConfig(kind) => uncertain_config_message(text, *kind),
        Problem::FragileQuorum(n) => say!(text, ImportFragileQuorum, n),
        Problem::FragileEnsemble(n) => say!(text, ImportFragileEnsemble, n),
        Problem::InvalidCheckpoint => say!(text, ImportInvalidCheckpoint),
        Problem::UnusedCheckpoint => say!(text, ImportUnusedCheckpoint),
    }
}

fn uncertain_config_message(text: &Text, kind: UncertainConfig) -> String {
    match kind {
        UncertainConfig::WrongType => say!(text, ImportFormWrongType),
        UncertainConfig::CompetingKeys => say!(text, ImportFormCompeting),
        UncertainConfig::NewerKey => say!(text, ImportFormNewerKey),
        UncertainConfig::NotReady => say!(text, ImportFormNotReady),
        UncertainConfig::Unattached => say!(text, ImportFormUnattached),
        UncertainConfig::UnseenConfiguration => say!(text, ImportFormUnseen),
        UncertainConfig::MskServerless => say!(text, ImportFormMskServerless),
        UncertainConfig::NoInitialControllers => say!(text, ImportFormNoInitialControllers),
        UncertainConfig::OwnQuorum => say!(text, ImportFormOwnQuorum),
        UncertainConfig::UnmergedService => say!(text, ImportFormUnmerged),
        UncertainConfig::OptionalService => say!(text, ImportFormOptional),
        UncertainConfig::UndecidedConfigFile => say!(text, ImportFormUndecidedConfig),
        UncertainConfig::UndecidedEnsemble => say!(text, ImportFormUndecidedEnsemble),
        UncertainConfig::MissingHosts => say!(text, ImportFormMissingHosts),
        UncertainConfig::MissingNodePool => say!(text, ImportFormNoNodePool),
        UncertainConfig::MissingControllerPool => say!(text, ImportFormNoControllerPool),
        UncertainConfig::UnresolvedNodes => say!(text, ImportFormUnresolvedNodes),
        UncertainConfig::ConflictingNodeId => say!(text, ImportFormNodeId),
    }
}
