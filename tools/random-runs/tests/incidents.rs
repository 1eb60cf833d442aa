//! Regression tests: runs the experiments on fault sequences that the random generators seldom
//! produce.

use highwater_core::scenario::{Scenario, parse};
use highwater_core::sim;
use highwater_summary::{Answer, Service, WaitReason};
use random_runs::claims::{
    check_idle_outages, check_recovery_claims, check_settings_named_as_cause, deciding_timeouts,
};
use random_runs::findings::check_findings;
use random_runs::prevention::check_prevention_advice;
use random_runs::unused_settings::check_unused_settings;
use random_runs::views::charts::check_tracks;
use random_runs::{Case, Tally, run_seed};

/// Parses a script with " / " between its lines.
fn script(text: &str) -> Case {
    let scenario = parse(&text.replace(" / ", "\n")).expect("a valid script");
    scenario.into()
}

#[test]
fn outages_without_an_end_are_reported() {
    for text in [
        "set client=java voters=1,2,3 / then produce / then kill 2,3 / then produce",
        "set client=java / then cut producer 1 / then produce",
        "then cut consumer 1 / then produce",
        "set producer.metadata=fresh enable.idempotence=true retries=1 / then produce / then produce to=2 / then produce",
        "at 3s restart-consumer 0 epoch=2",
        "set client=java rf=2 min.insync.replicas=1 unclean.leader.election.enable=true isolation.level=read_committed \
         / then begin-transaction / then produce transactional / then stop 2 / then cut consumer 1 \
         / then commit-transaction / then stop 1 / then start 2",
    ] {
        let checked = check_recovery_claims(&script(text));
        assert!(
            checked.as_ref().is_ok_and(|n| *n > 0),
            "{text}: {checked:?}"
        );
    }
}

#[test]
fn a_producer_whose_sequence_wraps_catches_up_with_the_leader() {
    for (sequence, is_stopped) in [(2_147_483_647, false), (2_147_483_646, false), (7, true)] {
        let case = script(&format!(
            "set enable.idempotence=true retries=1 producer.metadata=fresh \
             / at 0 produce / at 469ms produce seq={sequence}"
        ));
        let writes = Answer::of(&sim::run(&case)).writes;
        assert_eq!(writes.endless, is_stopped, "{sequence}");
        let checked = check_recovery_claims(&case);
        assert!(checked.is_ok(), "{sequence}: {checked:?}");
    }
}

#[test]
fn a_thawed_broker_that_leads_an_old_epoch_for_a_moment_does_not_raise_the_hw() {
    let checked = check_tracks(&script(
        "set replicas=2,3,4,1 replica.fetch.backoff.ms=3000 metadata.latency=30ms / then kill 2 \
         / after 2.841s start 2 / then resume-fetch 4 / then produce acks=0 \
         / after 4.289s produce 11 acks=0 / after 19ms kill 3 / after 17ms start 3 \
         / at 9.09s freeze 2 / then fetch 4 rounds=3 / after 6ms stop 3 / then cut-controller 4 \
         / after 102ms fetch 3 / then thaw 2",
    ));
    assert!(checked.as_ref().is_ok_and(|n| *n > 0), "{checked:?}");
}

#[test]
fn later_sends_confirm_the_outage_that_follows_a_fenced_leader() {
    let text = "set client=java min.isr=1 / start leader=1 isr=1 / at 0 isolate 1 / at 15s produce";
    for ending in ["", " / at 20m check"] {
        assert_eq!(
            check_recovery_claims(&script(&format!("{text}{ending}"))),
            Ok(1),
            "{ending}"
        );
    }
}

#[test]
fn a_send_confirms_an_idle_outage_unless_it_waits_for_a_former_leader() {
    for (fault, claims) in [
        ("kill 1", 1),
        ("kill 3", 1),
        ("blackhole 1", 0),
        ("isolate 1", 0),
    ] {
        let scenario = script(&format!("set client=java / at 1s {fault}"));
        assert_eq!(check_idle_outages(&scenario), Ok(claims), "{fault}");
    }
}

fn settings_named_as_cause(scenario: &Scenario) -> Vec<&'static str> {
    let timeouts = deciding_timeouts(&Answer::of(&sim::run(scenario)));
    timeouts.iter().map(|timeout| timeout.setting).collect()
}

