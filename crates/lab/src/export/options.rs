//! The content and size of an export.

use std::ops::RangeInclusive;

use highwater_diagram::style::Theme;

/// The default width of one run's timelines, in pixels.
pub const WIDTH: u32 = 1072;
/// The default width of a comparison.
pub const WIDTH_OF_TWO: u32 = 1456;
/// The supported widths.
pub const WIDTHS: RangeInclusive<u32> = 280..=4_000;
/// The default width of a cluster view on its own.
const CLUSTER_WIDTH: u32 = 600;

/// Options for [`Export::of`](super::Export::of).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExportOptions<'a> {
    /// The width of the drawing in pixels. The default depends on the content.
    pub width: Option<u32>,
    /// The colour scheme.
    pub theme: Theme,
    /// The lab's URL without a query. May be empty.
    pub page: &'a str,
    /// The timelines to leave out, from left to right.
    pub hidden: [bool; 3],
    /// Whether to draw the cluster view. With all timelines hidden, it is the whole picture.
    pub cluster: bool,
    /// A caption for the bottom of the picture. May be empty.
    pub caption: &'a str,
}

impl ExportOptions<'_> {
    /// Whether timelines or messages are drawn.
    pub(super) fn has_diagram(&self) -> bool {
        !self.cluster || self.hidden.contains(&false)
    }

    pub(super) fn width_for(&self, compared: bool) -> u32 {
        self.width.unwrap_or(match (self.has_diagram(), compared) {
            (true, false) => WIDTH,
            (true, true) => WIDTH_OF_TWO,
            (false, false) => CLUSTER_WIDTH,
            (false, true) => 2 * CLUSTER_WIDTH,
        })
    }
}
