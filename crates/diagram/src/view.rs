//! The inputs of the timeline views: which runs, which timelines and which time range.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::map::Set;
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};
use highwater_summary::RunIndex;
use highwater_summary::scenes::has_steady_traffic;

use crate::part::{FigurePart, Parts};
use crate::timeline::{Lane, Timeline};

/// One of the three timelines that a view can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The timeline of the producer's sends and their acknowledgements.
    Acks,
    /// The timeline of how far each follower's HW is behind the leader's.
    Lag,
    /// The timeline of when records become readable by consumers.
    Visibility,
}

impl Panel {
    /// All timelines, in column order.
    pub const ALL: [Panel; 3] = [Panel::Acks, Panel::Lag, Panel::Visibility];

    /// The timeline that contains the column `lane`, or `None` for the "What happens" column.
    pub fn of(lane: Lane) -> Option<Panel> {
        match lane {
            Lane::Story => None,
            Lane::Producer => Some(Panel::Acks),
            Lane::Broker(_) => Some(Panel::Lag),
            Lane::Consumer => Some(Panel::Visibility),
        }
    }

    /// The title above the timeline's columns in a table. For `Lag` it is "Logs · Follower HW lag",
    /// because those columns also show each broker's log.
    pub fn heading(self, text: &Text) -> String {
        match self {
            Panel::Lag => format!("{} · {}", say!(text, StoryLogs), self.title(text)),
            Panel::Acks | Panel::Visibility => self.title(text),
        }
    }

    /// The timeline's name, such as "Producer acks".
    pub fn title(self, text: &Text) -> String {
        FigurePart::from(self).label(text)
    }
}

/// A run with the analyses that the timeline views draw.
pub struct Source<'a> {
    pub run: &'a Run,
    /// The run's faults, roles and ISR after each event.
    pub index: &'a RunIndex,
    pub timeline: &'a Timeline,
    /// The run's name in a comparison, such as "B: acks=1".
    pub name: String,
}

/// The brokers that have a column in any of the compared runs, without repeats and with run A's
/// first.
pub(crate) fn all_brokers<'a>(timelines: impl Iterator<Item = &'a Timeline>) -> Vec<BrokerId> {
    let mut seen = Set::new();
    let all = timelines.flat_map(|timeline| &timeline.brokers).copied();
    all.filter(|broker| seen.insert(*broker)).collect()
}

/// The display options of the Steps and Charts views.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TimelineOptions {
    /// The timelines to show: acks, HW lag or visibility.
    pub panels: Parts,
    /// The time range to show (inclusive), or `None` for the whole run.
    pub range: Option<(Millis, Millis)>,
    /// The idle periods that the user has expanded, each identified by a time within it.
    pub unfolded: Set<Millis>,
}

/// How the timelines are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum TimelineView {
    /// A table in which each row groups a script step or a timeout with its effects.
    #[default]
    Story,
    /// A table with a row for each time at which something changes.
    Steps,
    /// The brokers and the three timelines as tracks on one time axis.
    Charts,
}

impl TimelineView {
    /// All views, in menu order.
    pub const ALL: [TimelineView; 3] = [
        TimelineView::Story,
        TimelineView::Steps,
        TimelineView::Charts,
    ];

    /// The view in which `run` is shown by default.
    pub fn for_run(run: &Run) -> TimelineView {
        if has_steady_traffic(run) {
            TimelineView::Charts
        } else {
            TimelineView::Story
        }
    }

    pub fn label(self, text: &Text) -> String {
        match self {
            TimelineView::Story => say!(text, StoryName),
            TimelineView::Steps => say!(text, TimelineSteps),
            TimelineView::Charts => say!(text, TimelineCharts),
        }
    }

    /// The value of a link's `view` parameter that selects this view.
    pub fn name(self) -> &'static str {
        match self {
            TimelineView::Story => "story",
            TimelineView::Steps => "steps",
            TimelineView::Charts => "charts",
        }
    }
}
