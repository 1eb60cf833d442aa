//! The labelled bars that a track has instead of dots or a plot when its time range has few sends.

use std::ops::Range;

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_i18n::{Text, say};
use highwater_summary::Service;

use super::incidents::{LOSS_CLASS, LabelledBar, Occurrence, WARNING_CLASS};
use super::passages::{Passage, initial_waits};
use super::waits::Wait;
use super::{Form, Scope};
use crate::steps::labels::{duration, hw_lag_label, of_broker};
use crate::timeline::SendLatency;
use crate::view::Source;

/// Returns a client's bars, or none if there are too many sends. A waiting range of a `start`
/// section's records counts as a send.
pub(super) fn client_rows(
    service: Service,
    source: &Source<'_>,
    Scope { form, range, .. }: Scope,
    text: &Text,
) -> Vec<LabelledBar> {
    let all = source.timeline.sends.iter();
    let sends = all.filter(|send| (range.0..=range.1).contains(&send.at));
    let mut rows = if range.0 == Millis(0) {
        initial_rows(source, form, text)
    } else {
        Vec::new()
    };
    if !form.allows_bars(rows.len() + sends.clone().count()) {
        return Vec::new();
    }

    if service == Service::Writes {
        rows.clear();
    }
    rows.extend(sends.map(|send| send_row(send, source, service, form, text)));
    or_placeholder(rows, say!(text, ChartNoSends), form, text)
}

/// Returns a bar as long as the send's wait, labelled like "m1: 5 ms".
fn send_row(
    send: &SendLatency,
    source: &Source<'_>,
    service: Service,
    form: Form,
    text: &Text,
) -> LabelledBar {
    let wait = Wait::of(send, service, source, form);
    let records = text.record_range(send.records.first, send.records.count);
    let label = say!(
        text,
        TimelineDetail,
        a = records,
        b = wait.label(service, form, text)
    );
    let (label, class) = match (wait.failure, service) {
        _ if send.loss.is_some() => (say!(text, ChartThenLost, value = label), LOSS_CLASS),
        (Some(_), _) => (label, WARNING_CLASS),
        (None, Service::Writes) => (label, "chart-acked"),
        (None, _) => (label, "chart-readable"),
    };

    let end = send.at.plus(wait.length.unwrap_or_default());
    LabelledBar {
        is_open: wait.is_pending(),
        ..LabelledBar::single(label, class, (send.at, end))
    }
}

/// Returns a bar for each range of a `start` section's records that the consumer waits for, labelled
/// like "offsets 4–5: 45 s".
fn initial_rows(source: &Source<'_>, form: Form, text: &Text) -> Vec<LabelledBar> {
    let row = |(offsets, passage): (Range<Offset>, Passage)| {
        let end = passage.left.unwrap_or(form.now(source));
        let wait = Wait {
            length: Some(end),
            failure: passage.failure,
        };
        let (a, b) = (
            say!(text, TimelineOffsets, offsets),
            wait.label(Service::Reads, form, text),
        );
        let class = wait.failure.map_or("chart-readable", |_| WARNING_CLASS);
        LabelledBar {
            is_open: wait.is_pending(),
            ..LabelledBar::single(say!(text, TimelineDetail, a, b), class, (Millis(0), end))
        }
    };
    initial_waits(source).map(row).collect()
}

/// Returns the bars of each follower's HW lags. A follower that never lagged gets no bar.
pub(super) fn lag_rows(
    source: &Source<'_>,
    Scope { form, range, .. }: Scope,
    text: &Text,
) -> Vec<LabelledBar> {
    let timeline = source.timeline;
    let now = form.now(source);

    let mut rows = Vec::new();
    for &broker in &timeline.brokers {
        let lags: Vec<Occurrence> = timeline
            .hw_lags(broker)
            .iter()
            .filter(|lag| lag.overlaps(range.0, range.1))
            .map(|lag| Occurrence {
                interval: (lag.start, lag.end.unwrap_or(now)),
                duration: timeline.hw_lateness(lag),
            })
            .collect();
        let label = |index: usize| of_broker(text, broker, &lag_label(lags[index], form, text));
        rows.extend(LabelledBar::merged(text, &lags, "chart-quiet", &label));
    }
    or_placeholder(rows, say!(text, ChartNoLag), form, text)
}

fn lag_label(lag: Occurrence, form: Form, text: &Text) -> String {
    let (start, end) = lag.interval;
    match (form, lag.duration) {
        // A bare duration reads as the length of its bar, which is longer if it spans several HWs.
        (Form::Lanes { .. }, Some(late)) if late == end.since(start) => duration(late),
        (_, late) => hw_lag_label(text, late),
    }
}

/// Gives a track without bars a `label` that says so.
fn or_placeholder(
    rows: Vec<LabelledBar>,
    label: String,
    form: Form,
    text: &Text,
) -> Vec<LabelledBar> {
    if !rows.is_empty() {
        return rows;
    }
    vec![LabelledBar {
        // The cluster above a lesson's lanes may hold records from before their range.
        label: if form.is_lanes() {
            say!(text, ChartNothingYet)
        } else {
            label
        },
        ..LabelledBar::default()
    }]
}
