//! Checks the position, length and label of the bars that Charts draws against the simulator's
//! events and states.

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::RecordVerdict;
use highwater_diagram::charts::{ChartDrawing, ChartSize, Charts, IncidentKind, Lanes};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::Text;
use highwater_i18n::impact::duration;
use highwater_summary::losses::dropped_at;

use super::ViewInputs;
use super::lags::{Lags, run_with_lags};
use crate::Case;

/// A bar may be this many px longer than its wait, so that a short wait stays visible.
const MIN_WIDTH: i32 = 4;

/// A labelled bar, as read from the SVG.
#[derive(Debug)]
struct Bar {
    /// The title of its chart. Empty for a fault above the charts.
    chart: String,
    label: String,
    /// The left edge and the width of each piece.
    pieces: Vec<(i32, i32)>,
}

/// Tells whether a period (start, end) is drawn as a piece (left edge, width).
type IsDrawnAs<'a> = &'a dyn Fn((Millis, Millis), &(i32, i32)) -> bool;

/// Checks the bars of sends, HW lags and stopped brokers. Returns their number, or 0 if the run hit
/// the simulation limit.
///
/// # Errors
///
/// Fails at the first bar that differs from the run, and if a send or a lag has no bar.
pub fn check_bars(case: &Case) -> Result<u64, String> {
    let (run, lags) = run_with_lags(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let options = TimelineOptions::default();
    let charts = Charts::new(&[views.source()], &options, &Text::english());
    let drawing = charts.svg(Side::A, 2_000);
    let bars = read_bars(&drawing.markup);
    let is_drawn_as = matcher(&charts, &drawing);

    let mut checked = check_downtime_bars(&views)?;
    // With many sends, the charts count them and have no rows of bars.
    if charts.has_bars(ChartSize::default()) {
        checked += check_lag_bars(&views, &lags, &bars, &is_drawn_as)?;
        checked += check_send_bars(&views, &bars, &is_drawn_as)?;
    }
    Ok(checked)
}

/// The [`IsDrawnAs`] of a drawing.
fn matcher(
    charts: &Charts,
    drawing: &ChartDrawing,
) -> impl Fn((Millis, Millis), &(i32, i32)) -> bool {
    move |(from, to), &(left, width)| {
        let [start, end] = [from, to].map(|at| drawing.plots[0].x_of(charts.fraction(at)));
        left == start && (end - start..=(end - start).max(MIN_WIDTH)).contains(&width)
    }
}

/// Only a lesson's lanes draw a stopped broker as a bar.
fn check_downtime_bars(views: &ViewInputs) -> Result<u64, String> {
    let lanes = Lanes {
        panels: Parts::ALL,
        incidents: vec![IncidentKind::Broker],
        range: (0, views.run.end.0),
    };
    let charts = lanes.charts(&[views.source()], views.run.end, &Text::english());
    let drawing = charts.svg(Side::A, 2_000);
    let bars = read_bars(&drawing.markup);
    let is_drawn_as = matcher(&charts, &drawing);

    let mut checked = 0;
    for broker in views.run.scenario.all_replicas() {
        let downtimes = downtimes(views, broker);
        let names = ["down", "crashed"].map(|state| format!("Broker {broker}: {state}"));
        for bar in bars
            .iter()
            .filter(|bar| names.iter().any(|name| bar.label.starts_with(name)))
        {
            let is_real = |piece| downtimes.iter().any(|time| is_drawn_as(*time, piece));
            if !bar.pieces.iter().all(is_real) {
                return Err(format!("a broker is down at other times: {bar:?}"));
            }
            checked += 1;
        }
    }
    Ok(checked)
}

fn check_lag_bars(
    views: &ViewInputs,
    lags: &Lags,
    bars: &[Bar],
    is_drawn_as: IsDrawnAs<'_>,
) -> Result<u64, String> {
    let mut checked = 0;
    for broker in views.run.scenario.all_replicas() {
        let name = format!("Broker {broker}: HW");
        let own = bars.iter().filter(|bar| bar.label.starts_with(&name));
        let pieces: Vec<_> = own.flat_map(|bar| &bar.pieces).collect();
        let own = lags.periods.iter().filter(|lag| lag.broker == broker);
        let times: Vec<_> = own
            .map(|lag| (lag.start, lag.end.unwrap_or(views.run.end)))
            .collect();

        let is_drawn = |time: &_| pieces.iter().any(|piece| is_drawn_as(*time, piece));
        if pieces.len() != times.len() || !times.iter().all(is_drawn) {
            return Err(format!(
                "the bars of HW lags differ: {pieces:?}, not {times:?}"
            ));
        }
        checked += times.len() as u64;
    }
    Ok(checked)
}

fn check_send_bars(
    views: &ViewInputs,
    bars: &[Bar],
    is_drawn_as: IsDrawnAs<'_>,
) -> Result<u64, String> {
    let mut checked = 0;
    for record in &views.verdict.records {
        for (chart, (end, words)) in [
            ("Producer acks", ack_wait(views, record)),
            ("Consumer visibility", read_wait(views, record)),
        ] {
            let mut own = bars.iter().filter(|bar| bar.chart == chart);
            let bar = own.find(|bar| names_record(&bar.label, record.record));
            let time = (record.sent.at, end);
            let is_right = bar.is_some_and(|bar| {
                bar.label.trim_end_matches(", then lost").ends_with(&words)
                    && matches!(&bar.pieces[..], [piece] if is_drawn_as(time, piece))
            });
            if !is_right {
                return Err(format!(
                    "a send's bar differs: {bar:?}, not {time:?} and {words:?}"
                ));
            }
        }
        checked += 1;
    }
    Ok(checked)
}

/// When the producer stopped waiting for a record's ack, and how its label must end.
fn ack_wait(views: &ViewInputs, record: &RecordVerdict) -> (Millis, String) {
    // The time of the send's final result, and its outcome unless the delivery timed out.
    let ending = views.run.events.iter().find_map(|event| match event.kind {
        EventKind::ProduceAnswered {
            send,
            outcome,
            retry: false,
            ..
        } if send == record.send => Some((event.at, Some(outcome))),
        EventKind::DeliveryTimedOut { send } if send == record.send => Some((event.at, None)),
        _ => None,
    });

    let end = ending.map_or(views.run.end, |(at, _)| at);
    let length = duration(end.since(record.sent.at));
    match ending.map(|(_, outcome)| outcome) {
        None => (end, format!(": still waiting after {length}")),
        Some(Some(Outcome::Ok(_))) => (end, format!(": {length}")),
        Some(Some(Outcome::NoAnswerExpected)) => (record.sent.at, ": no ack requested".to_owned()),
        Some(_) => (end, format!(" after {length}")),
    }
}

/// When a record became readable or was discarded, and how its label must end.
fn read_wait(views: &ViewInputs, record: &RecordVerdict) -> (Millis, String) {
    let sent = record.sent.at;
    let write = views.impact.record(record.record);
    let hidden = write.and_then(|write| write.hidden.as_ref());
    let length = |end: Millis| duration(end.since(sent));
    let is_in_flight = || ack_wait(views, record).1.contains("still waiting");

    if let Some(end) = hidden.and_then(|wait| wait.end) {
        (end, format!(": {}", length(end)))
    } else if let Some(end) = write.and_then(|write| dropped_at(write, record)) {
        (end, format!(": waits {}, never readable", length(end)))
    } else if hidden.is_some() || is_in_flight() {
        let end = views.run.end;
        (end, format!(": still not readable after {}", length(end)))
    } else {
        (sent, ": never readable".to_owned())
    }
}

/// The periods in which a broker is down.
fn downtimes(views: &ViewInputs, id: BrokerId) -> Vec<(Millis, Millis)> {
    let run = &views.run;
    let mut periods = Vec::new();
    let is_down_at_first = views.summary.index.status_after_events(0).down.contains(id);
    let mut since = is_down_at_first.then_some(Millis(0));

    for event in &run.events {
        match event.kind {
            EventKind::BrokerStopped { broker, .. } if broker == id && since.is_none() => {
                // A restart that fails in the same millisecond does not interrupt the bar.
                let earlier = periods.pop_if(|(_, end)| *end == event.at);
                since = Some(earlier.map_or(event.at, |(start, _)| start));
            }
            EventKind::BrokerStarted { broker, .. } if broker == id => {
                periods.extend(since.take().map(|start| (start, event.at)));
            }
            _ => {}
        }
    }
    periods.extend(since.map(|start| (start, run.end)));
    periods
}

/// Whether a label such as "m2–m5: 4 ms" includes `record`.
fn names_record(label: &str, record: u64) -> bool {
    let names = label.split(':').next().unwrap_or(label);
    let (first, last) = names.split_once('–').unwrap_or((names, names));
    let number = |name: &str| name.strip_prefix('m')?.parse::<u64>().ok();
    number(first)
        .zip(number(last))
        .is_some_and(|(first, last)| (first..=last).contains(&record))
}

/// A fault's bar follows its label in the markup, and a row's bar precedes it.
fn read_bars(markup: &str) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    let mut chart = String::new();
    let mut pieces = Vec::new();
    let mut is_outage = false;

    for element in markup.split('<') {
        let (tag, text) = element.split_once('>').unwrap_or_default();
        let label = text.replace('\u{a0}', " ");
        if tag.contains("chart-title") {
            chart = label;
        } else if tag.contains("chart-row") || (tag.contains("chart-text") && chart.is_empty()) {
            bars.push(Bar {
                chart: chart.clone(),
                label,
                pieces: std::mem::take(&mut pieces),
            });
        } else if tag.contains("chart-bar") && !is_outage {
            match bars.last_mut() {
                Some(fault) if chart.is_empty() => fault.pieces.extend(read_pieces(tag)),
                _ => pieces.extend(read_pieces(tag)),
            }
        }
        // The shading of an outage is followed by its solid edge, which is no bar.
        is_outage = tag.contains("chart-band");
    }
    bars
}

/// Reads shapes such as `M10 4h90v18h-90z`, or `M10 4h84l6 9l-6 9h-84z` with a point.
fn read_pieces(tag: &str) -> impl Iterator<Item = (i32, i32)> {
    tag.split('M').skip(1).filter_map(|shape| {
        let numbers = shape
            .split([' ', 'h', 'v', 'l'])
            .map_while(|n| n.parse().ok());
        // They are x, y, the width and, in a pointed shape, the width of the point.
        let numbers: Vec<i32> = numbers.collect();
        let point = if shape.contains('l') {
            *numbers.get(3)?
        } else {
            0
        };
        Some((*numbers.first()?, numbers.get(2)? + point))
    })
}
