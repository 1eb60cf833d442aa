//! The title of a scene, in plain words.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::Action;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::arg::{broker_list, list};
use highwater_i18n::keys::slot;
use highwater_i18n::step::step_of_run;
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::scenes::{Opening, Scene, ZoneChange};
use highwater_summary::{BrokerExit, ExitReason, RunIndex, Service};

use super::fetches::title_of_fetches;
use crate::steps::labels::describe_no_leader;

/// The title of a scene, covering its steps up to `until`.
pub fn scene_title(
    text: &Text,
    run: &Run,
    index: &RunIndex,
    scene: &Scene,
    until: Instant,
) -> String {
    if let Some((change, zone)) = &scene.zone {
        let phrase = match change {
            ZoneChange::Kill => Key::SceneZoneKill,
            ZoneChange::Stop => Key::SceneZoneStop,
            ZoneChange::Start => Key::SceneZoneRestart,
            ZoneChange::Blackhole => Key::SceneZoneBlackhole,
            ZoneChange::Isolate => Key::SceneZoneIsolate,
            ZoneChange::Heal => Key::SceneZoneHeal,
        };
        return text.fill(phrase, &[(slot::name, Arg::from(zone))]);
    }

    match scene.opening {
        Opening::Start if run.scenario.start.is_some() => say!(text, SceneStart),
        Opening::Start => say!(text, SceneEmpty),
        Opening::Replication => say!(text, SceneReplication),
        Opening::Timer(event) => {
            title_of_timer_event(text, run, index, &run.events[event.0 as usize])
        }
        Opening::Recovery(Service::Writes) => say!(text, SceneWritesResume),
        Opening::Recovery(Service::Reads) => say!(text, SceneReadsResume),
        Opening::Step(first) => {
            let steps = steps_in_title(run, scene, first, until);
            title_of_sends(text, run, scene, &steps, until)
                .or_else(|| title_of_fetches(text, run, scene, &steps))
                .or_else(|| title_of_link_cuts(text, run, &steps))
                .or_else(|| title_of_broker_steps(text, run, index, &steps))
                .unwrap_or_else(|| fallback_title(text, run, &steps))
        }
    }
}

/// The steps that the title names, for a scene that opens with the step `first`.
fn steps_in_title(run: &Run, scene: &Scene, first: u32, until: Instant) -> Vec<u32> {
    let action = |step: u32| &run.scenario.steps[step as usize].action;
    // Stopping a quorum voter can add a generated step that stops the controller. Take the title
    // from the step that the script's author wrote.
    let is_written = |step: &u32| !scene.quorum_steps.contains(step);
    let first = scene
        .steps
        .iter()
        .copied()
        .find(is_written)
        .unwrap_or(first);

    let is_send = |step: u32| action(step).plain_send().is_some();
    let has_begun = |step: u32| {
        run.steps[step as usize]
            .event
            .is_some_and(|event| run.after(event) <= until)
    };

    // Do not mix sends with other steps in a title, because background traffic also sends during a
    // fault's scene.
    let mut steps = scene.steps.clone();
    steps.retain(|&step| {
        let is_alike = is_send(step) == is_send(first) && is_written(&step);
        step == first || (has_begun(step) && is_alike)
    });
    steps
}

/// Returns a title such as "Send m4–m40" if the steps are sends. Leaves one or two sends to
/// [`fallback_title`] if the first sets `acks` or a target broker, because the short title would
/// hide those options.
fn title_of_sends(
    text: &Text,
    run: &Run,
    scene: &Scene,
    steps: &[u32],
    until: Instant,
) -> Option<String> {
    let call = run.scenario.steps[*steps.first()? as usize]
        .action
        .plain_send()?;
    if steps.len() <= 2 && (call.to.is_some() || call.acks.is_some()) {
        return None;
    }

    let end = (scene.events.end as usize).min(run.events_before(until));
    let events = run.events.get(scene.events.start as usize..end)?;
    let mut calls = events.iter().filter_map(|event| match event.kind {
        EventKind::ProduceCalled {
            first_record,
            count,
            ..
        } => Some((first_record, first_record + count)),
        _ => None,
    });
    let (first, end) = calls.next()?;
    let count = calls.map(|(_, end)| end).fold(end, u64::max) - first;

    let records = Arg::Records { first, count };
    Some(if call.retry_of.is_some() {
        say!(text, SceneResend, records)
    } else if call.lose_request {
        say!(text, SceneRequestLost, records)
    } else if call.lose_response {
        say!(text, SceneResponseLost, records)
    } else {
        say!(text, SceneSend, records)
    })
}

/// Returns a title such as "Broker 3 is cut off from brokers 1 and 2". Every step must cut a link
/// between brokers, and one broker must be on all of those links.
fn title_of_link_cuts(text: &Text, run: &Run, steps: &[u32]) -> Option<String> {
    let link = |step: &u32| match run.scenario.steps[*step as usize].action {
        Action::Cut(Node::Broker(a), Node::Broker(b)) => Some([a, b]),
        _ => None,
    };
    let links: Vec<[BrokerId; 2]> = steps.iter().map(link).collect::<Option<_>>()?;
    if let [only] = links[..] {
        return Some(say!(text, SceneCut, brokers = only.to_vec()));
    }

    let is_in_all = |id: &BrokerId| links.iter().all(|link| link.contains(id));
    let broker = links.first()?.iter().copied().find(is_in_all)?;
    let ends = links.iter().flatten().copied();
    let others = broker_list(&ends.filter(|id| *id != broker).collect());
    Some(say!(text, SceneCutFrom, broker, brokers = others))
}

