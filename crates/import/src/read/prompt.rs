//! Separates a prompt from its command. A paste's own prompt is the text before its Kafka commands.
//!
//! A mark is a symbol that may end a prompt, such as the `>` of `kafka1>`.

use std::collections::BTreeSet;

use super::program::CONTROL_PROGRAMS;

const MAX_PROMPT_CHARACTERS: usize = 120;
/// The characters that end a prompt. Normalizing has turned `»` into `"`, and the last is
/// Powerline's arrow.
const PROMPT_MARKS: [char; 8] = ['$', '#', '%', '>', '❯', '"', 'λ', '\u{e0b0}'];

/// The prompts that precede the Kafka commands of one paste.
#[derive(Default)]
pub struct OwnPrompts {
    /// Their texts without digits, because a prompt may show a time, a counter or a numbered host.
    texts: BTreeSet<String>,
    /// The last marks, with the number of spaces before them. They identify a prompt whose host or
    /// directory has changed.
    endings: BTreeSet<(usize, char)>,
    /// The last marks alone, including those that are common in output.
    marks: BTreeSet<char>,
}

impl OwnPrompts {
    pub fn add(&mut self, prompt: &str) {
        self.texts
            .insert(prompt.replace(|c: char| c.is_ascii_digit(), ""));
        self.endings.extend(distinctive_ending(prompt.trim_end()));
        let last = prompt.trim_end().chars().next_back();
        self.marks.extend(last.filter(|c| !c.is_alphanumeric()));
    }

    /// The command after the longest of the prompts that starts `line`.
    pub fn strip<'a>(&self, line: &'a str) -> Option<&'a str> {
        if self.texts.is_empty() {
            return None;
        }

        let mut text = String::new();
        let mut command = None;
        for (index, c) in line.char_indices().take(MAX_PROMPT_CHARACTERS) {
            if c.is_ascii_digit() {
                continue;
            }
            text.push(c);
            let has_ending = distinctive_ending(&text).is_some_and(|it| self.endings.contains(&it));
            if has_ending || self.texts.contains(&text) {
                command = Some(&line[index + c.len_utf8()..]);
            }
        }
        command
    }

    /// The command after a prompt that shares only its last mark with these, as `kafka1 [1]>` does
    /// with `kafka1>`. Output has such marks too, so the command must be one that needs no prompt.
    pub fn strip_similar<'a>(&self, line: &'a str) -> Option<&'a str> {
        if self.marks.is_empty() {
            return None;
        }
        let start = line.char_indices().take(MAX_PROMPT_CHARACTERS);
        start
            .filter(|(_, c)| self.marks.contains(c))
            .map(|(index, mark)| line[index + mark.len_utf8()..].trim_start())
            .find(|rest| obvious_command(rest).is_some() || starts_with_script(rest))
    }
}

/// The number of spaces in a prompt, and its last mark.
///
/// `None` for a mark such as `:` or `]`, which is common in output too, and for a setting or an XML
/// tag.
fn distinctive_ending(prompt: &str) -> Option<(usize, char)> {
    let mark = prompt.chars().next_back()?;
    let is_distinctive = (mark == '>' || !mark.is_ascii()) && !prompt.contains(['=', '<']);
    is_distinctive.then(|| (prompt.matches(' ').count(), mark))
}

/// The text before a line's first option or second command, and whether a second command ends it.
fn head(line: &str) -> (&str, bool) {
    let mut options = line.match_indices(" -").map(|(index, _)| index);
    let option = options.find(|index| {
        let name = line[index + 1..].trim_start_matches('-');
        name.starts_with(|c: char| c.is_ascii_alphanumeric())
    });
    let head = &line[..option.unwrap_or(line.len())];
    let separators = [";", "&", "| "].into_iter().filter_map(|it| head.find(it));
    match separators.min() {
        Some(end) => (&head[..end], true),
        None => (head, false),
    }
}

/// The starts of a Kafka command's line that end in a mark, such as `[prod] ` and `[prod] kafka1>`.
/// The prompt may end at any of them, because a wrapper such as `ssh HOST` can follow it.
pub fn marked_starts(line: &str) -> Vec<&str> {
    let (head, has_other_command) = head(line);
    let mut starts = Vec::new();
    for (index, c) in head.char_indices().take(MAX_PROMPT_CHARACTERS) {
        let end = index + c.len_utf8();
        // A brace or parenthesis opens a group of commands, and a dash an item of a list.
        let is_mark = !c.is_ascii_alphanumeric() && !" {(-".contains(c);
        if c == '>' {
            starts.push(&head[..end]);
        } else if is_mark && head[end..].starts_with(' ') {
            starts.push(&head[..=end]);
        }
    }

    if has_other_command {
        // A later mark may belong to that command, which must not be dropped with the prompt.
        starts.truncate(1);
    }
    starts
}

