//! Runs the `console` blocks of the manual and compares their output. `UPDATE_EXPECT=1` rewrites
//! the output instead.
//!
//! A block may use `highwater`, `cat FILE` and `echo $?`. They run without a shell, in the
//! repository's root.

use std::path::Path;
use std::{env, fs};

use super::{code_blocks, pages, read};
use crate::support::{highwater, repository};

/// A line that stands for any number of omitted lines.
const ELLIPSIS: &str = "…";

/// Runs the commands of one block.
#[derive(Default)]
struct Console {
    /// The last exit status, until `echo $?` has shown it.
    status: i32,
}

impl Console {
    fn run(&mut self, command: &str) -> String {
        if command == "echo $?" {
            return std::mem::take(&mut self.status).to_string();
        }
        assert_eq!(self.status, 0, "the command before `{command}` failed");

        match &words(command)[..] {
            ["cat", file] => read(&repository().join(file)),
            ["highwater", name, arguments @ ..] => self.run_highwater(name, arguments),
            _ => panic!("found `{command}`, expected `highwater`, `cat` or `echo $?`"),
        }
    }

    fn run_highwater(&mut self, name: &str, arguments: &[&str]) -> String {
        // A second `-o` overrides the first, which keeps pictures out of the checkout.
        let picture = Path::new(env!("CARGO_TARGET_TMPDIR")).join("manual.svg");
        let mut arguments = arguments.to_vec();
        if arguments.contains(&"-o") {
            arguments.extend(["-o", picture.to_str().expect("UTF-8")]);
        }

        let output = highwater(name, &arguments, "");
        self.status = output.status.code().expect("an exit status");
        String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
    }
}

/// Splits a command at its spaces, except within single quotes.
fn words(command: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for (index, part) in command.split('\'').enumerate() {
        let is_quoted = index % 2 == 1;
        if is_quoted {
            words.push(part);
        } else {
            words.extend(part.split_whitespace());
        }
    }
    words
}

/// Whether `shown` equals `printed`, apart from the lines that it omits.
fn matches(shown: &[&str], printed: &[&str]) -> bool {
    match shown {
        [] => printed.is_empty(),
        [ELLIPSIS, rest @ ..] => {
            (0..=printed.len()).any(|skipped| matches(rest, &printed[skipped..]))
        }
        [line, rest @ ..] => printed.first() == Some(line) && matches(rest, &printed[1..]),
    }
}

/// The lines that a page should show in place of `shown`. `None` for an outdated excerpt that only
/// its author can choose.
fn current_excerpt<'a>(shown: &[&'a str], printed: &[&'a str]) -> Option<Vec<&'a str>> {
    match shown {
        // A single leading ellipsis selects the last paragraph, which is a run's answer.
        [ELLIPSIS, rest @ ..] if !rest.contains(&ELLIPSIS) => {
            let last_paragraph = printed.rsplit(|line| line.is_empty()).next()?;
            Some([&[ELLIPSIS], last_paragraph].concat())
        }
        _ if shown.contains(&ELLIPSIS) => matches(shown, printed).then(|| shown.to_vec()),
        _ => Some(printed.to_vec()),
    }
}

/// Returns `block` with the present output of its commands. Adds an error for each excerpt that it
/// cannot update.
fn rerun(block: &str, errors: &mut Vec<String>) -> String {
    let mut console = Console::default();
    let mut current = String::new();

    let examples = block.strip_prefix("$ ").expect("a command");
    for example in examples.split("\n$ ") {
        let lines: Vec<&str> = example.lines().map(str::trim_end).collect();
        let (command, shown) = lines.split_first().expect("a command");
        let output = console.run(command);
        let printed: Vec<&str> = output.trim_end().lines().map(str::trim_end).collect();

        let excerpt = current_excerpt(shown, &printed).unwrap_or_else(|| {
            errors.push(format!(
                "Edit the excerpt of `{command}`. It prints:\n{output}"
            ));
            shown.to_vec()
        });
        current.extend(["$ ", command, "\n"]);
        current.extend(excerpt.into_iter().flat_map(|line| [line, "\n"]));
    }

    assert_eq!(console.status, 0, "a command failed:\n{current}");
    current
}

#[test]
fn examples_show_the_real_output() {
    let should_update = env::var_os("UPDATE_EXPECT").is_some();
    let mut errors = Vec::new();
    let mut checked = 0;

    for path in pages() {
        let mut page = read(&path);
        // Start at the end, so that a replacement does not move the remaining blocks.
        for (language, range) in code_blocks(&page).into_iter().rev() {
            if language != "console" {
                continue;
            }
            checked += 1;

            let current = rerun(&page[range.clone()], &mut errors);
            if current == page[range.clone()] {
                continue;
            }
            if should_update {
                page.replace_range(range, &current);
                fs::write(&path, &page).expect("a writable page");
            } else {
                errors.push(format!(
                    "{path:?} is outdated. UPDATE_EXPECT=1 writes:\n{current}"
                ));
            }
        }
    }

    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(checked >= 15, "found only {checked} examples");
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

#[test]
fn an_update_replaces_a_whole_output_or_its_last_paragraph() {
    let printed = ["scene", "", "data", "writes"];
    let updated = |shown| current_excerpt(shown, &printed);

    assert_eq!(updated(&["old"]), Some(printed.to_vec()));
    assert_eq!(updated(&["…", "old"]), Some(vec!["…", "data", "writes"]));
    assert_eq!(updated(&["…", "old", "…"]), None);
}
