//! Follows the ISR through a story that is about the ISR.

use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::sim::Run;
use highwater_i18n::arg::isr_change;

use super::rows::Frame;
use crate::scenes::{Opening, Scene};

/// Whether the scene opens with a leader's removal of a follower that lags.
pub fn is_removal(run: &Run, scene: &Scene) -> bool {
    let Opening::Timer(event) = scene.opening else {
        return false;
    };
    matches!(
        &run.events[event.0 as usize].kind,
        EventKind::PartitionChanged { before, after, reason: ChangeReason::AlterPartition(_), .. }
            if !before.isr.minus(&after.isr).is_empty()
    )
}

/// The ISR before and after a scene. Empty if it did not change, except in the first row.
pub fn change(frame: &Frame<'_>, after: &BrokerSet, is_first: bool) -> String {
    let before = frame.events().iter().find_map(|event| match &event.kind {
        EventKind::PartitionChanged { before, reason, .. } if *reason != ChangeReason::Created => {
            Some(&before.isr)
        }
        _ => None,
    });
    match before.unwrap_or(after) {
        before if before == after && !is_first => String::new(),
        before => isr_change(before, after),
    }
}
