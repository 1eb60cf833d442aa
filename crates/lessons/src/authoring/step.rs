//! Resolves a step of `lesson.toml` against its runs.

use highwater_core::kafka::ids::EventId;
use highwater_core::sim::Instant;
use highwater_diagram::part::{FigurePart, Mask, PartView, Parts};
use highwater_lab::session::RunResult;

use super::claim::{self, Runs};
use super::decision::placement::{self, PlacedDecision};
use super::diagnostic::Source;
use super::press::ActionButton;
use super::question::{self, AnswerKey};
use super::setting::Setting;
use super::spec::{self, Expression};
use super::walkthrough::{self, StepRuns};
use super::{lanes, marks, masks};
use crate::clip::{LessonClip, View};
use crate::decision::Decisions;
use crate::marks::LessonMarks;
use crate::query::{Mismatch, Query, anchor, eval};
use crate::walkthrough::Walkthrough;

/// A step of a lesson, with its names resolved to runs, events and instants.
pub struct Step {
    /// The names of the one or two runs shown.
    pub show: Vec<String>,
    pub clip: LessonClip,
    /// The events of the trace, each with its run.
    pub because: Vec<(String, EventId)>,
    pub question: Option<AnswerKey>,
    /// Whether the question is left out of the score.
    pub optional: bool,
    pub press: Option<ActionButton>,
    /// They become the lines of the clip once the language is known.
    pub decisions: Vec<PlacedDecision>,
    pub setting: Option<Setting>,
}

impl Step {
    pub fn resolve(
        spec: &spec::Step,
        lesson: &spec::Lesson,
        runs: &Runs,
        source: &mut Source,
    ) -> Option<Step> {
        let mut show = match &spec.show {
            Some(names) => source.take(names, shown_runs(names.get_ref(), runs))?,
            None => vec![runs.keys().next()?.clone()],
        };
        let result = &runs[&show[0]];
        let Bounds { from, until, press } = Bounds::resolve(spec, result, source)?;
        let record = spec
            .select
            .as_ref()
            .and_then(|name| source.take(name, anchor::record(result, name.get_ref())));
        let because = claim::events(&spec.because, runs, &show[0], source);

        let question = spec
            .ask
            .as_ref()
            .and_then(|ask| question::resolve(ask, runs, &show[0], until, source));
        if let Some(question) = &question {
            show = vec![question.run.clone()];
        }
        let shown: Vec<_> = show.iter().map(|name| &*runs[name]).collect();
        let step_runs = StepRuns {
            names: &show,
            results: &shown,
        };

        let until = until.or(shown.iter().map(|result| result.end()).max())?;
        if from > Some(until)
            && let Some(start) = spec.press.as_ref().or(spec.from.as_ref())
        {
            source.error_at(
                start,
                Mismatch::new(start.get_ref(), "an instant before `until`"),
            );
        }

        let builder = ClipBuilder {
            spec,
            lesson,
            runs: &step_runs,
            question: question.as_ref(),
            from,
            until,
        };
        let metrics = resolve_metrics(&spec.metrics, result, until, source);
        let clip = builder.build(record.map(|record| record.record), metrics, source);
        walkthrough::check_subjects(spec, &clip, &shown, source);
        let decisions = placement::resolve(spec, &clip, &step_runs, source);

        let mut step = Step {
            show,
            clip,
            because,
            question,
            optional: spec.ask.as_ref().is_some_and(|ask| ask.get_ref().optional),
            press,
            decisions,
            setting: None,
        };
        step.setting = Setting::resolve(spec, &step, lesson, runs, source);
        Some(step)
    }

    /// Whether the reader can play this step past the instant at which the step `later` takes the
    /// same run up again.
    pub fn runs_into(&self, later: &Step) -> bool {
        let opening = later.clip.pause;
        let plays = later.clip.pause != later.clip.outcome;
        plays
            && self.show.contains(&later.show[0])
            && self.clip.pause < opening
            && opening < self.clip.end
    }
}

/// The part of the run that a step's `from`, `until` and `press` select.
struct Bounds {
    from: Option<Instant>,
    until: Option<Instant>,
    press: Option<ActionButton>,
}

