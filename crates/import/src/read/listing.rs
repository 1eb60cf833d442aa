//! Reads the states in a listing of containers or pods, such as `docker compose ps` prints.
//!
//! Tools keep adding states, so a row must show one that is known to be healthy.

mod cells;
pub mod job;

use std::num::NonZeroU32;

use super::line::Line;
use super::session::kind_shown;
use crate::location::Location;
use crate::parsed_input::ParsedInput;
use cells::Cell;

const NAME_HEADINGS: [&str; 5] = ["NAME", "NAMES", "Name", "CONTAINER ID", "SERVICE"];
const STATE_HEADINGS: [&str; 3] = ["STATUS", "STATE", "State"];
const READY_HEADINGS: [&str; 2] = ["READY", "READY PODS"];
/// The columns with the number that a plain count of ready pods has to reach.
const DESIRED_HEADINGS: [&str; 3] = ["DESIRED", "PODS", "REPLICAS"];
/// The values of fields as `kubectl get -o custom-columns` prints them.
const RAW_VALUES: [&str; 4] = ["true", "false", "<none>", "map["];
/// A longer line is no header. This bounds the work for each row.
const MAX_HEADINGS: usize = 32;

/// The states of a container or pod that serves.
const RUNNING_STATES: [&str; 4] = ["Up", "running", "Running", "RUNNING"];
/// The healthy states of what else `kubectl` and `helm` list: nodes, volumes, namespaces, releases.
const RESOURCE_STATES: [&str; 4] = ["Ready", "Bound", "Active", "deployed"];
/// The states of a container, pod or job that has ended without an error.
const FINISHED_STATES: [&str; 6] = [
    "Exited (0)",
    "exited (0)",
    "Exit 0",
    "Completed",
    "Complete",
    "Succeeded",
];
/// Docker's and Podman's states, besides `Up`. They identify a row whose header is missing, as after
/// `grep`.
const CONTAINER_STATES: [&str; 10] = [
    "running",
    "created",
    "restarting",
    "paused",
    "removing",
    "removal in progress",
    "stopping",
    "stopped",
    "exited",
    "dead",
];

/// Records the rows that are not healthy or have just started, the clean exits of what may be
/// brokers, and how many brokers are listed. Returns whether `lines` have a listing with a header.
pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) -> bool {
    let mut has_listing = false;
    let mut header: Option<Header> = None;
    for line in lines.iter_mut() {
        if let Some(found) = Header::parse(line) {
            header = found.shows_health().then_some(found);
            has_listing |= header.is_some();
            line.is_read = header.is_some();
            continue;
        }

        let in_columns = Row::parse(line, header.as_ref());
        let is_in_table = in_columns.is_some() && header.is_some();
        let Some(row) = in_columns.or_else(|| Row::parse_unaligned(line)) else {
            header = header.filter(|header| header.is_decorated_by(line));
            line.is_read = header.as_ref().is_some_and(|it| it.has(&["State"]));
            continue;
        };
        if let Some(header) = header.as_ref().filter(|_| row.is_unreadable) {
            parsed.transcript.add_unread(header.at);
            continue;
        }

        let is_healthy = row.is_serving() || row.has_finished();
        line.is_healthy_row = is_healthy && is_in_table;
        line.is_read = true;
        if !is_healthy {
            parsed.transcript.unnamed_outage.get_or_insert(line.at);
        } else if row.has_finished() && !row.is_job {
            parsed.transcript.clean_exits.push(line.at);
        }
    }

    // A table is a command or another line, at most one header, and the rows below it.
    let starts_next = |above: &Line, line: &Line| above.is_read && Header::parse(line).is_some();
    for table in lines.chunk_by(|above, line| line.is_read && !starts_next(above, line)) {
        let mut names = Vec::new();
        // A table of jobs has no brokers, and its durations look like ages.
        let rows = table.iter().take_while(|it| !it.text.contains("DURATION"));
        for row in rows.filter(|it| it.is_read || it.text.contains("Active: active")) {
            let cells = cells::split(row.text);
            names.extend(name_without_header(&cells).split(' ').next());
            if cells.iter().any(|cell| is_recent(cell.text)) {
                parsed.transcript.recent_start.get_or_insert(row.at);
            }
        }

        let start = table.iter().find(|it| covers_cluster(it.text));
        if let (Some(start), [_, ..]) = (start, &names[..]) {
            let brokers = job::count_brokers(&names);
            parsed.transcript.listed_brokers.push((start.at, brokers));
        }
    }
    has_listing
}

