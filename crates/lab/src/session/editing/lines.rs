//! Edits single lines of a script.

use highwater_core::scenario::{Counted, Expected, ScriptError, names, parse, time};
use highwater_summary::trial::SettingsChange;

use super::comments::is_title;

/// The maximum number of passes that remove invalid lines. Removing a line can make a later line
/// invalid.
const MAX_ROUNDS: u32 = 8;

/// Whether `word` is a `name=value` pair for the setting `name`.
fn assigns(word: &str, name: &str) -> bool {
    let key = |name| names::canonical(name).unwrap_or(name);
    word.split_once('=')
        .is_some_and(|(written, _)| key(written) == key(name))
}

/// Iterates over the `name=value` words of a `set` line, up to any comment. Other lines have none.
fn assignments(line: &str) -> impl Iterator<Item = &str> {
    let mut words = line.split_whitespace();
    let is_set = words.next() == Some("set");
    words.take_while(move |word| is_set && !is_comment(word))
}

/// The comment at the end of a line, with its `#` or `//`.
pub fn comment(line: &str) -> Option<&str> {
    line.match_indices(['#', '/'])
        .map(|(at, _)| line.split_at(at))
        .filter(|(code, _)| code.is_empty() || code.ends_with(char::is_whitespace))
        .map(|(_, rest)| rest.trim_end())
        .find(|rest| is_comment(rest))
}

fn is_comment(text: &str) -> bool {
    text.starts_with('#') || text.starts_with("//")
}

/// Whether a `set` line of the script assigns the setting.
pub fn has_setting(text: &str, name: &str) -> bool {
    text.lines()
        .flat_map(assignments)
        .any(|word| assigns(word, name))
}

/// Removes a setting from the `set` lines.
pub fn without_setting(text: &str, name: &str) -> String {
    let edit = |line: &str| {
        if !has_setting(line, name) {
            return line.to_owned();
        }

        let mut words: Vec<_> = assignments(line)
            .filter(|word| !assigns(word, name))
            .collect();
        if !words.is_empty() {
            words.insert(0, "set");
        }
        words.extend(comment(line));
        if words.is_empty() {
            String::new()
        } else {
            words.join(" ") + "\n"
        }
    };
    text.split_inclusive('\n').map(edit).collect()
}

pub fn without_title(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|line| !is_title(line)).collect()
}

pub fn exceeds_step_limit(errors: &[ScriptError]) -> bool {
    errors.iter().any(|error| {
        matches!(
            error.expected,
            Expected::AtMost {
                what: Counted::Steps,
                ..
            }
        )
    })
}

/// Removes the lines that have errors. Returns an empty script if that does not make it valid.
pub fn without_invalid(mut text: String) -> String {
    for _ in 0..MAX_ROUNDS {
        let errors = match parse(&text) {
            Ok(_) => return text,
            // Give up on a script with too many steps: running only the first ones would give a
            // misleading verdict.
            Err(errors) if exceeds_step_limit(&errors) => break,
            Err(errors) => errors,
        };

        let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
        for error in errors {
            if let Some(line) = lines.get_mut(error.line.saturating_sub(1) as usize) {
                *line = "";
            }
        }
        text = lines.concat();
    }
    String::new()
}

/// Moves each time and offset that an edit has put out of range to its bound. That changes no run:
/// an overdue step begins as soon as it can, and a `keep` beyond the log's end drops nothing.
///
/// If a click ends the traffic after 6 sends, a later `power-loss 3 keep=19` gets `keep=6`. The
/// bounds depend on the whole script, so they come from the parser's errors.
pub fn within_bounds(text: &str) -> String {
    let mut lines: Vec<_> = text.split_inclusive('\n').map(str::to_owned).collect();
    // A later time can raise the bound of the lines below it.
    for _ in 0..lines.len() {
        let errors = parse(&lines.concat()).err().unwrap_or_default();
        let Some((error, bound)) = errors.iter().find_map(|it| Some((it, bound_of(it)?))) else {
            break;
        };
        if let Some(line) = lines.get_mut(error.line.saturating_sub(1) as usize) {
            let start = error.column.saturating_sub(1) as usize;
            let rest = line.chars().skip(start + error.length as usize);
            let before = line.chars().take(start);
            *line = before.chain(bound.chars()).chain(rest).collect();
        }
    }
    lines.concat()
}