impl Bounds {
    fn resolve(spec: &spec::Step, result: &RunResult, source: &mut Source) -> Option<Bounds> {
        // The outer `None` is an error. It is returned only after all three keys are checked.
        let [from, until] = [&spec.from, &spec.until].map(|expression| match expression {
            Some(expression) => source
                .take(expression, anchor::instant(result, expression.get_ref()))
                .map(Some),
            None => Some(None),
        });
        let press = match &spec.press {
            Some(event) if spec.until.is_some() && spec.ask.is_some() => {
                source.error_at(event, "`press` replaces `until` in a step with a question");
                return None;
            }
            Some(event) => {
                Some(source.take(event, ActionButton::resolve(result, event.get_ref()))?)
            }
            None => None,
        };
        let (mut from, mut until) = (from?, until?);

        // The step waits just before the button's action: for an answer, or else to start playing.
        match &press {
            Some(press) if spec.ask.is_some() => until = Some(press.before),
            Some(press) => from = Some(press.before),
            None => {}
        }
        Some(Bounds { from, until, press })
    }
}

/// The instants of a step's playback. It waits for the reader at `pause` and then plays to
/// `outcome`. The reader can play on until `end`.
struct Playback {
    pause: Instant,
    outcome: Instant,
    end: Instant,
}

/// Builds the clip of a step whose runs, bounds and question are resolved.
struct ClipBuilder<'a> {
    spec: &'a spec::Step,
    lesson: &'a spec::Lesson,
    /// With a question, this is only the question's run.
    runs: &'a StepRuns<'a>,
    question: Option<&'a AnswerKey>,
    from: Option<Instant>,
    /// The instant at which the step asks its question, or else the one that it plays to.
    until: Instant,
}

impl ClipBuilder<'_> {
    fn build(&self, record: Option<u64>, metrics: Vec<Query>, source: &mut Source) -> LessonClip {
        let spec = self.spec;
        let results = self.runs.results;
        let views = resolve_views(spec, results.len() == 2, source);
        let is_animated = views.first() == Some(&View::Cluster);

        let hide = spec
            .ask
            .as_ref()
            .and_then(|ask| ask.get_ref().hide.as_ref());
        let hidden = parse_figure_parts(hide, PartView::IN_CLUSTER_VIEW, source);
        // The sentences that lead up to a question mask only what `hide` names. The question also
        // masks the value that it asks for.
        let (_, lead_up_masks) = masks::resolve(hidden.clone(), &[]);
        let (spoilers, masks) = masks::resolve(hidden, self.answer_masks());

        let opening = self.from.unwrap_or_default();
        let asked_at = spec.ask.is_some().then_some(self.until);
        let walkthrough =
            walkthrough::resolve(spec, self.runs, opening, asked_at, self.question, source);
        let narrated_outcome = walkthrough
            .as_ref()
            .filter(|own| own.tells_outcome())
            .and_then(|own| Some(own.moments.last()?.at));
        let Playback {
            pause,
            outcome,
            mut end,
        } = self.playback(narrated_outcome, is_animated);

        let lanes = spec.lanes.as_ref().and_then(|lanes| {
            if !is_animated {
                source.error_at(&lanes.show, "`lanes` needs \"cluster\" as the first view");
            }
            lanes::resolve(lanes, results, (pause, outcome), source)
        });
        if let Some(lanes) = &lanes {
            end = end.max(lanes.end);
        }

        LessonClip {
            scripts: results.iter().map(|run| run.script.to_string()).collect(),
            from: self.from,
            pause,
            outcome,
            end,
            lanes,
            record,
            views,
            parts: self.parts(source),
            marks: self.marks(pause, walkthrough.as_ref(), source),
            spoilers,
            masks,
            lead_up_masks,
            narrate: spec.narrate.unwrap_or(true),
            plays_by_event: spec.hops && narrated_outcome.is_none(),
            metrics,
            group: spec.group,
            walkthrough,
            decisions: Decisions::default(),
        }
    }

    /// `narrated_outcome` is the moment of the last sentence, if a walkthrough tells the outcome.
    fn playback(&self, narrated_outcome: Option<Instant>, is_animated: bool) -> Playback {
        match (self.question, narrated_outcome) {
            (Some(key), Some(outcome)) => Playback {
                pause: self.until,
                outcome,
                end: key.reveal.max(outcome),
            },
            (Some(key), None) => Playback {
                pause: self.until,
                outcome: key.at.min(key.reveal).min(self.first_run().end()),
                end: key.reveal,
            },
            (None, Some(outcome)) => Playback {
                pause: self.from.unwrap_or_default(),
                outcome,
                end: outcome,
            },
            (None, None) => Playback {
                pause: match self.from {
                    Some(from) if is_animated => from,
                    _ => self.until,
                },
                outcome: self.until,
                end: self.until,
            },
        }
    }

    fn first_run(&self) -> &RunResult {
        self.runs.results[0]
    }

    fn answer_masks(&self) -> &'static [Mask] {
        if let Some(key) = self.question
            && let Some(query) = key.kind.query()
        {
            masks::of_question(query, self.first_run(), self.until, key.at)
        } else {
            &[]
        }
    }

    fn parts(&self, source: &mut Source) -> Parts {
        let names = self.spec.parts.as_ref().or(self.lesson.parts.as_ref());
        let parts = visible_parts(names, source);
        let panels = parse_figure_parts(self.spec.panel.as_ref(), &[PartView::Timelines], source);
        if panels.is_empty() {
            parts
        } else {
            parts.only(&[PartView::Timelines], &panels)
        }
    }

    fn marks(
        &self,
        pause: Instant,
        walkthrough: Option<&Walkthrough>,
        source: &mut Source,
    ) -> LessonMarks {
        let mut marks = marks::named(self.spec.marks.as_ref(), source);
        if let Some(request) = &self.spec.request {
            let asked = self.question.and_then(|key| key.kind.query());
            let results = self.runs.results;
            let row = marks::exchange_row(request, asked, results, pause, walkthrough, source);
            marks.request = row.map(Box::new);
        }
        marks
    }
}

