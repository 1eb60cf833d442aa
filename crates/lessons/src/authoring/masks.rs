//! Decides which values of the cluster view become "?" while a question is open.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot};
use highwater_diagram::part::{FigurePart, Mask};
use highwater_lab::session::RunResult;

use super::spec::Ask;
use crate::query::eval;

/// The masks for a part that `hide` names. Empty if the part has no value to mask, and is left out instead.
pub fn of_part(part: FigurePart) -> &'static [Mask] {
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

/// The masks for the values that already show the answer at `asked`, such as the HW for `hw of 1`. If the value changes by
/// `outcome`, the view shows only the old one, so nothing is masked.
pub fn of_question(
    ask: &Ask,
    result: &RunResult,
    asked: Instant,
    outcome: Instant,
) -> &'static [Mask] {
    let queries = [&ask.offset, &ask.brokers, &ask.value, &ask.record];
    let Some(query) = queries.into_iter().flatten().next() else {
        return &[];
    };
    let query = query.get_ref();
    if query.contains("duplicated") {
        return match ClusterSnapshot::new(&result.run, asked, COLUMNS).has_duplicates() {
            true => &[Mask::Duplicates],
            false => &[],
        };
    }
    if eval::value(result, asked, query) != eval::value(result, outcome, query) {
        return &[];
    }
    let (name, owner) = query.split_once(" of ").unwrap_or((query, ""));
    // The followers usually share their offsets, so they are masked together. The leader's are the premise of such a question.
    let is_follower = owner.parse().is_ok_and(|id| {
        let state = result.run.at(asked);
        (state.cluster().broker(BrokerId(id))).is_some_and(|broker| broker.leader().is_none())
    });
    match name {
        "hw" if is_follower => &[Mask::FollowerHw],
        "hw" | "consumer_end" | "response.highWatermark" => of_part(FigurePart::Hw),
        "lso" => &[Mask::Lso],
        "leo" if is_follower => &[Mask::FollowerLeo],
        "leo" => of_part(FigurePart::Leo),
        "isr" => of_part(FigurePart::Isr),
        "elr" => &[Mask::Elr],
        "leader_epoch" => &[Mask::Epochs],
        _ => &[],
    }
}
