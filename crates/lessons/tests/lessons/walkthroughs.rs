//! Every walkthrough of the course, taken as a reader takes it, and the mistakes that an author can
//! make in one.

use expect_test::expect_file;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::labels;
use highwater_diagram::part::Mask;
use highwater_diagram::side::Side;
use highwater_i18n::Text;
use highwater_lab::session::{Command, Session};
use highwater_lessons::authoring::Course;
use highwater_lessons::content::Step;
use highwater_lessons::decision::Emphasis;
use highwater_lessons::walkthrough::{Cursor, SubjectMessage, Walkthrough};

use super::broken::{LESSON, assert_mistakes_are_reported, repository_with_lesson};
use super::{PAGES, lesson, lessons, prose, root};

fn walkthroughs() -> impl Iterator<Item = (&'static Step, &'static Walkthrough)> {
    let steps = lessons(&PAGES).flat_map(|lesson| &lesson.steps);
    steps.filter_map(|step| Some((step, step.clip.walkthrough.as_ref()?)))
}

fn assert_rests_at(step: &Step, index: usize, cursor: Cursor, session: &Session) {
    let walkthrough = step.clip.walkthrough.as_ref().unwrap();
    let (moment, place) = (&walkthrough.moments[index], (&step.heading, index));
    assert!(!session.playing(), "{place:?}");
    assert_eq!(session.playhead(), moment.at, "{place:?}");
    assert_eq!(cursor.marked(walkthrough, session.playhead()), Some(index));
    let result = session
        .runs()
        .nth(moment.side.map_or(0, Side::index))
        .unwrap();
    let snapshot = result.cluster_snapshot(session.playhead(), step.comparison.is_some());
    let parts = step
        .clip
        .cluster_parts_at(index < walkthrough.lead_up, moment.at);
    assert!(moment.is_drawn(&result.run, &snapshot, parts), "{place:?}");
}

/// Plays a sentence frame by frame, as the page does. Returns the real time that it takes, in ms.
fn play(
    walkthrough: &Walkthrough,
    index: usize,
    cursor: &mut Cursor,
    session: &mut Session,
) -> f64 {
    const FRAME_MS: f64 = 16.0;
    let (mut total, mut playhead) = (0.0, session.playhead());
    cursor.play(walkthrough, index, session);
    while let Some(duration) = cursor.phase.duration_ms() {
        for _ in 0..(duration / FRAME_MS) as u32 {
            session.apply(Command::Tick(FRAME_MS));
            let allowed = playhead..=walkthrough.moments[index].at;
            playhead = session.playhead();
            assert!(allowed.contains(&playhead), "{allowed:?} {playhead:?}");
        }
        total += duration;
        cursor.end_phase(walkthrough, session);
    }
    total
}

#[test]
fn every_walkthrough_rests_at_each_moment_forwards_and_backwards() {
    assert!(walkthroughs().count() > 10);
    for (step, walkthrough) in test_sample::of(walkthroughs()) {
        let (mut cursor, mut session) = (Cursor::default(), step.clip.session(false));
        session.apply(Command::Seek(walkthrough.opening));
        for (index, moment) in walkthrough.moments.iter().enumerate() {
            if index == walkthrough.lead_up {
                session.set_until(Some(step.clip.end));
                session.apply(Command::Seek(step.clip.pause));
            }
            let moves = session.playhead() < moment.at || moment.message().is_some();
            let time = play(walkthrough, index, &mut cursor, &mut session);
            assert_eq!((1_000.0..=3_000.0).contains(&time), moves, "{time}");
            assert_eq!(cursor.played, index);
            assert!(!cursor.is_complete, "only a press ends a walkthrough");
            assert_rests_at(step, index, cursor, &session);
        }
        for index in (0..walkthrough.moments.len()).rev() {
            cursor.jump(walkthrough, index, &mut session);
            assert_rests_at(step, index, cursor, &session);
            assert!(cursor.is_complete && cursor.shown == walkthrough.moments.len());
            assert_eq!(cursor.played, cursor.shown);
        }
    }
}

#[test]
fn sentences_before_a_question_stay_before_it_and_keep_its_masks() {
    let (text, mut masked) = (Text::english(), 0);
    for (step, walkthrough) in walkthroughs() {
        let session = step.clip.session(false);
        for moment in &walkthrough.moments[..walkthrough.lead_up] {
            assert!(moment.at <= step.clip.pause, "{}", step.heading);
            let result = session.result();
            let snapshot = result.cluster_snapshot(moment.at, false);
            let parts = step.clip.cluster_parts_at(true, moment.at);
            let mut picture = labels::describe_cluster(&text, &snapshot, parts);
            let label = |index| SubjectMessage::new(&result.run, index).label(&text, parts);
            picture.extend(moment.message().map(label));
            for (mask, name) in [
                (Mask::LeaderHw, "HW "),
                (Mask::LeaderLeo, "LEO "),
                (Mask::Lso, "LSO "),
                (Mask::Epochs, "epoch "),
                (Mask::Isr, "ISR {"),
                (Mask::Elr, "ELR {"),
            ] {
                let has_value = picture
                    .split(name)
                    .skip(1)
                    .any(|rest| rest.starts_with(char::is_numeric));
                assert!(!(parts.masks(mask) && has_value), "{picture}");
                masked += usize::from(parts.masks(mask));
            }
        }
    }
    assert!(masked > 0);
}

