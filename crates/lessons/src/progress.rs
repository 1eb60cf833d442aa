//! The reader's progress, stored as
//! `{slug: {seen: [1], done: true, experiment: true, picks: {"3": ["0"] | "shown"}}}`.
//!
//! The data stays untyped JSON so that one damaged or unknown field never costs the reader the
//! rest.

use highwater_i18n::{Text, arg, say};
use highwater_lab::question::{Question, Response};
use serde_json::{Map, Value};

use crate::content::{Entry, QuestionSolution};

/// The key in `localStorage`.
pub const STORAGE_KEY: &str = "highwater.lessons";

/// The reader's result on a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grade {
    /// The latest answer is correct.
    Right,
    /// The latest answer is wrong.
    Missed,
    /// The reader has given no answer, and may have asked for the solution instead.
    Unanswered,
}

/// The progress of all lessons and challenges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Value);

impl Progress {
    /// Reads stored progress. Anything unreadable counts as not started.
    pub fn read(json: &str) -> Progress {
        Progress(serde_json::from_str(json).unwrap_or_default())
    }

    pub fn to_json(&self) -> String {
        self.0.to_string()
    }

    /// Whether a lesson is finished, or a challenge solved.
    pub fn is_done(&self, slug: &str) -> bool {
        self.0[slug]["done"] == true
    }

    /// Whether the task of a lesson's experiment was ever completed.
    pub fn is_experiment_done(&self, slug: &str) -> bool {
        self.0[slug]["experiment"] == true
    }

    /// The steps that were opened, the most recent one last.
    pub fn seen(&self, slug: &str) -> Vec<usize> {
        let steps = self.0[slug]["seen"].as_array().into_iter().flatten();
        steps
            .filter_map(|step| step.as_u64()?.try_into().ok())
            .collect()
    }

    /// The saved response to a step's question, if it fits that question.
    pub fn response(&self, slug: &str, step: usize, question: &Question) -> Option<Response> {
        self.saved_response(slug, step)
            .filter(|response| match response {
                Response::Picked(picks) => question.accepts(picks),
                Response::Revealed => true,
            })
    }

    pub fn grade(&self, slug: &str, solution: &QuestionSolution) -> Grade {
        let Some(Response::Picked(mut picks)) = self.saved_response(slug, solution.step) else {
            return Grade::Unanswered;
        };

        if !solution.ordered {
            picks.sort_unstable();
        }
        if picks == solution.picks {
            Grade::Right
        } else {
            Grade::Missed
        }
    }

    /// The number of a lesson's questions that are answered correctly. Optional questions do not
    /// count.
    pub fn score(&self, entry: &Entry) -> usize {
        let questions = entry.questions.iter();
        questions
            .filter(|solution| self.grade(&entry.slug, solution) == Grade::Right)
            .count()
    }

    /// The number of a lesson's scored questions that the reader has not answered.
    pub fn unanswered(&self, entry: &Entry) -> usize {
        let questions = entry.questions.iter();
        questions
            .filter(|solution| self.grade(&entry.slug, solution) == Grade::Unanswered)
            .count()
    }

    /// Names the unanswered questions of a lesson, and its experiment if that is not done.
    pub fn left_to_try(&self, entry: &Entry, text: &Text) -> Option<String> {
        let mut parts = Vec::new();
        if let n @ 1.. = self.unanswered(entry) {
            parts.push(say!(text, CourseLeftQuestions, n));
        }
        if entry.has_experiment && !self.is_experiment_done(&entry.slug) {
            parts.push(say!(text, CourseLeftExperiment));
        }
        (!parts.is_empty()).then(|| say!(text, CourseLeft, list = arg::list(text, parts)))
    }

    /// Returns the questions that the reader missed or skipped. A question that the reader has not
    /// reached yet is not skipped.
    pub fn questions_to_retry(&self, entry: &Entry) -> Vec<QuestionSolution> {
        let slug = &entry.slug;
        let seen = self.seen(slug);
        let due = |solution: &&QuestionSolution| match self.grade(slug, solution) {
            Grade::Right => false,
            Grade::Missed => true,
            Grade::Unanswered => self.is_done(slug) || seen.contains(&solution.step),
        };
        entry.questions.iter().filter(due).cloned().collect()
    }

    fn saved_response(&self, slug: &str, step: usize) -> Option<Response> {
        let saved = &self.0[slug]["picks"][step.to_string()];
        if saved == "shown" {
            return Some(Response::Revealed);
        }
        let picks = saved.as_array()?.iter();
        let picks: Option<_> = picks.map(|pick| pick.as_str()?.parse().ok()).collect();
        picks.map(Response::Picked)
    }

