//! The open tab, which a link names with its `view` or its `tab` parameter.

use highwater_diagram::view::TimelineView;

/// A view of the Details tab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DetailView {
    Difference,
    Recording,
    Records,
    Events,
    Inspector,
    Matrix,
}

/// A tab of the lab. Widgets and pictures have only the [diagrams](Tab::is_diagram).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Timeline(TimelineView),
    /// The sequence diagram.
    Messages,
    Script,
    /// `None` is the first view that the run has.
    Details(Option<DetailView>),
}

impl Tab {
    /// The values of the `tab` parameter.
    pub(super) const LAB_ONLY: [Tab; 8] = [
        Tab::Script,
        Tab::Details(None),
        Tab::Details(Some(DetailView::Difference)),
        Tab::Details(Some(DetailView::Recording)),
        Tab::Details(Some(DetailView::Records)),
        Tab::Details(Some(DetailView::Events)),
        Tab::Details(Some(DetailView::Inspector)),
        Tab::Details(Some(DetailView::Matrix)),
    ];

    /// Whether the tab draws the run. A link names such a tab with `view`.
    pub fn is_diagram(self) -> bool {
        matches!(self, Tab::Timeline(_) | Tab::Messages)
    }

    /// The parameter's value.
    pub fn name(self) -> &'static str {
        match self {
            Tab::Timeline(view) => view.name(),
            Tab::Messages => "messages",
            Tab::Script => "script",
            Tab::Details(None) => "details",
            Tab::Details(Some(DetailView::Difference)) => "difference",
            Tab::Details(Some(DetailView::Recording)) => "recording",
            Tab::Details(Some(DetailView::Records)) => "records",
            Tab::Details(Some(DetailView::Events)) => "events",
            Tab::Details(Some(DetailView::Inspector)) => "inspector",
            Tab::Details(Some(DetailView::Matrix)) => "settings",
        }
    }
}
