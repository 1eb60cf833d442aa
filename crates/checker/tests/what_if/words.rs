//! The words of the table.

use highwater_checker::LossChecks;
use highwater_checker::text::headline;
use highwater_checker::what_if::{self, Incident, SimulatedRun, WhatIfReport, text};
use highwater_i18n::Text;
use highwater_i18n::answer::Severity;

use crate::{SITES, TWO_AND_TWO, cluster, query, table, worded};

#[test]
fn a_default_that_is_not_the_releases_is_pointed_out() {
    let defaults = |of| text::describe_defaults(&Text::english(), &query(of), &cluster(of));
    assert!(defaults("version=4.0").contains("ELR off"));
    assert!(defaults("version=2.8").contains("acks=1"));
    for chosen in [
        "",
        "version=2.8 acks=all",
        "version=4.0 elr=on",
        "client=sarama",
    ] {
        let words = defaults(chosen);
        assert!(
            words.ends_with("defaults to min.insync.replicas=1."),
            "{words}"
        );
    }
    assert!(!defaults("version=4.0 defaults=kafka").contains("Unlike"));
    assert_eq!(cluster("client=sarama").get("acks").as_deref(), Some("1"));
    assert_eq!(cluster("defaults=kafka").settings().min_insync_replicas, 1);
}

#[test]
fn a_loss_states_its_condition_and_a_change_its_effect() {
    let english = Text::english();
    let (without, with) = (table("elr=off"), table("elr=on"));
    let condition = "if both followers have already left the ISR";
    assert!(headline(&english, &without.loss_report).contains(condition));
    let cell = worded(Incident::PowerLoss, "elr=off").data(&english, &without);
    assert_eq!(cell.note, condition);

    let change = text::describe_settings_change(
        &english,
        ["eligible.leader.replicas", "acks"].into_iter(),
        [&cluster("elr=off"), &cluster("elr=on")],
        &what_if::effects(&without, &with),
    );
    let expected = "You changed to ELR on (eligible.leader.replicas.version=1). That prevents the loss after “A machine \
                    goes silent” and “A machine loses power”.";
    assert_eq!(change.as_deref(), Some(expected));
}

#[test]
fn a_zone_can_lose_what_its_broker_can() {
    let settings = "version=3.7 rule.controller=zookeeper unclean=true broker.rack=1:a,2:b,3:c";
    let (english, report) = (Text::english(), table(settings));
    let zone = worded(Incident::Zone, settings);
    assert_eq!(zone.data(&english, &report).value, "can lose a record");
    let notes = zone.notes(&english, &report);
    assert!(notes.iter().all(|note| !note.text.contains("two zones")));
}

#[test]
fn each_time_names_its_setting() {
    for (incident, settings, expected) in [
        (Incident::Crash, "", "broker.session.timeout.ms = 9 s"),
        (
            Incident::Crash,
            "version=2.8",
            "zookeeper.session.timeout.ms = 18 s",
        ),
        (
            Incident::Crash,
            "voters=1,2,3",
            "controller.quorum.fetch.timeout.ms",
        ),
        (Incident::Restart, "rf=2", "the stopped broker"),
        (Incident::Unreachable, "", "request.timeout.ms = 30 s"),
        (Incident::Hang, "", "replica.lag.time.max.ms = 30 s"),
        (Incident::NetworkPartition, "", "metadata.max.age.ms"),
    ] {
        let words = worded(incident, settings).timeouts;
        assert!(words.contains(expected), "{incident:?}: {words}");
    }
}

#[test]
fn another_clients_own_time_has_no_number() {
    for client in ["kafkajs", "librdkafka"] {
        let row = worded(Incident::Unreachable, &format!("client={client}"));
        assert!(row.writes.depends_on_client && row.reads.depends_on_client);
        assert!(!row.writes.value.contains("30"), "{}", row.writes.value);
    }
    let crash = worded(Incident::Crash, "client=librdkafka");
    assert!(!crash.writes.depends_on_client);
    let settings = "client=kafkajs";
    let rows = [worded(Incident::Unreachable, settings)];
    let caveats = text::caveats(
        &Text::english(),
        &cluster(settings),
        &rows,
        &Default::default(),
    );
    assert!(caveats.concat().contains("retries a silent leader"));
}

#[test]
fn a_lasting_outage_is_red() {
    let hidden = worded(Incident::Two, "version=3.7 acks=1").reads;
    assert_eq!(hidden.value, "new records stay hidden");
    assert_eq!(hidden.severity, Some(Severity::Loss));
    let two = worded(Incident::Two, "");
    assert_eq!(two.writes.severity, Some(Severity::Loss));
    assert_eq!(two.reads.severity, Some(Severity::Warning));
}

