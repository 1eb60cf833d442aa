//! The Charts view: four tracks on one time axis. The brokers' states are on top, and their effects
//! are straight below them.
//!
//! ```text
//! Brokers              B1 [ leader        | crashed                 ]
//!                      B2 [ in sync                  | new leader   ]
//! Producer acks           [ · · · · · · · [ stopped  ]| · · · · · · ]
//! Follower HW lag      HW [ rising        | stuck    | rising       ]
//!                          ─────────────────────────────────────────
//! Consumer visibility     [ · · · · · · · [ nothing new ]| · · · · ·]
//! ```
//!
//! [`Tracks`] is the model of one run. The page and export both show its drawing ([`Charts::svg`]),
//! which `style/charts.css` styles.

mod axes;
mod chips;
mod client;
mod describe;
mod draw;
mod drawing;
mod fold;
mod incidents;
mod labels;
mod lag_track;
mod lags;
mod lanes;
mod outages;
mod passages;
mod periods;
mod ribbons;
mod rows;
#[cfg(test)]
mod tests;
mod tracks;
mod upcoming;
mod values;
mod waits;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Placement;
use highwater_i18n::Text;
use highwater_i18n::arg::millis;

use crate::part::Parts;
use crate::side::Side;
use crate::steps::labels::{clock_time, duration};
use crate::view::{Panel, Source, TimelineOptions, all_brokers};
pub use axes::{Axes, live_axis_length};
pub use chips::Chip;
pub use client::{Band, ClientTrack, Dot};
pub use draw::{Frame, Heights};
pub use drawing::{ChartDrawing, PlacedChip, Track, TrackArea};
use fold::Fold;
pub use incidents::IncidentKind;
use incidents::incident_bars;
pub use labels::Label;
pub use lag_track::{Backlog, Bracket, Follower, Harm, LagTrack};
pub use lags::{Lag, Lags};
pub use lanes::Lanes;
use passages::Passages;
pub use periods::Times;
pub(crate) use ribbons::BROKER_COLOUR_COUNT;
pub use ribbons::{BrokerState, HwState, Lack, Ribbon, Segment, State, Trouble};
pub use tracks::Tracks;
pub use values::send_at;

/// Up to this many sends, each can have a labelled bar instead of a dot. In a comparison, the run
/// with more sends decides.
const MAX_SENDS_WITH_BARS: usize = 8;
/// The same in a lesson's lanes, which share the screen with a cluster.
const MAX_SENDS_WITH_BARS_IN_LANES: usize = 3;

/// The tracks of one run, or of two compared runs on the same scales.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charts {
    /// The first and the last millisecond of the time axis.
    pub range: Times,
    form: Form,
    /// The timelines that are shown below the brokers.
    panels: Vec<Panel>,
    /// Whether the time axis has ticks and labels.
    has_scale: bool,
    /// Whether `range` follows the incident. Otherwise it was given, or is the whole run.
    is_cropped: bool,
    /// See [`Charts::hold_axes`].
    held_lag: u64,
    fold: Option<Fold>,
    /// See [`Charts::with_chips`].
    chips: Option<Vec<Chip>>,
    words: draw::Words,
    /// Run A, then run B if there is one. Lanes may append further runs that only fix the layout.
    runs: Vec<Tracks>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    /// A finished run.
    Full,
    /// Live play, drawn up to `now`. Its layout does not depend on what happens.
    Live { now: Millis },
    /// A lesson's [`Lanes`]. A wait that has not ended reaches to `now`.
    Lanes {
        now: Millis,
        /// Whether `now` is before the end of the time axis.
        is_growing: bool,
    },
}

impl Form {
    /// The time up to which a wait that has not ended is drawn.
    fn now(self, source: &Source<'_>) -> Millis {
        match self {
            Form::Full | Form::Live { .. } => source.timeline.end,
            Form::Lanes { now, .. } => now.min(source.run.end),
        }
    }

    /// Whether this many sends can have a bar each.
    fn allows_bars(self, sends: usize) -> bool {
        match self {
            Form::Full => sends <= MAX_SENDS_WITH_BARS,
            Form::Live { .. } => false,
            Form::Lanes { .. } => sends <= MAX_SENDS_WITH_BARS_IN_LANES,
        }
    }

    fn is_lanes(self) -> bool {
        matches!(self, Form::Lanes { .. })
    }

    fn is_live(self) -> bool {
        matches!(self, Form::Live { .. })
    }

    fn is_growing(self) -> bool {
        matches!(self, Form::Lanes { is_growing, .. } if is_growing)
    }
}

/// The part of a run that tracks are built for.
#[derive(Clone, Copy)]
struct Scope {
    form: Form,
    /// The range of a figure with `start` or `end`, or else the whole run.
    range: Times,
    /// The part of `range` that the time axis has.
    shown: Times,
    is_whole_run: bool,
    /// Whether to show the outages of writes and reads.
    has_outages: bool,
}

impl Scope {
    /// Whether the only duration in a client's track is that of its tile.
    fn repeats_tiles(self, source: &Source<'_>) -> bool {
        self.is_whole_run && source.run.scenario.has_traffic()
    }
}

