//! Finds the programs that a pipeline runs, and knows the few that cannot change a cluster.

const MAX_WORDS: usize = 100;
/// Stands for output of any length.
const MANY_LINES: usize = 1_000_000;

/// The programs that print all of their input. Any other program in a pipe may be a filter.
const PASS_THROUGH_PROGRAMS: [&str; 7] = ["tee", "cat", "less", "more", "column", "sort", "fold"];
/// The programs that take all of their input, and print none of it.
pub const SINK_PROGRAMS: [&str; 4] = ["pbcopy", "xclip", "clip", "highwater"];
pub const FILTER_PROGRAMS: [&str; 7] = ["grep", "egrep", "rg", "head", "tail", "sed", "awk"];
/// The programs, besides those above, whose arguments are text or file names rather than actions.
pub const TEXT_PROGRAMS: [&str; 9] = ["echo", "cd", "ls", "which", "vi", "vim", "man", "jq", "wc"];
const SESSION_PROGRAMS: [&str; 12] = [
    "exit", "logout", "clear", "date", "sleep", "hostname", "export", "set", "unset", "alias",
    "pwd", "whoami",
];
/// The programs that can stop a broker, and whose names no tool prints at the start of a line.
pub const CONTROL_PROGRAMS: [&str; 18] = [
    "sudo",
    "ssh",
    "docker",
    "docker-compose",
    "podman",
    "podman-compose",
    "kubectl",
    "helm",
    "systemctl",
    "kill",
    "pkill",
    "killall",
    "reboot",
    "poweroff",
    "iptables",
    "source",
    "kafka-server-stop",
    "zookeeper-server-stop",
];
const HARMLESS_PROGRAMS: [&[&str]; 5] = [
    &PASS_THROUGH_PROGRAMS,
    &SINK_PROGRAMS,
    &FILTER_PROGRAMS,
    &TEXT_PROGRAMS,
    &SESSION_PROGRAMS,
];
const SHELLS: [&str; 5] = ["sh", "bash", "ash", "zsh", "fish"];
const CONTAINER_TOOLS: [&str; 4] = ["docker", "docker-compose", "podman", "podman-compose"];
/// The shell's words that start a statement without a program.
const SHELL_KEYWORDS: [&str; 3] = ["for", "done", "}"];
/// The options of Docker and Compose that come before the subcommand, and take a value.
const CONTAINER_TOOL_OPTIONS: [&str; 10] = [
    "-f",
    "--file",
    "-p",
    "--project-name",
    "--project-directory",
    "--profile",
    "--env-file",
    "-H",
    "--host",
    "--context",
];

/// Kafka's tools that only read, without the prefix `kafka-`. The console consumer is not one: it
/// can create the topic that it asks for.
const READING_TOOLS: [&str; 5] = [
    "dump-log",
    "get-offsets",
    "log-dirs",
    "metadata-shell",
    "replica-verification",
];
/// Kafka's tools that take one action at a time. A script of another name may ignore its arguments,
/// as `kafka-server-stop.sh --help` does.
const ADMIN_TOOLS: [&str; 14] = [
    "acls",
    "client-metrics",
    "cluster",
    "configs",
    "consumer-groups",
    "delegation-tokens",
    "features",
    "groups",
    "metadata-quorum",
    "reassign-partitions",
    "share-groups",
    "storage",
    "topics",
    "transactions",
];
const READING_OPTIONS: [&str; 5] = ["--list", "--describe", "--generate", "--help", "--version"];
const READING_SUBCOMMANDS: [(&str, &[&str]); 3] = [
    ("cluster", &["cluster-id"]),
    ("storage", &["info", "random-uuid"]),
    (
        "transactions",
        &["list", "describe", "describe-producers", "find-hanging"],
    ),
];

