//! Edits keep the lines of a script that they do not touch.

use highwater_core::clients::Client;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::{Action, Step, When};
use proptest::test_runner::{Config, RngSeed};

use highwater_summary::trial::SettingsChange;

use super::{at, open, set};
use crate::session::Command;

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
fn a_click_adds_one_step_and_keeps_the_others_and_all_comments() {
    let before = open(&format!(
        "traffic every 1s for 1s\n{}",
        SCRIPT.split_once("sarama\n").unwrap().1
    ));
    let config = Config {
        rng_seed: RngSeed::Fixed(1),
        ..Config::with_cases(test_sample::count(100))
    };
    let times = &before.result().times;
    // Half of the clicks are just after a step, where they can fall inside a statement.
    let near_step = proptest::sample::select(times.iter().map(|time| time.0).collect::<Vec<_>>());
    proptest::proptest!(config, |(ms in proptest::prop_oneof![1_000..5_000_u64, near_step])| {
        let mut session = before.clone();
        session.apply(Command::Seek(at(ms.max(1_000))));
        let now = session.playhead().at.plus(Millis(1));
        session.apply(Command::Act(Action::Check));

        let mut expected = before.scenario().steps.clone();
        let place = times.partition_point(|time| *time <= now);
        if let Some(next) = expected.get_mut(place) {
            next.when = When::At(times[place]);
        }
        if let Action::Start { wait, .. } = &mut expected[place - 1].action {
            *wait = before.result().run.steps[place - 1].done.is_some_and(|done| done < now);
        }
        expected.insert(place, Step { when: When::At(now), action: Action::Check });

        let edited = session.text();
        assert_eq!(session.scenario().steps, expected, "{edited}");
        assert_eq!(edited.matches('#').count(), 3, "{edited}");
    });
}

#[test]
fn a_click_keeps_the_layout_with_or_without_voters() {
    for header in ["set client=java\n", "set voters=1,2,3\n"] {
        for (before, ms, after) in [
            (
                "# top\nat 1s  produce\n",
                0,
                "# top\nat 1ms kill 1\nat 1s  produce\n",
            ),
            (
                "at 1s  produce # a\n\n# b\nafter 2s pause-fetch 2,3 # c\n\nthen  check\n# d\n",
                1_999,
                "at 1s  produce # a\nat 2s kill 1\n\n# b\n# c\nat 3s pause-fetch 2,3\n\nthen  check\n# d\n",
            ),
        ] {
            let mut session = open(&format!("{header}{before}"));
            session.apply(Command::Seek(at(ms)));
            session.apply(Command::Act(Action::Kill(BrokerId(1))));
            assert_eq!(**session.text(), format!("{header}{after}"));
        }
    }
}

#[test]
fn a_setting_that_changes_the_leader_keeps_the_broker_that_a_step_targets() {
    let steps = "at 1s  produce\nat 2s kill leader # first\nthen  check\n";
    let mut session = open(steps);
    session.apply(set("replicas", "2,1,3"));
    assert_eq!(session.scenario().steps, open(steps).scenario().steps);
    let kept = "at 1s  produce\n# first\nat 2s kill 1\nthen  check\n";
    assert!(session.text().ends_with(kept), "{}", session.text());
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
