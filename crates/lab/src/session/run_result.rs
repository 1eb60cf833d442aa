//! The result of running a scenario.

use std::sync::{Arc, OnceLock};

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::{Action, Scenario, Script, When};
use highwater_core::sim::verdict::Verdict;
use highwater_core::sim::{Impact, Instant, Run, StepRecord};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, LogStyle};
use highwater_diagram::timeline::Timeline;
use highwater_i18n::Text;
use highwater_i18n::headline::{Headline, headline};
use highwater_summary::flip::KnownRun;
use highwater_summary::results::Results;
use highwater_summary::scenes::{FetchRows, Scenes};
use highwater_summary::trial::AnalyzedRun;
use highwater_summary::{Analysis, Answer, History, RunIndex, Summary};

use super::playback::moments::Moments;
use super::playback::pace::PlaybackSlowdowns;
use super::playback::steps::PlaybackSteps;
use super::traffic::TrafficPeriods;

/// The most cells that a log shows when it has half of the view's width, as in a comparison or the
/// tree layout.
const HALF_WIDTH_LOG_CELLS: u64 = 5;

/// A simulated run, with its verdict and the data needed to play it back.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The script that ran, with its zones, KRaft voters and client library.
    pub script: Script,
    /// The simulator's output, including every event and message.
    pub run: Run,
    /// The outcome of each record.
    pub verdict: Verdict,
    /// The partition's outages and the delays that clients experienced.
    pub impact: Impact,
    /// The main findings about the run, such as lost records or an outage.
    pub summary: Summary,
    /// The significant events. The arrow keys step through them when the playback slider has focus.
    pub moments: Moments,
    /// The run divided into scenes, for the Story view and for playback.
    pub scenes: Scenes,
    /// The instants at which playback stops to show a caption.
    pub playback_steps: PlaybackSteps,
    /// The broker stops, leader changes, ISR shrinks, truncations and waits for timeouts, which
    /// playback shows slowly.
    pub pace: PlaybackSlowdowns,
    /// The simulated start time of each step. It is estimated for a step that never ran.
    pub times: Vec<Millis>,
    pub(super) traffic: TrafficPeriods,
    /// Computed when live play first needs it.
    history: OnceLock<History>,
}

impl RunResult {
    /// Simulates and analyses a scenario that has no zones, KRaft voters or client library.
    pub fn of(scenario: &Scenario) -> Arc<RunResult> {
        RunResult::of_script(scenario.clone().into())
    }

    /// Simulates a script, and computes everything that the views need from its run.
    pub fn of_script(script: Script) -> Arc<RunResult> {
        let run = highwater_core::sim::run(script.scenario());
        let Analysis {
            verdict,
            impact,
            summary,
        } = Analysis::of(&run);
        let moments = Moments::of(&run, &verdict.chain);
        let times = step_times(&run.scenario, &run.steps);

        Arc::new(RunResult {
            scenes: Scenes::new(&script, &run, &verdict, &summary),
            playback_steps: PlaybackSteps::new(&run, &summary.index, &verdict.chain),
            pace: PlaybackSlowdowns::new(&run, &summary.index),
            traffic: TrafficPeriods::of(&run, &impact),
            history: OnceLock::new(),
            summary,
            script,
            impact,
            run,
            verdict,
            moments,
            times,
        })
    }

    /// The same run, with scenes that group its `fetch` steps as `fetch_rows` says.
    pub(super) fn with_fetch_rows(mut self: Arc<Self>, fetch_rows: FetchRows) -> Arc<RunResult> {
        if self.scenes.fetch_rows() != fetch_rows {
            let it = Arc::make_mut(&mut self);
            it.scenes =
                Scenes::with_fetch_rows(&it.script, &it.run, &it.verdict, &it.summary, fetch_rows);
        }
        self
    }

    /// The run's outcome as the application sees it, such as lost records and outages of writes and
    /// reads.
    pub fn answer(&self) -> &Answer {
        &self.summary.answer
    }

