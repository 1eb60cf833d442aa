//! Finds the commands in a pasted terminal session, and matches each with the output below it.
//!
//! A command line consists of statements, separated by `;` or `&&` for example. A query is a
//! statement that prints the cluster's state, such as `kafka-topics.sh --describe`.

use std::collections::{BTreeMap, BTreeSet};

use super::continuation::{self, Continuation};
use super::line::{Line, mark_used};
use super::prompt::{self, OwnPrompts};
use super::shell::{self, Statement};
use crate::entry::Scope;
use crate::keys::{CONTROLLER, VERSION};
use crate::location::Location;
use crate::parsed_input::ParsedInput;
use crate::transcript::{Change, CommandFacts, Filter, OutputKind, Transcript};

/// The search for commands that were pasted at once ends after this many lines.
const MAX_PASTED_COMMANDS: usize = 50;

/// Text that shows which state a line of output belongs to.
const OUTPUT_MARKERS: [(&str, OutputKind); 17] = [
    ("Isr:", OutputKind::Partitions),
    ("isrs", OutputKind::Partitions),
    ("Topic:", OutputKind::Partitions),
    ("Metadata for ", OutputKind::Partitions),
    ("ClusterId:", OutputKind::QuorumStatus),
    ("LeaderId:", OutputKind::QuorumStatus),
    ("MaxFollowerLag", OutputKind::QuorumStatus),
    ("CurrentVoters:", OutputKind::QuorumStatus),
    ("LogEndOffset", OutputKind::Replication),
    (" RACK ", OutputKind::Nodes),
    ("fenced ", OutputKind::Nodes),
    ("(id: ", OutputKind::Nodes),
    ("ENDPOINT_TYPE", OutputKind::Nodes),
    ("onfigs for ", OutputKind::Configs),
    ("sensitive=", OutputKind::Configs),
    ("synonyms=", OutputKind::Configs),
    ("FinalizedVersionLevel", OutputKind::Features),
];

struct Command {
    at: Location,
    /// The command line without its prompt, joined with its continuations.
    text: String,
    line_count: usize,
    /// Whether it was run, as opposed to being part of a script, a manifest or a sentence.
    is_typed: bool,
}

impl Command {
    /// See [`Statement::harmless_lines`].
    fn harmless_lines(&self) -> Option<usize> {
        let statements = shell::statements(&self.text);
        statements.iter().map(Statement::harmless_lines).sum()
    }

    fn may_print_paths(&self) -> bool {
        let prints_paths = |it: &Statement| it.runs(&["ls", "which", "pwd"]) || it.reads_file();
        self.is_typed && shell::statements(&self.text).iter().any(prints_paths)
    }

    /// Marks the command's own lines as read. Returns how many lines of the `exchange` below them
    /// say nothing about health.
    fn mark_read(&self, exchange: &mut [Line]) -> usize {
        let harmless = self.harmless_lines();
        let is_query = is_query(&self.text);

        // What looks like the wrapped end of any other command may be its output.
        let (own, output) = exchange.split_at_mut(self.line_count);
        let mut is_own = true;
        for line in own {
            line.is_read = is_own || is_query || harmless.is_some() || line.text.contains("--");
            is_own = continuation::is_unfinished(line.text);
        }

        let prints_number = self.text.contains("$?") || self.text.contains("wc -l");
        if prints_number && output.first().is_some_and(|line| line.text.trim() == "0") {
            return 1;
        }
        // A tool's output that was pasted without its command ends that of this one.
        let follows = |line: &&Line| is_query || kind_shown(line).is_none();
        let length = output.iter().take_while(follows).count();
        length.min(harmless.unwrap_or(0))
    }
}

/// The conventions of one pasted session.
struct Terminal {
    /// The length of the longest line, at which the terminal may have wrapped a command.
    width: usize,
    /// The indentation of commands without a prompt. `None` if the text has no tool output.
    margin: Option<usize>,
    prompts: OwnPrompts,
    /// Whether the last command may print the name of a script, as `ls` and `cat` do.
    expects_paths: bool,
    /// A line without a prompt that was pasted together with the last command.
    pasted_command: Option<Location>,
    /// Whether a leading `>` is a prompt, because the output is not quoted with it.
    has_angle_prompt: bool,
}

/// A command and the output below it.
struct Exchange {
    /// `None` for the text above the first command.
    command: Option<Command>,
    /// The kinds of output below the command.
    shown: BTreeSet<OutputKind>,
    /// The number of lines of the command and its output together.
    line_count: usize,
}

