//! Options for the content and size of an exported picture.

use std::ops::RangeInclusive;

use highwater_diagram::style::Theme;

use crate::link::widget;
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
#[derive(Clone, Copy, Debug, Default)]
pub struct ExportOptions<'a> {
    /// The width of the drawing in pixels. The default depends on the content.
    pub width: Option<u32>,
    /// The colour scheme.
    pub theme: Theme,
    /// The lab's URL without a query, used as the base of the link embedded in the picture. May be empty.
    pub page: &'a str,
    /// Whether to omit each of the three timelines: producer acks, follower HW lag and consumer visibility.
    pub hidden: [bool; 3],
    /// Whether to draw the cluster view. With all timelines hidden, it is the whole picture.
    pub cluster: bool,
    /// A caption for the bottom of the picture. May be empty.
    pub caption: &'a str,
    /// The title. If empty, the scenario's name.
    pub heading: &'a str,
    /// Whether to omit the run's answer.
    pub without_answer: bool,
    /// The runs of a table of outcomes. The table is then the whole drawing.
    pub outcomes: Option<&'a Outcomes>,
    /// The parts to leave out, as in a widget's `hide` attribute.
    pub hide: &'a [String],
    /// Whether the cluster view is a tree instead of rows.
    pub tree: bool,
}

impl<'a> ExportOptions<'a> {
    /// The options that draw what a widget shows.
    pub fn of_widget(
        options: &'a widget::Options,
        outcomes: Option<&'a Outcomes>,
    ) -> ExportOptions<'a> {
        ExportOptions {
            theme: Theme::of(options.theme).unwrap_or_default(),
            hidden: options.show.map(|shown| !shown),
            cluster: options.cluster,
            caption: &options.caption,
            heading: &options.heading,
            without_answer: !options.answer,
            outcomes,
            hide: &options.hide,
            tree: options.tree,
            ..ExportOptions::default()
        }
    }

    /// Whether the picture includes the timelines or the sequence diagram, rather than only the cluster view.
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
