//! The state of playback.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;

/// The playback speeds that the user can choose, slowest first.
pub const SPEEDS: [f64; 5] = [0.5, 1.0, 2.0, 4.0, 8.0];

/// The visible time range. The default is the whole run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    pub from: Millis,
    /// The end of the visible time range (inclusive), or `None` for the end of the run.
    pub to: Option<Millis>,
}

/// The kind of playback that is under way, whether it is running or paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::session) enum Mode {
    Stopped,
    /// From frame to frame: idle time is skipped, and important events are slow.
    Paced,
    /// On a linear clock, with nothing shown after the playhead. See [`live`](super::live).
    Live,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::session) struct Player {
    pub mode: Mode,
    /// False while playback is paused or stopped.
    pub playing: bool,
    /// The playback speed, where 1 is normal.
    pub speed: f64,
    /// An extra speed factor that fits playback into a time limit. It does not affect the
    /// [slowdowns](super::pace) at events such as leader changes. Seeking resets it to 1.
    pub speedup: f64,
    /// Like `speedup`, but it scales the slowdowns too, and may be below 1.
    pub time_scale: f64,
    /// Whether the user has moved the playhead. Until then, Play starts from the beginning.
    pub positioned: bool,
    /// Where the current playback stops, if before the end.
    pub stop_at: Option<Instant>,
    /// The time of the user's last click in the cluster. Playback stops at the first
    /// [wait](super::waits) that ends later. Seeking clears it.
    pub waits_after: Option<Millis>,
    /// How far the animation has moved from the playhead towards the next frame, from 0 to 1.
    pub progress: f64,
}

impl Default for Player {
    fn default() -> Player {
        Player {
            mode: Mode::Stopped,
            playing: false,
            speed: 1.0,
            speedup: 1.0,
            time_scale: 1.0,
            positioned: false,
            stop_at: None,
            waits_after: None,
            progress: 0.0,
        }
    }
}

impl Player {
    /// Stops playback and discards its progress, but keeps the speed that the user chose.
    pub fn reset(&mut self, positioned: bool) {
        *self = Player {
            speed: self.speed,
            positioned,
            ..Player::default()
        };
    }

    /// Like [`Player::reset`], but keeps waiting for a timeout.
    pub fn stop(&mut self, positioned: bool) {
        let waits_after = self.waits_after;
        self.reset(positioned);
        self.waits_after = waits_after;
    }
}
