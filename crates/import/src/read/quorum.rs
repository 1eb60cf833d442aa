//! Reads the KRaft voters from `kafka-metadata-quorum.sh describe`, or infers them from the configs
//! of a dynamic quorum.

use std::collections::{BTreeMap, BTreeSet};

use super::context::Context;
use super::fields::id;
use super::line::{Line, mark_used};
use super::release;
use crate::entry::Scope;
use crate::keys::{CONTROLLER_BOOTSTRAP_SERVERS, MAX_LISTED_REPLICAS, VOTERS};
use crate::location::Location;
use crate::nodes::NodeTrouble;
use crate::parsed_input::{Format, ParsedInput};
use crate::partition::ids;
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::MIN_VOTERS;

/// The default of `controller.quorum.fetch.timeout.ms`.
const QUORUM_FETCH_TIMEOUT_MS: i64 = 2_000;
/// The labels of `describe --status`, besides those of the lists of nodes.
const STATUS_LABELS: &str = "ClusterId LeaderId LeaderEpoch HighWatermark MaxFollowerLag";
const MIN_COLUMNS: usize = 6;
const MAX_COLUMNS: usize = 20;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    read_status(lines, parsed);

    let mut rest = &mut *lines;
    while let Some(start) = rest.iter().position(is_table_header) {
        let rows = rest[start + 1..]
            .iter()
            .take_while(|line| node_id(line).is_some())
            .count();
        let (table, after) = rest[start..].split_at_mut(1 + rows);
        read_replication(&table[0], &table[1..], parsed);
        mark_used(table);
        rest = after;
    }

    if let Some(row) = lines.iter().find(|line| is_table_row(line)) {
        parsed.warn(row.at, Problem::MissingHeader);
    }
}

/// Whether a KRaft follower was last caught up longer ago than the default fetch timeout. Without
/// that `delay` (in ms), only a `lag` of 0 records counts as caught up.
fn is_follower_behind(lag: Option<&str>, delay: Option<i64>) -> bool {
    delay.map_or(lag != Some("0"), |delay| delay > QUORUM_FETCH_TIMEOUT_MS)
}

/// Reads the lag and the nodes of `describe --status`, and warns if it ends before the voters.
fn read_status(lines: &mut [Line], parsed: &mut ParsedInput) {
    // The `LeaderId:` line of an output whose voters have not been read yet.
    let mut without_voters = None;
    // The voters are kept until the observers follow, as together they list every running node.
    let mut voters = None;
    let mut leader = None;
    for index in 0..lines.len() {
        let next = lines.get(index + 1).map_or("", |line| line.text.trim());
        let line = &mut lines[index];
        let text = line.text.trim();
        line.is_read |= STATUS_LABELS.split(' ').any(|it| text.starts_with(it));
        if let Some(node) = text.strip_prefix("LeaderId:").map(str::trim) {
            if node == "-1" {
                parsed.warn(line.at, Problem::NoQuorumLeader);
            }
            leader = id(node);
            without_voters = Some(line.at);
        } else if let Some(lag) = text.strip_prefix("MaxFollowerLag:") {
            let delay = next.strip_prefix("MaxFollowerLagTimeMs:");
            let delay = delay.and_then(|ms| ms.trim().parse().ok());
            // The output does not say which follower lags. Only the leader can be ruled out.
            if is_follower_behind(Some(lag.trim()), delay.filter(|delay| *delay != -1)) {
                parsed.quorum.leaders_with_lag.insert(leader);
            }
        }

        let Some((label @ ("CurrentVoters" | "CurrentObservers"), list)) = text.split_once(':')
        else {
            continue;
        };
        line.text = "";
        let is_voters = label == "CurrentVoters";
        if is_voters {
            without_voters = None;
        }

        let Some(nodes) = parse_node_list(list) else {
            parsed.warn(line.at, Problem::Truncated);
            continue;
        };
        if is_voters {
            add_voters(line.at, &ids(&nodes), parsed);
            voters = Some(nodes);
        } else if let Some(voters) = voters.take() {
            parsed
                .nodes
                .add_node_list(line.at, voters.into_iter().chain(nodes).collect());
        }
    }

    if let Some(at) = without_voters {
        parsed.warn(at, Problem::Truncated);
    }
}