#[test]
fn a_moved_playhead_marks_the_last_sentence_that_has_passed() {
    let clip = &lesson("first-ten-minutes").steps[9].clip;
    let (walkthrough, mut cursor) = (clip.walkthrough.as_ref().unwrap(), Cursor::default());
    cursor.jump(walkthrough, 2, &mut clip.session(true));
    let marked = [2_001, 3_000, 14_000, 16_000]
        .map(|at| cursor.marked(walkthrough, Instant::end_of(Millis(at))));
    assert_eq!(marked, [None, Some(0), Some(1), Some(2)]);
}

#[test]
fn a_lost_response_and_a_lost_request_are_told_apart() {
    let clip = &lesson("unknown-outcome").steps[0].clip;
    let (session, moments) = (
        clip.session(true),
        &clip.walkthrough.as_ref().unwrap().moments,
    );
    let labels = moments.iter().filter_map(|moment| {
        let message = SubjectMessage::new(&session.result().run, moment.message()?);
        message
            .is_lost()
            .then(|| message.label(&Text::english(), clip.parts))
    });
    assert_eq!(labels.collect::<Vec<_>>(), ["ack of m2", "m3"]);
}

#[test]
fn a_sentence_stays_played_once_the_reader_has_left_it() {
    let clip = &lesson("first-ten-minutes").steps[2].clip;
    let walkthrough = clip.walkthrough.as_ref().unwrap();
    let mut session = clip.session(true);
    let mut cursor = Cursor::default();

    let played = [0, 0, 1, 0, 1, 2, 3, 0].map(|index| {
        cursor.jump(walkthrough, index, &mut session);
        cursor.played
    });
    assert_eq!(played, [0, 0, 1, 2, 2, 2, 4, 4]);
}

fn without_tags(html: &str) -> String {
    html.trim().split(['<', '>']).step_by(2).collect()
}

#[test]
fn the_sentences_that_are_marked_as_answers_match_their_snapshot() {
    let entries = walkthroughs().filter_map(|(step, walkthrough)| {
        let asked = step.prediction.as_ref()?;
        let sentence = match walkthrough.answer {
            Some(index) => without_tags(&asked.sentences_html[index - walkthrough.lead_up]),
            None if walkthrough.tells_outcome() => "(no sentence is marked)".to_owned(),
            None => return None,
        };
        Some(format!(
            "{}: {}\n  {sentence}\n",
            step.heading, asked.prompt
        ))
    });

    let path = root().join("crates/lessons/tests/lessons/answers.txt");
    expect_file![std::path::absolute(path).unwrap()].assert_eq(&entries.collect::<String>());
}

/// A decision line counts from a broker's last fetch or heartbeat, and the lanes from a send or a
/// crash. The prose gives the line's duration, or the part of it before the send.
#[test]
fn the_prose_accounts_for_the_duration_in_a_decision_line() {
    for (slug, number, sentence, counts_from_m2) in [
        ("first-ten-minutes", 6, 1, true),
        ("in-sync-by-time", 4, 0, true),
        ("in-sync-by-time", 4, 3, true),
        ("what-an-operator-sees", 3, 0, true),
        ("dead-machine", 1, 1, false),
    ] {
        let step = &lesson(slug).steps[number - 1];
        let line = step.clip.decisions.of_sentence(sentence).next().unwrap();
        let deciding = line.spans.iter().find(|span| span.0 == Emphasis::Deciding);
        let value = deciding.unwrap().1.trim_end_matches('s').trim();
        let mut seconds: f64 = value.parse().unwrap();
        if counts_from_m2 {
            let sent = step.clip.session(true).result().verdict.records[1].sent.at;
            seconds -= line.place.from.at.since(sent).0 as f64 / 1000.0;
        }

        let words = prose(step).replace('\u{a0}', " ");
        assert!(
            words.contains(&format!(" {seconds:.1} s")),
            "{seconds}: {words}"
        );
    }
}

#[test]
fn a_request_is_labelled_previous_once_the_next_one_has_arrived() {
    let clip = &lesson("every-field-of-a-fetch").steps[1].clip;
    let session = clip.session(true);
    let row = clip.marks.request.as_ref().unwrap();

    let moments = clip.walkthrough.as_ref().unwrap().moments.iter();
    let kinds = moments.map(|moment| {
        let lines = row.lines(
            &Text::english(),
            &session.result().run,
            Side::A,
            moment.at,
            false,
        );
        lines.unwrap()[0].kind.clone()
    });
    assert_eq!(
        kinds.collect::<Vec<_>>(),
        ["Fetch request", "Previous Fetch request"]
    );
}

