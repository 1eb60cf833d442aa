//! Divides a run into scenes, which are groups of consecutive events.
//!
//! A scene can begin at a script step, where the state of a `start` section first changes, where a
//! timer changes the cluster or a client times out, or where writes or reads resume after a long
//! outage. The Story view has a row for each scene, and playback moves by scene.

mod builder;
mod causes;
#[cfg(test)]
mod tests;

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::{Action, Script};
use highwater_core::sim::{Instant, Run, Verdict};

pub use builder::is_wait_step;
pub use causes::deciding_event;

use crate::index::{PartitionChange, RunIndex};
use crate::{Prominence, Service, Summary};

/// A run with more sends than this counts as steady traffic, and its sends are merged into the
/// surrounding scenes.
const MAX_SENDS_WITH_OWN_SCENES: usize = 20;

/// Whether a run has a `traffic` step or many sends. Its sends then join the current scene instead
/// of opening their own.
pub fn has_steady_traffic(run: &Run) -> bool {
    let steps = run.scenario.steps.iter();
    let sends = steps.filter(|step| matches!(step.action, Action::Produce(_)));
    run.scenario.has_traffic() || sends.count() > MAX_SENDS_WITH_OWN_SCENES
}

/// A gap of at least this length counts as a long pause. Story and playback point it out, and a
/// step, timer or recovery that follows it usually opens a new scene.
pub const LONG_PAUSE: Millis = Millis(2_000);

/// How a script's `fetch` steps become scenes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FetchRows {
    /// Consecutive steps share a scene, as other similar steps do.
    #[default]
    Merged,
    /// Each step has its own scene, which shows its offset and what the leader knows.
    Each,
}

/// The scenes of a run, in order. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenes(Vec<Scene>);

/// A group of consecutive events that the views show under one title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    pub opening: Opening,
    /// The indexes of the scene's script steps. Steps that only wait are omitted, unless they
    /// belong to a [`ZoneChange`].
    pub steps: Vec<u32>,
    /// The subset of `steps` that the parser added, such as stopping the controller when the voters
    /// lose their majority.
    pub quorum_steps: Vec<u32>,
    /// The ids of the scene's events.
    pub events: Range<u32>,
    /// The instant just after the event that opens the scene.
    pub start: Instant,
    /// The instant from which nothing visible changes until the next scene.
    pub end: Instant,
    /// The time of `end`, or of the last step if a restarted broker then waits to register.
    pub busy_until: Millis,
    /// The quiet time before this scene, counted from the previous scene's last step or, if it has
    /// none, from its start. Sends under steady traffic do not count as steps.
    pub pause: Millis,
    /// Whether and how the scene contributed to the run's loss or delay.
    pub role: Role,
    /// Whether the scene has an entry of the result's list, whatever else its `role` says.
    pub is_cause: bool,
    /// Whether one of those entries is a fault.
    pub is_fault: bool,
    /// The action and the zone's name, if a step of a [`ZoneChange`] opened the scene.
    pub zone: Option<(ZoneChange, String)>,
    /// The rule by which the run was divided.
    pub fetch_rows: FetchRows,
}

impl Scene {
    /// The change to the partition with which a timer opens the scene, if one does.
    pub fn opening_change<'a>(&self, index: &'a RunIndex) -> Option<&'a PartitionChange> {
        match self.opening {
            Opening::Timer(event) => index.partition_change(event),
            _ => None,
        }
    }
}

/// An action on a whole zone that is shown as one scene, although it expands to several steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoneChange {
    Kill,
    Stop,
    Start,
    Blackhole,
    Isolate,
    Heal,
}

/// The reason that a scene begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    /// The initial state, as typed. If the script has no `start` section, the next scene replaces
    /// this one.
    Start,
    /// A log, a HW or the partition changes after a `start` section or a query has shown it.
    Replication,
    /// The script step with this index.
    Step(u32),
    /// An event that a timer caused, such as the fencing of a broker whose session expired.
    Timer(EventId),
    /// Writes or reads resume after a long outage with no recent step or timer scene to explain it,
    /// for example because a client refreshes its metadata.
    Recovery(Service),
}

/// How a scene contributed to the run's loss or delay, from least to most important.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The scene caused no reported loss or delay.
    #[default]
    Context,
    /// The scene is one of the causes of the reported problem.
    Cause,
    /// The scene has the ack of a record that is lost later.
    AckOfLost,
    /// Records are lost in the scene.
    Loss,
}

impl Scenes {
    /// Finds the scenes of a script's run, and sets the [`Role`] of each.
    pub fn new(script: &Script, run: &Run, verdict: &Verdict, summary: &Summary) -> Scenes {
        Scenes::with_fetch_rows(script, run, verdict, summary, FetchRows::Merged)
    }

