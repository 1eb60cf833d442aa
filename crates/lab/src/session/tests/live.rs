//! Live play: its clock, Keep sending, clicks and the tiles of the present.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_diagram::view::TimelineView;
use highwater_i18n::Text;
use highwater_summary::Part;
use highwater_summary::trial::SettingsChange;

use super::playback::{finish, new_cluster};
use super::{at, open, set};
use crate::link::RUNNING_CLUSTER_QUERY;
use crate::link::Tab;
use crate::session::playback::Progress;
use crate::session::present::Present;
use crate::session::{Command, Session};

pub(super) const RUNNING_CLUSTER_SCRIPT: &str =
    "set client=java\nat 0ms traffic every 500ms for 60s\n";
pub(super) const CRASH: Command = Command::Act(Action::Kill(BrokerId(1)));

pub(super) fn playing_from(script: &str, ms: u64) -> Session {
    let mut session = open(script);
    session.apply(Command::Play {
        from: Some(at(ms)),
        to: None,
    });
    session
}

pub(super) fn now(session: &Session) -> Option<u64> {
    Some(session.present()?.at.0)
}

#[test]
fn the_running_cluster_is_a_new_one_that_keeps_sending() {
    let mut switched = new_cluster();
    switched.apply(Command::OpenTab(Some(Tab::Messages)));
    switched.apply(Command::KeepSending(true));
    assert!(switched.playing() && switched.is_sending());
    assert_eq!(switched.tab, Some(Tab::Timeline(TimelineView::Charts)));
    assert_eq!(&**switched.text(), RUNNING_CLUSTER_SCRIPT);

    let mut linked = Session::from_link(RUNNING_CLUSTER_QUERY);
    assert_eq!((linked.text(), now(&linked)), (switched.text(), None));
    linked.cue_live_play();
    assert_eq!(now(&linked), Some(0));
    assert!(linked.is_sending() && !linked.playing());
}

#[test]
fn the_clock_is_linear_through_elections_and_waits() {
    // Records still wait at the end of the traffic, so playback goes on for another minute.
    for (speed, frames) in [(0.5, 2_380), (1.0, 1_190), (2.0, 595)] {
        let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 1_000);
        session.apply(Command::SetSpeed(speed));
        session.apply(Command::Act(Action::PauseFetch(BrokerId(3))));
        session.apply(CRASH);
        assert_eq!(finish(&mut session).len(), frames);
        assert_eq!(
            (now(&session), session.progress()),
            (None, Progress::Finished)
        );
    }
}

#[test]
fn short_frames_add_up_and_a_stalled_page_plays_one_second() {
    let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 0);
    for _ in 0..120 {
        session.apply(Command::Tick(16.7));
    }
    assert_eq!(now(&session), Some(2_000));
    for elapsed in [-5_000.0, f64::NAN, 600_000.0] {
        session.apply(Command::Tick(elapsed));
    }
    assert_eq!(now(&session), Some(3_000));
    assert_eq!(session.slider_position(Millis(15_000), 100), 25);
    assert_eq!(session.instant_at_slider(25, 100).at, Millis(15_000));
}

#[test]
fn edits_keep_the_present_whether_it_plays_or_is_paused() {
    for is_playing in [true, false] {
        let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 5_000);
        session.apply(CRASH);
        if !is_playing {
            session.apply(Command::Pause);
            session.apply(Command::Tick(500.0));
        }
        for edit in [
            Command::Undo,
            Command::Redo,
            set("acks", "1"),
            Command::Compare(SettingsChange::of("acks", "0")),
            Command::Swap,
            Command::CloseB,
        ] {
            session.apply(edit);
            assert_eq!(
                (now(&session), session.playing()),
                (Some(5_001), is_playing)
            );
        }

        session.apply(Command::First);
        assert_eq!(now(&session), Some(0));
        session.apply(Command::Last);
        session.apply(Command::Seek(at(3_000)));
        assert_eq!(now(&session), None);
    }
}

#[test]
fn a_click_extends_running_traffic_within_its_limits() {
    for (traffic, click, expected) in [
        ("5s for 60s", 9_900, 60),
        ("5s for 60s", 10_000, 90),
        ("5s for 60s", 59_000, 120),
        ("5s for 290s", 280_000, 300),
        ("5s for 310s", 305_000, 310),
        ("5s for 10s", 10_100, 10),
        // Another minute would exceed a script's limit on sends.
        ("10ms for 1s", 500, 1),
    ] {
        let mut session = open(&format!("traffic every {traffic} # load\n"));
        session.apply(Command::Seek(at(click)));
        session.apply(CRASH);
        let duration = session.scenario().steps[0]
            .action
            .traffic()
            .unwrap()
            .duration();
        assert_eq!(duration, Millis(expected * 1_000), "{traffic} at {click}");
        assert_eq!(session.result().times[1], Millis(click + 1));
        assert!(session.playing() && session.text().contains("# load"));
    }
}