impl Charts {
    /// Builds the charts of one run, or of two compared runs.
    pub fn new(sources: &[Source<'_>], options: &TimelineOptions, text: &Text) -> Charts {
        let end = last_end(sources);
        let has_many_sends = |it: &Source<'_>| it.timeline.sends.len() > MAX_SENDS_WITH_BARS;
        let crop = |passages: &[Passages]| {
            let is_wanted = sources.iter().any(has_many_sends);
            is_wanted.then(|| axes::incident_range(sources, passages, end))
        };
        Charts::cropped(sources, options, Form::Full, end, &crop, text)
    }

    /// Builds a frame of live play, on a time axis that reaches to `end` unless it starts late. The
    /// timelines of `sources` come from [`Timeline::up_to`](crate::timeline::Timeline::up_to).
    pub fn live(
        sources: &[Source<'_>],
        options: &TimelineOptions,
        end: Millis,
        text: &Text,
    ) -> Charts {
        let now = last_end(sources);
        let crop = |passages: &[Passages]| Some(axes::live_range(sources, passages, now, end));
        Charts::cropped(sources, options, Form::Live { now }, end, &crop, text)
    }

    /// `crop` may narrow the time axis, unless `options` give its range.
    fn cropped(
        sources: &[Source<'_>],
        options: &TimelineOptions,
        form: Form,
        end: Millis,
        crop: &dyn Fn(&[Passages]) -> Option<Times>,
        text: &Text,
    ) -> Charts {
        let passages: Vec<Passages> = sources.iter().map(Passages::of).collect();
        let range = time_axis(options.range.unwrap_or((Millis(0), end)));
        let cropped = options.range.map_or_else(|| crop(&passages), |_| None);
        let scope = Scope {
            form,
            range,
            shown: cropped.map_or(range, time_axis),
            is_whole_run: options.range.is_none(),
            has_outages: true,
        };

        let mut charts = Charts::of_scope(sources, &passages, options.panels, scope, text);
        charts.is_cropped = cropped.is_some();
        for (run, source) in charts.runs.iter_mut().zip(sources) {
            let incidents = incident_bars(source, form, range, &|_| true, text);
            let states = run.ribbons().filter_map(|it| it.describe(range, text));
            let incidents = incidents.into_iter().map(|bar| bar.label);
            run.history = incidents.chain(states).collect();
        }
        charts
    }

    fn of_scope(
        sources: &[Source<'_>],
        passages: &[Passages],
        panels: Parts,
        scope: Scope,
        text: &Text,
    ) -> Charts {
        let brokers = all_brokers(sources.iter().map(|source| source.timeline));
        let runs = sources.iter().zip(passages);
        Charts {
            range: scope.shown,
            form: scope.form,
            panels: Panel::ALL
                .into_iter()
                .filter(|it| panels.has(*it))
                .collect(),
            has_scale: true,
            is_cropped: false,
            held_lag: 0,
            fold: None,
            chips: None,
            words: draw::Words::new(text),
            runs: runs
                .map(|(source, passages)| Tracks::new(source, passages, &brokers, scope, text))
                .collect(),
        }
    }

    /// Groups the brokers by zone, as the cluster's rows do.
    pub fn in_zone_order(mut self, placement: &Placement) -> Charts {
        let zones = placement.zones().into_iter();
        let zones: Vec<_> = zones.map(|zone| placement.brokers_in(zone)).collect();
        let zone_of = |ribbon: &Ribbon| {
            let broker = ribbon.broker?;
            zones.iter().position(|zone| zone.contains(&broker))
        };
        for run in &mut self.runs {
            run.brokers.sort_by_cached_key(zone_of);
        }
        self
    }

    /// The model of one run.
    ///
    /// # Panics
    /// If `side` is B outside a comparison.
    pub fn tracks(&self, side: Side) -> &Tracks {
        &self.runs[side]
    }

    /// The name of one run. It is empty outside a comparison.
    pub fn name(&self, side: Side) -> &str {
        self.runs.get(side.index()).map_or("", |run| &run.name)
    }

    /// The runs that a drawing has: `shown`, or else all.
    fn sides(&self, shown: Option<Side>) -> Vec<Side> {
        let all = Side::of_runs(self.runs.len());
        all.filter(|side| shown.is_none_or(|shown| shown == *side))
            .collect()
    }

    /// Whether every run has so few sends that each can have a bar.
    fn allows_bars(&self) -> bool {
        self.runs.iter().all(|run| run.reads.has_bars())
    }

    /// The time up to which a frame of live play is drawn. `None` for other charts.
    pub fn present(&self) -> Option<Millis> {
        match self.form {
            Form::Live { now } => Some(now),
            Form::Full | Form::Lanes { .. } => None,
        }
    }

    /// The time that the axis calls zero: the start of the run, or of a lesson's lanes.
    fn origin(&self) -> Millis {
        match self.form {
            Form::Full | Form::Live { .. } => Millis(0),
            Form::Lanes { .. } => self.range.0,
        }
    }

    /// Formats `at` as the time axis counts it. Lanes round it as they round the lengths of their
    /// bars.
    pub fn time_label(&self, at: Millis) -> String {
        let origin = self.origin();
        match self.form {
            Form::Full => millis(at),
            Form::Live { .. } => clock_time(at),
            Form::Lanes { .. } if at < origin => format!("−{}", duration(origin.since(at))),
            Form::Lanes { .. } => duration(at.since(origin)),
        }
    }

    /// The position of a line that marks `at`, or `None` if that is beyond the time axis. A lesson's
    /// lanes keep it at their edge, because they count from their own start.
    pub fn mark_at(&self, at: Millis) -> Option<f64> {
        let (from, to) = self.range;
        (self.form.is_lanes() || (from..=to).contains(&at)).then(|| self.fraction(at))
    }
}

fn last_end(sources: &[Source<'_>]) -> Millis {
    let ends = sources.iter().map(|source| source.timeline.end);
    ends.max().unwrap_or_default()
}

/// Makes an axis at least 1 ms long, because [`Charts::fraction`] divides by its length.
fn time_axis((from, to): Times) -> Times {
    (from, to.max(from.plus(Millis(1))))
}
