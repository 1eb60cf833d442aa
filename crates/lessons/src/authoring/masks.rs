//! Decides which values of the cluster view become "?" while a question is open.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot};
use highwater_diagram::part::{FigurePart, Mask};
use highwater_lab::session::RunResult;

use crate::query::{ClusterValue, Direction, Fact, Quantity, Query, ReplicaValue, eval};

/// Returns the parts to leave out and the values to mask, for a question that lists `hidden` in
/// `hide` and asks for the values in `asked`.
pub fn resolve(mut hidden: Vec<FigurePart>, asked: &[Mask]) -> (Vec<FigurePart>, Vec<Mask>) {
    let mut masks: Vec<_> = hidden
        .iter()
        .flat_map(|part| of_part(*part))
        .chain(asked)
        .copied()
        .collect();
    hidden.retain(|part| of_part(*part).is_empty());
    masks.extend(implied(&masks));
    (hidden, masks)
}

/// The masks for the values from which a reader could work out those in `masks`.
fn implied(masks: &[Mask]) -> Vec<Mask> {
    let any = |some: &[Mask]| some.iter().any(|mask| masks.contains(mask));
    let hides_membership = any(&[Mask::Isr, Mask::Controller]);
    let rules = [
        (Mask::Fencing, hides_membership),
        // A question about something else adds no "ELR ?" to a cluster that has no ELR.
        (Mask::EmptyElr, any(&[Mask::Elr]) && !hides_membership),
        (Mask::ControllerReasons, any(&[Mask::Elr])),
        (
            Mask::ReportedLeo,
            any(&[Mask::LeaderHw, Mask::FollowerLeo, Mask::Isr]),
        ),
        // The reads end at the LSO.
        (Mask::Consumer, any(&[Mask::Lso])),
    ];

    rules
        .into_iter()
        .filter_map(|(mask, applies)| applies.then_some(mask))
        .collect()
}

/// The masks for a part that `hide` names. Empty if the part has no value to mask, and is left out
/// instead.
fn of_part(part: FigurePart) -> &'static [Mask] {
    match part {
        FigurePart::Hw => &[Mask::LeaderHw, Mask::FollowerHw],
        FigurePart::Leo => &[Mask::LeaderLeo, Mask::FollowerLeo],
        // A member of the ELR is not in the ISR.
        FigurePart::Isr => &[Mask::Isr, Mask::Elr],
        FigurePart::Epochs => &[Mask::Epochs],
        FigurePart::Controller => &[Mask::Controller, Mask::Elr],
        FigurePart::Producer => &[Mask::Producer],
        FigurePart::Consumer => &[Mask::Consumer],
        _ => &[],
    }
}

/// The masks for the values that already show the answer at `asked`, such as the HW for `hw of 1`.
/// If the value changes by `outcome`, the view shows only the old one, so nothing is masked.
pub fn of_question(
    query: &Query,
    result: &RunResult,
    asked: Instant,
    outcome: Instant,
) -> &'static [Mask] {
    let set = query.counted().unwrap_or(query.quantity());
    if matches!(set, Quantity::Records(facts) if facts.contains(&Fact::Duplicated)) {
        let snapshot = ClusterSnapshot::new(&result.run, asked, COLUMNS);
        return if snapshot.has_duplicates() {
            &[Mask::Duplicates]
        } else {
            &[]
        };
    }
    if eval::value(result, asked, query) != eval::value(result, outcome, query) {
        return &[];
    }

    // The followers usually share their offsets, so they are masked together. The leader's are the
    // premise of such a question.
    let is_follower = |id: &BrokerId| {
        let state = result.run.at(asked);
        state
            .cluster()
            .broker(*id)
            .is_some_and(|broker| broker.leader().is_none())
    };

    // No arm is a wildcard, so that a new query does not compile until it has its masks.
    match query.quantity() {
        Quantity::Replica(value, id) => match value {
            ReplicaValue::Hw if is_follower(id) => &[Mask::FollowerHw],
            ReplicaValue::Hw => of_part(FigurePart::Hw),
            // A log's cells show where it ends, so a mask would hide nothing.
            ReplicaValue::Leo => &[],
            ReplicaValue::Lso => &[Mask::Lso],
            ReplicaValue::EpochCache | ReplicaValue::Log => &[],
        },
        Quantity::Cluster(value) => match value {
            ClusterValue::ConsumerEnd => of_part(FigurePart::Hw),
            ClusterValue::Isr => of_part(FigurePart::Isr),
            ClusterValue::Elr => &[Mask::Elr],
            ClusterValue::LeaderEpoch => &[Mask::Epochs],
            ClusterValue::LastKnownElr
            | ClusterValue::MaximalIsr
            | ClusterValue::Leader
            | ClusterValue::PartitionEpoch
            | ClusterValue::EffectiveMinIsr
            | ClusterValue::Running
            | ClusterValue::Fenced => &[],
        },
        Quantity::FetchField(Direction::Response, name, _) if name == "highWatermark" => {
            of_part(FigurePart::Hw)
        }
        Quantity::FetchField(..)
        | Quantity::Records(_)
        | Quantity::Count(_)
        | Quantity::Outcome(_)
        | Quantity::Metric(..)
        | Quantity::Run(_) => &[],
    }
}