fn bound_of(error: &ScriptError) -> Option<String> {
    match error.expected {
        Expected::NotBefore(earliest) => Some(time::print(earliest)),
        Expected::OffsetUpTo(last) => Some(last.to_string()),
        _ => None,
    }
}

/// Writes each pair of `change` with [`with_setting`], in canonical order.
pub fn with_settings(text: &str, change: &SettingsChange) -> String {
    let mut pairs: Vec<_> = change.pairs().collect();
    // The key is the setting's index in `names::ALL`. Other names come last.
    pairs.sort_by_cached_key(|(name, _)| {
        let name = names::canonical(name);
        names::ALL
            .iter()
            .take_while(|setting| Some(setting.name) != name)
            .count()
    });

    pairs
        .into_iter()
        .fold(text.to_owned(), |text, (name, value)| {
            with_setting(&text, name, value)
        })
}

/// Updates a setting in its `set` line, or adds such a line before the first step. `text` need not
/// be a valid script.
pub fn with_setting(text: &str, name: &str, value: &str) -> String {
    let printed = names::find(name).map_or(name, |setting| setting.name);
    let pair = format!("{printed}={value}");

    let mut lines: Vec<_> = text.split_inclusive('\n').map(str::to_owned).collect();
    for line in &mut lines {
        let old = assignments(line).find(|word| assigns(word, name));
        if let Some(old) = old {
            let words = line.split_inclusive(char::is_whitespace);
            let start: usize = words
                .take_while(|word| word.trim_end() != old)
                .map(str::len)
                .sum();
            line.replace_range(start..start + old.len(), &pair);
            return lines.concat();
        }
    }

    let is_header = |line: &&String| {
        let first = line.split_whitespace().next();
        first.is_none_or(|word| is_comment(word) || ["title", "set"].contains(&word))
    };
    let (header, body) = lines.split_at(lines.iter().take_while(is_header).count());
    let (header, body) = (header.concat(), body.concat());
    let line_break = if header.is_empty() || header.ends_with('\n') {
        ""
    } else {
        "\n"
    };
    format!("{header}{line_break}set {pair}\n{body}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_is_written_in_its_line_or_before_the_first_step() {
        assert_eq!(
            with_setting(
                "title A\nset retries=3  acks=all # x\nat 1ms boom\n",
                "acks",
                "1"
            ),
            "title A\nset retries=3  acks=1 # x\nat 1ms boom\n"
        );
        assert_eq!(
            with_setting("# c\ntitle A\n\nat 1ms boom\n", "min.isr", "1"),
            "# c\ntitle A\n\nset min.insync.replicas=1\nat 1ms boom\n"
        );
        assert_eq!(
            with_setting("title A", "acks", "0"),
            "title A\nset acks=0\n"
        );
        assert_eq!(
            with_setting("set min.isr=3\n", "min.insync.replicas", "2"),
            "set min.insync.replicas=2\n"
        );
    }

    #[test]
    fn a_setting_is_written_once_and_comments_stay() {
        for (before, after) in [
            ("// a\nset acks=1\n", "// a\nset acks=0\n"),
            (
                "set acks=1  # was acks=all\n",
                "set acks=0  # was acks=all\n",
            ),
            (
                "set retries=1 // acks=1\n",
                "set retries=1 // acks=1\nset acks=0\n",
            ),
            ("title x", "title x\nset acks=0\n"),
            ("// a\nat 1s kill 1\n", "// a\nset acks=0\nat 1s kill 1\n"),
        ] {
            assert_eq!(with_setting(before, "acks", "0"), after);
            assert!(parse(before).is_ok() && parse(after).is_ok(), "{before}");
        }
        assert_eq!(without_setting("set acks=1 // why\n", "acks"), "// why\n");
    }
}
