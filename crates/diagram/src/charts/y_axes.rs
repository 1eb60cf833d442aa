//! The tops of the y axes. All plots with the same unit share one, so that a 2 ms wait for an ack
//! does not look as long as a 10 s wait for a read.

use super::Charts;
use super::series::Chart;
use crate::view::Panel;

/// The tops of the y axes. The default is where live play begins, because the run's own peaks would
/// reveal what is to come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct YAxes {
    pub wait_ms: u64,
    pub lag_records: u64,
}

impl Default for YAxes {
    fn default() -> YAxes {
        YAxes {
            // Enough for a short stall and then a failover.
            wait_ms: 20_000,
            lag_records: 10,
        }
    }
}

/// How far an axis grows when a value exceeds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Growth {
    /// To the next doubling of its default, so that a rising value seldom rescales it.
    Doubling,
    /// To that value, which is then drawn no lower than any smaller one was.
    ToPeak,
}

impl YAxes {
    fn grown(self, peaks: YAxes, growth: Growth) -> YAxes {
        let grow = |top: u64, peak: u64, first: u64| match growth {
            _ if peak <= top => top,
            Growth::Doubling => first.saturating_mul(peak.div_ceil(first).next_power_of_two()),
            Growth::ToPeak => peak,
        };
        let first = YAxes::default();
        YAxes {
            wait_ms: grow(self.wait_ms, peaks.wait_ms, first.wait_ms),
            lag_records: grow(self.lag_records, peaks.lag_records, first.lag_records),
        }
    }

    pub(super) fn top(self, panel: Panel) -> u64 {
        match panel {
            Panel::Acks | Panel::Visibility => self.wait_ms,
            Panel::Lag => self.lag_records,
        }
    }
}

impl Charts {
    /// Keeps the axes of an `earlier` frame, except where these charts exceed them.
    pub fn hold_y_axes(&mut self, earlier: YAxes, growth: Growth) {
        self.held_y_axes = Some(earlier.grown(self.peaks(), growth));
    }

    pub fn y_axes(&self) -> YAxes {
        match self.held_y_axes {
            Some(held) => held,
            None if self.form.is_live() => YAxes::default().grown(self.peaks(), Growth::Doubling),
            None => self.peaks(),
        }
    }

    /// The lowest axes that hold every value.
    pub fn peaks(&self) -> YAxes {
        let peak = |panels: &[Panel]| {
            let charts = self.sides.iter().flat_map(|side| &side.charts);
            let own = charts.filter(|chart| panels.contains(&chart.panel));
            own.map(Chart::maximum).max().unwrap_or(1)
        };
        YAxes {
            wait_ms: peak(&[Panel::Acks, Panel::Visibility]),
            lag_records: peak(&[Panel::Lag]),
        }
    }
}
