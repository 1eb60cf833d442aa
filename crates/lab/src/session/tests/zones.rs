//! Scripts with zones and voters.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, LogStyle, Row};
use highwater_diagram::part::Parts;
use highwater_i18n::Text;

use crate::controls::Controls;
use crate::session::{Command, RunResult, Session};

fn open(text: &str) -> Session {
    let mut session = Session::default();
    session.apply(Command::OpenText(text.to_owned()));
    session
}

fn loses_controller(result: &RunResult) -> bool {
    let steps = &result.run.scenario.steps;
    steps
        .iter()
        .any(|step| step.action == Action::KillController)
}

fn at_end(session: &Session) -> ClusterSnapshot {
    let result = session.result();
    ClusterSnapshot::with_zones(
        &result.script,
        &result.run,
        result.index(),
        result.end(),
        LogStyle::Cells(COLUMNS),
    )
}

#[test]
fn links_expand_after_their_parameters() {
    let two_zones = "broker.rack=1:a,2:a,3:b";
    let link = format!("?scenario=zone-loss&{two_zones}&voters=1,2,3&b.voters=none");
    for link in [link.clone(), Session::from_link(&link).link(None)] {
        let session = Session::from_link(&link);
        assert_eq!(session.opened().expect("a link").mistakes, [], "{link}");
        assert!(loses_controller(session.result()), "{link}");
        assert!(
            !loses_controller(&session.compared().expect("B").result),
            "{link}"
        );
    }
    let session = Session::from_link(&format!("?scenario=zone-loss&voters=1,2,3&b.{two_zones}"));
    assert!(!loses_controller(session.result()));
    assert!(loses_controller(&session.compared().expect("B").result));
    let session = Session::from_link("?scenario=zone-loss&voters=1,7");
    assert_eq!(session.opened().expect("a link").mistakes.len(), 1);
}

#[test]
fn a_changed_setting_keeps_the_zone_steps() {
    let mut session = open("set broker.rack=1:a,2:b,3:c\nat 1s kill zone:a\n");
    for (name, value) in [
        ("voters", "1,2,3"),
        ("acks", "1"),
        ("broker.rack", "1:a,2:a,3:b"),
    ] {
        let (name, value) = (name.to_owned(), value.to_owned());
        session.apply(Command::SetSetting { name, value });
    }
    assert!(
        session.text().ends_with("at 1s kill zone:a\n"),
        "{}",
        session.text()
    );
    assert!(loses_controller(session.result()));
    session.apply(Command::Undo);
    assert!(!loses_controller(session.result()));
}

#[test]
fn an_action_keeps_the_statements_around_it() {
    let header = "set broker.rack=1:a,2:a,3:b voters=1,2,3\n";
    let mut session = open(&format!(
        "{header}repeat 4 after 1s produce\n# outage\nafter 1s kill zone:a\n"
    ));
    session.apply(Command::Seek(super::at(3_500)));
    session.apply(Command::ActOnZone("isolate zone:b".to_owned()));
    let steps = "repeat 3 after 1s produce\nat 3.501s isolate zone:b\nat 4s produce\n# outage\nafter 1s kill zone:a\n";
    assert_eq!(**session.text(), format!("{header}{steps}"));
}

#[test]
fn free_play_fails_and_restarts_a_zone() {
    let mut session = open("set broker.rack=1:a,2:b,3:a voters=zone:a,zone:a,zone:c\n");
    let broker = |id| Row::Node(Node::Broker(BrokerId(id)));
    assert_eq!(
        at_end(&session).rows_grouped_by_zone(Parts::ALL)[1..7],
        [
            Row::Zone(0),
            broker(1),
            broker(3),
            Row::Zone(1),
            broker(2),
            Row::Zone(2)
        ]
    );
    for (label, works) in [("Fail the zone", false), ("Restart the zone", true)] {
        let before = at_end(&session);
        let offer = Controls::All.zone_controls(&Text::english(), &before, &before.zones.all[0]);
        assert_eq!(offer.buttons[0].label, label);
        session.apply(Command::Last);
        session.apply(offer.buttons[0].command.clone());
        let after = at_end(&session);
        assert_eq!(
            (after.controller_up, &after.zones.all[0].controllers[..]),
            (works, &[works; 2][..])
        );
    }
}

#[test]
fn a_step_on_a_zone_is_one_scene() {
    let session = open(
        "set broker.rack=1:a,2:a,3:b voters=1,2,zone:c\n\
         at 1s kill zone:c\nat 2s isolate zone:b\nat 3s kill zone:a\nat 4s kill 3\n",
    );
    let RunResult { run, scenes, .. } = &**session.result();
    let index = session.result().index();
    let title = |scene| {
        highwater_diagram::story::scene_title(&Text::english(), run, index, scene, run.end())
    };
    assert_eq!(
        scenes.all().iter().map(title).collect::<Vec<_>>()[..4],
        [
            "Zone c goes down",
            "Zone b is cut off from the others",
            "Zone a goes down",
            "Broker 3 crashes"
        ]
    );
}
