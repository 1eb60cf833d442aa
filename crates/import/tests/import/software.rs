//! Only the files of known software can be "safe".

use highwater_import::ImportAnswer;
use proptest::prelude::*;
use proptest::sample::select;

use crate::support::{seeded, try_import};

const KNOWN_IMAGES: [&str; 6] = [
    "confluentinc/cp-kafka-connect",
    "apache/kafka",
    "bitnami/kafka",
    "confluentinc/cp-kafka",
    "confluentinc/cp-server",
    "strimzi/kafka",
];

/// Each healthy file's title and text.
fn healthy() -> Vec<(&'static str, &'static str)> {
    let files = include_str!("../cases/healthy.txt").split("=== ");
    files.filter_map(|file| file.split_once('\n')).collect()
}

fn with_image() -> Vec<(&'static str, &'static str)> {
    let mut files = healthy();
    files.retain(|(_, text)| KNOWN_IMAGES.iter().any(|image| text.contains(image)));
    files
}

fn is_safe(text: &str) -> bool {
    try_import(text, &[]).is_ok_and(|report| report.assessment.answer() == ImportAnswer::Safe)
}

/// Moves each document of a text under a key, as a map or as a string.
fn wrap(text: &str, key: &str, as_string: bool) -> String {
    let document = |document: &str| {
        let lines = document.lines().map(|line| format!("  {line}\n"));
        let style = if as_string { " |" } else { "" };
        format!("{key}:{style}\n{}", lines.collect::<String>())
    };
    text.split("---\n")
        .map(document)
        .collect::<Vec<_>>()
        .join("---\n")
}

fn wrapper() -> impl Strategy<Value = String> {
    let usual = [
        "kafka", "values", "config", "spec", "cluster", "global", "env", "data", "broker",
    ];
    prop_oneof![
        select(usual.map(str::to_owned).to_vec()),
        "my[A-Z][a-z]{2,8}"
    ]
}

#[test]
fn healthy_files_of_known_software_are_safe() {
    for (title, text) in healthy() {
        let report = try_import(text, &[]).expect(title);
        assert_eq!(report.assessment.reasons, [], "{title}");
        assert_eq!(report.problems, [], "{title}");
        assert!(
            !report.software.is_empty() || title.contains("defaults"),
            "{title}"
        );
    }
}

#[test]
fn no_healthy_file_is_safe_under_a_config_key() {
    for (title, text) in healthy() {
        for as_string in [false, true] {
            assert!(!is_safe(&wrap(text, "config", as_string)), "{title}");
        }
    }
}

proptest! {
    #![proptest_config(seeded(128))]

    #[test]
    fn an_unknown_wrapper_is_never_safe(
        (_, text) in select(healthy()),
        wrappers in prop::collection::vec((wrapper(), any::<bool>()), 1..3),
    ) {
        let wrapped = wrappers.iter().fold(text.to_owned(), |text, (key, as_string)| wrap(&text, key, *as_string));
        prop_assert!(!is_safe(&wrapped), "{}", wrapped);
    }

    #[test]
    fn an_unknown_image_is_never_safe(
        (_, text) in select(with_image()),
        image in "(registry\\.example/)?my[a-z]{2,6}/(kafka|cp-kafka|cp-server|[a-z]{3,8})",
    ) {
        let changed = KNOWN_IMAGES.iter().fold(text.to_owned(), |text, known| text.replace(known, &image));
        prop_assert!(!is_safe(&changed), "{}", changed);
    }
}
