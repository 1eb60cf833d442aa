//! Words the notes on a run: what is unfinished at its end, and what went as planned.

use highwater_core::sim::RejectedMarker;
use highwater_summary::Finding;

use crate::arg::{assignment, broker_list};
use crate::impact::duration;
use crate::{Text, say};

/// Describes a reassignment, a transaction, the controller, a handover or the acks.
pub fn describe(text: &Text, finding: &Finding) -> String {
    match finding {
        Finding::AckedByAll => say!(text, AckedByAll),
        Finding::AckedWithFewer {
            record,
            copies,
            min,
        } => say!(
            text,
            AckedWithFewer,
            record = text.record_name(*record),
            n = copies,
            min
        ),
        Finding::ReassignmentStuck(brokers) if brokers.is_empty() => say!(text, StandingMove),
        Finding::ReassignmentStuck(brokers) => {
            say!(text, StandingMoveWaits, brokers = broker_list(brokers))
        }
        Finding::ControllerDown { quorum: true } => say!(text, StandingQuorum),
        Finding::ControllerDown { .. } => say!(text, StandingController),
        Finding::MarkerRejected(marker) if marker.is_pending => say!(
            text,
            Sentences,
            a = rejected_marker(text, marker),
            b = say!(text, MarkerPending, n = marker.transaction)
        ),
        Finding::MarkerRejected(marker) => rejected_marker(text, marker),
        &Finding::TransactionOpen {
            number,
            offset,
            expires,
        } => say!(
            text,
            StandingTransaction,
            n = number,
            lso = offset,
            at = duration(expires)
        ),
        Finding::Reassigned(replicas) => {
            say!(text, MoveCompleted, replicas = assignment(text, replicas))
        }
        Finding::ReassignmentCancelled(replicas) => {
            say!(text, MoveCancelled, replicas = assignment(text, replicas))
        }
        Finding::NoOutage => say!(text, VerdictNoOutage),
        Finding::Handovers { count, time } => {
            say!(text, CleanHandovers, n = count, time = duration(*time))
        }
        Finding::Handover { broker, at, time } => say!(
            text,
            CleanHandover,
            at = duration(*at),
            broker,
            time = duration(*time)
        ),
        Finding::AckedWithout { brokers, copies } => say!(
            text,
            AckedWithout,
            brokers = broker_list(brokers),
            n = copies
        ),
        Finding::Latency { ack, hidden } => say!(
            text,
            LongestWaits,
            ack = duration(*ack),
            hidden = duration(*hidden)
        ),
        Finding::SendHint => say!(text, NothingWhy),
        _ => unreachable!("`sentence` passes only this subject's findings"),
    }
}

pub(crate) fn rejected_marker(text: &Text, rejected: &RejectedMarker) -> String {
    say!(
        text,
        MarkerRejected,
        at = duration(rejected.at),
        broker = rejected.broker,
        marker = if rejected.commit { "COMMIT" } else { "ABORT" },
        n = rejected.transaction,
        min = rejected.min_isr
    )
}
