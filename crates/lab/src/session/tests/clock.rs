//! The end of the traffic in live play: switching it off, and traffic that extends itself.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_summary::trial::SettingsChange;

use super::live::{CRASH, RUNNING_CLUSTER_SCRIPT, now, playing_from};
use super::playback::{finish, new_cluster};
use super::{at, set};
use crate::link::RUNNING_CLUSTER_QUERY;
use crate::session::playback::Progress;
use crate::session::{Command, Session};

/// Few sends keep a run of five minutes quick.
const SPARSE: &str = "set client=java\nat 0ms traffic every 5s for 60s\n";

fn extending(script: &str, ms: u64) -> Session {
    let mut session = playing_from(script, ms);
    session.set_extends_traffic(true);
    session
}

fn traffic_seconds(session: &Session) -> u64 {
    let mut steps = session.scenario().steps.iter();
    let traffic = steps.find_map(|step| step.action.traffic());
    traffic.unwrap().duration().0 / 1_000
}

fn play_to(session: &mut Session, ms: u64) {
    while now(session).unwrap() < ms {
        session.apply(Command::Tick(1_000.0));
    }
}

/// Plays to the end, and returns the last time that live play showed.
fn last_live_ms(session: &mut Session) -> u64 {
    let frames = finish(session);
    frames[frames.len() - 2].at.0
}

#[test]
fn switching_off_never_moves_the_playhead() {
    let faults = [
        "",
        "at 4s pause-fetch 3",
        "at 4s kill 1",
        "at 4s kill 3",
        "at 9s kill 1",
    ];
    let cases = ["500ms", "3s"].into_iter().flat_map(|interval| {
        let times = move |fault| [200, 4_100, 7_000, 8_900].map(|ms| (interval, fault, ms));
        faults.into_iter().flat_map(times)
    });
    for (interval, fault, ms) in cases {
        let script = format!("set client=java\ntraffic every {interval} for 10s\n{fault}");
        let running = playing_from(&script, ms);
        let [mut paused, mut stopped] = [running.clone(), running.clone()];
        paused.apply(Command::Pause);
        stopped.apply(Command::Last);
        stopped.apply(Command::Seek(at(ms)));

        for mut session in [running, paused, stopped] {
            let was_playing = session.playing();
            session.apply(Command::KeepSending(false));
            let context = format!("{ms} ms of\n{}", session.text());
            assert_eq!(session.playhead(), at(ms), "{context}");
            assert!(session.playhead() <= session.result().end(), "{context}");
            assert!(
                !session.is_sending() && (was_playing || !session.playing()),
                "{context}"
            );
        }
    }
}

#[test]
fn switching_a_healthy_cluster_off_shows_the_whole_run_at_once() {
    let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 7_200);
    session.apply(Command::KeepSending(false));
    assert_eq!(
        (now(&session), session.progress()),
        (None, Progress::Finished)
    );
    assert_eq!(
        **session.text(),
        RUNNING_CLUSTER_SCRIPT.replace("60s", "7s")
    );
}

#[test]
fn playback_goes_on_until_no_record_waits() {
    // With `acks=1` the records are acknowledged, and wait only to become readable.
    for acks in ["all", "1"] {
        let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 4_000);
        session.apply(set("acks", acks));
        session.apply(Command::Act(Action::PauseFetch(BrokerId(3))));
        play_to(&mut session, 7_000);
        assert!(!session.has_traffic_ended());

        session.apply(Command::KeepSending(false));
        assert!(session.playing() && session.has_traffic_ended());
        // The leader removes broker 3 from the ISR at its check at 45 s.
        assert_eq!(last_live_ms(&mut session), 45_000, "acks={acks}");
        assert_eq!(session.progress(), Progress::Finished);
        assert!(!session.has_traffic_ended());
    }
}

#[test]
fn playback_goes_on_for_a_minute_at_most() {
    let script = format!("{RUNNING_CLUSTER_SCRIPT}at 2s kill 1,2,3\n");
    let mut session = playing_from(&script, 7_000);
    session.apply(Command::KeepSending(false));
    assert!(session.result().end().at > Millis(100_000));
    assert_eq!(last_live_ms(&mut session), 66_900);
}