#[test]
fn warnings_name_the_broker_and_the_controller() {
    let warnings = |of| text::warnings(&Text::english(), &cluster(of)).concat();
    assert!(warnings("broker.rack=1:a,2:b").starts_with("Broker 3 has no broker.rack."));
    assert!(warnings("version=3.7 unclean=true").contains("3.7 with KRaft"));
    assert_eq!(warnings("version=3.0 broker.rack=1:a,2:b,3:c"), "");
}

#[test]
fn an_isolated_only_replica_causes_an_outage_if_another_broker_has_newer_metadata() {
    for (settings, severity) in [
        ("rf=1 brokers=1,2,3", Severity::Loss),
        ("rf=1 brokers=1", Severity::Good),
    ] {
        let row = worded(Incident::NetworkPartition, settings);
        assert_eq!(
            [row.writes.severity, row.reads.severity],
            [Some(severity); 2],
            "{settings}"
        );
    }
}

#[test]
fn writes_that_keep_being_lost_are_not_called_a_short_outage() {
    let (english, report) = (Text::english(), WhatIfReport::default());
    for (incident, acks, value, note) in [
        (Incident::Unreachable, "0", "vanish unnoticed", "no error"),
        (Incident::PowerLoss, "0", "vanish unnoticed", "no error"),
        (
            Incident::NetworkPartition,
            "1",
            "acknowledged, then lost",
            "keeps acknowledging",
        ),
    ] {
        let row = worded(incident, &format!("version=3.9 min.isr=1 acks={acks}"));
        assert_eq!(row.writes.value, value);
        assert_eq!(
            row.writes.note,
            "until the producer learns of the new leader"
        );
        assert_eq!(row.data(&english, &report).severity, Some(Severity::Loss));
        let notes = row.notes(&english, &report).remove(0).text;
        assert!(notes.contains(note) && notes.contains("50 s"), "{notes}");
    }
    let other_client = worded(Incident::Unreachable, "client=kafka-go").notes(&english, &report);
    assert!(!other_client[0].text.contains("50 s"));
}

#[test]
fn reads_show_the_worse_run() {
    let row = worded(Incident::Hang, "version=4.0 rf=2 min.isr=1 voters=1,2");
    assert_eq!(row.reads.value, "new records stay hidden");
}

#[test]
fn reads_give_their_delay_while_writes_stay_rejected() {
    let reads = |settings| worded(Incident::Hang, settings).reads.value;
    assert!(
        reads("version=3.6 rf=2").contains("44.4"),
        "{}",
        reads("version=3.6 rf=2")
    );
    assert_eq!(reads("rf=2"), "new records stay hidden");
    for settings in test_sample::of(["version=3.6 rf=2", "rf=2"]) {
        let third_replica = table(settings).advice.pop().expect("advice");
        assert_eq!(third_replica.change, query("rf=3"));
        assert_eq!(third_replica.costs, [], "{settings}");
    }
}

#[test]
fn a_rolling_restart_can_lose_what_the_followers_have_not_fetched() {
    let data = |settings| {
        let mut reports = what_if::WhatIf::new(query(settings), 1).expect("valid settings");
        let report = reports
            .find(|report| report.restart.outcome.is_some())
            .expect("a search");
        worded(Incident::Restart, settings).data(&Text::english(), &report)
    };
    for settings in ["acks=1", "acks=0", "version=2.8 acks=1"] {
        let cell = data(settings);
        assert_eq!(cell.value, "can lose a record");
        assert_eq!(
            cell.note,
            "if the followers have not fetched the record yet"
        );
        let run = SimulatedRun::of(&cell.script.expect("a script")).expect("a valid script");
        assert_eq!(run.run.scenario.settings, *cluster(settings).settings());
        assert!(run.script.contains(" stop "), "{}", run.script);
        assert!(!run.answer.data.lost_records().is_empty(), "{}", run.script);
    }
    for settings in ["", "acks=1 rf=1"] {
        assert_eq!(data(settings).note, "in one run");
    }
}

#[test]
fn the_zone_that_stops_writes_is_named() {
    let words = |of| text::describe_critical_zones(&Text::english(), &cluster(of), &table(of));
    let expected = "Losing zone b stops writes until it is repaired. The change under the table prevents that, with \
                    replicas in at least three zones.";
    assert_eq!(words("broker.rack=1:a,2:b,3:b").as_deref(), Some(expected));
    assert_eq!(words("acks=1 broker.rack=1:a,2:b,3:c"), None);
}