/// The stages of a pipeline, and of the pipelines inside its `$(…)`, `<(…)`, `>(…)` and backticks.
pub fn commands(pipeline: &str) -> Vec<String> {
    // After an assignment, the redirection would be taken for the program.
    let pipeline = pipeline.replace(" 2>&1", "");
    let mut outer = pipeline.replace("<(", "$(").replace(">(", "$(");
    let mut pipelines = Vec::new();
    for (open, close) in [("$(", ')'), ("`", '`')] {
        while let Some((before, rest)) = outer.split_once(open) {
            let (inner, after) = rest.split_once(close).unwrap_or((rest, ""));
            // A nested substitution becomes a further stage of the one around it.
            pipelines.push(inner.replace("$(", "|").replace('`', "|"));
            // A variable takes the place of the substitution, so that it still counts as a word.
            outer = format!("{before}$_{after}");
        }
    }

    pipelines.push(outer);
    let stages = pipelines.iter().flat_map(|pipeline| stages(pipeline));
    stages.map(str::to_owned).collect()
}

fn stages(pipeline: &str) -> Vec<&str> {
    let mut stages = Vec::new();
    let mut start = 0;
    for (end, _) in pipeline.match_indices('|') {
        if !ends_inside_pattern(&pipeline[start..end]) {
            stages.push(&pipeline[start..end]);
            start = end + 1;
        }
    }
    stages.push(&pipeline[start..]);
    stages
}

/// Whether a filter's quoted argument is still open, as before the `|` in `grep 'start|stop'`.
fn ends_inside_pattern(command: &str) -> bool {
    let program = name(command);
    let (_, arguments) = command.split_once(program).unwrap_or_default();
    let is_open = |quote: char| {
        let last = arguments.rsplit_once(quote);
        arguments.matches(quote).count() % 2 == 1
            && last.is_some_and(|(before, _)| before.ends_with(' '))
    };
    (FILTER_PROGRAMS.contains(&program) || program == "jq") && (is_open('\'') || is_open('"'))
}

/// A command's program and arguments, without wrappers such as `sudo` or `ssh HOST`. A wrapper that
/// is given no command opens a shell, and so remains the program.
fn unwrapped_words(command: &str) -> Vec<&str> {
    let parts = without_quoted_values(command).into_iter();
    let words: Vec<_> = parts.flat_map(words).take(MAX_WORDS).collect();
    without_wrappers(&words).to_vec()
}

/// The parts of a command around the values in `NAME="a b"`, whose words are not programs.
fn without_quoted_values(mut command: &str) -> Vec<&str> {
    let is_start = |pair: &[u8]| matches!(pair, [b'=', b'"' | b'\'']);
    let mut parts = Vec::new();
    while let Some(index) = command.as_bytes().windows(2).position(is_start) {
        let (name, value) = command.split_at(index + 1);
        let (quote, value) = value.split_at(1);
        let Some((_, rest)) = value.split_once(quote) else {
            break;
        };
        parts.push(name);
        command = rest;
    }
    parts.push(command);
    parts
}

fn is_assignment(word: &str) -> bool {
    // PowerShell's variables are spelled `$env:NAME`.
    let is_name_character = |c: char| c.is_ascii_alphanumeric() || "_$:".contains(c);
    word.split_once('=')
        .is_some_and(|(name, _)| !name.is_empty() && name.chars().all(is_name_character))
}

fn words(command: &str) -> impl Iterator<Item = &str> {
    let words = command.split([' ', '\t', '"', '\'', '(', ')', '|', '&']);
    words.filter(|word| !["", "{", "do"].contains(word))
}

fn without_wrappers<'a, 'b>(mut words: &'a [&'b str]) -> &'a [&'b str] {
    while let Some(inner @ [_, ..]) = wrapped_command(words) {
        words = inner;
    }
    words
}

