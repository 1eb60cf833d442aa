//! The line under a scene's title, which lists the scene's effects, such as an election or a
//! truncation.

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerSet, EventId, Millis};
use highwater_core::kafka::settings::FetchMode;
use highwater_core::scenario::{Action, When};
use highwater_core::sim::Run;
use highwater_i18n::arg::broker_list;
use highwater_i18n::because::Narrator;
use highwater_i18n::impact::exact_duration;
use highwater_i18n::{Arg, Text, say, step};
use highwater_summary::scenes::{LONG_PAUSE, Opening, Scene};
use highwater_summary::{BrokerExit, ElectionKind, PartitionChange, RunIndex};

use super::context::SceneContext;
use super::title::describe_exit;
use super::truncations::{describe_kept_records, describe_truncations};
use super::{clients, fetches, outages, partition, retries};
use crate::checkpoint::has_older_hw;
use crate::steps::labels::{describe_no_leader, duration, with_non_breaking_durations};

const MAX_LISTED_EFFECTS: usize = 3;

/// Describes up to three of a scene's effects, such as an election or a truncation, in one line.
/// Empty if it has none.
pub fn describe_consequences(text: &Text, run: &Run, index: &RunIndex, scene: &Scene) -> String {
    let events = &run.events[scene.events.start as usize..scene.events.end as usize];
    join_first_phrases(
        text,
        consequence_phrases(text, run, index, scene, events, true, &[]),
    )
}

/// Builds the line under a row's title: what delayed the scene, if known, then effects such as
/// "broker 2 leads".
pub(super) fn describe_row_consequences(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    scene: &Scene,
) -> String {
    // A row that shows offsets has a separate line for the ISR.
    let with_isr = !context.shows_offsets();
    let delay = describe_script_wait(context, scene)
        .or_else(|| outages::explain_ended_outage(context, scene));

    let mut all: Vec<_> = delay.into_iter().collect();
    all.extend(consequence_phrases(
        context.text,
        context.run(),
        context.index(),
        scene,
        context.events(),
        with_isr,
        &clients::lost_records(context),
    ));
    all.extend(describe_kept_records(context, cluster));
    all.extend(partition::describe_elr_exits(context));
    if !with_isr {
        all.extend(describe_older_hws(context));
        all.extend(partition::describe_isr_rejoins(context, scene));
    }

    with_non_breaking_durations(&join_first_phrases(context.text, all))
}

/// Explains why a row shows a lower HW for brokers that restarted in it. A truncation has its own
/// phrase.
fn describe_older_hws(context: &SceneContext<'_>) -> Option<String> {
    let mut restarted = BrokerSet::new();
    let last = context.events().last()?;
    for event in context.events() {
        match event.kind {
            EventKind::BrokerStarted { broker, .. }
                if has_older_hw(context.run(), broker, last.id) =>
            {
                restarted.insert(broker);
            }
            EventKind::Truncated {
                broker, from, to, ..
            } if to < from => {
                restarted.remove(broker);
            }
            _ => {}
        }
    }

    let brokers = broker_list(&restarted);
    (!brokers.is_empty()).then(|| say!(context.text, SceneOlderHw, brokers))
}

fn join_first_phrases(text: &Text, phrases: Vec<String>) -> String {
    let first = phrases.into_iter().take(MAX_LISTED_EFFECTS);
    let joined = first.reduce(|a, b| say!(text, SceneAlso, a, b));
    joined.map_or(String::new(), |words| {
        say!(text, TimelineStep, step = words)
    })
}

