//! Resolves a step of `lesson.toml` against its runs.

use highwater_core::kafka::ids::EventId;
use highwater_core::sim::Instant;
use highwater_diagram::part::{FigurePart, PartView, Parts};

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
        let before_press = press.as_ref().map(|press| press.before);
        let (from, until) = match spec.ask {
            Some(_) => (from?, until?.or(before_press)),
            None => (before_press.or(from?), until?),
        };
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

        let moment = until.or(show.iter().map(|name| runs[name].end()).max())?;
        let start = spec.press.as_ref().or(spec.from.as_ref());
        if let Some(late_start) = start.filter(|_| from > Some(moment)) {
            source.error_at(
                late_start,
                Mismatch::new(late_start.get_ref(), "an instant before `until`"),
            );
        }
        let metrics = Vec::from_iter(spec.metrics.iter().filter_map(|metric| {
            let query: Query =
                source.take(metric, format!("metric {}", metric.get_ref()).parse())?;
            source.take(metric, eval::value(result, moment, &query))?;
            Some(query)
        }));
        let mut shown_parts = visible_parts(spec.parts.as_ref().or(lesson.parts.as_ref()), source);
        let panels = parse_figure_parts(spec.panel.as_ref(), &[PartView::Timelines], source);
        if !panels.is_empty() {
            shown_parts = shown_parts.only(&[PartView::Timelines], &panels);
        }
        let ask = spec.ask.as_ref().map(|ask| ask.get_ref());
        let hide = ask.and_then(|ask| ask.hide.as_ref());
        let hidden = parse_figure_parts(hide, PartView::IN_CLUSTER_VIEW, source);
        let asked = question.as_ref().and_then(|key| key.kind.query());
        let answer_masks = (asked.zip(question.as_ref()))
            .map(|(query, key)| masks::of_question(query, &runs[&key.run], moment, key.at));
        let (_, lead_up_masks) = masks::resolve(hidden.clone(), &[]);
        let (spoilers, masks) = masks::resolve(hidden, answer_masks.unwrap_or_default());
        let views = resolve_views(spec, show.len() == 2, source);
        let shown: Vec<_> = show.iter().map(|name| &*runs[name]).collect();
        let step_runs = StepRuns {
            names: &show,
            results: &shown,
        };
        let (opening, asked_at) = (from.unwrap_or_default(), ask.map(|_| moment));
        let walkthrough = walkthrough::resolve(spec, &step_runs, opening, asked_at, source);
        let last_moment = (walkthrough.as_ref())
            .filter(|own| own.tells_outcome())
            .and_then(|own| Some(own.moments.last()?.instant()));
        let (pause, outcome, end) = match (&question, last_moment) {
            (Some(key), Some(last)) => (moment, last, key.reveal.max(last)),
            (None, Some(last)) => (opening, last, last),
            (Some(key), None) => (
                moment,
                key.at.min(key.reveal).min(runs[&key.run].end()),
                key.reveal,
            ),
            (None, None) => {
                let start = from.filter(|_| views.first() == Some(&View::Cluster));
                (start.unwrap_or(moment), moment, moment)
            }
        };
        let lanes = spec.lanes.as_ref().and_then(|lanes| {
            if views.first() != Some(&View::Cluster) {
                source.error_at(&lanes.show, "`lanes` needs \"cluster\" as the first view");
            }
            lanes::resolve(lanes, &shown, (pause, outcome), source)
        });
        let end = lanes
            .as_ref()
            .map_or(end, |lanes| end.max(lanes.end.into()));
        let marks = LessonMarks {
            request: (spec.request.as_ref())
                .and_then(|request| {
                    marks::exchange_row(request, asked, &shown, pause, walkthrough.as_ref(), source)
                })
                .map(Box::new),
            ..marks::named(spec.marks.as_ref(), source)
        };
        let clip = LessonClip {
            scripts: show
                .iter()
                .map(|name| runs[name].script.to_string())
                .collect(),
            from: from.map(Into::into),
            pause: pause.into(),
            outcome: outcome.into(),
            end: end.into(),
            lanes,
            record: record.map(|record| record.record),
            views,
            parts: shown_parts,
            marks,
            spoilers,
            masks,
            lead_up_masks,
            narrate: spec.narrate.unwrap_or(true),
            hops: spec.hops && last_moment.is_none(),
            metrics,
            group: spec.group,
            walkthrough,
            decisions: Decisions::default(),
        };
        walkthrough::check_subjects(spec, &clip, &shown, source);
        let decisions = placement::resolve(spec, &clip, &step_runs, source);

        let mut step = Step {
            show,
            clip,
            because,
            question,
            optional: ask.is_some_and(|ask| ask.optional),
            press,
            decisions,
            setting: None,
        };
        step.setting = Setting::resolve(spec, &step, lesson, runs, source);
        Some(step)
    }

    /// Whether the reader can play this step past the instant at which the step `later` takes the same run up again.
    pub fn runs_into(&self, later: &Step) -> bool {
        let [pause, end, opening] =
            [self.clip.pause, self.clip.end, later.clip.pause].map(Instant::from);
        let plays = later.clip.pause != later.clip.outcome;
        plays && self.show.contains(&later.show[0]) && pause < opening && opening < end
    }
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
    // Drop the timelines view from a comparison, because it interleaves the two runs and a newcomer would read them as one.
    if compares {
        views.retain(|view| !matches!(view, View::Cluster | View::Timelines));
        views.insert(0, View::Cluster);
    }
    views
}

/// Parses part names, such as `followers leo hw`. If any is not a part of `views`, reports it to `source` and returns no parts.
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

/// Returns the parts of the cluster view to show: the leader's log and those in `names`. Without names, returns all parts.
pub fn visible_parts(names: Option<&Expression>, source: &mut Source) -> Parts {
    let listed = parse_figure_parts(names, PartView::IN_CLUSTER_VIEW, source);
    let mut parts = if listed.is_empty() {
        Parts::ALL
    } else {
        Parts::leader_log_only()
    };
    listed.into_iter().for_each(|part| parts.set(part, true));
    parts
}
