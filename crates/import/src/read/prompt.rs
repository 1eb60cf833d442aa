//! Separates a prompt from its command. A paste's own prompt is the text before its Kafka commands.

use std::collections::BTreeSet;

const MAX_PROMPT_CHARACTERS: usize = 120;
/// The characters that end a prompt. Normalizing has turned `»` into `"`, and the last is Powerline's arrow.
const PROMPT_MARKS: [char; 8] = ['$', '#', '%', '>', '❯', '"', 'λ', '\u{e0b0}'];

/// The prompts that precede the Kafka commands of one paste.
#[derive(Default)]
pub struct OwnPrompts {
    /// Their texts without digits, because a prompt may show a time, a counter or a numbered host.
    texts: BTreeSet<String>,
    /// The last marks, with the number of spaces before them. They identify a prompt whose host or directory has changed.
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
        let (mut text, mut command) = (String::new(), None);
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

    /// The command after a prompt that shares only its last mark with these, as `kafka1 [1]>` does with `kafka1>`. Output has
    /// such marks too, so the command must be one that needs no prompt.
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

/// `None` for a mark such as `:` or `]`, which is common in output too, and for a setting or an XML tag.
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

/// The starts of a Kafka command's line that end in a mark, such as `[prod] ` and `[prod] kafka1>`. The prompt may end at any
/// of them, because a wrapper such as `ssh HOST` can follow it.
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

/// The possible prompts on a Kafka command's line: its [`marked_starts`], or else all the text before the tool's path.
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
    Vec::from_iter(before.filter(is_prompt))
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

/// The command after a common prompt such as `$`, `[ops@host ~]#` or `PS C:\>`. A bare `#` does not count, as it may start a comment.
pub fn strip_common(line: &str) -> Option<&str> {
    let line = line.trim_start();
    // Oh My Zsh prints the directory and its Git status after the arrow.
    if let Some(rest) = line.strip_prefix("➜  ") {
        let (_, command) = rest.split_once(' ').unwrap_or_default();
        let status = command
            .strip_prefix("git:(")
            .and_then(|it| it.split_once(')'));
        return Some(status.map_or(command, |(_, it)| it.trim_start_matches([' ', '✗'])));
    }
    if let Some(command) = line.strip_prefix("+ ").or(line.strip_prefix('➜')) {
        return Some(command);
    }
    let mut start = line.char_indices().take(MAX_PROMPT_CHARACTERS);
    let (end, mark) = start.find(|(_, c)| PROMPT_MARKS.contains(c) || *c == '\t')?;
    let (prompt, command) = (&line[..end], &line[end + mark.len_utf8()..]);
    let is_separate = command.is_empty() || command.starts_with(' ');
    let (user, _) = prompt.split_once('@').unwrap_or_default();
    let is_name = |text: &str| {
        text.starts_with(|c: char| c.is_ascii_lowercase() || c == '[') && !text.contains(' ')
    };
    // SUSE's root prompt is `host:~ #`.
    let is_directory = |text: &str| {
        let after_host = text
            .split_once(':')
            .filter(|(host, rest)| is_name(host) && !rest.starts_with("//"));
        after_host
            .map_or(text, |(_, rest)| rest)
            .starts_with(['/', '~'])
    };
    let is_prompt = match mark {
        _ if mark == '\t' || prompt.contains('=') => false,
        '"' => is_separate && is_name(user) && prompt.ends_with(' '),
        _ if is_name(user) => true,
        _ if prompt.contains(": ") => false,
        '>' => prompt.contains(":\\") || prompt.starts_with("PS "),
        '#' => is_separate && (is_directory(prompt) || prompt.ends_with(|c| c != ' ')),
        '%' => is_separate && (prompt.is_empty() || prompt.contains('@') || is_name(prompt)),
        _ => is_separate,
    };
    is_prompt.then_some(command)
}

/// The command on a line without a known prompt, if its program is one that no tool prints at the start of a line.
/// A leading `#` counts as root's prompt here: mistaking a comment for a command can only rule out "safe".
pub fn obvious_command(line: &str) -> Option<&str> {
    let command = line.strip_prefix("# ").unwrap_or(line);
    let (program, _) = command.split_once(' ')?;
    let is_obvious = [
        "sudo",
        "ssh",
        "docker",
        "kubectl",
        "systemctl",
        "kill",
        "pkill",
    ]
    .contains(&program);
    is_obvious.then_some(command)
}