#[test]
fn traffic_has_ended_only_after_its_last_send() {
    let script = "at 2s traffic every 1s for 3s\nat 8s traffic every 1s for 3s\n";
    let has_ended = |ms| playing_from(script, ms).has_traffic_ended();
    assert_eq!(
        [1_000, 4_900, 5_100, 8_100].map(has_ended),
        [false, false, true, false]
    );
}

#[test]
fn traffic_extends_itself_by_the_minute_without_changing_the_past_or_the_history() {
    let mut session = extending(SPARSE, 0);
    session.apply(Command::Compare(SettingsChange::of("acks", "1")));
    session.apply(Command::SetSpeed(8.0));
    let revision = session.revision();

    let mut live_ends = vec![session.live_end()];
    while session.is_live() {
        assert!(session.is_sending());
        let (before, playhead) = (session.result().clone(), session.playhead());
        session.apply(Command::Tick(1_000.0));
        let seen = before.run.events_before(playhead);
        assert!(
            session
                .result()
                .run
                .events
                .starts_with(&before.run.events[..seen])
        );
        assert!(!session.is_live() || session.playhead().at == playhead.at.plus(Millis(8_000)));
        live_ends.push(session.live_end());
    }

    live_ends.dedup();
    assert_eq!(
        live_ends,
        [1, 2, 3, 4, 5].map(|minutes| Millis(minutes * 60_000))
    );
    assert!(
        session
            .runs()
            .all(|result| result.verdict.records.len() == 60)
    );
    assert_eq!(session.revision(), revision);
}

#[test]
fn keep_sending_outlasts_its_first_minute() {
    let mut session = new_cluster();
    session.apply(Command::KeepSending(true));
    play_to(&mut session, 61_000);
    assert!(session.is_sending());
    assert_eq!(traffic_seconds(&session), 120);
}

#[test]
fn no_other_script_changes_as_it_plays() {
    let switched_on = || {
        let mut session = new_cluster();
        session.apply(Command::KeepSending(true));
        session
    };
    for commands in [
        vec![Command::OpenText(SPARSE.into())],
        vec![Command::OpenLink(
            RUNNING_CLUSTER_QUERY.replace("500ms", "5s"),
        )],
        vec![Command::LoadScenario("four-toggles-traffic".into())],
        vec![Command::EditText(SPARSE.into())],
        vec![Command::Seek(at(20_000)), Command::KeepSending(false)],
        vec![
            Command::OpenText(SPARSE.into()),
            Command::Undo,
            Command::Redo,
        ],
    ] {
        let mut session = switched_on();
        for command in &commands {
            session.apply(command.clone());
        }
        let text = session.text().clone();
        session.apply(Command::Play {
            from: Some(at(0)),
            to: None,
        });
        assert!(session.is_live());
        finish(&mut session);
        assert_eq!(*session.text(), text, "{commands:?}");
    }
}

#[test]
fn a_paused_or_finished_run_is_not_extended() {
    let mut session = extending(SPARSE, 55_000);
    session.apply(Command::Pause);
    session.apply(Command::Tick(100.0));
    session.apply(Command::Last);
    session.apply(CRASH);
    finish(&mut session);
    assert_eq!(traffic_seconds(&session), 60);
}

#[test]
fn undo_keeps_the_playhead_in_extended_traffic() {
    let mut session = extending(SPARSE, 5_000);
    session.apply(CRASH);
    play_to(&mut session, 130_000);
    let present = now(&session);

    for (command, steps) in [(Command::Undo, 1), (Command::Redo, 2)] {
        session.apply(command);
        assert_eq!(
            (now(&session), session.scenario().steps.len()),
            (present, steps)
        );
        assert!(session.playing() && session.is_sending());
        assert_eq!(traffic_seconds(&session), 180);
    }
}

#[test]
fn undoing_the_switch_off_lets_the_traffic_extend_itself_again() {
    let mut session = extending(RUNNING_CLUSTER_SCRIPT, 55_200);
    session.apply(Command::KeepSending(false));
    session.apply(Command::Undo);
    session.apply(Command::PlayPause);
    play_to(&mut session, 61_000);
    assert!(session.is_sending());
}

#[test]
fn traffic_at_the_limit_of_sends_ends_without_an_error() {
    let mut session = extending("traffic every 10ms for 1s\n", 0);
    finish(&mut session);
    assert_eq!((traffic_seconds(&session), session.error()), (1, None));
}
