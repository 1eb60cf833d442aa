//! Follows the tutorial at the start of `lessons/README.md`.

use std::fs;
use std::path::Path;

use super::{code_blocks, read};
use crate::support::{highwater_in, repository, success};

const SLUG: &str = "my-lesson";

#[test]
fn the_minimal_lesson_passes_the_check() {
    let page = read(&repository().join("lessons/README.md"));
    let blocks: Vec<&str> = code_blocks(&page)
        .into_iter()
        .map(|(_, range)| &page[range])
        .collect();
    let [script, lesson, prose, row, _commands, output, ..] = blocks[..] else {
        panic!("expected the tutorial's files, commands and output, found {blocks:?}");
    };

    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("minimal-lesson");
    let folder = root.join("lessons").join(SLUG);
    let existing = |name| read(&repository().join("lessons").join(name));
    fs::create_dir_all(&folder).expect("a folder");
    for (name, content) in [
        ("scenario.hw", script),
        ("lesson.toml", lesson),
        ("en.md", prose),
        ("ko.md", prose),
        ("zh.md", prose),
        ("../path.toml", &(existing("path.toml") + row)),
        ("../beliefs.toml", &existing("beliefs.toml")),
        ("../terms.toml", &existing("terms.toml")),
    ] {
        fs::write(folder.join(name), content).expect("a writable file");
    }

    let checked = highwater_in(&root, "lesson", &["check", SLUG], "");
    assert_eq!(String::from_utf8_lossy(&checked.stderr), "");
    let summary = success(checked);
    assert_eq!(summary, "my-lesson: 2 steps, 1 question\n");
    assert_eq!(summary, output);
}
