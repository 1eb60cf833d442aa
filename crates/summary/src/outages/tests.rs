use std::assert_matches;

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run, Verdict};
use test_harness::random;

use super::*;
use crate::{Analysis, NOTICEABLE, Summary, WaitReason};

fn summarize(run: &Run) -> (Summary, Verdict) {
    let Analysis {
        verdict, summary, ..
    } = Analysis::of(run);
    (summary, verdict)
}

fn outages(script: &str) -> (ServiceOutages, Verdict) {
    let (summary, verdict) = summarize(&sim::run(&parse(&script.replace(" / ", "\n")).unwrap()));
    (summary.outages, verdict)
}

fn only(outages: &[ServiceOutage]) -> &ServiceOutage {
    assert_eq!(outages.len(), 1, "{outages:?}");
    &outages[0]
}

#[test]
fn a_run_without_a_fault_has_no_outage() {
    assert_eq!(
        outages("at 0ms produce / at 5s produce").0,
        ServiceOutages::default()
    );
}

#[test]
fn an_outage_of_writes_lasts_from_the_fault_to_the_next_ack() {
    let (outages, verdict) = outages("set defaults=kafka / at 1s kill 1 / at 2s produce");
    let outage = only(&outages.writes);
    assert_eq!(outage.period.start, Millis(1_000));
    let ack = verdict.records[0].acknowledged.unwrap().at;
    assert_eq!(outage.period.end, Some(ack));
    assert_eq!((outage.endless, outage.is_idle), (false, false));
    assert_eq!(
        outage.phases[0].timeout.unwrap().setting,
        "broker.session.timeout.ms"
    );
}

#[test]
fn an_outage_that_no_send_met_is_idle() {
    for faults in [
        "at 1s kill 1",
        "at 1s freeze 1",
        "at 1s pause-fetch 3 / then freeze 2",
        "at 1s stop 2 / then stop 3 / after 5s start 3",
    ] {
        let (outages, _) = outages(&format!(
            "set min.insync.replicas=2 / at 0ms produce / {faults}"
        ));
        assert!(only(&outages.writes).is_idle, "{faults}");
    }
}

#[test]
fn an_outage_of_writes_lasts_while_a_send_would_wait_for_a_stalled_follower() {
    let stalls = "at 0s pause-fetch 4 / at 1s produce / at 36s pause-fetch 3";
    let seconds = |settings: &str, last_step: &str| -> Vec<_> {
        let (outages, _) = outages(&format!("set rf=4 {settings} / {stalls} / {last_step}"));
        let periods = outages.writes.iter().map(|outage| outage.period);
        periods
            .map(|it| (it.start.0 / 1_000, it.end.map(|end| end.0 / 1_000)))
            .collect()
    };

    assert_eq!(seconds("", "at 46s check"), [(0, None)]);
    assert_eq!(seconds("", "at 100s resume-fetch 3"), [(0, Some(100))]);
    assert_eq!(seconds("", "at 47s produce"), [(0, Some(75))]);
    // The first record's ack ends one outage, and the next begins at once.
    assert_eq!(
        seconds("request.timeout.ms=60s", "at 46s check"),
        [(0, Some(45)), (45, None)]
    );
}

#[test]
fn too_few_replicas_stop_writes_for_good_but_not_reads() {
    let (outages, _) =
        outages("set min.insync.replicas=2 / at 1s stop 2 / then stop 3 / then produce");
    let outage = only(&outages.writes);
    assert!(outage.endless && outage.period.end.is_none());
    assert_matches!(outage.phases[0].reason, WaitReason::SmallIsr { min: 2, .. });
    assert_eq!(outages.reads, []);
}

#[test]
fn a_second_fault_does_not_shorten_an_outage_of_reads() {
    let period = |second: &str| {
        let (outages, _) = outages(&format!(
            "at 0ms produce / at 1s hold consumer 1 / at 3s produce / at 9s {second} \
             / at 12s release consumer 1 / at 12s release 1 consumer / at 20s produce"
        ));
        only(&outages.reads).period.start
    };
    let start = period("check");
    assert!(start < Millis(2_000), "{start:?}");
    for second in ["cut consumer 2", "hold 3 consumer", "hold 1 consumer"] {
        assert_eq!(period(second), start, "{second}");
    }
}

#[test]
fn a_stale_leader_serves_for_good_if_no_broker_has_newer_metadata() {
    for script in [
        "set acks=0 rf=2 / at 1s isolate 1 / at 15s produce / at 16s kill-controller / at 17s kill 2",
        "set acks=0 rf=2 / at 1s isolate 1 / at 15s produce / at 16s kill-controller / at 17s freeze 2",
        "set rf=1 / at 1s isolate 1 / at 15s produce / at 6m check",
        "set rf=1 / at 1s isolate 1 / at 6m check",
    ] {
        assert_eq!(outages(script).0.writes, [], "{script}");
    }
}

#[test]
fn a_stale_leader_serves_until_the_clients_refresh_their_metadata() {
    for steps in [
        "at 6m check",
        "at 15s produce / at 20m check",
        "at 15s produce / at 6m produce",
        "at 6m produce",
    ] {
        let (outages, _) = outages(&format!(
            "set client=java min.isr=1 / start leader=1 isr=1 / at 0 isolate 1 / {steps}"
        ));
        for outage in [only(&outages.writes), only(&outages.reads)] {
            assert_eq!(outage.period.start.0 / 1_000, 300, "{steps}");
            assert!(outage.endless, "{steps}");
        }
    }
}

