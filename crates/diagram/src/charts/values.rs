//! The exact values at one time, which the page shows for the pointer or the playhead.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::arg::record_range;
use highwater_i18n::{Text, say};

use super::series;
use crate::steps::labels::{duration, of_broker};
use crate::timeline::{SendLatency, SpanKind, Timeline};

/// The last send at or before a time.
pub fn send_at(timeline: &Timeline, at: Millis) -> Option<&SendLatency> {
    timeline.sends[..timeline.sends.partition_point(|send| send.at <= at)].last()
}

/// Describes the plotted values at time `at` as text.
pub fn values_at(timeline: &Timeline, at: Millis, text: &Text) -> String {
    let mut parts = Vec::new();
    if let Some(send) = send_at(timeline, at) {
        let missing_latency_label = |why| series::missing_latency_label(text, why);
        let mut values = vec![
            send.ack.map_or_else(missing_latency_label, |wait| {
                say!(text, ChartAckValue, wait = duration(wait))
            }),
            send.readable.map_or_else(missing_latency_label, |wait| {
                say!(text, ChartReadValue, wait = duration(wait))
            }),
        ];
        values.dedup();

        let records = record_range(send.records.first, send.records.count);
        parts.push(say!(
            text,
            TimelineDetail,
            a = records,
            b = values.join(", ")
        ));
        parts.extend(send.loss.map(|_| say!(text, TimelineLost, records)));
    }

    for &broker in &timeline.brokers {
        parts.extend(describe_lags_at(timeline, broker, at, text));
    }
    parts.join(" · ")
}

/// Describes a broker's HW lag and LEO lag. Returns `None` if it has no line at `at`.
fn describe_lags_at(
    timeline: &Timeline,
    broker: BrokerId,
    at: Millis,
    text: &Text,
) -> Option<String> {
    let (mut hw, mut leo) = (None, None);
    let spans = timeline.spans_of(broker);
    for span in spans.filter(|span| span.overlaps(at, at)) {
        match span.kind {
            SpanKind::HwLag(n) => hw = Some(n),
            SpanKind::LeoLag(n) => leo = Some(n),
            SpanKind::HwLagWhileDown(hw) => {
                return Some(of_broker(text, broker, &say!(text, ChartLagWhileDown, hw)));
            }
            _ => {}
        }
    }

    let (hw, leo) = (hw?, leo?);
    Some(of_broker(
        text,
        broker,
        &say!(text, ChartLagValues, hw, leo),
    ))
}
