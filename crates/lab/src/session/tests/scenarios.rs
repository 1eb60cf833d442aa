//! The built-in scenarios show what their names promise.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::Action;
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, labels};
use highwater_diagram::part::Parts;
use highwater_i18n::Text;

use highwater_summary::answer::Data;
use highwater_summary::trial::SettingsChange;

use super::{at, open, set};
use crate::session::{Command, RunResult, Session, library, naming};
use crate::toggle::Toggle;

const TRAFFIC: [&str; 3] = [
    "stalled-follower",
    "crash-or-shutdown",
    "rolling-restart-traffic",
];

fn snapshot(session: &Session) -> ClusterSnapshot {
    ClusterSnapshot::new(&session.result().run, session.playhead(), COLUMNS)
}

/// The time from send to acknowledgment of each record, in ms.
fn ack_waits(result: &RunResult) -> impl Iterator<Item = u64> {
    let records = result.verdict.records.iter();
    records.map(|record| record.acknowledged.unwrap().at.since(record.sent.at).0)
}

#[test]
fn traffic_continues_under_every_toggle_and_an_added_crash() {
    for id in TRAFFIC {
        let mut session = Session::new(id);
        let send_times = |result: &RunResult| -> Vec<_> {
            result
                .verdict
                .records
                .iter()
                .map(|record| record.sent.at.0)
                .collect()
        };
        let sends = send_times(session.result());
        assert!(
            sends.windows(2).all(|pair| pair[1] - pair[0] <= 350),
            "{id}"
        );
        for (toggle, value) in Toggle::ALL.into_iter().zip(["1", "3", "true", "off"]) {
            session.apply(Command::Compare(SettingsChange::of(toggle.name(), value)));
            let b = &session.compared().unwrap().result;
            assert!(!b.run.cut_off && send_times(b) == sends, "{id} {toggle:?}");
            session.apply(Command::CloseB);
        }
        session.apply(Command::Seek(at(1_100)));
        session.apply(Command::Act(Action::Kill(BrokerId(3))));
        assert!(
            session
                .text()
                .contains("repeat 4 after 250ms produce\nat 1.101s kill 3\n"),
            "{id}"
        );
        assert_eq!(send_times(session.result()), sends, "{id}");
    }
}

#[test]
fn stalls_come_from_a_stalled_follower_a_crash_or_a_high_min_isr() {
    for (link, records, expected) in [
        ("stalled-follower", usize::MAX, 10_000..11_000),
        ("stalled-follower&acks=1", usize::MAX, 0..10),
        ("crash-or-shutdown", 44, 0..1_100),
        ("crash-or-shutdown", usize::MAX, 7_000..12_000),
        ("rolling-restart-traffic", usize::MAX, 0..1_100),
        (
            "rolling-restart-traffic&min.insync.replicas=3",
            usize::MAX,
            4_000..8_000,
        ),
    ] {
        let session = Session::from_link(&format!("?scenario={link}&v=1"));
        let longest = ack_waits(session.result()).take(records).max().unwrap();
        assert!(expected.contains(&longest), "{link}: {longest}");
    }
}

#[test]
fn the_hw_scenarios_show_the_leos_that_decide_the_hw() {
    let brokers = snapshot(&Session::of_widget("?scenario=leo-6-4-5&show=cluster").0).brokers;
    let leos: Vec<_> = brokers.iter().map(|replica| replica.leo.0).collect();
    assert_eq!((leos, brokers[0].hw.0), (vec![6, 4, 5], 4));

    let old = snapshot(&Session::from_link("?scenario=hw-6-4-5&at=1700&v=1"));
    let words = labels::describe_cluster(&Text::english(), &old, Parts::ALL);
    assert!(
        words.contains("leader sees LEO 4") && words.contains("leader sees LEO 5"),
        "{words}"
    );
}

#[test]
fn a_script_with_a_former_title_is_still_recognized() {
    let entry = library::find("input-lost-response").unwrap();
    let session = open(&entry.text.replace(entry.title(), "The answer is lost"));
    assert_eq!(naming::library_entry(&session).unwrap().id, entry.id);
}

#[test]
fn fewer_brokers_shorten_a_scenario_until_they_are_restored() {
    let link = "?scenario=input-isr-two&replication.factor=2&v=1";
    let mut session = Session::from_link(link);
    assert!(session.errors().is_empty() && naming::is_shortened(&session));
    assert_eq!(
        naming::name(&Text::english(), &session),
        "Are two copies enough?"
    );
    assert_eq!(session.link(None), link);
    session.apply(set("replication.factor", "3"));
    assert_eq!(session.text(), Session::new("input-isr-two").text());
}

#[test]
fn the_textbook_scenarios_end_as_their_figures_say() {
    let data = |link| {
        Session::from_link(&format!("?scenario={link}&v=1"))
            .result()
            .answer()
            .data
            .clone()
    };
    for (link, lost) in [
        ("split-brain", &[1, 2][..]),
        ("split-brain&min.insync.replicas=2", &[]),
        ("split-brain&unclean=false", &[]),
        ("two-restarts", &[2]),
        ("two-restarts&kafka.version=0.11", &[]),
        ("acks-with-retries&acks=0", &[2]),
        ("acks-with-retries&acks=1", &[2]),
    ] {
        assert_eq!(data(link).lost_records(), lost, "{link}");
    }
    assert_eq!(data("acks-with-retries&acks=all"), Data::NothingLost);
    assert_eq!(data("lost-ack"), Data::Duplicated(vec![1], 2));
    assert_eq!(data("lost-ack&enable.idempotence=true"), Data::NothingLost);
}
