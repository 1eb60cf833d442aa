//! Every committed recording opens in the lab and shows no difference from the model.

use std::collections::BTreeSet;
use std::fs;

use highwater_core::scenario::trace;
use highwater_lab::recording::{self, IndexEntry, comparison};
use highwater_lab::session::{Command, Session};

#[test]
fn every_recording_opens_matches_and_has_its_own_index_entry() {
    let traces: Vec<_> = fs::read_dir("../../core/cases/cluster-traces")
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "json")
        })
        .map(|path| trace::read(&fs::read_to_string(path).unwrap()).unwrap())
        .collect();
    assert!(traces.len() > 100);

    let mut differences = Vec::new();
    for trace in &traces {
        let mut session = Session::default();
        session.apply(Command::LoadTrace {
            id: trace.id.clone(),
            file: recording::file(trace),
        });
        assert!(session.error().is_none(), "{}", trace.id);
        let rows = comparison::compare(&recording::from_trace(trace), session.result());
        assert!(!rows.is_empty(), "{}", trace.id);
        differences.extend(
            rows.into_iter()
                .filter(|row| !row.same())
                .map(|row| (&trace.id, row)),
        );
    }
    assert!(differences.is_empty(), "{differences:?}");

    let index: Vec<IndexEntry> = serde_json::from_str(&recording::index(&traces)).unwrap();
    let labels: BTreeSet<_> = index
        .iter()
        .map(|entry| (&entry.kafka, &entry.title))
        .collect();
    assert_eq!(labels.len(), traces.len());
}
