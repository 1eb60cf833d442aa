//! Translated messages about the KRaft controller quorum and ZooKeeper.

use highwater_core::kafka::ids::BrokerId;
use highwater_i18n::{Text, say};

use super::answer::describe_unknown_setting;
use crate::answer::{Assessment, QuorumTrigger, Reason};
use crate::keys::{CONTROLLER, SEPARATE_VOTERS, VOTERS};
use crate::problem::Problem;
use crate::quorum::{Majority, Quorum};
use crate::report::ImportReport;

pub(super) fn to_broker_ids(ids: &[u32]) -> Vec<BrokerId> {
    ids.iter().copied().map(BrokerId).collect()
}

/// Names the voters that are or may be down, in sentences such as "Voter 2 is down."
fn absent_voter_sentences(text: &Text, quorum: &Quorum) -> impl Iterator<Item = String> {
    let non_empty = |ids: &[u32]| (!ids.is_empty()).then(|| to_broker_ids(ids));
    let mut lagging = quorum.behind.clone();
    lagging.retain(|id| !quorum.without_lag.contains(id));
    let sentences = [
        non_empty(&quorum.down).map(|ids| say!(text, ImportVotersDown, brokers = ids)),
        non_empty(&lagging).map(|ids| say!(text, ImportVotersBehind, brokers = ids)),
        non_empty(&quorum.without_lag).map(|ids| say!(text, ImportVotersMayBeDown, brokers = ids)),
        non_empty(&quorum.suspects)
            .filter(|ids| ids.len() > 1)
            .map(|ids| say!(text, ImportVotersSuspect, brokers = ids)),
    ];
    sentences.into_iter().flatten()
}

/// Explains a [`Reason::Quorum`], such as "Voter 2 is down. The stop may leave the controller
/// quorum without a majority."
pub(super) fn describe_majority(
    text: &Text,
    quorum: &Quorum,
    trigger: QuorumTrigger,
    majority: Majority,
) -> String {
    let effect = match (trigger, majority) {
        (_, Majority::Uncounted | Majority::Kept) => return describe_unknown_setting(text, VOTERS),
        (QuorumTrigger::Now, Majority::Lost) => say!(text, ImportQuorumDown),
        (QuorumTrigger::Now, Majority::InDoubt) => say!(text, ImportQuorumMayBeDown),
        (QuorumTrigger::Stop, Majority::Lost) => {
            say!(
                text,
                ImportQuorumLost,
                brokers = to_broker_ids(&quorum.voters)
            )
        }
        (QuorumTrigger::Stop, Majority::InDoubt) => say!(text, ImportQuorumMayBeLost),
        (QuorumTrigger::Failure, Majority::Lost) => say!(text, ImportQuorumNoSpare),
        (QuorumTrigger::Failure, Majority::InDoubt) => say!(text, ImportQuorumMayHaveNoSpare),
    };
    text.sentences(absent_voter_sentences(text, quorum).chain([effect]))
}

pub(super) fn describe_unnamed_lag(text: &Text, quorum: &Quorum) -> String {
    text.sentences(absent_voter_sentences(text, quorum).chain([say!(text, ImportUnnamedLag)]))
}

pub(super) fn advice_for_quorum(text: &Text, quorum: &Quorum) -> String {
    let absent = [&quorum.down[..], &quorum.behind].concat();
    if !absent.is_empty() {
        say!(
            text,
            ImportNextVoterCatchUp,
            brokers = to_broker_ids(&absent)
        )
    } else if !quorum.suspects.is_empty() {
        say!(text, ImportNextReplication)
    } else {
        say!(text, ImportNextMajority)
    }
}

/// The effect of one broker's outage on the quorum. `None` if the majority is kept.
pub fn describe_majority_without_broker(text: &Text, majority: Majority) -> Option<String> {
    match majority {
        Majority::Lost => Some(say!(text, ImpactNoMajority)),
        Majority::InDoubt => Some(say!(text, ImpactMajorityInDoubt)),
        Majority::Uncounted => Some(say!(text, ImpactMajorityUnchecked)),
        Majority::Kept => None,
    }
}

/// Says what the input shows about the quorum's voters or ZooKeeper's nodes. Does not repeat the
/// down or lagging voters if a reason in `assessment` already names them.
pub fn describe_quorum(text: &Text, report: &ImportReport, assessment: &Assessment) -> String {
    let quorum = &report.cluster.quorum;
    let row = |name| report.settings.iter().find(|row| row.name == name);
    let brokers = to_broker_ids(&quorum.voters);
    let has_warning_with_voter_count = report.problems.iter().any(|(_, problem)| {
        matches!(
            problem,
            Problem::FragileQuorum(_) | Problem::FragileEnsemble(_)
        )
    });

    let voters = match row(VOTERS) {
        None if has_warning_with_voter_count => return String::new(),
        None if let Some(n) = report.cluster.zookeeper_nodes => {
            return say!(text, ImportZooKeeperCounted, n);
        }
        None if row(CONTROLLER).and_then(|row| row.known_value()) == Some("zookeeper") => {
            return say!(text, ImportZooKeeperUnchecked);
        }
        None => {
            return match quorum.controller_count {
                Some(n) => say!(text, ImportControllersCounted, n),
                None => say!(text, ImportQuorumUnchecked),
            };
        }
        Some(row) if row.value == SEPARATE_VOTERS => return say!(text, ImportVotersSeparate),
        Some(row) if row.is_assumed() => say!(text, ImportVotersAssumed, brokers),
        Some(_) => say!(text, ImportVoters, brokers),
    };

    let are_named = assessment
        .reasons
        .iter()
        .any(|reason| matches!(reason, Reason::Quorum(..) | Reason::UnnamedLag));
    let mut sentences = vec![voters];
    if !are_named {
        sentences.extend(absent_voter_sentences(text, quorum));
    }
    if !quorum.shows_lag {
        sentences.push(say!(text, ImportVotersLagUnseen));
    }
    text.sentences(sentences)
}
