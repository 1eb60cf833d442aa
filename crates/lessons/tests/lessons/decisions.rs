//! The decision lines and settings of the course, and the mistakes that an author can make in them.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_core::sim::Instant;
use highwater_i18n::Text;
use highwater_lab::session::Command;
use highwater_lessons::authoring::Course;
use highwater_lessons::clip::LessonClip;
use highwater_lessons::content::Lesson;
use highwater_lessons::decision::{DecisionLine, Emphasis};

use super::broken::{LESSON, assert_mistakes_are_reported, repository_with_lesson};
use super::{PAGES, lessons, root};

/// Each picture of a lesson, with its name. A step with a setting has one for each value.
fn clips(lesson: &Lesson) -> Vec<(String, &LessonClip)> {
    let mut clips = Vec::new();
    for (number, step) in (1..).zip(&lesson.steps) {
        let Some(setting) = &step.setting else {
            clips.push((format!("step {number}"), &step.clip));
            continue;
        };
        for value in &setting.values {
            clips.push((
                format!("step {number}, {} {}", setting.label, value.label),
                &value.clip,
            ));
        }
    }
    clips
}

fn listing(lesson: &Lesson) -> Result<String, std::fmt::Error> {
    let mut out = String::new();
    for (name, clip) in clips(lesson) {
        for DecisionLine { spans, place } in &clip.decisions.0 {
            out += &name;
            match place.sentence {
                Some(index) => write!(out, ", sentence {}", index + 1)?,
                None if place.is_answer => out += ", answer",
                None => {}
            }
            if clip.scripts.len() > 1 {
                write!(out, ", run {}", place.side.letter())?;
            }
            match place.broker {
                Some(id) => write!(out, ", broker {id} | ")?,
                None => out += ", controller | ",
            }

            for (emphasis, words) in spans {
                match emphasis {
                    Emphasis::Deciding => write!(out, "[{words}]")?,
                    Emphasis::Plain | Emphasis::Result => out += words,
                }
            }
            out.push('\n');
        }
    }
    Ok(out.replace('\u{a0}', " "))
}

/// No lesson file has the wording of its lines, so `decisions/SLUG.txt` lists them for review.
#[test]
fn the_lines_of_each_lesson_match_its_snapshot() {
    for lesson in lessons(&PAGES) {
        let file = format!(
            "crates/lessons/tests/lessons/decisions/{}.txt",
            lesson.entry.slug
        );
        // expect-test would resolve a relative path against this source file.
        let path = std::path::absolute(root().join(file)).unwrap();
        let actual = listing(lesson).unwrap();

        // A lesson without decision lines needs no file.
        if !actual.is_empty() || path.exists() {
            expect_file![path].assert_eq(&actual);
        }
    }
}

#[test]
fn a_line_is_shown_at_its_moment_but_not_before_its_event_or_its_answer() {
    let mut count = 0;
    for (name, clip) in lessons(&PAGES).flat_map(clips) {
        if clip.decisions.0.is_empty() {
            continue;
        }

        let mut session = clip.session(true);
        for line in &clip.decisions.0 {
            let place = line.place;
            let is_shown = |playhead, is_asking| {
                clip.decisions
                    .shown(place.side, place.sentence, playhead, is_asking)
                    == Some(line)
            };
            session.apply(Command::Seek(place.moment));

            let context = format!("{name}: {line:?}");
            assert!(is_shown(session.playhead(), !place.is_answer), "{context}");
            assert_eq!(
                is_shown(session.playhead(), true),
                !place.is_answer,
                "{context}"
            );
            assert!(!is_shown(Instant::default(), false), "{context}");
            count += 1;
        }
    }
    assert!(count > 30, "{count}");
}

const SPEC: &str = r#"introduction = true
runs = { A = "scenario.hw", B = "scenario.hw acks=1", C = "scenario.hw acks=0 link.latency=9ms" }
[[step]]
until = "m2.sent"
walkthrough = [{ at = "m1.answered", subject = "1", decision = "hw 1" }]
[step.ask]
fate = "m2"
decision = "hw 2"
[[step]]
show = "A B"
walkthrough = [{ at = "m1.appended", subject = "1", decision = ["A: waiting m1", "B: completed m1"] }]
[[step]]
until = "m2.answered"
decision = "completed m2"
lanes = { show = "acks", from = "m2.sent" }
[step.setting]
name = "acks"
values = [{ run = "B" }, { run = "A", decision = "hw 1 #1" }]
"#;
const PROSE: &str = "# Title\n> About.\n## First\n@then One.\n### Question?\n## Second\n@then Two.\n\
    ## Last\n> Takeaway.\n@result A: Slow\n@result B: Fast\n@label B: Leader only\n";

