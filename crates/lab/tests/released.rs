//! Links, pictures and scripts saved by earlier releases still open. `released/` has a folder for each release.
#![allow(clippy::unwrap_used)]

use std::path::Path;

use highwater_core::sim::verdict::Verdict;
use highwater_lab::open_file;
use highwater_lab::session::Session;

/// The link with this name in the list of `c0ceb99`.
fn link(name: &str) -> &'static str {
    let lines = include_str!("released/c0ceb99/links.txt").lines();
    lines.skip_while(|line| *line != name).nth(1).unwrap()
}

fn assert_opens_as(file: &str, link: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/released")
        .join(file);
    let mut session = Session::default();
    session.apply(open_file::file(&std::fs::read(path).unwrap()).unwrap());
    let expected = Session::from_link(link);
    assert_eq!(session.scenario(), expected.scenario(), "{file}");
    assert_eq!(session.playhead(), expected.playhead(), "{file}");
    assert_ne!(session.scenario(), Session::default().scenario(), "{file}");
}

/// The facts behind a headline, whose wording may change between releases.
fn outcome(verdict: &Verdict) -> String {
    let records = &verdict.records;
    if let Some(lost) = verdict.acknowledged_lost().next() {
        format!(
            "{} lost: m{}",
            verdict.acknowledged_lost().count(),
            lost.record
        )
    } else if let Some(unknown) = records.iter().find(|record| record.unknown) {
        format!("unknown: m{}", unknown.record)
    } else {
        format!(
            "{} survived",
            records
                .iter()
                .filter(|record| record.acknowledged.is_some())
                .count()
        )
    }
}

#[test]
fn saved_files_open() {
    let links = include_str!("released/26bfd88/links.txt");
    assert_eq!(links.lines().count(), 3);
    for line in links.lines() {
        let (file, link) = line.split_once(' ').unwrap();
        assert_opens_as(&format!("26bfd88/{file}"), link);
    }
    for file in ["cluster.svg", "timeline.svg", "timeline.png", "saved.hw"] {
        assert_opens_as(
            &format!("c0ceb99/{file}"),
            link(&format!("{file} (dropped on the lab)")),
        );
    }
}

/// The checker's and the challenge's links are in `e2e/tests/released.spec.ts`.
#[test]
fn lab_and_widget_links_keep_their_outcome() {
    for (name, expected) in [
        ("saved.hw", "unknown: m4"),
        ("free-play", "2 survived"),
        ("a-b", "1 lost: m3 | unknown: m3"),
        ("checker-counterexample", "1 lost: m1"),
        ("embed-cluster", "6 survived"),
        ("embed-timelines", "1 lost: m3"),
        ("embed-question", "1 lost: m1"),
        ("embed-script", "1 lost: m1"),
        ("embed-a-b", "1 lost: m3 | unknown: m3"),
    ] {
        let (session, options) = Session::of_widget(link(name));
        assert_eq!(options.mistakes, [], "{name}");
        assert!(session.errors().is_empty(), "{name}");
        assert_eq!(session.question().is_some(), name == "embed-question");
        let mut outcomes = vec![outcome(&session.result().verdict)];
        outcomes.extend(session.compared().map(|b| outcome(&b.result.verdict)));
        assert_eq!(outcomes.join(" | "), expected, "{name}");
    }
}
