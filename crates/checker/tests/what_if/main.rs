//! The What if table's answers.

mod advice;
mod properties;
mod words;

use std::assert_matches;

use highwater_checker::what_if::text::RowText;
use highwater_checker::what_if::{
    self, AdviceGoal, Incident, LaggingOutcome, RowChange, SimulatedRun, WhatIf, WhatIfReport,
    WhatIfRow,
};
use highwater_checker::{Outcome, SettingOverrides, layout};
use highwater_core::scenario::Script;
use highwater_i18n::Text;

const SITES: &str = "voters=zone:a,zone:b,zone:c";
const TWO_AND_ONE: &str = "broker.rack=1:a,2:a,3:b";
const TWO_AND_TWO: &str = "rf=4 broker.rack=1:a,2:a,3:b,4:b";

fn query(settings: &str) -> SettingOverrides {
    settings
        .split(' ')
        .filter_map(|pair| pair.split_once('='))
        .collect()
}

fn cluster(settings: &str) -> Script {
    what_if::cluster(&query(settings)).expect("valid settings")
}

fn row(incident: Incident, settings: &str) -> (WhatIfRow, SimulatedRun) {
    let row = WhatIfRow::new(incident, &cluster(settings)).expect("a row");
    let run = SimulatedRun::of(&row.script).expect("a valid script");
    assert!(!run.answer.hit_limit, "{}", row.script);
    (row, run)
}

/// How long writes and reads are interrupted, in whole seconds. `None` if they do not resume.
fn stops(run: &SimulatedRun) -> [Option<u64>; 2] {
    [run.answer.writes, run.answer.reads].map(|part| match part.longest_outage {
        Some(stop) => stop.duration().map(|time| (time.0 + 500) / 1_000),
        None => Some(0),
    })
}

fn table(settings: &str) -> WhatIfReport {
    let table = WhatIf::new(query(settings), 1).expect("valid settings");
    table.last().expect("a report")
}

fn worded(incident: Incident, settings: &str) -> RowText {
    let (row, _) = row(incident, settings);
    RowText::new(&Text::english(), &cluster(settings), &row).expect("valid scripts")
}

#[test]
fn five_placements_lose_their_worst_zone() {
    // The lost zone holds the active controller.
    let resume = [Some(12), Some(12)];
    for (settings, expected, is_spread, note) in [
        (
            format!("broker.rack=1:a,2:b,3:c {SITES}"),
            resume,
            true,
            "writes stopped for 30 s",
        ),
        (
            format!("{TWO_AND_ONE} {SITES}"),
            [None, Some(12)],
            false,
            "may stay hidden",
        ),
        (
            format!("{TWO_AND_ONE} voters=1,2,3"),
            [None, None],
            false,
            "no election",
        ),
        (
            format!("{TWO_AND_TWO} {SITES}"),
            resume,
            false,
            "offline until the zone returns",
        ),
        (
            format!("{TWO_AND_TWO} {SITES} min.isr=3"),
            [None, Some(12)],
            true,
            "may stay hidden",
        ),
    ] {
        let (row, run) = row(Incident::Zone, &settings);
        assert_eq!(stops(&run), expected, "{settings}");
        assert!(run.answer.data.lost_records().is_empty());
        let notes =
            worded(Incident::Zone, &settings).notes(&Text::english(), &WhatIfReport::default());
        assert!(
            notes.iter().any(|one| one.text.contains(note)),
            "{settings}: {notes:?}"
        );
        match row.lagging.expect("a zone's row") {
            LaggingOutcome::Spread => assert!(is_spread, "{settings}"),
            LaggingOutcome::Offline(script) => {
                let lagging = SimulatedRun::of(&script).expect("a valid script");
                assert_eq!((is_spread, stops(&lagging)[1]), (false, None), "{script}");
            }
            LaggingOutcome::Lost(script) => panic!("{script}"),
        }
    }
}

