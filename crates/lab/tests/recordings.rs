//! Every committed recording opens in the lab and shows no difference from the model.

use std::collections::BTreeSet;
use std::fs;

use highwater_core::scenario::trace;
use highwater_lab::recording;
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

    for trace in test_sample::of(&traces) {
        let mut session = Session::default();
        session.apply(Command::LoadTrace {
            id: trace.id.clone(),
            file: recording::file(trace),
        });
        assert!(session.error().is_none(), "{}", trace.id);
        let totals = session.recording().unwrap().totals;
        assert!(totals.compared > 0 && totals.differing == 0, "{}", trace.id);
    }

    let index = recording::index(&traces);
    let labels: BTreeSet<_> = index
        .iter()
        .map(|entry| (&entry.kafka, &entry.title))
        .collect();
    assert_eq!(labels.len(), traces.len());
}

#[test]
fn a_change_in_the_model_alone_is_shown() {
    let file = r#"{"id": "a", "kafka": "4.4.0", "config": {"replicas": [1, 2, 3]},
        "start": {"isr": [1, 2, 3], "leader": 1, "leader_epoch": 0},
        "steps": [{"step": 0, "do": "stop_clean", "broker": 3, "observed": {}, "varies": ["leader"]}]}"#;
    let recording = recording::from_trace(&trace::read(file).unwrap());
    let rows = recording.rows.iter().filter(|row| row.step == Some(0));
    assert_eq!(
        rows.map(|row| (&*row.name, row.values.clone()))
            .collect::<Vec<_>>(),
        [
            ("isr", Some(("[1, 2, 3]".into(), "[1, 2]".into()))),
            ("leader", None)
        ]
    );
    let totals = recording.totals;
    assert_eq!(
        (totals.compared, totals.differing, totals.omitted),
        (5, 1, 1)
    );
}
