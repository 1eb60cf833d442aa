//! The axes of live play, and the reply to a flip.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::Action;
use highwater_diagram::charts::Charts;
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_summary::Part;

use super::{at, set};
use crate::session::axes::HeldAxes;
use crate::session::present::Present;
use crate::session::{Command, Session, views};

fn running(script: &str) -> Session {
    let mut session = Session::of_script(script);
    session.cue_running_cluster();
    session.apply(Command::PlayPause);
    session
}

/// Broker 2 stalls at 3 s with `acks=1`, and the leader crashes at `crash` seconds.
fn incident(crash: u64) -> Session {
    running(&format!(
        "set client=java acks=1\nat 0 traffic every 500ms for 60s\n\
         at 3s pause-fetch 2\nat {crash}s kill 1"
    ))
}

fn play_to(session: &mut Session, seconds: u64) {
    while session.is_live() && session.playhead().at.0 < seconds * 1_000 {
        session.apply(Command::Tick(200.0));
    }
}

fn frame(session: &Session, held: &mut HeldAxes) -> Charts {
    let timelines = views::timelines_up_to(session, &views::timelines(session), session.playhead());
    let options = views::timeline_options(session, Parts::ALL);
    let mut charts = views::live_charts(&Text::english(), session, &timelines, &options);
    held.apply(session, &mut charts);
    charts
}

fn axis_seconds(session: &Session) -> Option<u64> {
    session.time_axis_end().map(|end| end.0 / 1_000)
}

fn reply(session: &Session) -> String {
    session.flip_reply(&Text::english()).join(" ")
}

#[test]
fn the_time_axis_grows_only_as_the_playhead_nears_its_end() {
    let mut session = running("at 0 traffic every 5s for 600s");
    for (now, end) in [
        (28, 30),
        (30, 60),
        (58, 60),
        (60, 120),
        (120, 180),
        (180, 300),
        (300, 600),
    ] {
        play_to(&mut session, now);
        assert_eq!(axis_seconds(&session), Some(end), "at {now} s");
    }

    // It does not grow for the last second of the run.
    while session.is_live() {
        assert_eq!(axis_seconds(&session), Some(600));
        session.apply(Command::Tick(500.0));
    }
    assert_eq!(axis_seconds(&session), None);
}

#[test]
fn only_a_new_script_shrinks_the_axes() {
    let mut session = incident(20);
    let mut held = HeldAxes::default();
    session.apply(set("acks", "all"));
    play_to(&mut session, 40);
    let reached = frame(&session, &mut held);
    assert_eq!((reached.range.1.0, reached.axes().lag), (60_000, 20));

    let mut lag = reached.axes().lag;
    for command in [
        set("acks", "0"),
        set("acks", "1"),
        Command::Seek(at(2_000)),
        Command::Act(Action::Kill(BrokerId(3))),
        Command::Undo,
    ] {
        session.apply(command);
        let charts = frame(&session, &mut held);
        let axes = charts.axes();
        assert_eq!(axes.range, reached.range);
        assert!(axes.lag >= std::mem::replace(&mut lag, axes.lag));
    }
    assert!(lag > 20);

    session.apply(Command::LoadScenario("four-toggles-traffic".into()));
    session.cue_live_play();
    assert_eq!(axis_seconds(&session), Some(30));
    assert_eq!(frame(&session, &mut held).axes().lag, 20);
}

#[test]
fn a_flip_has_its_reply_until_the_next_click() {
    let mut session = incident(8);
    play_to(&mut session, 20);
    assert_eq!(reply(&session), "");

    session.apply(set("acks", "all"));
    assert_eq!(
        reply(&session),
        "With acks=all, the unreplicated records had no ack yet, so the producer retried them. \
         Nothing is lost, but writes stop for 12.8 s instead of 7.8 s."
    );

    for command in [
        Command::Act(Action::Kill(BrokerId(3))),
        Command::Undo,
        set("elr", "off"),
    ] {
        let mut session = session.clone();
        session.apply(command);
        assert_eq!(reply(&session), "");
    }
}

#[test]
fn the_reply_follows_traffic_that_extends_itself() {
    let mut unflipped = running(
        "set client=java acks=1 min.isr=3\nat 0 traffic every 2s for 20s\nat 33s pause-fetch 2\nat 45s kill 1",
    );
    let mut flipped = unflipped.clone();
    flipped.apply(set("acks", "all"));
    for session in [&mut unflipped, &mut flipped] {
        play_to(session, 65);
    }

    let text = Text::english();
    let tile = Present::new(&text, unflipped.result(), unflipped.playhead()).tile(Part::Data);
    assert_eq!(tile.value, "6 records lost");
    let reply = reply(&flipped);
    assert!(
        reply.ends_with("Nothing is lost, but writes have been stopped for 32 s."),
        "{reply}"
    );
}
