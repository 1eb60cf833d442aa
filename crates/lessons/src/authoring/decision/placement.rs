//! Resolves and checks the `decision` keys of a step, of its answer and of its sentences.

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::EventId;
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::history;
use highwater_diagram::side::Side;
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use toml::Spanned;

use super::{Aspect, LineWriter};
use crate::authoring::diagnostic::Source;
use crate::authoring::spec::{self, EventNames};
use crate::authoring::walkthrough::StepRuns;
use crate::clip::LessonClip;
use crate::decision::{DecisionLine, Place};
use crate::query::{Mismatch, anchor};

const WITH_TEMPLATE: &str = "an event that has a decision line, such as `m2.appended`, `refused m2`, `completed m2`, \
    `sequence m2`, `hw 1`, `lso 1`, `proposed 1,2`, `fenced 1`, `leader 2`, `registered 1` or `truncated 1`";

/// A decision that has passed the checks.
pub struct PlacedDecision {
    event: EventId,
    aspect: Aspect,
    pub place: Place,
}

impl PlacedDecision {
    pub fn line(&self, run: &Run, text: &Text) -> Option<DecisionLine> {
        let event = &run.events[self.event.0 as usize];
        let decision = LineWriter { run, event, text }.write(self.aspect)?;
        Some(DecisionLine {
            spans: decision.spans(),
            place: self.place,
        })
    }
}

/// A `decision` key, and the picture that it belongs to.
struct Entry<'a> {
    names: &'a Spanned<EventNames>,
    moment: Instant,
    /// The index of its walkthrough sentence. `None` for the key of the step or of its answer.
    sentence: Option<usize>,
    /// The run that the sentence is about, if it is about only one.
    side: Option<Side>,
    stage: Stage,
}

/// When a decision appears, relative to the step's question. Entries are sorted in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    NoQuestion,
    BeforeAnswer,
    AfterAnswer,
}

/// Returns the step's decisions in the order in which they appear.
pub fn resolve(
    spec: &spec::Step,
    clip: &LessonClip,
    runs: &StepRuns<'_>,
    source: &mut Source,
) -> Vec<PlacedDecision> {
    let mut decisions = Vec::new();
    for entry in entries(spec, clip) {
        let is_at_outcome = entry.sentence.is_none() && entry.stage != Stage::BeforeAnswer;
        let has_last_sentence = clip
            .walkthrough
            .as_ref()
            .is_some_and(|own| own.tells_outcome());

        if !clip.is_animated() {
            source.error_at(
                entry.names,
                "`decision` needs \"cluster\" as the first view",
            );
        } else if is_at_outcome && has_last_sentence {
            source.error_at(
                entry.names,
                "`walkthrough` tells this outcome; move `decision` into one of its sentences",
            );
        } else if let Some(placed) = source.take(entry.names, entry.place_all(clip, runs)) {
            decisions.extend(placed);
        }
    }
    decisions
}

fn entries<'a>(spec: &'a spec::Step, clip: &LessonClip) -> Vec<Entry<'a>> {
    let ask = spec.ask.as_ref().map(Spanned::get_ref);
    let (step_stage, step_moment) = match ask {
        Some(_) => (Stage::BeforeAnswer, clip.pause),
        None => (Stage::NoQuestion, clip.outcome),
    };
    let mut entries = Vec::new();

    let moments = clip.walkthrough.iter().flat_map(|own| &own.moments);
    for (index, (sentence, moment)) in spec.sentences().zip(moments).enumerate() {
        let precedes_answer = index < spec.walkthrough.len();
        entries.extend(sentence.get_ref().decision.as_ref().map(|names| Entry {
            names,
            moment: moment.at,
            sentence: Some(index),
            side: moment.side,
            stage: if precedes_answer {
                step_stage
            } else {
                Stage::AfterAnswer
            },
        }));
    }

    let of_answer = ask.and_then(|ask| ask.decision.as_ref());
    for (names, moment, stage) in [
        (spec.decision.as_ref(), step_moment, step_stage),
        (of_answer, clip.outcome, Stage::AfterAnswer),
    ] {
        entries.extend(names.map(|names| Entry {
            names,
            moment,
            sentence: None,
            side: None,
            stage,
        }));
    }

    entries.sort_by_key(|entry| entry.stage);
    entries
}

