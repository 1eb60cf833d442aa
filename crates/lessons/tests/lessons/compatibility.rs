//! Published URLs, step numbers and saved progress keep their meaning.

use std::assert_matches;

use highwater_i18n::Text;
use highwater_lab::question::Response;
use highwater_lessons::address::Address;
use highwater_lessons::progress::{Progress, STORAGE_KEY};

use super::{COURSE, chapters, lesson};

const FETCH: &str = "the-fetch-is-the-ack";
const HW: &str = "hw-is-the-lowest-leo";

fn resume(progress: &Progress) -> (String, usize) {
    let entries: Vec<_> = chapters()
        .iter()
        .flat_map(|chapter| chapter.entries.clone())
        .collect();
    progress
        .resume(&entries)
        .map(|(entry, step)| (entry.slug.clone(), step))
        .unwrap()
}

/// Saved answers are indices of choices, so each index must keep its value. Offset choices are
/// computed from the run, and an edited script can move them.
#[test]
fn released_steps_and_choices_have_not_moved() {
    let released = include_str!("released/questions.txt");
    let entries: Vec<_> = released.split("\n\n").skip(1).collect();
    assert_eq!(entries.len(), 32);
    for entry in entries {
        let slug = entry.split(':').next().unwrap();
        assert_eq!(steps_and_choices(slug), entry.trim_end());
    }
}

/// Writes a lesson's entry of `released/questions.txt`.
fn steps_and_choices(slug: &str) -> String {
    let source = COURSE.lessons.iter().find(|lesson| lesson.slug == slug);
    let steps = &lesson(slug).steps;
    let mut lines = vec![format!("{slug}: {} steps", steps.len())];
    for (index, step) in steps.iter().enumerate() {
        if let Some(prediction) = &step.prediction {
            let choices = source.unwrap().choice_names(index).join(" | ");
            let solution = &prediction.question.solution;
            lines.push(format!("  {}: {choices} => {solution:?}", index + 1));
        }
    }
    lines.join("\n")
}

#[test]
fn released_progress_opens_whole() {
    check_released_progress(include_str!("released/storage.json"));
    let later = check_released_progress(include_str!("released/storage-c0ceb99.json"));
    assert!(later.is_done("lose-a-record"));
}

