//! Classifies a typed command by its arguments, because aliases and wrappers hide the name of the program.
//!
//! Commands are often quoted inside `ssh` or `sh -c`, so quotes are dropped rather than parsed.

use super::mention;
use crate::transcript::{Change, Filter, Subject};

const MAX_PROMPT_CHARACTERS: usize = 120;
const MAX_WORDS: usize = 1_000;

/// The programs that print all of their input. Any other program in a pipe may be a filter.
const PASS_THROUGH_PROGRAMS: [&str; 7] = ["tee", "cat", "less", "more", "column", "sort", "fold"];
/// The programs that take all of their input, and print none of it.
const SINK_PROGRAMS: [&str; 4] = ["pbcopy", "xclip", "clip", "highwater"];
const FILTER_PROGRAMS: [&str; 7] = ["grep", "egrep", "rg", "head", "tail", "sed", "awk"];
/// The programs, besides those above, whose arguments are text or file names rather than actions.
const TEXT_PROGRAMS: [&str; 7] = ["echo", "cd", "ls", "vi", "vim", "man", "rm"];
/// Parts of the options and names of other tools that take `--describe`.
const OTHER_DESCRIBE_MARKERS: [&str; 5] = [
    "--group",
    "-groups",
    "--topic-list",
    "-log-dirs",
    "-features",
];
const CONFIGS_MARKERS: [&str; 4] = ["--entity-", "--all", "--broker", "kafka-configs"];
/// The words that name an action, as an argument or inside a script's name.
const ACTIONS: [(&str, Change); 3] = [
    ("kill pkill killall pause poweroff halt", Change::Crash),
    (
        "stop restart reboot shutdown down delete rm drain scale terminate unregister remove upgrade downgrade apply",
        Change::Stop,
    ),
    ("start unpause up", Change::Start),
];

/// The command after a prompt such as `$`, `[ops@host ~]#` or `PS C:\>`. A bare `#` does not count, as it may start a comment.
pub fn strip_prompt(line: &str) -> Option<&str> {
    let line = line.trim_start();
    if let Some(command) = line.strip_prefix("+ ").or(line.strip_prefix('➜')) {
        return Some(command);
    }
    let mut start = line.char_indices().take(MAX_PROMPT_CHARACTERS);
    let (end, mark) = start.find(|(_, c)| matches!(c, '$' | '#' | '%' | '>' | '❯' | '\t'))?;
    let (prompt, command) = (&line[..end], &line[end + mark.len_utf8()..]);
    let is_separate = command.is_empty() || command.starts_with(' ');
    let is_prompt = match mark {
        _ if prompt.contains(['=', '"']) || prompt.contains(": ") => false,
        '>' => prompt.contains(":\\") || prompt.starts_with("PS "),
        '#' => is_separate && (prompt.starts_with(['/', '~']) || prompt.ends_with(|c| c != ' ')),
        '%' => is_separate && (prompt.is_empty() || prompt.contains('@')),
        _ => is_separate && mark != '\t',
    };
    is_prompt.then_some(command)
}

/// Whether a line break between `before` and `after` is next to a word with a meaning here, and so replaced a space.
pub fn breaks_between_words(before: &str, after: &str) -> bool {
    let is_known = |word: &str| {
        let stops = ACTIONS
            .iter()
            .filter(|(_, change)| *change != Change::Start);
        let mut actions = stops.flat_map(|(actions, _)| actions.split(' '));
        ["--describe", "--status", "--replication", "-L"].contains(&word)
            || keeps_every_line(word)
            || actions.any(|action| action == word)
    };
    let edges = [words(before).last(), words(after).next()];
    !before.ends_with('-') && edges.into_iter().flatten().any(is_known)
}

/// One pipeline of a command line.
pub struct Statement<'a> {
    text: &'a str,
    words: Vec<&'a str>,
    /// The stages that the output passes through, such as `tee out | head`.
    pipe: Option<&'a str>,
}

/// Splits a command line at `;`, `&&` and `||`.
pub fn statements(line: &str) -> Vec<Statement<'_>> {
    // A pipe after a group or a loop applies to each statement in it.
    let shared_pipe = ["} |", ") |", "done |"]
        .into_iter()
        .find_map(|end| Some(line.split_once(end)?.1))
        .filter(|pipe| !pipe.starts_with('|'));
    let parts = line.split(';').flat_map(|part| part.split("&&"));
    let parts = parts.flat_map(|part| part.split("||"));
    parts
        .filter(|text| !text.trim().is_empty())
        .take(MAX_WORDS)
        .map(|text| Statement {
            text,
            words: words(text).take(MAX_WORDS).collect(),
            pipe: text.split_once('|').map(|(_, pipe)| pipe).or(shared_pipe),
        })
        .collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', '\t', '=', '"', '\'', '(', ')', '|', '&'])
        .filter(|word| !word.is_empty())
}

