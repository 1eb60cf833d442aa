//! Checks the durations that Story and Steps print against the simulator's events and states.
//!
//! A follower's *period* of lag lasts until its HW is level with the leader's. A *wait* lasts until
//! it learns one particular HW, so a period may contain several.

use std::collections::BTreeMap;

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::Run;
use highwater_diagram::marks::Fill;
use highwater_diagram::steps::{Label, Steps};
use highwater_diagram::story::{ReplicaCell, Story, StoryRow};
use highwater_diagram::timeline::Lane;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::Text;
use highwater_i18n::impact::duration;
use highwater_summary::{LONG_WAIT, Service};

use super::ViewInputs;
use super::lags::{Lag, run_with_lags};
use super::story::outage_lengths;
use crate::Case;

/// Checks that each duration in a view ends with its own event, also in views that are cropped in
/// the middle of a HW lag. Returns the number of durations checked, or 0 if the run hit the
/// simulation limit.
///
/// # Errors
///
/// Fails at the first duration that the run does not support.
pub fn check_durations(case: &Case) -> Result<u64, String> {
    let (run, lags) = run_with_lags(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let steps = steps_of(&views, None);
    let story = views.story();
    let checked = check_hw_waits(&views, &lags.waits)?
        + check_story_lags(&story, &views.run, &lags.waits)?
        + check_story_acks(&story, &views.run)?
        + check_steps(&steps, &views.run, &lags.periods)?;
    check_story_duration(&views, &story, Service::Writes)?;
    check_story_duration(&views, &story, Service::Reads)?;

    // Crop in the middle of the longest lag, or of the run if it has none.
    let longest = lags.periods.iter().max_by_key(|lag| lag.duration());
    let middle = longest.map_or(views.run.end.0, |lag| {
        lag.start.0 + lag.caught_up.unwrap_or(views.run.end).0
    }) / 2;
    for range in [(Millis(0), Millis(middle)), (Millis(middle), views.run.end)] {
        check_cropped_story(&views.cropped_story(Some(range)), &lags.waits)?;
        check_cropped_steps(&steps_of(&views, Some(range)), &steps)?;
    }
    Ok(checked)
}

/// A cropped story's first row may have begun earlier, so only the lengths of lags are compared.
fn check_cropped_story(story: &Story, waits: &[Lag]) -> Result<(), String> {
    for row in &story.rows {
        for (&broker, cell) in story.brokers.iter().zip(&row.replicas) {
            if let Some(bar) = &cell.lag {
                let own = waits.iter().filter(|wait| wait.broker == broker);
                check_lag_label(&with_plain_spaces(&bar.text), own, stalled_until(row, cell))?;
            }
        }
    }
    Ok(())
}

fn check_cropped_steps(cropped: &Steps, whole: &Steps) -> Result<(), String> {
    let known: Vec<_> = step_labels(whole)
        .map(|(_, lane, label)| (lane, label))
        .collect();
    for (_, lane, label) in step_labels(cropped) {
        if label.contains(" for ") && !known.contains(&(lane, label.clone())) {
            return Err(format!("cropping changes a label of Steps to {label:?}"));
        }
    }
    Ok(())
}

/// The end of the row, if the cell's follower is stalled. Its label does not look beyond that.
fn stalled_until(row: &StoryRow, cell: &ReplicaCell) -> Option<Millis> {
    (cell.fill == Some(Fill::Stalled)).then_some(row.end.at)
}

fn with_plain_spaces(label: &str) -> String {
    label.replace('\u{a0}', " ")
}

/// Checks that one of `lags` has the label "HW 5 ms late" or "HW behind". A follower that catches
/// up after `until` is behind.
fn check_lag_label<'a>(
    label: &str,
    lags: impl Iterator<Item = &'a Lag>,
    until: Option<Millis>,
) -> Result<(), String> {
    let describe = |lag: &Lag| match lag
        .caught_up
        .filter(|at| until.is_none_or(|until| *at <= until))
    {
        Some(at) => format!("HW {} late", duration(at.since(lag.start))),
        None => "HW behind".to_owned(),
    };
    let expected: Vec<String> = lags.map(describe).collect();
    if expected.iter().any(|other| other == label) {
        Ok(())
    } else {
        Err(format!(
            "a HW lag is mislabelled: {label:?} is none of {expected:?}"
        ))
    }
}