/// Lists the effects of `events`, the part of `scene` that is shown. Only the first few are
/// printed, so the order matters. `lost` has the sorted numbers of the records lost in the scene.
fn consequence_phrases(
    text: &Text,
    run: &Run,
    index: &RunIndex,
    scene: &Scene,
    events: &[Event],
    with_isr: bool,
    lost: &[u64],
) -> Vec<String> {
    let changes = index.partition_changes_in(events);
    let mut phrases = Vec::new();
    phrases.extend(describe_failed_step(text, run, scene));
    let untitled = events
        .iter()
        .filter(|it| scene.opening != Opening::Timer(it.id));
    let exits: Vec<_> = untitled.filter_map(BrokerExit::of).collect();
    phrases.extend(exits.iter().map(|exit| describe_exit(text, *exit)));
    phrases.extend(describe_quorum_change(text, run, scene));
    phrases.extend(describe_blocked_shutdown(text, index, events));
    if partition::opens_with_isr_shrink(index, scene) {
        let limit = run.scenario.settings.replica_lag_time_max;
        let lagged = say!(text, SceneLagged, time = exact_duration(limit));
        phrases.push(say!(
            text,
            TimeoutChecked,
            timeout = lagged,
            time = duration(run.scenario.settings.lag_check_period())
        ));
    }

    let election = describe_election(text, run, index, scene, events, lost);
    let has_election = election.is_some();
    phrases.extend(election);
    phrases.extend(describe_truncations(text, run, events));
    phrases.extend(retries::describe_retry(text, events));
    // After an election, omit the ISR, because the brokers' cells already show who is in sync.
    if with_isr && !has_election {
        phrases.extend(describe_isr_change(text, changes));
    }

    phrases.extend(fetches::describe_last_round(text, run, scene));
    phrases.extend(describe_unexpected_replication(text, run, index, events));
    phrases.extend(describe_last_refused_append(text, index, events));
    // A broker that has exited waits for nothing.
    let is_superseded = |event: &Event| match event.kind {
        EventKind::RegistrationRefused { broker, .. } => exits.iter().any(|it| it.broker == broker),
        _ => false,
    };
    let mut newest_first = events.iter().rev().filter(|event| !is_superseded(event));
    phrases.extend(newest_first.find_map(|event| describe_uncommon_event(text, run, event)));
    phrases
}

/// Explains the last append that was refused since the partition last changed.
fn describe_last_refused_append(text: &Text, index: &RunIndex, events: &[Event]) -> Option<String> {
    let changes = index.partition_changes_in(events);
    // Apart from min ISR, a rejection is worth mentioning only if a send fails for good.
    let has_failed_send = events.iter().any(|e| {
        matches!(
            e.kind,
            EventKind::ProduceAnswered {
                outcome: Outcome::Refused(_),
                retry: false,
                ..
            }
        )
    });

    events
        .iter()
        .rev()
        .take_while(|e| changes.last().is_none_or(|change| e.id > change.event))
        .find_map(|event| describe_refused_append(text, index, event, has_failed_send))
}

/// Explains a delay of at least [`LONG_PAUSE`] before the scene's first step, as in
/// `the script's "then" waited 30 s while m2 was pending`.
fn describe_script_wait(context: &SceneContext<'_>, scene: &Scene) -> Option<String> {
    let run = context.run();
    let Opening::Step(step) = scene.opening else {
        return None;
    };
    let step = step as usize;
    if run.scenario.steps[step].when != When::Settled {
        return None;
    }

    // Of the writes that were pending when the previous step was done, find the last to end.
    let ready = run.steps[step.checked_sub(1)?].done?;
    let began = run.steps[step].began?;
    let ends = context.input.impact.writes.iter().filter_map(|write| {
        let wait = write.ack.as_ref().filter(|wait| wait.start <= ready)?;
        Some((wait.end.map_or(began, |end| end.min(began)), write))
    });
    let (end, write) = ends.max_by_key(|(end, _)| *end)?;

    let time: Millis = end.since(ready);
    if time < LONG_PAUSE || !context.shows_times() {
        return None;
    }

    let records = Arg::Records {
        first: write.records.start,
        count: write.records.end - write.records.start,
    };
    let time = duration(time);
    Some(say!(context.text, SceneScriptWaited, time, records))
}

fn describe_failed_step(text: &Text, run: &Run, scene: &Scene) -> Option<String> {
    let records = scene.steps.iter().map(|step| &run.steps[*step as usize]);
    // Report only a step that fails at once. A later failure is still in the future when the scene
    // opens.
    let mut immediate = records.filter(|record| record.began == record.done);
    immediate
        .find_map(|record| step::outcome(text, &record.outcome))
        .map(|sentence| as_clause(&sentence))
}