/// Records in `parsed.transcript` what each command prints, hides or changes, which decides whether
/// the output is current and complete. Blanks the typed queries, so that later readers skip them.
/// Returns each typed command, with its number of harmless lines of output.
///
/// `width` is the length of the longest line before wrapped lines were joined.
pub fn read(
    mut lines: &mut [Line],
    width: usize,
    parsed: &mut ParsedInput,
) -> BTreeMap<Location, usize> {
    let mut terminal = Terminal::detect(lines, width);
    let mut typed = BTreeMap::new();

    while !lines.is_empty() {
        let exchange = terminal.next_exchange(lines);
        for kind in &exchange.shown {
            parsed.transcript.add_output(*kind);
        }

        if let Some(command) = &exchange.command {
            if command.is_typed || (is_query(&command.text) && !exchange.shown.is_empty()) {
                let harmless = command.mark_read(&mut lines[..exchange.line_count]);
                typed.insert(command.at, harmless);
            }
            if read_command(command, &exchange.shown, parsed) {
                // An option such as `--under-min-isr-partitions` looks like a setting.
                mark_used(&mut lines[..command.line_count]);
            }
        }

        lines = &mut lines[exchange.line_count..];
    }
    typed
}

fn kinds_shown(output: &[Line]) -> BTreeSet<OutputKind> {
    let mut shown: BTreeSet<_> = output.iter().filter_map(kind_shown).collect();
    // `describe --replication` also shows the facts of `describe --status`.
    if shown.contains(&OutputKind::Replication) {
        shown.insert(OutputKind::QuorumStatus);
    }
    shown
}

pub fn kind_shown(line: &Line) -> Option<OutputKind> {
    let (_, kind) = OUTPUT_MARKERS
        .into_iter()
        .find(|(marker, _)| line.text.contains(marker))?;
    Some(kind)
}

fn is_query(text: &str) -> bool {
    let statements = shell::statements(text);
    statements.iter().any(|it| it.output_kind().is_some())
}

impl Terminal {
    fn detect(lines: &[Line], width: usize) -> Terminal {
        let mut terminal = Terminal {
            width,
            margin: None,
            prompts: OwnPrompts::default(),
            expects_paths: false,
            pasted_command: None,
            has_angle_prompt: false,
        };

        let mut output = lines
            .iter()
            .filter(|line| kind_shown(line).is_some())
            .peekable();
        if output.peek().is_some() {
            terminal.margin = lines
                .iter()
                .filter(|line| !line.text.is_empty())
                .map(Line::indent)
                .min();
            terminal.has_angle_prompt =
                output.all(|line| !line.is_quoted || line.text.contains("--"));
        }

        terminal.prompts = terminal.find_own_prompts(lines);
        terminal
    }

    /// Reads from the first line up to the next command.
    fn next_exchange(&mut self, lines: &[Line]) -> Exchange {
        let command = self.command(lines);
        let command_length = command.as_ref().map_or(0, |command| command.line_count);
        let below = &lines[command_length..];

        self.expects_paths = command.as_ref().is_some_and(Command::may_print_paths);
        self.pasted_command = command
            .as_ref()
            .and_then(|command| self.find_pasted_command(command, below));

        let output_length = below
            .iter()
            .take_while(|line| !self.starts_command(line))
            .count();

        Exchange {
            command,
            shown: kinds_shown(&below[..output_length]),
            line_count: command_length + output_length,
        }
    }

    /// Finds a further command directly below `command`. Commands that are pasted together share
    /// one prompt, so the second looks like output:
    ///
    /// ```text
    /// $ cd /opt/kafka
    /// bin/kafka-topics.sh --bootstrap-server kafka:9092 --describe
    /// ```
    fn find_pasted_command(&self, command: &Command, below: &[Line]) -> Option<Location> {
        let may_be_command = |line: &Line| {
            Some(line.indent()) == self.margin
                && continuation::may_be_command(line.text)
                && kind_shown(line).is_none()
        };

        // A leading `#` is root's prompt if options or a pipe follow, and otherwise a comment.
        let next = below.first()?;
        let text = next.text.trim_start_matches("# ");
        let has_shell_syntax = text.contains(" --") || text.contains(" | ");
        let is_comment = next.is_comment() && !has_shell_syntax;
        if !command.is_typed || is_comment || !may_be_command(&Line { text, ..*next }) {
            return None;
        }

        // The line cannot be the output of a command that prints nothing, such as `cd`.
        if command.harmless_lines() == Some(0) && !command.text.contains("--list") {
            return Some(next.at);
        }
        // `ls` and `cat` print lines that look like commands.
        if self.expects_paths {
            return None;
        }

        // A Kafka command without a prompt shows that the lines above it were pasted too.
        let precedes_kafka_command = below
            .iter()
            .take(MAX_PASTED_COMMANDS)
            .take_while(|line| may_be_command(line))
            .any(|line| {
                self.is_kafka_command(line.text, line.indent())
                    && self.prompts.strip(line.text).is_none()
            });
        (has_shell_syntax || precedes_kafka_command).then_some(next.at)
    }