/// Whether a line belongs to `kubectl get pods` or `compose ps`. `docker ps` covers only one host.
fn covers_cluster(text: &str) -> bool {
    let has = |words: &[&str]| text.split_whitespace().any(|it| words.contains(&it));
    has(&["RESTARTS", "Running", "SERVICE", "Command"])
        || (text.contains("compose ") && has(&["ps"]))
}

/// Whether a cell shows a start within the last minute: `Up 3 seconds`, `45s` or `7 (3s ago)`.
/// kubectl prints `<invalid>` for a start that its own clock has not reached.
fn is_recent(cell: &str) -> bool {
    let last = cell.rsplit(['(', ';']).next().unwrap_or_default();
    let age = last.trim().trim_end_matches(')').trim_end_matches(" ago");
    let seconds = age.strip_suffix('s').and_then(|it| it.parse::<u32>().ok());
    let counts_seconds = cell.contains(" second") && !cell.contains("Exited");
    counts_seconds || seconds.is_some_and(|it| it <= 60) || age == "<invalid>"
}

struct Header<'a> {
    at: Location,
    cells: Vec<Cell<'a>>,
    indent: usize,
}

impl<'a> Header<'a> {
    fn parse(line: &Line<'a>) -> Option<Header<'a>> {
        // This rejects most lines cheaply.
        if !NAME_HEADINGS.iter().any(|name| line.text.contains(name)) {
            return None;
        }

        let header = Header {
            at: line.at,
            cells: cells::split(line.text),
            indent: line.indent(),
        };
        (header.has(&NAME_HEADINGS) && header.cells.len() <= MAX_HEADINGS).then_some(header)
    }

    fn has(&self, headings: &[&str]) -> bool {
        self.cells.iter().any(|cell| headings.contains(&cell.text))
    }

    fn shows_health(&self) -> bool {
        self.has(&STATE_HEADINGS) || self.has(&READY_HEADINGS)
    }

    /// Whether a line is the rule under the header, or the wrapped end of a cell. Compose 1 prints
    /// both.
    fn is_decorated_by(&self, line: &Line) -> bool {
        line.text.trim_start().starts_with("----")
            || (line.indent() > self.indent && kind_shown(line).is_none())
    }
}

/// The health of one container, pod or other resource.
#[derive(Default)]
struct Row<'a> {
    states: Vec<&'a str>,
    /// Whether the row has a READY column that does not say that everything is ready.
    is_unready: bool,
    is_job: bool,
    /// Whether it has a raw value such as `true` for a state, or is a ReplicaSet that wants no pods.
    is_unreadable: bool,
}

