//! The words that an author gives to choices, runs and terms. The lesson under test is a folder in
//! the released format.

use std::fs;
use std::path::{Path, PathBuf};

use highwater_i18n::Text;
use highwater_lessons::authoring::Course;
use highwater_lessons::content::Step;

use super::broken::{LESSON, repository};
use super::{lessons, root};

const LANGUAGES: [&str; 3] = ["en", "ko", "zh"];
/// The steps that ask for an order and for an offset, and the one that compares two runs.
const ORDER: usize = 2;
const OFFSET: usize = 3;
const COMPARISON: usize = 4;

fn file(repository: &Path, name: &str) -> PathBuf {
    repository.join("lessons").join(LESSON).join(name)
}

/// Adds `lines` to the end of step `number`.
fn append(repository: &Path, languages: &[&str], number: usize, lines: &str) {
    for language in languages {
        let path = file(repository, &format!("{language}.md"));
        let prose = fs::read_to_string(&path).unwrap();
        let mut sections: Vec<_> = prose.split("\n## ").map(str::to_owned).collect();
        sections[number] += &format!("\n{lines}\n");
        fs::write(path, sections.join("\n## ")).unwrap();
    }
}

fn step(repository: &Path, number: usize) -> Step {
    let pages = Course::load(repository, None)
        .unwrap()
        .pages(&Text::english());
    lessons(&pages).next().unwrap().steps[number - 1].clone()
}

#[test]
fn a_choice_gets_its_label_and_sentence_and_keeps_its_position() {
    let repository = repository("choices");
    let before = step(&repository, OFFSET).prediction.unwrap();
    assert!(
        before
            .question
            .choices
            .iter()
            .all(|choice| choice.reason.is_empty())
    );
    let lines = "@choice 2: It takes {wait}.\n@label 1: Still behind\n@label button: Go on";
    append(&repository, &LANGUAGES, OFFSET, lines);
    append(
        &repository,
        &LANGUAGES,
        ORDER,
        "@label m1.known@2: Last: broker 2",
    );

    let mut expected = before.question;
    expected.choices[1].label = "Still behind".to_owned();
    expected.choices[2].reason = "It takes 504\u{a0}ms.".to_owned();
    let after = step(&repository, OFFSET);
    assert_eq!(after.action.as_deref(), Some("Go on"));
    let after = after.prediction.unwrap();
    assert_eq!(
        (after.question, after.feedback_html.trim()),
        (expected, before.feedback_html.trim())
    );
    let order = step(&repository, ORDER).prediction.unwrap().question;
    assert_eq!(order.choices[0].label, "Last: broker 2");
    assert_eq!(
        order.choices[2].label,
        "Leader 1 learns that follower 2 is at LEO 1."
    );
}

#[test]
fn a_wrong_annotation_is_reported_once() {
    for (number, lines, expected) in [
        (
            OFFSET,
            "@choice 9: No.",
            "found `@choice 9`, expected a choice that can be wrong: `0`, `2`, `3`",
        ),
        (
            OFFSET,
            "@choice 1: Yes.",
            "found `@choice 1`, expected a choice that can be wrong",
        ),
        (
            OFFSET,
            "@choice 2: No.",
            "`@choice 2` is missing from ko.md and zh.md",
        ),
        (OFFSET, "@choice 2: It is 7.", "the number `7` is unchecked"),
        (OFFSET, "@choice 2：No.", "expected `@choice NAME: TEXT`"),
        (OFFSET, "@label 2: x\n@label 2: y", "already has `@label 2`"),
        (COMPARISON, "@result A: x", "needs `@result B`"),
        (COMPARISON, "@result A: x\n@result B: x", "are the same"),
        (
            COMPARISON,
            "@result C: x",
            "expected a run of a comparison: `A`, `B`",
        ),
    ] {
        let repository = repository("annotations");
        append(&repository, &["en"], number, lines);
        let errors = Course::load(&repository, None).err().expect(lines).0;
        assert_eq!(errors.len(), 1, "{errors:?}");
        let error = &errors[0];
        assert!(
            error.file.ends_with("en.md") && error.line.is_some(),
            "{error}"
        );
        assert!(error.message.contains(expected), "{error}");
    }
}

