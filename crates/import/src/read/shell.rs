//! Classifies a typed command by its arguments, because aliases and wrappers hide the name of the
//! program.
//!
//! Commands are often quoted inside `ssh` or `sh -c`, so quotes are dropped rather than parsed.

use super::mention;
use super::program::{self, FILTER_PROGRAMS, SINK_PROGRAMS, TEXT_PROGRAMS, keeps_every_line};
use crate::transcript::{Change, Filter, OutputKind};

const MAX_WORDS: usize = 1_000;
/// A longer statement is not searched for programs, and counts as unknown.
const MAX_STATEMENT_BYTES: usize = 2_000;

/// Parts of the options and names of other tools that take `--describe`.
const OTHER_DESCRIBE_MARKERS: [&str; 4] = ["--group", "-groups", "--topic-list", "-log-dirs"];
const STATE_OPTIONS: [&str; 4] = [
    "--under-replicated-partitions",
    "--under-min-isr-partitions",
    "--at-min-isr-partitions",
    "--unavailable-partitions",
];
const CONFIGS_MARKERS: [&str; 4] = ["--entity-", "--all", "--broker", "kafka-configs"];

/// Whether a line break between `before` and `after` is next to a word with a meaning here, and so
/// replaced a space.
pub fn breaks_between_words(before: &str, after: &str) -> bool {
    let is_known = |word: &str| {
        [
            "--describe",
            "--status",
            "--replication",
            "--list",
            "-L",
            "done",
        ]
        .contains(&word)
            || keeps_every_line(word)
    };
    let edges = [words(before).last(), words(after).next()];
    !before.ends_with('-') && edges.into_iter().flatten().any(is_known)
}

/// Spells long options with two dashes, because Kafka's tools also accept one, as in `-topic`.
pub fn with_double_dashes(line: &str) -> String {
    let is_long_option = |word: &str| {
        let name = word.strip_prefix('-').unwrap_or_default();
        let is_name_byte = |byte: &u8| byte.is_ascii_lowercase() || *byte == b'-';
        !name.starts_with('-') && name.bytes().take_while(is_name_byte).count() > 2
    };

    let mut spelled = String::new();
    for word in line.split_inclusive([' ', '\t', '"', '\'']) {
        if is_long_option(word) {
            spelled.push('-');
        }
        spelled.push_str(word);
    }
    spelled
}

/// One pipeline of a command line.
pub struct Statement<'a> {
    text: &'a str,
    words: Vec<&'a str>,
    /// The stages that the output passes through, such as `tee out | head`.
    pipe: Option<&'a str>,
}

/// Splits a command line at `;`, `&`, `&&` and `||`.
pub fn statements(line: &str) -> Vec<Statement<'_>> {
    // A pipe after a group or a loop applies to each statement in it.
    let shared_pipe = ["} |", ") |", "done |"]
        .into_iter()
        .find_map(|end| Some(line.split_once(end)?.1))
        .filter(|pipe| !pipe.starts_with('|'));

    let mut parts = Vec::new();
    let mut start = 0;
    for (end, mark) in line.match_indices([';', '&', '|']) {
        let (before, after) = (&line[..end], &line[end + 1..]);
        let is_separator = match mark {
            // `2>&1`, `&>` and `|&` redirect output.
            "&" => !before.ends_with(['>', '<', '|']) && !after.starts_with('>'),
            "|" => before.ends_with('|') || after.starts_with('|'),
            _ => true,
        };
        // The last part takes the rest of an overlong line.
        if is_separator && parts.len() < MAX_WORDS {
            parts.push(&line[start..end]);
            start = end + 1;
        }
    }
    parts.push(&line[start..]);

    parts
        .into_iter()
        .filter(|text| !text.trim().is_empty())
        .map(|text| Statement::new(text, shared_pipe))
        .collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', '\t', '=', '"', '\'', '(', ')', '|', '&'])
        .filter(|word| !word.is_empty())
}

impl<'a> Statement<'a> {
    fn new(text: &'a str, shared_pipe: Option<&'a str>) -> Self {
        Statement {
            text,
            words: words(text).take(MAX_WORDS).collect(),
            pipe: text.split_once('|').map(|(_, pipe)| pipe).or(shared_pipe),
        }
    }

    pub fn has(&self, word: &str) -> bool {
        self.words.contains(&word)
    }

