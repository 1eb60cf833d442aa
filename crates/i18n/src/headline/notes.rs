//! Words the notes on a run: what is unfinished at its end, and what went as planned.

use highwater_core::sim::RejectedMarker;
use highwater_summary::NoteFinding;

use crate::arg::{assignment, broker_list};
use crate::impact::duration;
use crate::{Text, say};

/// Describes a reassignment, a transaction, the controller, a handover or the acks.
pub fn describe(text: &Text, finding: &NoteFinding) -> Vec<String> {
    let only = match finding {
        NoteFinding::AckedByAll => say!(text, AckedByAll),
        NoteFinding::AckedByLeader(record) => {
            say!(text, AckedByLeader, record = text.record_name(*record))
        }
        NoteFinding::AckedWithFewer {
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
        NoteFinding::ReassignmentStuck(brokers) if brokers.is_empty() => say!(text, StandingMove),
        NoteFinding::ReassignmentStuck(brokers) => {
            say!(text, StandingMoveWaits, brokers = broker_list(brokers))
        }
        NoteFinding::ControllerDown { quorum: true } => say!(text, StandingQuorum),
        NoteFinding::ControllerDown { .. } => say!(text, StandingController),
        NoteFinding::MarkerRejected(marker) if marker.is_pending => {
            let pending = say!(text, MarkerPending, n = marker.transaction);
            return vec![rejected_marker(text, marker), pending];
        }
        NoteFinding::MarkerRejected(marker) => rejected_marker(text, marker),
        &NoteFinding::TransactionOpen {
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
        NoteFinding::Reassigned(replicas) => {
            say!(text, MoveCompleted, replicas = assignment(text, replicas))
        }
        NoteFinding::ReassignmentCancelled(replicas) => {
            say!(text, MoveCancelled, replicas = assignment(text, replicas))
        }
        NoteFinding::NoOutage => say!(text, VerdictNoOutage),
        NoteFinding::Handovers { count, time } => {
            say!(text, CleanHandovers, n = count, time = duration(*time))
        }
        NoteFinding::Handover { broker, at, time } => say!(
            text,
            CleanHandover,
            at = duration(*at),
            broker,
            time = duration(*time)
        ),
        NoteFinding::AckedWithout { brokers, copies } => say!(
            text,
            AckedWithout,
            brokers = broker_list(brokers),
            n = copies
        ),
        NoteFinding::Latency { ack, hidden } => say!(
            text,
            LongestWaits,
            ack = duration(*ack),
            hidden = duration(*hidden)
        ),
        NoteFinding::ForcedOrder => say!(text, NoteManualSteps),
        NoteFinding::SendHint => say!(text, NothingWhy),
    };
    vec![only]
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
