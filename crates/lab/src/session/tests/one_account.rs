//! Incidents on which two views once disagreed.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::cluster::labels::status_labels;
use highwater_diagram::part::Parts;
use highwater_diagram::timeline::NoLatency;
use highwater_i18n::Text;
use highwater_i18n::answer::format_part;
use highwater_summary::{Part, Severity};

use super::{at, open};
use crate::session::present::Present;
use crate::session::{Session, views};

/// Opens 90 s of traffic with `steps`, which are separated by " / ".
pub(super) fn incident(settings: &str, steps: &str) -> Session {
    let steps = steps.replace(" / ", "\n");
    open(&format!(
        "set client=java {settings}\ntraffic every 500ms for 90s\n{steps}\n"
    ))
}

/// The description of Charts during live play.
fn live_charts(session: &Session, ms: u64) -> String {
    let text = Text::english();
    let timelines = views::timelines_up_to(session, &views::timelines(session), at(ms));
    let options = views::timeline_options(session, Parts::ALL);
    views::live_charts(&text, session, &timelines, &options).describe(None, &Text::english())
}

fn story(session: &Session) -> String {
    let text = Text::english();
    let story = views::story(&text, session);
    let rows = story.rows.iter();
    let lines = rows.flat_map(|row| row.describe(&text, &story.brokers));
    lines.collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

#[test]
fn reads_is_as_late_as_the_longest_wait_of_its_chart() {
    let text = Text::english();
    let session = incident("", "at 2.701s slow-fetch 3 10s");
    let answer = session.result().answer();
    let sends = &views::timelines(&session)[0].sends;
    let highest = sends.iter().filter_map(|send| send.readable.ok()).max();
    assert_eq!(answer.longest_send_to_read.unwrap().duration(), highest);

    let from_append = answer.reads.longest_wait.unwrap().length();
    assert!(from_append < Millis(11_000) && highest > Some(Millis(50_000)));
    let time = highwater_i18n::impact::duration(highest.unwrap());
    let tile = format_part(&text, answer, Part::Reads);
    assert_eq!(tile.value, format!("up to {time} late"));
}

#[test]
fn reads_is_not_green_while_records_wait_in_the_producer() {
    let text = Text::english();
    let session = incident("", "at 3.1s stop 2 / at 7.1s stop 3");
    let reads = Present::new(&text, session.result(), at(15_000)).tile(Part::Reads);
    assert_eq!(reads.value_with_note(&text), "nothing new for 7 s");
}

#[test]
fn writes_counts_the_failed_sends_that_its_chart_calls_unknown() {
    let text = Text::english();
    let session = incident("min.isr=3", "at 5s kill 2");
    let sends = &views::timelines(&session)[0].sends;
    let unknown = sends.iter().filter(|it| it.ack == Err(NoLatency::Unknown));
    assert_eq!(unknown.map(|it| it.records.count).sum::<u64>(), 5);

    let result = session.result();
    let live = Present::new(&text, result, result.run.end()).tile(Part::Writes);
    for tile in [live, format_part(&text, result.answer(), Part::Writes)] {
        let note = tile.note;
        assert!(
            note.ends_with("171 sends failed, 5 with an unknown result"),
            "{note}"
        );
    }
}

#[test]
fn writes_to_a_replaced_leader_are_shown_as_lost() {
    let text = Text::english();
    let session = incident("acks=1", "at 5.2s isolate 1");
    let writes = |ms| Present::new(&text, session.result(), at(ms)).tile(Part::Writes);
    assert_eq!(writes(10_000).severity, Severity::Good);
    assert_eq!(writes(22_000).value, "being lost");

    let charts = live_charts(&session, 22_000);
    assert!(
        charts.contains("lacks 16 acked records at its election"),
        "{charts}"
    );
    let snapshot = session.result().cluster_snapshot(at(22_000), false);
    let consumer = highwater_core::kafka::message::Node::Consumer;
    let labels = status_labels(&text, &snapshot, consumer, Parts::ALL);
    assert_eq!(labels.last().unwrap().text, "polls replaced leader 1");
}

#[test]
fn a_held_link_stops_writes_as_a_cut_one_does() {
    let outage = |step| incident("", step).result().answer().writes.longest_outage;
    let held = outage("at 2s hold 3 1");
    assert!(held.is_some_and(|outage| outage.length() > Millis(40_000)));
    assert_eq!(held, outage("at 2s cut 3 1"));

    let charts = live_charts(&incident("", "at 2s hold 3 1"), 9_000);
    assert!(
        charts.contains("Broker 3: link to broker 1 held"),
        "{charts}"
    );
}

#[test]
fn story_and_charts_call_the_last_known_leaders_election_unclean() {
    let session =
        open("set rf=2 min.isr=1\nthen produce\nthen stop 2\nthen kill 1\nafter 15s start 1\n");
    let charts =
        views::charts(&Text::english(), &session, Parts::ALL).describe(None, &Text::english());
    for view in [story(&session), charts] {
        assert!(view.contains("nclean election"), "{view}");
    }
}

#[test]
fn a_partition_without_a_leader_names_its_unavailable_elr() {
    let story = story(&incident(
        "",
        "at 3.1s stop 2 / at 7.1s stop 3 / at 16s kill 1",
    ));
    assert!(
        story.contains("brokers 1 and 3 are in the ELR, but unavailable"),
        "{story}"
    );
}

#[test]
fn followers_are_not_blamed_for_the_hw_of_a_leader_that_is_cut_off() {
    let session = incident("", "at 5s pause-fetch 2 / at 20s isolate 1");
    let [before, after] = [15_000, 25_000].map(|ms| live_charts(&session, ms));
    assert!(
        before.contains("HW: stuck: waits for broker 2;"),
        "{before}"
    );
    assert!(
        after.contains("HW: stuck: waits for broker 2, stuck: leader cut off;"),
        "{after}"
    );
}
