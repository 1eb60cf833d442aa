//! Checks that every claim on the evidence page holds in its recordings and in the simulator's
//! replays of them.
#![allow(clippy::unwrap_used)] // A test that fails may panic.

use std::path::{Path, PathBuf};

use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::scenario::trace::{Ack, LogEntry, Trace};
use highwater_evidence::claim::{CLAIMS, confirm_all, verified_facts};
use highwater_evidence::facts::RecordingFacts;
use highwater_evidence::files;
use highwater_evidence::history::{History, Replay};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn recordings() -> Vec<Replay> {
    let recordings = files::recordings(&root()).unwrap();
    recordings.into_iter().map(Replay::of).collect()
}

fn named(id: &str) -> Trace {
    let all = files::recordings(&root()).unwrap();
    all.into_iter().find(|trace| trace.id == id).unwrap()
}

#[test]
fn every_recording_tells_the_same_as_its_run() {
    let all = recordings();
    assert!(all.len() > 100);
    let (mut lost, mut cut, mut refused) = (0, 0, 0);
    for replay in &all {
        assert_eq!(replay.report.differing(), 0, "{}", replay.trace.id);
        let facts = verified_facts(replay).unwrap();
        lost += usize::from(!facts.lost.is_empty());
        cut += facts.truncations.len();
        refused += facts.refused_after_append.len();
    }
    // Each kind of fact must occur in some recordings, but not in all.
    for found in [lost, cut, refused] {
        assert!(found > 5 && found < all.len(), "{lost} {cut} {refused}");
    }
}

#[test]
fn every_claim_holds_and_has_its_recordings() {
    let all = recordings();
    let confirmed = confirm_all(&all).unwrap();
    assert_eq!(confirmed.len(), CLAIMS.len(), "a claim has no recordings");
    for one in &confirmed {
        for text in highwater_i18n::every_language() {
            let sentence = one.describe(&text);
            assert!(!sentence.contains('{'), "{sentence}");
        }
        assert!(one.slots.iter().all(|(_, value)| !value.is_empty()));
    }
}

#[test]
fn a_claim_without_recordings_is_left_out() {
    let all: Vec<Replay> = [named("last-replica-standing.elr")]
        .into_iter()
        .map(Replay::of)
        .collect();
    let confirmed = confirm_all(&all).unwrap();
    let names: Vec<&str> = confirmed.iter().map(|one| one.claim.name).collect();
    assert_eq!(names, ["LastStanding"]);
}

/// A recording in which nothing is lost refutes the claim, as does a model that disagrees.
#[test]
fn what_a_recording_does_not_show_is_refused() {
    let mut kept = Replay::of(named("last-replica-standing.elr"));
    for history in [&mut kept.recorded, &mut kept.model] {
        let last = history.moments.last_mut().unwrap();
        let all: Vec<LogEntry> = (1..=5)
            .map(|record| LogEntry {
                record: Some(record),
                epoch: None,
            })
            .collect();
        last.state.logs.insert(BrokerId(1), all);
    }
    let refused = confirm_all(&[kept])
        .map_err(|error| format!("{error:#}"))
        .err()
        .unwrap();
    assert!(
        refused.starts_with("LastStanding: last-replica-standing.elr: lost {}"),
        "{refused:?}"
    );
    let mut other = Replay::of(named("last-replica-standing.elr"));
    other.model.moments.last_mut().unwrap().state.logs.clear();
    let refused = confirm_all(&[other])
        .map_err(|error| format!("{error:#}"))
        .err()
        .unwrap();
    assert!(refused.contains("the cluster showed"), "{refused:?}");
}

fn changed(id: &str, change: impl Fn(&mut History)) -> (RecordingFacts, RecordingFacts) {
    let replay = Replay::of(named(id));
    let mut history = replay.recorded.clone();
    change(&mut history);
    let min_isr = replay.trace.settings.min_insync_replicas;
    (
        RecordingFacts::of(&replay.recorded, min_isr),
        RecordingFacts::of(&history, min_isr),
    )
}

#[test]
fn the_rules_look_at_what_they_name() {
    let (was, is) = changed("history-truncate-to-hw.kafka-0.10.2.2", |history| {
        // If m2 was never acknowledged, it does not count as lost.
        for moment in &mut history.moments {
            moment.state.acks.insert("p2".to_owned(), Ack::Pending);
        }
    });
    assert_eq!(was.lost.iter().copied().collect::<Vec<_>>(), [2]);
    assert!(is.lost.is_empty() && was.truncations == is.truncations);
    let (was, is) = changed("history-divergence.kafka-0.10.2.2", |history| {
        history.moments.last_mut().unwrap().state.isr = Some([BrokerId(2)].into_iter().collect());
    });
    let (offset, records) = was.divergence.unwrap();
    assert_eq!((offset, records.len()), (Offset(1), 2));
    assert_eq!(is.divergence, None, "only replicas in the ISR count");
}

#[test]
fn the_model_and_kafka_resume_writes_within_a_heartbeat_of_each_other() {
    let traces = highwater_evidence::files::recordings("../..".as_ref()).unwrap();
    let failures: Vec<_> = traces
        .iter()
        .filter_map(highwater_evidence::zone::ZoneFailure::of)
        .collect();
    assert_eq!(failures.len(), 4);
    for failure in failures {
        println!("{failure:?}");
        match (failure.recorded, failure.model) {
            (Some(recorded), Some(model)) => {
                assert!(recorded.0.abs_diff(model.0) <= 2_000, "{failure:?}")
            }
            neither => assert_eq!(
                (neither, &failure.replicas[..]),
                ((None, None), &[2, 1][..])
            ),
        }
    }
}