#[test]
fn a_retry_shows_the_response_that_the_first_request_never_got() {
    let clip = &lesson("unknown-outcome").steps[2].clip;
    let session = clip.session(true);
    let run = &session.runs().nth(1).unwrap().run;
    let row = clip.marks.request.as_ref().unwrap();

    let [_, response] = row
        .lines(&Text::english(), run, Side::B, clip.outcome, false)
        .unwrap();
    assert_eq!(
        response.content,
        Ok(vec![("baseOffset".to_owned(), "1".to_owned())])
    );
}

const SPEC: &str = r#"introduction = true
runs = { A = "scenario.hw", B = "scenario.hw acks=1" }
[[step]]
parts = "producer followers messages hw controller"
until = "m2.sent"
walkthrough = [
  { at = "m1.appended", subject = "m1@1" },
  { response = { api = "produce", from = "producer", at = "m1.sent" } },
]
[step.ask]
offset = "hw of 1"
walkthrough = [
  { at = "m2.committed", subject = "2 3" },
  { request = { api = "heartbeat", from = "2" } },
]
[[step]]
show = "A B"
walkthrough = [{ at = "B: m1.answered", subject = "producer" }]
"#;
const PROSE: &str = "# Title\n> About.\n## First\n@then One.\n@then Two.\n### Question?\n@then Three.\n@then Four.\n\
    ## Last\n@then Five.\n> Takeaway.\n";

/// One mistake per line: file, original text, replacement, and a part of the expected error.
const MISTAKES: &str = r#"
lesson.toml | "m1.appended" | "500ms" | lesson.toml:8: found `16ms`, expected a moment no earlier than the previous sentence, at 500ms
lesson.toml | "m1.sent" | "m2.appended" | lesson.toml:8: found `616ms`, expected a moment no later than the question, at 600ms
lesson.toml | "m2.committed" | "20ms" | lesson.toml:13: found `20ms`, expected a moment no earlier than the question
lesson.toml | "m2.committed" | "m2.lost" | lesson.toml:13: found `m2.lost`, expected an event that happens
lesson.toml | "m2.committed" | "end + 1s" | lesson.toml:13: found `end + 1s`, expected a moment of the run
lesson.toml | "heartbeat" | "alter-partition" | lesson.toml:14: found `2`, expected a sender whose alter-partition request
lesson.toml | "m1@1" | "m1@2" | lesson.toml:7: found `m1@2`, expected a subject that is drawn at 4ms
lesson.toml | "2 3" | "2 consumer" | lesson.toml:13: found `2 consumer`, expected a subject that is drawn
lesson.toml | "2 3" | "leader" | lesson.toml:13: found `leader`, expected producer, consumer
lesson.toml | hw controller | hw | lesson.toml:14: found `a message`, expected a subject that is drawn
lesson.toml | offset = | hide = "producer"\noffset = | lesson.toml:8: found `a message`, expected a subject that is drawn
lesson.toml | , subject = "2 3" |  | lesson.toml:13: a sentence needs `at` with `subject`
lesson.toml | "B: m1 | "C: m1 | lesson.toml:18: found `C`, expected a run of this step: A, B
lesson.toml | show = | until = "end"\nshow = | lesson.toml:17: the last sentence of `walkthrough` replaces `until`
lesson.toml | { at = "m2.c | { at = "601ms", subject = "1" }, { at = "602ms", subject = "1" }, { at = "m2.c | lesson.toml:14: found `6 sentences`, expected at most 5
ko.md | @then Two. | Two. | ko.md:3: found `1 × @then`, expected 2, one for each entry of the step's
zh.md | @then Four. | @then Four.\n@then More. | zh.md:3: found `3 × @then`, expected 2, one for each entry of the question's
en.md | Five. | At offset 7. | en.md:10: the number `7` is unchecked
"#;

#[test]
fn each_mistake_in_a_walkthrough_is_reported_with_its_file_and_line() {
    let repository = repository_with_lesson("walkthroughs", SPEC, PROSE);
    assert_mistakes_are_reported(&repository, MISTAKES);
}

#[test]
fn a_sentence_whose_picture_has_moved_past_the_answer_is_not_marked() {
    for (at, expected) in [("m2.committed", Some(2)), ("m2.appended", None)] {
        let spec = SPEC.replace("offset =", &format!("at = \"{at}\"\noffset ="));
        let repository = repository_with_lesson("answer-sentence", &spec, PROSE);
        let pages = Course::load(&repository, Some(LESSON))
            .unwrap()
            .pages(&Text::english());

        let clip = &lessons(&pages).next().unwrap().steps[0].clip;
        assert_eq!(clip.walkthrough.as_ref().unwrap().answer, expected, "{at}");
    }
}
