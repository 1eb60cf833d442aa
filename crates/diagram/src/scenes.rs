//! Divides a run into scenes, the level above events.
//!
//! A scene opens at a step that does something, or where a timer changes the cluster, and lasts until the next one.
//! Story has a row for each scene, and playback moves by scene.

mod causes;
#[cfg(test)]
mod tests;

use std::mem::discriminant;
use std::ops::Range;

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::{Action, Script};
use highwater_core::sim::{Instant, Run, Verdict};
use highwater_i18n::Key;
use highwater_summary::{Answer, Prominence};

use crate::view::has_traffic;

/// A scene that follows at least this much time says so.
pub const LONG_PAUSE: Millis = Millis(2_000);

/// The scenes of a run, in order. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenes(Vec<Scene>);

/// A part of a run with one title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The reason that the scene begins.
    pub opening: Opening,
    /// The indexes of its script steps, without those that only wait.
    pub steps: Vec<u32>,
    /// The ids of its events.
    pub events: Range<u32>,
    /// The instant just after the event that opens it.
    pub start: Instant,
    /// The instant from which nothing visible changes until the next scene.
    pub end: Instant,
    /// The time since the previous scene's opening or last step.
    pub pause: Millis,
    /// The scene's part in the run's answer.
    pub role: Role,
    /// The verb and the zone, if the scene is a step on a whole zone.
    pub zone: Option<(String, String)>,
}

/// The reason that a scene begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    /// The run begins from a prepared state, or has no steps.
    Start,
    /// The script step with this index.
    Step(u32),
    /// A timer caused this event.
    Timer(EventId),
}

/// A scene's part in the run's answer, from least to most important.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The scene did not cause the answer.
    #[default]
    Context,
    /// The scene is one of the causes.
    Cause,
    /// A record that is lost later is acknowledged here.
    AckOfLost,
    /// Records are lost here.
    Loss,
}

impl Scenes {
    /// Finds the scenes of a run, and marks those that caused its answer.
    pub fn new(run: &Run, verdict: &Verdict, answer: &Answer) -> Scenes {
        Scenes::build(Builder::new(run), verdict, answer)
    }

    /// Like [`Scenes::new`], with one scene for each step of `script` on a whole zone.
    pub fn of_script(script: &Script, run: &Run, verdict: &Verdict, answer: &Answer) -> Scenes {
        let script = Some(script);
        Scenes::build(
            Builder {
                script,
                ..Builder::new(run)
            },
            verdict,
            answer,
        )
    }

    fn build(mut builder: Builder<'_>, verdict: &Verdict, answer: &Answer) -> Scenes {
        let run = builder.run;
        run.events.iter().for_each(|event| builder.add(event));
        let mut scenes = Scenes(builder.scenes);
        scenes.close(run);
        causes::mark(&mut scenes, run, verdict, answer);
        scenes
    }

    /// The scenes in order.
    pub fn all(&self) -> &[Scene] {
        &self.0
    }

    /// The index of the scene that is playing or has just ended at `instant`.
    pub fn index_at(&self, instant: Instant) -> usize {
        let begun = self.0.partition_point(|scene| scene.start <= instant);
        begun.saturating_sub(1)
    }

    /// The scene at [`Scenes::index_at`].
    pub fn at(&self, instant: Instant) -> &Scene {
        &self.0[self.index_at(instant)]
    }

    /// The ends of the last scene that is over at `instant`, and of the one after it.
    pub fn ends_around(&self, instant: Instant) -> (Option<Instant>, Option<Instant>) {
        let (over, later) = self
            .0
            .split_at(self.0.partition_point(|s| s.end <= instant));
        (over.last().map(|s| s.end), later.first().map(|s| s.end))
    }

    /// A place in the script for each scene: the last step so far, and the number of timers since then.
    /// Scenes of two runs of one script correspond if their places are equal.
    pub fn places(&self) -> impl Iterator<Item = (Option<u32>, usize)> {
        self.0.iter().scan((None, 0), |place, scene| {
            *place = match scene.opening {
                Opening::Start => (None, 0),
                Opening::Step(step) => (Some(step), 0),
                Opening::Timer(_) => (place.0, place.1 + 1),
            };
            Some(*place)
        })
    }

