//! The labelled bars that a chart shows instead of a plot when its time range has few sends.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::record_range;
use highwater_i18n::{Text, say};

use super::incidents::{LabelledBar, Occurrence, WARNING_CLASS};
use super::series::missing_latency_label;
use crate::steps::labels::{duration, hw_lag_label, of_broker};
use crate::timeline::{NoLatency, SendLatency, Timeline};
use crate::view::Panel;

/// Returns a bar for each send, as long as its `latency` and labelled like "m1: 5 ms". `class` styles successful sends.
pub fn send_rows(
    sends: &[&SendLatency],
    latency: fn(&SendLatency) -> Result<Millis, NoLatency>,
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
        LabelledBar::single(label, class, (send.at, end))
    };
    sends.iter().map(row).collect()
}

/// Returns the bars of each follower's HW lags, labelled as in Story. A follower that never lagged gets no bar.
pub fn lag_rows(
    timeline: &Timeline,
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<LabelledBar> {
    let mut rows = Vec::new();
    for &broker in &timeline.brokers {
        let lags: Vec<Occurrence> = (timeline.hw_lags(broker).iter())
            .filter(|lag| lag.overlaps(from, to))
            .map(|lag| ((lag.start, lag.end.unwrap_or(timeline.end)), lag.duration()))
            .collect();
        let label = |index: usize| of_broker(text, broker, &hw_lag_label(text, lags[index].1));
        rows.extend(LabelledBar::merged(text, &lags, "chart-quiet", &label));
    }
    rows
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
        labelled: 0,
    }
}
