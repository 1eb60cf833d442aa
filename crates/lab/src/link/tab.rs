//! The `tab` parameter, which opens one of the lab's tabs.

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

/// A tab that a link opens. It covers the panel of the `view` parameter, which widgets have
/// too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkedTab {
    Script,
    /// `None` is the first view that the run has.
    Details(Option<DetailView>),
}

impl LinkedTab {
    pub(super) const ALL: [LinkedTab; 8] = [
        LinkedTab::Script,
        LinkedTab::Details(None),
        LinkedTab::Details(Some(DetailView::Difference)),
        LinkedTab::Details(Some(DetailView::Recording)),
        LinkedTab::Details(Some(DetailView::Records)),
        LinkedTab::Details(Some(DetailView::Events)),
        LinkedTab::Details(Some(DetailView::Inspector)),
        LinkedTab::Details(Some(DetailView::Matrix)),
    ];

    /// The parameter's value.
    pub(super) fn name(self) -> &'static str {
        match self {
            LinkedTab::Script => "script",
            LinkedTab::Details(None) => "details",
            LinkedTab::Details(Some(DetailView::Difference)) => "difference",
            LinkedTab::Details(Some(DetailView::Recording)) => "recording",
            LinkedTab::Details(Some(DetailView::Records)) => "records",
            LinkedTab::Details(Some(DetailView::Events)) => "events",
            LinkedTab::Details(Some(DetailView::Inspector)) => "inspector",
            LinkedTab::Details(Some(DetailView::Matrix)) => "settings",
        }
    }
}
