//! Decides at which event each scene begins.

use std::mem::discriminant;

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind};
use highwater_core::kafka::ids::{BrokerSet, EventId, Millis};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::FetchMode;
use highwater_core::scenario::{Action, Script, Statement, StepOrigin};
use highwater_core::sim::{Instant, Run};

use super::{FetchRows, LONG_PAUSE, Opening, Role, Scene, ZoneChange, has_steady_traffic};
use crate::{BrokerExit, NOTICEABLE, PartitionChange, RunIndex, Service, Summary};

/// An ISR shrink at most this long after a step or timer counts as its result, and shares its
/// scene.
const MAX_DIRECT_SHRINK_DELAY: Millis = Millis(100);

/// Divides a run into scenes. The caller still has to set each scene's `end`, `events.end` and
/// `role`.
pub fn build_scenes(
    script: &Script,
    run: &Run,
    summary: &Summary,
    fetch_rows: FetchRows,
) -> Vec<Scene> {
    let ends = |service| {
        let with_sends = summary
            .outages
            .long_outages(service)
            .filter(move |outage| !outage.is_idle && summary.outages.resumes(service, outage));
        with_sends.filter_map(move |outage| Some((outage.period.end?, service)))
    };
    // Writes are inserted last, so they name the scene if both resume in the same millisecond.
    let recoveries: Map<_, _> = ends(Service::Reads).chain(ends(Service::Writes)).collect();

    let start = empty_scene(Opening::Start, 0, Instant::default(), fetch_rows);
    let mut builder = SceneBuilder {
        run,
        index: &summary.index,
        script,
        has_steady_traffic: has_steady_traffic(run),
        fetch_rows,
        scenes: vec![start],
        last_action_at: Millis(0),
        has_partition_changed: false,
        is_scene_closed: false,
        answered_query: None,
        timed_out: Vec::new(),
    };
    for events in run.events.chunk_by(|a, b| a.at == b.at) {
        for event in events {
            builder.add_event(event);
        }
        if let Some(service) = recoveries.get(&events[0].at) {
            builder.open_recovery_scene(*service, &events[events.len() - 1]);
        }
    }
    builder.scenes
}

