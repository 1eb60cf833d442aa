//! No question is answered before it is asked.

use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, labels};
use highwater_i18n::Text;
use highwater_lab::question::Mode;
use highwater_lessons::clip::View;
use highwater_lessons::content::{Prediction, Step};

use super::{PAGES, lesson, lessons};

fn questions() -> impl Iterator<Item = (&'static Step, &'static Prediction)> {
    let steps = lessons(&PAGES).flat_map(|lesson| &lesson.steps);
    steps.filter_map(|step| Some((step, step.prediction.as_ref()?)))
}

/// The labels and accessible names of the cluster view while the question is open.
pub fn pending_picture(step: &Step) -> String {
    let (clip, text) = (&step.clip, Text::english());
    let session = clip.session(false);
    let snapshot = ClusterSnapshot::new(&session.result().run, session.playhead(), COLUMNS);
    let parts = clip.cluster_parts_at(true, session.playhead());
    let flights = snapshot.shown_flights(parts).into_iter();
    let flights = flights.map(|flight| labels::in_flight_message_label(&text, &flight, parts).text);
    text.sentences(
        [labels::describe_cluster(&text, &snapshot, parts)]
            .into_iter()
            .chain(flights),
    )
}

#[test]
fn the_picture_does_not_print_the_answer() {
    let mut spoiled = Vec::new();
    for (
        step,
        Prediction {
            prompt, question, ..
        },
    ) in questions()
    {
        let labels = question
            .solution
            .iter()
            .map(|index| question.choices[*index].label.as_str());
        let (picture, answer) = (pending_picture(step), labels.collect::<Vec<_>>().join(", "));
        // Another broker may have the offset that is asked for.
        let subject = match prompt.split_once("'s ") {
            Some((owner, _)) if owner.ends_with(char::is_numeric) => {
                format!("Broker {}:", &owner[owner.len() - 1..])
            }
            _ if answer.starts_with("HW") || answer.starts_with("LEO") => "Broker 1:".to_owned(),
            _ => String::new(),
        };
        let mut cards = picture
            .split(". ")
            .filter(|card| card.starts_with(&subject))
            .peekable();
        assert!(cards.peek().is_some(), "{subject} {picture}");
        // The name of a broker or a record is no answer by itself.
        let is_name = answer.starts_with("broker") || answer.starts_with('m') || answer.len() < 2;
        // A log's cells show its present LEO anyway, so the number stays too.
        if answer.starts_with("LEO") && !step.clip.has_spoilers() {
            assert!(!picture.contains("LEO ?"), "{picture}");
        } else if !is_name && cards.any(|card| card.contains(&answer)) {
            spoiled.push(format!("{prompt} {answer}: {picture}"));
        }
    }
    assert!(spoiled.is_empty(), "{spoiled:#?}");
}

#[test]
fn values_that_imply_the_answer_become_question_marks() {
    for (slug, number, name) in [
        ("first-ten-minutes", 5, "HW"),
        ("min-isr-is-a-threshold", 3, "Consumer:"),
        ("in-sync-by-time", 1, "ISR"),
        ("the-controller-decides", 2, "epoch"),
    ] {
        let step = &lesson(slug).steps[number - 1];
        let picture = pending_picture(step);
        assert!(picture.contains(&format!("{name} ?")), "{slug}: {picture}");
        assert!(step.clip.gives_answer_away(View::Timelines), "{slug}");
    }
}

#[test]
fn misconceptions_and_traces_wait_for_the_answer() {
    for step in lessons(&PAGES).flat_map(|lesson| &lesson.steps) {
        assert!(
            !step.body_html.contains("misconception"),
            "{}",
            step.heading
        );
    }
    for (step, _) in questions() {
        assert!(
            step.trace.is_empty() && !step.body_html.contains("<blockquote"),
            "{}",
            step.heading
        );
        assert_eq!(step.clip.views[0], View::Cluster, "{}", step.heading);
    }
    let refutation = lesson("hw-is-the-lowest-leo").steps[0]
        .prediction
        .as_ref()
        .unwrap();
    assert!(refutation.feedback_html.contains("Common misconception"));
}

#[test]
fn a_question_keeps_its_premise() {
    let clip = &lesson("in-sync-by-time").steps[0].clip;
    let opening = clip.walkthrough.as_ref().unwrap().opening;
    assert_eq!(clip.cluster_parts_at(true, opening), clip.parts);
    assert_ne!(clip.cluster_parts_at(true, clip.pause), clip.parts);

    for step in &lesson("last-stable-offset").steps[..2] {
        let picture = pending_picture(step);
        assert!(
            picture.contains("LSO ?") && !picture.contains("HW ?"),
            "{picture}"
        );
        assert!(
            picture.contains("in a pending transaction: m2 and m3"),
            "{picture}"
        );
    }
}

#[test]
fn an_ordering_question_starts_neither_solved_nor_reversed() {
    let mut permuted = 0;
    for (step, Prediction { question, .. }) in
        questions().filter(|(_, asked)| asked.question.mode == Mode::Order)
    {
        let mut picks = question.initial_picks();
        permuted += usize::from(!picks.is_sorted());
        assert!(
            question.accepts(&picks) && !question.is_correct(&picks),
            "{}",
            step.heading
        );

        picks.reverse();
        assert!(!question.is_correct(&picks), "{}", step.heading);
    }
    assert!(permuted > 0);
}
