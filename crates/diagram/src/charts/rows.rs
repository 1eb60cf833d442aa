//! The labelled bars that a chart shows instead of counts when its time range has few sends.

use std::ops::Range;

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_i18n::{Text, say};

use super::counts::Passage;
use super::incidents::{LabelledBar, Occurrence, WARNING_CLASS};
use super::waits::Wait;
use super::{Form, initial};
use crate::steps::labels::{duration, hw_lag_label, of_broker};
use crate::timeline::SendLatency;
use crate::view::{Panel, Source};

/// Returns a bar as long as the send's `wait` in `panel`, labelled like "m1: 5 ms".
pub(super) fn send_row(
    send: &SendLatency,
    wait: &Wait,
    panel: Panel,
    form: Form,
    text: &Text,
) -> LabelledBar {
    let records = text.record_range(send.records.first, send.records.count);
    let label = say!(
        text,
        TimelineDetail,
        a = records,
        b = wait.label(panel, form, text)
    );
    let (label, class) = match (wait.failure, panel) {
        _ if send.loss.is_some() => (say!(text, ChartThenLost, value = label), "chart-loss"),
        (Some(_), _) => (label, WARNING_CLASS),
        (None, Panel::Acks) => (label, "chart-acked"),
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
pub(super) fn initial_rows(source: &Source<'_>, form: Form, text: &Text) -> Vec<LabelledBar> {
    let row = |(offsets, passage): (Range<Offset>, Passage)| {
        let end = passage.left.unwrap_or(form.now(source));
        let wait = Wait {
            length: Some(end),
            failure: passage.failure,
        };
        let (a, b) = (
            say!(text, TimelineOffsets, offsets),
            wait.label(Panel::Visibility, form, text),
        );
        let class = wait.failure.map_or("chart-readable", |_| WARNING_CLASS);
        LabelledBar {
            is_open: wait.is_pending(),
            ..LabelledBar::single(say!(text, TimelineDetail, a, b), class, (Millis(0), end))
        }
    };
    initial::waits(source).map(row).collect()
}

/// Returns the bars of each follower's HW lags. A follower that never lagged gets no bar.
pub(super) fn lag_rows(
    source: &Source<'_>,
    (from, to): (Millis, Millis),
    form: Form,
    text: &Text,
) -> Vec<LabelledBar> {
    let timeline = source.timeline;
    let now = form.now(source);

    let mut rows = Vec::new();
    for &broker in &timeline.brokers {
        let lags: Vec<Occurrence> = timeline
            .hw_lags(broker)
            .iter()
            .filter(|lag| lag.overlaps(from, to))
            .map(|lag| Occurrence {
                interval: (lag.start, lag.end.unwrap_or(now)),
                duration: timeline.hw_lateness(lag),
            })
            .collect();
        let label = |index: usize| of_broker(text, broker, &lag_label(lags[index], form, text));
        rows.extend(LabelledBar::merged(text, &lags, "chart-quiet", &label));
    }
    rows
}

fn lag_label(lag: Occurrence, form: Form, text: &Text) -> String {
    let (start, end) = lag.interval;
    match (form, lag.duration) {
        // A bare duration reads as the length of its bar, which is longer if it spans several HWs.
        (Form::Lanes { .. }, Some(late)) if late == end.since(start) => duration(late),
        (_, late) => hw_lag_label(text, late),
    }
}

/// Returns a label without a bar, such as "no record sent", for a chart that has no data.
pub(super) fn placeholder_row(panel: Panel, form: Form, text: &Text) -> LabelledBar {
    LabelledBar {
        label: match panel {
            // The cluster above the lanes may hold records from before their range.
            _ if form.is_lanes() => say!(text, ChartNothingYet),
            Panel::Lag => say!(text, ChartNoLag),
            Panel::Acks | Panel::Visibility => say!(text, ChartNoSends),
        },
        class: "",
        intervals: Vec::new(),
        labelled: 0,
        is_open: false,
    }
}
