use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run};
use test_harness::random::Random;

use crate::{Analysis, FollowerFault, LONG_WAIT, Service, WaitReason};

const SERVICES: [Service; 2] = [Service::Writes, Service::Reads];

const FAULTS_AND_REPAIRS: [(&str, &str); 7] = [
    ("kill #", "start # no-wait"),
    ("stop #", "start # no-wait"),
    ("freeze #", "thaw #"),
    ("isolate #", "heal #"),
    ("pause-fetch #", "resume-fetch #"),
    ("cut producer #", "heal-link producer #"),
    ("cut consumer #", "heal-link consumer #"),
];

fn analyze(script: &str) -> (Run, Analysis) {
    let run = sim::run(&parse(&script.replace(" / ", "\n")).unwrap());
    let analysis = Analysis::of(&run);
    (run, analysis)
}

/// A script's opening, and its faults and repairs with their times, in order.
fn random_incident(seed: u64) -> (String, Vec<(u64, String)>) {
    let random = &mut Random::new(seed);
    let acks = random.pick(&["all", "all", "1"]).unwrap();
    let min = 1 + random.below(3);
    let opening =
        format!("set client=java acks={acks} min.isr={min} / at 0 traffic every 1s for 60s");

    let mut steps = Vec::new();
    for _ in 0..=random.below(3) {
        let (fault, repair) = random.pick(&FAULTS_AND_REPAIRS).unwrap();
        let broker = (1 + random.below(3)).to_string();
        let at = 1_000 + random.below(20_000);
        steps.push((at, fault.replace('#', &broker)));
        steps.push((
            at + 2_000 + random.below(30_000),
            repair.replace('#', &broker),
        ));
    }
    steps.sort();
    (opening, steps)
}

fn script(opening: &str, steps: &[(u64, String)]) -> String {
    let lines = steps.iter().map(|(at, step)| format!(" / at {at} {step}"));
    format!("{opening}{}", lines.collect::<String>())
}

/// Whether a record that is acknowledged, or read, in the end has waited a second for that at `at`.
fn has_long_wait(run: &Run, analysis: &Analysis, service: Service, at: Millis) -> bool {
    analysis.verdict.records.iter().any(|record| {
        let done = match service {
            Service::Writes => record.acknowledged.map(|since| since.at),
            Service::Reads => record.visible.and_then(|visible| {
                let mut later = run.events[visible.event.0 as usize..].iter();
                let read = later.find(|event| matches!(event.kind, EventKind::Consumed { .. }));
                read.map(|event| event.at).filter(|_| record.in_final_log)
            }),
        };
        record.sent.at.plus(LONG_WAIT) <= at && done.is_some_and(|done| at < done)
    })
}

#[test]
fn a_long_wait_has_a_reason_that_later_steps_do_not_change() {
    let mut compared = 0;
    for seed in 0..u64::from(test_sample::count(24)) {
        let (opening, steps) = random_incident(seed);
        let whole = script(&opening, &steps);
        let (run, analysis) = analyze(&whole);

        for kept in 1..steps.len() {
            let (_, shorter) = analyze(&script(&opening, &steps[..kept]));
            for at in (steps[kept - 1].0..steps[kept].0).step_by(700).map(Millis) {
                for service in SERVICES {
                    if !has_long_wait(&run, &analysis, service, at) {
                        continue;
                    }
                    let [with, without] = [&analysis, &shorter]
                        .map(|of| of.summary.waits.at(service, at).map(|period| &period.by));
                    assert!(with.is_some(), "{service:?} at {at} in {whole}");
                    assert_eq!(with, without, "{service:?} at {at} in {whole}");
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 0);
}

#[test]
fn the_leader_is_blamed_only_while_it_is_cut_off() {
    let (_, analysis) = analyze(
        "set client=java / at 0 traffic every 500ms for 40s / at 5s pause-fetch 2 / at 20s isolate 1 / at 24s heal 1",
    );
    let follower = WaitReason::Followers {
        brokers: [BrokerId(2)].into_iter().collect(),
        fault: FollowerFault::Slow,
    };
    for service in SERVICES {
        let reason = |at| Some(&analysis.summary.waits.at(service, Millis(at))?.by);
        assert_eq!(reason(4_200), None);
        assert_eq!(reason(19_999), Some(&follower));
        assert_eq!(reason(20_000), Some(&WaitReason::LeaderCutOff(BrokerId(1))));
        assert_eq!(reason(26_000), Some(&follower));
    }
}

#[test]
fn reads_wait_for_the_reason_of_writes_until_the_append() {
    let (_, analysis) = analyze(
        "set client=java / at 0 traffic every 500ms for 20s / at 5.2s cut producer 1 / at 10s heal-link producer 1",
    );
    let period = analysis.summary.waits.at(Service::Reads, Millis(8_000));
    assert_eq!(period.unwrap().by, WaitReason::Unreachable(BrokerId(1)));
}

#[test]
fn an_acks_0_send_has_a_reason_until_its_append() {
    let (_, analysis) =
        analyze("set acks=0 / at 0 slow producer 1 3s / at 1s produce / at 6s check");
    let period = analysis.summary.waits.at(Service::Reads, Millis(3_000));
    assert_eq!(period.unwrap().by, WaitReason::Network);
}

#[test]
fn a_silent_read_replica_is_blamed_whether_or_not_it_recovers() {
    const SCRIPT: &str = "set replicas=2,1 acks=0 consumer.reads.from=1 fetch=manual \
        / at 0 traffic every 1ms for 1ms / at 4485ms blackhole 1";
    let unanswered = WaitReason::ConsumerUnanswered {
        broker: BrokerId(1),
    };
    for repair in ["", " / then heal 1"] {
        let (_, analysis) = analyze(&format!("{SCRIPT}{repair}"));
        let period = analysis.summary.waits.at(Service::Reads, Millis(5_000));
        assert_eq!(period.unwrap().by, unanswered, "{repair}");
    }
}

#[test]
fn the_periods_cover_every_outage() {
    for seed in 100..100 + u64::from(test_sample::count(12)) {
        let (opening, steps) = random_incident(seed);
        let summary = analyze(&script(&opening, &steps[..steps.len() - 1]))
            .1
            .summary;
        let outages = [&summary.outages.writes, &summary.outages.reads];
        for (service, outages) in SERVICES.into_iter().zip(outages) {
            for outage in outages.iter().filter(|it| it.length() >= LONG_WAIT) {
                let mut at = outage.period.start;
                while at < outage.period.end_or_forever() {
                    let period = summary.waits.at(service, at);
                    at = period.expect("a period").end_or_forever();
                }
            }
        }
    }
}