/// Older releases print `[1,2,3]`, newer ones `[{"id": 1, …}, …]`. `None` if the list is cut off or
/// invalid.
fn parse_node_list(list: &str) -> Option<Vec<u32>> {
    let is_closed = list.matches('[').count() == list.matches(']').count();
    if !is_closed {
        return None;
    }
    let (inner, _) = list.trim().strip_prefix('[')?.rsplit_once(']')?;

    if inner.contains('{') {
        let objects = inner.split("\"id\":").skip(1);
        objects
            .map(|rest| id(rest.split([',', '}']).next()?.trim()))
            .collect()
    } else {
        let items = inner.split(',').map(str::trim);
        items.filter(|item| !item.is_empty()).map(id).collect()
    }
}

fn is_table_header(line: &Line) -> bool {
    line.text.trim_start().starts_with("NodeId") && line.text.contains("LogEndOffset")
}

fn node_id(line: &Line) -> Option<u32> {
    line.text.split_whitespace().next().and_then(id)
}

fn status<'a>(row: &Line<'a>) -> Option<&'a str> {
    row.text.split_whitespace().next_back()
}

fn is_table_row(line: &Line) -> bool {
    matches!(status(line), Some("Leader" | "Follower" | "Observer"))
        && node_id(line).is_some()
        && line.text.split_whitespace().count() >= MIN_COLUMNS
}

/// Reads the voters, and the nodes that lag, from the table of
/// `kafka-metadata-quorum.sh describe --replication`.
fn read_replication(header: &Line, rows: &[Line], parsed: &mut ParsedInput) {
    let mut titles = header.text.split_whitespace().take(MAX_COLUMNS);
    let lag_column = titles.position(|title| title == "Lag");
    let leader = rows.iter().find(|row| status(row) == Some("Leader"));
    // The leader is always caught up, so its timestamp is the time of the output.
    let now = leader.and_then(|row| timestamps(row).last_caught_up);
    let age = |time: Option<i64>| Some(now?.saturating_sub(time?));

    let mut last_fetches = BTreeMap::new();
    for row in rows {
        let last = last_fetches.entry(node_id(row)).or_insert(None);
        *last = timestamps(row).last_fetch.max(*last);
    }

    let mut voters = Vec::new();
    for row in rows {
        let (Some(id), Some(role @ ("Leader" | "Follower" | "Observer"))) =
            (node_id(row), status(row))
        else {
            parsed.warn(row.at, Problem::Truncated);
            continue;
        };

        let times = timestamps(row);
        if role != "Observer" {
            voters.push(id);
        } else if times.last_fetch < last_fetches[&Some(id)] {
            // After a disk is replaced, Kafka lists the observer's old directory for five more
            // minutes.
            continue;
        }

        let lag = lag_column.and_then(|column| row.text.split_whitespace().nth(column));
        let delay = age(times.last_caught_up);
        let trouble = match age(times.last_fetch) {
            Some(ms) if ms > QUORUM_FETCH_TIMEOUT_MS => {
                NodeTrouble::Silent(ms.unsigned_abs() / 1_000)
            }
            _ if role != "Leader" && is_follower_behind(lag, delay) => NodeTrouble::Lagging,
            _ => {
                // A voter's row is not replaced by that of the same node as an observer, which has
                // no vote.
                let is_also_voter = role == "Observer" && voters.contains(&id);
                parsed.transcript.shows_recovery |= parsed.nodes.has_lagged(id) && !is_also_voter;
                continue;
            }
        };
        parsed.nodes.add(id, trouble);
        parsed.quorum.names_lagging_voter |= role == "Follower";
    }

    if leader.is_some() {
        voters.sort_unstable();
        add_voters(header.at, &ids(&voters), parsed);
        parsed
            .nodes
            .add_node_list(header.at, rows.iter().filter_map(node_id).collect());
    } else {
        parsed.warn(header.at, Problem::Truncated);
    }
}

/// When a node last fetched and when it was last caught up, in milliseconds since 1970. For
/// `--human-readable` output, `5 ms ago` gives -5.
struct Timestamps {
    last_fetch: Option<i64>,
    last_caught_up: Option<i64>,
}

/// Reads the two columns before a row's status, from right to left.
fn timestamps(row: &Line) -> Timestamps {
    let mut cells = row.text.split_whitespace().rev().skip(1);
    let mut previous = || match cells.next()? {
        "ago" => cells.nth(1)?.parse::<i64>().ok()?.checked_neg(),
        time => time.parse().ok().filter(|time| *time >= 0),
    };

    let last_caught_up = previous();
    let last_fetch = previous();
    Timestamps {
        last_fetch,
        last_caught_up,
    }
}

