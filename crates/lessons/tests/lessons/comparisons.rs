//! Steps that show two runs.

use highwater_lessons::clip::View;

use super::{COURSE, PAGES, lessons};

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
            let html = super::prose(step);
            let prose = html.split(|c: char| !c.is_ascii_alphanumeric());
            let labels = step.trace.iter().flat_map(|line| line.label.split(' '));
            for word in prose.chain(labels) {
                assert!(!matches!(word, "C" | "D" | "E" | "F"), "{}", step.heading);
            }
        }
    }
}
