//! The axes of live play. They only grow until the script is replaced, so that a rewind, a click or
//! a flip leaves the picture where it was.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{self, Charts, live_axis_length};

use super::state::Session;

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
    /// The end of the time axis during live play, and otherwise `None`. After a late first fault,
    /// the charts show only a part of it.
    pub fn time_axis_end(&self) -> Option<Millis> {
        let now = self.present()?.at;
        Some(match self.shown() {
            Some((_, end)) => end,
            None => self.axes.time_end.max(live_axis_length(now)),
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
        self.axes.time_end = self.axes.time_end.max(live_axis_length(needed));
    }
}

/// The axes that a session's charts have reached. They depend on what was drawn, so the view keeps
/// them.
#[derive(Clone, Copy, Debug, Default)]
pub struct HeldAxes {
    axes: charts::Axes,
    resets: u64,
}

impl HeldAxes {
    /// Gives these axes to the next frame of `session`, and grows them where it needs more.
    pub fn apply(&mut self, session: &Session, charts: &mut Charts) {
        if self.resets == session.axes.resets {
            charts.hold_axes(self.axes);
        }
        *self = HeldAxes {
            axes: charts.axes(),
            resets: session.axes.resets,
        };
    }
}