    /// Ends each scene where the next one begins.
    fn close(&mut self, run: &Run) {
        let mut next = run.events.len() as u32;
        for scene in self.0.iter_mut().rev() {
            scene.events.end = next;
            let events = &run.events[scene.events.start as usize..next as usize];
            let is_own_step = |e: &Event| matches!(e.kind, EventKind::Step { step } if scene.steps.last() == Some(&step));
            let last = events
                .iter()
                .rposition(|e| changes_picture(e) || is_own_step(e));
            // The events of one millisecond are shown together.
            let settled = last.and_then(|last| {
                let same_time = events[last..]
                    .iter()
                    .take_while(|e| e.at == events[last].at);
                same_time.last()
            });
            scene.end = settled.map_or(scene.start, |e| run.after(e.id).max(scene.start));
            next = scene.events.start;
        }
    }
}

/// Whether an event changes the cluster view. A failed attempt that will be repeated does not.
fn changes_picture(event: &Event) -> bool {
    let is_repeated = matches!(
        event.kind,
        EventKind::MessageLost { .. }
            | EventKind::FetchFailed { .. }
            | EventKind::RegistrationRefused { .. }
            | EventKind::Step { .. }
    );
    let is_role = matches!(
        event.kind,
        EventKind::BecameFollower { .. } | EventKind::IsrLearned { .. }
    );
    is_role || (!is_repeated && Prominence::Change.includes(event))
}

/// The title of a scene in which this verb acts on a whole zone. Other verbs are titled by their brokers.
pub(crate) fn zone_phrase(verb: &str) -> Option<Key> {
    Some(match verb {
        "kill" => Key::SceneZoneKill,
        "stop" => Key::SceneZoneStop,
        "start" | "restart" => Key::SceneZoneRestart,
        "blackhole" => Key::SceneZoneBlackhole,
        "isolate" => Key::SceneZoneIsolate,
        "heal" => Key::SceneZoneHeal,
        _ => return None,
    })
}

/// Whether a step only lets time pass.
fn only_waits(action: &Action) -> bool {
    matches!(
        action,
        Action::AwaitFenced(_)
            | Action::AwaitUnfenced(_)
            | Action::AwaitIsr(_)
            | Action::AwaitAck(_)
            | Action::Wait(_)
            | Action::Check
    )
}

/// The client that gives up on a request or a send in this event: 0 for the producer, 1 for the consumer.
fn timed_out_client(event: &Event) -> Option<usize> {
    match (&event.kind, event.cause.rule) {
        (
            EventKind::DeliveryTimedOut { .. }
            | EventKind::ProduceCompleted {
                timed_out: true, ..
            },
            _,
        )
        | (_, Rule::ProducerRequestTimeout) => Some(0),
        (_, Rule::ConsumerRequestTimeout) => Some(1),
        _ => None,
    }
}

/// Whether a send is rigged to lose a message or repeats another, which makes it a scene of its own.
fn is_rigged_send(action: &Action) -> bool {
    matches!(action, Action::Produce(call) if call.retry_of.is_some() || call.lose_request || call.lose_response)
}

/// Whether two steps can share a title. Sends with different `acks` cannot.
fn is_same_kind(a: &Action, b: &Action) -> bool {
    match (a, b) {
        (Action::Produce(a), Action::Produce(b)) => a.acks == b.acks,
        _ => discriminant(a) == discriminant(b),
    }
}

pub(crate) fn is_on_controller(action: &Action) -> bool {
    matches!(
        *action,
        Action::KillController
            | Action::StartController
            | Action::CONTROLLER_FAILOVER
            | Action::CONTROLLER_RETURN
    )
}

struct Builder<'a> {
    run: &'a Run,
    script: Option<&'a Script>,
    has_traffic: bool,
    scenes: Vec<Scene>,
    /// When the current scene opened or, if later, had its last step.
    last_action: Millis,
    /// Whether something has happened since then that separates two steps of one kind.
    is_eventful: bool,
    /// Whether the producer and the consumer have timed out since the last scene that was not a send. Later timeouts
    /// only repeat that.
    has_timed_out: [bool; 2],
}

impl<'a> Builder<'a> {
    fn new(run: &'a Run) -> Builder<'a> {
        let first = Scene {
            opening: Opening::Start,
            steps: Vec::new(),
            events: 0..0,
            start: Instant::default(),
            end: Instant::default(),
            pause: Millis(0),
            role: Role::Context,
            zone: None,
        };
        Builder {
            run,
            script: None,
            has_traffic: has_traffic(run),
            scenes: vec![first],
            last_action: Millis(0),
            is_eventful: false,
            has_timed_out: [false; 2],
        }
    }

    fn action(&self, step: u32) -> &'a Action {
        &self.run.scenario.steps[step as usize].action
    }

