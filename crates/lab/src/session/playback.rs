//! Plays a run back, either one scene at a time or one [playback step](steps) (a captioned event)
//! at a time. A script with traffic plays on a linear clock instead, as `live` describes.
//!
//! The playhead jumps from one *frame* to the next: a playback step, the end of a scene or the end
//! of playback. Between two frames, `player.progress` grows from 0 to 1 and drives the animation.
//! `Millis` and `Instant` are simulated time, and an `f64` in ms is real time.

mod live;
pub mod moments;
pub(super) mod pace;
pub mod player;
pub mod steps;
mod waits;

use std::ops::RangeInclusive;

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::Instant;
use highwater_diagram::cluster::Motion;
use highwater_diagram::view::TimelineView;
use highwater_summary::scenes::{LONG_PAUSE, Scene};

use self::player::{Mode, SPEEDS};
use self::steps::{PlaybackStep, Weight};
use super::run_result::RunResult;
use super::state::Session;
use crate::link::Tab;

/// The extra time that playback waits before skipping a long idle period, in real ms. It lets the
/// user act before a simulated timeout fires.
const PAUSE_BEFORE_IDLE_SKIP_MS: f64 = 1_000.0;
/// The target real time in ms for playing a whole scene at normal speed. It is divided evenly among
/// the scene's frames.
const MAX_SCENE_MS: f64 = 1_700.0;
/// Caps each frame's part of [`MAX_SCENE_MS`], so that a scene with few frames ends sooner instead
/// of playing slowly.
const MAX_SCENE_FRAME_MS: f64 = 400.0;
/// The real time in ms for which the end of a scene stays on screen, at normal speed.
const SCENE_END_PAUSE_MS: f64 = 1_200.0;

/// The content of the caption that playback shows at the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Caption {
    /// `(scene index, whether the scene has ended)` at the playhead, for run A and run B. An entry
    /// is `None` if its run does not exist or has not reached its first scene.
    Scenes([Option<(usize, bool)>; 2]),
    /// The current scene as far as it has got by this instant of live play.
    Present(Instant),
    /// A caption for one event, when playback moves by [playback step](steps) instead of by scene.
    Event {
        /// The event to describe in run A and in run B. If their times differ, only the later one
        /// is set.
        events: [Option<EventId>; 2],
        /// Whether to add the event's explanation. While playback runs, only a [`Weight::Major`]
        /// step gets one.
        explained: bool,
        /// The simulated idle time that playback skipped to reach this event. Set only for a gap of
        /// [`LONG_PAUSE`] or more.
        skipped: Option<Millis>,
    },
}

/// Whether the playhead has reached the end of the last scene. Views use it to hide or label the
/// run's outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Playback is running and has not reached the end of the last scene.
    Playing,
    /// Playback is not running, and the playhead is before the end of the last scene.
    Midway,
    /// The playhead is at or after the end of the last scene.
    Finished,
}

impl Session {
    /// Whether a scene of the Story view is expanded, or a lesson has asked for playback by
    /// [playback step](steps).
    pub fn is_scene_expanded(&self) -> bool {
        self.plays_by_event
    }

    /// The playback speed, as a multiple of the normal pace.
    pub fn speed(&self) -> f64 {
        self.player.speed
    }

    /// Whether playback and the Next and Previous buttons move by scene. They move by [playback
    /// step](steps) in the Steps and Messages views, and while a scene is expanded.
    pub fn moves_by_scene(&self) -> bool {
        !self.plays_by_event
            && !matches!(
                self.tab,
                Some(Tab::Messages | Tab::Timeline(TimelineView::Steps))
            )
    }

    pub fn progress(&self) -> Progress {
        let mut last_scenes = self.runs().flat_map(|run| run.scenes.all().last());
        let is_over =
            |scene: &Scene| scene.start <= self.playhead && scene.end.at <= self.playhead.at;
        let has_ended = self.next_scene_end().is_none()
            || (!self.player.playing && last_scenes.all(is_over))
            || self.is_at_quiet_end_of_traffic();
        if has_ended && !self.is_live() {
            Progress::Finished
        } else if self.player.playing {
            Progress::Playing
        } else {
            Progress::Midway
        }
    }

    /// Whether the playhead was placed by the user, a link or playback, instead of being left at
    /// its default.
    pub fn is_playhead_placed(&self) -> bool {
        self.player.positioned
    }

