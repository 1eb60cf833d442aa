//! Steps that show two runs.

use highwater_lessons::clip::View;
use highwater_lessons::content::Step;
use highwater_lessons::difference::parts_to_compare;
use highwater_summary::Part;

use super::{COURSE, PAGES, lesson, lessons};

fn parts(step: &Step) -> Vec<Part> {
    let session = step.clip.session(true);
    let b = &session.compared().unwrap().result;
    parts_to_compare(session.result().answer(), b.answer())
}

#[test]
fn two_runs_are_two_named_clusters_and_never_interleaved() {
    for step in lessons(&PAGES).flat_map(|lesson| &lesson.steps) {
        assert_eq!(step.comparison.is_some(), step.clip.scripts.len() == 2);
        if let Some([a, b]) = &step.comparison {
            assert!(a != b && !a.is_empty() && !a.contains("rule."), "{a}");
            assert!(!step.clip.views.contains(&View::Timelines), "{a}");
        }
    }
}

#[test]
fn prose_and_traces_call_the_runs_of_every_step_a_and_b() {
    for text in highwater_i18n::every_language() {
        let pages = COURSE.pages(&text);
        let steps = lessons(&pages).flat_map(|lesson| &lesson.steps);
        for step in steps.filter(|step| step.comparison.is_some()) {
            let prose = step.body_html.split(|c: char| !c.is_ascii_alphanumeric());
            let labels = step.trace.iter().flat_map(|line| line.label.split(' '));
            for word in prose.chain(labels) {
                assert!(!matches!(word, "C" | "D" | "E" | "F"), "{}", step.heading);
            }
        }
    }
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
    let name = &comparison.unwrap()[1];
    assert!(
        name.starts_with("Kafka 3.6") && !name.contains('`'),
        "{name}"
    );
}
