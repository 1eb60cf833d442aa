//! Runs the examples of the documentation.

use crate::support::{highwater, repository, success};

/// Whether `shown` equals `printed`, where a line `…` matches any number of lines.
fn matches(shown: &[&str], printed: &[&str]) -> bool {
    match shown {
        [] => printed.is_empty(),
        ["…", rest @ ..] => (0..=printed.len()).any(|skipped| matches(rest, &printed[skipped..])),
        [line, rest @ ..] => printed.first() == Some(line) && matches(rest, &printed[1..]),
    }
}

#[test]
fn examples_show_the_real_output() {
    let page = std::fs::read_to_string(repository().join("docs/cli.md")).expect("the page");
    let blocks: Vec<&str> = page.split("```console").skip(1).collect();
    assert!(blocks.len() >= 4);
    for block in blocks {
        let lines: Vec<&str> = block
            .lines()
            .skip(1)
            .take_while(|line| *line != "```")
            .map(str::trim_end)
            .collect();
        let words: Vec<&str> = lines[0]
            .strip_prefix("$ highwater ")
            .expect("a command")
            .split(' ')
            .collect();
        let output = success(highwater(words[0], &words[1..], ""));
        let printed: Vec<&str> = output.lines().map(str::trim_end).collect();
        assert!(
            matches(&lines[1..], &printed),
            "{} printed:\n{output}",
            lines[0]
        );
    }
}

#[test]
fn the_readme_shows_the_real_answer_to_its_script() {
    let page = std::fs::read_to_string(repository().join("README.md")).expect("the page");
    let blocks: Vec<&str> = (page.split("```text\n").skip(1))
        .filter_map(|rest| rest.split("```").next())
        .collect();
    let [script, answer] = blocks[..] else {
        panic!("expected a script and its answer, found {blocks:?}");
    };
    let output = success(highwater("run", &["-", "--story"], script));
    assert_eq!(output.rsplit("\n\n").next(), Some(answer));
}

#[test]
fn only_an_ellipsis_skips_lines() {
    let printed = ["a", "b", "c", "d"];
    assert!(matches(&["…", "b", "…", "d"], &printed));
    for wrong in [
        &["b", "…"][..],
        &["…", "b", "d"],
        &["…", "c"],
        &["…", "c", "…", "b", "…"],
    ] {
        assert!(!matches(wrong, &printed), "{wrong:?}");
    }
}
