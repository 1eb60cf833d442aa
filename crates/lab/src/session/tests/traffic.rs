//! A script with a `traffic` step, through edits, links and comparisons.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::{Action, Traffic};
use highwater_i18n::Text;
use highwater_i18n::step::step_of_run;

use super::{at, open, set};
use crate::session::{Command, Session};

#[test]
fn traffic_outlives_clicks_settings_links_and_undo() {
    for header in ["set client=java", "set client=java voters=1,2,3"] {
        let text = format!("{header}\ntraffic every 300ms for 5s\nat 4s stop leader\n");
        let mut session = open(&text);
        session.apply(Command::Seek(at(2_000)));

        for edit in [
            Command::Act(Action::Stop(BrokerId(3))),
            set("acks", "1"),
            set("kafka.version", "2.8"),
        ] {
            session.apply(edit);
            // The click has extended the traffic.
            let traffic = session.scenario().steps[0].action.traffic();
            assert_eq!(traffic, Some(Traffic::new(Millis(300), Millis(65_000))));
            assert_eq!(session.result().verdict.records.len(), 216);

            let linked = Session::from_link(&session.link(None));
            assert_eq!(linked.scenario(), session.scenario());
        }
        assert_eq!(session.result().times[1], Millis(2_001));

        for _ in 0..3 {
            session.apply(Command::Undo);
        }
        assert_eq!(**session.text(), *text);
    }
}

#[test]
fn a_send_amid_traffic_is_labelled_with_its_own_records() {
    let session = open("traffic every 1s for 9s\nat 2.5s produce 2\n");
    let label = step_of_run(&Text::english(), &session.result().run, 1);
    assert_eq!(label, "send m3–m4");
}

#[test]
fn only_plain_sends_get_the_caveat_about_batching() {
    for (sends, has_caveat) in [
        ("repeat 30 after 500ms produce", true),
        ("traffic every 500ms for 15s", false),
    ] {
        let session = open(&format!("set client=java\nat 0 slow 3 1 2s\n{sends}\n"));
        assert_eq!(
            session.result().answer().writes.is_wait_unbatched,
            has_caveat
        );
    }
}

#[test]
fn the_toggles_trade_lost_records_for_a_longer_outage() {
    let open_with =
        |flip| Session::from_link(&format!("?scenario=four-toggles-traffic&{flip}&v=1"));

    for (flip, last) in [
        ("acks=all", 18),
        ("acks=1", 28),
        ("acks=0", 28),
        ("min.isr=1", 28),
    ] {
        let session = open_with(flip);
        let records = session.result().verdict.records.iter();
        let lost = records.filter(|record| !record.in_final_log);
        assert!(lost.map(|record| record.record).eq(9..=last), "{flip}");
    }
    for (flip, stopped) in [
        ("elr=on", 14_500),
        ("unclean=off", 23_100),
        ("min.isr=3", 28_500),
    ] {
        let session = open_with(flip);
        assert_eq!(session.result().verdict.lost().count(), 0, "{flip}");
        let outage = session.result().answer().writes.longest_outage.unwrap();
        assert!(
            outage.length().0.abs_diff(stopped) < 500,
            "{flip}: {outage:?}"
        );
    }
}

#[test]
fn a_producer_without_a_queue_is_an_error_until_it_is_changed_back() {
    let mut session = Session::new("four-toggles-traffic");
    session.apply(set("producer.metadata", "fresh"));
    assert_eq!(session.errors()[0].found, "producer.metadata=fresh");

    session.apply(set("producer.metadata", "cached"));
    assert_eq!(**session.errors(), []);
    assert!(session.scenario().has_traffic());
}