    /// The animation's progress from the playhead to the next frame. `None` unless playback is
    /// running or paused. Paused live play has none, and shows exactly the playhead.
    pub fn motion(&self) -> Option<Motion> {
        let until = match self.player.mode {
            Mode::Stopped => return None,
            Mode::Paced => self.next_frame().at,
            Mode::Live => self.player.playing.then(|| self.next_tick())?,
        };
        let fraction = self.player.progress;
        Some(Motion { until, fraction })
    }

    /// True during playback, even if paused, and while the user is partway through stepping from
    /// event to event. False while live play runs, where a message would only flash.
    pub fn shows_messages_in_transit(&self) -> bool {
        match self.player.mode {
            Mode::Stopped => !(self.moves_by_scene() || self.is_finished()),
            Mode::Paced => true,
            Mode::Live => !self.player.playing,
        }
    }

    pub fn next_button_target(&self) -> Instant {
        if self.moves_by_scene() {
            self.next_scene_end()
                .map_or(self.last(), |end| end.min(self.last()))
        } else {
            self.next_playback_step()
        }
    }

    pub fn previous_button_target(&self) -> Instant {
        if !self.moves_by_scene() {
            return self.previous_playback_step();
        }

        let earlier = self.runs().filter_map(|run| {
            let now = run.scenes.index_at(self.playhead);
            Some(run.scenes.all()[now.checked_sub(1)?].end)
        });
        earlier.fold(self.begin(), Instant::max)
    }

    /// The last scene end at or before the playhead, across runs A and B.
    fn previous_scene_end(&self) -> Option<Instant> {
        let ends = self.runs().map(|run| run.scenes.ends_around(self.playhead));
        ends.filter_map(|(previous, _)| previous).max()
    }

    /// The first scene end after the playhead, across runs A and B.
    pub(super) fn next_scene_end(&self) -> Option<Instant> {
        let ends = self.runs().map(|run| run.scenes.ends_around(self.playhead));
        ends.filter_map(|(_, next)| next).min()
    }

    /// Returns the next frame, which is the next instant that playback shows: a playback step, a
    /// scene's end or the end of playback.
    fn next_frame(&self) -> Instant {
        self.next_playback_step()
            .min(self.next_button_target())
            .min(self.playback_end())
    }

    pub(super) fn next_playback_step(&self) -> Instant {
        let next = self
            .runs()
            .filter_map(|run| run.playback_steps.first_after(self.playhead));
        next.map(|step| self.playhead_for_playback_step(step))
            .fold(self.last(), Instant::min)
    }

    fn previous_playback_step(&self) -> Instant {
        let now = self
            .playhead
            .min(self.instant_after_events_at(self.playhead.at));
        let previous = self.runs().filter_map(|run| {
            let past = run.playback_steps.up_to(now).iter();
            past.map(|step| self.playhead_for_playback_step(step))
                .rfind(|stop| *stop < now)
        });
        previous.fold(self.begin(), Instant::max)
    }

    /// Returns the playhead position for `step`. In an A/B comparison, this is after all events
    /// with the step's timestamp, because the two runs may order those events differently.
    fn playhead_for_playback_step(&self, step: &PlaybackStep) -> Instant {
        if self.compared.is_some() {
            self.instant_after_events_at(step.instant.at)
        } else {
            step.instant
        }
    }

    /// The instant after all events at time `at`, in both runs.
    pub fn instant_after_events_at(&self, at: Millis) -> Instant {
        self.runs()
            .map(|run| run.settle(at))
            .max()
            .unwrap_or_default()
    }

    /// The last [playback step](steps) of `run` at or before the playhead.
    fn current_playback_step(&self, run: &RunResult) -> Option<PlaybackStep> {
        run.playback_steps.up_to(self.playhead).last().copied()
    }

    /// The importance of the [playback step](steps) just reached: the higher of runs A and B.
    /// `None` between steps.
    fn current_step_weight(&self) -> Option<Weight> {
        let steps = self
            .runs()
            .filter_map(|run| self.current_playback_step(run));
        steps
            .filter(|step| step.instant.at == self.playhead.at)
            .map(|step| step.weight)
            .max()
    }

