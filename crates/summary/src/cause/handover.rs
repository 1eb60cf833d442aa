//! Attributes the wait for a planned handover's messages to that handover. Over slow links they add
//! up to a noticeable wait, although every broker that takes part is healthy.

use highwater_core::kafka::ids::Millis;

use super::WaitReason;
use crate::facts::Facts;
use crate::index::ElectionKind;
use crate::waits::WaitPeriod;

/// The round trips in which a record is rejected, sent again, replicated and read.
const ROUND_TRIPS: u64 = 5;

/// Gives each handover the `periods` of a wait in which a client only waited for its messages.
pub fn attribute_to_handovers(facts: Facts<'_>, mut periods: Vec<WaitPeriod>) -> Vec<WaitPeriod> {
    let round_trip = facts.settings().link_latency.0.saturating_mul(2);

    for election in facts.index.elections() {
        let (ElectionKind::Handover, Some(from)) = (election.kind, election.predecessor) else {
            continue;
        };
        let to = election.winner;

        // An idle producer meets the handover only with its next send.
        let is_misdirected = |period: &&WaitPeriod| {
            let latest = facts.index.elections().rfind(|it| it.at <= period.start);
            matches!(period.by, WaitReason::WrongLeader { broker, .. } if broker == from)
                && latest == Some(election)
        };
        let first_request = periods.iter().find(is_misdirected);
        let met = first_request.map_or(election.at, |period| period.start);
        let start = met.since(Millis(round_trip));
        let end = met.plus(Millis(round_trip.saturating_mul(ROUND_TRIPS)));

        for period in &mut periods {
            let is_near = start <= period.start && period.end_or_forever() <= end;
            if is_near && is_routine(facts, period) {
                period.by = WaitReason::Handover { from, to };
            }
        }
    }
    periods
}

fn is_routine(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    let status = facts.index.at(period.start);
    match &period.by {
        WaitReason::Followers { brokers, .. } => {
            brokers.iter().all(|id| status.fault_of(id).is_none())
        }
        WaitReason::WrongLeader { .. }
        | WaitReason::LateMetadata(_)
        | WaitReason::ConsumerAtStaleLeader(_)
        | WaitReason::Network
        | WaitReason::NextFetch => true,
        _ => false,
    }
}
