//! The part of a run that a lesson step plays.

use std::sync::LazyLock;

use highwater_core::scenario::Script;
use highwater_core::sim::Instant;
use highwater_diagram::part::{FigurePart, Mask, Parts};
use highwater_lab::session::widget::Window;
use highwater_lab::session::{Command, Session};
use serde::{Deserialize, Serialize};

use crate::decision::Decisions;
use crate::lanes::StepLanes;
use crate::marks::LessonMarks;
use crate::query::Query;
use crate::walkthrough::Walkthrough;

/// Playback of a lesson step's outcome or of a challenge's move is sped up to fit in this many
/// wall-clock ms.
pub const MAX_OUTCOME_PLAYBACK_MS: f64 = 2_600.0;

/// A view in which a lesson step can show its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum View {
    /// The brokers and their logs.
    Cluster,
    Timelines,
    /// Requests and responses.
    Messages,
    /// Broker state and operator tools.
    Inspector,
}

/// The time range of a run that a lesson step plays, and the views that show it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LessonClip {
    /// One script, or two to compare.
    pub scripts: Vec<String>,
    /// The instant at which the timelines view starts. Used only if the timelines view is the main
    /// view.
    pub from: Option<Instant>,
    /// The instant at which playback waits for the reader. In a step without playback it equals
    /// `outcome` and `end`.
    pub pause: Instant,
    /// The instant that the step is about, where playback stops.
    pub outcome: Instant,
    /// The last instant that the reader can play to. Until the reader answers or starts playback,
    /// the limit is `pause`.
    pub end: Instant,
    /// The lanes under the cluster.
    pub lanes: Option<StepLanes>,
    /// The highlighted record.
    pub record: Option<u64>,
    /// The main view, then the views that start collapsed.
    pub views: Vec<View>,
    /// The parts to draw, such as the followers or the HW. They apply to the cluster view and to
    /// whichever view is the main one.
    pub parts: Parts,
    /// The marks that the step adds to the cluster view.
    pub marks: LessonMarks,
    /// The parts that would reveal the answer. The cluster view hides them until the reader has
    /// answered.
    pub spoilers: Vec<FigurePart>,
    /// The values that the cluster view replaces with "?" until the reader has answered.
    pub masks: Vec<Mask>,
    /// Those of `masks` that the author named in `hide`. Only they apply before the question
    /// appears.
    pub lead_up_masks: Vec<Mask>,
    /// Whether the step shows playback captions and lists the run's settings. A step that compares
    /// two runs does neither.
    pub narrate: bool,
    /// Whether playback advances one captioned event, such as a request or an append, at a time.
    /// Such a step is not sped up to fit [`MAX_OUTCOME_PLAYBACK_MS`].
    pub plays_by_event: bool,
    /// The metrics shown under the picture, such as `metric IsrShrinksPerSec of 1`.
    pub metrics: Vec<Query>,
    /// Whether the producer is labelled as a consumer group, whose writes are offset commits.
    pub group: bool,
    pub walkthrough: Option<Walkthrough>,
    pub decisions: Decisions,
}

impl LessonClip {
    /// Whether the main view is the cluster view, which is animated. The timelines view is static.
    pub fn is_animated(&self) -> bool {
        self.views.first() == Some(&View::Cluster)
    }

    /// Lets the reader play up to `end`, and starts playback from `pause` to `outcome`.
    pub fn play_outcome(&self, session: &mut Session) {
        self.play_from(self.pause, session);
    }

    /// Where a replay begins. A comparison that opens as a still picture plays from the start of
    /// its runs. A walkthrough has no replay, because its sentences lead back.
    pub fn replay_start(&self) -> Option<Instant> {
        if self.walkthrough.is_some() {
            return None;
        }

        let is_still_comparison = self.scripts.len() == 2 && self.pause == self.outcome;
        let start = if is_still_comparison {
            Instant::default()
        } else {
            self.pause
        };
        (self.is_animated() && start < self.outcome).then_some(start)
    }

    pub fn replay(&self, session: &mut Session) {
        if let Some(start) = self.replay_start() {
            self.play_from(start, session);
        }
    }

    fn play_from(&self, start: Instant, session: &mut Session) {
        session.set_until(Some(self.end));
        session.apply(Command::Play {
            from: Some(start),
            to: Some(self.outcome),
        });
        if !self.plays_by_event {
            session.speed_up_to_fit(MAX_OUTCOME_PLAYBACK_MS);
        }
    }

    /// Builds the step's session. A second script becomes run B. The playhead is at `pause`, or at
    /// `outcome` once `answered`.
    pub fn session(&self, answered: bool) -> Session {
        let mut session = self.sandbox();
        session.disable_live_play();
        if let Some(Ok(other)) = self.scripts.get(1).map(|script| Script::parse(script)) {
            session.run_script_as_b(other);
        }
        if !self.is_animated()
            && let Some(from) = self.from
        {
            session.set_window(Window {
                from: from.at,
                to: None,
            });
        }

        let (limit, playhead) = if answered {
            (self.end, self.outcome)
        } else {
            (self.pause, self.pause)
        };
        session.apply(Command::PlayByEvent(self.plays_by_event));
        session.set_until(Some(limit));
        session.apply(Command::Seek(playhead));
        session
    }

    /// The parts of the cluster view, before or after the reader has answered.
    pub fn cluster_parts(&self, is_asking: bool) -> Parts {
        if is_asking {
            self.parts
                .without(self.spoilers.iter().copied())
                .with_masks(&self.masks)
        } else {
            self.parts
        }
    }

    /// Like [`LessonClip::cluster_parts`], at `now`. The moments that lead up to a question are its
    /// premise, so the value that it asks for is masked only from the last of them on.
    pub fn cluster_parts_at(&self, is_asking: bool, now: Instant) -> Parts {
        let last_premise = self
            .walkthrough
            .as_ref()
            .and_then(|own| own.moments[..own.lead_up].last());

        if is_asking && last_premise.is_some_and(|moment| now < moment.at) {
            self.parts
                .without(self.spoilers.iter().copied())
                .with_masks(&self.lead_up_masks)
        } else {
            self.cluster_parts(is_asking)
        }
    }

    /// Whether the cluster view hides anything until the reader has answered.
    pub fn has_spoilers(&self) -> bool {
        !self.spoilers.is_empty() || !self.masks.is_empty()
    }

    /// Whether `view` could reveal the answer, and so stays locked until the reader has answered.
    /// The cluster view is never locked, because it hides the spoilers itself.
    pub fn gives_answer_away(&self, view: View) -> bool {
        match view {
            View::Cluster => false,
            View::Timelines | View::Messages => self.has_spoilers(),
            View::Inspector => true,
        }
    }

    /// Builds a session of the first script for the reader to change. It starts at `pause` and can
    /// play the whole run.
    pub fn sandbox(&self) -> Session {
        // Clone a cached session, because `Session::default` runs a simulation and the site build
        // needs hundreds of sessions.
        static NEW: LazyLock<Session> = LazyLock::new(Session::default);
        let mut session = NEW.clone();
        session.apply(Command::OpenText(
            self.scripts.first().cloned().unwrap_or_default(),
        ));
        session.apply(Command::Select(self.record));
        session.apply(Command::Seek(self.pause));
        session
    }
}