    /// Like [`Scenes::new`], with a choice of how `fetch` steps are grouped.
    pub fn with_fetch_rows(
        script: &Script,
        run: &Run,
        verdict: &Verdict,
        summary: &Summary,
        fetch_rows: FetchRows,
    ) -> Scenes {
        let mut scenes = Scenes(builder::build_scenes(script, run, summary, fetch_rows));
        scenes.set_ends(run);
        causes::assign_roles(&mut scenes, run, verdict, summary);
        scenes
    }

    pub fn fetch_rows(&self) -> FetchRows {
        self.0[0].fetch_rows
    }

    /// The scenes in order of time. The slice is never empty.
    pub fn all(&self) -> &[Scene] {
        &self.0
    }

    /// The index of the scene that is playing or has just ended at `instant`.
    pub fn index_at(&self, instant: Instant) -> usize {
        let begun = self.0.partition_point(|scene| scene.start <= instant);
        begun.saturating_sub(1)
    }

    /// The scene that is playing or has just ended at `instant`.
    pub fn at(&self, instant: Instant) -> &Scene {
        &self.0[self.index_at(instant)]
    }

    /// Returns the nearest scene ends on either side of `instant`: the last at or before it, and
    /// the first after it.
    pub fn ends_around(&self, instant: Instant) -> (Option<Instant>, Option<Instant>) {
        let (over, later) = self
            .0
            .split_at(self.0.partition_point(|s| s.end <= instant));
        (over.last().map(|s| s.end), later.first().map(|s| s.end))
    }

    /// Returns a key for each scene, for matching the scenes of two runs of one script. A scene
    /// opened by step 3 has `(Some(3), 0)`, and the timer or recovery scenes that follow it have
    /// `(Some(3), 1)`, `(Some(3), 2)` and so on.
    pub fn script_positions(&self) -> impl Iterator<Item = (Option<u32>, usize)> {
        self.0.iter().scan((None, 0), |place, scene| {
            *place = match scene.opening {
                Opening::Start => (None, 0),
                Opening::Step(step) => (Some(step), 0),
                Opening::Replication | Opening::Timer(_) | Opening::Recovery(_) => {
                    (place.0, place.1 + 1)
                }
            };
            Some(*place)
        })
    }

    /// Sets each scene's `events.end` and `end`, which depend on where the next scene begins.
    fn set_ends(&mut self, run: &Run) {
        let mut next = run.events.len() as u32;
        for scene in self.0.iter_mut().rev() {
            scene.events.end = next;
            scene.end = match last_shown_event(run, scene) {
                Some(event) => run.after(event.id).max(scene.start),
                None => scene.start,
            };
            scene.busy_until = last_step_before_refusal(run, scene).unwrap_or(scene.end.at);
            next = scene.events.start;
        }
    }
}

/// The time of a scene's last step, if the controller refuses a registration after it.
fn last_step_before_refusal(run: &Run, scene: &Scene) -> Option<Millis> {
    let step = &run.steps[*scene.steps.last()? as usize];
    let later = run
        .events
        .get(step.event?.0 as usize..scene.events.end as usize)?;
    let is_refusal = |it: &Event| matches!(it.kind, EventKind::RegistrationRefused { .. });
    step.began.filter(|_| later.iter().any(is_refusal))
}

/// The event after which nothing visible changes in a scene.
fn last_shown_event<'a>(run: &'a Run, scene: &Scene) -> Option<&'a Event> {
    let events = &run.events[scene.events.start as usize..scene.events.end as usize];
    let last_change = events.iter().rposition(|event| match event.kind {
        EventKind::Step { step } => scene.steps.last() == Some(&step),
        EventKind::FollowerStateUpdated { .. } if scene.fetch_rows == FetchRows::Each => true,
        _ => changes_cluster_view(event),
    })?;

    // The views show the events of one millisecond together.
    events[last_change..]
        .iter()
        .take_while(|event| event.at == events[last_change].at)
        .last()
}

/// Whether an event changes the cluster as the UI draws it. Failed attempts, such as a lost
/// message, change nothing. ISR proposals are excluded because the UI shows only the controller's
/// decision.
fn changes_cluster_view(event: &Event) -> bool {
    let is_attempt = matches!(
        event.kind,
        EventKind::MessageLost { .. }
            | EventKind::IsrProposed { .. }
            | EventKind::FetchFailed { .. }
            | EventKind::RegistrationRefused { .. }
            | EventKind::Step { .. }
    );
    let updates_role_or_isr = matches!(
        event.kind,
        EventKind::BecameFollower { .. } | EventKind::IsrLearned { .. }
    );
    updates_role_or_isr || (!is_attempt && Prominence::Change.is_reached_by(event))
}
