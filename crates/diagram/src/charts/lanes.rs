//! Lanes: the form of Charts under a lesson's cluster. Its bars grow with playback, and it has only
//! the chosen incidents.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use serde::{Deserialize, Serialize};

use super::chart::Chart;
use super::counts::Passages;
use super::incidents::{IncidentKind, incident_bars};
use super::strips::{Strip, strips};
use super::{Charts, Form, RunCharts, Scope, Words, time_axis};
use crate::part::Parts;
use crate::view::{Panel, Source, all_brokers};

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
        let scope = Scope {
            form,
            range,
            shown: range,
            is_whole_run: false,
        };

        let is_chosen = |kind| self.incidents.contains(&kind);
        let lane = |panel, source: &Source<'_>, passages: &Passages, strips: &[Strip]| {
            let mut chart = Chart::new(panel, source, passages, strips, scope, text);
            if !is_chosen(IncidentKind::Outages) {
                chart.bands.clear();
                chart.shaded.clear();
            }
            if !chart.rows.is_empty() {
                let bars = chart.rows.iter().chain(&chart.bands);
                let labels: Vec<_> = bars.map(|bar| bar.label.as_str()).collect();
                chart.summary = say!(text, TimelineDetail, a = chart.title, b = labels.join(", "));
            }
            chart
        };
        let brokers = all_brokers(sources.iter().map(|source| source.timeline));
        let side = |source: &Source<'_>| {
            let incidents = incident_bars(source, form, (from, now), &is_chosen, text);
            let passages = Passages::of(source);
            let strips = strips(source, &brokers, range, text);
            RunCharts {
                name: source.name.clone(),
                end: form.now(source),
                history: incidents.iter().map(|bar| bar.label.clone()).collect(),
                incidents,
                charts: Panel::ALL
                    .into_iter()
                    .filter(|panel| self.panels.has(*panel))
                    .map(|panel| lane(panel, source, &passages, &strips))
                    .collect(),
                strips,
                ..RunCharts::default()
            }
        };

        Charts {
            range,
            form,
            has_scale: true,
            is_cropped: false,
            held_axes: None,
            is_in_lab: false,
            fold: None,
            words: Words::new(text),
            sides: sources.iter().map(side).collect(),
        }
    }
}

impl Charts {
    /// Takes the height and the scales of `finished`, so that nothing moves while the bars grow.
    pub fn with_layout_of(mut self, finished: &Charts) -> Charts {
        // All sides share one layout, so the finished charts count as further sides.
        self.sides.extend(finished.sides.iter().cloned());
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

        let bars = self.sides.iter().flat_map(|side| {
            let rows = side.charts.iter().flat_map(|chart| &chart.rows);
            side.incidents.iter().chain(rows)
        });
        bars.flat_map(|bar| &bar.intervals)
            .flat_map(|&(from, to)| [from, to])
            .collect()
    }
}