    /// Finds the prompts before any command is read, because a kill may precede the first Kafka
    /// command.
    fn find_own_prompts(&self, mut lines: &[Line]) -> OwnPrompts {
        let mut prompts = OwnPrompts::default();
        while let Some(first) = lines.first() {
            let command = self.command(lines);
            lines = &lines[command.as_ref().map_or(1, |it| it.line_count)..];

            let text = command.as_ref().map_or(first.text, |it| &it.text);
            let is_known = |line| {
                prompt::strip_common(line).is_some() || prompt::obvious_command(line) == Some(line)
            };
            if !text.contains(" -") || is_known(first.text.trim_start()) {
                continue;
            }

            let has_output = lines.first().and_then(kind_shown).is_some();
            if self.is_kafka_command(text, first.indent())
                || (has_output && !first.is_comment() && is_query(text))
            {
                for start in prompt::before_kafka_command(first.text.trim_start()) {
                    // A paste that lost its line breaks has output before a command.
                    let prefix = Line {
                        text: start,
                        ..*first
                    };
                    if kind_shown(&prefix).is_none() {
                        prompts.add(start);
                    }
                }
            }
        }
        prompts
    }

    fn strip_prompt<'a>(&self, line: &Line<'a>) -> Option<&'a str> {
        let text = line.text.trim_start();
        let word = text.trim_start_matches('(');
        let starts_with_word =
            word.starts_with(|c: char| c.is_ascii_alphabetic() || "./~".contains(c));
        let after_angle =
            (self.has_angle_prompt && line.is_quoted && starts_with_word).then_some(text);
        let obvious = if Some(line.indent()) == self.margin {
            prompt::obvious_command(text).or_else(|| self.prompts.strip_similar(text))
        } else {
            None
        };

        self.prompts
            .strip(text)
            .or(prompt::strip_common(text))
            .or(after_angle)
            .or(obvious)
            .or((self.pasted_command == Some(line.at)).then(|| text.trim_start_matches("# ")))
    }

    fn starts_command(&self, line: &Line) -> bool {
        if line.is_healthy_row {
            return false;
        }

        let mut options = line.text.split("--").skip(1);
        self.strip_prompt(line).is_some()
            || self.runs_script(line)
            || options.any(|name| name.starts_with(|c: char| c.is_ascii_lowercase()))
            || line.text.contains(" -describe")
            || line.text.trim_end().ends_with(" \\")
    }

    fn runs_script(&self, line: &Line) -> bool {
        (!self.expects_paths || line.text.starts_with("./"))
            && Some(line.indent()) == self.margin
            && prompt::starts_with_script(line.text)
    }

    /// Whether `text` is a Kafka command at the margin, which counts as typed even without a known
    /// prompt.
    fn is_kafka_command(&self, text: &str, indent: usize) -> bool {
        let names_server = text.contains("--bootstrap") || text.contains("--zookeeper");
        names_server && Some(indent) == self.margin
    }

    /// The command that starts on the first line, if any.
    fn command(&self, lines: &[Line]) -> Option<Command> {
        let first = lines.first().filter(|line| self.starts_command(line))?;
        let after_prompt = self.strip_prompt(first);
        let mut text = after_prompt.unwrap_or(first.text).to_owned();

        let mut line_count = 1;
        while let [previous, next, ..] = &lines[line_count - 1..]
            && let Some(continuation) = self.continuation(previous, next)
        {
            if continuation == Continuation::NextWord {
                text.truncate(text.trim_end().trim_end_matches(['\\', '`', '^']).len());
                text.push(' ');
            }
            text.push_str(next.text);
            line_count += 1;
        }

        text = shell::with_double_dashes(&text);
        let is_bare = self.is_kafka_command(&text, first.indent()) || self.runs_script(first);
        Some(Command {
            at: first.at,
            text,
            line_count,
            is_typed: after_prompt.is_some() || is_bare,
        })
    }

    /// How `next` continues the command on `previous`, if it does.
    fn continuation(&self, previous: &Line, next: &Line) -> Option<Continuation> {
        if next.text.trim().is_empty() {
            None
        } else if continuation::is_unfinished(previous.text) {
            // A shell also prints `>` before the rest of an unfinished command.
            let is_new_command = self.strip_prompt(next).is_some() && !next.is_quoted;
            (!is_new_command).then_some(Continuation::NextWord)
        } else if self.is_output_or_new_command(next) {
            None
        } else {
            continuation::wrapped(previous.text, next.text, self.width)
        }
    }

    fn is_output_or_new_command(&self, line: &Line) -> bool {
        let text = line.text.trim();

        // A filter such as `grep Isr:` only quotes the output.
        let is_output = kind_shown(line).is_some() && !text.contains("grep ");
        if is_output || line.is_read || self.strip_prompt(line).is_some() {
            return true;
        }

        // The line may have a prompt that is not known yet.
        !prompt::marked_starts(text).is_empty()
            && (self.is_kafka_command(text, line.indent()) || is_query(text))
    }
}