/// Checks the unrounded times behind the "late" labels.
fn check_hw_waits(views: &ViewInputs, waits: &[Lag]) -> Result<u64, String> {
    for broker in views.run.scenario.all_replicas() {
        let found = views.timeline.hw_waits(broker);
        let found: Vec<_> = found.map(|wait| (wait.start, wait.duration())).collect();
        let own = waits.iter().filter(|wait| wait.broker == broker);
        let expected: Vec<_> = own.map(|wait| (wait.start, wait.duration())).collect();
        if found != expected {
            return Err(format!(
                "a follower learns its HWs at other times than the timeline says: {expected:?}, not {found:?}"
            ));
        }
    }
    Ok(waits.len() as u64)
}

/// Checks that each label gives the follower's longest wait for a HW of that scene.
fn check_story_lags(story: &Story, run: &Run, waits: &[Lag]) -> Result<u64, String> {
    let mut checked = 0;
    let mut previous_end = Millis(0);
    let length = |wait: &Lag| wait.end.map_or(u64::MAX, |end| end.since(wait.start).0);
    for row in &story.rows {
        for (&broker, cell) in story.brokers.iter().zip(&row.replicas) {
            let Some(bar) = &cell.lag else { continue };
            let times = previous_end..=row.end.at;
            let own = waits
                .iter()
                .filter(|wait| wait.broker == broker && times.contains(&wait.start));
            // A wait that begins at the edge of a row may belong to its neighbour.
            let inside = own
                .clone()
                .filter(|wait| (row.start.at..row.end.at).contains(&wait.start));

            // An amber bar shows the wait that led to a loss instead, so the follower must truncate
            // afterwards.
            let longest = if !bar.contributes_to_loss {
                inside.map(length).max()
            } else if truncates_after(run, broker, *times.start()) {
                None
            } else {
                return Err(format!(
                    "a late HW is blamed for a loss, but broker {broker} truncates nothing"
                ));
            };
            check_lag_label(
                &with_plain_spaces(&bar.text),
                own.filter(|wait| Some(length(wait)) >= longest),
                stalled_until(row, cell),
            )?;
            checked += 1;
        }
        previous_end = row.end.at;
    }
    Ok(checked)
}

fn truncates_after(run: &Run, follower: BrokerId, since: Millis) -> bool {
    run.events.iter().any(|event| {
        event.at >= since
            && matches!(event.kind, EventKind::Truncated { broker, .. } if broker == follower)
    })
}

/// The event and the latency of each ack that the producer received.
fn ack_latencies(run: &Run) -> Vec<(&Event, Millis)> {
    let mut sent_at: BTreeMap<_, Vec<Millis>> = BTreeMap::new();
    let mut latencies = Vec::new();
    for event in &run.events {
        match event.kind {
            EventKind::ProduceCalled { send, .. } => {
                sent_at.entry(send).or_default().push(event.at)
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_),
                ..
            } => {
                let sends = sent_at[&send].iter();
                latencies.extend(sends.map(|at| (event, event.at.since(*at))));
            }
            _ => {}
        }
    }
    latencies
}

/// Checks that "acked in 4 ms" holds for every ack of a row, and that "acked within 4 ms" gives the
/// longest latency.
fn check_story_acks(story: &Story, run: &Run) -> Result<u64, String> {
    let acks = ack_latencies(run);
    let mut checked = 0;
    let mut first_event = 0;
    for row in &story.rows {
        // A row can have events from before its start, such as the requests that end an outage.
        let events = first_event..run.events_before(row.end);
        first_event = events.end;
        let own = acks
            .iter()
            .filter(|(ack, _)| events.contains(&(ack.id.0 as usize)));

        let latencies = own.map(|(_, latency)| *latency);
        let [shortest, longest] =
            [latencies.clone().min(), latencies.max()].map(|time| time.map(duration));
        for label in row
            .producer
            .labels
            .iter()
            .map(|label| with_plain_spaces(&label.text()))
        {
            let is_right = match label
                .split_once(" acked ")
                .and_then(|(_, rest)| rest.split_once(' '))
            {
                Some(("in", time)) => [shortest.as_deref(), longest.as_deref()] == [Some(time); 2],
                Some((_, time)) => longest.as_deref() == Some(time),
                None => continue,
            };
            if !is_right {
                return Err(format!(
                    "Story has other latencies: {label:?}, not {shortest:?} to {longest:?}"
                ));
            }
            checked += 1;
        }
    }
    Ok(checked)
}

