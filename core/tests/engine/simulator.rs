//! The simulator as a whole, on small scripts.

use std::assert_matches;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::{EventKind, LinkState, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::parse;
use highwater_core::scenario::value::{Action, Produce, Scenario, Step, When};
use highwater_core::sim::{EVENT_LIMIT, Instant, Recorder, Run, Simulation, run_watched, verdict};

/// Runs a scenario, and panics if it violates one of the checker's invariants.
pub(super) fn run(scenario: &Scenario) -> Run {
    let trial = test_harness::trial(scenario, EVENT_LIMIT).expect("the invariants hold");
    trial.run
}

fn at(ms: u64, action: Action) -> Step {
    Step {
        when: When::At(Millis(ms)),
        action,
    }
}

fn produce() -> Action {
    Action::Produce(Produce {
        records: 1,
        ..Produce::default()
    })
}

fn answers(run: &Run) -> Vec<Outcome> {
    run.events
        .iter()
        .filter_map(|e| match e.kind {
            EventKind::ProduceAnswered {
                outcome,
                retry: false,
                ..
            } => Some(outcome),
            _ => None,
        })
        .collect()
}

#[test]
fn acks_all_is_answered_when_the_hw_passed() {
    let scenario = Scenario {
        steps: vec![at(0, produce()), at(10, produce())],
        ..Scenario::default()
    };
    let run = run(&scenario);
    assert_eq!(
        answers(&run),
        [Outcome::Ok(Offset(0)), Outcome::Ok(Offset(1))]
    );
    let state = run.last();
    for broker in &state.cluster().brokers {
        assert_eq!(
            (broker.leo(), broker.hw()),
            (Offset(2), Offset(2)),
            "broker {}",
            broker.id
        );
    }
    assert_eq!(state.cluster().consumer.position, Offset(2));
}

#[test]
fn acks_1_record_of_a_killed_leader_is_lost() {
    let mut scenario = Scenario {
        steps: vec![
            at(0, produce()),
            at(10, Action::PauseFetch(BrokerId(2))),
            at(10, Action::PauseFetch(BrokerId(3))),
            at(600, produce()),
            at(610, Action::Kill(BrokerId(1))),
            at(20_000, Action::ResumeFetch(BrokerId(2))),
            at(20_000, Action::ResumeFetch(BrokerId(3))),
            at(21_000, produce()),
            at(
                30_000,
                Action::Start {
                    broker: BrokerId(1),
                    clean: None,
                    wait: true,
                },
            ),
        ],
        ..Scenario::default()
    };
    scenario.settings.acks = Acks::Leader;

    let run = run(&scenario);
    assert_eq!(
        answers(&run),
        [
            Outcome::Ok(Offset(0)),
            Outcome::Ok(Offset(1)),
            Outcome::Ok(Offset(1))
        ]
    );
    let truncated = run.events.iter().any(|e| {
        matches!(
            e.kind,
            EventKind::Truncated {
                broker: BrokerId(1),
                ..
            }
        )
    });
    assert!(truncated, "broker 1 cuts its copy of the lost record");
    let cluster = run.last().cluster();
    assert_eq!(cluster.controller.partition.isr.len(), 3);
    assert!(cluster.brokers.iter().all(|b| b.leo() == Offset(2)));

    let verdict = verdict(&run);
    let lost: Vec<u64> = verdict.acknowledged_lost().map(|r| r.record).collect();
    assert_eq!(lost, [2]);
    assert!(verdict.records[1].committed.is_none());
    assert!(verdict.records[2].visible.is_some() && verdict.records[2].in_final_log);
    assert_eq!(verdict.unavailable, None);
    assert!(verdict.chain.len() >= 4, "{:?}", verdict.chain);
}

#[test]
fn replaying_to_an_instant_restores_its_state() {
    let scenario = Scenario {
        steps: vec![
            at(0, produce()),
            at(5, Action::Kill(BrokerId(1))),
            at(20_000, produce()),
        ],
        ..Scenario::default()
    };
    let run = run(&scenario);

    let mut recorder = Recorder::default();
    let mut simulation = Simulation::new(&scenario, &mut recorder);
    let mut compared = 0;
    while simulation.advance(run.end, &mut recorder) {
        let instant = Instant {
            at: simulation.now,
            position: u32::MAX,
        };
        // Compare only once nothing else is due in this millisecond.
        let over = simulation.agenda.next_at() > Some(simulation.now);
        if over && run.events_before(instant) == recorder.event_count() as usize {
            let same = run.at(instant).cluster() == &simulation.cluster;
            assert!(same, "at {}", simulation.now);
            compared += 1;
        }
    }
    assert!(compared > 20, "only {compared} instants were compared");
}

#[test]
fn a_zero_back_off_does_not_stop_the_clock() {
    // Without a leader, the batch must not be retried forever within one millisecond.
    let script = "set retry.backoff.ms=0 retries=5 delivery.timeout.ms=900 rf=1\nthen kill 1\nthen produce\n";
    let run = run(&parse(script).expect("a scenario"));
    assert!(run.end >= Millis(900), "{}", run.end);
    let gave_up = |e: &highwater_core::kafka::event::Event| {
        matches!(e.kind, EventKind::DeliveryTimedOut { .. })
    };
    assert!(run.events.iter().any(gave_up));
}

#[test]
fn no_record_overtakes_one_that_waits_for_a_leader() {
    for idempotence in ["", "enable.idempotence=false "] {
        let script = format!(
            "set {idempotence}retries=5 max.in.flight.requests.per.connection=1\nat 0ms produce\nat 100ms kill 1\n\
             at 200ms produce\nat 250ms produce\nthen await-fenced 1\nthen produce\n"
        );
        let run = run(&parse(&script).expect("a scenario"));
        let verdict = verdict(&run);
        let offsets: Vec<u64> = verdict
            .records
            .iter()
            .filter_map(|r| r.appended.last().map(|a| a.offset.0))
            .collect();
        assert_eq!(offsets, [0, 1, 2, 3], "{script}");
    }
}

#[test]
fn a_moment_within_the_first_millisecond_is_not_its_end() {
    let scenario = Scenario {
        steps: vec![at(0, produce())],
        ..Scenario::default()
    };
    let run = run(&scenario);
    let leo = |position| {
        let state = run.at(Instant {
            at: Millis(0),
            position,
        });
        state.cluster().brokers[0].leo()
    };

    let appended = run
        .events
        .iter()
        .position(|e| matches!(e.kind, EventKind::Appended { .. }))
        .expect("an append");
    // The append is in a later millisecond, so no instant of the first one includes it.
    assert_eq!(leo(0), Offset(0));
    assert!(run.events[appended].at > Millis(0));

    let early = run.at(Instant {
        at: Millis(0),
        position: 1,
    });
    let late = run.at(Instant {
        at: Millis(0),
        position: u32::MAX,
    });
    assert_ne!(early.cluster(), late.cluster());
}

/// Observed on 4.4.0: the former leader truncates when it restarts, not while it shuts down.
#[test]
fn a_leader_in_controlled_shutdown_keeps_what_its_successor_lacks() {
    let (one, two, three) = (BrokerId(1), BrokerId(2), BrokerId(3));
    let scenario = Scenario {
        steps: vec![
            at(0, produce()),
            at(1_000, Action::PauseFetch(two)),
            at(1_000, Action::PauseFetch(three)),
            at(2_000, produce()),
            at(3_000, Action::Stop(one)),
            at(9_000, Action::Check),
        ],
        ..Scenario::default()
    };

    let run = run(&scenario);
    let state = run.last();
    assert_eq!(state.cluster().controller.partition.leader, Some(two));
    let leo = |id| state.cluster().broker(id).map(|b| (b.is_up(), b.leo()));
    assert_eq!(leo(one), Some((false, Offset(2))));
    assert_eq!(leo(two), Some((true, Offset(1))));
}

/// Observed on 4.4.0: after a diverging-epoch response, the next response has nothing new, so it
/// omits the partition and its HW.
#[test]
fn a_follower_that_truncated_keeps_its_hw_until_the_leaders_changes() {
    let script = "
        set fetch=manual min.insync.replicas=3
        start leader=1 epoch=1 isr=1
          broker 1 log=0:1 epochs=0@0,1@1
          broker 2 log=0:2 hw=2
        then fetch 2 rounds=2
    ";
    let hw = |script: &str| {
        let run = run(&parse(script).expect("a script"));
        let hw = |id| run.last().cluster().broker(BrokerId(id)).map(Broker::hw);
        (hw(1), hw(2))
    };
    assert_eq!(hw(script), (Some(Offset(0)), Some(Offset(1))));
    // Without a divergence, the follower adopts the leader's HW from the first response.
    let agrees = script.replace("log=0:2 hw=2", "log=0:1 hw=1");
    assert_eq!(hw(&agrees), (Some(Offset(0)), Some(Offset(0))));
}

/// Observed on 4.4.0: the partition still stores the back-off of the failed fetch, and the
/// truncation restarts it.
#[test]
fn a_truncation_after_a_failed_fetch_waits_again() {
    let appended = |version: &str, lost: &str| {
        let script = format!(
            "set kafka.version={version} replica.fetch.backoff.ms=1000
            at 100 pause-fetch 2
            at 100 pause-fetch 3
            at 700 produce acks=1
            at 800 kill 1
            at 900 resume-fetch 2
            at 900 resume-fetch 3
            at 15s produce
            {lost}
            at 16s start 1 no-wait"
        );
        let run = run(&parse(&script).expect("a good script"));
        let last = run.events.iter().rfind(|event| match &event.kind {
            EventKind::Appended { broker, .. } => *broker == BrokerId(1),
            _ => false,
        });
        last.map(|event| event.at.0 / 1_000)
    };

    let lost = "at 16s lose-next 1 2";
    assert_eq!(appended("4.4", ""), Some(16));
    assert_eq!(appended("4.4", lost), Some(18));
    assert_eq!(appended("3.7", lost), Some(17));
}

#[test]
fn the_chain_begins_with_the_first_fault() {
    let chain = |script: &str| -> Vec<EventKind> {
        let run = run(&parse(script).expect("a good script"));
        let ids = verdict(&run).chain.into_iter();
        ids.map(|id| run.events[id.0 as usize].kind.clone())
            .collect()
    };

    let lost = chain(include_str!("../../../scenarios/acknowledged-by-one.hw"));
    assert_matches!(
        lost[0],
        EventKind::LinkChanged {
            from: Node::Broker(BrokerId(2)),
            state: LinkState::FetchPaused,
            ..
        },
        "{lost:?}"
    );
    assert_matches!(lost.last(), Some(EventKind::Truncated { .. }), "{lost:?}");

    let twice = chain(include_str!("../../../scenarios/input-lost-response.hw"));
    assert_matches!(
        twice[..],
        [
            EventKind::Appended { .. },
            EventKind::MessageLost { .. },
            EventKind::Appended { .. }
        ],
        "{twice:?}"
    );

    // The ISR shrank to the leader, which then acknowledged an acks=all write alone.
    let unclean = chain(
        "set acks=all min.insync.replicas=1 unclean.leader.election.enable=true elr=off\nat 0ms produce\n\
         then pause-fetch 2\nthen pause-fetch 3\nthen produce\nthen await-isr 1\nthen produce 2\nthen kill 1\n\
         then await-fenced 1\nthen resume-fetch 2\nthen produce\n",
    );
    let shrank = unclean.iter().any(|kind| match kind {
        EventKind::PartitionChanged { before, after, .. } => {
            before.isr.contains(BrokerId(2))
                && after.isr.len() == 1
                && before.leader == after.leader
        }
        _ => false,
    });
    assert!(shrank, "{unclean:?}");
}

#[test]
fn an_events_id_is_its_index() {
    let script = include_str!("../../../scenarios/acknowledged-by-one.hw");
    let scenario = parse(script).expect("a script");

    let full = run(&scenario);
    for (index, event) in full.events.iter().enumerate() {
        assert_eq!(event.id.0 as usize, index);
    }
}

#[test]
fn a_committed_transaction_after_an_aborted_one_is_read() {
    let script = "set isolation.level=read_committed\nat 1ms hold consumer 1\nat 605ms begin-transaction\n\
                  at 610ms produce transactional\nat 630ms abort-transaction\nat 640ms begin-transaction\n\
                  at 650ms produce 2 transactional\nat 660ms commit-transaction\nat 690ms release consumer 1\n";
    let run = run(&parse(script).expect("a good script"));
    let skipped = run.events.iter().find_map(|event| match event.kind {
        EventKind::Consumed { skipped, .. } => Some(skipped),
        _ => None,
    });
    // The aborted record and two markers.
    assert_eq!(skipped, Some(3));
}

/// The chain of a script's verdict, by the names of its events.
fn chain_event_names(script: &str) -> Vec<String> {
    let run = run(&parse(script).expect("a script"));
    let chain = verdict(&run).chain;
    let kinds = chain
        .iter()
        .map(|id| format!("{:?}", run.events[id.0 as usize].kind));
    kinds
        .map(|kind| kind.split([' ', '{']).next().unwrap_or_default().to_owned())
        .collect()
}

#[test]
fn an_unknown_outcome_has_a_chain() {
    let script = "set acks=all retries=0\nat 0ms produce\nat 20ms pause-fetch 2\nat 20ms pause-fetch 3\n\
        at 522ms produce\nat 530ms kill 1\nthen resume-fetch 2\nthen resume-fetch 3\nat 12s start 1";
    assert_eq!(
        chain_event_names(script),
        [
            "LinkChanged",
            "LinkChanged",
            "HwHeld",
            "BrokerStopped",
            "ProduceAnswered",
            "BrokerFenced",
            "PartitionChanged",
            "BrokerStarted",
            "Truncated"
        ]
    );
}

#[test]
fn a_stale_leaders_record_is_lost_at_its_ack_because_of_the_election() {
    let script = "set acks=1\nat 0ms produce\nat 600ms isolate 1\nat 12s produce\nat 15s heal 1\nat 40s produce";
    let run = run(&parse(script).expect("a script"));
    let record = verdict(&run).records[1].clone();
    assert_eq!(record.lost, record.acknowledged);
    assert_eq!(record.lost.map(|since| since.at.0), Some(12_002));
    assert_eq!(
        chain_event_names(script)[..5],
        [
            "LinkChanged",
            "LinkChanged",
            "LinkChanged",
            "BrokerFenced",
            "PartitionChanged"
        ]
    );
}

#[test]
fn an_unregistered_broker_accepts_no_requests() {
    // The controller rejects the registration until the previous session expires.
    let script = "set acks=1 retries=0\nat 0ms produce\nat 600ms kill 1\nat 1200ms start 1 no-wait\nat 2s produce to=1";
    let run = run(&parse(script).expect("a script"));
    let record = &verdict(&run).records[1];
    let outcome = record.last_outcome.map(|(outcome, _)| outcome);
    assert_eq!(outcome, Some(Outcome::ConnectionClosed));
}

#[test]
fn the_end_of_a_run_that_hit_the_limit_is_where_it_stopped() {
    let scenario = parse("at 5ms produce\nat 5ms kill 2\nat 5ms kill 3").expect("a script");
    let first_kill = |run: &Run| !run.last().cluster().brokers[1].is_up();
    let mut runs = (1..).map(|most| run_watched(&scenario, most, &mut |_, _| {}));
    let run = runs
        .find(first_kill)
        .expect("a limit that reaches the first kill");
    assert!(run.cut_off && run.last().cluster().brokers[2].is_up());
    assert_eq!(run.at(run.end()).cluster(), run.last().cluster());
}
