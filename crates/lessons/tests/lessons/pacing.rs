//! A step waits for the reader, and then plays to the moment that its text describes.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::marks::RecordMark;
use highwater_diagram::part::FigurePart;
use highwater_lab::session::{Command, RunResult, Session};
use highwater_lessons::clip::MAX_OUTCOME_PLAYBACK_MS;
use highwater_lessons::query::eval;

use super::{PAGES, lesson, lessons};

fn read(session: &Session, query: &str) -> String {
    let value = eval::value(
        session.result(),
        session.playhead(),
        &query.parse().unwrap(),
    );
    value.unwrap().literal()
}

#[test]
fn a_step_stands_still_until_it_is_asked_to_play_to_its_outcome() {
    for step in lessons(&PAGES).flat_map(|lesson| &lesson.steps) {
        let (clip, heading) = (&step.clip, &step.heading);
        let mut session = clip.session(false);
        assert!(!session.playing(), "{heading}");
        let has_button = step.prediction.is_some() || step.action.is_some();
        assert_eq!(has_button, clip.pause != clip.outcome, "{heading}");
        if has_button {
            let leader = read(&session, "leader");
            clip.play_outcome(&mut session);
            assert!(session.playhead() < clip.outcome, "{heading}");
            while session.playing() {
                session.apply(Command::Tick(100.0));
            }
            assert_eq!(session.playhead(), clip.outcome, "{heading}");
            let shows_controller = clip.parts.has(FigurePart::Controller);
            assert!(
                shows_controller || read(&session, "leader") == leader,
                "{heading}"
            );
        }
    }
}

#[test]
fn a_step_with_traffic_plays_as_any_other() {
    let mut clip = lesson("first-ten-minutes").steps[0].clip.clone();
    clip.scripts = vec!["set client=java\ntraffic every 500ms for 30s\nat 2s kill 1".to_owned()];
    clip.plays_by_event = false;
    let [pause, outcome, end] = [1_000, 25_000, 30_000].map(|ms| Instant::end_of(Millis(ms)));
    (clip.pause, clip.outcome, clip.end) = (pause, outcome, end);

    let play_to_outcome = |session: &mut Session| {
        let mut elapsed = 0.0;
        while session.playing() {
            assert!(!session.is_live());
            session.apply(Command::Tick(20.0));
            elapsed += 20.0;
        }
        assert_eq!(session.playhead(), outcome);
        elapsed
    };

    // The crash, the session timeout and the election stay slow, as they do without traffic.
    let mut session = clip.session(false);
    clip.play_outcome(&mut session);
    assert!(play_to_outcome(&mut session) < MAX_OUTCOME_PLAYBACK_MS + 6_000.0);

    // A walkthrough's sentence takes the time that it asks for.
    session.apply(Command::Seek(pause));
    session.play_within(outcome, 2_000.0..=2_000.0);
    assert!((1_900.0..2_200.0).contains(&play_to_outcome(&mut session)));

    for (mut session, is_live) in [(clip.session(true), false), (clip.sandbox(), true)] {
        session.apply(Command::PlayPause);
        assert_eq!((session.playing(), session.is_live()), (true, is_live));
    }
}

#[test]
fn every_comparison_can_be_played_to_its_picture() {
    let steps = lessons(&PAGES).flat_map(|lesson| &lesson.steps);
    for step in steps.filter(|step| step.comparison.is_some() && step.clip.walkthrough.is_none()) {
        let mut session = step.clip.session(true);
        let picture = session.playhead();
        step.clip.replay(&mut session);
        assert!(session.playhead() < picture, "{}", step.heading);
        while session.playing() {
            session.apply(Command::Tick(100.0));
        }
        assert_eq!(session.playhead(), picture, "{}", step.heading);
    }
}

#[test]
fn a_caption_never_merges_the_responses_to_several_fetches() {
    let script = "at 0 produce\nat 1s consume 1\nafter 20ms consume 4\nafter 20ms consume 0";
    let result = RunResult::of(&highwater_core::scenario::parse(script).unwrap());
    let steps = result.scenes.all().iter().map(|scene| scene.steps.len());
    assert_eq!(steps.collect::<Vec<_>>(), [1, 1, 1, 1]);
}

#[test]
fn no_step_plays_what_belongs_to_a_later_one() {
    let warnings = super::COURSE
        .lessons
        .iter()
        .flat_map(|lesson| &lesson.warnings);
    let warnings: Vec<_> = warnings.map(ToString::to_string).collect();
    assert_eq!(warnings.join("\n"), "");
    let step = &lesson("eligible-leader-replicas").steps[0];
    assert_eq!(read(&step.clip.session(true), "running"), "1");
}

#[test]
fn a_transaction_is_drawn_as_pending_while_its_marker_is_replicated() {
    let clip = &lesson("last-stable-offset").steps[1].clip;
    let (mut session, walkthrough) = (clip.session(true), clip.walkthrough.as_ref().unwrap());
    session.apply(Command::Seek(walkthrough.moments[walkthrough.lead_up].at));
    let state = session.result().run.at(session.playhead());
    let log = &state.cluster().acting_leader().unwrap().log;
    let marks = log.batches().iter().filter(|batch| {
        RecordMark::Committed.with_transaction_state(log, batch) == RecordMark::Undecided
    });
    assert_eq!(read(&session, "leo of 1"), "5");
    assert_eq!(marks.map(|batch| batch.base.0).collect::<Vec<_>>(), [1]);
}

#[test]
fn the_text_of_a_step_that_plays_ends_with_an_explanation() {
    for text in highwater_i18n::every_language() {
        let pages = super::COURSE.pages(&text);
        let mut playing = 0;
        for step in lessons(&pages).flat_map(|lesson| &lesson.steps) {
            let plays = step.prediction.is_none() && step.action.is_some();
            let explains = !step.after_html.is_empty() || !step.sentences_html.is_empty();
            assert_eq!(
                plays,
                explains && step.prediction.is_none(),
                "{}",
                step.heading
            );
            playing += usize::from(plays);
        }
        assert!(playing >= 5, "{playing}");
    }
}

#[test]
fn the_event_of_a_button_has_not_happened_when_the_step_opens() {
    const POWER: &str = "acknowledged-is-not-fsynced";
    for (slug, number, label, query, before) in [
        (
            "acks-on-one-script",
            2,
            "Crash broker 1",
            "running",
            "1,2,3",
        ),
        ("unclean-election", 1, "Restart broker 3", "running", "2"),
        (POWER, 1, "Cut power to broker 1", "leo of 1", "2"),
        (POWER, 2, "Cut power to all", "running", "1,2,3"),
        ("min-isr-is-a-threshold", 2, "Send m4", "leo of 1", "2"),
        ("first-ten-minutes", 8, "Resume follower 3", "leo of 3", "1"),
    ] {
        let step = &lesson(slug).steps[number - 1];
        assert_eq!(step.action.as_deref(), Some(label));
        assert_eq!(read(&step.clip.session(false), query), before, "{slug}");
    }
}
