use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::matrix::combinations;
use highwater_diagram::part::Parts;
use highwater_diagram::view::TimelineView;

use super::*;
use crate::session::comparison::toggles_as_overrides;
use crate::session::playback::Progress;
use crate::session::{Command, views};

fn front_page() -> Session {
    Session::from_link(&link::query_or_front_page(""))
}

fn elects_from_elr(run: &RunResult) -> bool {
    run.run.events.iter().any(|event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, .. }
            if after.leader.is_some_and(|leader| before.elr.contains(leader)))
    })
}

/// Checks the reply to `run` against the run's records, outages and elections.
fn check_reply(puzzle: &Puzzle, run: &RunResult, place: &str) {
    let state = puzzle.judge(run);
    let message = puzzle.message(&Text::english(), &state);
    let place = format!("{place}: {message}");

    let answer = run.answer();
    let lost = answer.data.lost_records();
    let at_stake = puzzle.loss.records();
    let records = || {
        at_stake
            .iter()
            .map(|record| &run.verdict.records[*record as usize - 1])
    };
    let is_lost = at_stake.iter().all(|record| lost.contains(record));
    let is_endless = answer.writes.endless || answer.reads.endless;

    let says_lost = matches!(state, PuzzleState::Untouched | PuzzleState::StillLost(_));
    assert_eq!(says_lost, is_lost, "{place}");
    for (words, holds) in [
        ("too.", is_lost && lost.len() > at_stake.len()),
        ("refused", records().any(|record| record.is_refused())),
        ("stay stopped", is_endless && !is_lost),
        ("ELR", state == PuzzleState::Solved),
    ] {
        assert_eq!(message.contains(words), holds, "{words}, {place}");
    }

    if state == PuzzleState::Solved {
        assert!(
            records().all(|record| record.acknowledged.is_some()),
            "{place}"
        );
        assert!(
            lost.is_empty() && !is_endless && elects_from_elr(run),
            "{place}"
        );
    }
}

#[test]
fn every_reply_is_true_and_only_elr_solves_a_puzzle() {
    for view in FrontView::ALL {
        let puzzle = Puzzle::new(view, &front_page());
        let mut solutions = Vec::new();
        for toggles in combinations(puzzle.start.script.settings()) {
            let change = toggles_as_overrides(toggles);
            let values: Vec<_> = change.pairs().map(|(_, value)| value).collect();
            let run = RunResult::of_script(change.apply(&puzzle.start.script).unwrap());

            check_reply(&puzzle, &run, &format!("{view:?} {values:?}"));
            if puzzle.judge(&run) == PuzzleState::Solved {
                solutions.push(values.join(" "));
            }
        }
        solutions.sort();
        assert_eq!(solutions, ["all 2 false on", "all 2 true on"], "{view:?}");
    }
}

#[test]
fn the_opening_sentence_explains_the_loss_by_the_events_and_names_no_setting() {
    for (view, expected) in [
        (
            FrontView::OverTime,
            "m9–m18 were acknowledged without out-of-sync broker 2, which later became leader \
             although broker 3 had them.",
        ),
        (
            FrontView::StepByStep,
            "m2 was acknowledged without out-of-sync broker 2, which later became leader although \
             broker 3 had it.",
        ),
    ] {
        let puzzle = Puzzle::new(view, &front_page());
        assert_eq!(puzzle.explain_loss(&Text::english()).unwrap(), expected);
        for text in highwater_i18n::every_language() {
            let sentence = puzzle.explain_loss(&text).unwrap().to_lowercase();
            assert!(!sentence.contains("elr") && !sentence.contains("unclean"));
        }

        let (winner, holder) = (BrokerId(2), BrokerId(3));
        let run = &puzzle.start.run;
        let is_election = |event: &&Event| matches!(&event.kind, EventKind::PartitionChanged { after, .. } if after.leader == Some(winner));
        let election = run.after(run.events.iter().find(is_election).unwrap().id);
        for record in puzzle.loss.records() {
            let record = &puzzle.start.verdict.records[*record as usize - 1];
            let ack = run.after(record.acknowledged.unwrap().event);
            let isr = puzzle.start.cluster_snapshot(ack, false).partition.isr;
            assert!(ack < election && !isr.contains(winner), "{view:?}");

            let state = run.at(election);
            let has_it = |id| state.cluster().broker(id).unwrap().leo() > record.appended[0].offset;
            assert!(has_it(holder) && !has_it(winner), "{view:?}");
        }
    }
}

#[test]
fn the_reply_gives_the_cost_of_a_flip_under_traffic() {
    for (flip, cost) in [
        ("acks=1", "and now m19–m28 too"),
        (
            "min.insync.replicas=3",
            "writes stop for 28.5 s instead of 15.5 s",
        ),
        ("unclean=false", "writes stop for 23.1 s instead of 15.5 s"),
        ("unclean=false", "reads stop for 18 s instead of 9.4 s"),
        ("elr=on", "at no extra cost!"),
    ] {
        let session = Session::from_link(&format!("?scenario=four-toggles-traffic&{flip}&v=1"));
        let puzzle = Puzzle::new(FrontView::OverTime, &session);
        let message = puzzle.message(&Text::english(), &puzzle.judge(session.result()));
        assert!(message.contains(cost), "{flip}: {message}");
    }
}

#[test]
fn the_page_opens_on_an_untouched_puzzle_with_one_run() {
    let session = front_page();
    assert_eq!(FrontView::of(&session), Some(FrontView::OverTime));

    let puzzle = Puzzle::new(FrontView::OverTime, &session);
    assert!(Arc::ptr_eq(&puzzle.start, session.result()));
    assert_eq!(puzzle.judge(session.result()), PuzzleState::Untouched);
}

#[test]
fn switching_the_view_keeps_the_toggles() {
    let start = front_page();
    let values =
        |session: &Session| Toggle::ALL.map(|toggle| toggle.value(&session.scenario().settings));

    for toggles in test_sample::of(combinations(&start.scenario().settings)) {
        let mut session = start.clone();
        session.apply(Command::ChangeSettings(toggles_as_overrides(toggles)));
        let before = session.clone();

        for (view, drawing) in [
            (FrontView::StepByStep, TimelineView::Story),
            (FrontView::OverTime, TimelineView::Charts),
        ] {
            session.apply(Command::OpenLink(view.link(&session.scenario().settings)));
            assert_eq!(session.opened().unwrap().mistakes, []);
            assert_eq!(FrontView::of(&session), Some(view));
            assert_eq!(views::timeline_view(&session), drawing);
            assert_eq!(values(&session), values(&before));
        }
        assert_eq!(session.scenario(), before.scenario());
    }
}

#[test]
fn the_address_after_a_flip_reopens_the_finished_run() {
    for view in FrontView::ALL {
        let mut session = Session::from_link(&view.link(&front_page().scenario().settings));
        for toggles in test_sample::of(combinations(&session.scenario().settings.clone())) {
            session.apply(Command::ChangeSettings(toggles_as_overrides(toggles)));
            let link = session.link(None);
            assert_eq!(
                Session::from_link(&link).progress(),
                Progress::Finished,
                "{link}"
            );
        }
    }
}

#[test]
fn the_charts_fill_a_given_height() {
    let charts = views::charts(&Text::english(), &front_page(), Parts::ALL);
    for width in [350, 900] {
        for height in (420..800).step_by(37) {
            let drawn = charts.svg_within(0, width, height).height;
            assert!(
                (height * 4 / 5..=height).contains(&drawn),
                "{width}×{height}: {drawn}"
            );
        }
    }
}
