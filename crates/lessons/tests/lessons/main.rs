//! Checks the course in `lessons/` against the simulator.
#![allow(clippy::unwrap_used)]

mod broken;
mod challenges;
mod comparisons;
mod compatibility;
mod ending;
mod lanes;
mod pacing;
mod questions;
mod search;

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use highwater_core::clients::Client;
use highwater_i18n::Text;
use highwater_i18n::warnings::{WarningSeverity, warnings};
use highwater_lessons::authoring::Course;
use highwater_lessons::content::{Chapter, Lesson, Page};

static COURSE: LazyLock<Course> =
    LazyLock::new(|| Course::load(&root(), None).unwrap_or_else(|errors| panic!("\n{errors}")));
static PAGES: LazyLock<Vec<Page>> = LazyLock::new(|| COURSE.pages(&Text::english()));

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn lessons(pages: &[Page]) -> impl Iterator<Item = &Lesson> {
    pages.iter().filter_map(|page| match page {
        Page::Lesson(lesson) => Some(lesson),
        _ => None,
    })
}

fn lesson(slug: &str) -> &'static Lesson {
    lessons(&PAGES)
        .find(|lesson| lesson.entry.slug == slug)
        .unwrap()
}

fn chapters() -> &'static [Chapter] {
    let Page::Index(chapters) = &PAGES[0] else {
        panic!("the index comes first")
    };
    chapters
}

#[test]
fn every_wrong_choice_has_feedback_in_every_language() {
    for text in highwater_i18n::every_language() {
        let pages = COURSE.pages(&text);
        for prediction in lessons(&pages)
            .flat_map(|lesson| &lesson.steps)
            .flat_map(|step| &step.prediction)
        {
            let question = &prediction.question;
            for (index, choice) in question.choices.iter().enumerate() {
                assert!(
                    question.solution.contains(&index) || !choice.reason.is_empty(),
                    "{}",
                    prediction.prompt
                );
                let unfilled = choice
                    .reason
                    .split('{')
                    .skip(1)
                    .any(|rest| rest.starts_with(char::is_alphabetic));
                assert!(!unfilled, "{}", choice.reason);
            }
        }
    }
}

#[test]
fn the_core_path_takes_about_half_an_hour() {
    let core: Vec<_> = chapters()
        .iter()
        .flat_map(|chapter| &chapter.entries)
        .filter(|entry| entry.core)
        .collect();
    assert_eq!(core[0].slug, "first-ten-minutes");
    assert!((25..=35).contains(&core.iter().map(|entry| entry.minutes).sum::<usize>()));
    for pair in core.windows(2) {
        assert_eq!(
            lesson(&pair[0].slug).next.href,
            format!("../{}/", pair[1].slug)
        );
    }
}

#[test]
fn the_opening_lesson_introduces_one_term_at_a_time() {
    let steps = &lesson("first-ten-minutes").steps;
    let first_uses = ["offset", "follower", "fetch", "leo", "hw", "isr", "acks"].map(|id| {
        steps
            .iter()
            .position(|step| step.body_html.contains(&format!("data-term=\"{id}\"")))
            .unwrap()
    });
    assert_eq!(first_uses, [0, 1, 2, 3, 4, 5, 6]);
}

#[test]
fn durations_sets_and_names_cannot_break_across_lines() {
    for (slug, number, expected) in [
        ("unclean-election", 4, "7.7\u{a0}s"),
        ("hw-is-the-lowest-leo", 3, "{1,\u{a0}3}"),
        ("unclean-election", 4, r#""name">kafka-leader-election.sh<"#),
        ("what-an-operator-sees", 3, "<code>[Partition"),
    ] {
        let html = &lesson(slug).steps[number - 1].body_html;
        assert!(html.contains(expected), "{html}");
    }
}

#[test]
fn a_run_opens_in_the_lab_with_a_translated_title_and_no_warning() {
    let text = &highwater_i18n::every_language()[1];
    for lesson in lessons(&COURSE.pages(text)) {
        for step in &lesson.steps {
            let session = step.clip.sandbox();
            assert_eq!(
                session.scenario().title,
                lesson.entry.title.replace('`', "")
            );
            let mut caveats = warnings(text, &session.result().run);
            caveats.retain(|caveat| caveat.severity == WarningSeverity::Warning);
            assert_eq!(caveats, [], "{}", lesson.entry.slug);
        }
    }
}

#[test]
fn the_table_of_clients_names_the_releases_that_the_model_uses() {
    let table = &lesson("client-defaults").steps[4].body_html;
    for client in Client::ALL {
        assert!(table.contains(client.name()), "{}", client.name());
    }
}

#[test]
fn feedback_fits_the_whole_picture_and_uses_no_term_of_a_later_step() {
    let choice = |slug, number: usize, index: usize| {
        let prediction = lesson(slug).steps[number - 1].prediction.as_ref().unwrap();
        prediction.question.choices[index].clone()
    };
    // Broker 1 is down, with a longer log.
    let beyond = choice("unclean-election", 2, 3).reason;
    assert!(
        beyond.ends_with("the leader, broker 2, ends at LEO 1."),
        "{beyond}"
    );
    let unfetched = choice("first-ten-minutes", 5, 3).reason;
    assert!(
        unfetched.ends_with("broker 3 has not fetched it yet."),
        "{unfetched}"
    );
    let outside = choice("unclean-election", 3, 1).reason;
    assert!(outside.ends_with("the ISR was {1}."), "{outside}");
    assert_eq!(
        choice("the-fetch-is-the-ack", 2, 2).label,
        "Leader 1 learns that follower 2 is at LEO 1."
    );
}