/// The command inside one wrapper: `ssh -p 22 HOST sudo ls` gives `sudo ls`.
fn wrapped_command<'a, 'b>(words: &'a [&'b str]) -> Option<&'a [&'b str]> {
    match words {
        [first, rest @ ..] if is_assignment(first) => Some(rest),
        ["sudo", rest @ ..] => Some(skip_options(rest, &["-u", "-iu"])),
        ["time" | "/usr/bin/time", rest @ ..] if !rest.is_empty() => Some(skip_options(rest, &[])),
        ["ssh", rest @ ..] => skip_options(rest, &["-i", "-l", "-o", "-p", "-F", "-J"]).get(1..),
        [tool, rest @ ..] if CONTAINER_TOOLS.contains(tool) => match container_action(rest) {
            ["exec", rest @ ..] => skip_options(rest, &["-e", "-u", "-w", "--user"]).get(1..),
            _ => None,
        },
        ["kubectl", rest @ ..] if subcommand(rest) == Some("exec") => {
            rest.splitn(2, |word| *word == "--").nth(1)
        }
        ["sh" | "bash", "-c", rest @ ..] => Some(rest),
        _ => None,
    }
}

/// The words after the leading options. `with_value` lists the options that take the next word.
fn skip_options<'a, 'b>(mut words: &'a [&'b str], with_value: &[&str]) -> &'a [&'b str] {
    loop {
        words = match words {
            [option, _, rest @ ..] if with_value.contains(option) => rest,
            [option, rest @ ..] if option.starts_with('-') => rest,
            _ => return words,
        };
    }
}

fn subcommand<'a>(arguments: &[&'a str]) -> Option<&'a str> {
    let rest = skip_options(arguments, &["-n", "--namespace", "--context"]);
    rest.first().copied()
}

/// The arguments of Docker, Podman or Compose from the subcommand on.
fn container_action<'a, 'b>(arguments: &'a [&'b str]) -> &'a [&'b str] {
    match skip_options(arguments, &CONTAINER_TOOL_OPTIONS) {
        ["compose" | "container", rest @ ..] => container_action(rest),
        action => action,
    }
}

/// The name of a command's program, without its directory. Empty if it has none.
pub fn name(command: &str) -> &str {
    let path = unwrapped_words(command).first().copied();
    path.and_then(|path| path.rsplit('/').next())
        .unwrap_or_default()
}

/// Whether a stage of a pipe is known not to filter its input.
pub fn keeps_every_line(command: &str) -> bool {
    let program = name(command);
    let only_indents = matches!(unwrapped_words(command)[..], [_] | [_, "."]) && program == "jq";
    only_indents || PASS_THROUGH_PROGRAMS.contains(&program) || SINK_PROGRAMS.contains(&program)
}

/// Whether a word names a program that usually follows a `|`.
pub fn reads_pipe(word: &str) -> bool {
    let lists: [&[&str]; 3] = [&PASS_THROUGH_PROGRAMS, &SINK_PROGRAMS, &FILTER_PROGRAMS];
    lists.iter().any(|list| list.contains(&word))
}

/// Whether a statement only opens an interactive shell. A shell that reads a pipe, a file or an
/// unfinished quotation runs commands that are not checked.
pub fn opens_shell(statement: &str) -> bool {
    let has_input =
        statement.contains(['|', '<', '(', '`']) || statement.matches(['"', '\'']).count() % 2 == 1;
    let is_login_option = |word: &&str| ["-", "-i", "-l", "--login"].contains(word);

    let words = unwrapped_words(statement);
    let arguments = words.get(1..).unwrap_or_default();
    let others = arguments.iter().filter(|it| !is_login_option(it)).count();
    let is_shell = match name(statement) {
        // Its one argument is the user.
        "su" => others <= 1,
        program if SHELLS.contains(&program) => others == 0,
        _ => matches!(wrapped_command(&words), Some([])),
    };
    is_shell && !has_input
}