#[test]
fn a_cause_names_only_a_setting_that_decided_the_wait() {
    for (text, irrelevant) in [
        // The step has its own timeout.
        (
            "set retries=9 broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=125 / at 0 freeze 1 / at 300 produce timeout=7.7s",
            "request.timeout.ms",
        ),
        // The first back-off is not capped, although it equals the maximum.
        (
            "set retries=3 retry.backoff.ms=300 retry.backoff.max.ms=300 link.latency=40ms / at 7s produce lose=request",
            "retry.backoff.max.ms",
        ),
        // The read replica backs off from a leader that is dead anyway.
        (
            "set broker.heartbeat.interval.ms=500 broker.session.timeout.ms=1000 consumer.reads.from=2 \
             / at 968ms produce / after 136ms kill 1",
            "replica.fetch.backoff.ms",
        ),
        // The old leader returns before the periodic unclean election.
        (
            "set replicas=2,1 min.insync.replicas=1 unclean.leader.election.enable=true / then wipe 1 / then await-fenced 1 \
             / then stop 2 / then start 1 / after 5s start 2",
            "unclean.leader.election.interval.ms",
        ),
    ] {
        let scenario = script(text);
        assert!(
            !settings_named_as_cause(&scenario).contains(&irrelevant),
            "{text}"
        );
        let checked = check_settings_named_as_cause(&scenario);
        assert!(
            checked.as_ref().is_ok_and(|n| *n > 0),
            "{text}: {checked:?}"
        );
    }
}

#[test]
fn the_timeout_of_a_removal_is_named_if_another_replica_joins_at_once() {
    let scenario = script(
        "set client=java / at 5.3s stop 3 / at 9.5s kill 2 / at 9.5s produce \
         / at 12s start 2 no-wait / at 18s start 3 no-wait",
    );
    let named = settings_named_as_cause(&scenario);
    assert_eq!(named, ["broker.session.timeout.ms"]);
    assert_eq!(check_settings_named_as_cause(&scenario), Ok(1));
}

#[test]
fn a_timeout_that_no_script_can_vary_is_not_counted() {
    let scenario = script("set acks=1 / at 1s isolate 1 / at 6m check");
    let named = settings_named_as_cause(&scenario);
    assert!(named.contains(&"metadata.max.age.ms"), "{named:?}");
    let checked = check_settings_named_as_cause(&scenario);
    assert_eq!(checked, Ok(named.len() as u64 - 1));
}

#[test]
fn a_remedy_for_a_missing_leader_hides_no_records_before_3_7() {
    let text = "set kafka.version=1.0 rf=2 / at 1s stop 1 / then stop 2 / then start 1";
    let checked = check_prevention_advice(&script(text));
    assert!(checked.as_ref().is_ok_and(|n| *n > 0), "{checked:?}");
}

#[test]
fn a_remedy_states_the_delay_that_it_leaves() {
    for text in [
        "set elr=off min.isr=1 / then stop 2,3 / then produce / then kill 1 / then start 2",
        "set acks=1 min.isr=3 / then kill 3 / after 0 produce",
        "set rf=1 brokers=1,2,3 / at 1s isolate 1 / at 15s produce",
    ] {
        let checked = check_prevention_advice(&script(text));
        assert!(
            checked.as_ref().is_ok_and(|n| *n > 0),
            "{text}: {checked:?}"
        );
    }
}

#[test]
fn a_timer_that_ran_beside_the_real_obstacle_is_not_named() {
    // The producer backs off while its first attempt waits for the slow follower.
    let text = "set enable.idempotence=true retries=9 retry.backoff.max.ms=100 \
                / then produce timeout=271ms / after 0ms slow-fetch 2 1.48s";
    let entries = Answer::of(&sim::run(&script(text))).entries;
    let reasons: Vec<_> = entries
        .phases(Service::Writes)
        .map(|it| &it.reason)
        .collect();
    assert!(
        matches!(reasons[..], [WaitReason::Followers { .. }]),
        "{reasons:?}"
    );
    assert_eq!(entries.timeouts(), []);
}

#[test]
fn writes_stay_stopped_while_a_follower_is_slower_than_the_producer_waits() {
    const SLOW: &str = "then slow-fetch 2 11s / then produce";
    for (settings, repair, is_stopped) in [
        ("delivery.timeout.ms=3s", "", true),
        ("request.timeout.ms=3s", "", true),
        (
            "delivery.timeout.ms=3s",
            " / after 30s slow-fetch 2 0ms",
            false,
        ),
        ("delivery.timeout.ms=60s", "", false),
    ] {
        let scenario = script(&format!("set {settings} / {SLOW}{repair}"));
        let writes = Answer::of(&sim::run(&scenario)).writes;
        assert_eq!(
            writes.has_ongoing_outage(),
            is_stopped,
            "{settings}{repair}"
        );
        let checked = check_recovery_claims(&scenario);
        assert!(checked.is_ok(), "{settings}{repair}: {checked:?}");
    }
}

