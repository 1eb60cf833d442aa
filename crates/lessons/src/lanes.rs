//! Builds a step's lanes (the charts under its cluster view) for each stage of its playback.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::charts::{Charts, Lanes};
use highwater_diagram::side::Side;
use highwater_diagram::timeline::Timeline;
use highwater_i18n::Text;
use highwater_lab::session::{Session, views};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StepLanes {
    pub lanes: Lanes,
    /// The last instant that the finished lanes show.
    pub end: Instant,
}

impl StepLanes {
    /// Evenly spaced instants from the start of the time axis to its end.
    pub fn sample_instants(&self) -> impl Iterator<Item = Instant> + use<> {
        const INTERVALS: u64 = 5;
        let (from, to) = self.lanes.range;
        let length = to.saturating_sub(from);
        (0..=INTERVALS).map(move |n| Instant::end_of(Millis(from + length * n / INTERVALS)))
    }

    /// Builds the timeline of each run, without the events from `until` on.
    pub fn timelines(&self, session: &Session, until: Instant) -> Vec<Arc<Timeline>> {
        let until = until.min(self.end);
        let runs = session.runs();
        runs.map(|result| result.timeline(Some(until).filter(|until| *until < result.end())))
            .map(Arc::new)
            .collect()
    }

    /// Builds the lanes of [`StepLanes::timelines`]. A wait that has not ended reaches to `now`.
    pub fn charts(
        &self,
        session: &Session,
        timelines: &[Arc<Timeline>],
        now: Millis,
        text: &Text,
    ) -> Charts {
        let mut sources = views::sources(text, session, timelines);
        if let [a, b] = &mut sources[..] {
            [a.name, b.name] = Side::BOTH.map(|side| side.letter().to_owned());
        }
        self.lanes.charts(&sources, now, text)
    }

    /// Builds the lanes as they are once the step has played.
    pub fn finished(&self, session: &Session, text: &Text) -> Charts {
        let end = self.end;
        self.charts(session, &self.timelines(session, end), end.at, text)
    }
}
