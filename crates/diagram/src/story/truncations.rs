//! Words the truncations of a scene, each with the number that decided it.
//!
//! Each truncation that shaped a log gets a phrase, and brokers that truncate alike share one. For
//! example, a restarted broker 2 cuts its log to 8 and, after asking again, to 5, where broker 3
//! cuts its own. The row then says "brokers 2 and 3 truncate to 5, where epoch 6 ends".

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind, Incident, TruncationReason};
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::sim::Run;
use highwater_i18n::arg::broker_list;
use highwater_i18n::{Text, say};

use super::context::SceneContext;
use crate::checkpoint::has_older_hw;
use crate::marks::logs_have_epochs;

/// Where and why a log was truncated.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Cut {
    offset: Offset,
    reason: TruncationReason,
    /// Whether the log was cut to a HW that a restart has set back.
    is_older_hw: bool,
}

/// Returns the phrases for the truncations among `events`, in order of time.
pub fn describe_truncations(text: &Text, run: &Run, events: &[Event]) -> Vec<String> {
    let mut cuts = deciding_cuts(run, events);
    let mut phrases = Vec::new();
    while let Some(&(_, cut)) = cuts.first() {
        let alike = cuts.extract_if(.., |(_, other)| *other == cut);
        let brokers = broker_list(&alike.map(|(broker, _)| broker).collect());
        phrases.push(describe(text, brokers, cut));
    }
    phrases
}

/// The truncations that need words. A cut at an epoch's end does not if the broker cuts again,
/// because it was only a round in the search for where the logs diverge. Nor does the deletion of a
/// wiped disk, which the row's title tells.
fn deciding_cuts(run: &Run, events: &[Event]) -> Vec<(BrokerId, Cut)> {
    let is_wiped = |broker| {
        let what = Incident::DiskWiped;
        events
            .iter()
            .any(|event| event.kind == EventKind::Incident { broker, what })
    };

    let mut cuts: Vec<(BrokerId, Cut)> = Vec::new();
    for event in events {
        let EventKind::Truncated {
            broker, to, reason, ..
        } = event.kind
        else {
            continue;
        };

        cuts.retain(|(other, earlier)| *other != broker || !is_at_epoch_end(earlier.reason));
        if reason != TruncationReason::Deleted || !is_wiped(broker) {
            let cut = Cut {
                offset: to,
                reason,
                is_older_hw: reason == TruncationReason::Hw && has_older_hw(run, broker, event.id),
            };
            cuts.push((broker, cut));
        }
    }
    cuts
}

fn is_at_epoch_end(reason: TruncationReason) -> bool {
    use TruncationReason::*;
    matches!(reason, EpochEnd(_) | LeaderEpochEnd(_) | OwnEpochEnd(_))
}

fn describe(text: &Text, brokers: Vec<BrokerId>, cut: Cut) -> String {
    use TruncationReason::*;
    let offset = cut.offset;
    match cut.reason {
        Hw if cut.is_older_hw => say!(text, SceneTruncatesToOlderHw, brokers, offset),
        Hw => say!(text, SceneTruncatesToHw, brokers, offset),
        EpochEnd(epoch) => say!(text, SceneTruncatesToEpoch, brokers, offset, epoch),
        LeaderEpochEnd(epoch) => say!(text, SceneTruncatesToLeaderEpoch, brokers, offset, epoch),
        OwnEpochEnd(epoch) => say!(text, SceneTruncatesToOwnEpoch, brokers, offset, epoch),
        LeaderLogEnd => say!(text, SceneTruncatesToLeaderEnd, brokers, offset),
        LeaderLogStart => say!(text, SceneStartsAgain, brokers, offset),
        Deleted => say!(text, SceneDeletesReplica, brokers),
    }
}

/// In a comparison across KIP-101, names the truncations that do not happen, because nothing else in
/// this run's row shows the difference. If broker 2 cuts offset 1 on Kafka 0.10, its row for 0.11
/// says "broker 2 keeps offset 1: it truncates by leader epoch, not to its HW".
pub fn describe_kept_records(context: &SceneContext<'_>, cluster: &Cluster) -> Vec<String> {
    let Some((other, scene)) = context.compared else {
        return Vec::new();
    };
    if logs_have_epochs(&other.scenario.settings) || !logs_have_epochs(&cluster.settings) {
        return Vec::new();
    }

    let events = &other.events[scene.events.start as usize..scene.events.end as usize];
    let kept = events.iter().filter_map(|event| {
        let EventKind::Truncated {
            broker,
            from,
            to,
            reason: TruncationReason::Hw,
            ..
        } = event.kind
        else {
            return None;
        };
        let truncates = context
            .events()
            .iter()
            .any(|it| matches!(it.kind, EventKind::Truncated { broker: id, .. } if id == broker));
        let own = cluster.broker(broker)?;

        let keeps =
            to < from && !truncates && own.is_up() && own.leader().is_none() && from <= own.leo();
        keeps.then(|| say!(context.text, SceneKeeps, broker, offsets = to..from))
    });
    kept.collect()
}