    /// Whether playback has nothing more to show before the end of the visible time range.
    pub(super) fn is_finished(&self) -> bool {
        if self.plays_live() {
            return self.playhead.at >= self.live_end();
        }
        if self.moves_by_scene() {
            return self.playhead >= self.last() || self.next_scene_end().is_none();
        }
        let mut next = self
            .runs()
            .filter_map(|run| run.playback_steps.first_after(self.playhead));
        next.all(|step| step.instant > self.last())
    }

    /// Chooses the scene or the event that the caption below the playback controls describes.
    pub fn caption(&self) -> Caption {
        // Under traffic a scene lasts until the next one, so its ending is not yet on the stage.
        let is_midway = self.is_live() || (self.plays_live() && !self.is_finished());
        if is_midway && (self.player.playing || self.moves_by_scene()) {
            return Caption::Present(self.horizon().unwrap_or(self.playhead));
        }

        let runs = [
            Some(&*self.result),
            self.compared.as_ref().map(|b| &*b.result),
        ];
        if self.moves_by_scene() {
            return Caption::Scenes(runs.map(|run| self.captioned_scene(run?)));
        }

        let both = runs.map(|run| self.captioned_event(run?));
        let newest = both.iter().flatten().map(|(at, _)| *at).max();
        let gap = self.playhead.at.since(self.previous_playback_step().at);
        Caption::Event {
            events: both.map(|found| {
                found
                    .filter(|(at, _)| Some(*at) == newest)
                    .map(|(_, event)| event)
            }),
            explained: !self.player.playing || self.current_step_weight() == Some(Weight::Major),
            skipped: (gap >= LONG_PAUSE && self.current_step_weight().is_some()).then_some(gap),
        }
    }

    /// The index of the scene at the playhead, and whether it has ended. `None` before it starts.
    fn captioned_scene(&self, run: &RunResult) -> Option<(usize, bool)> {
        let index = run.scenes.index_at(self.playhead);
        let scene = &run.scenes.all()[index];
        (scene.start <= self.playhead).then_some((index, scene.end <= self.playhead))
    }

    /// The event of `run` to describe at the playhead, with its time.
    fn captioned_event(&self, run: &RunResult) -> Option<(Millis, EventId)> {
        let step = self
            .current_playback_step(run)
            .map(|step| (step.instant, step.event));
        // The user can also put the playhead on an event at which playback does not stop.
        let exact = run
            .moments
            .at(self.playhead)
            .filter(|(at, _)| *at == self.playhead);
        let (instant, event) = exact.into_iter().chain(step).max_by_key(|(at, _)| *at)?;
        Some((instant.at, event))
    }

    pub(super) fn set_speed(&mut self, speed: f64) {
        if SPEEDS.contains(&speed) {
            self.player.speed = speed;
        }
    }

    pub(super) fn play(&mut self, from: Option<Instant>, to: Option<Instant>) {
        self.seek(from.unwrap_or(self.playhead));
        self.player.reset(true);
        self.player.stop_at = to;
        self.player.mode = if self.plays_live() {
            Mode::Live
        } else {
            Mode::Paced
        };
        self.player.playing = true;
    }

    pub(super) fn play_pause(&mut self) {
        if self.player.mode == Mode::Stopped {
            let restart = !self.player.positioned || self.is_finished();
            self.play(restart.then(|| self.begin()), None);
        } else {
            self.player.playing = !self.player.playing;
        }
    }

    /// Advances playback by `elapsed` ms of real time. Stops at the Next button's target, so that a
    /// large `elapsed` cannot skip a caption. That limit is lifted once
    /// [`Session::speed_up_to_fit`] has sped playback up.
    pub(super) fn advance(&mut self, elapsed: f64) {
        if !elapsed.is_finite() {
            return;
        }
        if self.is_live() {
            return self.advance_live(elapsed);
        }

        let stop = self.next_button_target();
        let mut left = elapsed * self.player.speed * self.player.time_scale;
        while self.player.playing && left > 0.0 {
            let duration = self.frame_ms();
            let progress = self.player.progress;
            if progress + left / duration < 1.0 && self.playhead < self.playback_end() {
                self.player.progress = progress + left / duration;
                return;
            }

            left -= (1.0 - progress) * duration;
            self.move_to_next_frame();
            if self.playhead >= stop && self.player.speedup <= 1.0 {
                return;
            }
        }
    }