/// Explains why a broker that was told to shut down keeps running after `events`.
fn describe_blocked_shutdown(text: &Text, index: &RunIndex, events: &[Event]) -> Option<String> {
    let before = index.status_after_events(events.first()?.id.0);
    let after = index.status_after_events(events.last()?.id.0 + 1);
    let is_new = |id: &_| after.is_shutdown_blocked(*id) && !before.is_shutdown_blocked(*id);
    let brokers: Vec<_> = after.stopping.iter().filter(is_new).collect();
    (!brokers.is_empty()).then(|| say!(text, ShutdownBlocked, brokers))
}

/// Describes the effect on the controller, such as a failover, of a script step that acts on a
/// quorum voter or a zone.
fn describe_quorum_change(text: &Text, run: &Run, scene: &Scene) -> Option<String> {
    let steps = scene.quorum_steps.iter();
    let actions: Vec<_> = steps
        .map(|step| &run.scenario.steps[*step as usize].action)
        .collect();
    actions.iter().find_map(|action| match **action {
        Action::ControllerFailover if actions.contains(&&Action::StartController) => {
            Some(say!(text, SceneHandover))
        }
        Action::ControllerFailover => Some(say!(text, SceneFailover)),
        Action::CancelFailover => Some(say!(text, SceneControllerStays)),
        Action::KillController => Some(say!(text, SceneQuorumLost)),
        Action::StartController => Some(say!(text, SceneQuorumBack)),
        _ => None,
    })
}

/// Explains the first append by a paused follower whose last fetch was still pending.
fn describe_unexpected_replication(
    text: &Text,
    run: &Run,
    index: &RunIndex,
    events: &[Event],
) -> Option<String> {
    let is_paused = |broker, before: &Event| {
        index
            .status_after_events(before.id.0)
            .paused
            .contains(broker)
    };
    let first = events.first()?;
    // With `fetch=manual`, each fetch is a step with its own scene title, and needs no explanation.
    let is_manual = run.scenario.settings.fetch_mode == FetchMode::Manual;

    // An append without a `send` is a follower's. Only a follower's first append can come from a
    // fetch that was pending when it was paused.
    let mut has_appended = BrokerSet::new();
    events.iter().find_map(|event| match &event.kind {
        EventKind::Appended {
            broker, send: None, ..
        } if !is_manual && has_appended.insert(*broker) => {
            let is_last_fetch = is_paused(*broker, first) && is_paused(*broker, event);
            is_last_fetch.then(|| say!(text, SceneLastFetch, broker = *broker))
        }
        _ => None,
    })
}

/// Makes a sentence fit among other phrases. An abbreviation at its start keeps its capital.
fn as_clause(sentence: &str) -> String {
    let mut clause = sentence.trim_end_matches(['.', '。']).to_owned();
    if let [b'A'..=b'Z', b'a'..=b'z' | b' ', ..] = clause.as_bytes() {
        clause[..1].make_ascii_lowercase();
    }
    clause
}

/// Describes the last election in `events`, as in "broker 2 leads". Omits an ordinary election that
/// the scene's title already reports.
fn describe_election(
    text: &Text,
    run: &Run,
    index: &RunIndex,
    scene: &Scene,
    events: &[Event],
    lost: &[u64],
) -> Option<String> {
    let mut changes = index.partition_changes_in(events).iter();
    let change = changes.rfind(|change| change.changes_leader())?;
    let Some(election) = change.election else {
        let is_title = scene.opening == Opening::Timer(change.event)
            && change.expired_session().is_none()
            && change.before.isr == change.after.isr;
        return (!is_title).then(|| describe_no_leader(text, change));
    };

    let broker = election.winner;
    match election.kind {
        ElectionKind::LastKnownLeader if election.had_unclean_off(run) => {
            return Some(say!(text, SceneLastKnown, broker));
        }
        ElectionKind::LastKnownLeader | ElectionKind::Unclean => {
            return Some(say!(text, SceneUnclean, broker));
        }
        ElectionKind::FromElr => return Some(say!(text, SceneFromElr, broker)),
        ElectionKind::Handover | ElectionKind::FromIsr => {}
    }

    // Name the records that the new leader lacks, because an election from the ISR would otherwise
    // look harmless.
    let records = appended_before(run, election.event, lost);
    if !records.is_empty() {
        return Some(say!(text, SceneLeadsWithout, broker, records));
    }
    if change.reason == ChangeReason::LeaderRebalance {
        return Some(say!(text, SceneRebalanced, broker));
    }

    let is_fencing = |event: &Event| matches!(event.kind, EventKind::BrokerFenced { .. });
    let is_in_title =
        scene.opening == Opening::Timer(election.event) && !events.iter().any(is_fencing);
    (!is_in_title).then(|| say!(text, SceneLeads, broker))
}

