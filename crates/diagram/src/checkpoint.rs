//! Detects a HW that went back in a restart, because the broker's checkpoint file was behind.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset};
use highwater_core::sim::Run;

/// Whether the HW of `broker` after the event `at` comes from its checkpoint, and is lower than
/// before the restart.
pub fn has_older_hw(run: &Run, broker: BrokerId, at: EventId) -> bool {
    let earlier = run.events[..=at.0 as usize].iter().rev();
    let mut newest_first =
        earlier.filter_map(|event| Some((&event.kind, hw_after(event, broker)?)));
    // A truncation only keeps or lowers the HW, so look past it for the origin of the value.
    let source = newest_first.find(|(kind, _)| !matches!(kind, EventKind::Truncated { .. }));
    let Some((EventKind::BrokerStarted { leo, .. }, restored)) = source else {
        return false;
    };

    // A HW at the log end went back with the log, as after a power loss.
    restored < *leo
        && newest_first
            .next()
            .is_some_and(|(_, before)| restored < before)
}

/// The HW of broker `id` after `event`, if the event sets it.
fn hw_after(event: &Event, id: BrokerId) -> Option<Offset> {
    match event.kind {
        EventKind::HwChanged { broker, to: hw, .. }
        | EventKind::Truncated { broker, hw, .. }
        | EventKind::BrokerStarted { broker, hw, .. } => (broker == id).then_some(hw),
        _ => None,
    }
}
