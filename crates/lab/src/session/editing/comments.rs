//! Removes a script's comments, which may hold notes that are not meant for its readers.

use highwater_core::scenario::{Script, normalize, title};

/// Returns a script with the same meaning and no comments. It keeps its author's spelling unless a
/// value looks like a comment, as in `id="send #1"`.
pub fn without_comments(text: &str) -> String {
    let text = normalize::line_ends(text);
    if comment_start(&text).is_none() {
        return text.into_owned();
    }

    let code: String = text.split_inclusive('\n').map(without_comment).collect();
    match print(&text) {
        Some(printed) if !Script::parse(&code).is_ok_and(|it| it.to_string() == printed) => printed,
        _ => code,
    }
}

/// The canonical text of a valid script, without the comment of its title.
fn print(text: &str) -> Option<String> {
    let printed = Script::parse(text).ok()?.to_string();
    let lines = printed.split_inclusive('\n').map(|line| {
        if is_title(line) {
            without_comment(line)
        } else {
            line.to_owned()
        }
    });
    Some(lines.collect())
}

pub(super) fn is_title(line: &str) -> bool {
    normalize::keyword(line).starts_with("title")
}

/// The position of the first `#` or `//`, in any of their forms.
fn comment_start(text: &str) -> Option<usize> {
    let starts_comment = |at: &usize| {
        let mut rest = text[*at..].chars().map(normalize::character);
        matches!(
            (rest.next().flatten(), rest.next().flatten()),
            (Some('#'), _) | (Some('/'), Some('/'))
        )
    };
    text.char_indices().map(|(at, _)| at).find(starts_comment)
}

/// Cuts a line at its comment, and drops it if nothing else is left.
fn without_comment(line: &str) -> String {
    let Some(start) = comment_start(line) else {
        return line.to_owned();
    };

    let code = if is_title(line) {
        title::without_comment(line.trim_end())
    } else {
        line[..start].trim_end()
    };
    match code {
        "" | "title" => String::new(),
        code => format!("{code}\n"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_of_comment_goes_and_the_rest_stays() {
        for (script, expected) in [
            ("# a\n\n  Crash 1  # b\r\nsend", "\n  Crash 1\nsend"),
            ("// a\nproduce // b", "produce\n"),
            ("＃ a\nproduce;# b\nproduce ／／ c\n", "produce;\nproduce\n"),
            (
                "set acks=1 # a\nrepeat 3 then produce # b\n",
                "set acks=1\nrepeat 3 then produce\n",
            ),
            ("Title: Bug #7 // x\n# title\n", "Title: Bug #7 // x\n"),
            ("title Outage # a\nproduce", "title Outage\nproduce"),
            ("Title: 故障 ＃ a\nproduce", "Title: 故障\nproduce"),
            ("title # a\nproduce", "produce"),
            ("title:# a\nproduce", "then produce\n"),
            (
                "title A # a\nproduce id=\"b # 1\"",
                "title A\nthen produce id=\"b # 1\"\n",
            ),
            ("produce id=\"a #1\" # b\n", "then produce id=\"a #1\"\n"),
        ] {
            assert!(Script::parse(script).is_ok(), "{script}");
            assert_eq!(without_comments(script), expected);
        }
    }
}