impl<'a> Row<'a> {
    fn parse(line: &Line<'a>, header: Option<&Header>) -> Option<Row<'a>> {
        let is_name_character = |c: char| c.is_ascii_alphanumeric() || "-_./".contains(c);
        let (first, _) = line.text.trim().split_once([' ', '\t'])?;
        let is_name = first.starts_with(|c: char| c.is_ascii_alphanumeric())
            && first.chars().all(is_name_character);
        if !is_name && header.is_none() {
            return None;
        }

        let cells = cells::split(line.text);
        let starts_with_name =
            is_name && cells.first()?.text == first && kind_shown(line).is_none();
        let by_content = Row::without_header(&cells);
        match header {
            // A known state also identifies a row whose name the user has masked.
            Some(header) if starts_with_name || by_content.is_some() => {
                Some(Row::under(header, &cells))
            }
            None if starts_with_name => by_content,
            _ => None,
        }
    }

    fn under(header: &Header, cells: &[Cell<'a>]) -> Row<'a> {
        let texts = cells::under_headings(&header.cells, cells);
        let under = |headings: &'static [&str]| {
            let columns = header.cells.iter().zip(&texts);
            columns
                .filter(move |(heading, _)| headings.contains(&heading.text))
                .map(|(_, text)| *text)
        };

        // A workload without pods was scaled down.
        let desired = under(&DESIRED_HEADINGS).find(|count| !count.is_empty());
        let desired = desired.filter(|count| *count != "0");
        let is_ready = |cell| is_full_count(cell) || cell == "True" || Some(cell) == desired;
        let mut health = under(&STATE_HEADINGS).chain(under(&READY_HEADINGS));
        let has_raw_value = health.any(|cell| RAW_VALUES.iter().any(|it| cell.contains(it)));

        let is_job = if let Some(service) = under(&["SERVICE"]).next() {
            job::is_service(service)
        } else {
            let name = under(&["NAME", "NAMES", "Name"]).find(|name| !name.is_empty());
            let name = name.unwrap_or_else(|| name_without_header(cells));
            // Only `kubectl get jobs` has this column.
            header.has(&["COMPLETIONS"]) || is_job_name(name, header.has(&READY_HEADINGS))
        };

        Row {
            states: under(&STATE_HEADINGS).collect(),
            is_unready: !under(&READY_HEADINGS).all(is_ready),
            is_job,
            is_unreadable: has_raw_value || under(&["DESIRED"]).any(|count| count == "0"),
        }
    }

    /// Recognizes a row by a container's state, or by a READY column, which a pod's state follows.
    fn without_header(cells: &[Cell<'a>]) -> Option<Row<'a>> {
        let texts = cells.iter().skip(1).map(|cell| cell.text);
        let mut from_ready = texts
            .clone()
            .skip_while(|text| ready_counts(text).is_none());
        let ready = from_ready.next();
        let pod_state = from_ready
            .next()
            .filter(|state| state.starts_with(char::is_uppercase));

        let states: Vec<_> = texts
            .filter(|text| is_container_state(text))
            .chain(pod_state)
            .collect();
        (ready.is_some() || !states.is_empty()).then(|| Row {
            states,
            is_unready: ready.is_some_and(|ready| !is_full_count(ready)),
            is_job: is_job_name(name_without_header(cells), ready.is_some()),
            ..Row::default()
        })
    }

    /// Reads a line without columns, as from `--format '{{.Names}} {{.Status}}'`.
    /// [`super::termination`] finds the other exit codes.
    fn parse_unaligned(line: &Line<'a>) -> Option<Row<'a>> {
        let text = line.text.trim();
        let name = text.split_whitespace().next()?;
        let up = text.find(" Up ").filter(|it| *it == name.len());
        let start = text.find("Exited (0)").or(text.find("exited (0)")).or(up)?;
        (!line.is_comment()).then(|| Row {
            states: vec![text[start..].trim_start()],
            is_job: job::is_container(name.trim_end_matches(':')),
            ..Row::default()
        })
    }

    /// Docker puts the result of a health check, or `Paused`, in parentheses after the state.
    fn is_serving(&self) -> bool {
        let is_unqualified = |end: &str| !end.contains('(') || end.contains("(healthy)");
        let is_healthy = |cell: &&str| {
            after_state(cell, &RUNNING_STATES).is_some_and(is_unqualified)
                || after_state(cell, &RESOURCE_STATES).is_some()
                || is_running_project(cell)
        };
        !self.is_unready && self.states.iter().all(is_healthy)
    }

    fn has_finished(&self) -> bool {
        self.states
            .iter()
            .any(|cell| after_state(cell, &FINISHED_STATES).is_some())
    }
}

/// The rest of a cell that starts with one of `states`.
fn after_state<'a>(cell: &'a str, states: &[&str]) -> Option<&'a str> {
    let mut ends = states.iter().filter_map(|state| cell.strip_prefix(state));
    ends.find(|end| end.is_empty() || end.starts_with(' '))
}

/// Whether `docker compose ls` counts only running containers, as in `running(3)`.
fn is_running_project(cell: &str) -> bool {
    let count = cell.strip_prefix("running(");
    let count = count.and_then(|rest| rest.strip_suffix(')'));
    count.is_some_and(|count| count.parse::<NonZeroU32>().is_ok())
}

fn is_container_state(cell: &str) -> bool {
    let state = cell.split(" (").next().unwrap_or_default();
    let is_state = |known: &&str| state.eq_ignore_ascii_case(known);
    // Capitals mark a header, which has a `CREATED` column.
    state.starts_with("Up ")
        || state == "Exit 0"
        || (state.ends_with(char::is_lowercase) && CONTAINER_STATES.iter().any(is_state))
}

/// A pod's name precedes its READY column, and may follow a namespace. `docker ps` starts with an id
/// and ends with the name.
fn name_without_header<'a>(cells: &[Cell<'a>]) -> &'a str {
    let is_id =
        |cell: &Cell| cell.text.len() >= 12 && cell.text.chars().all(|c| c.is_ascii_hexdigit());
    let before_ready = cells
        .windows(2)
        .find(|pair| ready_counts(pair[1].text).is_some());
    match before_ready.unwrap_or(cells) {
        [first, .., last] if is_id(first) => last.text,
        [first, ..] => first.text,
        [] => "",
    }
}

fn is_job_name(name: &str, is_pod: bool) -> bool {
    if is_pod {
        job::is_pod(name)
    } else {
        job::is_container(name)
    }
}

/// `0/0` is a workload that was scaled down.
fn is_full_count(cell: &str) -> bool {
    ready_counts(cell).is_some_and(|(ready, all)| all > 0 && ready >= all)
}

/// Parses the READY column of a pod, such as `1/2`.
pub fn ready_counts(column: &str) -> Option<(u8, u8)> {
    let (ready, all) = column.split_once('/')?;
    ready.parse().ok().zip(all.parse().ok())
}