/// The possible prompts on a Kafka command's line: its [`marked_starts`], or else all the text
/// before the tool's path.
pub fn before_kafka_command(line: &str) -> Vec<&str> {
    let starts = marked_starts(line);
    let (head, has_other_command) = head(line);
    if !starts.is_empty() || has_other_command {
        return starts;
    }

    let before = head
        .rfind("kafka-")
        .map(|tool| head[..tool].trim_end_matches(is_path_character));
    // Punctuation alone is a quotation mark or the shell's syntax.
    let is_prompt = |text: &&str| text.contains(|c: char| c != ' ' && !c.is_ascii_punctuation());
    before.into_iter().filter(is_prompt).collect()
}

fn is_path_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || "/\\._-~".contains(c)
}

/// Whether a line starts with the path of a script, such as `bin/kafka-server-stop.sh`.
pub fn starts_with_script(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_path = word.trim_start_matches('$').chars().all(is_path_character);
    is_path && (word.ends_with(".sh") || word.contains("bin/"))
}

/// The command after a common prompt such as `$`, `[ops@host ~]#` or `PS C:\>`. A bare `#` does not
/// count, as it may start a comment.
pub fn strip_common(line: &str) -> Option<&str> {
    let line = line.trim_start();
    if let Some(rest) = line.strip_prefix("➜  ") {
        return Some(strip_oh_my_zsh_status(rest));
    }
    // `set -x` prints `+` before each command.
    if let Some(command) = line.strip_prefix("+ ").or(line.strip_prefix('➜')) {
        return Some(command);
    }

    let marked = MarkedLine::split(line)?;
    marked.starts_with_prompt().then_some(marked.after)
}

/// Removes the directory and any Git status, such as `kafka git:(main) ✗`, which Oh My Zsh prints
/// after its arrow.
fn strip_oh_my_zsh_status(text: &str) -> &str {
    let (_directory, rest) = text.split_once(' ').unwrap_or_default();
    match rest
        .strip_prefix("git:(")
        .and_then(|status| status.split_once(')'))
    {
        Some((_branch, command)) => command.trim_start_matches([' ', '✗']),
        None => rest,
    }
}

/// A line that is split at the first of the [`PROMPT_MARKS`].
struct MarkedLine<'a> {
    before: &'a str,
    mark: char,
    after: &'a str,
}

impl<'a> MarkedLine<'a> {
    fn split(line: &'a str) -> Option<Self> {
        let (index, mark) = line
            .char_indices()
            .take(MAX_PROMPT_CHARACTERS)
            .find(|(_, c)| PROMPT_MARKS.contains(c))?;
        Some(MarkedLine {
            before: &line[..index],
            mark,
            after: &line[index + mark.len_utf8()..],
        })
    }

    /// Whether the mark ends a prompt, as opposed to being part of output or of a config file.
    fn starts_with_prompt(&self) -> bool {
        let MarkedLine {
            before,
            mark,
            after,
        } = *self;
        let ends_word = after.is_empty() || after.starts_with(' ');
        let names_user = before
            .split_once('@')
            .is_some_and(|(user, _)| is_name(user));

        // The line is a table's row, or a setting such as `acks=$ACKS`.
        if before.contains(['\t', '=']) {
            return false;
        }
        // Quotes are common, so only the form `ops@host ~ » ` counts.
        if mark == '"' {
            return names_user && before.ends_with(' ') && ends_word;
        }
        // A user and a host suffice, as in `[ops@host ~]$ls` or `ops@host: ~$`.
        if names_user {
            return true;
        }
        // The line is YAML or a log message, such as `usage: 90% of the disk`.
        if before.contains(": ") {
            return false;
        }

        match mark {
            // `C:\kafka>` or `PS /opt>`
            '>' => before.contains(":\\") || before.starts_with("PS "),
            // `/opt #` or `bash-5.2#`, but not `text # comment`
            '#' => ends_word && (is_directory(before) || before.ends_with(|c| c != ' ')),
            // `%`, `(venv) ops@host %` or `host%`, but not `90%`
            '%' => ends_word && (before.is_empty() || before.contains('@') || is_name(before)),
            _ => ends_word,
        }
    }
}

/// Whether `text` can be the user or host at the start of a prompt, such as `ops` or `[root`.
fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase() || c == '[') && !text.contains(' ')
}

/// Whether `text` starts with a directory, which may follow a host as in SUSE's `host:~`. A URL
/// does not count.
fn is_directory(text: &str) -> bool {
    let path = match text.split_once(':') {
        Some((host, path)) if is_name(host) && !path.starts_with("//") => path,
        _ => text,
    };
    path.starts_with(['/', '~'])
}

/// The command on a line without a known prompt, if its program is one that no tool prints at the
/// start of a line. A leading `#` counts as root's prompt here: mistaking a comment for a command
/// can only rule out "safe".
pub fn obvious_command(line: &str) -> Option<&str> {
    let command = line.strip_prefix("# ").unwrap_or(line);
    let program = command.split(' ').next()?;
    CONTROL_PROGRAMS.contains(&program).then_some(command)
}