    fn mentions(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.text.contains(part))
    }

    fn stages(&self) -> impl Iterator<Item = &str> {
        self.pipe.into_iter().flat_map(|pipe| pipe.split('|'))
    }

    /// The state that the statement asks for.
    pub fn output_kind(&self) -> Option<OutputKind> {
        let asks_quorum = |option| self.has(option) && self.mentions(&["describe"]);
        if self.has("--help") || self.runs(&TEXT_PROGRAMS) {
            None
        } else if asks_quorum("--replication") {
            Some(OutputKind::Replication)
        } else if asks_quorum("--status") {
            Some(OutputKind::QuorumStatus)
        } else if self.mentions(&["list-endpoints", "api-versions"]) {
            Some(OutputKind::Nodes)
        } else if self.has("-L") && (self.has("-b") || self.mentions(&["kcat", "kafkacat"])) {
            Some(OutputKind::Partitions)
        } else if self.mentions(&["kafka-features"])
            && self.mentions(&["describe"])
            && !self.has("--topic")
        {
            Some(OutputKind::Features)
        } else if !self.has("--describe") {
            None
        } else if self.mentions(&["kafka-topics"]) {
            Some(OutputKind::Partitions)
        } else if self.mentions(&OTHER_DESCRIBE_MARKERS) {
            None
        } else if self.mentions(&CONFIGS_MARKERS) {
            Some(OutputKind::Configs)
        } else {
            Some(OutputKind::Partitions)
        }
    }

    /// Whether it lists only unhealthy partitions, and so may print nothing.
    pub fn lists_unhealthy(&self) -> bool {
        STATE_OPTIONS.iter().any(|option| self.has(option))
    }

    /// Whether it lists containers, pods or units, and may leave out those that have stopped.
    pub fn omits_stopped(&self) -> bool {
        let has_all = ["--all", "-a", "-as"].iter().any(|it| self.has(it));
        let (_, filter) = self.text.split_once(['|', '=']).unwrap_or_default();
        let states = ["unning", "Up", "healthy"];
        // A template may show only a pod's phase, which is `Running` in a crash loop too.
        let selects = self.mentions(&["jsonpath", "go-template", ".phase"])
            || self.mentions(&["| head", "| tail", "--status"])
            || (states.iter().any(|it| filter.contains(it)) && !filter.contains("-v "));
        match program::action(self.text) {
            Some("ps") => selects || !has_all,
            action => selects && action == Some("get"),
        }
    }

    /// How many lines it may print, besides the state that it asks for. `None` if they may say
    /// something about health.
    pub fn harmless_lines(&self) -> Option<usize> {
        let searches = self.lists_unhealthy() || FILTER_PROGRAMS.iter().any(|it| self.has(it));
        if self.stages().any(|stage| program::name(stage) == "wc") {
            return (!searches).then_some(1);
        }
        if self.output_kind().is_some() {
            return Some(0);
        }
        if self.text.len() > MAX_STATEMENT_BYTES || self.mentions(&["$?"]) {
            return None;
        }

        // The later stages of a pipe only pass on what the first one prints.
        let first = self.text.split('|').next().unwrap_or_default();
        let commands = program::commands(first);
        let mut counts = commands.iter().map(|it| program::harmless_lines(it));
        counts.try_fold(0, |most, count| Some(most.max(count?)))
    }

    pub fn filter(&self, kind: OutputKind) -> Option<Filter> {
        let selects_topics = self.mentions(&["--topic", "--exclude-internal"]);
        let runs_filter = FILTER_PROGRAMS.iter().any(|program| self.has(program));
        if runs_filter || !self.stages().all(keeps_every_line) {
            Some(Filter::Lines)
        } else {
            let is_selection = selects_topics || self.lists_unhealthy();
            (is_selection && kind == OutputKind::Partitions).then_some(Filter::Topics)
        }
    }

    /// Whether its output goes somewhere other than the terminal.
    pub fn is_redirected(&self) -> bool {
        let is_target = |word: &&str| word.starts_with('>') || word.starts_with("1>");
        let is_sink = |stage| SINK_PROGRAMS.contains(&program::name(stage));
        self.words.iter().any(is_target) || self.stages().any(is_sink)
    }

    pub fn names_cluster(&self) -> bool {
        self.mentions(&["--bootstrap", "--zookeeper", "kcat", "kafkacat"])
    }

    /// Whether it may print saved output, as `cat` does.
    pub fn reads_file(&self) -> bool {
        keeps_every_line(self.text)
            || self.runs(&FILTER_PROGRAMS)
            || program::action(self.text) == Some("logs")
    }

    /// Whether its first program is one of `programs`.
    pub fn runs(&self, programs: &[&str]) -> bool {
        programs.contains(&program::name(self.text))
    }

    /// The changes that its programs may make to the cluster.
    pub fn changes(&self) -> Vec<Change> {
        if self.text.len() > MAX_STATEMENT_BYTES {
            return vec![Change::Other];
        }
        if program::opens_shell(self.text) {
            return Vec::new();
        }
        program::commands(self.text)
            .into_iter()
            .filter_map(|command| Statement::new(&command, None).change())
            .collect()
    }

    /// The change that a single command may make. `None` only if the command is known to be
    /// harmless.
    fn change(&self) -> Option<Change> {
        if self.output_kind().is_some() || program::is_harmless(self.text) {
            None
        } else if self.mentions(&["--add-config ", "--add-config=", "--delete-config"]) {
            // Only a replication setting matters, but a variable may hold one.
            let matters = !mention::settings(self.text).is_empty() || self.mentions(&["$"]);
            matters.then_some(Change::Other)
        } else if self.has("--create") && self.has("--topic") {
            Some(Change::Creation)
        } else {
            Some(Change::Other)
        }
    }
}