#[test]
fn the_worst_zone_need_not_hold_the_first_replica() {
    let (_, run) = row(Incident::Zone, "broker.rack=1:a,2:b,3:b voters=1,2,3");
    assert_eq!(stops(&run), [None, None]);
}

#[test]
fn lagging_followers_lose_a_record_under_weak_settings() {
    for weak in ["unclean=true", "acks=1 min.isr=1 unclean=true"] {
        let (row, _) = row(Incident::Zone, &format!("{TWO_AND_ONE} {weak}"));
        assert_matches!(row.lagging, Some(LaggingOutcome::Lost(_)), "{weak}");
    }
}

#[test]
fn each_duration_follows_its_setting() {
    for (incident, settings, expected) in [
        (Incident::Restart, "", [Some(0), Some(0)]),
        (Incident::Crash, "", [Some(10), Some(10)]),
        (
            Incident::Crash,
            "broker.session.timeout.ms=18000",
            [Some(20), Some(20)],
        ),
        (Incident::Crash, "version=2.8", [Some(20), Some(20)]),
        (
            Incident::Crash,
            "version=2.8 defaults=lab",
            [Some(10), Some(10)],
        ),
        (Incident::Crash, "voters=1,2,3", [Some(12), Some(12)]),
        (
            Incident::Crash,
            "rf=2 min.isr=1 voters=1,2,3",
            [Some(12), Some(12)],
        ),
        (Incident::Crash, "rf=2", [None, Some(10)]),
        (Incident::Crash, "rf=1", [None, None]),
        (Incident::Unreachable, "client=java", [Some(30), Some(30)]),
        (
            Incident::Unreachable,
            "request.timeout.ms=15000",
            [Some(15), Some(30)],
        ),
        (Incident::Hang, "client=java", [Some(44), Some(0)]),
        (
            Incident::Hang,
            "replica.lag.time.max.ms=10000",
            [Some(14), Some(0)],
        ),
        (Incident::Hang, "acks=1", [Some(0), Some(0)]),
        (Incident::Two, "client=librdkafka", [None, Some(10)]),
        (Incident::Two, "min.isr=1", [Some(10), Some(10)]),
        (Incident::Two, "min.isr=1 voters=1,2,3", [None, None]),
        (
            Incident::Two,
            "rf=5 min.isr=3 voters=1,2,3,4,5",
            [Some(12), Some(12)],
        ),
    ] {
        assert_eq!(
            stops(&row(incident, settings).1),
            expected,
            "{incident:?} {settings}"
        );
    }
    assert!(row(Incident::Restart, "rf=2").1.answer.writes.delay().0 >= 10_000);
}

#[test]
fn a_loss_is_retold_without_manual_steps() {
    for settings in test_sample::of([
        "",
        "acks=1",
        "elr=off",
        "unclean=true min.isr=1",
        "version=2.8 rf=2 min.isr=1",
    ]) {
        let table = table(settings);
        let mut losses = 0;
        for check in table.loss_report.checks.into_iter().chain([table.restart]) {
            if let Some(Outcome::Violated {
                script: Some(script),
                ..
            }) = check.outcome
            {
                assert!(
                    !script.contains("manual") && !script.contains("metadata"),
                    "{settings}: {script}"
                );
                let run = SimulatedRun::of(&script).expect("a valid script");
                assert!(!run.answer.data.lost_records().is_empty(), "{script}");
                losses += 1;
            }
        }
        assert!(losses > 0, "{settings}");
    }
}