/// Describes the net effect of `changes` on the ISR, as in "in sync: broker 2 alone".
fn describe_isr_change(text: &Text, changes: &[PartitionChange]) -> Option<String> {
    let before = &changes.first()?.before;
    let after = &changes.last()?.after;
    if before.isr == after.isr {
        return None;
    }

    let brokers = broker_list(&after.isr);
    Some(match brokers.len() {
        0 => say!(text, SceneIsrEmpty),
        1 => say!(text, SceneIsrAlone, brokers),
        _ => say!(text, SceneIsr, brokers),
    })
}

/// Those of the sorted `records` that a leader had appended before `election`.
fn appended_before(run: &Run, election: EventId, records: &[u64]) -> Vec<u64> {
    if records.is_empty() {
        return Vec::new();
    }

    let mut appended = Vec::new();
    for event in &run.events[..election.0 as usize] {
        if let EventKind::Appended { send: Some(_), .. } = event.kind
            && let Some((first, count)) = event.kind.records()
        {
            appended.extend(
                (first..first + count).filter(|record| records.binary_search(record).is_ok()),
            );
        }
    }
    appended.sort();
    appended.dedup();
    appended
}

/// Explains a refused append, as in "1 in sync, 2 required". Skips a "not leader" error unless a
/// send failed for good.
fn describe_refused_append(
    text: &Text,
    index: &RunIndex,
    event: &Event,
    has_failed_send: bool,
) -> Option<String> {
    let EventKind::AppendRefused { broker, error, .. } = event.kind else {
        return None;
    };
    match error {
        KafkaError::NotEnoughReplicas => {
            isr_shortage(index, event).map(|(n, min)| say!(text, SceneTooFew, n, min))
        }
        _ if error.is_not_leader() => {
            has_failed_send.then(|| say!(text, BlockerWrongLeader, broker))
        }
        _ => has_failed_send.then(|| say!(text, SceneRejected, broker)),
    }
}

/// The size of the ISR and min ISR, if `event` refuses an append because the ISR is too small. It
/// counts the controller's ISR, because a replaced leader's is out of date.
pub(super) fn isr_shortage(index: &RunIndex, event: &Event) -> Option<(u64, u64)> {
    let EventKind::AppendRefused {
        error: KafkaError::NotEnoughReplicas,
        ..
    } = event.kind
    else {
        return None;
    };
    let Some(&Value::Count(min)) = event.cause.value(Quantity::MinIsr) else {
        return None;
    };
    let n = index.status_after_events(event.id.0).partition.isr.len() as u64;
    (1..min).contains(&n).then_some((n, min))
}

/// Describes an uncommon event, such as a refused registration. Returns `None` for other events.
fn describe_uncommon_event(text: &Text, run: &Run, event: &Event) -> Option<String> {
    match event.kind {
        EventKind::RegistrationRefused { broker, .. } => {
            Some(say!(text, SceneAwaitsSession, broker))
        }
        EventKind::QueryAnswered { .. }
        | EventKind::DuplicateRecognised { .. }
        | EventKind::TransactionEndFailed { .. }
        | EventKind::AlterPartitionRefused { .. }
        | EventKind::ConsumerStopped { .. } => {
            Some(as_clause(&Narrator::new(text, run).caption(event)))
        }
        _ => None,
    }
}
