//! The facts that the captions of the gallery's worked examples state.

use std::collections::BTreeSet;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::log::Log;
use highwater_summary::{Part, Severity};
use serde::Deserialize;

use super::at;
use crate::link::{query, script};
use crate::session::{RunResult, Session};

#[derive(Deserialize)]
struct Gallery {
    figure: Vec<Figure>,
}

#[derive(Deserialize)]
struct Figure {
    id: String,
    query: String,
    script: Option<String>,
    en: Words,
    ko: Words,
    zh: Words,
}

#[derive(Deserialize)]
struct Words {
    #[serde(default)]
    caption: String,
}

/// Runs the figure `id`. In every language, its caption must have exactly the `numbers` that the
/// caller checks, apart from 1, 2 and 3, which also name the brokers.
fn open_figure(id: &str, numbers: &[&str]) -> Session {
    let file = include_str!("../../../../../gallery/figures.toml");
    let gallery: Gallery = toml::from_str(file).unwrap();
    let figure = gallery.figure.iter().find(|it| it.id == id).unwrap();

    for words in [&figure.en, &figure.ko, &figure.zh] {
        let found: BTreeSet<_> = words
            .caption
            .split(|c: char| !c.is_ascii_digit() && c != '.')
            .map(|number| number.trim_matches('.'))
            .filter(|number| !["", "1", "2", "3"].contains(number))
            .collect();
        let expected: BTreeSet<_> = numbers.iter().copied().collect();
        assert_eq!(found, expected, "{}", words.caption);
    }

    let mut link = format!("?{}", figure.query);
    let script = script::shorten(figure.script.as_ref().unwrap());
    query::append(&mut link, "script", &script);
    let (session, options) = Session::of_widget(&(link + "&v=1"));
    assert_eq!(options.mistakes, []);
    assert_eq!(**session.errors(), []);
    session
}

/// The brokers' logs just before `ms`.
fn logs_at(result: &RunResult, ms: u64) -> Vec<Log> {
    let state = result.run.at(at(ms));
    let brokers = state.cluster().brokers.iter();
    brokers.map(|broker| broker.log.clone()).collect()
}

/// For each broker, the epoch of every record that it has at the end.
fn final_epochs(result: &RunResult) -> Vec<Vec<u32>> {
    let epochs = |log: &Log| {
        let batches = log.batches().iter();
        batches
            .flat_map(|batch| vec![batch.epoch.0; batch.count as usize])
            .collect()
    };
    let brokers = result.run.last().cluster().brokers.iter();
    brokers.map(|broker| epochs(&broker.log)).collect()
}

/// The offsets to which broker 2 cuts its log.
fn truncations(result: &RunResult) -> Vec<u64> {
    let events = result.run.events.iter();
    let offsets = events.filter_map(|event| match event.kind {
        EventKind::Truncated {
            broker, from, to, ..
        } if broker == BrokerId(2) && to < from => Some(to.0),
        _ => None,
    });
    offsets.collect()
}

/// The second of each change of the partition, and the size of the ISR after it.
fn isr_sizes(result: &RunResult) -> Vec<(u64, usize)> {
    let changes = result.index().partition_changes().iter();
    changes
        .map(|change| (change.at.0 / 1_000, change.after.isr.len()))
        .collect()
}

fn both_runs(session: &Session) -> [&RunResult; 2] {
    [session.result(), &session.compared().unwrap().result]
}

#[test]
fn followers_learn_the_hw_from_the_response_to_their_next_fetch() {
    let session = open_figure("followers-learn-the-hw-late", &["0", "13", "500"]);
    let result = session.result();
    let fetch_wait = result.script.get("replica.fetch.wait.max.ms");
    assert_eq!(fetch_wait.as_deref(), Some("500"));

    // Every broker has m1 before any HW moves.
    for log in logs_at(result, 13) {
        assert_eq!((log.leo().0, log.hw().0), (1, 0));
    }

    // The leader holds the fetches of 13 ms, and its responses take 1 ms to arrive.
    let events = result.run.events.iter();
    let hw_changes: Vec<_> = events
        .filter_map(|event| match event.kind {
            EventKind::HwChanged { broker, to, .. } => Some((event.at.0, broker.0, to.0)),
            _ => None,
        })
        .collect();
    assert_eq!(hw_changes, [(13, 1, 1), (514, 2, 1), (514, 3, 1)]);
}

