//! Reads the states in a listing of containers or pods, such as `docker compose ps` prints.
//!
//! Tools keep adding states, so a row must show one that is known to be healthy.

use super::line::Line;
use super::session::kind_shown;
use crate::parsed_input::ParsedInput;
use crate::transcript::OutputKind;

const NAME_HEADINGS: [&str; 5] = ["NAME", "NAMES", "Name", "CONTAINER ID", "SERVICE"];
const STATE_HEADINGS: [&str; 3] = ["STATUS", "STATE", "State"];

/// The states of a container or pod that serves.
const RUNNING_STATES: [&str; 3] = ["Up", "running", "Running"];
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
/// Parts of the names of containers that are meant to end, such as `kafka-init`.
const JOB_NAME_PARTS: [&str; 9] = [
    "init",
    "setup",
    "set-up",
    "create",
    "topic",
    "job",
    "provision",
    "migrat",
    "seed",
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

/// Records the first row that is not healthy. Returns whether `lines` have a listing with a header.
pub fn read(lines: &[Line], parsed: &mut ParsedInput) -> bool {
    let shows_partitions = |line: &Line| kind_shown(line) == Some(OutputKind::Partitions);
    let last_description = lines.iter().rposition(shows_partitions);

    let mut has_listing = false;
    let mut header: Option<&Line> = None;
    for (index, line) in lines.iter().enumerate() {
        if has_heading(line.text, &NAME_HEADINGS) {
            // `kubectl get all` goes on with tables that have no states.
            header = has_heading(line.text, &STATE_HEADINGS).then_some(line);
            has_listing |= header.is_some();
            continue;
        }
        let Some(row) = Row::parse(line) else {
            header = header.filter(|header| is_decoration(line, header));
            continue;
        };

        // A broker that shuts down cleanly leaves its ISRs first, so a later description shows it.
        let may_have_finished = row.is_job() || last_description > Some(index);
        let is_healthy = row.is_serving() || (row.has_finished() && may_have_finished);
        if !is_healthy && (header.is_some() || row.has_state_column()) {
            parsed.transcript.unnamed_outage.get_or_insert(line.at);
        }
    }
    has_listing
}

fn columns(text: &str) -> impl Iterator<Item = &str> + Clone {
    let parts = text.split('\t').flat_map(|part| part.split("  "));
    parts.map(str::trim).filter(|column| !column.is_empty())
}

fn has_heading(text: &str, headings: &[&str]) -> bool {
    // The first test rejects most lines cheaply.
    headings.iter().any(|heading| text.contains(heading))
        && columns(text).any(|column| headings.contains(&column))
}

/// Whether a line is the rule under a header, or the wrapped end of a cell. Compose 1 prints both.
fn is_decoration(line: &Line, header: &Line) -> bool {
    line.text.trim_start().starts_with("----")
        || (line.indent() > header.indent() && kind_shown(line).is_none())
}

/// A line with a name or an id in its first column.
struct Row<'a> {
    name: &'a str,
    /// The other columns.
    rest: &'a str,
}

impl<'a> Row<'a> {
    fn parse(line: &Line<'a>) -> Option<Row<'a>> {
        let (name, rest) = line.text.trim().split_once([' ', '\t'])?;
        let is_name = name.starts_with(|c: char| c.is_ascii_alphanumeric())
            && name
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c));
        let is_row = is_name && columns(line.text).next() == Some(name);
        (is_row && kind_shown(line).is_none()).then_some(Row { name, rest })
    }

    /// The rest of the first column that starts with one of `states`.
    fn after_state(&self, states: &[&str]) -> Option<&'a str> {
        columns(self.rest).find_map(|column| {
            let mut ends = states.iter().filter_map(|state| column.strip_prefix(state));
            ends.find(|end| end.is_empty() || end.starts_with(' '))
        })
    }

    /// Docker puts the result of a health check, or `Paused`, in parentheses after the state.
    fn is_serving(&self) -> bool {
        let is_unqualified = |end: &str| !end.contains('(') || end.contains("(healthy)");
        self.after_state(&RUNNING_STATES)
            .is_some_and(is_unqualified)
            || self.after_state(&RESOURCE_STATES).is_some()
    }

    fn has_finished(&self) -> bool {
        self.after_state(&FINISHED_STATES).is_some()
    }

    /// `docker ps` has the name in its last column.
    fn is_job(&self) -> bool {
        let name = columns(self.rest).last().unwrap_or_default();
        let is_named = |part: &&str| self.name.contains(part) || name.contains(part);
        JOB_NAME_PARTS.iter().any(is_named)
    }

    /// Whether a column is a container's state, or is the READY column before a pod's state.
    fn has_state_column(&self) -> bool {
        let is_container_state = |column: &str| {
            let state = column.split(" (").next().unwrap_or_default();
            let is_state = |known: &&str| state.eq_ignore_ascii_case(known);
            // Capitals mark a header, which has a `CREATED` column.
            state.starts_with("Up ")
                || (state.ends_with(char::is_lowercase) && CONTAINER_STATES.iter().any(is_state))
        };
        let is_pod_state = |(ready, state): (&str, &str)| {
            ready_counts(ready).is_some() && state.starts_with(char::is_uppercase)
        };

        let cells = columns(self.rest);
        cells.clone().any(is_container_state) || cells.clone().zip(cells.skip(1)).any(is_pod_state)
    }
}

/// Parses the READY column of a pod, such as `1/2`.
pub fn ready_counts(column: &str) -> Option<(u8, u8)> {
    let (ready, all) = column.split_once('/')?;
    ready.parse().ok().zip(all.parse().ok())
}