#[test]
fn the_author_words_a_comparison() {
    let repository = repository("results");
    let lines = "@result A: slow\n@result B: fast\n@label B: Leader only";
    append(&repository, &LANGUAGES, COMPARISON, lines);
    let step = step(&repository, COMPARISON);
    assert_eq!(step.results.unwrap(), ["slow", "fast"]);
    assert_eq!(step.comparison.unwrap(), ["`acks=all`", "Leader only"]);
}

/// Makes the last step compare `script` under two settings.
fn compare(script: &str, [a, b]: [&str; 2], until: &str) -> Step {
    let repository = repository(&format!("compare-{a}-{until}"));
    fs::write(file(&repository, "other.hw"), script).unwrap();
    let path = file(&repository, "lesson.toml");
    let runs = format!("[runs]\nC = 'other.hw {a}'\nD = 'other.hw {b}'");
    let toml = fs::read_to_string(&path).unwrap().replace("[runs]", &runs);
    let (earlier, _) = toml.rsplit_once("[[step]]").unwrap();
    fs::write(path, format!("{earlier}[[step]]\nshow = 'C D'\n{until}")).unwrap();
    step(&repository, 5)
}

#[test]
fn default_results_answer_one_question_or_are_left_out() {
    let crash = "at 0 produce\nat 1s isolate 1\nat 2s produce\nat 3s kill 1\nthen await-fenced 1";
    let acks = ["acks=1", "acks=all"];
    assert_eq!(
        compare(crash, acks, "").results.unwrap(),
        ["m2 acknowledged, then lost", "no acknowledged record lost"]
    );
    let earlier = compare(crash, acks, "until = '2s'").results.unwrap();
    assert!(earlier.iter().all(|line| line.starts_with("Later: ")));
    let retry = "set retries=3 request.timeout.ms=3s\nat 0 produce lose=response\nat 15s check";
    let idempotence = ["enable.idempotence=false", "enable.idempotence=true"];
    assert_eq!(
        compare(retry, idempotence, "").results.unwrap(),
        ["m1 stored more than once", "no record stored twice"]
    );
    assert_eq!(
        compare("at 0 produce", ["retries=1", "retries=2"], "").results,
        None
    );
}

#[test]
fn two_kafka_versions_are_named_by_the_version_alone() {
    let versions = ["kafka.version=4.4.0", "kafka.version=3.6.2"];
    let [_, name] = compare("at 0 produce", versions, "").comparison.unwrap();
    assert!(
        name.starts_with("Kafka 3.6") && !name.contains('`'),
        "{name}"
    );
}

#[test]
fn a_term_is_linked_only_in_its_own_meaning() {
    let repository = repository("terms");
    fs::copy(
        root().join("lessons/terms.toml"),
        repository.join("lessons/terms.toml"),
    )
    .unwrap();
    let lines = "A partition epoch, 커밋하면, [ELR](term:none), [spare](term:elr), ELR, [LSO](term:none), LSO.";
    append(&repository, &["en"], COMPARISON, lines);
    let html = step(&repository, COMPARISON).body_html;
    let html = html.replace(
        r#"span role="button" tabindex="0" class="term" data-term="#,
        "",
    );
    let expected =
        r#"A partition epoch, 커밋하면, ELR, <"elr">spare</span>, ELR, LSO, <"lso">LSO</span>."#;
    assert!(html.contains(expected), "{html}");
}

#[test]
fn durations_and_names_cannot_break_across_lines() {
    let repository = repository("breaks");
    append(
        &repository,
        &["en"],
        COMPARISON,
        "{wait} `kafka-topics.sh` `two words`",
    );
    let html = step(&repository, COMPARISON).body_html;
    let expected = "504\u{a0}ms <code class=\"name\">kafka-topics.sh</code> <code>two words</code>";
    assert!(html.contains(expected), "{html}");
}
