//! Checks that an answer leaves no loss without a cause.

use highwater_summary::answer::Data;
use highwater_summary::{Answer, Finding, LossFinding};

/// Fails unless the cause line opens with a cause of the loss, and the full verdict has a cause for
/// each lost record.
pub fn check_explained(answer: &Answer) -> Result<(), String> {
    let Data::Lost { records, .. } = &answer.data else {
        return Ok(());
    };
    if answer
        .reasons
        .first()
        .and_then(|first| explained_by(first, records))
        .is_none()
    {
        return Err("the cause line does not explain the loss".to_owned());
    }

    let explained: Vec<&[u64]> = answer
        .full
        .details
        .iter()
        .filter_map(|finding| explained_by(finding, records))
        .collect();
    match records
        .iter()
        .find(|record| !explained.iter().any(|group| group.contains(record)))
    {
        Some(record) => Err(format!("the loss of m{record} has no cause")),
        None => Ok(()),
    }
}

/// The records whose loss a finding explains, if it is a cause of a loss. One that names no record
/// stands for all that are `lost`.
fn explained_by<'a>(finding: &'a Finding, lost: &'a [u64]) -> Option<&'a [u64]> {
    let Finding::Loss(cause) = finding else {
        return None;
    };
    match cause {
        LossFinding::EarlyAck { records, .. }
        | LossFinding::KeptAcknowledging { records, .. }
        | LossFinding::StaleLeaderAck { records, .. }
        | LossFinding::StaleLeaderAppend { records, .. }
        | LossFinding::UncleanLoss { records, .. }
        | LossFinding::Uncommitted { records, .. }
        | LossFinding::MistakenForRetry(records)
        | LossFinding::UnconfirmedNotAppended { records, .. }
        | LossFinding::SentToSilentBroker { records, .. }
        | LossFinding::UnconfirmedRejected(records, _) => Some(records),
        LossFinding::PowerLoss(_)
        | LossFinding::NoCopyLeft { .. }
        | LossFinding::DiskWiped(_)
        | LossFinding::TruncatedToHw(_)
        | LossFinding::JoinedAtStaleHw(_)
        | LossFinding::LeaderLacked(_)
        | LossFinding::LeaderLacksInitial(_)
        | LossFinding::NoElectableCopy { .. } => Some(lost),
        _ => None,
    }
}