#[test]
fn switching_off_keeps_the_sends_and_steps_that_have_played() {
    for (before, click, after) in [
        (
            "at 0ms traffic every 1s for 9s\n",
            2_700,
            "at 0ms traffic every 1s for 2s\nat 2.701s wait 0\n",
        ),
        (
            "at 1s traffic every 1s for 9s\nafter 2s kill 3\n",
            1_500,
            "at 3s kill 3\n",
        ),
        (
            "at 0ms traffic every 1s for 9s\nat 3s traffic every 2s for 8s\n",
            4_500,
            "at 0ms traffic every 1s for 2s\nat 4.501s wait 0\n",
        ),
        (
            "at 0ms traffic every 1s for 9s\nat 1.5s check\nthen kill 3\n",
            2_700,
            "at 0ms traffic every 1s for 2s\nat 1.5s check\nat 2.3s kill 3\n",
        ),
        (
            "at 0ms traffic every 1s for 9s\nat 8s power-loss 2,3 keep=6\nat 9s bounce 1 keep=7\n",
            2_500,
            "at 0ms traffic every 1s for 2s\nat 8s power-loss 2,3 keep=2\nat 9s bounce 1 keep=2\n",
        ),
    ] {
        let mut session = playing_from(before, click);
        session.apply(Command::KeepSending(false));
        assert_eq!(session.scenario().steps, open(after).scenario().steps);
        assert!(!session.is_sending());
        session.apply(Command::Undo);
        assert_eq!(&**session.text(), before);
    }
}

#[test]
fn a_click_before_overdue_steps_keeps_their_times_in_order() {
    // The restart waits for the controller, so the steps after it begin two minutes late.
    let mut session = playing_from(
        "set client=java\ntraffic every 1s for 20s\nat 1s kill-controller\nat 2s restart 1\n\
         at 3s produce\nat 4s check\nafter 1s check\nat 6s restart 2\n",
        10_000,
    );
    let before = session.result().run.clone();
    session.apply(Command::Act(Action::PauseFetch(BrokerId(3))));
    assert_eq!(session.error(), None);
    assert!(session.text().contains("at 10.001s pause-fetch 3\n"));

    let seen = before.events_before(at(10_000));
    assert_eq!(session.result().run.events[..seen], before.events[..seen]);
}

#[test]
fn a_crash_after_the_traffic_plays_on_to_its_election() {
    let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 2_200);
    session.apply(Command::KeepSending(false));
    assert_eq!((now(&session), session.playing()), (None, false));
    session.apply(Command::Undo);
    assert!(session.is_sending());
    session.apply(Command::Redo);

    session.apply(CRASH);
    assert!((70..150).contains(&finish(&mut session).len()));
}

#[test]
fn keep_sending_reports_a_script_that_cannot_have_traffic() {
    for text in ["set producer.metadata=fresh\n", "at 1s boom\n"] {
        let mut session = new_cluster();
        session.apply(Command::EditText(text.into()));
        session.apply(Command::KeepSending(true));
        assert!(session.error().is_some() && !session.playing());
        assert_eq!(&**session.text(), text);
    }
}

#[test]
fn the_tiles_follow_the_run() {
    let text = Text::english();
    let mut session = Session::new("four-toggles-traffic");
    assert!(session.selected().is_some());
    session.apply(Command::PlayPause);
    assert_eq!(session.selected(), None);

    let present = |ms| Present::new(&text, session.result(), at(ms));
    for (ms, part, expected) in [
        (100, Part::Copies, "no ack yet"),
        (4_000, Part::Copies, "3 of 3 brokers had it"),
        (8_000, Part::Copies, "2 of 3 brokers had it"),
        (8_000, Part::Writes, "running"),
        (14_300, Part::Reads, "nothing new for 5 s"),
        (17_300, Part::Reads, "nothing new for 8 s"),
        (17_300, Part::Data, "no loss up to now"),
        (30_000, Part::Data, "10 records lost (missing: m9–m18)"),
    ] {
        assert_eq!(present(ms).tile(part).value_with_note(&text), expected);
    }
    let title = present(17_000).title();
    assert_eq!(title.unwrap(), "At 14.2 s: Broker 1 crashes");

    let mut heard: Vec<_> = (0..400)
        .map(|tick| present(tick * 100).announcement(Part::Writes))
        .collect();
    heard.dedup();
    assert_eq!(
        heard,
        ["Writes: running", "Writes: stopped", "Writes: running"]
    );
}

#[test]
fn a_slow_follower_delays_writes_without_stopping_them() {
    let text = Text::english();
    let session = open("set client=java\ntraffic every 500ms for 20s\nat 1s slow-fetch 3 2s\n");
    let present = Present::new(&text, session.result(), at(10_000));
    assert_eq!(present.tile(Part::Writes).value, "delayed");
}