fn program(stage: &str) -> &str {
    let path = words(stage).find(|word| *word != "sudo");
    path.and_then(|path| path.rsplit('/').next())
        .unwrap_or_default()
}

fn keeps_every_line(stage: &str) -> bool {
    let program = program(stage);
    let only_indents = program == "jq" && words(stage).skip(1).all(|word| word == ".");
    only_indents || PASS_THROUGH_PROGRAMS.contains(&program) || SINK_PROGRAMS.contains(&program)
}

impl Statement<'_> {
    fn has(&self, word: &str) -> bool {
        self.words.contains(&word)
    }

    fn mentions(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.text.contains(part))
    }

    fn stages(&self) -> impl Iterator<Item = &str> {
        self.pipe.into_iter().flat_map(|pipe| pipe.split('|'))
    }

    /// The state that the statement asks for.
    pub fn subject(&self) -> Option<Subject> {
        let asks_quorum = |option| self.has(option) && self.mentions(&["describe"]);
        if self.has("--help") || TEXT_PROGRAMS.contains(&program(self.text)) {
            None
        } else if asks_quorum("--replication") {
            Some(Subject::Replication)
        } else if asks_quorum("--status") {
            Some(Subject::QuorumStatus)
        } else if self.mentions(&["list-endpoints", "api-versions"]) {
            Some(Subject::Nodes)
        } else if self.has("-L") && (self.has("-b") || self.mentions(&["kcat", "kafkacat"])) {
            Some(Subject::Partitions)
        } else if !self.has("--describe") {
            None
        } else if self.mentions(&["kafka-topics"]) {
            Some(Subject::Partitions)
        } else if self.mentions(&OTHER_DESCRIBE_MARKERS) {
            None
        } else if self.mentions(&CONFIGS_MARKERS) {
            Some(Subject::Configs)
        } else {
            Some(Subject::Partitions)
        }
    }

    /// Whether it lists only unhealthy partitions, as `--under-replicated-partitions` does, and so may print nothing.
    pub fn selects_by_state(&self) -> bool {
        let mut words = self.words.iter();
        words.any(|word| word.starts_with("--") && word.ends_with("-partitions"))
    }

    pub fn filter(&self, subject: Subject) -> Option<Filter> {
        let selects_topics = self.mentions(&["--topic", "--exclude-internal"]);
        let runs_filter = FILTER_PROGRAMS.iter().any(|program| self.has(program));
        if runs_filter || !self.stages().all(keeps_every_line) {
            Some(Filter::Lines)
        } else {
            let is_selection = selects_topics || self.selects_by_state();
            (is_selection && subject == Subject::Partitions).then_some(Filter::Topics)
        }
    }

    /// Whether it lists every topic unless it has a filter. kcat's own output says whether it does.
    pub fn is_describe(&self) -> bool {
        !self.has("-L")
    }

    /// Whether its output goes somewhere other than the terminal.
    pub fn is_redirected(&self) -> bool {
        let is_target = |word: &&str| word.starts_with('>') || word.starts_with("1>");
        let is_sink = |stage| SINK_PROGRAMS.contains(&program(stage));
        self.words.iter().any(is_target) || self.stages().any(is_sink)
    }

    pub fn change(&self) -> Option<Change> {
        if self.subject().is_some() || self.has("--help") {
            return None;
        }
        let is_text = |stage: &&str| {
            let lists = [&FILTER_PROGRAMS, &TEXT_PROGRAMS];
            keeps_every_line(stage) || lists.iter().any(|list| list.contains(&program(stage)))
        };
        // A `|` without a space is usually part of a pattern, as in `grep 'start|stop'`.
        let stages = Vec::from_iter(self.text.split("| ").filter(|stage| !is_text(stage)));
        if stages.is_empty() {
            return None;
        }
        if self.mentions(&["--add-config ", "--add-config=", "--delete-config"]) {
            let matters = !mention::settings(self.text).is_empty() || self.mentions(&["$"]);
            return matters.then_some(Change::Alteration);
        }
        let moves_replicas = self.has("--reassignment-json-file") && !self.has("--verify");
        if moves_replicas || self.mentions(&["--alter", "alter-config", "--election-type"]) {
            return Some(Change::Alteration);
        }
        if self.has("--create") {
            return Some(Change::Creation);
        }
        // An option's value, such as a topic's name, is not an action.
        let names_action = |stage: &&str, actions: &str| {
            let arguments = words(stage).take_while(|word| !["--topic", "--group"].contains(word));
            arguments
                .filter(|word| !word.starts_with('-'))
                .flat_map(|word| word.split(['-', '_', '.', '/', '\\']))
                .any(|part| actions.split(' ').any(|action| action == part))
        };
        let (_, change) = ACTIONS
            .into_iter()
            .find(|(actions, _)| stages.iter().any(|stage| names_action(stage, actions)))?;
        Some(change)
    }
}
