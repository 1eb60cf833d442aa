//! The stops of writes and reads, which shade the producer's and the consumer's chart.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::ServiceOutage;

use super::incidents::{LabelledBar, Occurrence, WARNING_CLASS};
use crate::steps::labels::duration;
use crate::view::{Panel, Source};

/// Returns the run's stops between `from` and `to` that belong to `panel`, labelled as in Story.
pub fn stop_bars(
    source: &Source<'_>,
    panel: Panel,
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<LabelledBar> {
    let timeline = source.timeline;
    let (name, stops) = match panel {
        Panel::Acks => (say!(text, StoryWrites), &timeline.outages.writes),
        Panel::Visibility => (say!(text, StoryReadsName), &timeline.outages.reads),
        Panel::Lag => return Vec::new(),
    };
    // A stop can begin after the run's end, when a broker receives the last metadata.
    let start = |stop: &ServiceOutage| stop.period.start.min(source.run.end);
    // While a question hides the rest of the run, an unfinished stop could reveal the answer.
    let is_shown = |stop: &&ServiceOutage| {
        let end = stop.period.end.unwrap_or(Millis(u64::MAX));
        start(stop) <= to && from < end && (end <= timeline.end || timeline.end == source.run.end)
    };
    let stops: Vec<&ServiceOutage> = stops.iter().filter(is_shown).collect();
    let occurrences: Vec<Occurrence> = (stops.iter())
        .map(|stop| {
            (
                (start(stop), stop.period.end.unwrap_or(to)),
                stop.period.duration(),
            )
        })
        .collect();
    let label = |index: usize| {
        let stop = stops[index];
        match (stop.period.duration().map(duration), stop.hypothetical) {
            (Some(wait), None) => say!(text, StoryStopsFor, name, wait),
            (Some(wait), Some(_)) => say!(text, StoryWouldStopFor, name, wait),
            (None, _) if stop.endless => say!(text, StoryStaysStopped, name),
            (None, _) => say!(text, StoryStillStopped, name),
        }
    };
    let mut bars = LabelledBar::separate_or_merged(text, &occurrences, WARNING_CLASS, &label);
    // Only the last stop can lack an end, and it has the last bar to itself.
    if let Some((bar, stop)) = bars.last_mut().zip(stops.last())
        && stop.endless
    {
        bar.class = "chart-loss";
    }
    bars
}