#[test]
fn advice_is_the_smallest_change_and_names_its_cost() {
    let advice = table("min.isr=1").advice.remove(0);
    assert_eq!(
        (advice.problem, advice.change),
        (AdviceGoal::Loss, query("min.isr=2"))
    );
    let stop = (RowChange::WritesStayStopped, Incident::Two);
    assert!(advice.costs.contains(&stop), "{:?}", advice.costs);

    let outage = |settings: &str| table(settings).advice.pop().expect("advice").change;
    assert_eq!(outage("rf=2"), query("rf=3"));
    assert_eq!(
        outage(&format!("{TWO_AND_ONE} voters=zone:a,zone:a,zone:b")),
        query("broker.rack=1:a,2:c,3:b voters=zone:a,zone:b,zone:c")
    );
    assert_eq!(outage("rf=2 voters=1,2"), query("rf=3 voters=1,2,3"));
    let six = "brokers=0,1,2,3,4,5 replicas=2,3,4 broker.rack=0:a,1:a,2:b,3:b,4:c,5:c";
    assert_eq!(outage(six), query("replicas=2,4,0"));
}

#[test]
fn a_new_replication_factor_keeps_the_number_of_zones() {
    let mut query = query(&format!("{TWO_AND_ONE} voters=1,2,3"));
    let zones = &mut layout::WantedZones::default();
    layout::set_replication_factor(&mut query, "4", zones);
    assert_eq!(query.value("broker.rack"), "1:a,2:a,3:b,4:b");
    layout::set_replication_factor(&mut query, "2", zones);
    assert_eq!(
        [query.value("broker.rack"), query.value("voters")],
        ["1:a,2:b,3:a", "1,2,3"]
    );
}

#[test]
fn voters_on_the_brokers_keep_a_zone_each_at_any_replication_factor() {
    let mut query = query("broker.rack=1:a,2:b,3:c voters=1,2,3");
    let zones = &mut layout::WantedZones::default();
    for (factor, racks, voters) in [
        ("5", "1:a,2:a,3:b,4:b,5:c", "1,3,5"),
        ("4", "1:a,2:a,3:b,4:c", "1,3,4"),
        ("2", "1:a,2:b,3:c", "1,2,3"),
        ("5", "1:a,2:a,3:b,4:b,5:c", "1,3,5"),
    ] {
        layout::set_replication_factor(&mut query, factor, zones);
        assert_eq!(
            [query.value("broker.rack"), query.value("voters")],
            [racks, voters]
        );
    }

    let cluster = what_if::cluster(&query).expect("valid settings");
    let row = WhatIfRow::new(Incident::Zone, &cluster).expect("a row");
    let run = SimulatedRun::of(&row.script).expect("a valid script");
    assert_eq!(stops(&run)[0], Some(12));
    assert_eq!((run.answer.writes.delay().0 + 50) / 100, 118);
}

#[test]
fn voters_on_the_brokers_follow_new_zones_and_other_voters_stay() {
    for (voters, expected) in [("1,2,3", "1,3,5"), ("2,3,4", "2,3,4")] {
        let mut query = query(&format!("rf=5 voters={voters}"));
        layout::set_zones(&mut query, Some("1:a,2:a,3:b,4:b,5:c"));
        assert_eq!(query.value("voters"), expected);
        layout::set_zones(&mut query, None);
        assert_eq!(query.value("voters"), voters);
    }
}

#[test]
fn the_zones_outlast_a_lower_replication_factor_until_others_are_chosen() {
    let mut query = query("");
    let zones = &mut layout::WantedZones::default();
    for racks in ["1:a,2:b,3:c", "1:a,2:a,3:b", "1:a,2:a,3:a"] {
        query.set("broker.rack", racks);
        for factor in ["1", "2", "3"] {
            layout::set_replication_factor(&mut query, factor, zones);
        }
        assert_eq!(query.value("broker.rack"), racks);
    }
}

#[test]
fn separate_voters_stay_a_choice_of_the_form_without_zones() {
    assert!(!layout::offers_dedicated_voters(&cluster("")));
    for (voters, sites) in [("zone:a,zone:a,zone:b", 2), ("zone:a,zone:b,zone:c", 3)] {
        let cluster = cluster(&format!("voters={voters}"));
        assert!(layout::offers_dedicated_voters(&cluster));
        assert_eq!(layout::dedicated_voters(&cluster, sites), voters);
    }
}
