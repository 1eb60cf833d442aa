//! Grading and sharing of challenges.

use highwater_core::scenario::Script;
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot};
use highwater_i18n::{Text, say};
use highwater_lab::session::RunResult;
use highwater_lessons::challenge::{
    Attempt, Rules, Shortfall, first_decided, has_no_effect, present,
};
use highwater_lessons::query::eval;
use highwater_summary::trial::SettingsChange;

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
fn a_shown_solution_stays_shown_in_its_link_until_nothing_of_it_is_left() {
    for challenge in &COURSE.challenges {
        let mut attempt = challenge.solutions[0].clone();
        attempt.is_shown = true;

        while !attempt.to_query().is_empty() {
            let (reopened, errors) = challenge.rules.read_attempt(&attempt.to_query());
            assert!(reopened.is_shown && errors.is_empty(), "{attempt:?}");
            attempt.edit(|attempt| {
                if attempt.moves.pop().is_none() {
                    attempt.settings.clear();
                }
            });
        }
        assert_eq!(attempt, Attempt::default());
    }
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

fn shortfalls(slug: &str, query: &str) -> Vec<Option<Shortfall>> {
    let rules = &COURSE.challenge(slug).unwrap().rules;
    let (attempt, errors) = rules.read_attempt(query);
    assert_eq!(errors, []);
    let result = RunResult::of(&rules.scenario(&attempt).unwrap());
    rules.shortfalls(&attempt, &result, &Text::english())
}

#[test]
fn every_near_miss_is_explained() {
    let unexplained = say!(Text::english(), GoalUndecided);
    for challenge in &COURSE.challenges {
        for attempt in &challenge.near_misses {
            for shortfall in shortfalls(&challenge.slug, &attempt.to_query())
                .iter()
                .flatten()
            {
                assert_ne!(
                    shortfall.reason, unexplained,
                    "{}: {attempt:?}",
                    challenge.slug
                );
            }
        }
    }
}

#[test]
fn a_failed_goal_names_its_cause_and_the_move_to_undo() {
    for (slug, query, goal, expected) in [
        (
            "rolling-restart",
            "do=kill+1&do=start+1",
            1,
            ["Broker 1 crashed", "before action 1"],
        ),
        (
            "rolling-restart",
            "do=kill+3",
            1,
            ["m2", "waiting for broker 3"],
        ),
        (
            "rolling-restart",
            "do=stop+3&do=stop+2",
            1,
            ["min.insync.replicas", "before action 2"],
        ),
        (
            "recover-the-cluster",
            "do=start+1",
            1,
            ["without m2 and m3", "before action 1"],
        ),
        (
            "three-different-logs",
            "do=produce&do=produce",
            2,
            ["It is 2", "before action 2"],
        ),
        ("survive-the-outage", "acks=0", 1, ["m3", "acks=0"]),
        (
            "cut-the-downtime",
            "min.insync.replicas=2",
            0,
            ["Writes stop for", "session"],
        ),
        (
            "cut-the-downtime",
            "min.insync.replicas=3",
            0,
            ["session", "min.insync.replicas"],
        ),
        (
            "place-the-replicas",
            "broker.rack=1:a,2:b,3:c,4:c",
            2,
            ["waiting for broker 3", "No majority"],
        ),
    ] {
        let Shortfall { reason, failed, .. } = shortfalls(slug, query).remove(goal).unwrap();
        assert!(
            failed && expected.iter().all(|part| reason.contains(part)),
            "{query}: {reason}"
        );
    }
    let unfinished = shortfalls("rolling-restart", "do=stop+3");
    assert!(
        unfinished
            .iter()
            .flatten()
            .all(|shortfall| !shortfall.failed)
    );
}

#[test]
fn acks_0_loses_no_acknowledged_record() {
    assert_eq!(shortfalls("survive-the-outage", "acks=0")[0], None);
}

#[test]
fn the_picture_rests_at_the_moment_that_decides_the_missed_goal() {
    const OUTAGE: &str = "survive-the-outage";
    const DOWNTIME: &str = "cut-the-downtime";
    let short_session = "min.insync.replicas=2&broker.session.timeout.ms=3000";
    for (slug, query, shown, value, said) in [
        (
            OUTAGE,
            "acks=1",
            "isr",
            "1,2,3",
            "only on broker 1, and the ISR is {1,\u{a0}2,",
        ),
        (
            OUTAGE,
            "acks=all",
            "isr",
            "1",
            "only on broker 1, and the ISR is {1}.",
        ),
        (
            DOWNTIME,
            "min.insync.replicas=2",
            "running",
            "2,3",
            "Broker 1 crashed",
        ),
        (
            DOWNTIME,
            "broker.session.timeout.ms=6000",
            "isr",
            "2,3",
            "min.insync.replicas",
        ),
        (DOWNTIME, short_session, "fenced", "2", "session expired"),
        (
            "place-the-replicas",
            "",
            "running",
            "3,4",
            "m1 is not acknowledged",
        ),
    ] {
        let missed = shortfalls(slug, query);
        let (goal, moment) = first_decided(&missed).unwrap();
        let rules = &COURSE.challenge(slug).unwrap().rules;
        let result = RunResult::of(&rules.scenario(&rules.read_attempt(query).0).unwrap());
        let picture = eval::value(&result, moment, &shown.parse().unwrap()).unwrap();
        let reason = &missed[goal].as_ref().unwrap().reason;
        assert!(picture.matches(value), "{query}: {picture:?}");
        assert!(
            reason.contains(said) && !reason.contains("epoch"),
            "{query}: {reason}"
        );
    }
    assert_eq!(
        first_decided(&shortfalls("rolling-restart", "do=kill+1")),
        None
    );
}

/// The actions that have no button after the moves of `attempt`.
fn pointless(rules: &Rules, attempt: &Attempt) -> Vec<String> {
    let result = RunResult::of(&rules.scenario(attempt).unwrap());
    let cluster = ClusterSnapshot::new(&result.run, present(&result), COLUMNS);
    let mut actions = rules.actions.clone();
    actions.retain(|action| has_no_effect(&rules.action(action).unwrap(), &cluster));
    actions
}

#[test]
fn only_actions_that_change_nothing_are_pointless() {
    let rules = &COURSE.challenge("force-a-truncation").unwrap().rules;
    let after = |query| pointless(rules, &rules.read_attempt(query).0);
    assert_eq!(
        after("do=pause-fetch+2"),
        ["pause-fetch 2", "resume-fetch 3", "start 1"]
    );
    // Broker 2 now leads, so it does not fetch.
    assert_eq!(
        after("do=pause-fetch+2&do=kill+1"),
        [
            "pause-fetch 2",
            "resume-fetch 2",
            "resume-fetch 3",
            "kill 1"
        ]
    );
}

#[test]
fn every_move_of_a_solution_has_a_button() {
    for challenge in &COURSE.challenges {
        for solution in &challenge.solutions {
            let mut earlier = solution.clone();
            while let Some(next) = earlier.moves.pop() {
                assert!(
                    !pointless(&challenge.rules, &earlier).contains(&next),
                    "{}: {next}",
                    challenge.slug
                );
            }
        }
    }
}

#[test]
fn settings_are_spelled_as_the_page_reads_them_back() {
    for challenge in &COURSE.challenges {
        for (name, values) in &challenge.rules.settings {
            for value in values {
                let mut script = Script::parse(&challenge.rules.script).unwrap();
                script.set(name, value).unwrap();
                assert_eq!(script.get(name).as_ref(), Some(value));
            }
        }
    }
}

#[test]
fn a_follower_crash_fails_a_write_of_the_rolling_restart_only_by_its_short_timeout() {
    let rules = &COURSE.challenge("rolling-restart").unwrap().rules;
    let script = rules
        .script_for_attempt(&rules.read_attempt("?do=kill+3").0)
        .unwrap();
    let outcomes = ["5s", "30s"].map(|timeout| {
        let changed = SettingsChange::of("request.timeout.ms", timeout).try_apply(&script);
        let result = RunResult::of_script(changed.unwrap());
        let outcome = eval::value(&result, result.end(), &"outcome of m2".parse().unwrap());
        outcome.unwrap().literal()
    });
    assert_eq!(outcomes, ["REQUEST_TIMED_OUT", "ok"]);
}