#[test]
fn progress_of_ddd2747_opens_whole() {
    const TRUNCATING: &str = "truncating-to-the-hw";
    let storage = include_str!("released/storage-ddd2747.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert!(progress.is_done(HW) && !progress.is_done(TRUNCATING));
    assert_eq!(resume(&progress), (TRUNCATING.to_owned(), 2));
    assert_answers(
        &progress,
        [
            (HW, 1, "HW 4", true),
            (HW, 2, "HW 6", false),
            (TRUNCATING, 1, "LEO 1", true),
            (TRUNCATING, 2, "ost", true),
        ],
    );
    // That release saved no scores.
    let scores = [HW, TRUNCATING].map(|slug| progress.score(&lesson(slug).entry));
    assert_eq!(scores, [1, 2]);
}

#[test]
fn progress_of_bd2b9009_opens_whole() {
    const DEAD_MACHINE: &str = "dead-machine";
    let storage = include_str!("released/storage-bd2b9009.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert!(progress.is_done(DEAD_MACHINE));
    assert_eq!(progress.seen(DEAD_MACHINE), [1, 2, 3, 4, 5]);
    for (number, step) in (1..=3).zip(&lesson(DEAD_MACHINE).steps) {
        let question = &step.prediction.as_ref().unwrap().question;
        let response = progress.response(DEAD_MACHINE, number, question);
        assert_matches!(response, Some(Response::Picked(picks)) if picks == [0]);
    }
}

#[test]
fn progress_of_5091a75d_opens_whole() {
    const LESSON: &str = "last-stable-offset";
    let storage = include_str!("released/storage-5091a75d.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(progress.seen(LESSON), [1]);
    let question = &lesson(LESSON).steps[0]
        .prediction
        .as_ref()
        .unwrap()
        .question;
    let response = progress.response(LESSON, 1, question);
    assert_matches!(response, Some(Response::Picked(picks)) if question.is_correct(&picks));
}

#[test]
fn progress_of_2f23872f_opens_whole() {
    let storage = include_str!("released/storage-2f23872f.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "leader-epochs");
    let picked = |slug| {
        let question = &lesson(slug).steps[2].prediction.as_ref().unwrap().question;
        let Some(Response::Picked(picks)) = progress.response(slug, 3, question) else {
            panic!("{slug} has no saved answer")
        };
        assert!(!question.is_correct(&picks), "{slug}");
        (question, picks)
    };
    let (question, picks) = picked("leader-epochs");
    assert_eq!(question.choices[picks[0]].label, "LEO 1");
    let (_, picks) = picked("the-first-fetch");
    assert_eq!(picks, [0, 1, 2]);
}

#[test]
fn progress_of_653ca528_opens_whole() {
    let storage = include_str!("released/storage-653ca528.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "leader-epochs");
    let answers = [
        ("unknown-outcome", 1, "m2", true),
        ("leader-epochs", 3, "LEO 1", false),
    ];
    assert_answers(&progress, answers);
}

#[test]
fn progress_of_13d9045a_opens_whole() {
    let storage = include_str!("released/storage-13d9045a.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "unknown-outcome");
    assert_answers(&progress, [("unknown-outcome", 1, "m2", true)]);
}

#[test]
fn progress_of_c8d69f6c_opens_whole() {
    let storage = include_str!("released/storage-c8d69f6c.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "first-ten-minutes");
    assert_answers(&progress, [("first-ten-minutes", 5, "HW 2", true)]);
}

#[test]
fn progress_of_a9b5a6ae_opens_whole() {
    let storage = include_str!("released/storage-a9b5a6ae.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "first-ten-minutes");
    assert_answers(&progress, [("first-ten-minutes", 6, "1", true)]);
}

#[test]
fn progress_of_57cec148_opens_whole() {
    let storage = include_str!("released/storage-57cec148.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "unclean-election");
    assert_answers(&progress, [("unclean-election", 1, "lost", true)]);
}

#[test]
fn progress_of_7b64aeda_opens_whole() {
    let storage = include_str!("released/storage-7b64aeda.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert!(progress.is_done(HW));
    assert_answers(&progress, [(HW, 1, "HW 4", true), (HW, 2, "HW 6", false)]);
}

#[test]
fn progress_of_56e80974_opens_whole() {
    let storage = include_str!("released/storage-56e80974.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_answers(&progress, [("in-sync-by-time", 1, "1", true)]);
}

#[test]
fn progress_of_425c4bb1_opens_whole() {
    let storage = include_str!("released/storage-425c4bb1.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_answers(&progress, [("losing-a-zone", 1, "success", true)]);
}

#[test]
fn progress_of_aa7fb9c6_opens_whole() {
    let storage = include_str!("released/storage-aa7fb9c6.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, HW);
    let answers = [
        ("unclean-election", 1, "lost", true),
        (HW, 1, "HW 4", true),
        (HW, 2, "HW 4", false),
    ];
    assert_answers(&progress, answers);
}

#[test]
fn progress_of_8bf89ef6_opens_whole() {
    let storage = include_str!("released/storage-8bf89ef6.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert!(progress.is_experiment_done("first-ten-minutes"));
    assert_eq!(resume(&progress).0, HW);
    assert_answers(&progress, [(HW, 1, "HW 4", true), (HW, 2, "HW 4", false)]);
}

#[test]
fn progress_of_688f0d7f_opens_whole() {
    let storage = include_str!("released/storage-688f0d7f.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert_eq!(resume(&progress).0, "first-ten-minutes");
    assert_answers(&progress, [(HW, 1, "HW 4", true), (HW, 2, "HW 6", false)]);
}

#[test]
fn the_lesson_link_of_57cec148_leads_to_its_experiment() {
    let lesson = lesson("unclean-election");
    let address = Address::read("?step=6", "", &lesson.steps, &Text::english());
    assert_eq!((address.step, address.error), (lesson.steps.len(), None));

    let solved = lesson.experiment.as_ref().unwrap().setup.solved_session();
    assert_eq!(solved.result().answer().data.lost_records().len(), 17);
}

#[test]
fn released_lesson_links_show_one_step() {
    for (slug, search, step) in [
        ("leader-epochs", "?only=step-3", 3),
        ("unknown-outcome", "?only=question-1&embed", 1),
        ("min-isr-is-a-threshold", "?only=step-1&embed", 1),
    ] {
        let address = Address::read(search, "", &lesson(slug).steps, &Text::english());
        assert_eq!(
            (address.step, address.only, address.error),
            (step, true, None)
        );
    }
}

/// The first two releases saved their storage after the same answers.
fn check_released_progress(storage: &str) -> Progress {
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let mut progress = Progress::read(storage[STORAGE_KEY].as_str().unwrap());
    assert!(progress.is_done(FETCH) && !progress.is_done(HW));
    assert_eq!(resume(&progress), (HW.to_owned(), 2));
    progress.visit(&lesson("interview").entry, 3);
    assert_eq!(resume(&progress), ("interview".to_owned(), 3));
    let answers = [
        (FETCH, 2, "HW", false),
        (FETCH, 3, "HW 1", true),
        (HW, 1, "HW 4", true),
        (HW, 2, "HW 4", false),
    ];
    assert_answers(&progress, answers);
    progress
}

/// Each answer is a lesson, a step, a part of the picked choice's label, and whether that choice is
/// correct.
fn assert_answers<const N: usize>(progress: &Progress, answers: [(&str, usize, &str, bool); N]) {
    for (slug, step, label, correct) in answers {
        let question = &lesson(slug).steps[step - 1]
            .prediction
            .as_ref()
            .unwrap()
            .question;
        let Some(Response::Picked(picks)) = progress.response(slug, step, question) else {
            panic!("{slug} {step}")
        };
        assert!(question.choices[picks[0]].label.contains(label));
        assert_eq!(question.is_correct(&picks), correct);
    }
}

#[test]
fn damaged_progress_is_ignored_and_can_be_overwritten() {
    let question = &lesson(HW).steps[0].prediction.as_ref().unwrap().question;
    let mut entry = lesson(HW).entry.clone();
    entry.slug = "x".to_owned();
    for json in [
        "",
        "[1]",
        "7",
        r#"{"x":3}"#,
        r#"{"x":{"seen":"a","picks":[]}}"#,
        r#"{"x":{"picks":{"1":["99"]}}}"#,
    ] {
        let mut progress = Progress::read(json);
        assert_eq!(progress.response("x", 1, question), None);
        progress.visit(&entry, 1);
        progress.respond("x", 1, Some(&Response::Picked(vec![0])));
        assert_eq!(
            Progress::read(&progress.to_json()).response("x", 1, question),
            Some(Response::Picked(vec![0]))
        );
    }
}

#[test]
fn urls_select_a_step_even_after_a_blog_mangled_them() {
    for (search, hash, expected) in [
        ("", "", (1, false, false)),
        ("?step=2", "#step-4", (4, false, false)),
        ("?embed&amp;STEP=3).", "", (3, false, false)),
        ("", "#step-3).", (3, false, false)),
        ("", "#step-3%E3%80%82", (3, false, false)),
        ("?step%253D3", "", (3, false, false)),
        ("?only=question-3", "", (3, true, false)),
        ("?only=step-1", "", (1, true, false)),
        ("?only=question-1", "", (1, false, true)),
        ("?step=0", "", (1, false, true)),
        ("?step=6", "", (1, false, true)),
    ] {
        let address = Address::read(search, hash, &lesson(FETCH).steps, &Text::english());
        assert_eq!(
            (address.step, address.only, address.error.is_some()),
            expected,
            "{search}"
        );
    }
}