#[test]
fn the_follower_400_behind_holds_the_hw_until_its_time_is_up() {
    let session = open_figure("400-behind", &["1200", "1150", "800", "400", "30", "15"]);
    let result = session.result();
    let leos: Vec<_> = logs_at(result, 0).iter().map(|log| log.leo().0).collect();
    assert_eq!(leos, [1200, 1150, 800]);

    // The check at 30 s finds a lag of exactly 30 s, so the one after it removes broker 3.
    assert_eq!(isr_sizes(result), [(45, 2), (50, 3)]);
    assert_eq!(logs_at(result, 45_000)[0].hw().0, 800);
    assert_eq!(logs_at(result, 45_100)[0].hw().0, 1200);
}

#[test]
fn writes_go_on_with_two_in_sync_and_are_retried_with_one() {
    let session = open_figure("isr-3-2-1", &[]);
    let result = session.result();
    assert_eq!(isr_sizes(result), [(20, 2), (45, 1), (75, 2)]);

    let hw = |second: u64| logs_at(result, second * 1_000)[0].hw();
    assert!(hw(6) == hw(20) && hw(21) < hw(30) && hw(31) == hw(75));
    assert_eq!(
        final_epochs(result)[1].len(),
        170,
        "every send arrives in the end"
    );

    // The first pending write times out at 60.5 s, 30 s after it was sent.
    let mut refusals = 0;
    for event in &result.run.events {
        if let EventKind::AppendRefused { error, .. } = event.kind {
            assert_eq!(error, KafkaError::NotEnoughReplicas);
            assert!((Millis(60_500)..Millis(75_300)).contains(&event.at));
            refusals += 1;
        }
    }
    assert!(refusals > 10, "{refusals}");
}

#[test]
fn one_restart_loses_offset_1_only_before_leader_epochs() {
    let session = open_figure("before-and-after-kip-101", &["0.10", "0.11", "101"]);
    let [a, b] = both_runs(&session);
    assert_eq!(
        [a, b].map(|it| it.script.settings().release_name()),
        ["0.10", "0.11"]
    );
    let hws: Vec<_> = logs_at(a, 0).iter().map(|log| log.hw().0).collect();
    assert_eq!(hws, [2, 1]);

    for result in [a, b] {
        assert_eq!(result.index().last().partition.leader, Some(BrokerId(2)));
    }
    assert_eq!([a, b].map(truncations), [vec![1], vec![]]);
    assert_eq!([a, b].map(|it| final_epochs(it)[1].len()), [1, 2]);
    assert_eq!(a.answer().severity(Part::Data), Severity::Loss);
    assert_eq!(b.answer().severity(Part::Data), Severity::Good);
}

#[test]
fn an_epoch_that_ends_at_5_does_not_include_5() {
    let session = open_figure("epoch-ends-at-5", &["5", "6", "7"]);
    let result = session.result();
    assert_eq!(logs_at(result, 0)[1].leo().0, 8);
    assert_eq!(truncations(result), [5]);
    assert_eq!(final_epochs(result), [[5, 5, 6, 6, 6, 7, 7, 7]; 3]);
}

#[test]
fn the_logs_of_kip_279_differ_on_1_1_and_match_on_2_0() {
    let session = open_figure("kip-279", &["1.1", "2.0", "21", "11", "20"]);
    let [a, b] = both_runs(&session);
    assert_eq!(
        [a, b].map(|it| it.script.settings().release_name()),
        ["1.1", "2.0"]
    );
    assert_eq!([a, b].map(truncations), [[21], [11]]);

    let differing = |result: &RunResult| -> Vec<usize> {
        assert_eq!(result.index().last().partition.isr.len(), 2);
        let logs = final_epochs(result);
        assert!(!logs[0].contains(&2), "the leader never had epoch 2");
        (0..31).filter(|&at| logs[0][at] != logs[1][at]).collect()
    };
    assert_eq!(differing(a), (11..=20).collect::<Vec<_>>());
    assert!(differing(b).is_empty());
}
