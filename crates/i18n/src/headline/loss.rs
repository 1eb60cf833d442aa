//! Words which records may still be lost.

use highwater_summary::LossFinding;

use crate::arg::{broker_list, either_broker};
use crate::warnings::describe_start_gap;
use crate::{Text, say};

pub fn describe(text: &Text, finding: &LossFinding) -> String {
    match finding {
        LossFinding::MissingOnLastLeader { broker, records } => {
            say!(text, MissingOnLastLeader, broker, records)
        }
        LossFinding::MissingOnCandidates {
            candidates,
            keepers,
            records,
        } => say!(
            text,
            MissingOnCandidates,
            brokers = broker_list(keepers),
            records,
            others = either_broker(text, candidates)
        ),
        LossFinding::OnlyOnStaleLeader { broker, records } => {
            say!(text, OnlyOnStaleLeader, broker, records)
        }
        LossFinding::KeptAcknowledging { broker, records } => {
            say!(text, KeptAcknowledging, broker, records)
        }
        LossFinding::StartedWithout(gap) => describe_start_gap(text, gap),
    }
}
