//! Checks the producer's and the consumer's chart against the run's events: their lines, backlogs,
//! losses and labels.

use std::collections::BTreeMap;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::sim::{RecordVerdict, Run};
use highwater_diagram::charts::{Charts, Counts, Label};
use highwater_diagram::side::Side;
use highwater_diagram::view::{Panel, TimelineOptions};
use highwater_i18n::Text;
use highwater_i18n::impact::duration;
use highwater_summary::{ClientDelay, LONG_WAIT, NOTICEABLE, Service};

use super::story::outage_lengths;
use super::{ViewInputs, readable_at};
use crate::Case;

/// The number of records at whose times the levels are compared.
const SAMPLES: usize = 12;

/// What the events say about one record, or one range of a `start` section's records, in one
/// chart.
struct Fate {
    records: u64,
    sent: Millis,
    counted: Option<Millis>,
    /// When the producer gave up on it.
    failed: Option<Millis>,
    is_lost: bool,
    /// Whether this is the producer's chart, and it asked for no ack.
    is_unconfirmed: bool,
}

/// Checks both charts. Returns the number of times compared, or 0 if the run hit the simulation
/// limit.
///
/// # Errors
///
/// Fails at the first count or label that differs from the run.
pub fn check_counts(case: &Case) -> Result<u64, String> {
    let views = ViewInputs::of(case.run());
    if views.run.cut_off {
        return Ok(0);
    }
    let charts = Charts::new(
        &[views.source()],
        &TimelineOptions::default(),
        &Text::english(),
    );
    let results = send_results(&views.run);
    let lost = views.summary.answer.data.lost_records();

    let mut checked = 0;
    for panel in [Panel::Acks, Panel::Visibility] {
        let fate = |record: &RecordVerdict| {
            let result = results.get(&record.send);
            let ended = |as_success| result.filter(|it| it.1 == as_success).map(|it| it.0);
            Fate {
                records: 1,
                sent: record.sent.at,
                counted: match panel {
                    Panel::Acks => ended(true),
                    _ => readable_at(&views.impact, record),
                },
                failed: ended(false),
                is_lost: lost.contains(&record.record),
                is_unconfirmed: panel == Panel::Acks
                    && ended(true).is_some()
                    && record.acknowledged.is_none(),
            }
        };
        let mut fates: Vec<Fate> = views.verdict.records.iter().map(fate).collect();
        if panel == Panel::Visibility {
            fates.extend(initial_fates(&views));
        }
        let counts = charts.counts(Side::A, panel).ok_or("a chart is missing")?;

        let sampled = fates.iter().step_by(fates.len().div_ceil(SAMPLES).max(1));
        let times = sampled.flat_map(|it| [Some(it.sent), it.counted, it.failed]);
        let differs = |why| format!("a count differs: in {panel:?}, {why}");
        for at in times.flatten().chain([views.run.end]) {
            check_level(counts, &fates, panel, at).map_err(differs)?;
            checked += 1;
        }
        let labels = charts.labels(Side::A, panel);
        let has_traffic = views.run.scenario.has_traffic();
        let outage = views.summary.answer.sole_outage(service_of(panel));
        check_labels(
            counts,
            labels,
            &fates,
            panel,
            charts.range,
            has_traffic,
            outage,
        )
        .map_err(differs)?;
        if has_traffic {
            let tile = views.summary.answer.client_delay(service_of(panel));
            check_duration(labels, tile).map_err(differs)?;
            check_story_duration(&views, service_of(panel), tile)?;
        }
        check_range(charts.range, &fates).map_err(differs)?;
    }
    Ok(checked)
}

fn initial_fates(views: &ViewInputs) -> impl Iterator<Item = Fate> {
    let waits = views.impact.initial.iter();
    let noticeable = waits.filter(|it| it.hidden.end.unwrap_or(views.run.end) >= NOTICEABLE);
    noticeable.map(|wait| Fate {
        records: wait.count(),
        sent: Millis(0),
        counted: wait.hidden.end.filter(|_| !wait.is_dropped),
        failed: None,
        is_lost: false,
        is_unconfirmed: false,
    })
}

pub(super) fn service_of(panel: Panel) -> Service {
    if panel == Panel::Acks {
        Service::Writes
    } else {
        Service::Reads
    }
}

/// Checks that a chart under traffic gives the duration of its `tile`, and no other. If the tile
/// has none, the chart may give its usual latency.
pub(super) fn check_duration(labels: &[Label], tile: Option<ClientDelay>) -> Result<(), String> {
    let durations = labels.iter().filter(|label| match **label {
        Label::Delay(_) | Label::NothingNew(_) | Label::Waited(_) => true,
        Label::Prompt(_, longest) => tile.is_some() || longest >= LONG_WAIT,
        _ => false,
    });
    if !durations.copied().eq(tile.map(Label::Delay)) {
        return Err(format!("{labels:?} do not repeat the tile's {tile:?}"));
    }
    Ok(())
}

