//! Steps that show two runs.

use std::collections::BTreeMap;

use highwater_lessons::clip::View;
use highwater_lessons::content::{Comparison, Step};
use highwater_lessons::difference::telling_parts;
use highwater_summary::Part;

use super::{PAGES, lesson, lessons};

fn parts(step: &Step) -> Vec<Part> {
    let session = step.clip.session(true);
    let b = &session.compared().unwrap().result;
    telling_parts(session.result().answer(), b.answer())
}

#[test]
fn two_runs_are_two_named_clusters_and_never_interleaved() {
    for step in lessons(&PAGES).flat_map(|lesson| &lesson.steps) {
        assert_eq!(step.comparison.is_some(), step.clip.scripts.len() == 2);
        if let Some(Comparison { names: [a, b], .. }) = &step.comparison {
            assert!(a != b && !a.is_empty() && !a.contains("rule."), "{a}");
            assert!(!step.clip.views.contains(&View::Timelines), "{a}");
        }
    }
}

#[test]
fn a_letter_names_one_run_throughout_a_lesson() {
    for lesson in lessons(&PAGES) {
        let mut scripts = BTreeMap::new();
        for step in &lesson.steps {
            let letters = step.comparison.iter().flat_map(|runs| runs.letters);
            for (letter, script) in letters.zip(&step.clip.scripts) {
                let first = *scripts.entry(letter).or_insert(script);
                assert_eq!(first, script, "{letter} in {}", step.heading);
            }
        }
    }
    let letters = |number: usize| {
        let step = &lesson("acks-on-one-script").steps[number - 1];
        step.comparison.as_ref().unwrap().letters
    };
    assert_eq!([letters(3), letters(4)], [['A', 'B'], ['A', 'C']]);
}

#[test]
fn a_comparison_shows_the_part_that_differs_and_its_cost() {
    for (slug, number, expected) in [
        ("unknown-outcome", 3, &[Part::Data][..]),
        ("acks-on-one-script", 3, &[Part::Data]),
        ("acks-on-one-script", 4, &[Part::Data, Part::Copies]),
        ("offsets-topic", 3, &[Part::Writes]),
        ("dead-machine", 4, &[Part::Writes]),
        ("unclean-election", 4, &[Part::Data, Part::Writes]),
    ] {
        assert_eq!(parts(&lesson(slug).steps[number - 1]), expected, "{slug}");
    }
}

#[test]
fn two_kafka_versions_are_named_by_the_version_alone() {
    let comparison = lesson("refused-before-or-after").steps[2]
        .comparison
        .as_ref();
    let name = &comparison.unwrap().names[1];
    assert!(
        name.starts_with("Kafka 3.6") && !name.contains('`'),
        "{name}"
    );
}