/// Whether a step only lets time pass.
pub fn is_wait_step(action: &Action) -> bool {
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

/// The service whose client timed out, if `event` is such a timeout.
fn timed_out_service(event: &Event) -> Option<Service> {
    match (&event.kind, event.cause.rule) {
        (
            EventKind::DeliveryTimedOut { .. }
            | EventKind::ProduceCompleted {
                timed_out: true, ..
            },
            _,
        )
        | (_, Rule::ProducerRequestTimeout) => Some(Service::Writes),
        (_, Rule::ConsumerRequestTimeout) => Some(Service::Reads),
        _ => None,
    }
}

fn changes_leader_or_isr(change: &PartitionChange) -> bool {
    change.changes_leader() || change.before.isr != change.after.isr
}

/// Whether a send is scripted to lose a message or repeats another send. Such a send gets its own
/// scene, except under steady traffic.
fn is_lossy_or_repeated_send(action: &Action) -> bool {
    matches!(action, Action::Produce(call) if call.retry_of.is_some() || call.lose_request || call.lose_response)
}

/// Whether two steps are alike enough to share a scene. Sends with different `acks` are not, nor
/// are queries, because a scene reports only one response.
fn are_similar_steps(a: &Action, b: &Action) -> bool {
    match (a, b) {
        (Action::Traffic(_), _) => false,
        (Action::Produce(a), Action::Produce(b)) => a.acks == b.acks,
        (Action::Consume { .. } | Action::ListOffset { .. } | Action::EpochEnd { .. }, _) => false,
        _ => discriminant(a) == discriminant(b),
    }
}

/// The action and the zone's name, if the statement is a [`ZoneChange`].
fn zone_change(statement: &Statement) -> Option<(ZoneChange, String)> {
    let StepOrigin::Zone { name, action, .. } = statement.origin() else {
        return None;
    };
    let change = match action {
        Action::Kill(_) => ZoneChange::Kill,
        Action::Stop(_) => ZoneChange::Stop,
        Action::Start { .. } => ZoneChange::Start,
        Action::Blackhole(_) => ZoneChange::Blackhole,
        Action::Isolate(_) => ZoneChange::Isolate,
        Action::Heal(_) => ZoneChange::Heal,
        _ => return None,
    };
    Some((change, name.to_owned()))
}

fn empty_scene(opening: Opening, first_event: u32, start: Instant, fetch_rows: FetchRows) -> Scene {
    Scene {
        opening,
        steps: Vec::new(),
        quorum_steps: Vec::new(),
        events: first_event..first_event,
        start,
        end: start,
        busy_until: start.at,
        pause: Millis(0),
        role: Role::Context,
        is_cause: false,
        is_fault: false,
        zone: None,
        fetch_rows,
    }
}

struct SceneBuilder<'a> {
    run: &'a Run,
    index: &'a RunIndex,
    script: &'a Script,
    has_steady_traffic: bool,
    fetch_rows: FetchRows,
    scenes: Vec<Scene>,
    /// When the current scene opened, or the time of its latest step. Waits and sends under steady
    /// traffic do not update it.
    last_action_at: Millis,
    /// Whether the partition state changed or a log was truncated in the current scene. This ends a
    /// series of similar steps.
    has_partition_changed: bool,
    /// Whether a `check` has ended the current scene. With `fetch=manual`, it separates the rounds.
    is_scene_closed: bool,
    /// The response to the current scene's query, such as `consume`.
    answered_query: Option<EventId>,
    /// The services whose client already has a scene for a timeout. This keeps a client that
    /// retries from opening a scene for every request timeout.
    timed_out: Vec<Service>,
}