#[test]
fn a_cut_off_consumer_stops_only_reads() {
    let (outages, _) = outages("at 1s cut consumer 1 / at 2s produce / at 5s check");
    let outage = only(&outages.reads);
    assert_eq!((outage.period.start, outage.endless), (Millis(1_000), true));
    assert_eq!(outages.writes, []);
}

#[test]
fn reads_do_not_resume_before_a_stale_leader_goes_silent() {
    let (outages, _) = outages(
        "set client=java acks=1 / traffic every 500ms for 30s / at 12s isolate 1 / at 24s blackhole 1",
    );
    assert!(only(&outages.reads).period.end > Some(Millis(50_000)));
}

#[test]
fn the_longest_outage_is_the_first_of_equals_or_the_one_without_an_end() {
    let outage = |(start, end): (u64, Option<u64>)| ServiceOutage {
        period: Period {
            start: Millis(start),
            end: end.map(Millis),
        },
        endless: false,
        is_idle: false,
        blocker: None,
        phases: Vec::new(),
        periods: Vec::new(),
    };
    let all = [
        (0, Some(999)),
        (2_000, Some(3_000)),
        (4_000, Some(5_000)),
        (6_000, None),
    ]
    .map(outage);
    assert_eq!(longest(&all[..3]), Some(&all[1]));
    assert_eq!(longest(&all), Some(&all[3]));
    let outages = ServiceOutages {
        writes: all.to_vec(),
        ..ServiceOutages::default()
    };
    assert!(outages.long_outages(Service::Writes).eq(&all[1..]));
}

#[test]
fn an_outage_is_not_endless_while_a_new_leader_is_on_its_way() {
    let is_endless = |script| {
        let outage = outages(script).0.writes.pop().unwrap();
        assert_eq!(outage.period.end, None, "{script}");
        outage.endless
    };
    assert!(!is_endless("set metadata.latency=5s / at 1s kill 1"));
    assert!(!is_endless(
        "set kafka.version=1.0 acks=1 broker.session.timeout.ms=1000 link.latency=40ms metadata.latency=400ms \
         / after 283ms reassign 3,1"
    ));
    assert!(is_endless("at 1s hold controller 2 / at 1s kill 1"));
}

#[test]
fn the_last_phase_names_only_the_follower_that_has_not_caught_up() {
    let (outages, _) = outages(
        "set replica.lag.time.max.ms=2000 / then freeze 3 / at 106ms produce / after 0ms lose-next 2 1",
    );
    let phases = &only(&outages.writes).phases;
    let [
        _,
        Phase {
            reason: WaitReason::Followers { brokers, .. },
            timeout: Some(timeout),
            ..
        },
    ] = &phases[..]
    else {
        panic!("{phases:?}");
    };
    assert_eq!(brokers.iter().map(|id| id.0).collect::<Vec<_>>(), [3]);
    assert_eq!(timeout.setting, "replica.lag.time.max.ms");
}

#[test]
fn a_consumer_that_is_cut_from_the_leader_reads_from_its_follower_for_five_minutes() {
    let reads = |send_at| {
        let racks = "set broker.rack=1:a,2:b,3:c client.rack=b";
        let script = format!("{racks} / at 1s cut consumer 1 / at {send_at} produce");
        outages(&script).0.reads
    };
    assert_eq!(reads("240s"), []);
    assert!(only(&reads("310s")).endless);
}

#[test]
fn outages_are_in_order_and_no_client_is_served_during_one() {
    let mut checked = 0;
    for seed in test_sample::of(0..150) {
        let run = sim::run_watched(&random::scenario(seed), 2_000, &mut |_, _| {});
        let (summary, verdict) = summarize(&run);
        let calls = &run.last().cluster().producer.calls;
        let records = verdict.records.iter();
        let of_acks_all = records.filter(|record| calls[record.send.0 as usize].acks == Acks::All);
        let acks: Vec<_> = of_acks_all
            .filter_map(|record| Some(record.acknowledged?.at))
            .collect();
        for (outages, served) in [
            (&summary.outages.writes, &acks),
            (&summary.outages.reads, &summary.index.read_times),
        ] {
            let mut previous_end = Millis(0);
            for ServiceOutage { period, .. } in outages {
                assert!(
                    period.start >= previous_end && period.length() >= NOTICEABLE,
                    "seed {seed}"
                );
                let is_inside = |at: &Millis| period.start < *at && *at < period.end_or_forever();
                assert!(!served.iter().any(is_inside), "seed {seed}: {period:?}");
                previous_end = period.end_or_forever();
                checked += 1;
            }
        }
    }
    assert!(checked > test_sample::floor(100), "only {checked} stops");
}

#[test]
fn an_outage_with_acks_0_lasts_until_a_send_is_appended_promptly() {
    for (fault, repair, end) in [
        ("blackhole 1", "at 40s heal 1", 40_000),
        ("freeze 1", "at 12s thaw 1", 12_000),
        ("blackhole 1", "at 300s check", 300_000),
    ] {
        let (outages, verdict) = outages(&format!(
            "set acks=0 / at 0 produce / at 1s {fault} / at 11s produce / {repair} / after 1s produce"
        ));
        let period = only(&outages.writes).period;
        assert_eq!(
            (period.start, period.end),
            (Millis(1_000), Some(Millis(end))),
            "{repair}"
        );
        assert!(!verdict.records[1].in_final_log, "{repair}");
    }
}
