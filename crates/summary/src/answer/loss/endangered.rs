//! Finds the records whose fate the next election decides. They do not count as lost while no
//! broker leads.

use highwater_core::kafka::ids::{BrokerSet, EventId};

use super::holdings::Holdings;
use crate::Records;
use crate::cause::electable;
use crate::facts::{Facts, is_missing};
use crate::finding::{Finding, LossFinding};
use crate::index::ReplicaRole;

/// Reports the records that the producer takes for written, but that only a stale leader has when the
/// run ends, or that the winner of the last election or another candidate lacks.
pub fn endangered_records_findings(facts: Facts<'_>) -> Vec<Finding> {
    if facts.final_cluster().acting_leader().is_some() {
        return Vec::new();
    }
    let Some(written) = facts.records(&|it| {
        it.lost.is_none()
            && it.deleted.is_none()
            && !is_missing(it)
            && (it.acknowledged.is_some() || facts.is_unconfirmed(it))
    }) else {
        return Vec::new();
    };
    let holdings = Holdings::trace(&facts.run.events, &written);
    let end = EventId(facts.run.events.len() as u32);
    let select = |matches: &dyn Fn(BrokerSet) -> bool| {
        let records = written.iter().copied();
        let records: Records = records
            .filter(|it| matches(holdings.holders(*it, end)))
            .collect();
        (!records.is_empty()).then_some(records)
    };

    let status = facts.index.last();
    let mut leaders = status.leaders.iter();
    let stale = leaders.find(|id| status.role_of(*id) == ReplicaRole::StaleLeader);
    let is_only_on_stale = |holders: &BrokerSet| holders.iter().eq(stale);

    let mut findings = Vec::new();
    if let Some(broker) = stale
        && let Some(records) = select(&|holders| is_only_on_stale(&holders))
    {
        findings.push(LossFinding::OnlyOnStaleLeader { broker, records });
    }
    let last = facts.index.elections().next_back();
    if let Some(broker) = last.filter(|it| it.kind.is_unclean()).map(|it| it.winner)
        && let Some(records) = select(&|holders| {
            !holders.is_empty() && !holders.contains(broker) && !is_only_on_stale(&holders)
        })
    {
        findings.push(LossFinding::MissingOnLastLeader { broker, records });
    }
    if findings.is_empty() {
        let holders = |record| holdings.holders(record, end);
        findings.extend(missing_on_candidates(facts, &written, holders));
    }
    findings.into_iter().map(Finding::Loss).collect()
}

/// Tells the candidates apart, if some of them lack `written` records that another replica has.
fn missing_on_candidates(
    facts: Facts<'_>,
    written: &[u64],
    holders: impl Fn(u64) -> BrokerSet,
) -> Option<LossFinding> {
    let electable = electable(facts.final_cluster(), &facts.run.events);
    let replicas = &facts.index.last().partition.replicas;
    let mut keepers: BrokerSet = replicas.iter().copied().collect();
    let mut records = Records::new();

    for &record in written {
        let holders = holders(record);
        if !holders.is_empty() && !electable.minus(&holders).is_empty() {
            keepers = keepers.iter().filter(|id| holders.contains(*id)).collect();
            records.push(record);
        }
    }

    (!records.is_empty() && !keepers.is_empty()).then(|| LossFinding::MissingOnCandidates {
        candidates: electable.minus(&keepers),
        keepers,
        records,
    })
}
