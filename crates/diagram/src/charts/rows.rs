//! The labelled bars that a chart shows instead of a plot when its time range has few sends.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::record_range;
use highwater_i18n::{Text, say};

use super::Form;
use super::incidents::{LabelledBar, Occurrence, WARNING_CLASS};
use super::series::missing_latency_label;
use crate::steps::labels::{duration, hw_lag_label, of_broker};
use crate::timeline::{MarkKind, NoLatency, SendLatency, Timeline};
use crate::view::Panel;

/// Returns a bar as long as the send's latency in `panel`, labelled like "m1: 5 ms". In a lesson, a send without a latency
/// also has a bar, for as long as it has waited.
pub(super) fn send_row(
    timeline: &Timeline,
    send: &SendLatency,
    panel: Panel,
    form: Form,
    text: &Text,
) -> LabelledBar {
    let (latency, class) = match panel {
        Panel::Acks => (send.ack, "chart-acked"),
        _ => (send.readable, "chart-readable"),
    };
    let mut value = latency.map_or_else(|why| missing_latency_label(text, why), duration);
    let mut wait = latency.unwrap_or_default();
    match (form, latency) {
        (Form::Lanes { now }, Err(NoLatency::Pending)) => wait = now.since(send.at),
        (
            Form::Lanes { .. },
            Err(NoLatency::NotDelivered | NoLatency::Rejected | NoLatency::Unknown),
        ) if panel == Panel::Acks => {
            wait = failed_at(timeline, send).unwrap_or(send.at).since(send.at);
            value = format!("{}, {value}", duration(wait));
        }
        _ => {}
    }
    let records = record_range(send.records.first, send.records.count);
    let label = say!(text, TimelineDetail, a = records, b = value);
    let (label, class) = match latency {
        _ if send.lost => (say!(text, ChartThenLost, value = label), "chart-loss"),
        Ok(_) => (label, class),
        Err(_) => (label, WARNING_CLASS),
    };
    LabelledBar::single(label, class, (send.at, send.at.plus(wait)))
}

/// The time at which the producer gave up on a send.
fn failed_at(timeline: &Timeline, send: &SendLatency) -> Option<Millis> {
    let failure = timeline.marks.iter().find(|mark| {
        matches!(mark.kind, MarkKind::NotAcked(..))
            && (mark.records).is_some_and(|records| records.contains(send.records.first))
    });
    failure.map(|mark| mark.at)
}

/// Returns the bars of each follower's HW lags. A follower that never lagged gets no bar.
pub(super) fn lag_rows(
    timeline: &Timeline,
    (from, to): (Millis, Millis),
    form: Form,
    text: &Text,
) -> Vec<LabelledBar> {
    let now = match form {
        Form::Full => timeline.end,
        Form::Lanes { now } => now,
    };
    let mut rows = Vec::new();
    for &broker in &timeline.brokers {
        let lags: Vec<Occurrence> = (timeline.hw_lags(broker).iter())
            .filter(|lag| lag.overlaps(from, to))
            .map(|lag| ((lag.start, lag.end.unwrap_or(now)), lag.duration()))
            .collect();
        let label = |index: usize| match (form, lags[index].1) {
            (Form::Lanes { .. }, Some(length)) => of_broker(text, broker, &duration(length)),
            (_, length) => of_broker(text, broker, &hw_lag_label(text, length)),
        };
        rows.extend(LabelledBar::merged(text, &lags, "chart-quiet", &label));
    }
    rows
}

/// Returns a label without a bar, such as "no record sent", for a chart that has no data.
pub(super) fn placeholder_row(panel: Panel, form: Form, text: &Text) -> LabelledBar {
    LabelledBar {
        label: match panel {
            // The cluster above the lanes may hold records from before their range.
            _ if form != Form::Full => say!(text, ChartNothingYet),
            Panel::Lag => say!(text, ChartNoLag),
            Panel::Acks | Panel::Visibility => say!(text, ChartNoSends),
        },
        class: "",
        intervals: Vec::new(),
        labelled: 0,
    }
}
