//! The axes of live play. They only grow until the script is replaced, so that a rewind, a click or
//! a flip leaves the picture where it was.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{Charts, Growth, YAxes};

use super::state::Session;

/// The first lengths of the time axis, in ms.
const SHORT_AXES: [u64; 4] = [30_000, 60_000, 120_000, 180_000];
/// The next length, which then doubles.
const LONG_AXIS: u64 = 300_000;
/// Playback extends the time axis this long before its end.
const LOOKAHEAD: Millis = Millis(1_000);

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Axes {
    /// The longest that the time axis has been.
    time_end: Millis,
    /// How often the axes have started over.
    resets: u64,
}

impl Axes {
    pub fn reset(&mut self) {
        self.time_end = Millis(0);
        self.resets += 1;
    }
}

impl Session {
    /// The end of the time axis during live play, and otherwise `None`.
    pub fn time_axis_end(&self) -> Option<Millis> {
        let now = self.present()?.at;
        Some(match self.shown() {
            Some((_, end)) => end,
            None => self.axes.time_end.max(axis_covering(now)),
        })
    }

    pub(super) fn grow_time_axis(&mut self) {
        let Some(now) = self.present() else {
            return;
        };
        // An axis that grew ahead of a drag would move under the pointer, again and again.
        let needed = if self.playing() {
            now.at.plus(LOOKAHEAD).min(self.live_end())
        } else {
            now.at
        };
        self.axes.time_end = self.axes.time_end.max(axis_covering(needed));
    }
}

fn axis_covering(time: Millis) -> Millis {
    let short = SHORT_AXES.into_iter().find(|end| time.0 <= *end);
    let long = LONG_AXIS.saturating_mul(time.0.div_ceil(LONG_AXIS).next_power_of_two());
    Millis(short.unwrap_or(long))
}

/// The y axes that a session's charts have reached. They depend on what was drawn, so the view
/// keeps them.
#[derive(Clone, Copy, Debug, Default)]
pub struct HeldYAxes {
    axes: YAxes,
    resets: u64,
    /// The session's revision at the previous frame.
    revision: Option<u64>,
}

impl HeldYAxes {
    /// Gives these axes to the next frame of `session`, and grows them where it needs more.
    pub fn apply(&mut self, session: &Session, charts: &mut Charts) {
        if self.resets != session.axes.resets {
            *self = HeldYAxes::default();
        }

        // If a flip doubled an axis, a longer wait could be drawn lower than the shorter one was.
        let is_rerun = self.revision.is_some_and(|it| it != session.revision());
        let growth = if is_rerun {
            Growth::ToPeak
        } else {
            Growth::Doubling
        };
        charts.hold_y_axes(self.axes, growth);

        *self = HeldYAxes {
            axes: charts.y_axes(),
            resets: session.axes.resets,
            revision: Some(session.revision()),
        };
    }
}
