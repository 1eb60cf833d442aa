//! The Charts view: the records acked so far, what the HW and each broker do, and the records
//! readable so far, over time. A run with few sends has a labelled bar for each instead.
//!
//! [`Counts`] and [`Strip`] are the model. The page and export both show its drawing
//! ([`Charts::svg`]), which `style/charts.css` styles.

mod axes;
mod chart;
mod counts;
mod draw;
mod drawing;
mod fold;
mod incidents;
mod initial;
mod lab;
mod labels;
mod lags;
mod lanes;
mod legend;
mod outages;
mod rows;
mod size;
mod strips;
#[cfg(test)]
mod tests;
mod upcoming;
mod values;
mod waits;

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::millis;
use highwater_i18n::{Text, say};

use crate::side::Side;
use crate::steps::labels::{clock_time, duration};
use crate::timeline::Pace;
use crate::view::{Panel, Source, TimelineOptions, all_brokers};
pub use axes::{Axes, live_axis_length};
use chart::{Chart, MAX_SENDS_DRAWN_AS_BARS};
use counts::Passages;
pub use counts::{Counts, Level, Loss};
pub use drawing::{ChartDrawing, Plot};
use fold::Fold;
pub use incidents::IncidentKind;
use incidents::{LabelledBar, incident_bars};
pub use labels::Label;
pub use lags::{Lag, Lags};
pub use lanes::Lanes;
pub use size::{ChartSize, LiveLayout, PlotSize};
pub(crate) use strips::BROKER_COLOUR_COUNT;
pub use strips::{
    BrokerState, HwState, Lack, LagLabel, LagPlace, Segment, State, Strip, Times, Trouble,
};
use upcoming::UpcomingStep;
pub use values::send_at;

/// The three charts of one run, or of two compared runs on the same scales.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charts {
    /// The first and the last millisecond of the time axis.
    pub range: (Millis, Millis),
    form: Form,
    /// Whether the time axis has ticks and labels.
    has_scale: bool,
    /// Whether `range` follows the incident. Otherwise it was given, or is the whole run.
    is_cropped: bool,
    /// See [`Charts::hold_axes`].
    held_axes: Option<Axes>,
    /// See [`Charts::in_lab`].
    is_in_lab: bool,
    fold: Option<Fold>,
    words: Words,
    /// Run A, then run B if there is one. Lanes may append further sides that only fix the layout.
    sides: Vec<RunCharts>,
}

