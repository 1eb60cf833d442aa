//! The sizes at which the charts can be drawn, to fill a view whose height is given.

use super::series::MAX_SENDS_DRAWN_AS_BARS;
use super::{ChartDrawing, Charts};

/// The smaller limit that compact plots use instead of [`MAX_SENDS_DRAWN_AS_BARS`].
const COMPACT_MAX_SENDS_DRAWN_AS_BARS: usize = 3;
/// The heights in px of a plot's y axis at [`PlotSize::Full`]: without stretch, and at least.
const FULL_HEIGHT: i32 = 88;
const MIN_FULL_HEIGHT: i32 = 48;
/// The height that a run's y axes divide equally at [`PlotSize::Compact`].
const COMPACT_TOTAL_HEIGHT: i32 = 90;
/// The limits of a y axis at any size. The lower one leaves room for two labels.
const MIN_HEIGHT: i32 = 15;
const MAX_HEIGHT: i32 = 320;

/// How much height the charts take. The default draws everything at full size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChartSize {
    pub plots: PlotSize,
    /// The px that are added to the height of each plot, or taken from it.
    pub(super) stretch: i32,
    pub(super) strips: ShownStrips,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ShownStrips {
    #[default]
    All,
    /// Those in which something happens.
    Eventful,
    /// None. A button takes their place.
    Folded,
}

/// The sizes in the order in which they are tried.
const SIZES: [(PlotSize, ShownStrips); 7] = [
    (PlotSize::Full, ShownStrips::All),
    (PlotSize::Compact, ShownStrips::All),
    (PlotSize::Tight, ShownStrips::All),
    (PlotSize::Tight, ShownStrips::Eventful),
    (PlotSize::Minimal, ShownStrips::Eventful),
    (PlotSize::Tight, ShownStrips::Folded),
    (PlotSize::Minimal, ShownStrips::Folded),
];

/// How densely the charts are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd)]
pub enum PlotSize {
    #[default]
    Full,
    /// Thinner strips without a time axis of their own, and flatter plots.
    Compact,
    /// The flattest plots, or thinner bars. A heading has its unit only if that takes no line.
    Tight,
    /// The flattest plots, also in place of bars.
    Minimal,
}

impl From<PlotSize> for ChartSize {
    fn from(plots: PlotSize) -> ChartSize {
        ChartSize {
            plots,
            ..ChartSize::default()
        }
    }
}

/// All that the height of a frame of live play depends on, besides its width and size.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveLayout {
    names: Vec<String>,
    strips: usize,
    charts: u32,
}

impl Charts {
    /// While this stays the same, a size that fitted an earlier frame still fits. `None` outside
    /// live play.
    pub fn live_layout(&self) -> Option<LiveLayout> {
        self.form.is_live().then(|| LiveLayout {
            names: self.sides.iter().map(|side| side.name.clone()).collect(),
            strips: self.sides.first().map_or(0, |side| side.strips.len()),
            charts: self.chart_count(),
        })
    }

    /// Draws the charts of run A (`side` 0) or B (1) as tall as `height` allows, or else at their
    /// smallest size.
    pub fn svg_within(&self, side: usize, width: u32, height: u32) -> ChartDrawing {
        let shrink = |mut size| loop {
            let drawing = self.svg_at_size(side, width, size);
            let excess = drawing.height.saturating_sub(height);
            match self.smaller_size(size, excess) {
                Some(smaller) if excess > 0 => size = smaller,
                _ => return (size, drawing),
            }
        };

        let (size, drawing) = shrink(ChartSize::default());
        let stretched = self.stretched_size(size, height.saturating_sub(drawing.height));
        if stretched == size {
            drawing
        } else {
            shrink(stretched).1
        }
    }

    /// The next size to try if the charts are `excess` px too tall at `size`, or `None` after the
    /// smallest. The strips are folded last, and a timeline never is.
    pub fn smaller_size(&self, size: ChartSize, excess: u32) -> Option<ChartSize> {
        let least = match size.plots {
            PlotSize::Full if !self.has_bars(size) => MIN_FULL_HEIGHT - FULL_HEIGHT,
            _ => 0,
        };
        if size.stretch > least {
            let share = excess.div_ceil(self.chart_count()).max(1);
            let stretch = size.stretch.saturating_sub_unsigned(share).max(least);
            return Some(ChartSize { stretch, ..size });
        }

        let index = SIZES
            .iter()
            .position(|it| *it == (size.plots, size.strips))?;
        let &(plots, strips) = SIZES.get(index + 1)?;
        Some(ChartSize {
            plots,
            stretch: 0,
            strips,
        })
    }

    /// The size at which the plots also take the `spare` px that are free at `size`.
    pub fn stretched_size(&self, size: ChartSize, spare: u32) -> ChartSize {
        if self.has_bars(size) {
            return size;
        }
        let most = (MAX_HEIGHT - self.y_axis_height(size)).unsigned_abs();
        let stretch = size.stretch + (spare / self.chart_count()).min(most) as i32;
        ChartSize { stretch, ..size }
    }

    /// Whether each send is a labelled bar. Otherwise the charts are plots.
    pub(super) fn has_bars(&self, size: ChartSize) -> bool {
        let most = match size.plots {
            PlotSize::Full => MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Compact | PlotSize::Tight => COMPACT_MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Minimal => 1,
        };
        let mut charts = self.sides.iter().flat_map(|side| &side.charts);
        !self.form.is_live() && charts.all(|chart| chart.send_count <= most)
    }

    /// The indexes of the strips that are drawn, which compared runs share.
    pub(super) fn shown_strips(&self, size: ChartSize) -> Vec<usize> {
        let count = self.sides.first().map_or(0, |side| side.strips.len());
        let is_shown = |&index: &usize| match size.strips {
            ShownStrips::All => true,
            ShownStrips::Eventful if self.form.is_live() => true,
            ShownStrips::Eventful => self.sides.iter().any(|side| {
                let has_elections = index + 1 == count && !side.elections.is_empty();
                has_elections || side.strips[index].is_eventful()
            }),
            ShownStrips::Folded => false,
        };
        (0..count).filter(is_shown).collect()
    }

    pub(super) fn y_axis_height(&self, size: ChartSize) -> i32 {
        let unstretched = match size.plots {
            PlotSize::Full => FULL_HEIGHT,
            PlotSize::Compact => COMPACT_TOTAL_HEIGHT / self.chart_count() as i32,
            PlotSize::Tight | PlotSize::Minimal => MIN_HEIGHT,
        };
        unstretched + size.stretch
    }

    /// The number of charts of a run, but at least one.
    fn chart_count(&self) -> u32 {
        self.sides
            .first()
            .map_or(1, |side| side.charts.len().max(1)) as u32
    }
}
