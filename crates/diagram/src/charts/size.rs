//! The sizes at which the charts can be drawn, for a view whose height is limited.

use super::Charts;
use super::draw::ROW_HEIGHT;
use super::incidents::{LabelledBar, WARNING_CLASS};

/// How much height the charts take. The default draws everything at full size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChartSize {
    pub plots: PlotSize,
    /// How many of the last rows of incidents are left out.
    pub folded_rows: usize,
}

/// The height of the plots. Below `Full`, only the bottom chart labels its time axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PlotSize {
    #[default]
    Full,
    Compact,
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
    /// Returns the incidents in the order in which they take the top rows. When rows are folded, those that hold up clients
    /// come first, and those without a duration last.
    pub(super) fn order_incidents(self, incidents: &[LabelledBar]) -> Vec<LabelledBar> {
        let mut ordered = incidents.to_vec();
        if self.folded_rows > 0 {
            ordered.sort_by_key(|bar| {
                let is_instant = bar.intervals.iter().all(|(from, to)| from == to);
                (bar.class != WARNING_CLASS, is_instant)
            });
        }
        ordered
    }
}

impl Charts {
    /// The next size to try if the charts are `excess` px too tall at `size`, or `None` after the smallest. Incidents are
    /// folded, but a timeline never is.
    pub fn smaller_size(&self, size: ChartSize, excess: u32) -> Option<ChartSize> {
        let counts = self.sides.iter().map(|side| side.incidents.len());
        let can_fold = size.folded_rows < counts.max().unwrap_or(0);
        match size.plots {
            PlotSize::Full => Some(PlotSize::Compact.into()),
            _ if can_fold => {
                let rows = excess.div_ceil(ROW_HEIGHT.unsigned_abs()).max(1);
                Some(ChartSize {
                    folded_rows: size.folded_rows + rows as usize,
                    ..size
                })
            }
            PlotSize::Compact => Some(PlotSize::Minimal.into()),
            PlotSize::Minimal => None,
        }
    }
}
