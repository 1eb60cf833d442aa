//! Edits keep the lines of a script that they do not touch.

use highwater_core::clients::Client;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::{Action, parse};
use proptest::test_runner::{Config, RngSeed};

use highwater_summary::trial::SettingsChange;

use super::{at, open, set};
use crate::session::Command;
use crate::session::editing::{insert, rewrite};

const TRAFFIC: &str = "repeat 10 after 100ms produce\n";
const SCRIPT: &str = "# mine\nset client=sarama\nrepeat 10 after 100ms produce\n# faults\n\
    at 2s restart 3 # upgrade\nat 3s   kill 2,3\nrepeat 2 after 1s produce\n# end\n";

#[test]
fn an_action_inside_a_repeat_splits_only_that_line() {
    let mut session = open(SCRIPT);
    session.apply(Command::Seek(at(450)));
    session.apply(Command::Act(Action::Kill(BrokerId(1))));
    let split = "repeat 4 after 100ms produce\nat 451ms kill 1\nat 500ms produce\nrepeat 5 after 100ms produce\n";
    assert_eq!(**session.text(), SCRIPT.replace(TRAFFIC, split));
}

#[test]
fn toggles_and_swapping_runs_keep_every_shorthand() {
    let mut session = open(SCRIPT);
    session.apply(set("acks", "all"));
    assert_eq!(
        **session.text(),
        SCRIPT.replace("sarama\n", "sarama\nset acks=all\n")
    );
    session.apply(Command::Compare(SettingsChange::of("acks", "1")));
    session.apply(Command::Swap);
    assert_eq!(&**session.text(), SCRIPT);
}

#[test]
fn choosing_a_client_replaces_the_producer_settings_with_one_line() {
    let mut session = open(&format!(
        "set min.isr=3 retries=7 enable.idempotence=true\n{TRAFFIC}"
    ));
    for &client in Client::ALL {
        session.apply(Command::SetClient(client));
        assert_eq!(Client::matching(&session.scenario().settings), Some(client));
        assert_eq!(
            **session.text(),
            format!("set min.isr=3\nset client={}\n{TRAFFIC}", client.id())
        );
    }
}

#[test]
fn a_rewritten_script_has_the_edited_steps_and_all_its_comments() {
    let text = SCRIPT.replace("restart", "stop");
    let session = open(&text);
    let times = &session.result().times;
    let config = Config {
        rng_seed: RngSeed::Fixed(1),
        ..Config::with_cases(200)
    };
    proptest::proptest!(config, |(ms in 0..6_000_u64)| {
        let mut scenario = parse(&text).unwrap();
        insert::add(&mut scenario, times, Action::Check, Millis(ms));
        let edited = rewrite::with_steps(&text, &scenario.steps);
        assert_eq!(edited.matches('#').count(), 4, "{edited}");
        let expected = parse(&highwater_core::scenario::print(&scenario)).ok();
        assert_eq!(parse(&edited).ok(), expected, "{edited}");
    });
}

#[test]
fn a_restart_under_traffic_does_not_wait() {
    let mut session = open(&format!("at 0ms kill 3\n{TRAFFIC}"));
    session.apply(Command::Seek(at(450)));
    session.apply(Command::Act(Action::Start {
        broker: BrokerId(3),
        clean: None,
        wait: true,
    }));
    assert!(
        session
            .text()
            .contains("at 451ms start 3 no-wait\nat 500ms produce\n")
    );
}

#[test]
fn a_playhead_at_the_end_stays_at_the_end_of_a_longer_script() {
    let mut session = open("produce");
    session.apply(Command::First);
    session.apply(Command::Last);
    session.apply(Command::EditText(TRAFFIC.into()));
    assert_eq!(session.playhead(), session.result().end());
    session.apply(Command::Seek(at(300)));
    session.apply(Command::EditText(SCRIPT.into()));
    assert_eq!(session.playhead(), at(300));
}

#[test]
fn a_script_keeps_its_id_until_another_is_opened() {
    let mut session = crate::session::Session::from_link("?script=produce&v=1");
    let id = session.script_id();
    for command in [
        Command::New,
        Command::LoadScenario("acknowledged-by-one".into()),
        Command::OpenText(SCRIPT.into()),
    ] {
        session.apply(command);
        assert_ne!(session.script_id(), id);
        session.apply(Command::Undo);
    }
    session.apply(set("acks", "0"));
    session.apply(Command::EditText(TRAFFIC.into()));
    assert_eq!(session.script_id(), id);
}
