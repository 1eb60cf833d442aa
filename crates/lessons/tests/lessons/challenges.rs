//! Grading and sharing of challenges.

use highwater_lab::session::RunResult;
use highwater_lessons::challenge::{Attempt, Rules};

use super::COURSE;

fn solves(rules: &Rules, attempt: &Attempt) -> bool {
    !rules
        .grade(&RunResult::of(&rules.scenario(attempt).unwrap()))
        .contains(&false)
}

#[test]
fn solutions_pass_but_doing_nothing_and_near_misses_fail() {
    assert!(COURSE.challenges.len() >= 8);
    for challenge in &COURSE.challenges {
        let (rules, slug) = (&challenge.rules, &challenge.slug);
        for solution in &challenge.solutions {
            assert!(solves(rules, solution), "{slug}");
            assert_eq!(
                rules.read_attempt(&solution.to_query()),
                (solution.clone(), vec![])
            );
        }
        for attempt in challenge.near_misses.iter().chain([&Attempt::default()]) {
            assert!(!solves(rules, attempt), "{slug}: {attempt:?}");
        }
    }
}

#[test]
fn a_solution_that_the_author_did_not_list_passes() {
    let rules = &COURSE.challenge("rolling-restart").unwrap().rules;
    let (attempt, _) =
        rules.read_attempt("?do=stop+2&do=start+2&do=stop+1&do=start+1&do=stop+3&do=start+3");
    assert!(solves(rules, &attempt));
}

#[test]
fn repeating_any_action_up_to_the_limit_gives_a_complete_run() {
    for challenge in &COURSE.challenges {
        for action in &challenge.rules.actions {
            let attempt = Attempt {
                moves: vec![action.clone(); challenge.rules.max_moves],
                ..Attempt::default()
            };
            let run = highwater_core::sim::run(&challenge.rules.scenario(&attempt).unwrap());
            assert!(!run.cut_off, "{}: {action}", challenge.slug);
        }
    }
}

#[test]
fn a_link_cannot_use_controls_that_the_challenge_lacks() {
    let rules = &COURSE.challenge("lose-a-record").unwrap().rules;
    let (attempt, errors) =
        rules.read_attempt("?acks=1&min.insync.replicas=9&do=isolate+1&do=produce&utm_source=x");
    assert_eq!(attempt.to_query(), "?do=produce");
    assert_eq!(
        errors.iter().map(|error| &error.found).collect::<Vec<_>>(),
        ["acks", "min.insync.replicas=9", "isolate 1"]
    );
    let (attempt, errors) = rules.read_attempt(&"do=produce&".repeat(rules.max_moves + 1));
    assert_eq!((attempt.moves.len(), errors.len()), (rules.max_moves, 1));
}
