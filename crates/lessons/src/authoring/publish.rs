//! Turns a checked course into the content of its pages.

use highwater_core::kafka::ids::EventId;
use highwater_core::scenario::names;
use highwater_diagram::side::Side;
use highwater_i18n::{Text, say};
use highwater_lab::question::Mode;
use highwater_lab::session::RunResult;
use highwater_lab::toggle::{Toggle, value_label};

use super::annotation::{self, AnnotationKind, Annotations};
use super::challenge::Challenge;
use super::course::Course;
use super::lesson::Lesson;
use super::outline::OutlineRow;
use super::prose::Section;
use super::question::{AnswerKey, ChoiceValue, QuestionKind};
use super::setting::Setting;
use super::step::Step;
use super::{comparison, narration, recap, results};
use crate::clip::LessonClip;
use crate::content::{
    self, Chapter, Entry, Link, Page, Prediction, QuestionSolution, RecapScope, TraceLine,
};
use crate::decision::Decisions;
use crate::query::{Quantity, ReplicaValue};

/// Settings that configure the simulator and are not Kafka configs. [`settings_caption`] omits
/// them.
const SIMULATOR_SETTINGS: [&str; 14] = [
    "brokers",
    "client",
    "consumer.reads.from",
    "consumer.validate.position",
    "defaults",
    "fetch",
    "isr",
    "isr.tick.phase",
    "link.latency",
    "metadata.latency",
    "producer.metadata",
    "record.bytes",
    "replicas",
    "settle",
];

impl Course {
    /// All pages of a language: the index, each lesson and challenge in reading order, then the
    /// recaps.
    pub fn pages(&self, text: &Text) -> Vec<Page> {
        let entries: Vec<(&OutlineRow, Entry)> = self
            .outline
            .rows
            .iter()
            .filter_map(|row| Some((row, self.index_entry(row, text)?)))
            .collect();
        let listed: Vec<Entry> = entries.iter().map(|(_, entry)| entry.clone()).collect();

        let mut chapters: Vec<Chapter> = Vec::new();
        let mut pages = Vec::new();
        for (index, (row, entry)) in entries.iter().enumerate() {
            let chapter = self.chapter_title(row, text);
            match chapters.last_mut() {
                Some(last) if last.title == chapter => last.entries.push(entry.clone()),
                _ => chapters.push(Chapter {
                    title: chapter.clone(),
                    entries: vec![entry.clone()],
                }),
            }

            let next = next_page_link(entry, &listed[index + 1..], text);
            if let Some(lesson) = self.lesson(&entry.slug) {
                let prose = &lesson.prose[&text.locale()];
                let needed = entries
                    .iter()
                    .filter(|(other, _)| row.needs.contains(&other.number));
                let needed = needed.map(|(_, entry)| {
                    link_to(entry, say!(text, LessonBuildsOn, name = entry.title))
                });
                let next_in_chapter = entries
                    .get(index + 1)
                    .filter(|(following, _)| self.chapter_title(following, text) == chapter)
                    .map(|(_, entry)| {
                        link_to(entry, say!(text, LessonNextInChapter, name = entry.title))
                    })
                    .filter(|link| link.href != next.href);

                pages.push(Page::Lesson(content::Lesson {
                    entry: entry.clone(),
                    chapter,
                    steps: lesson
                        .steps
                        .iter()
                        .zip(&prose.sections)
                        .map(|(step, section)| step_content(lesson, step, section, text))
                        .collect(),
                    experiment: experiment_content(lesson, text),
                    next,
                    next_in_chapter,
                    is_introduction: lesson.is_introduction,
                    related: needed
                        .chain(lesson.recordings.iter().map(|it| it.link(text)))
                        .collect(),
                    terms: prose.terms.clone().into_iter().collect(),
                }));
            } else if let Some(challenge) = self.challenge(&entry.slug) {
                let content = challenge_content(challenge, entry, chapter, next, text);
                pages.push(Page::Challenge(content));
            }
        }

        let recaps = RecapScope::ALL
            .into_iter()
            .filter_map(|scope| recap::build(self, scope, &listed, text));
        pages.extend(recaps.map(Page::Recap));
        pages.insert(0, Page::Index(chapters));
        pages
    }

    pub fn lesson(&self, slug: &str) -> Option<&Lesson> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    pub fn challenge(&self, slug: &str) -> Option<&Challenge> {
        self.challenges
            .iter()
            .find(|challenge| challenge.slug == slug)
    }

