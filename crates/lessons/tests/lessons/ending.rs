//! Scores, recaps and the settings card.

use highwater_i18n::Text;
use highwater_lab::question::Response;
use highwater_lessons::address::{Address, ReturnPage, query_for_step};
use highwater_lessons::content::{Challenge, Lesson, Page, Recap, RecapScope};
use highwater_lessons::progress::{Grade, Progress};

use super::{PAGES, chapters, lesson, lessons};

fn recap(scope: RecapScope) -> &'static Recap {
    let found = PAGES.iter().find_map(|page| match page {
        Page::Recap(recap) if recap.scope == scope => Some(recap),
        _ => None,
    });
    found.unwrap()
}

#[test]
fn the_score_agrees_with_the_grade_that_the_question_showed() {
    for lesson in lessons(&PAGES) {
        assert_eq!(
            lesson.entry.questions.len(),
            lesson
                .steps
                .iter()
                .flat_map(|step| &step.prediction)
                .filter(|prediction| !prediction.optional)
                .count()
        );
        for solution in &lesson.entry.questions {
            let question = &lesson.steps[solution.step - 1]
                .prediction
                .as_ref()
                .unwrap()
                .question;
            let reversed = question.solution.iter().rev().copied().collect();
            let singles = (0..question.choices.len()).map(|pick| vec![pick]);
            for picks in singles.chain([question.solution.clone(), reversed]) {
                let mut progress = Progress::default();
                progress.respond("x", solution.step, Some(&Response::Picked(picks.clone())));
                let right = progress.grade("x", solution) == Grade::Right;
                assert_eq!(right, question.is_correct(&picks), "{}", solution.prompt);
            }
        }
    }
}

#[test]
fn wrong_revealed_and_skipped_questions_are_offered_again() {
    let entry = &lesson("interview").entry;
    let (mut progress, slug) = (Progress::default(), &entry.slug);
    let due = |progress: &Progress| -> Vec<usize> {
        progress
            .questions_to_retry(entry)
            .iter()
            .map(|solution| solution.step)
            .collect()
    };
    progress.visit(entry, 3);
    progress.respond(slug, 3, Some(&Response::Revealed));
    assert_eq!(progress.grade(slug, &entry.questions[2]), Grade::Unanswered);
    assert_eq!(progress.unanswered(entry), entry.questions.len());

    progress.respond(slug, 1, Some(&Response::Picked(vec![0])));
    progress.respond(slug, 2, Some(&Response::Picked(vec![0])));
    assert_eq!(progress.unanswered(entry), entry.questions.len() - 2);
    progress.visit(entry, 4);
    assert_eq!((progress.score(entry), due(&progress)), (1, vec![2, 3, 4]));
    progress.respond(slug, 2, Some(&Response::Picked(vec![2, 0, 1])));
    progress.finish(slug);
    assert_eq!((progress.score(entry), due(&progress)), (2, vec![3, 4, 5]));
}

#[test]
fn an_optional_question_is_neither_scored_nor_offered_again() {
    let Lesson { entry, steps, .. } = lesson("min-isr-is-a-threshold");
    assert!(steps[4].prediction.as_ref().unwrap().optional);
    let mut progress = Progress::default();
    progress.respond(&entry.slug, 5, Some(&Response::Picked(vec![0])));
    assert_eq!(progress.score(entry), 0);
    progress.respond(&entry.slug, 5, Some(&Response::Revealed));
    assert!(progress.questions_to_retry(entry).is_empty());
}

#[test]
fn every_lesson_links_once_to_the_next_page_of_its_chapter() {
    let pairs = chapters()
        .iter()
        .flat_map(|chapter| chapter.entries.windows(2));
    for pair in pairs.filter(|pair| !pair[0].is_challenge()) {
        let Lesson {
            next,
            next_in_chapter,
            ..
        } = lesson(&pair[0].slug);
        let href = format!("../{}/", pair[1].slug);
        let links = next_in_chapter.iter().chain([next]);
        assert_eq!(links.filter(|link| link.href == href).count(), 1, "{href}");
    }
}

#[test]
fn a_retry_link_remembers_where_it_came_from() {
    for retry in [
        None,
        Some(ReturnPage::Lesson),
        Some(ReturnPage::Recap(RecapScope::Core)),
    ] {
        let query = query_for_step("?retry=course-recap", 2, retry);
        let address = Address::read(&query, "", &lesson("interview").steps, &Text::english());
        assert_eq!((address.step, address.retry), (2, retry));
    }
}

#[test]
fn the_core_path_and_the_course_lead_to_their_recaps() {
    for scope in RecapScope::ALL {
        let Recap { lessons, card, .. } = recap(scope);
        let last = PAGES.iter().rev().find_map(|page| match page {
            Page::Lesson(Lesson { entry, next, .. })
            | Page::Challenge(Challenge { entry, next, .. }) => {
                (entry.core || scope == RecapScope::Course).then_some(next)
            }
            _ => None,
        });
        assert_eq!(last.unwrap().href, format!("../{}/", scope.slug()));
        assert!(lessons.iter().all(|(_, takeaway)| takeaway.len() > 40));
        let sections = &card.as_ref().unwrap().sections;
        let (_, acks) = sections
            .iter()
            .find(|(heading, _)| heading.contains("acks=all"))
            .unwrap();
        assert!(acks.contains("16\u{a0}ms"), "{acks}");
    }
    assert_eq!(
        recap(RecapScope::Course).lessons.len(),
        lessons(&PAGES).count()
    );
    assert!(
        recap(RecapScope::Core)
            .lessons
            .iter()
            .all(|(entry, _)| entry.core)
    );
}