/// Returns one title for steps that act on brokers, such as "Brokers 2 and 3 restart", using the
/// last step's verb. Also covers "The controller goes down", "The controller is back" and "The
/// network recovers". An impossible step gives `None`.
fn title_of_broker_steps(
    text: &Text,
    run: &Run,
    index: &RunIndex,
    steps: &[u32],
) -> Option<String> {
    let mut brokers = BrokerSet::new();
    let mut phrase = None;
    for step in steps {
        let action = &run.scenario.steps[*step as usize].action;
        if matches!(
            run.steps[*step as usize].outcome,
            StepOutcome::Impossible(_)
        ) {
            return None;
        }
        match *action {
            Action::KillController => return Some(say!(text, SceneControllerDown)),
            Action::StartController => return Some(say!(text, SceneControllerUp)),
            Action::HealAll => return Some(say!(text, SceneHealAll)),
            _ => {}
        }

        let (broker, mut key) = broker_and_title_key(action)?;
        let before =
            index.status_after_events(run.steps[*step as usize].event.map_or(0, |event| event.0));
        if matches!(action, Action::PauseFetch(_)) && before.down.contains(broker) {
            key = Key::SceneWillNotFetch;
        }
        brokers.insert(broker);
        phrase = Some(key);
    }

    Some(text.fill(
        phrase?,
        &[(slot::brokers, Arg::from(&broker_list(&brokers)))],
    ))
}

fn broker_and_title_key(action: &Action) -> Option<(BrokerId, Key)> {
    Some(match *action {
        Action::Stop(broker) => (broker, Key::SceneStop),
        Action::Kill(broker) => (broker, Key::SceneKill),
        Action::PowerLoss { broker, .. } => (broker, Key::ScenePowerLoss),
        Action::Start { broker, .. } => (broker, Key::SceneRestart),
        Action::Bounce { broker, .. } => (broker, Key::SceneBounce),
        Action::PauseFetch(broker) => (broker, Key::ScenePauseFetch),
        Action::ResumeFetch(broker) => (broker, Key::SceneResumeFetch),
        Action::CatchUp(broker) => (broker, Key::SceneCatchUp),
        Action::Freeze(broker) => (broker, Key::SceneFreeze),
        Action::Thaw(broker) => (broker, Key::SceneThaw),
        Action::Wipe(broker) => (broker, Key::SceneWipe),
        Action::Blackhole(broker) => (broker, Key::SceneBlackhole),
        Action::Isolate(broker) => (broker, Key::SceneIsolate),
        Action::Heal(broker) => (broker, Key::SceneHeal),
        Action::HoldMetadata(broker) => (broker, Key::SceneHoldMetadata),
        Action::DeliverMetadata { broker, .. } => (broker, Key::SceneDeliverMetadata),
        _ => return None,
    })
}

/// Returns a title that describes one or two steps in full. With more, it describes the first and
/// counts the others.
fn fallback_title(text: &Text, run: &Run, steps: &[u32]) -> String {
    let named = if steps.len() > 2 { 1 } else { 2 };
    let phrases = steps
        .iter()
        .take(named)
        .map(|step| step_of_run(text, run, *step));
    let mut words = list(text, phrases.collect());
    if steps.len() > named {
        words = say!(text, ListOthers, list = words, n = steps.len() - named);
    }
    say!(text, TimelineStep, step = words)
}

fn title_of_timer_event(text: &Text, run: &Run, index: &RunIndex, event: &Event) -> String {
    match &event.kind {
        _ if index.expired_session(event).is_some() => {
            let brokers = broker_list(&brokers_with_sessions_expired_at(run, index, event));
            match run.scenario.settings.rules.controller {
                ControllerKind::KRaft => say!(text, SceneFenced, brokers),
                ControllerKind::ZooKeeper => say!(text, SceneZooKeeperFenced, brokers),
            }
        }
        _ if let Some(change) = index.partition_change(event.id) => {
            let (left, joined) = (change.left_isr(), change.joined_isr());
            match change.election {
                Some(election) => say!(text, SceneElected, broker = election.winner),
                _ if !left.is_empty() => say!(text, SceneLeavesIsr, brokers = broker_list(&left)),
                _ if !joined.is_empty() => {
                    say!(text, SceneJoinsIsr, brokers = broker_list(&joined))
                }
                _ => say!(text, TimelineStep, step = describe_no_leader(text, change)),
            }
        }
        _ if let Some(exit) = BrokerExit::of(event) => {
            say!(text, TimelineStep, step = describe_exit(text, exit))
        }
        EventKind::TransactionChanged { .. } => say!(text, SceneTransactionTimeout),
        EventKind::DeliveryTimedOut { .. } => say!(text, SceneDeliveryTimeout),
        EventKind::ClientDisconnected {
            client: Node::Consumer,
            ..
        } => say!(text, SceneConsumerTimeout),
        _ => say!(text, SceneRequestTimeout),
    }
}

pub(super) fn describe_exit(text: &Text, BrokerExit { broker, reason }: BrokerExit) -> String {
    match reason {
        ExitReason::OldSession => say!(text, SceneExitsEarly, broker),
        ExitReason::RegistrationTimeout => say!(text, SceneExits, broker),
        ExitReason::LongerLog { hangs: true } => say!(text, SceneHalts, broker),
        ExitReason::LongerLog { hangs: false } => say!(text, SceneExitsAhead, broker),
    }
}

/// The brokers whose sessions expired at `event` or later in the same millisecond.
fn brokers_with_sessions_expired_at(run: &Run, index: &RunIndex, event: &Event) -> BrokerSet {
    let later = run.events[event.id.0 as usize..].iter();
    let same_time = later.take_while(|other| other.at == event.at);
    same_time
        .filter_map(|other| index.expired_session(other))
        .collect()
}
