//! Options for the content and size of an exported picture.

use std::ops::RangeInclusive;

use crate::figure::FigureSpec;
use crate::session::outcomes::Outcomes;

/// The default width of an exported picture of one run's timelines, in pixels.
pub const WIDTH: u32 = 1072;
/// The default width of an exported picture that compares two runs, in pixels.
pub const WIDTH_OF_TWO: u32 = 1456;
/// The supported widths of an exported picture, in pixels.
pub const WIDTHS: RangeInclusive<u32> = 280..=4_000;
/// The default width of an exported picture that shows only the cluster view, in pixels.
const CLUSTER_WIDTH: u32 = 600;

/// Options for [`Export::of`](super::Export::of).
#[derive(Clone, Debug, Default)]
pub struct ExportOptions<'a> {
    /// The picture's heading, diagrams, caption and theme.
    pub figure: FigureSpec,
    /// The width of the drawing in pixels. The default depends on the content.
    pub width: Option<u32>,
    /// The lab's URL without a query, used as the base of the link embedded in the picture. May be
    /// empty.
    pub page: &'a str,
    /// The query and fragment of that link. By default, they are those of
    /// [`figure_link`](crate::session::Session::figure_link).
    pub link: Option<String>,
    /// The runs to draw as a table of outcomes, instead of the session's diagrams.
    pub outcomes: Option<&'a Outcomes>,
}

impl ExportOptions<'_> {
    pub(super) fn width_for(&self, compared: bool) -> u32 {
        self.width
            .unwrap_or(match (self.figure.has_timelines_or_messages(), compared) {
                (true, false) => WIDTH,
                (true, true) => WIDTH_OF_TWO,
                (false, false) => CLUSTER_WIDTH,
                (false, true) => 2 * CLUSTER_WIDTH,
            })
    }
}