/// The words that every drawing can have.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Words {
    waiting: String,
    lost: String,
    /// The names of the line and the area in the lanes: in full, then in fewer words.
    keys: [[String; 2]; 3],
    /// The scale of the lanes, with `{n}` for the number, which [`Charts::hold_axes`] can change.
    lane_height: String,
    /// Each abbreviation in the strips, and its explanation for their legend.
    terms: [(&'static str, String); 2],
}

impl Words {
    fn new(text: &Text) -> Words {
        Words {
            waiting: say!(text, TimelineKeyWait),
            lost: say!(text, ChartLost),
            keys: [
                [say!(text, ChartKeyHwLag), say!(text, ChartKeyNotCopied)],
                [say!(text, TimelineKeyLag), say!(text, ChartKeyNotCopied)],
                [
                    say!(text, ChartKeyHwLagShort),
                    say!(text, ChartKeyNotCopiedShort),
                ],
            ],
            lane_height: say!(text, ChartLaneHeight, n = "{n}"),
            terms: [
                ("ISR", say!(text, StoryKeyIsr)),
                ("ELR", say!(text, StoryKeyElr)),
            ],
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    /// The Charts view of the lab and of pictures.
    Full,
    /// The same during live play, drawn up to `now`. Its layout does not depend on what happens.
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

/// The part of a run that charts are built for.
#[derive(Clone, Copy)]
struct Scope {
    form: Form,
    /// The range of a figure with `start` or `end`, or else the whole run.
    range: Times,
    /// The part of `range` that the time axis has.
    shown: Times,
    is_whole_run: bool,
}

impl Scope {
    /// Whether the only duration in a client's chart is that of its tile.
    fn repeats_tiles(self, source: &Source<'_>) -> bool {
        self.is_whole_run && source.run.scenario.has_traffic()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct RunCharts {
    name: String,
    /// The time up to which the run is drawn.
    end: Millis,
    pace: Pace,
    /// The HW's strip, then the brokers'.
    strips: Vec<Strip>,
    upcoming: Vec<UpcomingStep>,
    /// The incidents that no strip shows.
    incidents: Vec<LabelledBar>,
    /// The strips and incidents as phrases, for screen readers.
    history: Vec<String>,
    charts: Vec<Chart>,
}

impl Charts {
    /// Builds the charts of one run, or of two compared runs.
    pub fn new(sources: &[Source<'_>], options: &TimelineOptions, text: &Text) -> Charts {
        let end = last_end(sources);
        let has_many_sends = |it: &Source<'_>| it.timeline.sends.len() > MAX_SENDS_DRAWN_AS_BARS;
        let crop = |passages: &[Passages]| {
            let is_wanted = sources.iter().any(has_many_sends);
            is_wanted.then(|| axes::incident_range(sources, passages, end))
        };
        Charts::with_strips(sources, options, Form::Full, end, &crop, text)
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
        Charts::with_strips(sources, options, Form::Live { now }, end, &crop, text)
    }

    /// `crop` may narrow the time axis, unless `options` give its range.
    fn with_strips(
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
        let shown = cropped.map_or(range, time_axis);
        let scope = Scope {
            form,
            range,
            shown,
            is_whole_run: options.range.is_none(),
        };

        let brokers = all_brokers(sources.iter().map(|source| source.timeline));
        let side = |(source, passages): (&Source<'_>, &Passages)| {
            let strips = strips::strips(source, &brokers, shown, text);

            let incidents = incident_bars(source, form, range, &|_| true, text);
            let mut history: Vec<String> = incidents.into_iter().map(|bar| bar.label).collect();
            history.extend(
                strips
                    .iter()
                    .filter_map(|strip| strip.describe(range, text)),
            );

            let has_no_strip = |kind| kind == IncidentKind::Duplicate;
            let panels = Panel::ALL
                .into_iter()
                .filter(|panel| options.panels.has(*panel));
            RunCharts {
                name: source.name.clone(),
                end: source.timeline.end,
                pace: source.timeline.progress.pace,
                upcoming: Vec::new(),
                incidents: incident_bars(source, form, range, &has_no_strip, text),
                history,
                charts: panels
                    .map(|panel| Chart::new(panel, source, passages, &strips, scope, text))
                    .collect(),
                strips,
            }
        };

        Charts {
            range: shown,
            form,
            has_scale: true,
            is_cropped: cropped.is_some(),
            held_axes: None,
            is_in_lab: false,
            fold: None,
            words: Words::new(text),
            sides: sources.iter().zip(&passages).map(side).collect(),
        }
    }

    /// The HW's strip and then the brokers', in one run.
    pub fn strips(&self, side: Side) -> &[Strip] {
        self.sides
            .get(side.index())
            .map_or(&[], |side| &side.strips)
    }

    /// The data of the producer's or the consumer's chart, if it is shown.
    pub fn counts(&self, side: Side, panel: Panel) -> Option<&Counts> {
        self.chart(side, panel).map(|chart| &chart.counts)
    }

    /// All labels of that chart, the worst first. Two at most are drawn.
    pub fn labels(&self, side: Side, panel: Panel) -> &[Label] {
        self.chart(side, panel).map_or(&[], |chart| &chart.labels)
    }

    /// The name of one run. It is empty outside a comparison.
    pub fn name(&self, side: Side) -> &str {
        self.sides.get(side.index()).map_or("", |side| &side.name)
    }

    /// Describes the charts of one run for screen readers: the incidents, and each chart's labels.
    pub fn describe(&self, side: Side) -> String {
        let parts = self.sides.get(side.index()).into_iter().flat_map(|side| {
            let history = side.history.iter().map(String::as_str);
            history.chain(side.charts.iter().map(|chart| chart.summary.as_str()))
        });
        parts.collect::<Vec<_>>().join("; ")
    }

    /// Like [`Charts::describe`], without the figures that change in every frame of live play.
    pub fn describe_incidents(&self, side: Side) -> String {
        self.sides
            .get(side.index())
            .map_or_else(String::new, |side| side.history.join("; "))
    }

    /// The labels of all outages of that chart, whether or not they are shaded.
    pub fn outage_labels(&self, side: Side, panel: Panel) -> impl Iterator<Item = &str> {
        let bands = self.chart(side, panel).into_iter().flat_map(|it| &it.bands);
        bands.map(|band| band.label.as_str())
    }

    fn chart(&self, side: Side, panel: Panel) -> Option<&Chart> {
        let charts = &self.sides.get(side.index())?.charts;
        charts.iter().find(|chart| chart.panel == panel)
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
fn time_axis((from, to): (Millis, Millis)) -> (Millis, Millis) {
    (from, to.max(from.plus(Millis(1))))
}