    fn index_entry(&self, row: &OutlineRow, text: &Text) -> Option<Entry> {
        let slug = row.slug.get_ref();
        let (prose, steps) = match self.lesson(slug) {
            Some(lesson) => (&lesson.prose, &lesson.steps[..]),
            None => (&self.challenge(slug)?.prose, &[][..]),
        };
        let prose = &prose[&text.locale()];

        let mut questions = Vec::new();
        for (index, (step, section)) in steps.iter().zip(&prose.sections).enumerate() {
            if !step.optional
                && let (Some(key), Some(prompt)) = (&step.question, &section.prompt)
            {
                questions.push(QuestionSolution {
                    step: index + 1,
                    heading: section.heading.clone(),
                    prompt: prompt.clone(),
                    picks: key.solution(),
                    ordered: key.mode() == Mode::Order,
                });
            }
        }

        Some(Entry {
            slug: slug.clone(),
            title: prose.title.clone(),
            description: prose.description.clone(),
            topics: prose.topics.clone(),
            minutes: row.minutes,
            steps: steps.len(),
            core: row.core,
            questions,
            has_experiment: prose.experiment.is_some(),
        })
    }

    fn chapter_title(&self, row: &OutlineRow, text: &Text) -> String {
        let index = row.chapter(&self.outline.chapters);
        match self.outline.chapters.get(index) {
            Some(chapter) => say!(
                text,
                CourseChapter,
                n = index + 1,
                name = *chapter.title.get(text.locale()).get_ref()
            ),
            None => say!(text, NavLessons),
        }
    }
}

fn challenge_content(
    challenge: &Challenge,
    entry: &Entry,
    chapter: String,
    next: Link,
    text: &Text,
) -> content::Challenge {
    let sections = &challenge.prose[&text.locale()].sections;
    let labels = sections
        .iter()
        .flat_map(|section| section.annotations.iter())
        .map(|label| (label.name.clone(), label.text.clone()));

    content::Challenge {
        entry: entry.clone(),
        chapter,
        sections: sections
            .iter()
            .map(|section| (section.heading.clone(), section.body.clone()))
            .collect(),
        rules: challenge.rules.clone(),
        labels: labels.collect(),
        goals: challenge
            .goals
            .iter()
            .map(|label| label.get(text.locale()).get_ref().clone())
            .collect(),
        parts: challenge.parts,
        marks: challenge.marks.clone(),
        solution: challenge.solutions[0].to_query(),
        next,
    }
}

fn link_to(entry: &Entry, label: String) -> Link {
    Link {
        label,
        href: format!("../{}/", entry.slug),
    }
}

pub fn up_next_link(entry: &Entry, text: &Text) -> Link {
    link_to(entry, say!(text, LessonNextUp, name = entry.title))
}

/// A core lesson skips ahead to the next core lesson, or to the core recap if it is the last.
fn next_page_link(current: &Entry, later: &[Entry], text: &Text) -> Link {
    if current.core {
        match later.iter().find(|entry| entry.core) {
            Some(entry) => link_to(entry, say!(text, LessonNextCore, name = entry.title)),
            None => recap::link_to(RecapScope::Core, text),
        }
    } else {
        match later.first() {
            Some(entry) => up_next_link(entry, text),
            None => recap::link_to(RecapScope::Course, text),
        }
    }
}

fn step_content(lesson: &Lesson, step: &Step, section: &Section, text: &Text) -> content::Step {
    let result: &RunResult = &lesson.runs[&step.show[0]];
    let mut trace = trace_lines(lesson, step, &step.because, text);
    let annotations = &section.annotations;

    let runs = step.show.get(1).map(|other| [result, &*lesson.runs[other]]);
    let comparison = runs.map(|runs| {
        trace.extend(comparison::differences(runs, step.clip.record, text));
        let labels = comparison::run_labels(&lesson.titles, &step.show, runs, text);
        Side::BOTH.map(|side| {
            let label = annotations.get(AnnotationKind::Label, side.letter());
            label.unwrap_or_else(|| labels[side].clone())
        })
    });

    let prediction = step.question.as_ref().map(|key| Prediction {
        prompt: section.prompt.clone().unwrap_or_default(),
        question: narration::question(text, result, key, annotations),
        hw_choices: hw_choices(step, key, result),
        optional: step.optional,
        sentences_html: section.answer_sentences.clone(),
        feedback_html: section.feedback.clone(),
        trace: [
            // Move the step's trace lines into the solution, because they could reveal the answer.
            std::mem::take(&mut trace),
            trace_lines(lesson, step, &key.because, text),
        ]
        .concat(),
    });

    let plays = prediction.is_none() && step.clip.pause != step.clip.outcome;
    let (body, after) = match section.body.split_once("<hr />") {
        // The text below a horizontal rule appears after the playback.
        Some(halves) if plays && section.sentences.is_empty() => halves,
        _ => (section.body.as_str(), section.after_sentences.as_str()),
    };
    let default_action = match &step.press {
        Some(press) if plays || prediction.is_some() => Some(press.label(text)),
        None if plays => Some(say!(text, LessonWatch)),
        _ => None,
    };

    let setting = step.setting.as_ref();
    let lists_settings = step.clip.narrate && comparison.is_none() && setting.is_none();
    // A step with a setting opens with the clip of its initial value.
    let opening = setting.map_or(step, |setting| &setting.values[setting.initial].step);

    content::Step {
        heading: section.heading.clone(),
        body_html: body.to_owned(),
        sentences_html: section.sentences.clone(),
        after_html: after.to_owned(),
        action: annotations
            .get(AnnotationKind::Label, annotation::BUTTON)
            .or(default_action),
        clip: localized_clip(lesson, opening, text),
        settings: if lists_settings {
            settings_caption(result, text)
        } else {
            None
        },
        comparison,
        results: runs.and_then(|runs| results::lines(annotations, runs, &step.clip, text)),
        trace,
        prediction,
        setting: setting.map(|setting| setting_content(lesson, setting, annotations, text)),
    }
}

