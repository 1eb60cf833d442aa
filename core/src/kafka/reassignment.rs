//! Decides when a reassignment (adding and removing replicas) is complete.

use super::ids::{BrokerId, BrokerSet};

/// Which replicas must be in the ISR for a reassignment to complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Completion {
    /// Only the replicas being added must be in the ISR.
    Added,
    /// Every replica of the target assignment must be in the ISR.
    Targets,
    /// The replicas being added must be in the ISR. If the replication factor falls, so must every
    /// target replica.
    TargetsIfShrinking,
}

/// The assignment and ISR after a reassignment completes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CompletedReassignment {
    /// The new replica assignment, in order.
    pub replicas: Vec<BrokerId>,
    /// The ISR without the removed replicas.
    pub isr: BrokerSet,
}

/// Completes a reassignment if it is ready
/// (`PartitionReassignmentReplicas.maybeCompleteReassignment`).
///
/// The ISR must contain at least one target replica, and those that `rule` asks for. A replica that
/// is both added and removed never counts as in sync.
pub(super) fn complete(
    rule: Completion,
    replicas: &[BrokerId],
    adding: &[BrokerId],
    removing: &[BrokerId],
    target_isr: &BrokerSet,
) -> Option<CompletedReassignment> {
    if adding.is_empty() && removing.is_empty() {
        return None;
    }

    let stays = |b: &BrokerId| !removing.contains(b);
    let isr: BrokerSet = target_isr.iter().filter(stays).collect();
    let kept: Vec<BrokerId> = replicas.iter().copied().filter(stays).collect();
    let are_in_sync = |brokers: &[BrokerId]| brokers.iter().all(|b| isr.contains(*b));
    let is_ready = match rule {
        Completion::Added => are_in_sync(adding),
        Completion::Targets => are_in_sync(&kept),
        Completion::TargetsIfShrinking => {
            are_in_sync(adding) && (adding.len() >= removing.len() || are_in_sync(&kept))
        }
    };
    if !is_ready || isr.is_empty() || kept.is_empty() {
        return None;
    }
    Some(CompletedReassignment {
        replicas: kept,
        isr,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(list: &[u32]) -> Vec<BrokerId> {
        list.iter().copied().map(BrokerId).collect()
    }

    fn complete(
        replicas: &[u32],
        adding: &[u32],
        removing: &[u32],
        isr: &[u32],
    ) -> Option<(Vec<BrokerId>, BrokerSet)> {
        let isr = ids(isr).into_iter().collect();
        let rule = Completion::TargetsIfShrinking;
        super::complete(rule, &ids(replicas), &ids(adding), &ids(removing), &isr)
            .map(|done| (done.replicas, done.isr))
    }

    #[test]
    fn nothing_to_complete() {
        assert_eq!(complete(&[1, 2], &[], &[], &[1, 2]), None);
    }

    #[test]
    fn an_added_replica_must_be_in_sync() {
        assert_eq!(complete(&[1, 2, 3], &[3], &[1], &[1, 2]), None);
        let done = Some((ids(&[2, 3]), ids(&[2, 3]).into_iter().collect()));
        assert_eq!(complete(&[1, 2, 3], &[3], &[1], &[1, 2, 3]), done);
    }

    #[test]
    fn somebody_who_stays_must_be_in_sync() {
        assert_eq!(complete(&[1, 2], &[], &[1], &[1]), None);
    }

    #[test]
    fn fewer_replicas_must_all_be_in_sync() {
        assert_eq!(complete(&[1, 2, 3], &[], &[1], &[1, 2]), None);
        let done = Some((ids(&[2, 3]), ids(&[2, 3]).into_iter().collect()));
        assert_eq!(complete(&[1, 2, 3], &[], &[1], &[2, 3]), done);
    }
}
