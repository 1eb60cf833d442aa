//! Evaluates the safety properties on one state of the model checker's search.

use super::property::{Property, PropertySet};
use super::state::{CONFLICT, DUPLICATE, EPOCH_DECREASED, State, TWO_LEADERS};
use super::world::World;

/// Returns those properties in `asked` that `state` violates.
///
/// Sets of records and of replicas are bit masks, so `a & !b == 0` means that `b` contains `a`, and
/// `a >> i & 1` is 1 if `a` contains `i`.
pub(super) fn violated(world: &World, state: &State, asked: PropertySet) -> PropertySet {
    let mut found = PropertySet::EMPTY;
    let brokers = &state.brokers[..world.ids.len()];
    let views = || brokers.iter().map(|number| world.view(*number));
    let controller = world.controller_view(state.controller);
    let partition = controller.record;
    let acked = state.acked;
    let candidates = partition.isr() | controller.elr;
    let mut require = |property: Property, holds: bool| {
        if !holds {
            found.insert(property);
        }
    };

    let acting_leader = partition
        .leader()
        .map(|index| world.view(state.brokers[usize::from(index)]))
        .filter(|view| view.up && view.leads && view.epoch == partition.epoch());
    if let Some(leader) = acting_leader {
        let visible = world.sequences.get(state.visible);
        let has_visible = leader.log.len() >= visible.len()
            && leader
                .log
                .iter()
                .zip(visible)
                .all(|((number, _), seen)| number == seen);
        let hw_covers_visible = usize::from(leader.hw) >= visible.len();
        let min_isr = world
            .settings
            .effective_min_isr(world.settings.min_insync_replicas);
        let committed_isr_size = leader.committed_isr.count_ones();
        let meets_min_isr = committed_isr_size >= min_isr;

        require(Property::AckedDurable, acked & !leader.records == 0);
        require(Property::VisibleSurvives, has_visible);
        require(
            Property::AppliedHwMonotone,
            leader.hw < leader.epoch_start || hw_covers_visible,
        );
        require(Property::NaiveHwMonotone, hw_covers_visible);
        require(
            Property::EffIsrSuperset,
            !meets_min_isr || candidates & !leader.maximal_isr == 0,
        );
    }

    let somewhere = views().fold(0, |mask, view| mask | view.records);
    require(Property::AckedSomewhere, acked & !somewhere == 0);
    let complete = views().enumerate().all(|(index, view)| {
        let is_candidate = candidates >> index & 1 == 1;
        let has_all_acked = acked & !view.records == 0;
        !is_candidate || !view.up || has_all_acked
    });
    require(Property::CandidatesComplete, complete);

    // These properties concern the past, so the events that violate them set flags.
    require(Property::ReadStable, state.flags & CONFLICT == 0);
    require(Property::NoDupVisible, state.flags & DUPLICATE == 0);
    require(Property::OneLeaderPerEpoch, state.flags & TWO_LEADERS == 0);
    require(Property::EpochMonotone, state.flags & EPOCH_DECREASED == 0);

    let agree = views().enumerate().all(|(index, left)| {
        views()
            .skip(index + 1)
            .all(|right| left.agrees(right, left.hw.min(right.hw)))
    });
    require(Property::LogsAgreeBelowHw, agree);
    let ascend = views().all(|view| view.ascending);
    require(Property::LogEpochsMonotone, ascend);

    let in_isr = partition
        .leader()
        .is_none_or(|index| partition.isr() >> index & 1 == 1);
    require(Property::LeaderInIsr, in_isr);

    found.intersection(asked)
}