fn experiment_content(lesson: &Lesson, text: &Text) -> Option<content::Experiment> {
    let prose = lesson.prose[&text.locale()].experiment.as_ref()?;
    let mut setup = lesson.experiment.clone()?;
    for script in [&mut setup.script, &mut setup.solved_script] {
        *script = lesson.titled(script, text.locale());
    }

    Some(content::Experiment {
        heading: say!(text, ExperimentTitle, name = prose.heading),
        task_html: prose.task.clone(),
        goals: lesson
            .experiment_goals
            .iter()
            .map(|label| label.get(text.locale()).get_ref().clone())
            .collect(),
        result_html: prose.result.clone()?,
        setup,
    })
}

fn localized_clip(lesson: &Lesson, step: &Step, text: &Text) -> LessonClip {
    let lines = step.decisions.iter().filter_map(|decision| {
        let result = &lesson.runs[&step.show[decision.place.side]];
        decision.line(&result.run, text)
    });

    LessonClip {
        scripts: lesson.titled_scripts(step, text.locale()),
        decisions: Decisions(lines.collect()),
        ..step.clip.clone()
    }
}

fn setting_content(
    lesson: &Lesson,
    setting: &Setting,
    annotations: &Annotations,
    text: &Text,
) -> content::Setting {
    let label = |name: &str| {
        let markdown = annotations.get(AnnotationKind::Label, name)?;
        Some(markdown.replace('`', ""))
    };
    let values = setting.values.iter().map(|value| content::SettingValue {
        label: label(value.run_name()).unwrap_or_else(|| value_label(text, &value.value)),
        result: annotations
            .get(AnnotationKind::Result, value.run_name())
            .unwrap_or_default(),
        clip: localized_clip(lesson, &value.step, text),
    });

    content::Setting {
        label: label(annotation::SETTING)
            .or_else(|| Toggle::from_name(&setting.name).map(|toggle| toggle.label(text)))
            .unwrap_or_else(|| setting.name.clone()),
        values: values.collect(),
        initial: setting.initial,
    }
}

/// Describes `events`, each given with its run's name. A comparison adds the run's letter.
fn trace_lines(
    lesson: &Lesson,
    step: &Step,
    events: &[(String, EventId)],
    text: &Text,
) -> Vec<TraceLine> {
    let lines = events.iter().map(|(run, id)| {
        let line = narration::event(text, &lesson.runs[run], *id);
        match Side::enumerate(&step.show).find(|(_, shown)| *shown == run) {
            Some((side, _)) if step.show.len() == 2 => TraceLine {
                label: format!("{} · {}", side.letter(), line.label),
                ..line
            },
            _ => line,
        }
    });
    lines.collect()
}

fn settings_caption(result: &RunResult, text: &Text) -> Option<String> {
    let settings = names::entries(&result.run.scenario.settings);
    let relevant = settings
        .iter()
        .filter(|(name, _)| !SIMULATOR_SETTINGS.contains(name) && !name.starts_with("rule."));
    let list: Vec<String> = relevant
        .map(|(name, value)| comparison::format_setting_as_markdown(text, name, value))
        .collect();
    (!list.is_empty()).then(|| say!(text, LessonSettings, list = list.join(", ")))
}

/// The offsets to which the reader can drag the leader's HW marker. Empty for any other question.
fn hw_choices(step: &Step, key: &AnswerKey, result: &RunResult) -> Vec<u64> {
    let leader = result
        .run
        .at(step.clip.pause)
        .cluster()
        .controller
        .partition
        .leader;
    let draggable = !step.clip.has_spoilers()
        && matches!((&key.kind, leader), (QuestionKind::Offset(query), Some(id))
            if *query.quantity() == Quantity::Replica(ReplicaValue::Hw, id));
    if !draggable {
        return Vec::new();
    }

    let offsets = key.choices.iter().filter_map(|choice| match choice.pick {
        ChoiceValue::Offset(offset) => Some(offset),
        _ => None,
    });
    offsets.collect()
}