/// Whether a word is the name or the path of a program that this module knows, or of a script.
pub fn is_known(word: &str) -> bool {
    let program = word.rsplit('/').next().unwrap_or_default();
    let is_tool = |tool| READING_TOOLS.contains(&tool) || ADMIN_TOOLS.contains(&tool);
    word.starts_with("./")
        || (word.contains('/') && word.ends_with(".sh"))
        || ["kcat", "kafkacat"].contains(&program)
        || kafka_tool(program).is_some_and(|tool| is_tool(tool) || program.ends_with(".sh"))
        || HARMLESS_PROGRAMS.iter().any(|list| list.contains(&program))
        || CONTROL_PROGRAMS.contains(&program)
        || SHELLS.contains(&program)
}

/// The subcommand of Docker, Podman, Compose, `kubectl` or `systemctl`, such as `logs`. Their
/// ways to list what runs are all given as `ps`.
pub fn action(command: &str) -> Option<&str> {
    let words = unwrapped_words(command);
    let action = match name(command) {
        "kubectl" => subcommand(&words[1..])?,
        "systemctl" => subcommand(&words[1..]).unwrap_or("list-units"),
        tool if CONTAINER_TOOLS.contains(&tool) => container_action(&words[1..]).first()?,
        _ => return None,
    };
    let lists = ["ls", "list", "list-units"].contains(&action);
    Some(if lists { "ps" } else { action })
}

/// How many lines a command prints, if they are known to say nothing about health.
pub fn harmless_lines(command: &str) -> Option<usize> {
    let words = unwrapped_words(command);
    let program = name(command);
    match kafka_tool(program).unwrap_or(program) {
        "date" | "echo" | "exit" | "hostname" | "logout" | "pwd" | "which" | "whoami" => Some(1),
        "ls" | "wc" | "man" | "get-offsets" => Some(MANY_LINES),
        // `outage` reads the names of the topics.
        "topics" if words.contains(&"--list") => Some(0),
        tool if ADMIN_TOOLS.contains(&tool) && only_reads(program, &words) => Some(MANY_LINES),
        _ if opens_shell(command) => Some(MANY_LINES),
        _ if SESSION_PROGRAMS.contains(&program) || SHELL_KEYWORDS.contains(&program) => Some(0),
        _ => (program == "cd" || words.iter().all(|it| is_assignment(it))).then_some(0),
    }
}

/// The name of one of Kafka's tools: `topics` for `bin\kafka-topics.bat`.
fn kafka_tool(program: &str) -> Option<&str> {
    let name = program.trim_end_matches(".sh").trim_end_matches(".bat");
    name.rsplit('\\').next()?.strip_prefix("kafka-")
}

/// Whether one of Kafka's tools only reads with these arguments.
fn only_reads(program: &str, arguments: &[&str]) -> bool {
    let Some(tool) = kafka_tool(program) else {
        return false;
    };

    let has_any = |actions: &[&str]| arguments.iter().any(|it| actions.contains(it));
    let mut subcommands = READING_SUBCOMMANDS.iter();
    READING_TOOLS.contains(&tool)
        || (ADMIN_TOOLS.contains(&tool) && has_any(&READING_OPTIONS))
        || subcommands.any(|(name, actions)| *name == tool && has_any(actions))
}

/// Whether a command that is not a Kafka query is known to leave the cluster as it is.
pub fn is_harmless(command: &str) -> bool {
    let words = unwrapped_words(command);
    let Some((first, arguments)) = words.split_first() else {
        return true;
    };
    match name(command) {
        _ if first.starts_with('#') || is_assignment(first) => true,
        _ if first.contains('=') => false,
        // Another format may show a container's trouble in words that the import does not know.
        _ if let Some(action) = action(command) => match action {
            "ps" => !command.contains("--format") || command.contains(".Status"),
            _ => ["logs", "get", "status", "is-active"].contains(&action),
        },
        program => {
            HARMLESS_PROGRAMS.iter().any(|list| list.contains(&program))
                || SHELL_KEYWORDS.contains(&program)
                || only_reads(program, arguments)
        }
    }
}
