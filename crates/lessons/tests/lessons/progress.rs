//! When a lesson is done, and where the course continues.

use std::fs;

use highwater_i18n::Text;
use highwater_lab::question::Response;
use highwater_lessons::content::Entry;
use highwater_lessons::progress::{Grade, Progress, STORAGE_KEY};
use serde_json::Value;

use super::{chapters, lesson, root};

const FIRST: &str = "first-ten-minutes";

fn entries() -> Vec<Entry> {
    let chapters = chapters().iter();
    chapters.flat_map(|it| it.entries.clone()).collect()
}

fn resume(progress: &Progress) -> (String, usize) {
    let entries = entries();
    let (entry, step) = progress.resume(&entries).unwrap();
    (entry.slug.clone(), step)
}

#[test]
fn a_lesson_is_done_once_every_step_was_opened_in_any_order() {
    let entry = &lesson(FIRST).entry;
    let mut progress = Progress::default();
    progress.visit(entry, 1);
    progress.visit(entry, entry.steps);
    assert_eq!(resume(&progress), (FIRST.to_owned(), 2));
    progress.visit(entry, 3);
    assert_eq!(resume(&progress), (FIRST.to_owned(), 3));

    for step in (2..entry.steps).rev() {
        assert!(!progress.is_done(FIRST), "{step}");
        progress.visit(entry, step);
    }
    assert!(progress.is_done(FIRST));
}

#[test]
fn a_lesson_whose_steps_were_only_opened_says_what_is_left() {
    let entry = &lesson(FIRST).entry;
    let left = |progress: &Progress| progress.left_to_try(entry, &Text::english());
    let mut progress = Progress::default();
    (1..=entry.steps).for_each(|step| progress.visit(entry, step));
    assert_eq!(
        left(&progress).unwrap(),
        "Left to try: 4 questions and the experiment"
    );
    assert_eq!(progress.place(entry), Some(entry.questions[0].step));

    let (last, earlier) = entry.questions.split_last().unwrap();
    for solution in earlier {
        progress.respond(FIRST, solution.step, Some(&Response::Picked(vec![0])));
    }
    progress.respond(FIRST, last.step, Some(&Response::Revealed));
    assert_eq!(
        left(&progress).unwrap(),
        "Left to try: 1 question and the experiment"
    );
    assert_eq!(progress.place(entry), Some(last.step));

    progress.respond(FIRST, last.step, Some(&Response::Picked(vec![0])));
    assert_eq!(progress.place(entry), Some(entry.steps));
    progress.finish_experiment(FIRST);
    assert_eq!((left(&progress), progress.place(entry)), (None, None));
}

#[test]
fn a_look_at_another_lesson_does_not_leave_the_core_path() {
    let entries = entries();
    let core: Vec<_> = entries.iter().filter(|entry| entry.core).collect();
    for linked in entries.iter().filter(|entry| !entry.is_challenge()) {
        let mut progress = Progress::default();
        progress.visit(linked, 1);
        assert_eq!(resume(&progress).0, linked.slug);

        for pair in core.windows(2) {
            (1..=pair[0].steps).for_each(|step| progress.visit(pair[0], step));
            assert_eq!(resume(&progress).0, pair[1].slug, "{}", linked.slug);
        }
    }
}

#[test]
fn a_started_lesson_keeps_its_place_when_a_link_opens_it_without_a_step() {
    let entry = &lesson(FIRST).entry;
    let mut progress = Progress::default();
    assert_eq!(progress.place(entry), None);
    progress.open(entry);
    assert_eq!(progress.place(entry), Some(1));

    (2..=4).for_each(|step| progress.visit(entry, step));
    progress.open(&lesson("unclean-election").entry);
    progress.open(entry);
    assert_eq!(progress.place(entry), Some(4));
    assert_eq!(resume(&progress), (FIRST.to_owned(), 4));
}

#[test]
fn a_finished_experiment_adds_one_field_to_the_progress_of_every_release() {
    let folder = root().join("crates/lessons/tests/lessons/released");
    let mut releases = 0;
    for file in fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
        if file.extension().is_none_or(|it| it != "json") {
            continue;
        }
        let storage: Value = serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
        let Some(saved) = storage[STORAGE_KEY].as_str() else {
            continue;
        };
        let mut expected: Value = serde_json::from_str(saved).unwrap();
        let mut progress = Progress::read(saved);
        assert_eq!(progress.to_json(), expected.to_string(), "{file:?}");

        for entry in entries() {
            let is_saved = expected[&entry.slug]["experiment"] == true;
            assert_eq!(
                progress.is_experiment_done(&entry.slug),
                is_saved,
                "{file:?}"
            );
            progress.finish_experiment(&entry.slug);
            let place = progress.place(&entry);
            expected[&entry.slug]["experiment"] = true.into();

            let reopened = Progress::read(&progress.to_json());
            assert!(reopened.is_experiment_done(&entry.slug), "{file:?}");
            assert_eq!(reopened.place(&entry), place, "{file:?}");
        }
        assert_eq!(progress.to_json(), expected.to_string(), "{file:?}");
        releases += 1;
    }
    assert!(releases >= 10, "{releases}");
}

#[test]
fn showing_the_solution_keeps_an_answer_from_another_tab() {
    let solution = &lesson(FIRST).entry.questions[0];
    let mut progress = Progress::default();
    for response in [Response::Picked(solution.picks.clone()), Response::Revealed] {
        progress.respond(FIRST, solution.step, Some(&response));
        assert_eq!(progress.grade(FIRST, solution), Grade::Right);
    }
}
