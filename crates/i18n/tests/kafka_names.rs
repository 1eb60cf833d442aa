//! Every name that is printed as a Kafka setting is one.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use highwater_core::scenario::names;
use highwater_i18n::{Text, every_language, kafka_names, say};

/// The endings of files and hosts, which also have dots.
const OTHER_ENDINGS: [&str; 11] = [
    "sh",
    "html",
    "md",
    "properties",
    "png",
    "svg",
    "json",
    "yaml",
    "hw",
    "app",
    "to",
];

fn kafka_settings() -> BTreeSet<&'static str> {
    let lines = include_str!("kafka-settings.txt").lines();
    let lines = lines.filter(|line| !line.starts_with('#'));
    lines.flat_map(str::split_whitespace).collect()
}

/// The dotted names in `line` that Kafka lacks. After `set`, a script's name is meant.
fn unknown_names<'a>(line: &'a str, known: &BTreeSet<&str>) -> Vec<&'a str> {
    let is_inside = |c: char| c.is_ascii_alphanumeric() || c == '.';
    let looks_like_setting = |word: &&str| {
        let is_plain = |part: &str| part.len() > 1 && part.bytes().all(|b| b.is_ascii_lowercase());
        let ending = word.rsplit_once('.').map(|(_, ending)| ending);
        word.split('.').all(is_plain) && ending.is_some_and(|end| !OTHER_ENDINGS.contains(&end))
    };
    let is_of_script = |word: &str| {
        line.matches(word).count() == line.matches(&format!("set {word}")).count()
            && names::find(word).is_some()
    };
    (line.split(|c| !is_inside(c)))
        .map(|word| word.trim_end_matches('.'))
        .filter(looks_like_setting)
        .filter(|word| !known.contains(word) && !is_of_script(word))
        .collect()
}

/// The files in the folders of `folder` whose names end with `ending`.
fn files(folder: &str, ending: &str) -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let entries = |path: PathBuf| fs::read_dir(path).into_iter().flatten().flatten();
    let all = entries(root.join(folder)).flat_map(|inner| entries(inner.path()));
    let all = all.map(|entry| entry.path());
    all.filter(|path| path.extension().is_some_and(|end| end == ending))
        .collect()
}

#[test]
fn messages_and_lessons_name_only_kafkas_settings() {
    let (known, mut unknown) = (kafka_settings(), Vec::new());
    let (messages, lessons) = (files("locales", "txt"), files("lessons", "md"));
    assert!(messages.len() > 30 && lessons.len() > 90);
    for path in messages.iter().chain(&lessons) {
        let contents = fs::read_to_string(path).expect("a readable file");
        for (number, line) in (1..).zip(contents.lines()) {
            let is_comment = messages.contains(path) && line.starts_with('#');
            for name in unknown_names(line, &known).iter().filter(|_| !is_comment) {
                unknown.push(format!("{}:{number}: {name}", path.display()));
            }
        }
    }
    assert!(unknown.is_empty(), "{}", unknown.join("\n"));
}

#[test]
fn a_scripts_setting_is_printed_as_kafkas_only_if_it_is_one() {
    let known = kafka_settings();
    let all = names::ALL.iter().map(|setting| setting.name);
    for ours in all.chain([names::VOTERS, names::CLIENT]) {
        for text in every_language() {
            let name = kafka_names::name(&text, ours);
            if name != say!(text, KafkaNameOfScript, name = ours) {
                assert_eq!(unknown_names(&name, &known), [""; 0], "{ours}");
            }
        }
        let name = kafka_names::name(&Text::english(), ours);
        let is_word = matches!(ours, "brokers" | "voters");
        assert_eq!(name == ours, known.contains(ours) || is_word, "{ours}");
    }
}

#[test]
fn a_name_of_ours_is_found_unless_it_is_script_syntax() {
    let known = kafka_settings();
    let line = "Set eligible.leader.replicas=on and `replication.factor=3` with kafka-topics.sh, e.g. acks or \
                min.insync.replicas. Or set link.latency=4ms.";
    assert_eq!(
        unknown_names(line, &known),
        ["eligible.leader.replicas", "replication.factor"]
    );
}
