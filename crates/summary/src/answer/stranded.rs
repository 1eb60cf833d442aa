//! Finds records whose loss is only postponed. A crashed member of the ELR leaves it when it
//! restarts, so records that only such a member holds go with the next election.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::{BrokerSet, EventId};
use highwater_core::sim::{RecordVerdict, Run, Verdict, initial_records};

use super::data::records_still_in;
use crate::cause::electable;

/// Whether the leaderless `cluster`, as it is before `next_event`, has promised records that count
/// as kept although no broker that can win the next election holds them.
pub fn has_stranded_records(
    run: &Run,
    verdict: &Verdict,
    cluster: &Cluster,
    next_event: EventId,
) -> bool {
    let partition = &cluster.controller.partition;
    if partition.leader.is_some() || partition.elr.is_empty() {
        return false;
    }

    let is_promised = |record: &&RecordVerdict| {
        let mut promises = record.acknowledged.iter().chain(&record.visible);
        let is_unconfirmed = matches!(record.last_outcome, Some((Outcome::NoAnswerExpected, _)));
        record.deleted.is_none() && (is_unconfirmed || promises.any(|it| it.event < next_event))
    };
    let promised = verdict.records.iter().filter(is_promised);
    let promised: Vec<u64> = promised.map(|it| it.record).collect();

    let missing_on = |ids: &BrokerSet| {
        let brokers: Vec<&Broker> = ids.iter().filter_map(|id| cluster.broker(id)).collect();
        let mut missing = promised.clone();
        for broker in &brokers {
            let held = records_still_in(&broker.log, &missing);
            missing.retain(|record| !held.contains(record));
        }
        let start = run.scenario.start.as_ref();
        (missing, start.map(|it| initial_records::lost(it, &brokers)))
    };

    let winners = electable(cluster, &run.events[..next_event.0 as usize]);
    let last_known = partition.last_known_elr.iter().copied().collect();
    let listed = winners.union(&partition.candidates()).union(&last_known);
    missing_on(&winners) != missing_on(&listed)
}