/// Parses the names of metrics. Reports and omits any that the run lacks at the instant `at`.
fn resolve_metrics(
    names: &[Expression],
    result: &RunResult,
    at: Instant,
    source: &mut Source,
) -> Vec<Query> {
    let queries = names.iter().filter_map(|name| {
        let query: Query = source.take(name, format!("metric {}", name.get_ref()).parse())?;
        source.take(name, eval::value(result, at, &query))?;
        Some(query)
    });
    queries.collect()
}

fn shown_runs(names: &str, runs: &Runs) -> Result<Vec<String>, Mismatch> {
    if !(1..=2).contains(&names.split_whitespace().count()) {
        return Err(Mismatch::new(names, "the names of one or two runs"));
    }
    names
        .split_whitespace()
        .map(|name| claim::run(runs, name).map(|_| name.to_owned()))
        .collect()
}

fn resolve_views(spec: &spec::Step, compares: bool, source: &mut Source) -> Vec<View> {
    let whole_run = spec.from.is_none() && spec.until.is_none() && spec.ask.is_none();
    let mut views = match &spec.views {
        Some(views) => {
            if !matches!(
                views.get_ref().first(),
                Some(View::Cluster | View::Timelines)
            ) {
                source.error_at(
                    views,
                    "the first view must be \"cluster\" or \"timelines\", which have static pictures",
                );
            }
            views.get_ref().clone()
        }
        None if whole_run && spec.panel.is_some() => vec![View::Timelines, View::Cluster],
        None => vec![View::Cluster, View::Timelines],
    };

    // Drop the timelines view from a comparison, because it interleaves the two runs and a newcomer
    // would read them as one.
    if compares {
        views.retain(|view| !matches!(view, View::Cluster | View::Timelines));
        views.insert(0, View::Cluster);
    }
    views
}

/// Parses part names, such as `followers leo hw`. If any is not a part of `views`, reports it to
/// `source` and returns no parts.
pub fn parse_figure_parts(
    names: Option<&Expression>,
    views: &[PartView],
    source: &mut Source,
) -> Vec<FigurePart> {
    let find = |name| {
        FigurePart::find(name, views).map_err(|known| {
            format!(
                "unknown part `{name}`, expected one of: {}",
                known.join(", ")
            )
        })
    };
    let parts = names.and_then(|names| {
        let parts = names.get_ref().split_whitespace().map(find);
        source.take(names, parts.collect::<Result<Vec<_>, _>>())
    });
    parts.unwrap_or_default()
}

/// Returns the parts of the cluster view to show: the leader's log and those in `names`. Without
/// names, returns all parts.
pub fn visible_parts(names: Option<&Expression>, source: &mut Source) -> Parts {
    let listed = parse_figure_parts(names, PartView::IN_CLUSTER_VIEW, source);
    let mut parts = if listed.is_empty() {
        Parts::ALL
    } else {
        Parts::leader_log_only()
    };
    for part in listed {
        parts.set(part, true);
    }
    parts
}