    /// Records that a step was opened, and makes its lesson the current one. The lesson is done once
    /// every step has been opened.
    pub fn visit(&mut self, entry: &Entry, step: usize) {
        let slug = &entry.slug;
        let mut seen = self.seen(slug);
        seen.retain(|other| *other != step);
        seen.push(step);

        for lesson in object(&mut self.0).values_mut() {
            object(lesson).remove("current");
        }
        *self.field(slug, "seen") = seen.into();
        *self.field(slug, "current") = true.into();
        if self.first_unopened(entry).is_none() {
            self.finish(slug);
        }
    }

    /// Records that a link without a step opened a lesson. It shows the first step, but the reader
    /// has not chosen that one, so the lesson keeps its [place](Progress::place).
    pub fn open(&mut self, entry: &Entry) {
        let latest = self.seen(&entry.slug).pop();
        self.visit(entry, 1);
        if let Some(step) = latest {
            self.visit(entry, step);
        }
    }

    /// Marks a lesson as finished, or a challenge as solved.
    pub fn finish(&mut self, slug: &str) {
        *self.field(slug, "done") = true.into();
    }

    pub fn finish_experiment(&mut self, slug: &str) {
        *self.field(slug, "experiment") = true.into();
    }

    /// Saves a response, or forgets it for `None`. Showing the solution does not replace an answer,
    /// which another tab may have saved.
    pub fn respond(&mut self, slug: &str, step: usize, response: Option<&Response>) {
        let saved = object(self.field(slug, "picks"));
        let step = step.to_string();
        match response {
            Some(Response::Picked(picks)) => {
                saved.insert(step, picks.iter().map(usize::to_string).collect())
            }
            Some(Response::Revealed) if saved.get(&step).is_some_and(Value::is_array) => None,
            Some(Response::Revealed) => saved.insert(step, "shown".into()),
            None => saved.remove(&step),
        };
    }

    /// Returns the unfinished lesson or challenge to resume, and the step to open, from 1. Prefers
    /// the entry that was visited last, then the next on the core path, then a started one. Returns
    /// `None` if all are finished.
    pub fn resume<'a>(&self, entries: &'a [Entry]) -> Option<(&'a Entry, usize)> {
        let is_current = |entry: &Entry| self.0[&entry.slug]["current"] == true;
        // The first release did not store which lesson was visited last.
        let has_current = entries.iter().any(is_current);

        let unfinished = entries.iter().filter(|entry| !self.is_done(&entry.slug));
        let entry = unfinished.min_by_key(|entry| {
            let is_started = !self.seen(&entry.slug).is_empty();
            let was_visited_last = is_current(entry) || (!has_current && is_started);
            (!was_visited_last, !entry.core, !entry.core && !is_started)
        })?;

        Some((entry, self.place(entry).unwrap_or(1)))
    }

    /// The step at which a started lesson resumes: the latest one, or else the first thing that is
    /// left. That is a step that the reader passed over, an unanswered question, or the experiment.
    pub fn place(&self, entry: &Entry) -> Option<usize> {
        let slug = &entry.slug;
        if !self.is_done(slug) {
            let latest = self.seen(slug).pop()?;
            return if (1..entry.steps).contains(&latest) {
                Some(latest)
            } else {
                self.first_unopened(entry)
            };
        }

        let mut questions = entry.questions.iter();
        let question = questions.find(|it| self.grade(slug, it) == Grade::Unanswered);
        let experiment = entry.has_experiment && !self.is_experiment_done(slug);
        question
            .map(|it| it.step)
            .or(experiment.then_some(entry.steps))
    }

    fn first_unopened(&self, entry: &Entry) -> Option<usize> {
        let seen = self.seen(&entry.slug);
        (1..=entry.steps).find(|step| !seen.contains(step))
    }

    fn field(&mut self, slug: &str, name: &str) -> &mut Value {
        let lesson = object(&mut self.0).entry(slug).or_insert(Value::Null);
        object(lesson).entry(name).or_insert(Value::Null)
    }
}

/// The value as an object. Any other value is replaced by an empty one.
fn object(value: &mut Value) -> &mut Map<String, Value> {
    if !value.is_object() {
        *value = Value::Object(Map::new());
    }
    value.as_object_mut().expect("it was made an object above")
}
