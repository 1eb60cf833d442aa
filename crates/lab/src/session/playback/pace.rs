//! Slows playback down at every broker stop, leader change, ISR shrink and truncation, and while a
//! broker session or replica lag timeout runs out.

use std::ops::Range;

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Run;
use highwater_summary::RunIndex;

/// The minimum real time in ms for which a [turning point](is_turning_point) stays on screen, at
/// normal speed.
const TURNING_POINT_PAUSE_MS: f64 = 900.0;
/// Playback spends at least this much real time, at normal speed, waiting for a broker session or
/// replica lag timeout.
const MIN_TIMEOUT_PLAYBACK_MS: f64 = 2_400.0;

/// The parts of a run that playback shows slowly, even when `Session::speed_up_to_fit` speeds up
/// the rest. They are the [turning points](is_turning_point) and the waits for broker session and
/// replica lag timeouts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlaybackSlowdowns {
    turning_points: Vec<Millis>,
    waits: Vec<Range<Millis>>,
}

impl PlaybackSlowdowns {
    pub fn new(run: &Run, index: &RunIndex) -> PlaybackSlowdowns {
        let turning_points = run
            .infrequent_events()
            .filter(|event| is_turning_point(index, event));
        PlaybackSlowdowns {
            turning_points: turning_points.map(|event| event.at).collect(),
            waits: run
                .infrequent_events()
                .filter_map(expired_timeout_period)
                .collect(),
        }
    }

    /// The minimum real time that playback must take, at normal speed, to advance one frame from
    /// the simulated time `from` to `to`. A frame that covers half of a timeout, for example, takes
    /// at least half of `MIN_TIMEOUT_PLAYBACK_MS`.
    pub fn min_playback_ms(&self, from: Millis, to: Millis) -> f64 {
        let is_pause = from < to && self.turning_points.binary_search(&from).is_ok();
        let share = |wait: &Range<Millis>| {
            let overlap = to.min(wait.end).since(from.max(wait.start));
            MIN_TIMEOUT_PLAYBACK_MS * overlap.0 as f64 / wait.end.since(wait.start).0.max(1) as f64
        };
        let pause = if is_pause {
            TURNING_POINT_PAUSE_MS
        } else {
            0.0
        };
        self.waits.iter().map(share).fold(pause, f64::max)
    }
}

/// Whether playback should pause on an event: a broker stop, a log truncation, a leader change or
/// an ISR shrink.
pub(in crate::session) fn is_turning_point(index: &RunIndex, event: &Event) -> bool {
    match &event.kind {
        EventKind::BrokerStopped { .. } => true,
        EventKind::Truncated { from, to, .. } => to < from,
        // Ignore the initial election at 0 ms, because every run has it.
        _ if event.at.0 == 0 => false,
        EventKind::BecameLeader { .. } => true,
        _ => index
            .partition_change(event.id)
            .is_some_and(|change| change.changes_leader() || change.shrinks_isr()),
    }
}

/// If a broker session or replica lag timeout caused `event`, returns the period in which that
/// timer ran. It starts at the broker's last heartbeat, or when the replica was last caught up.
fn expired_timeout_period(event: &Event) -> Option<Range<Millis>> {
    if !matches!(event.cause.rule, Rule::SessionExpired | Rule::IsrShrink) {
        return None;
    }

    let mut numbers = event.cause.numbers.iter();
    numbers.find_map(|number| match (&number.quantity, &number.value) {
        (Quantity::LastContact(_) | Quantity::LastCaughtUp { .. }, Value::Millis(since)) => {
            Some((*since)?..event.at)
        }
        _ => None,
    })
}