/// Checks that Story gives the duration of a client's `tile` to each outage within that time, and
/// no longer one to any other.
fn check_story_duration(
    views: &ViewInputs,
    service: Service,
    tile: Option<ClientDelay>,
) -> Result<(), String> {
    let Some(tile) = tile.filter(|it| it.length() >= LONG_WAIT) else {
        return Ok(());
    };
    let story = views.story();
    let (name, outages) = match service {
        Service::Writes => ("writes", &views.summary.outages.writes),
        Service::Reads => ("reads", &views.summary.outages.reads),
    };

    let seconds = |time: &str| time.strip_suffix(" s")?.parse::<f64>().ok();
    let shown: Vec<f64> = outage_lengths(&story, name)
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

/// When each send ended, and whether the producer took it as written.
fn send_results(run: &Run) -> BTreeMap<SendId, (Millis, bool)> {
    let mut results = BTreeMap::new();
    for event in &run.events {
        let (send, is_success) = match event.kind {
            EventKind::ProduceAnswered {
                send,
                outcome,
                retry: false,
                ..
            } => (
                send,
                matches!(outcome, Outcome::Ok(_) | Outcome::NoAnswerExpected),
            ),
            EventKind::DeliveryTimedOut { send } => (send, false),
            _ => continue,
        };
        results.entry(send).or_insert((event.at, is_success));
    }
    results
}

fn count(fates: &[Fate], is_wanted: impl Fn(&Fate) -> bool) -> u64 {
    let wanted = fates.iter().filter(|fate| is_wanted(fate));
    wanted.map(|fate| fate.records).sum()
}

fn check_level(counts: &Counts, fates: &[Fate], panel: Panel, at: Millis) -> Result<(), String> {
    let is_past = |time: Option<Millis>| time.is_some_and(|time| time <= at);
    let is_open = |it: &Fate| it.sent <= at && !is_past(it.counted);
    let counted = count(fates, |it| is_past(it.counted));
    let waiting = if panel == Panel::Acks {
        let exact = count(fates, |it| {
            is_open(it) && !it.is_lost && !is_past(it.failed)
        });
        exact..=exact
    } else {
        // No event says when a record that never becomes readable is dropped.
        count(fates, |it| {
            is_open(it) && !it.is_lost && it.counted.is_some()
        })..=count(fates, |it| is_open(it) && !it.is_lost)
    };
    let lost_waiting = count(fates, |it| {
        is_open(it) && it.is_lost && it.counted.is_some()
    })..=count(fates, |it| is_open(it) && it.is_lost);

    let level = counts.at(at);
    if level.counted != counted
        || !waiting.contains(&level.waiting)
        || !lost_waiting.contains(&level.lost_waiting)
    {
        return Err(format!(
            "{level:?} at {at} is not {counted}, {lost_waiting:?} and {waiting:?}"
        ));
    }
    Ok(())
}

fn check_labels(
    counts: &Counts,
    labels: &[Label],
    fates: &[Fate],
    panel: Panel,
    (from, to): (Millis, Millis),
    has_traffic: bool,
    tile_outage: Option<ClientDelay>,
) -> Result<(), String> {
    let lost = count(fates, |it| it.is_lost);
    let waits = fates
        .iter()
        .filter(|it| it.is_lost || (it.sent <= to && it.counted >= Some(from)))
        .filter_map(|it| Some(it.counted?.since(it.sent)));
    let failed = count(fates, |it| it.failed.is_some() && !it.is_lost);

    let mut required = Vec::new();
    if lost > 0 {
        required.push(Label::Lost {
            records: lost,
            counted: count(fates, |it| it.is_lost && it.counted.is_some()),
            has_unconfirmed: fates.iter().any(|it| it.is_lost && it.is_unconfirmed),
        });
    }
    let waited = waits
        .clone()
        .max()
        .filter(|it| *it >= LONG_WAIT)
        .map(|wait| tile_outage.map_or(Label::Waited(wait), Label::Delay));
    // A record that is never counted may have waited longer.
    if !has_traffic && fates.iter().all(|it| it.counted.is_some() || it.is_lost) {
        required.extend(waited);
    }
    let is_true = |label: &Label| match *label {
        Label::Lost { .. } => required.contains(label),
        Label::Waited(_) => waited == Some(*label),
        Label::Failed(_, n) => n == failed,
        Label::Waiting(n) => n == counts.at(Millis(u64::MAX)).waiting,
        Label::Prompt(shortest, longest) => {
            (Some(shortest), Some(longest)) == (waits.clone().min(), waits.clone().max())
                && count(fates, |it| it.counted.is_none() && it.failed.is_some()) == 0
        }
        Label::NeverReadable(n) => n <= count(fates, |it| it.counted.is_none() && !it.is_lost),
        // These repeat values of the verdict and the answer, which have their own checks.
        Label::Problem(..) | Label::NothingNew(_) | Label::Initial(..) => true,
        Label::Delay(_) => has_traffic || waited == Some(*label),
    };

    let has_failed = labels
        .iter()
        .any(|label| matches!(label, Label::Failed(..)));
    let drawn_lost: u64 = counts.losses.iter().map(|loss| loss.records).sum();
    if !labels.iter().all(is_true)
        || !required.iter().all(|label| labels.contains(label))
        || has_failed != (panel == Panel::Acks && failed > 0)
        || drawn_lost != lost
    {
        return Err(format!(
            "{labels:?} and {drawn_lost} drawn as lost do not fit {required:?}"
        ));
    }
    Ok(())
}

/// Checks that the time axis leaves out no loss, failure or long wait.
fn check_range((from, to): (Millis, Millis), fates: &[Fate]) -> Result<(), String> {
    for fate in fates {
        let end = fate.counted.or(fate.failed).unwrap_or(fate.sent);
        let is_trouble = fate.is_lost || fate.failed.is_some() || end.since(fate.sent) >= LONG_WAIT;
        if is_trouble && (fate.sent < from || to < end) {
            return Err(format!(
                "the axis from {from} to {to} leaves out the send at {}",
                fate.sent
            ));
        }
    }
    Ok(())
}