    fn add(&mut self, event: &Event) {
        if let EventKind::Step { step } = event.kind {
            return self.add_step(step, event);
        }
        if !event.idle && self.is_timer(event) {
            match timed_out_client(event) {
                Some(client) => self.has_timed_out[client] = true,
                None => self.has_timed_out = [false; 2],
            }
            let earlier = self.run.events[..event.id.0 as usize].iter().rev();
            let first = earlier.take_while(|other| other.at == event.at).last();
            self.open(Opening::Timer(event.id), first.unwrap_or(event).id, event);
        }
        self.is_eventful |= matches!(
            event.kind,
            EventKind::PartitionChanged { .. } | EventKind::Truncated { .. }
        );
    }

    fn add_step(&mut self, step: u32, event: &Event) {
        let action = self.action(step);
        let statement = (self.script)
            .and_then(|script| script.statements().get(script.statement_of(step as usize)?));
        let zone = statement.and_then(|statement| statement.zone_action());
        let zone = zone.filter(|(verb, _)| zone_phrase(verb).is_some());
        // A zone that holds only a voter has no other step to show.
        if only_waits(action) && zone.is_none() {
            return;
        }
        let in_zone_scene = self.scenes[self.scenes.len() - 1].zone.is_some();
        let is_send = matches!(action, Action::Produce(_));
        let continues = match self.scenes[self.scenes.len() - 1].opening {
            Opening::Start => false,
            _ if is_rigged_send(action) && !self.has_traffic => false,
            _ if is_send && self.has_traffic => true,
            Opening::Timer(_) => false,
            Opening::Step(first) if zone.is_some() || in_zone_scene => {
                in_zone_scene && statement.is_some_and(|own| own.steps.contains(&(first as usize)))
            }
            // A step on a voter also stops or starts the controller.
            Opening::Step(first)
                if is_on_controller(action) || is_on_controller(self.action(first)) =>
            {
                statement.is_some_and(|own| own.steps.contains(&(first as usize)))
            }
            Opening::Step(first) => {
                is_same_kind(self.action(first), action)
                    && !is_rigged_send(self.action(first))
                    && !self.is_eventful
                    && event.at.since(self.last_action) < LONG_PAUSE
            }
        };
        if !continues {
            self.has_timed_out = self.has_timed_out.map(|before| before && is_send);
            self.open(Opening::Step(step), event.id, event);
        } else if !(is_send && self.has_traffic) {
            self.last_action = event.at;
        }
        if let Some(scene) = self.scenes.last_mut() {
            scene.steps.push(step);
            if !continues {
                scene.zone = zone.map(|(verb, zone)| (verb.to_owned(), zone.to_owned()));
            }
        }
    }

    fn is_timer(&self, event: &Event) -> bool {
        let since = event.at.since(self.last_action);
        let last = &self.scenes[self.scenes.len() - 1];
        let last_step = last
            .steps
            .last()
            .and_then(|s| self.run.steps.get(*s as usize)?.began);
        if since == Millis(0) || last_step == Some(event.at) || event.cause.rule == Rule::Script {
            return false;
        }
        match &event.kind {
            EventKind::BrokerFenced {
                session_expired, ..
            } => *session_expired,
            EventKind::PartitionChanged {
                before,
                after,
                reason,
                ..
            } => {
                let shrinks = matches!(reason, ChangeReason::AlterPartition(_))
                    && after.isr.len() < before.isr.len();
                let is_visible = (before.leader, &before.isr) != (after.leader, &after.isr);
                let is_timed = matches!(reason, ChangeReason::SessionExpired(_));
                is_visible && (since >= LONG_PAUSE || is_timed || (shrinks && since > Millis(100)))
            }
            EventKind::TransactionChanged { .. } => event.cause.rule == Rule::TransactionTimeout,
            // The application sees an expired send even if its requests had timed out before.
            EventKind::DeliveryTimedOut { .. } => {
                since >= LONG_PAUSE && !(self.has_timed_out[0] && self.has_traffic)
            }
            _ => timed_out_client(event).is_some_and(|client| !self.has_timed_out[client]),
        }
    }

    fn open(&mut self, opening: Opening, mut first: EventId, event: &Event) {
        // An empty cluster needs no scene of its own.
        let is_plain_start = self.run.scenario.start.is_none();
        if self
            .scenes
            .pop_if(|last| last.opening == Opening::Start && is_plain_start)
            .is_some()
        {
            first = EventId(0);
        }
        let start = self.run.after(event.id);
        self.scenes.push(Scene {
            opening,
            steps: Vec::new(),
            events: first.0..first.0,
            start,
            end: start,
            pause: event.at.since(self.last_action),
            role: Role::Context,
            zone: None,
        });
        (self.last_action, self.is_eventful) = (event.at, false);
    }
}
