//! The content of a course page in one language. The build renders it and embeds it in the page for
//! the app.
//!
//! Fields that end in `_html` hold rendered Markdown. Titles, headings, prompts, labels and results
//! may have `code` in backticks.

use std::collections::BTreeMap;

use highwater_diagram::part::Parts;
use highwater_i18n::{Text, say};
use highwater_lab::question::Question;
use serde::{Deserialize, Serialize};

use crate::challenge::Rules;
use crate::clip::LessonClip;
use crate::experiment::Setup;
use crate::marks::LessonMarks;

/// A page under `lessons/`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Page {
    Index(Vec<Chapter>),
    Lesson(Lesson),
    Challenge(Challenge),
    Recap(Recap),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Chapter {
    /// Its title with its number.
    pub title: String,
    /// Its lessons and challenges.
    pub entries: Vec<Entry>,
}

/// The summary of a lesson or challenge.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The name of its folder.
    pub slug: String,
    pub title: String,
    /// One sentence about it.
    pub description: String,
    /// The Kafka terms that it teaches, as plain text.
    pub topics: Vec<String>,
    /// The estimated duration.
    pub minutes: usize,
    /// The number of steps; 0 for a challenge.
    pub steps: usize,
    /// Whether it is on the core path.
    pub core: bool,
    /// The questions that count towards the score. Empty for a challenge.
    pub questions: Vec<QuestionSolution>,
    pub has_experiment: bool,
}

/// A question's wording and correct answer. Used to grade saved answers and to list the questions
/// to retry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QuestionSolution {
    /// The number of the question's step, from 1.
    pub step: usize,
    /// The heading of the question's step.
    pub heading: String,
    /// The question as the reader sees it, without its choices.
    pub prompt: String,
    /// The indices of the correct choices: in the correct order if `ordered`, and otherwise
    /// ascending.
    pub picks: Vec<usize>,
    /// Whether the reader must put the choices in order.
    pub ordered: bool,
}

impl Entry {
    pub fn is_challenge(&self) -> bool {
        self.steps == 0
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub label: String,
    /// An absolute URL, or one relative to the page.
    pub href: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Lesson {
    /// Its summary.
    pub entry: Entry,
    /// The title of its chapter.
    pub chapter: String,
    /// Its steps; at least one.
    pub steps: Vec<Step>,
    pub experiment: Option<Experiment>,
    pub next: Link,
    /// The following page of its chapter, if `next` skips it to stay on the core path.
    pub next_in_chapter: Option<Link>,
    /// An introduction without an experiment ends with a link to a running cluster in the lab.
    pub is_introduction: bool,
    /// Links to prerequisite lessons, and to recordings of real clusters that show the same
    /// behaviour.
    pub related: Vec<Link>,
    /// The glossary terms in its prose: id and wording.
    pub terms: Vec<(String, String)>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Step {
    pub heading: String,
    pub body_html: String,
    /// The sentences of the walkthrough, except those that explain an answer.
    pub sentences_html: Vec<String>,
    /// The text that appears after those sentences, or after the playback of a step without a
    /// question.
    pub after_html: String,
    /// The label of the button that starts playback. `None` if the step has no playback. A step
    /// with a question has this button only if it sets `press` or labels the button.
    pub action: Option<String>,
    pub clip: LessonClip,
    /// A sentence that lists the run's non-default Kafka settings. `None` if there are none, if the
    /// step compares two runs, or if [`LessonClip::narrate`] is false.
    pub settings: Option<String>,
    /// The labels of runs A and B, if the step compares two runs.
    pub comparison: Option<[String; 2]>,
    /// One line for each of the compared runs. Both answer the same question.
    pub results: Option<[String; 2]>,
    /// The events behind the text.
    pub trace: Vec<TraceLine>,
    /// Its question.
    pub prediction: Option<Prediction>,
    /// The setting that the reader can change. Only a last step that is a still picture of one run
    /// has one.
    pub setting: Option<Setting>,
}

/// A task on a running cluster, below the last step. It is neither a step nor graded.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Experiment {
    pub heading: String,
    /// The task, and what to look for.
    pub task_html: String,
    /// The wording of each of [`Setup::goals`].
    pub goals: Vec<String>,
    /// The explanation, which the reader unfolds.
    pub result_html: String,
    pub setup: Setup,
}

/// A control that switches between runs of the lesson.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Setting {
    /// Its name, as plain text.
    pub label: String,
    /// Two to five values.
    pub values: Vec<SettingValue>,
    /// The index of the value that the step opens with. Its clip is also [`Step::clip`].
    pub initial: usize,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SettingValue {
    /// The value, as plain text.
    pub label: String,
    /// The author's line under the picture.
    pub result: String,
    /// A still picture of its run. The lanes of all values have the same time axis.
    pub clip: LessonClip,
}

/// The question of a step.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Prediction {
    pub prompt: String,
    /// The choices and the solution.
    pub question: Question,
    /// If it asks for the leader's HW, the offset of each choice, so that dragging the marker can
    /// choose.
    pub hw_choices: Vec<u64>,
    /// Whether the question is left out of the lesson's score.
    pub optional: bool,
    /// The sentences of the walkthrough that explain the answer.
    pub sentences_html: Vec<String>,
    /// The rest of the author's explanation.
    pub feedback_html: String,
    /// The events behind the solution.
    pub trace: Vec<TraceLine>,
}

/// A sentence about the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TraceLine {
    /// The run or time that it is about. May be empty.
    pub label: String,
    /// A description of an event and its cause, or of a difference between two runs.
    pub text: String,
    /// The rule in Kafka's source or in a KIP.
    pub sources: Vec<Link>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Challenge {
    /// Its summary.
    pub entry: Entry,
    /// The title of its chapter.
    pub chapter: String,
    /// The task, then each hint, then the explanation for those who solved it: heading and rendered
    /// Markdown.
    pub sections: Vec<(String, String)>,
    /// The controls and goals.
    pub rules: Rules,
    /// The author's labels for settings, by `NAME`, and for their values, by `NAME=VALUE`.
    pub labels: BTreeMap<String, String>,
    /// The wording of each goal.
    pub goals: Vec<String>,
    /// The parts of the cluster view to show.
    pub parts: Parts,
    pub marks: LessonMarks,
    /// The reference solution, as a query string.
    pub solution: String,
    pub next: Link,
}

/// The lessons that a recap covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecapScope {
    /// The core lessons: those with `core = true` in the course outline.
    Core,
    Course,
}

impl RecapScope {
    /// Every scope, in the order of the recap pages.
    pub const ALL: [RecapScope; 2] = [RecapScope::Core, RecapScope::Course];

    /// The name of the recap page's folder in the site's `lessons/`.
    pub fn slug(self) -> &'static str {
        match self {
            RecapScope::Core => "core-recap",
            RecapScope::Course => "course-recap",
        }
    }

    pub fn title(self, text: &Text) -> String {
        match self {
            RecapScope::Core => say!(text, RecapCore),
            RecapScope::Course => say!(text, RecapCourse),
        }
    }
}

/// The summary page after the core lessons or after the whole course.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Recap {
    pub scope: RecapScope,
    /// Each covered lesson with its takeaway.
    pub lessons: Vec<(Entry, String)>,
    pub card: Option<Card>,
    pub next: Link,
}

/// The printable card of recommended settings.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Card {
    pub title: String,
    /// A sentence that says how the recommendations were checked.
    pub description: String,
    /// One section per recommended setting: its heading, and its body as HTML.
    pub sections: Vec<(String, String)>,
}