#[test]
fn the_events_support_the_findings_of_rare_incidents() {
    for text in [
        // The old leader appends the record after the new one has acknowledged it.
        "set client=java / at 1s freeze 1 / at 2s produce / at 41s thaw 1",
        // The last ISR member returns with a new disk.
        "set elr=off / then produce / then stop 2,3 / then wipe 1 / then await-fenced 1 / then start 1",
        // The only broker with the record is down at the election, or running but fenced.
        "set unclean=true min.isr=1 / then stop 2,3 / then produce / then kill 1 / then start 2",
        "set unclean=true min.isr=1 / then stop 2,3 / then produce / then isolate 1 / then start 2",
        // The former leader rejects a send that expects no response.
        "set acks=0 / then produce / at 1s stop 1 / at 1.1s produce",
        // A fenced leader hands nothing over.
        "at 0 fence 1 / at 1s produce",
        // An old client reports its timeout as NETWORK_EXCEPTION.
        "set version=0.10 retries=1 request.timeout.ms=2000 / at 279ms kill 2 / after 0 produce",
        // The followers have the first append, but not the acknowledged one.
        "set acks=1 / at 0 produce id=p lose=response / at 600ms produce retry-of=p",
        "set elr=off unclean=true / then stop 2 / then produce / then stop 3 / then kill 1 / after 0 start 2,3",
        "then stop 3 / then stop 2 / then config min.insync.replicas=3 / then kill 1 / then await-fenced 1 / then start 2",
    ] {
        let checked = check_findings(&script(text));
        assert!(
            checked.as_ref().is_ok_and(|n| *n > 0),
            "{text}: {checked:?}"
        );
    }
}

#[test]
fn seeds_that_once_refuted_a_claim_pass() {
    let mut tally = Tally::default();
    for seed in [
        7_300_365,
        7_300_764,
        927_659,
        936,
        1_800_303_835,
        1_800_306_810,
        1_800_315_952,
        1_801_866_102,
        1_801_874_747,
        1_801_880_675,
        1_800_306_893,
        1_800_311_123,
        1_800_212_804,
        1_800_208_295,
        1_800_203_782,
        1_800_105_444,
        1_800_105_791,
        1_799_003_648,
        1_800_101_661,
        1_800_102_057,
        945_340,
        946_105,
        417_469,
        1_244_166,
        1_238_705,
        560_142,
        2_417_272,
        2_428_965,
        17_792,
        10_719,
        17_649,
        2_429_878,
        1_944,
        2_072,
        7_008,
        7_404,
        7_588,
        7_668,
        7_964,
        8_292,
        8_516,
        77_101_361,
        77_103_584,
        77_106_032,
        77_106_328,
        77_108_784,
        77_109_392,
        1_798_775_181,
        1_798_796_145,
        1_798_824_525,
        1_798_825_905,
        1_798_825_968,
        1_798_828_614,
        1_798_828_876,
        1_798_830_046,
        1_798_830_436,
        1_798_832_725,
        1_798_832_812,
        1_798_841_356,
        1_798_846_774,
        1_798_848_142,
        1_798_848_441,
        1_798_849_533,
        1_798_900_466,
        1_798_951_110,
        1_798_951_518,
        1_801_902_677,
        1_801_908_459,
        1_801_919_018,
        2_701_023_013,
        2_701_023_900,
        2_701_025_119,
        2_701_029_422,
        2_701_029_870,
        1_274_266,
        3_303_000_261,
        3_303_000_500,
        3_303_002_802,
        3_304_000_744,
        3_304_005_106,
        3_304_005_204,
        3_304_007_315,
        4_105_004_074,
        4_105_007_852,
        4_105_010_943,
        4_105_011_178,
        1_418_765,
        1_419_986,
        1_426_777,
        1_429_706,
        5_300_174,
        5_300_576,
        5_400_912,
        5_401_077,
        5_403_420,
        5_407_194,
        5_413_512,
        6_106_541,
        6_107_288,
        6_108_740,
        6_114_446,
        6_114_922,
        5_404_641,
        2_720_186,
        1_799_038_482,
        1_799_038_731,
        1_799_047_985,
        1_799_105_130,
        1_799_107_574,
        1_799_111_162,
        1_799_112_524,
        1_799_114_331,
        1_799_117_738,
        1_799_118_860,
        7_300_236,
        7_301_491,
        1_799_094_388,
        1_799_099_264,
        1_799_099_664,
        1_799_100_516,
        1_799_103_647,
        1_799_104_775,
        1_799_104_963,
        1_799_105_198,
        1_799_106_845,
        1_799_110_940,
        1_799_125_475,
        1_799_130_610,
        1_799_132_550,
        1_799_134_965,
        1_799_141_095,
        1_799_146_904,
        1_799_149_064,
        1_799_191_643,
        1_799_195_450,
        1_799_197_816,
        1_799_200_370,
        1_799_202_044,
        1_799_204_658,
    ] {
        run_seed(seed, &mut tally);
    }
    assert!(tally.failed.is_empty(), "{:?}", tally.failed);
}

#[test]
fn the_request_timeout_does_not_decide_when_a_send_expires() {
    let scenario = script("set retries=1000 / at 1s freeze 2 / at 2s produce to=2");
    assert_eq!(settings_named_as_cause(&scenario), [""; 0]);
}

#[test]
fn the_producers_back_off_does_not_change_the_consumers_wait() {
    let text = "set consumer.reads.from=2 / at 0 produce / at 1s blackhole 2 / at 2s produce / at 39s heal 2";
    let checked = check_unused_settings(&script(text));
    assert!(checked.as_ref().is_ok_and(|n| *n > 0), "{checked:?}");
}