    /// The parts that a search for remedies, or a comparison of their costs, reads.
    pub fn analyzed(&self) -> AnalyzedRun<'_> {
        AnalyzedRun {
            script: &self.script,
            verdict: &self.verdict,
            impact: &self.impact,
            summary: &self.summary,
        }
    }

    /// The results at the present of live play, or else of the whole run.
    pub fn results(&self, present: Option<Instant>) -> Results {
        let Some(now) = present else {
            return Results::whole(self.analyzed());
        };
        let next_event = EventId(self.run.events_before(now) as u32);
        Results::live(self.analyzed(), self.history(), now.at, next_event)
    }

    /// The run as the tiles know it: up to the present of live play, or else whole. `None` if it hit
    /// a simulation limit before then.
    pub fn known_until(&self, present: Option<Instant>) -> Option<KnownRun<'_>> {
        let Some(now) = present else {
            return KnownRun::whole(self.analyzed());
        };
        let is_known = !self.run.cut_off || now <= self.end();
        is_known.then(|| KnownRun::until(self.analyzed(), &self.run, self.history(), now))
    }

    /// An index for looking up the faults, broker roles and ISR at any point of the run.
    pub fn index(&self) -> &RunIndex {
        &self.summary.index
    }

    /// The facts behind the answer, each with the time at which it became true.
    pub fn history(&self) -> &History {
        self.history
            .get_or_init(|| History::new(&self.run, &self.verdict, &self.impact, &self.summary))
    }

    /// Builds the run's timeline, without the events from `until` on.
    pub fn timeline(&self, until: Option<Instant>) -> Timeline {
        Timeline::new(&self.run, &self.verdict, &self.impact, &self.summary, until)
    }

    /// Whether this is the run of `script`. Comments and layout make no difference.
    pub(super) fn is_run_of(&self, script: &Script) -> bool {
        let own = &self.script;
        let actions = |script: &Script| {
            let statements = script.statements().iter();
            statements
                .map(|statement| statement.action.clone())
                .collect::<Vec<_>>()
        };

        own.scenario() == script.scenario()
            && own.client() == script.client()
            && own.placement() == script.placement()
            // With zones or voters, different statements can expand to the same steps.
            && (!(own.depends_on_placement() || script.depends_on_placement())
                || actions(own) == actions(script))
            && own.named_settings() == script.named_settings()
            && own.print_start() == script.print_start()
    }

    /// Translates the run's summary into a title and detail sentences.
    pub fn headline(&self, text: &Text) -> Headline {
        headline(text, self.answer())
    }

    pub fn event(&self, id: EventId) -> Option<&Event> {
        self.run.events.get(usize::try_from(id.0).ok()?)
    }

    /// The instant just after an event.
    pub fn after(&self, id: EventId) -> Option<Instant> {
        self.event(id).map(|_| self.run.after(id))
    }

    /// The moment that the script's author marked with a `check` step: just after the last
    /// significant event before that step. `None` if there is no such event, or if the script has
    /// several `check` steps.
    pub fn marked_instant(&self) -> Option<Instant> {
        let steps = self.run.scenario.steps.iter().zip(&self.run.steps);
        let mut checks = steps.filter(|(step, _)| step.action == Action::Check);
        let (_, check) = checks.next()?;
        if checks.next().is_some() {
            return None;
        }

        let (instant, _) = self.moments.previous(self.after(check.event?)?)?;
        Some(instant)
    }

    pub fn end(&self) -> Instant {
        self.run.end()
    }

    /// The values that a page's cluster view shows at `instant`.
    pub fn cluster_snapshot(&self, instant: Instant, is_half_width: bool) -> ClusterSnapshot {
        let style = LogStyle::Cells(self.log_cells(is_half_width));
        ClusterSnapshot::with_zones(&self.script, &self.run, self.index(), instant, style)
    }

    /// The number of cells in the drawing of a long log.
    pub fn log_cells(&self, is_half_width: bool) -> u64 {
        let columns = if is_half_width {
            HALF_WIDTH_LOG_CELLS
        } else {
            COLUMNS
        };
        // Longer record names need wider cells.
        let extra_digits = self.verdict.records.len().clamp(1, 100).ilog10();
        columns - u64::from(extra_digits)
    }

    /// The latest instant up to `now` at which the cluster view needs a new snapshot, if it hides
    /// the messages in transit: that of an event, or a whole second, so that countdowns appear.
    pub fn last_cluster_change(&self, now: Instant) -> Instant {
        let past = &self.run.events[..self.run.events_before(now)];
        let second = Millis(now.at.0 - now.at.0 % 1_000);
        let at = past.last().map_or(second, |event| event.at.max(second));
        Instant::end_of(at).min(now)
    }

    /// The instant after all events at time `at`, clamped to the end of the run.
    pub fn settle(&self, at: Millis) -> Instant {
        let at = at.min(self.run.end);
        let count = self.run.events.partition_point(|event| event.at <= at);
        match self.run.events[..count].last() {
            Some(event) if event.at == at => self.run.after(event.id),
            _ => Instant { at, position: 0 },
        }
    }
}

/// Returns the start time of each step. A step that never ran gets its `at` time, or else the
/// previous step's time.
fn step_times(scenario: &Scenario, records: &[StepRecord]) -> Vec<Millis> {
    let mut last = Millis(0);
    let mut times = Vec::with_capacity(scenario.steps.len());
    for (index, step) in scenario.steps.iter().enumerate() {
        let began = records.get(index).and_then(|record| record.began);
        last = match (began, step.when) {
            (Some(at), _) | (None, When::At(at)) => at,
            _ => last,
        };
        times.push(last);
    }
    times
}