/// Records what a command hides or changes. Returns whether it was typed and only asks for the
/// cluster's state.
fn read_command(command: &Command, shown: &BTreeSet<OutputKind>, parsed: &mut ParsedInput) -> bool {
    let statements = shell::statements(&command.text);
    let mut facts = CommandFacts::default();
    let transcript = &mut parsed.transcript;
    let mut has_describe = false;

    for statement in &statements {
        if command.is_typed {
            for change in statement.changes() {
                transcript.add_change(command.at, change);
            }
            if statement.omits_stopped() {
                transcript.listing_without_stopped.get_or_insert(command.at);
            }
        }
        facts.is_filtered |= read_statement(statement, command, shown, transcript);
        match statement.output_kind() {
            Some(kind) => has_describe |= kind == OutputKind::Partitions,
            None => facts.prints_file |= !has_describe && statement.reads_file(),
        }
    }

    if command.text.contains("kafka-topics") || has_describe {
        facts.uses_bootstrap_server = command.text.contains("--bootstrap-server");
        // `kafka-topics.sh` lost `--zookeeper` in 3.0, so the flag implies 2.8 or older.
        if command.text.contains("--zookeeper") {
            parsed.add_implied_setting(command.at, Scope::Inferred, VERSION, "2.8");
            parsed.add_implied_setting(command.at, Scope::Inferred, CONTROLLER, "zookeeper");
        }
    }
    parsed.transcript.commands.insert(command.at, facts);

    let is_query = |statement: &Statement| statement.output_kind().is_some();
    command.is_typed && !statements.is_empty() && statements.iter().all(is_query)
}

/// Returns whether the statement filters its output.
fn read_statement(
    statement: &Statement,
    command: &Command,
    shown: &BTreeSet<OutputKind>,
    transcript: &mut Transcript,
) -> bool {
    let at = command.at;
    let Some(mut kind) = statement.output_kind() else {
        return command.is_typed && add_filters_by_output(statement, at, shown, transcript);
    };

    // An alias with `--describe --topic` may also stand for `kafka-configs.sh`.
    if kind == OutputKind::Partitions && shown.iter().eq([&OutputKind::Configs]) {
        kind = OutputKind::Configs;
    }
    let has_output = shown.contains(&kind);

    // An empty list of unhealthy partitions is good news.
    if !has_output && statement.lists_unhealthy() {
        return false;
    }

    let filter = statement.filter(kind);
    if let Some(filter) = filter {
        transcript.add_filter(at, kind, filter);
    }

    if has_output {
        // kcat's own output says whether it lists every topic.
        if filter.is_none() && !statement.has("-L") {
            transcript.add_complete_output(kind);
            if kind == OutputKind::Replication {
                transcript.add_complete_output(OutputKind::QuorumStatus);
            }
        }
    } else if command.is_typed {
        // An alias that prints nothing and names no server may not be one of Kafka's tools, unless
        // a filter explains that.
        if !statement.names_cluster() && filter != Some(Filter::Lines) {
            transcript.add_change(at, Change::Other);
        }
        if statement.is_redirected() {
            transcript.redirected.insert(kind, at);
        } else {
            transcript.without_output.insert(kind, at);
        }
    }
    filter.is_some()
}

/// Records the filters of a command such as `grep orders out.txt`, which is known only by its
/// output. Returns whether it has any.
fn add_filters_by_output(
    statement: &Statement,
    at: Location,
    shown: &BTreeSet<OutputKind>,
    transcript: &mut Transcript,
) -> bool {
    let mut is_filtered = false;
    for &kind in shown {
        if let Some(filter) = statement.filter(kind) {
            transcript.add_filter(at, kind, filter);
            is_filtered = true;
        }
    }
    is_filtered
}
