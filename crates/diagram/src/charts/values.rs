//! The exact values at one time, which the page shows for the pointer or the playhead.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_i18n::{Text, say};

use super::lags::Lags;
use super::periods::Times;
use super::ribbons::{Fact, Ribbon};
use super::waits::missing_latency_label;
use super::{Charts, Track, Tracks};
use crate::side::Side;
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, SendLatency, Timeline};
use crate::view::Panel;

/// The last send at or before a time.
pub fn send_at(timeline: &Timeline, at: Millis) -> Option<&SendLatency> {
    timeline.sends[..timeline.sends.partition_point(|send| send.at <= at)].last()
}

impl Charts {
    /// Describes the values of one run at time `at`: those of the track that is `pointed` at, or
    /// else all. `timeline` is that run's.
    pub fn values_at(
        &self,
        side: Side,
        timeline: &Timeline,
        at: Millis,
        pointed: Option<Track>,
        text: &Text,
    ) -> String {
        let Some(run) = self.runs.get(side.index()) else {
            return String::new();
        };
        let at = at.min(run.end);

        // All values together fit a line only without the healthy states.
        let is_wanted = |fact: &Fact| pointed.is_some() || !fact.is_usual;
        let states = run
            .ribbons()
            .filter_map(|ribbon| describe_ribbon(run, ribbon, timeline, at, &is_wanted, text));

        let mut parts = Vec::new();
        match pointed {
            Some(Track::Brokers | Track::Timeline(Panel::Lag)) => parts.extend(states),
            Some(Track::Timeline(panel)) => {
                parts.extend(describe_send(timeline, at, text));
                parts.extend(describe_counts(run, panel, at, text));
            }
            None => parts.extend(describe_send(timeline, at, text).into_iter().chain(states)),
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

fn describe_counts(run: &Tracks, panel: Panel, at: Millis, text: &Text) -> Option<String> {
    let track = run.client(panel)?;
    let served = track.passages.iter();
    let served = served.filter(|it| it.served().is_some_and(|served| served <= at));
    let n: u64 = served.map(|it| it.records).sum();
    let served = match (panel, track.acks) {
        (Panel::Acks, Acks::None) => say!(text, ChartSentSoFar, n),
        (Panel::Acks, _) => say!(text, ChartAckedSoFar, n),
        _ => say!(text, ChartReadableSoFar, n),
    };

    let waiting = track.passages.iter().filter(|it| {
        let end = it.served().or(it.lost).or(it.left);
        it.sent <= at && end.is_none_or(|end| at < end)
    });
    Some(match waiting.map(|it| it.records).sum::<u64>() {
        0 => served,
        n => format!("{served}, {}", say!(text, RowWaiting, n)),
    })
}

fn describe_ribbon(
    run: &Tracks,
    ribbon: &Ribbon,
    timeline: &Timeline,
    at: Millis,
    is_wanted: &dyn Fn(&Fact) -> bool,
    text: &Text,
) -> Option<String> {
    let segment = ribbon.segment_at(at)?;
    let losses = ribbon.losses.iter();
    let losses = losses.filter(|(since, _)| (segment.from..=at).contains(since));
    let facts = segment.facts.iter().chain(losses.map(|(_, fact)| fact));
    let wanted = facts.filter(|fact| is_wanted(fact));
    let mut words: Vec<String> = wanted.map(|fact| fact.in_full().to_owned()).collect();

    let follows = |&(from, to): &Times| from <= at && (at < to || to == timeline.end);
    let mut followers = run.lag.followers.iter();
    if let Some(follower) = followers.find(|it| Some(it.broker) == ribbon.broker)
        && follower.following.iter().any(follows)
    {
        let lags = Lags::exact(timeline, follower.broker);
        let (hw, leo) = (lags.hw.at(at), lags.leo.at(at));
        words.push(say!(text, ChartLagValues, hw, leo));
    }
    (!words.is_empty()).then(|| say!(text, TimelineDetail, a = ribbon.name, b = words.join(", ")))
}