/// Checks that Story gives the duration of a client's tile to each outage within that time, and
/// no longer one to any other.
fn check_story_duration(views: &ViewInputs, story: &Story, service: Service) -> Result<(), String> {
    let tile = views.summary.answer.client_delay(service);
    let Some(tile) = tile.filter(|it| it.length() >= LONG_WAIT) else {
        return Ok(());
    };
    let (name, outages) = match service {
        Service::Writes => ("writes", &views.summary.outages.writes),
        Service::Reads => ("reads", &views.summary.outages.reads),
    };

    let seconds = |time: &str| time.strip_suffix(" s")?.parse::<f64>().ok();
    let shown: Vec<f64> = outage_lengths(story, name)
        .filter_map(|it| seconds(&it))
        .collect();
    let expected = seconds(&duration(tile.length())).ok_or("the tile has no seconds")?;
    let has_outage = !tile.is_wait()
        && outages
            .iter()
            .any(|it| tile.period.contains(it.period.start));
    let is_complete = story.rows.iter().all(|row| row.omitted == 0);
    if shown.iter().any(|it| *it > expected)
        || (has_outage && is_complete && !shown.contains(&expected))
    {
        return Err(format!(
            "Story's durations of {name} are not the tile's: {shown:?}, {tile:?}"
        ));
    }
    Ok(())
}

fn steps_of(views: &ViewInputs, range: Option<(Millis, Millis)>) -> Steps {
    let options = TimelineOptions {
        range,
        ..TimelineOptions::default()
    };
    Steps::new(&[views.source()], &options, &Text::english())
}

fn step_labels(steps: &Steps) -> impl Iterator<Item = (Millis, Lane, String)> {
    steps.rows().flat_map(|row| {
        row.sides[0].cells.iter().flat_map(|cell| {
            let labels = cell.labels.iter().map(Label::text);
            labels.map(|label| (row.at, cell.lane, with_plain_spaces(&label)))
        })
    })
}

/// Whether `event` ends a broker's `state`, such as "frozen".
fn ends_fault(state: &str, id: BrokerId, event: &Event) -> bool {
    match event.kind {
        EventKind::BrokerStarted { broker, .. } => state == "down" && broker == id,
        EventKind::Incident { broker, what } => {
            broker == id
                && [
                    ("frozen", Incident::Thawed),
                    ("cut off", Incident::Reconnected),
                ]
                .contains(&(state, what))
        }
        EventKind::LinkChanged {
            from,
            to,
            state: link,
        } => {
            [from, to].contains(&Node::Broker(id))
                && match link {
                    LinkState::FetchResumed => state == "stalled",
                    LinkState::Open => state.starts_with("cut off") || state.ends_with(" held"),
                    _ => false,
                }
        }
        _ => false,
    }
}

/// Checks that the ending event of each of a broker's states comes that long after its row, and the
/// latency of each ack.
fn check_steps(steps: &Steps, run: &Run, lags: &[Lag]) -> Result<u64, String> {
    let acks = ack_latencies(run);
    let mut checked = 0;
    for (at, lane, label) in step_labels(steps) {
        let is_right = match (
            lane,
            label.split_once(" for "),
            label.split_once(" acked in "),
        ) {
            (Lane::Broker(id), Some((state, length)), _) => {
                let is_that_long = |end: Millis| at < end && duration(end.since(at)) == length;
                if state.ends_with(" behind") {
                    let own = lags
                        .iter()
                        .filter(|lag| lag.broker == id && lag.start <= at);
                    own.filter_map(|lag| lag.caught_up).any(is_that_long)
                } else {
                    run.events
                        .iter()
                        .any(|event| ends_fault(state, id, event) && is_that_long(event.at))
                }
            }
            (Lane::Producer, _, Some((_, range))) => range.split('–').all(|length| {
                acks.iter()
                    .any(|(ack, latency)| ack.at == at && duration(*latency) == length)
            }),
            _ => continue,
        };
        if !is_right {
            return Err(format!(
                "no event ends a duration of Steps: {label:?} at {at} in {lane:?}"
            ));
        }
        checked += 1;
    }
    Ok(checked)
}