fn add_voters(at: Location, voters: &str, parsed: &mut ParsedInput) {
    parsed.quorum.is_described = true;
    release::record_kraft_mode(at, parsed);
    parsed.add_setting(
        Format::Properties,
        at,
        Scope::ClusterDefault.into(),
        VOTERS,
        voters,
    );
}

/// Reads `controller.quorum.bootstrap.servers`, whose length hints at the number of voters. Returns
/// false for any other key.
pub fn read_bootstrap_controllers(
    key: &str,
    value: &str,
    at: Location,
    parsed: &mut ParsedInput,
) -> bool {
    if !key.ends_with(CONTROLLER_BOOTSTRAP_SERVERS) {
        return false;
    }

    let addresses = value.split(',').map(str::trim).take(MAX_LISTED_REPLICAS);
    let addresses: BTreeSet<_> = addresses.filter(|it| !["", "null"].contains(it)).collect();
    let count = match addresses.len() {
        0 => return true,
        // Use 0 for an unknown count, because a variable such as `${CONTROLLERS}` may hold any
        // number of addresses.
        1 if value.starts_with(['$', '{']) && value.ends_with('}') => 0,
        count => count,
    };

    release::record_kraft_mode(at, parsed);
    if parsed
        .quorum
        .bootstrap
        .is_none_or(|(_, longest)| count > longest)
    {
        parsed.quorum.bootstrap = Some((at, count));
    }
    true
}

/// Assumes that the controllers of a dynamic quorum are its voters, if the input seems to include
/// all of them: it has at least [`MIN_VOTERS`] nodes, and a controller for each bootstrap address.
/// Otherwise records whether the quorum may have fewer voters than that.
pub fn infer_dynamic_voters(parsed: &mut ParsedInput) {
    let Some((at, addresses)) = parsed.quorum.bootstrap else {
        return;
    };

    let roles = std::mem::take(&mut parsed.quorum.roles).resolve();
    let controllers: Vec<_> = roles
        .iter()
        .filter_map(|(id, roles)| roles.as_ref()?.contains("controller").then_some(*id))
        .collect();
    // An input with fewer than `MIN_VOTERS` nodes may be just one host's part of the cluster.
    let seems_whole = roles.len() >= MIN_VOTERS && !controllers.is_empty();

    if let Some(at) = controller_without_voters(parsed) {
        parsed.add_uncertain_config(at, UncertainConfig::NoInitialControllers);
        // The warning does not count against a running cluster, whose voters are then unknown
        // instead.
        parsed.quorum.may_be_small = !parsed.partitions.is_empty();
        if controllers.len() >= MIN_VOTERS {
            return;
        }
    }

    if seems_whole && controllers.len() >= addresses {
        parsed.add_implied_setting(at, Scope::Inferred, VOTERS, &ids(&controllers));
    } else {
        parsed.quorum.may_be_small |=
            (1..MIN_VOTERS).contains(&addresses) || (seems_whole && controllers.len() < MIN_VOTERS);
    }
}

/// Reads the variables that decide the voters in Bitnami's image. `key` is normalized by
/// `keys::dotted`.
pub fn read_bitnami_variable(
    key: &str,
    value: &str,
    at: Location,
    context: &Context,
    parsed: &mut ParsedInput,
) {
    let node = parsed
        .quorum
        .bitnami_nodes
        .entry(context.layer.section)
        .or_default();
    if key.ends_with(CONTROLLER_BOOTSTRAP_SERVERS) {
        node.bootstrap = Some(at);
    } else if key.ends_with("process.roles") {
        node.is_controller = value.contains("controller");
    } else if key.ends_with(VOTERS) {
        node.has_voters |= !value.is_empty();
    } else if key == "kafka.initial.controllers" && !value.is_empty() {
        node.has_voters = true;
        parsed.add_setting(context.format, at, context.layer.clone(), VOTERS, value);
    }
}

/// A controller that Bitnami's image formats as a quorum of its own, or without voters. A running
/// quorum settles the doubt.
fn controller_without_voters(parsed: &ParsedInput) -> Option<Location> {
    if parsed.quorum.is_described {
        return None;
    }

    parsed
        .quorum
        .bitnami_nodes
        .values()
        .filter(|node| node.is_controller && !node.has_voters)
        .find_map(|node| node.bootstrap)
}
