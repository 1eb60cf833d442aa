//! The labelled bars that a chart shows instead of a plot when its time range has few sends.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::record_range;
use highwater_i18n::{Text, say};

use super::incidents::{LabelledBar, WARNING_CLASS};
use super::series::missing_latency_label;
use crate::steps::labels::{duration, of_broker};
use crate::timeline::{Missing, SendLatency, SpanKind, Timeline};
use crate::view::Panel;

/// Returns a bar for each send, as long as its `latency` and labelled like "m1: 5 ms". `class` styles successful sends.
pub fn send_rows(
    sends: &[&SendLatency],
    latency: fn(&SendLatency) -> Result<Millis, Missing>,
    class: &'static str,
    text: &Text,
) -> Vec<LabelledBar> {
    let row = |send: &&SendLatency| {
        let records = record_range(send.records.first, send.records.count);
        let value = latency(send).map_or_else(|why| missing_latency_label(text, why), duration);
        let label = say!(text, TimelineDetail, a = records, b = value);
        let (label, class) = match latency(send) {
            _ if send.lost => (say!(text, ChartThenLost, value = label), "chart-loss"),
            Ok(_) => (label, class),
            Err(_) => (label, WARNING_CLASS),
        };
        let end = send.at.plus(latency(send).unwrap_or_default());
        LabelledBar {
            label,
            class,
            intervals: vec![(send.at, end)],
        }
    };
    sends.iter().map(row).collect()
}

/// Returns a bar for each follower, covering the periods in which its HW was behind the leader's. The label reads like
/// "up to 3 behind, 40 ms in all". A follower that never lagged gets no bar.
pub fn lag_rows(
    timeline: &Timeline,
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<LabelledBar> {
    let row = |&broker| {
        let (mut intervals, mut peak) = (Vec::new(), 0);
        for span in timeline.spans_of(broker) {
            let (start, end) = (
                span.start.max(from),
                span.end.unwrap_or(timeline.end).min(to),
            );
            if let SpanKind::HwLag(lag @ 1..) = span.kind
                && start < end
            {
                intervals.push((start, end));
                peak = peak.max(lag);
            }
        }
        let total = intervals.iter().map(|(start, end)| end.since(*start).0);
        let wait = duration(Millis(total.sum()));
        (peak > 0).then(|| LabelledBar {
            label: of_broker(text, broker, &say!(text, ChartLagRow, n = peak, wait)),
            class: "chart-quiet",
            intervals,
        })
    };
    timeline.brokers.iter().filter_map(row).collect()
}

/// Returns a label without a bar, such as "no record sent", for a chart that has no data.
pub fn placeholder_row(panel: Panel, text: &Text) -> LabelledBar {
    LabelledBar {
        label: match panel {
            Panel::Lag => say!(text, ChartNoLag),
            Panel::Acks | Panel::Visibility => say!(text, ChartNoSends),
        },
        class: "",
        intervals: Vec::new(),
    }
}