    /// The real time in ms until playback stops by itself, or 0 if it is not running. Excludes the
    /// [slowdowns](pace) at events such as leader changes, so playback can take longer.
    pub fn remaining_playback_ms(&self) -> f64 {
        self.sum_remaining_frames(Session::base_frame_ms)
    }

    /// Plays a copy of the session to its end, and adds up the real time of the frames.
    fn sum_remaining_frames(&self, frame_ms: fn(&Session) -> f64) -> f64 {
        let mut copy = self.clone();
        let mut total = 0.0;
        while copy.player.playing && copy.playhead < copy.playback_end() {
            total += frame_ms(&copy) * (1.0 - copy.player.progress);
            copy.move_to_next_frame();
        }
        total / self.player.speed
    }

    /// Plays from the playhead to `to` in a real time within `limits`, slowdowns included. Returns
    /// that time in ms.
    pub fn play_within(&mut self, to: Instant, limits: RangeInclusive<f64>) -> f64 {
        self.play(None, Some(to));
        self.speed_up_to_fit(*limits.end());
        let unscaled = self.sum_remaining_frames(Session::frame_ms);
        let duration = unscaled.clamp(*limits.start(), *limits.end());
        self.player.time_scale = unscaled.max(1.0) / duration;
        duration
    }

    /// Speeds the current playback up, if necessary, so that [`Session::remaining_playback_ms`] is
    /// at most `limit`.
    pub fn speed_up_to_fit(&mut self, limit: f64) {
        self.player.speedup *= (self.remaining_playback_ms() / limit).max(1.0);
    }

    /// Where playback stops by itself: at the requested instant, or else where the cluster begins
    /// to wait for a timeout, or else at the end.
    pub(super) fn playback_end(&self) -> Instant {
        let wait = self.next_wait().map(|wait| wait.start);
        let stop = self.player.stop_at.or(wait);
        stop.map_or(self.last(), |stop| stop.min(self.last()))
    }

    fn move_to_next_frame(&mut self) {
        let next = self.next_frame();
        let end = self.playback_end();
        let is_last = next >= end.min(self.instant_after_events_at(end.at));

        self.playhead = self.playhead.max(next);
        self.player.progress = 0.0;
        if is_last || (self.moves_by_scene() && self.is_finished()) {
            self.playhead = self.clamp_to_playback_range(end.max(self.playhead));
            self.player.stop(true);
        }
    }

    fn frame_ms(&self) -> f64 {
        self.base_frame_ms().max(self.min_frame_ms())
    }

    /// The current frame's minimum real duration in ms, which [slows playback](pace) at events such
    /// as leader changes.
    pub(super) fn min_frame_ms(&self) -> f64 {
        let (from, to) = (self.playhead.at, self.next_frame().at);
        let times = self.runs().map(|run| run.pace.min_playback_ms(from, to));
        times.fold(0.0, f64::max)
    }

    /// The current frame's real duration in ms, before the user's speed setting and
    /// [`Session::min_frame_ms`] apply.
    fn base_frame_ms(&self) -> f64 {
        let time = if self.moves_by_scene() {
            self.scene_frame_ms()
        } else {
            self.step_frame_ms()
        };
        time / self.player.speedup
    }

    /// The real time in ms for reading the current step's caption.
    fn step_frame_ms(&self) -> f64 {
        let reading = match self.current_step_weight() {
            None => return 300.0,
            Some(Weight::Routine) => 250.0,
            Some(Weight::Minor) => 800.0,
            Some(Weight::Normal) => 1_300.0,
            Some(Weight::Major) => 2_800.0,
        };
        if self.next_frame().at.since(self.playhead.at) >= LONG_PAUSE {
            reading + PAUSE_BEFORE_IDLE_SKIP_MS
        } else {
            reading
        }
    }

    fn scene_frame_ms(&self) -> f64 {
        let previous = self.previous_scene_end();
        let next = self.next_scene_end();
        if previous == Some(self.playhead) && self.playhead > self.begin() {
            return SCENE_END_PAUSE_MS;
        }

        let count = |run: &RunResult| {
            let until = |instant: Instant| run.playback_steps.up_to(instant).len();
            until(next.unwrap_or(self.end())) - previous.map_or(0, until)
        };
        // The end of the scene is one more frame.
        let steps = self.runs().map(count).sum::<usize>() + 1;
        MAX_SCENE_FRAME_MS.min(MAX_SCENE_MS / steps as f64)
    }
}
