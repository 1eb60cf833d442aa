//! The sizes at which the charts can be drawn, to fill a view whose height is given.

use super::Charts;
use super::chart::MAX_SENDS_DRAWN_AS_BARS;
use crate::view::Panel;

/// The smaller limit that compact charts use instead of [`MAX_SENDS_DRAWN_AS_BARS`].
const COMPACT_MAX_SENDS_DRAWN_AS_BARS: usize = 3;

/// How much height the charts take. The default draws everything at full size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChartSize {
    pub plots: PlotSize,
    /// The px that are added to the plots' total height, or taken from it, within their limits.
    pub(super) stretch: i32,
    pub(super) strips: ShownStrips,
}

/// The strips that are drawn above the charts. The lag chart always has all of them.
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
    /// The flattest plots without a legend, or thinner bars. The heading of bars has its unit only
    /// if that takes no line.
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
    panels: Vec<Panel>,
}

impl Charts {
    /// While this stays the same, a size that fitted an earlier frame still fits. `None` outside
    /// live play.
    pub fn live_layout(&self) -> Option<LiveLayout> {
        let first = self.sides.first().filter(|_| self.form.is_live())?;
        Some(LiveLayout {
            names: self.sides.iter().map(|side| side.name.clone()).collect(),
            strips: first.strips.len(),
            panels: first.charts.iter().map(|chart| chart.panel).collect(),
        })
    }

    /// The next size to try if the charts are `excess` px too tall at `size`, or `None` after the
    /// smallest. The strips are folded last, and a timeline never is.
    pub fn smaller_size(&self, size: ChartSize, excess: u32) -> Option<ChartSize> {
        if size.stretch >= 0 && !self.has_bars(size) {
            let stretch = size.stretch.saturating_sub_unsigned(excess.max(1));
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
        let stretch = size.stretch.saturating_add_unsigned(spare);
        ChartSize { stretch, ..size }
    }

    /// Whether each send is a labelled bar at `size`. Otherwise the charts count them.
    pub fn has_bars(&self, size: ChartSize) -> bool {
        let most = match size.plots {
            PlotSize::Full => MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Compact | PlotSize::Tight => COMPACT_MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Minimal => 1,
        };
        let mut charts = self.sides.iter().flat_map(|side| &side.charts);
        !self.form.is_live() && charts.all(|chart| chart.send_count <= most)
    }

    /// The indexes of the strips that are drawn above the charts, which compared runs share.
    pub(super) fn shown_strips(&self, size: ChartSize) -> Vec<usize> {
        let count = self.sides.first().map_or(0, |side| side.strips.len());
        let is_shown = |&index: &usize| match size.strips {
            ShownStrips::All => true,
            ShownStrips::Eventful if self.form.is_live() => true,
            ShownStrips::Eventful => self.sides.iter().any(|it| it.strips[index].is_eventful()),
            ShownStrips::Folded => false,
        };
        (0..count).filter(is_shown).collect()
    }
}
