//! The exact values at one time, which the page shows for the pointer or the playhead.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};

use super::lags::Lags;
use super::strips::{Fact, Strip, Times, Tone};
use super::waits::missing_latency_label;
use super::{Charts, RunCharts};
use crate::side::Side;
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, SendLatency, Timeline};
use crate::view::Panel;

/// The last send at or before a time.
pub fn send_at(timeline: &Timeline, at: Millis) -> Option<&SendLatency> {
    timeline.sends[..timeline.sends.partition_point(|send| send.at <= at)].last()
}

impl Charts {
    /// Describes the values of one run at time `at`: those of the chart that is
    /// `pointed` at, or else all. `timeline` is that run's.
    pub fn values_at(
        &self,
        side: Side,
        timeline: &Timeline,
        at: Millis,
        pointed: Option<Panel>,
        text: &Text,
    ) -> String {
        let Some(run) = self.sides.get(side.index()) else {
            return String::new();
        };
        let at = at.min(run.end);

        let mut parts = Vec::new();
        if pointed != Some(Panel::Lag) {
            parts.extend(describe_send(timeline, at, text));
            parts.extend(pointed.and_then(|panel| describe_counts(run, panel, at, text)));
        }
        if pointed.is_none_or(|panel| panel == Panel::Lag) {
            // All values together fit a line only without the healthy states.
            let is_wanted = |fact: &Fact| pointed.is_some() || fact.tone != Tone::Usual;
            let strips = run.strips.iter();
            parts
                .extend(strips.filter_map(|it| describe_strip(it, timeline, at, &is_wanted, text)));
        }
        parts.join(" · ")
    }
}

fn describe_send(timeline: &Timeline, at: Millis, text: &Text) -> Vec<String> {
    let Some(send) = send_at(timeline, at) else {
        return Vec::new();
    };
    let missing = |why| missing_latency_label(text, why);
    let mut values = vec![
        send.ack.map_or_else(missing, |wait| {
            say!(text, ChartAckValue, wait = duration(wait))
        }),
        match send.readable {
            Ok(wait) => say!(text, ChartReadValue, wait = duration(wait)),
            // After the send's own result, "still waiting" would contradict it.
            Err(NoLatency::Pending) if send.ack != send.readable => say!(text, ChartNotReadable),
            Err(why) => missing(why),
        },
    ];
    values.dedup();

    let records = text.record_range(send.records.first, send.records.count);
    let mut parts = vec![say!(
        text,
        TimelineDetail,
        a = records,
        b = values.join(", ")
    )];
    parts.extend(send.loss.map(|_| say!(text, TimelineLost, records)));
    parts
}

fn describe_counts(run: &RunCharts, panel: Panel, at: Millis, text: &Text) -> Option<String> {
    let chart = run.charts.iter().find(|chart| chart.panel == panel)?;
    let level = chart.counts.at(at);
    let counted = say!(
        text,
        TimelineDetail,
        a = chart.subtitles[0],
        b = level.counted
    );
    Some(match level.waiting + level.lost_waiting {
        0 => counted,
        n => format!("{counted}, {}", say!(text, RowWaiting, n)),
    })
}

fn describe_strip(
    strip: &Strip,
    timeline: &Timeline,
    at: Millis,
    is_wanted: &dyn Fn(&Fact) -> bool,
    text: &Text,
) -> Option<String> {
    let segment = strip.segment_at(at)?;
    let facts = segment.facts.iter().filter(|fact| is_wanted(fact));
    let mut words: Vec<String> = facts.map(|fact| fact.name.clone()).collect();

    let follows = |&(from, to): &Times| from <= at && (at < to || to == timeline.end);
    if let Some(broker) = strip.broker
        && strip.following.iter().any(follows)
    {
        let lags = Lags::exact(timeline, broker);
        let (hw, leo) = (lags.hw.at(at), lags.leo.at(at));
        words.push(say!(text, ChartLagValues, hw, leo));
    }
    (!words.is_empty()).then(|| say!(text, TimelineDetail, a = strip.name, b = words.join(", ")))
}
