//! The model's controller against a sample of what Kafka's own classes did.
#![allow(clippy::unwrap_used)]

use std::path::Path;

use highwater_evidence::controller::{self, Sequence};

fn sample() -> Vec<Sequence> {
    controller::sample(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")).unwrap()
}

#[test]
fn the_sample_replays_without_a_difference() {
    let sample = sample();
    assert!(sample.len() >= 100);
    for (index, sequence) in sample.iter().enumerate() {
        if let Err(difference) = sequence.replay() {
            panic!("Sequence {index}. {difference}");
        }
    }
}

#[test]
fn a_changed_outcome_is_a_difference() {
    let mut sequence = sample().swap_remove(0);
    sequence.steps[3].1.insert("leader".into(), "9".into());

    let message = sequence.replay().unwrap_err().to_string();
    assert!(
        message.starts_with("After operation 4:\n  leader is [9] on Kafka, ["),
        "{message}"
    );
    let results = controller::results(&[sequence]);
    assert_eq!((results.passed, results.failed), (0, 1));
}