impl Entry<'_> {
    /// Places each named event in the run that it or its sentence names, or else in every run.
    fn place_all(
        &self,
        clip: &LessonClip,
        runs: &StepRuns<'_>,
    ) -> Result<Vec<PlacedDecision>, Mismatch> {
        let mut placed: Vec<PlacedDecision> = Vec::new();
        for written in self.names.get_ref().as_slice() {
            let (named_side, name) = runs.split_run(written)?;
            let only = named_side.or(self.side);
            let sides = Side::of_runs(runs.results.len())
                .filter(|side| only.is_none_or(|only| only == *side));

            for side in sides {
                if placed.iter().any(|other| other.place.side == side) {
                    return Err(Mismatch::new(written, "at most one decision for each run"));
                }
                let with_run = format!("{}: {name}", runs.names[side]);
                let decision = self.place(name, side, clip, runs);
                placed.push(decision.map_err(|error| Mismatch::new(with_run, error.expected))?);
            }
        }

        placed.sort_by_key(|decision| decision.place.side);
        Ok(placed)
    }

    /// Finds the event `name` in the step's run `side`. Fails unless it has a line, its node
    /// is drawn, and the line reveals nothing that the question hides.
    fn place(
        &self,
        name: &str,
        side: Side,
        clip: &LessonClip,
        runs: &StepRuns<'_>,
    ) -> Result<PlacedDecision, Mismatch> {
        let result = runs.results[side];
        let is_comparison = runs.results.len() > 1;
        let event = latest_event(result, name, self.moment)?;

        let aspect = Aspect::of_event_name(name);
        let writer = LineWriter {
            run: &result.run,
            event,
            text: &Text::english(),
        };
        let decision = writer
            .write(aspect)
            .ok_or_else(|| Mismatch::new(name, WITH_TEMPLATE))?;
        let place = Place {
            side,
            broker: decision.broker,
            sentence: self.sentence,
            is_answer: self.stage == Stage::AfterAnswer,
            from: result.run.after(event.id).min(self.moment),
            moment: self.moment,
        };

        let parts = clip.cluster_parts_at(self.stage == Stage::BeforeAnswer, self.moment);
        let snapshot = result.cluster_snapshot(self.moment, is_comparison);
        if !snapshot.rows(parts).contains(&place.node()) {
            let part = if decision.broker.is_some() {
                "followers"
            } else {
                "controller"
            };
            let expected = format!("a decision of a node that is drawn: add `{part}` to `parts`");
            return Err(Mismatch::new(name, expected));
        }
        if decision.reveals.iter().any(|mask| parts.masks(*mask)) {
            let expected =
                "a decision that shows no value that the question hides: move it to the answer";
            return Err(Mismatch::new(name, expected));
        }

        Ok(PlacedDecision {
            event: event.id,
            aspect,
            place,
        })
    }
}

/// The last event called `name` that the picture at `moment` shows. A name with `#2` means just
/// that event.
fn latest_event<'a>(
    result: &'a RunResult,
    name: &str,
    moment: Instant,
) -> Result<&'a Event, Mismatch> {
    let shown = history::events(&result.run, moment);
    let first = anchor::event(result, name)?;
    let Some(mut latest) = shown.get(first.0 as usize) else {
        let expected = format!(
            "an event no later than its moment, at {}ms; this one follows at {}ms",
            moment.at,
            result.run.after(first).at
        );
        return Err(Mismatch::new(name, expected));
    };

    for nth in 2.. {
        let next = anchor::event(result, &format!("{name} #{nth}")).ok();
        match next.and_then(|id| shown.get(id.0 as usize)) {
            Some(next) if next.id > latest.id => latest = next,
            _ => break,
        }
    }
    Ok(latest)
}
