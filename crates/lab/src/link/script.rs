//! A lossless short form of a script that needs little percent-encoding. See `docs/links.md`.
//!
//! A space becomes `_`, a line break becomes `~`, and `!` starts an escape. The timing of a step is
//! abbreviated: `at 530ms kill 1` becomes `530_kill_1`, `after 2s kill 1` becomes `-2s_kill_1`, and
//! `then kill 1` becomes `.kill_1`.

/// The characters that are escaped in a shortened script, each with its code. For example, `%`
/// becomes `!p`.
const ESCAPES: &[(char, char)] = &[
    ('_', '_'),
    ('~', '~'),
    ('!', '!'),
    ('%', 'p'),
    ('+', 's'),
    ('&', 'a'),
    ('#', 'h'),
    ('"', 'q'),
    ('\t', 't'),
    ('\r', 'r'),
];
/// The prefix for a script line that happens to look like a shortened step. It stops the line from
/// being expanded.
const VERBATIM: &str = "!v";
/// An escape code that says that the script does not end with a line break.
const NO_FINAL_NEWLINE: char = 'n';
/// An escape code that expands to nothing. It is appended after final punctuation, so that the
/// query parser does not trim that punctuation.
const TERMINATOR: char = 'e';

pub fn shorten(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let (body, unterminated) = match text.strip_suffix('\n') {
        Some(body) => (body, false),
        None => (text, true),
    };

    for (index, line) in body.split('\n').enumerate() {
        if index > 0 {
            out.push('~');
        }
        match shorten_line(line) {
            Some(short) => escape(&mut out, &short),
            None => {
                if looks_shortened(line) {
                    out.push_str(VERBATIM);
                }
                escape(&mut out, line);
            }
        }
    }

    if unterminated {
        out.extend(['!', NO_FINAL_NEWLINE]);
    } else if !out.ends_with(|c: char| c.is_ascii_alphanumeric()) {
        out.extend(['!', TERMINATOR]);
    }
    out
}

/// Expands a short form into a script. Every input is accepted.
pub fn lengthen(short: &str) -> String {
    let mut out = String::with_capacity(short.len() * 2);
    let mut unterminated = false;
    for (index, line) in split_lines(short).enumerate() {
        if index > 0 {
            out.push('\n');
        }
        match line.strip_prefix(VERBATIM) {
            Some(line) => unterminated |= unescape(&mut out, line),
            None => {
                let mut words = String::new();
                unterminated |= unescape(&mut words, line);
                expand_line(&mut out, &words);
            }
        }
    }

    if !unterminated {
        out.push('\n');
    }
    out
}

/// Splits at each unescaped `~`.
fn split_lines(short: &str) -> impl Iterator<Item = &str> {
    let mut escaped = false;
    short.split(move |c| {
        let ends_line = c == '~' && !escaped;
        escaped = c == '!' && !escaped;
        ends_line
    })
}

fn escape(out: &mut String, text: &str) {
    for c in text.chars() {
        match ESCAPES.iter().find(|(plain, _)| *plain == c) {
            Some((_, letter)) => out.extend(['!', *letter]),
            None => out.push(if c == ' ' { '_' } else { c }),
        }
    }
}

/// Appends the unescaped text. Returns whether it contained [`NO_FINAL_NEWLINE`].
fn unescape(out: &mut String, text: &str) -> bool {
    let mut unterminated = false;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '!' => match chars.next() {
                Some(NO_FINAL_NEWLINE) => unterminated = true,
                Some(TERMINATOR) | None => {}
                Some(letter) => match ESCAPES.iter().find(|(_, known)| *known == letter) {
                    Some((plain, _)) => out.push(*plain),
                    None => out.extend(['!', letter]),
                },
            },
            '_' => out.push(' '),
            _ => out.push(c),
        }
    }
    unterminated
}

fn looks_shortened(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit() || c == '-' || c == '.')
}

/// Shortens `at 530ms kill 1` to `530 kill 1`. Returns `None` if that could not be reversed
/// exactly.
fn shorten_line(line: &str) -> Option<String> {
    if let Some(action) = line.strip_prefix("then ") {
        return Some(format!(".{action}"));
    }

    let (prefix, rest) = match line.strip_prefix("at ") {
        Some(rest) => ("", rest),
        None => ("-", line.strip_prefix("after ")?),
    };
    let (time, action) = rest.split_once(' ')?;
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    // A time without a unit would gain `ms` when it is expanded.
    if is_number(time) || !time.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }

    let short = time.strip_suffix("ms").filter(|time| is_number(time));
    Some(format!("{prefix}{} {action}", short.unwrap_or(time)))
}

fn expand_line(out: &mut String, line: &str) {
    if !looks_shortened(line) {
        out.push_str(line);
        return;
    }
    if let Some(action) = line.strip_prefix('.') {
        out.push_str("then ");
        out.push_str(action);
        return;
    }

    let (word, rest) = match line.strip_prefix('-') {
        Some(rest) => ("after ", rest),
        None => ("at ", line),
    };
    let time = rest.split(' ').next().unwrap_or_default();
    out.push_str(word);
    out.push_str(time);
    if !time.is_empty() && time.bytes().all(|b| b.is_ascii_digit()) {
        out.push_str("ms");
    }
    out.push_str(rest.get(time.len()..).unwrap_or_default());
}
