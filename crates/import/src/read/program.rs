//! Finds the programs that a pipeline runs, and knows the few that cannot change a cluster.

const MAX_WORDS: usize = 100;

/// The programs that print all of their input. Any other program in a pipe may be a filter.
const PASS_THROUGH_PROGRAMS: [&str; 7] = ["tee", "cat", "less", "more", "column", "sort", "fold"];
/// The programs that take all of their input, and print none of it.
pub const SINK_PROGRAMS: [&str; 4] = ["pbcopy", "xclip", "clip", "highwater"];
pub const FILTER_PROGRAMS: [&str; 7] = ["grep", "egrep", "rg", "head", "tail", "sed", "awk"];
/// The programs, besides those above, whose arguments are text or file names rather than actions.
pub const TEXT_PROGRAMS: [&str; 8] = ["echo", "cd", "ls", "vi", "vim", "man", "jq", "wc"];
const SESSION_PROGRAMS: [&str; 6] = ["exit", "clear", "date", "sleep", "hostname", "export"];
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

/// The stages of a pipeline, and of the pipelines inside its `$(…)`, `<(…)`, `>(…)` and backticks.
pub fn commands(pipeline: &str) -> Vec<String> {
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
    let words: Vec<_> = words(command).take(MAX_WORDS).collect();
    without_wrappers(&words).to_vec()
}

pub fn words(command: &str) -> impl Iterator<Item = &str> {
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
        ["sudo", rest @ ..] => Some(skip_options(rest, &["-u"])),
        ["ssh", rest @ ..] => skip_options(rest, &["-i", "-l", "-o", "-p"]).get(1..),
        ["docker", "exec", rest @ ..] => skip_options(rest, &["-u"]).get(1..),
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

/// Whether the arguments of Docker, Podman or Compose only ask for a list of containers.
fn lists_containers(arguments: &[&str]) -> bool {
    match skip_options(arguments, &CONTAINER_TOOL_OPTIONS) {
        ["compose", rest @ ..] => lists_containers(rest),
        ["ps" | "ls", ..] | ["container", "ps" | "ls" | "list", ..] => true,
        _ => false,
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

/// Whether a command that is not a Kafka query is known to leave the cluster as it is.
pub fn is_harmless(command: &str) -> bool {
    let lists: [&[&str]; 6] = [
        &PASS_THROUGH_PROGRAMS,
        &SINK_PROGRAMS,
        &FILTER_PROGRAMS,
        &TEXT_PROGRAMS,
        &SESSION_PROGRAMS,
        &SHELL_KEYWORDS,
    ];

    let words = unwrapped_words(command);
    let Some((first, arguments)) = words.split_first() else {
        return true;
    };
    match name(command) {
        _ if first.starts_with('#') => true,
        // This word sets a variable, and the program follows it.
        _ if first.contains('=') => false,
        "kubectl" => subcommand(arguments) == Some("get"),
        "docker" | "docker-compose" | "podman" | "podman-compose" => {
            // Another format may show a container's trouble in words that the import does not know.
            let shows_status = !command.contains("--format") || command.contains(".Status");
            lists_containers(arguments) && shows_status
        }
        "systemctl" => subcommand(arguments) == Some("status"),
        program => lists.iter().any(|list| list.contains(&program)),
    }
}
