//! Lanes: the form of Charts under a lesson's cluster. Its bars grow with playback, and it has the
//! chosen incidents instead of the brokers' ribbons.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::Text;
use serde::{Deserialize, Serialize};

use super::incidents::{IncidentKind, incident_bars};
use super::passages::Passages;
use super::{Charts, Form, Scope, time_axis};
use crate::part::Parts;
use crate::view::Source;

/// The timelines, incidents and time range that a lesson step draws.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lanes {
    pub panels: Parts,
    pub incidents: Vec<IncidentKind>,
    /// The first and the last millisecond of the time axis.
    pub range: (u64, u64),
}

impl Lanes {
    /// Builds the lanes up to `now`. The timelines of `sources` must not go beyond that time.
    pub fn charts(&self, sources: &[Source<'_>], now: Millis, text: &Text) -> Charts {
        let (from, to) = (Millis(self.range.0), Millis(self.range.1));
        let range = time_axis((from, to));
        let now = now.min(to);
        let is_growing = now < to;
        let form = Form::Lanes { now, is_growing };
        let is_chosen = |kind| self.incidents.contains(&kind);
        let scope = Scope {
            form,
            range,
            shown: range,
            is_whole_run: false,
            has_outages: is_chosen(IncidentKind::Outages),
        };

        let passages: Vec<Passages> = sources.iter().map(Passages::of).collect();
        let mut charts = Charts::of_scope(sources, &passages, self.panels, scope, text);
        for (run, source) in charts.runs.iter_mut().zip(sources) {
            run.incidents = incident_bars(source, form, (from, now), &is_chosen, text);
            run.history = run.incidents.iter().map(|bar| bar.label.clone()).collect();
        }
        charts
    }
}

impl Charts {
    /// Takes the height and the scales of `finished`, so that nothing moves while the bars grow.
    pub fn with_layout_of(mut self, finished: &Charts) -> Charts {
        // All runs share one layout, so the finished charts count as further runs.
        self.runs.extend(finished.runs.iter().cloned());
        self
    }

    /// Leaves the time axis blank, because its length would answer a question about a duration.
    pub fn without_scale(mut self) -> Charts {
        self.has_scale = false;
        self
    }

    /// The times at which a bar of a lane begins or ends, in any run. Empty for the full Charts
    /// view.
    pub fn bar_edges(&self) -> Vec<Millis> {
        if !self.form.is_lanes() {
            return Vec::new();
        }

        let bars = self.runs.iter().flat_map(|run| {
            let rows = self.panels.iter().flat_map(|panel| run.rows(*panel));
            run.incidents.iter().chain(rows)
        });
        bars.flat_map(|bar| &bar.intervals)
            .flat_map(|&(from, to)| [from, to])
            .collect()
    }
}