const MISTAKES: &str = r#"
lesson.toml | "hw 1" | "m1.sent" | lesson.toml:5: found `A: m1.sent`, expected an event that has a decision line
lesson.toml | "hw 1" | "m2.committed" | lesson.toml:5: found `A: m2.committed`, expected an event no later than its moment, at 16ms; this one follows at 612ms
lesson.toml | "hw 1" | "refused m1" | lesson.toml:5: found `A: refused m1`, expected an event that happens
lesson.toml | "hw 1" | 1 | lesson.toml:5: expected an event, or a list
lesson.toml | until = | parts = "producer hw"\nuntil = | lesson.toml:9: found `A: hw 2`, expected a decision of a node that is drawn: add `followers`
lesson.toml | fate = | hide = "hw"\nfate = | lesson.toml:5: found `A: hw 1`, expected a decision that shows no value that the question hides
lesson.toml | "B: completed | "C: completed | lesson.toml:11: found `C`, expected a run of this step: A, B
lesson.toml | "B: completed | "completed | lesson.toml:11: found `completed m1`, expected at most one decision for each run
lesson.toml | "A: waiting | "waiting | lesson.toml:11: found `B: waiting m1`, expected an event that happens
lesson.toml | show = "A B" | decision = "hw 1"\nshow = "A B" | lesson.toml:10: `walkthrough` tells this outcome
lesson.toml | lanes = | views = ["timelines"] # | lesson.toml:14: `decision` needs "cluster"
lesson.toml | show = "A B" | setting = { name = "acks", values = [] }\nshow = "A B" | lesson.toml:10: only the last step
lesson.toml | lanes = | from = "start" # | lesson.toml:17: a `setting` needs a still picture
lesson.toml | lanes = | show = "A B" # | lesson.toml:17: a `setting` needs one run
lesson.toml | lanes = | show = "C" # | lesson.toml:17: the step shows run C, which must be one of the `values`
lesson.toml | name = "acks" | name = "speed" | lesson.toml:17: found `speed`, expected the name of a setting
lesson.toml | { run = "B" }, |  | lesson.toml:17: found `1`, expected two to five values
lesson.toml | run = "B" | run = "D" | lesson.toml:18: found `D`, expected one of the runs
lesson.toml | run = "B" | run = "A" | lesson.toml:18: found `A`, expected a run with another value: acks=all
lesson.toml | run = "B" | run = "C", until = "end" | lesson.toml:18: found `C`, expected a run that differs from A only in `acks`
lesson.toml | run = "B" | run = "B", until = "m2.sent" | lesson.toml:14: found `B: completed m2`, expected an event no later
ko.md | @result B: Fast |  | ko.md:8: `@result B` is missing
zh.md | Fast | Slow | zh.md:8: every `@result` is the same
en.md | @label B | @label C | en.md:12: found `@label C`, expected something to label: `B`, `A`, `setting`
"#;

#[test]
fn each_mistake_in_a_decision_or_a_setting_is_reported_with_its_file_and_line() {
    let repository = repository_with_lesson("decision-mistakes", SPEC, PROSE);
    assert_mistakes_are_reported(&repository, MISTAKES);
}

#[test]
fn each_value_of_a_setting_has_its_own_moment_and_line_on_one_axis() {
    let repository = repository_with_lesson("setting", SPEC, PROSE);
    let pages = Course::load(&repository, Some(LESSON))
        .unwrap()
        .pages(&Text::english());
    let step = &lessons(&pages).next().unwrap().steps[2];
    let setting = step.setting.as_ref().unwrap();

    let described: Vec<_> = setting
        .values
        .iter()
        .map(|value| {
            let at = value.clip.session(true).playhead().at;
            let axis = value.clip.lanes.as_ref().unwrap().lanes.range;
            let line = value.clip.decisions.0[0].text().replace('\u{a0}', " ");
            format!(
                "{}, {}, {at} of {axis:?}: {line}",
                value.label, value.result
            )
        })
        .collect();
    assert_eq!(
        described,
        [
            "Leader only, Fast, 608 of (600, 616): acks=1 → acknowledge m2 now",
            "all, Slow, 616 of (600, 616): Lowest known LEO: own 1, broker 2 at 0, broker 3 at 0 → HW stays 0",
        ]
    );
    assert_eq!(setting.initial, 1);
    assert_eq!(step.clip.decisions.0, setting.values[1].clip.decisions.0);
}
