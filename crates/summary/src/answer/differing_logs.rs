//! Explains why a run ends with an ISR member whose records differ from the leader's.

use highwater_core::kafka::event::{EventKind, Stop};
use highwater_core::kafka::release::Release;
use highwater_core::kafka::rules::{Rules, Truncation};
use highwater_core::sim;

use crate::facts::Facts;
use crate::finding::RecordFinding;
use crate::logs::LogDifference;

/// A rerun may have this many events more than twice those of the run.
const SPARE_EVENTS: u32 = 10_000;

/// Says who differs from whom and, if that is known, why.
pub(super) fn explain(facts: Facts<'_>, difference: &LogDifference) -> Vec<RecordFinding> {
    let why = old_truncation_rule(facts, difference)
        .or_else(|| typed_difference(facts, difference))
        .or_else(|| power_loss(facts, difference));
    let who = RecordFinding::HasOtherRecords {
        brokers: difference.brokers.clone(),
        leader: difference.leader,
    };
    [who].into_iter().chain(why).collect()
}

/// Blames the release's way of truncating, if a newer way would have left equal logs. The finding
/// names the flaw that the first such way removed.
///
/// A run on 0.10 whose logs differ on 0.11 too, but not on 2.0, gets the flaw that KIP-279 removed.
fn old_truncation_rule(facts: Facts<'_>, difference: &LogDifference) -> Option<RecordFinding> {
    let truncation = |release: &Release| Rules::of_release(*release).truncation;
    let own = facts.settings().rules.truncation;

    // The first release of each newer way, oldest first.
    let mut newer: Vec<Release> = Release::all().filter(|it| truncation(it) > own).collect();
    newer.dedup_by_key(|it| truncation(it));

    let first_fixed = newer
        .into_iter()
        .find(|release| ends_with_equal_logs(facts, *release, difference))?;
    match truncation(&first_fixed) {
        // The oldest way is newer than none.
        Truncation::HighWatermark => None,
        Truncation::LeaderEpoch => Some(RecordFinding::UncomparedEpochs),
        Truncation::LeaderEpochAndOffset => Some(RecordFinding::KeptUnknownEpoch),
        Truncation::InFetch => Some(RecordFinding::UncheckedFetches),
    }
}

fn ends_with_equal_logs(facts: Facts<'_>, release: Release, difference: &LogDifference) -> bool {
    // The release's other defaults, such as unclean election being off, must get no credit.
    let mut scenario = facts.run.scenario.clone();
    scenario.settings = scenario.settings.with_release(release);

    let events = u32::try_from(facts.run.events.len()).unwrap_or(u32::MAX);
    let limit = events.saturating_mul(2).saturating_add(SPARE_EVENTS);
    let rerun = sim::run_watched(&scenario, limit, &mut |_, _| {});
    let cluster = rerun.last().cluster();
    let mut replicas = cluster.controller.partition.isr.union(&difference.brokers);
    replicas.insert(difference.leader);

    !rerun.cut_off
        && cluster.acting_leader().is_some()
        && LogDifference::among(cluster, &replicas).is_none()
}

/// Blames the start section, if each side still has what it gave them at the first such offset.
fn typed_difference(facts: Facts<'_>, difference: &LogDifference) -> Option<RecordFinding> {
    let start = facts.run.scenario.start.as_ref()?;
    let offset = difference.offsets.first()?.start;
    let typed_epoch = |id| {
        let replica = start.replicas.iter().find(|it| it.broker == id)?;
        let mut batches = replica.batches();
        let typed = batches.find(|it| (it.base..it.end()).contains(&offset))?;
        let last = facts.final_cluster().broker(id)?.log.batch_at(offset)?;
        ((last.epoch, last.payload) == (typed.epoch, typed.payload)).then_some(typed.epoch)
    };

    let of_leader = typed_epoch(difference.leader)?;
    let mut others = difference.brokers.iter().filter_map(typed_epoch);
    others
        .any(|epoch| epoch != of_leader)
        .then_some(RecordFinding::DifferedAtStart)
}

/// Blames the last power failure that cut one of the logs back to where they differ.
fn power_loss(facts: Facts<'_>, difference: &LogDifference) -> Option<RecordFinding> {
    let offset = difference.offsets.first()?.start;
    let mut events = facts.run.events.iter().rev();
    events.find_map(|event| match event.kind {
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(_),
            leo,
            ..
        } if leo == offset
            && (broker == difference.leader || difference.brokers.contains(broker)) =>
        {
            Some(RecordFinding::CutByPowerLoss { broker, leo })
        }
        _ => None,
    })
}