#[test]
fn my_clusters_upgrade_warns_about_min_isr() {
    let cluster = query("version=3.1 rf=2").cluster().expect("valid settings");
    let report = LossChecks::new(cluster, 1).last().expect("a report");
    let words = highwater_checker::text::advice(&Text::english(), &report, 2).expect("advice");
    assert!(
        words.contains("before ELR is enabled or an upgrade is finalized"),
        "{words}"
    );
    assert!(words.contains("“Upgrading”"), "{words}");
}

#[test]
fn a_zone_without_advice_says_so() {
    let words = |voters| {
        let of = format!("{TWO_AND_TWO} {voters}");
        text::describe_critical_zones(&Text::english(), &cluster(&of), &table(&of))
    };
    let expected = "Losing zone a stops writes until it is repaired. No change that was tried cures everything. The voters \
                    need a third zone, so that no zone has half of them.";
    assert_eq!(
        words("voters=zone:a,zone:a,zone:b").as_deref(),
        Some(expected)
    );
    assert_eq!(words(SITES), None);
}

#[test]
fn the_headline_says_if_one_broker_stops_writes() {
    let words = |of| text::headline(&Text::english(), &cluster(of), &table(of));
    for of in test_sample::of(["rf=2 version=3.9", "rf=1 acks=1"]) {
        assert!(words(of).contains("A restart or crash of any one"), "{of}");
        for broker in &cluster(of).settings().replicas {
            for fault in ["stop", "kill"] {
                let script = format!("set {of}\nat 1s {fault} {broker}\nat 30s produce");
                let run = SimulatedRun::of(&script).expect("a valid script");
                assert_eq!(crate::stops(&run)[0], None, "{script}");
            }
        }
    }
    assert!(words("rf=2 min.isr=1 voters=1").contains("one broker can stop writes"));
    assert!(!words("rf=2 acks=1").contains("writes"));
}

#[test]
fn a_change_claims_nothing_that_the_tables_do_not_show() {
    let describe = |name, settings: [&str; 2]| {
        let [before, after] = settings.map(table);
        let [old, new] = settings.map(cluster);
        let effects = what_if::effects(&before, &after);
        text::describe_settings_change(&Text::english(), [name].into_iter(), [&old, &new], &effects)
            .expect("a change")
    };

    // After two crashes, nothing new becomes readable with either value.
    let acks = describe("acks", ["acks=1", "acks=all"]);
    assert!(!acks.contains("Reads then resume"), "{acks}");
    // The new row of a zone's failure has a lasting outage.
    let zones = describe("broker.rack", ["", "broker.rack=1:a,2:a,3:b"]);
    assert!(!zones.contains("No loss or time"), "{zones}");
}

#[test]
fn reads_below_min_isr_lead_with_what_lasts() {
    for (incident, settings) in [
        (Incident::Zone, "broker.rack=1:a,2:a,3:b"),
        (Incident::Two, ""),
        (Incident::Crash, "rf=2"),
        (Incident::Crash, "min.isr=3"),
        (Incident::Unreachable, "rf=2 client=librdkafka"),
    ] {
        let reads = worded(incident, settings).reads;
        assert_eq!(reads.value, "nothing new becomes readable", "{settings}");
        assert!(reads.note.starts_with("below min ISR until repaired"));
    }

    let zones = "broker.rack=1:a,2:a,3:b";
    let notes = worded(Incident::Zone, zones).notes(&Text::english(), &table(zones));
    let silent = notes.iter().find(|it| it.text.contains("goes silent"));
    assert!(silent.is_some_and(|it| it.text.contains("nothing new becomes readable")));

    let two = worded(Incident::Two, "").reads;
    assert!(two.note.ends_with("older records: stopped for 9.5 s"));
    assert_eq!(worded(Incident::Crash, "").reads.value, "stopped for 9.5 s");
}

#[test]
fn with_one_replica_two_crashes_report_no_change() {
    let single = table("rf=1 min.isr=1");
    assert!(single.row(Incident::Two).is_some());
    for other in ["", "min.isr=1"].map(table) {
        for (before, after) in [(&single, &other), (&other, &single)] {
            let effects = what_if::effects(before, after);
            let changes = |incident| effects.iter().any(|(_, it)| *it == incident);
            assert!(changes(Incident::Crash) && !changes(Incident::Two));
        }
    }
}
