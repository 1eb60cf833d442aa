//! Warnings about a run that Kafka or a client library would not reproduce, or that was cut off.

use highwater_core::clients::Client;
use highwater_core::kafka::event::EventKind;
use highwater_core::scenario::Script;
use highwater_core::scenario::notices::invalid_configs;
use highwater_core::sim::{self, EVENT_LIMIT, Run};
use highwater_i18n::Text;
use highwater_i18n::warnings::script_warnings;
use highwater_summary::prevention::Prevention;
use highwater_summary::trial::AnalyzedRun;
use highwater_summary::{Analysis, Answer};

fn run(text: &str, most_events: u32) -> (Script, Run) {
    let script = Script::parse(&text.replace(" / ", "\n")).expect("a valid script");
    let run = sim::run_watched(script.scenario(), most_events, &mut |_, _| {});
    (script, run)
}

fn warnings_within(text: &str, most_events: u32) -> String {
    let (script, run) = run(text, most_events);
    let all = script_warnings(&Text::english(), &script, &run).into_iter();
    all.map(|warning| warning.text + "\n").collect()
}

fn warnings(text: &str) -> String {
    warnings_within(text, EVENT_LIMIT)
}

#[test]
fn equal_timeouts_are_rejected_from_4_0() {
    let of_version = |version| {
        warnings(&format!(
            "set version={version} client=java request.timeout.ms=10s delivery.timeout.ms=10s / produce"
        ))
    };
    assert!(of_version("4.1").contains("requires delivery.timeout.ms ≥ 10000 + 5 (linger.ms)"));
    assert!(!of_version("3.9").contains("ConfigException"));
}

#[test]
fn a_fix_that_upgrades_kafka_also_separates_equal_timeouts() {
    let (script, run) = run(
        "set version=3.9 request.timeout.ms=10s delivery.timeout.ms=10s / produce / then stop 2 \
         / then stop 3 / then power-loss 1 keep=0 / then await-fenced 1 / then start 1,2,3",
        EVENT_LIMIT,
    );
    let analysis = Analysis::of(&run);
    let prevention = Prevention::of(AnalyzedRun::new(&script, &analysis)).expect("a loss");
    assert!(!prevention.remedies.is_empty());
    for remedy in &prevention.remedies {
        let fixed = remedy.change.apply(&script).expect("valid settings");
        assert_eq!(invalid_configs(fixed.scenario(), Client::Java), []);
    }
}

#[test]
fn only_a_script_that_asks_for_elr_hears_that_its_release_has_none() {
    for (settings, is_noted) in [("", false), ("elr=off", false), ("elr=on", true)] {
        let found = warnings(&format!("set version=3.9 {settings} / produce"));
        assert_eq!(found.contains("has no ELR"), is_noted, "{settings}");
    }
}

#[test]
fn a_transaction_is_rejected_only_for_a_value_that_the_script_chose() {
    for (settings, send, is_rejected) in [
        ("rf=3", "", false),
        ("version=0.11", "", false),
        ("retries=0", "", true),
        ("acks=1", "", true),
        ("max.in.flight=6", "", true),
        ("rf=3", "acks=1", true),
    ] {
        let text = format!("set {settings} / begin-transaction / produce transactional {send}");
        assert_eq!(
            warnings(&text).contains("ConfigException"),
            is_rejected,
            "{text}"
        );
        assert!(!invalid_configs(run(&text, EVENT_LIMIT).0.scenario(), Client::Java).is_empty());
    }
}

#[test]
fn a_start_section_without_any_candidate_warns() {
    for (start, warns) in [
        ("start epoch=3", true),
        ("start leader=2", false),
        ("start isr=1 / broker 1 down", false),
        ("start elr=1 / broker 1 down", false),
    ] {
        assert_eq!(warnings(start).contains("empty ISR"), warns, "{start}");
    }
}

#[test]
fn librdkafka_would_not_expire_a_shared_batch_at_once() {
    for (client, sends, has_note) in [
        ("librdkafka", "traffic every 5s for 320s", true),
        ("java", "traffic every 5s for 320s", false),
        ("librdkafka", "traffic every 5s for 5s", false),
        ("librdkafka", "produce 3", false),
    ] {
        let script =
            format!("set client={client} / at 0 kill 1,2,3 / at 1s {sends} / at 310s start 1,2,3");
        let found = warnings(&script);
        assert_eq!(
            found.contains("its own deadline"),
            has_note,
            "{script}: {found}"
        );
    }
}

#[test]
fn a_cut_off_run_names_its_limit_and_a_remedy() {
    let found = warnings_within("at 0 traffic every 10s for 3h", 2_000);
    assert!(found.contains("2000 events"), "{found}");
    assert!(found.contains("Shorten the script"), "{found}");

    // The follower would need over an hour to catch up.
    let found = warnings(
        "start leader=1 isr=1,2 / broker 1 log=0:9000 hw=9000 / broker 2 log=0:9000 hw=9000 \
         / at 0 limit-fetch 3 1 / at 0 slow-fetch 3 500ms",
    );
    assert!(found.contains("may continue for 120"), "{found}");
}

#[test]
fn a_healthy_run_has_no_outage_wherever_it_is_cut_off() {
    for settings in ["acks=all", "acks=1", "acks=0", "consumer.reads.from=2"] {
        let script = format!("set {settings} / at 0 traffic every 10s for 3h");
        let (_, whole) = run(&script, 2_000);
        let mut events = whole.events.iter();
        let send = events.rfind(|event| matches!(event.kind, EventKind::ProduceCalled { .. }));
        let first = send.expect("a send").id.0;

        // What the answer says about waits, which includes a read replica's earlier ones.
        let claims = |most_events| {
            let answer = Answer::of(&run(&script, most_events).1);
            let entries = answer.entries.entries.len();
            let delays = [answer.writes, answer.reads].map(|part| part.delay().0);
            (delays, entries, answer.records_stay_hidden)
        };
        let before = claims(first - 10);
        assert!(
            before.0[0] == 0 && before.0[1] < 1_000,
            "{settings}: {before:?}"
        );
        for most_events in first..first + 60 {
            assert_eq!(
                claims(most_events),
                before,
                "{settings}, {most_events} events"
            );
        }
    }
}

#[test]
fn a_cut_off_run_still_reports_an_older_outage() {
    let (_, run) = run("at 0 traffic every 10s for 3h / at 1s stop 2,3", 2_000);
    assert!(run.cut_off && Answer::of(&run).writes.has_ongoing_outage());
}
