//! Live play: a script with traffic plays on a linear clock, and the views show only the present.
//!
//! The run is already finished, so playing only moves the playhead, one *tick* at a time. Live play
//! begins with Play or a click. It lasts through pauses, rewinds and edits, until the playhead
//! reaches [`Session::live_end`].

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;

use super::player::Mode;
use super::steps::Weight;
use crate::session::state::Session;

/// The real time in ms between two moves of the playhead.
const TICK_MS: f64 = 100.0;
/// The number of ticks between two routine moves of [`Session::horizon`].
const TICKS_PER_HORIZON: u64 = 10;
/// The most real time in ms that one frame may play, so that a stalled page skips nothing.
const MAX_FRAME_MS: f64 = 1_000.0;

impl Session {
    /// The playhead during live play, running or paused. No view may show anything later. `None`
    /// while the whole run is shown.
    pub fn present(&self) -> Option<Instant> {
        self.is_live().then_some(self.playhead)
    }

    pub fn is_live(&self) -> bool {
        self.player.mode == Mode::Live
    }

    /// Whether Play begins live play.
    pub(in crate::session) fn plays_live(&self) -> bool {
        self.allows_live_play && !self.result.traffic.is_empty()
    }

    /// Makes a script with traffic play as any other, for a lesson that sets its own pace.
    pub fn disable_live_play(&mut self) {
        self.allows_live_play = false;
    }

    /// Whether traffic is running at the playhead.
    pub fn is_sending(&self) -> bool {
        self.result.traffic.running_at(self.playhead.at).is_some()
    }

    /// Whether live play has passed the last send of the traffic, and no other traffic has begun.
    pub fn has_traffic_ended(&self) -> bool {
        let has_begun = !self.result.traffic.begun_by(self.playhead.at).is_empty();
        self.is_live() && has_begun && !self.is_sending()
    }

    /// The time at which live play ends and the whole run appears.
    pub fn live_end(&self) -> Millis {
        let ends = self.runs().map(|result| result.traffic.live_end);
        ends.max().unwrap_or_default().min(self.playback_end().at)
    }

    /// The last instant that views with rows or sentences show: the present, or else
    /// [`Session::until`]. They are costly to rebuild, so while playback runs it moves only at a
    /// major event and once a second.
    pub fn horizon(&self) -> Option<Instant> {
        if !(self.is_live() && self.player.playing) {
            return self.present().or(self.until);
        }

        let now = self.playhead.at.0;
        let routine = Instant {
            at: Millis(now - now % (self.tick_length() * TICKS_PER_HORIZON)),
            position: 0,
        };
        let major = self.runs().filter_map(|result| {
            let mut past = result.playback_steps.up_to(self.playhead).iter();
            Some(past.rfind(|step| step.weight == Weight::Major)?.instant)
        });
        Some(major.fold(routine.max(self.begin()), Instant::max))
    }

    /// Begins live play at the start, paused. A script without traffic stays as it is.
    pub fn cue_live_play(&mut self) {
        if self.plays_live() {
            self.play(Some(self.begin()), None);
            self.player.playing = false;
        }
    }

    /// Pauses live play. Any other playback goes on.
    pub fn pause_live_play(&mut self) {
        if self.is_live() {
            self.player.playing = false;
        }
    }

    /// The simulated ms in a tick.
    fn tick_length(&self) -> u64 {
        (TICK_MS * self.player.speed) as u64
    }

    /// Ticks fall on round times, which keeps the times of clicked steps readable.
    pub(super) fn next_tick(&self) -> Millis {
        let length = self.tick_length();
        Millis((self.playhead.at.0 / length + 1) * length)
    }

    pub(super) fn advance_live(&mut self, elapsed: f64) {
        let Some(motion) = self.motion() else {
            return;
        };
        self.keep_traffic_ahead();

        let from = self.playhead.at;
        let played = elapsed.clamp(0.0, MAX_FRAME_MS) * self.player.speed;
        let now = from.0 as f64 + motion.ms_ahead_of(from) + played;

        let tick = Millis(now as u64 / self.tick_length() * self.tick_length());
        if tick > from {
            self.playhead = self.instant_after_events_at(tick);
        }
        let at = self.playhead.at;
        self.player.progress = (now - at.0 as f64) / self.next_tick().since(at).0 as f64;
    }

    /// Whether live play has nothing left to show, and no major event follows either.
    pub(super) fn is_at_quiet_end_of_traffic(&self) -> bool {
        let mut later = self.runs().flat_map(|result| {
            let (_, later) = result.playback_steps.split(self.playhead);
            later
        });
        self.plays_live() && self.is_finished() && later.all(|step| step.weight < Weight::Major)
    }

    /// Shows the whole run if playing, or an edit, has left nothing to play.
    pub(in crate::session) fn end_live_play_if_over(&mut self) {
        if self.is_live() && self.is_finished() {
            self.playhead = self.playback_end();
            self.player.reset(true);
        }
    }
}
