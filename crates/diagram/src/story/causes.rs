//! Finds the scenes and HW lags that a story marks as causes of the run's result.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Run;
use highwater_summary::scenes::{Role, Scene};

use crate::timeline::{Lane, Span};

/// A follower dropped records by truncating to its own HW.
pub struct StaleHwTruncation {
    broker: BrokerId,
    /// When the truncation's scene opens.
    scene_start: Millis,
    /// When the follower's HW last advanced before the truncation.
    hw_since: Millis,
}

impl StaleHwTruncation {
    /// Whether the follower still had the old HW of `lag` when it truncated.
    pub fn follows_from(&self, lag: &Span) -> bool {
        lag.lane == Lane::Broker(self.broker)
            && lag.start < self.scene_start
            && lag.end.is_none_or(|end| self.hw_since < end)
    }
}

/// Finds the truncations to a HW in the scenes that contributed to the run's loss or delay.
pub fn stale_hw_truncations(run: &Run, scenes: &[Scene]) -> Vec<StaleHwTruncation> {
    let mut found = Vec::new();
    for scene in scenes.iter().filter(|scene| scene.role != Role::Context) {
        let events = &run.events[scene.events.start as usize..scene.events.end as usize];
        for event in events {
            if let EventKind::Truncated {
                broker, from, to, ..
            } = event.kind
                && to < from
                && event.cause.rule == Rule::TruncateToHw
            {
                let earlier = &run.events[..event.id.0 as usize];
                found.push(StaleHwTruncation {
                    broker,
                    scene_start: scene.start.at,
                    hw_since: last_hw_advance(earlier, broker).unwrap_or(Millis(0)),
                });
            }
        }
    }
    found
}

fn last_hw_advance(events: &[Event], id: BrokerId) -> Option<Millis> {
    events.iter().rev().find_map(|event| match event.kind {
        EventKind::HwChanged {
            broker, from, to, ..
        } if broker == id && from < to => Some(event.at),
        _ => None,
    })
}
