//! Plays a run by moving between scenes, the instants at which playback stops to show a caption. Also steps through the
//! events that caused the verdict.

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::Instant;
use highwater_diagram::cluster::Motion;

use super::moments::end_of;
use super::player::SPEEDS;
use super::run_result::RunResult;
use super::state::Session;
use super::story::{Scene, Weight};

/// When playback skips at least this much idle time, the caption says so.
const LONG_GAP: Millis = Millis(2_000);
/// The extra time that playback waits before skipping a long idle period, in real ms. It lets the user act before a
/// simulated timeout fires.
const HOLD_BEFORE_GAP: f64 = 1_000.0;

/// The content of the caption that playback shows at the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The event to describe in run A and in run B.
    pub events: [Option<EventId>; 2],
    /// Whether to add the event's explanation. It is omitted when playback moves on too quickly to read it.
    pub explained: bool,
    /// The idle time that playback skipped just before this caption, if it was long.
    pub skipped: Option<Millis>,
}

impl Session {
    /// The playback speed, as a multiple of the normal pace.
    pub fn speed(&self) -> f64 {
        self.player.speed
    }

    /// The animation's progress from the playhead to the next caption. `None` after the user moves the playhead.
    pub fn motion(&self) -> Option<Motion> {
        Some(Motion {
            fraction: self.player.progress?,
            until: self.next_scene().at,
        })
    }

    /// The next instant at which playback stops to show a caption, or the end if there is none.
    pub fn next_scene(&self) -> Instant {
        let next = self
            .runs()
            .filter_map(|run| run.story.split(self.playhead).1.first());
        next.map(|scene| self.stop_for(scene))
            .fold(self.last(), Instant::min)
    }

    /// The previous instant at which playback stops to show a caption, or the beginning if there is none.
    pub fn previous_scene(&self) -> Instant {
        let now = self.playhead.min(self.settled(self.playhead.at));
        let previous = self.runs().filter_map(|run| {
            run.story
                .split(now)
                .0
                .iter()
                .map(|scene| self.stop_for(scene))
                .rfind(|stop| *stop < now)
        });
        previous.fold(self.begin(), Instant::max)
    }

    /// Returns the playhead position for `scene`. In an A/B comparison, this is after all events with the scene's
    /// timestamp, because the two runs may order those events differently.
    fn stop_for(&self, scene: &Scene) -> Instant {
        if self.compared.is_some() {
            self.settled(scene.instant.at)
        } else {
            scene.instant
        }
    }

    /// The instant after all events at time `at`, in both runs.
    fn settled(&self, at: Millis) -> Instant {
        self.runs()
            .map(|run| run.settle(at))
            .max()
            .unwrap_or_default()
    }

    fn scene(&self, run: &RunResult) -> Option<Scene> {
        run.story.split(self.playhead).0.last().copied()
    }

    /// The importance of the event that playback stops for at the playhead's time, if there is one.
    fn weight(&self) -> Option<Weight> {
        let scenes = self.runs().filter_map(|run| self.scene(run));
        scenes
            .filter(|scene| scene.instant.at == self.playhead.at)
            .map(|scene| scene.weight)
            .max()
    }

    /// Whether playback has no more captions to show before the end of the visible time range.
    pub(super) fn is_finished(&self) -> bool {
        let mut next = self
            .runs()
            .filter_map(|run| run.story.split(self.playhead).1.first());
        next.all(|scene| scene.instant > self.last())
    }

    /// The caption at the playhead.
    pub fn caption(&self) -> Caption {
        let latest = |run: &RunResult| {
            let scene = self.scene(run).map(|scene| (scene.instant, scene.event));
            // The user can also put the playhead on an event at which playback does not stop.
            let exact = run
                .moments
                .at(self.playhead)
                .filter(|(at, _)| *at == self.playhead);
            exact
                .into_iter()
                .chain(scene)
                .max_by_key(|(at, _)| *at)
                .map(|(at, event)| (at.at, event))
        };
        let both = [
            latest(&self.result),
            self.compared.as_ref().and_then(|b| latest(&b.result)),
        ];
        let newest = both.iter().flatten().map(|(at, _)| *at).max();
        let gap = self.playhead.at.since(self.previous_scene().at);
        Caption {
            events: match self.player.walk {
                Some(step) => [self.walk_steps().get(step).copied(), None],
                None => both.map(|found| {
                    found
                        .filter(|(at, _)| Some(*at) == newest)
                        .map(|(_, event)| event)
                }),
            },
            explained: !self.player.playing || self.weight() == Some(Weight::Major),
            skipped: (gap >= LONG_GAP && self.weight().is_some()).then_some(gap),
        }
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
        self.player.progress = Some(0.0);
        self.player.playing = true;
    }

    pub(super) fn play_pause(&mut self) {
        if self.player.progress.is_some() {
            self.player.playing = !self.player.playing;
        } else {
            let restart = !self.player.positioned || self.is_finished();
            self.play(restart.then(|| self.begin()), None);
        }
    }

    /// Advances playback by `elapsed` ms of real time, but never past the next stop, however large `elapsed` is.
    pub(super) fn tick(&mut self, elapsed: f64) {
        if !self.player.playing || !elapsed.is_finite() || elapsed <= 0.0 {
            return;
        }
        let end = self
            .player
            .stop_at
            .map_or(self.last(), |stop| stop.min(self.last()));
        let next = self.next_scene().min(end);
        let progress =
            self.player.progress.unwrap_or(0.0) + elapsed * self.player.speed / self.duration(next);
        if progress < 1.0 && self.playhead < end {
            self.player.progress = Some(progress);
        } else if next >= end.min(self.settled(end.at)) {
            self.seek(end.max(self.playhead));
        } else {
            self.playhead = next;
            self.player.progress = Some(0.0);
        }
    }

    /// How long playback takes from the playhead to `next` at normal speed, in real ms.
    fn duration(&self, next: Instant) -> f64 {
        let reading = match self.weight() {
            None => return 300.0,
            Some(Weight::Routine) => 250.0,
            Some(Weight::Minor) => 800.0,
            Some(Weight::Normal) => 1_300.0,
            Some(Weight::Major) => 2_800.0,
        };
        if next.at.since(self.playhead.at) >= LONG_GAP {
            reading + HOLD_BEFORE_GAP
        } else {
            reading
        }
    }

    /// The events that the guided walk-through visits: the causes of the verdict or, if nothing went wrong, the run's
    /// main events.
    pub fn walk_steps(&self) -> Vec<EventId> {
        let result = &self.result;
        let mut steps = result.verdict.chain.clone();
        if steps.is_empty() {
            let scenes = result.story.split(end_of(result.run.end)).0;
            let major = scenes
                .iter()
                .filter(|scene| scene.weight == Weight::Major)
                .count();
            let least = if major > 2 {
                Weight::Major
            } else {
                Weight::Normal
            };
            steps.extend(
                scenes
                    .iter()
                    .filter(|scene| scene.weight >= least)
                    .map(|scene| scene.event),
            );
        }
        steps.retain(|event| (self.begin()..=self.last()).contains(&result.run.after(*event)));
        steps
    }

    /// The current index into [`Session::walk_steps`], during a walk-through.
    pub fn walk_step(&self) -> Option<usize> {
        self.player.walk
    }

    pub(super) fn walk(&mut self, step: Option<usize>) {
        self.player.walk = None;
        if let Some(event) = step.and_then(|step| self.walk_steps().get(step).copied()) {
            self.seek(self.result.run.after(event));
            self.player.positioned = true;
            self.player.walk = step;
        }
    }
}
