//! The sizes at which the charts can be drawn, for a view whose height is limited.

use std::cmp::Reverse;

use highwater_summary::scenes::{Role, Scenes};

use super::Charts;
use super::draw::ROW_HEIGHT;
use super::incidents::{Incident, IncidentKind, LabelledBar};

/// How much height the charts take. The default draws everything at full size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChartSize {
    pub plots: PlotSize,
    /// How many of the last rows of incidents are left out. The first row always stays.
    pub folded_rows: usize,
}

/// The height of the plots. Below `Full`, only the bottom chart labels its time axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd)]
pub enum PlotSize {
    #[default]
    Full,
    Compact,
    /// The flattest plots, or thinner bars.
    Tight,
    /// The flattest plots, also in place of bars.
    Minimal,
}

impl From<PlotSize> for ChartSize {
    fn from(plots: PlotSize) -> ChartSize {
        ChartSize {
            plots,
            folded_rows: 0,
        }
    }
}

impl ChartSize {
    /// Returns the bars of the incidents in the order in which they take the top rows. When rows
    /// are folded, the latest fault that caused the result comes first.
    pub(super) fn order_incidents(self, incidents: &[Incident]) -> Vec<&LabelledBar> {
        let mut ordered: Vec<_> = incidents.iter().collect();
        if self.folded_rows > 0 {
            ordered.sort_by_key(|incident| {
                let rank = match (incident.kind, incident.is_cause) {
                    (IncidentKind::Broker, true) => 0,
                    (IncidentKind::Hold, _) => 1,
                    (IncidentKind::Broker, false) => 2,
                    (_, true) => 3,
                    (_, false) => 4,
                };
                let start = incident.bar.intervals.last().map(|(from, _)| *from);
                (rank, Reverse(start))
            });
        }
        ordered.into_iter().map(|incident| &incident.bar).collect()
    }
}

impl Charts {
    /// Notes which incidents caused each run's result, given its `scenes`, so that those are the
    /// last to be folded.
    pub fn with_causes<'a>(mut self, scenes: impl Iterator<Item = &'a Scenes>) -> Charts {
        for (side, scenes) in self.sides.iter_mut().zip(scenes) {
            let causes = || {
                scenes
                    .all()
                    .iter()
                    .filter(|scene| scene.role != Role::Context)
            };
            for incident in &mut side.incidents {
                incident.is_cause = incident.bar.intervals.iter().any(|(from, _)| {
                    causes().any(|scene| (scene.start.at..=scene.end.at).contains(from))
                });
            }
        }
        self
    }

    /// The next size to try if the charts are `excess` px too tall at `size`, or `None` after the
    /// smallest. Incidents are folded, but a timeline never is.
    pub fn smaller_size(&self, size: ChartSize, excess: u32) -> Option<ChartSize> {
        let counts = self.sides.iter().map(|side| side.incidents.len());
        let can_fold = size.folded_rows + 1 < counts.max().unwrap_or(0);

        match size.plots {
            PlotSize::Full => Some(PlotSize::Compact.into()),
            _ if can_fold => {
                let rows = excess.div_ceil(ROW_HEIGHT.unsigned_abs()).max(1);
                Some(ChartSize {
                    folded_rows: size.folded_rows + rows as usize,
                    ..size
                })
            }
            PlotSize::Compact => Some(PlotSize::Tight.into()),
            PlotSize::Tight => Some(PlotSize::Minimal.into()),
            PlotSize::Minimal => None,
        }
    }
}