impl<'a> SceneBuilder<'a> {
    fn action(&self, step: u32) -> &'a Action {
        &self.run.scenario.steps[step as usize].action
    }

    /// The script statement that a step was expanded from. `None` if the parser added the step
    /// because a voter is initially down.
    fn statement(&self, step: u32) -> Option<&'a Statement> {
        let statement = &self.script.statements()[self.script.statement_of(step as usize)?];
        statement
            .steps
            .contains(&(step as usize))
            .then_some(statement)
    }

    fn add_event(&mut self, event: &Event) {
        if let EventKind::Step { step } = event.kind {
            return self.add_step(step, event);
        }

        if !event.idle && self.opens_timer_scene(event) {
            // After a timer has changed the cluster, a client's next timeout gets a scene again.
            match timed_out_service(event) {
                Some(service) => self.timed_out.push(service),
                None => self.timed_out.clear(),
            }
            let earlier = self.run.events[..event.id.0 as usize].iter().rev();
            let first = earlier.take_while(|other| other.at == event.at).last();
            self.open_scene(Opening::Timer(event.id), first.unwrap_or(event).id, event);
        } else if self.first_changes_start(event) {
            self.open_scene(Opening::Replication, EventId(0), event);
        } else if let Some(first) = self.outdates_query(event) {
            self.open_scene(Opening::Replication, first, event);
        }

        if let EventKind::QueryAnswered { .. } = event.kind {
            self.answered_query = Some(event.id);
        }
        self.has_partition_changed |= self.index.partition_change(event.id).is_some()
            || matches!(event.kind, EventKind::Truncated { .. });
    }

    /// Whether `event` is the first to change what the `Start` scene shows of a `start` section.
    fn first_changes_start(&self, event: &Event) -> bool {
        if self.scenes.len() > 1 || self.run.scenario.start.is_none() {
            return false;
        }

        match event.kind {
            EventKind::Appended { .. }
            | EventKind::Truncated { .. }
            | EventKind::HwChanged { .. } => true,
            _ => self
                .index
                .partition_change(event.id)
                .is_some_and(changes_leader_or_isr),
        }
    }

    /// If `event` changes the offsets that the current scene's query has reported, returns the
    /// first event that leads up to it.
    fn outdates_query(&self, event: &Event) -> Option<EventId> {
        let query = self.answered_query?;
        let changes_offsets = matches!(
            event.kind,
            EventKind::Appended { .. }
                | EventKind::Truncated { .. }
                | EventKind::HwChanged { leads: true, .. }
        );
        if !changes_offsets {
            return None;
        }

        let since_query = &self.run.events[query.0 as usize + 1..=event.id.0 as usize];
        since_query
            .iter()
            .find(|other| other.at == event.at)
            .map(|first| first.id)
    }

    /// Opens a scene where writes or reads resume, unless a recent step or timer scene already
    /// explains the recovery. `last` is the last event of the millisecond in which `service`
    /// resumes.
    fn open_recovery_scene(&mut self, service: Service, last: &Event) {
        let earlier = self.run.events[..=last.id.0 as usize].iter().rev();
        // Begin the scene up to `NOTICEABLE` earlier, so that it includes the requests that ended
        // the outage.
        let requests = earlier.take_while(|event| {
            last.at.since(event.at) < NOTICEABLE && !matches!(event.kind, EventKind::Step { .. })
        });
        if let Some(first) = requests.last()
            && last.at.since(self.last_action_at) >= LONG_PAUSE
        {
            self.open_scene(Opening::Recovery(service), first.id, last);
        }
    }

    fn add_step(&mut self, step: u32, event: &Event) {
        let action = self.action(step);
        let zone = self.statement(step).and_then(zone_change);
        // Keep the waits of a zone action, because an action on a zone with only a voter has no
        // other step to open its scene.
        if is_wait_step(action) && zone.is_none() {
            self.is_scene_closed |= *action == Action::Check
                && self.run.scenario.settings.fetch_mode == FetchMode::Manual;
            return;
        }

        let is_send = action.plain_send().is_some();
        let continues = self.continues_scene(step, event.at, zone.is_some());
        if !continues {
            if !is_send {
                self.timed_out.clear();
            }
            self.open_scene(Opening::Step(step), event.id, event);
        } else if !(is_send && self.has_steady_traffic) {
            self.last_action_at = event.at;
        }

        let is_quorum_step = self.is_quorum_step(step);
        if let Some(scene) = self.scenes.last_mut() {
            scene.steps.push(step);
            if is_quorum_step {
                scene.quorum_steps.push(step);
            }
            if !continues {
                scene.zone = zone;
            }
        }
    }

    fn is_quorum_step(&self, step: u32) -> bool {
        self.script.origin_of(step as usize) == Some(StepOrigin::Quorum)
    }

    /// Whether a step joins the current scene instead of opening its own.
    fn continues_scene(&self, step: u32, at: Millis, is_zone_change: bool) -> bool {
        let scene = &self.scenes[self.scenes.len() - 1];
        let action = self.action(step);
        let statement = self.statement(step);
        let is_send = action.plain_send().is_some();

        match scene.opening {
            Opening::Start | Opening::Replication => false,
            _ if self.is_scene_closed => false,
            _ if self.fetch_rows == FetchRows::Each && matches!(action, Action::Fetch { .. }) => {
                false
            }
            _ if is_lossy_or_repeated_send(action) && !self.has_steady_traffic => false,
            _ if is_send && self.has_steady_traffic => true,
            Opening::Timer(_) | Opening::Recovery(_) => false,
            Opening::Step(first) if is_zone_change || scene.zone.is_some() => {
                scene.zone.is_some() && self.statement(first) == statement
            }
            // Keep a controller quorum step in the same scene as the statement that caused it.
            Opening::Step(_) if self.is_quorum_step(step) || !scene.quorum_steps.is_empty() => {
                let mut earlier = scene.steps.iter().rev();
                earlier.any(|step| self.statement(*step) == statement)
            }
            Opening::Step(first) => {
                are_similar_steps(self.action(first), action)
                    && !is_lossy_or_repeated_send(self.action(first))
                    && !self.has_partition_changed
                    && at.since(self.last_action_at) < LONG_PAUSE
            }
        }
    }

    /// Whether this event opens an [`Opening::Timer`] scene: a session, transaction or client
    /// timeout, or a change of leader or ISR that is too late to be the direct result of the last
    /// step.
    fn opens_timer_scene(&self, event: &Event) -> bool {
        let since_action = event.at.since(self.last_action_at);
        let last = &self.scenes[self.scenes.len() - 1];
        let last_step = last
            .steps
            .last()
            .and_then(|s| self.run.steps.get(*s as usize)?.began);
        if since_action == Millis(0)
            || last_step == Some(event.at)
            || event.cause.rule == Rule::Script
        {
            return false;
        }

        match &event.kind {
            EventKind::BrokerFenced {
                session_expired, ..
            } => *session_expired,
            _ if let Some(change) = self.index.partition_change(event.id) => {
                let shrinks = change.is_proposed_by_leader() && change.shrinks_isr();
                changes_leader_or_isr(change)
                    && (since_action >= LONG_PAUSE
                        || change.expired_session().is_some()
                        || self.undoes_scene(change)
                        || (shrinks && since_action > MAX_DIRECT_SHRINK_DELAY))
            }
            _ if BrokerExit::of(event).is_some() => since_action >= LONG_PAUSE,
            EventKind::TransactionChanged { .. } => event.cause.rule == Rule::TransactionTimeout,
            // A delivery timeout reaches the application, so it gets a scene even after request
            // timeouts. Steady traffic would produce a series of these scenes, so there only the
            // producer's first timeout counts.
            EventKind::DeliveryTimedOut { .. } => {
                since_action >= LONG_PAUSE
                    && !(self.timed_out.contains(&Service::Writes) && self.has_steady_traffic)
            }
            _ => timed_out_service(event).is_some_and(|service| !self.timed_out.contains(&service)),
        }
    }

    /// Whether `change` reverses an earlier one of the current scene. A scene shows only the state
    /// at its end, which would hide the earlier change or contradict the title.
    fn undoes_scene(&self, change: &PartitionChange) -> bool {
        let scene = &self.scenes[self.scenes.len() - 1];
        let events = &self.run.events[scene.events.start as usize..change.event.0 as usize];
        let overlap = |a: BrokerSet, b: BrokerSet| a.iter().any(|id| b.contains(id));

        // A broker that leaves the ISR as it registers, and then rejoins, has simply restarted.
        let is_restart = |earlier: &PartitionChange| {
            matches!(
                (scene.opening, earlier.reason),
                (Opening::Step(_), ChangeReason::Registered { .. })
            )
        };
        let mut earlier = self.index.partition_changes_in(events).iter();
        let undoes_removal =
            earlier.any(|it| !is_restart(it) && overlap(it.left_isr(), change.joined_isr()));

        undoes_removal
            || scene.opening_change(self.index).is_some_and(|opening| {
                overlap(opening.joined_isr(), change.left_isr())
                    || (opening.changes_leader() && change.changes_leader())
            })
    }

    /// Opens a scene for `event`. It also takes the events that lead up to it, from `first` on.
    fn open_scene(&mut self, opening: Opening, mut first: EventId, event: &Event) {
        // Without a `start` section there is no initial state to show, so the new scene replaces
        // the `Start` scene.
        let starts_empty = self.run.scenario.start.is_none();
        if self
            .scenes
            .pop_if(|last| last.opening == Opening::Start && starts_empty)
            .is_some()
        {
            first = EventId(0);
        }

        self.scenes.push(Scene {
            pause: event.at.since(self.last_action_at),
            ..empty_scene(opening, first.0, self.run.after(event.id), self.fetch_rows)
        });
        self.last_action_at = event.at;
        self.has_partition_changed = false;
        self.is_scene_closed = false;
        self.answered_query = None;
    }
}
