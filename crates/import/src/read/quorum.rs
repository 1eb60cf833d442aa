//! Reads the KRaft voters from `kafka-metadata-quorum.sh describe`, or infers them from the configs of a dynamic
//! quorum.

use std::collections::BTreeSet;

use super::fields::id;
use super::line::{Line, mark_used};
use super::release;
use crate::entry::Scope;
use crate::keys::{CONTROLLER_BOOTSTRAP_SERVERS, MAX_LISTED_REPLICAS, VOTERS};
use crate::location::Location;
use crate::partition::ids;
use crate::problem::Problem;
use crate::quorum::MIN_VOTERS;
use crate::reading::{Format, Reading};

/// The default of `controller.quorum.fetch.timeout.ms`.
const QUORUM_FETCH_TIMEOUT_MS: i64 = 2_000;
const MAX_COLUMNS: usize = 20;

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    read_status_lag(lines, reading);
    read_status(lines, reading);
    let mut rest = lines;
    while let Some(start) = rest.iter().position(is_table_header) {
        let rows = rest[start + 1..]
            .iter()
            .take_while(|line| node_id(line).is_some())
            .count();
        let (table, after) = rest[start..].split_at_mut(1 + rows);
        read_replication(&table[0], &table[1..], reading);
        mark_used(table);
        rest = after;
    }
}

/// Whether a KRaft follower was last caught up longer ago than the default fetch timeout. Without that `delay` (in ms),
/// only a `lag` of 0 records counts as caught up.
fn is_follower_behind(lag: Option<&str>, delay: Option<i64>) -> bool {
    delay.map_or(lag != Some("0"), |delay| delay > QUORUM_FETCH_TIMEOUT_MS)
}

/// Reads `MaxFollowerLag` from `kafka-metadata-quorum.sh describe --status`. The output does not say which follower lags,
/// so this records the leader, the one voter that can be ruled out.
fn read_status_lag(lines: &[Line], reading: &mut Reading) {
    let value = |index: usize, label: &str| {
        let text = lines.get(index)?.text.trim_start();
        Some(text.strip_prefix(label)?.trim())
    };
    let mut leader = None;
    for index in 0..lines.len() {
        if let Some(node) = value(index, "LeaderId:") {
            leader = id(node);
        } else if let Some(lag) = value(index, "MaxFollowerLag:") {
            let delay = value(index + 1, "MaxFollowerLagTimeMs:").and_then(|ms| ms.parse().ok());
            if is_follower_behind(Some(lag), delay.filter(|delay| *delay != -1)) {
                reading.quorum.leaders_with_lag.insert(leader);
            }
        }
    }
}

fn read_status(lines: &mut [Line], reading: &mut Reading) {
    let mut without_voters = None;
    for line in lines {
        if let Some(leader) = line.text.trim().strip_prefix("LeaderId:") {
            if leader.trim() == "-1" {
                reading.warn(line.at, Problem::NoQuorumLeader);
            }
            without_voters = Some(line.at);
        }
        let Some(list) = line.text.trim().strip_prefix("CurrentVoters:") else {
            continue;
        };
        without_voters = None;
        // Older releases print `[1,2,3]`, newer ones `[{"id": 1, …}, …]`.
        let objects = list.split("\"id\":").skip(1).take(MAX_LISTED_REPLICAS);
        let ids =
            Vec::from_iter(objects.filter_map(|rest| rest.split([',', '}']).next())).join(",");
        if list.ends_with(']') {
            add_voters(line.at, if ids.is_empty() { list } else { &ids }, reading);
        } else {
            reading.warn(line.at, Problem::Truncated);
        }
        line.text = "";
    }
    if let Some(at) = without_voters {
        reading.warn(at, Problem::Truncated);
    }
}

fn is_table_header(line: &Line) -> bool {
    line.text.trim_start().starts_with("NodeId") && line.text.contains("LogEndOffset")
}

fn node_id(line: &Line) -> Option<u32> {
    line.text.split_whitespace().next().and_then(id)
}

/// Reads the voters, and which of them lag, from the table of `kafka-metadata-quorum.sh describe --replication`.
fn read_replication(header: &Line, rows: &[Line], reading: &mut Reading) {
    let mut titles = header.text.split_whitespace().take(MAX_COLUMNS);
    let lag_column = titles.position(|title| title == "Lag");
    let mut voters = Vec::new();
    let is_leader = |row: &&Line| row.text.split_whitespace().next_back() == Some("Leader");
    let leader = rows.iter().find(is_leader);
    let now = leader.and_then(last_caught_up_ms);
    for row in rows {
        match (node_id(row), row.text.split_whitespace().next_back()) {
            (Some(id), Some("Leader")) => voters.push(id),
            (Some(id), Some("Follower")) => {
                let lag = lag_column.and_then(|column| row.text.split_whitespace().nth(column));
                let times = now.zip(last_caught_up_ms(row));
                if is_follower_behind(lag, times.map(|(now, then)| now.saturating_sub(then))) {
                    reading.quorum.lagging.insert(id);
                }
                voters.push(id);
            }
            (_, Some("Observer")) => {}
            _ => reading.warn(row.at, Problem::Truncated),
        }
    }
    if leader.is_some() {
        voters.sort_unstable();
        add_voters(header.at, &ids(&voters), reading);
    } else {
        reading.warn(header.at, Problem::Truncated);
    }
}

/// When a node was last caught up, in milliseconds since 1970. For `--human-readable` output, `5 ms ago` gives -5.
fn last_caught_up_ms(row: &Line) -> Option<i64> {
    let mut cells = row.text.split_whitespace().rev().skip(1);
    match cells.next()? {
        "ago" => cells.nth(1)?.parse::<i64>().ok()?.checked_neg(),
        time => time.parse().ok().filter(|time| *time >= 0),
    }
}

fn add_voters(at: Location, voters: &str, reading: &mut Reading) {
    reading.quorum.is_described = true;
    release::record_kraft_mode(at, reading);
    reading.add_setting(
        Format::Properties,
        at,
        Scope::ClusterDefault.into(),
        VOTERS,
        voters,
    );
}

/// Reads `controller.quorum.bootstrap.servers`, whose length hints at the number of voters. Returns false for any other key.
pub fn read_bootstrap_controllers(
    key: &str,
    value: &str,
    at: Location,
    reading: &mut Reading,
) -> bool {
    if !key.ends_with(CONTROLLER_BOOTSTRAP_SERVERS) {
        return false;
    }
    let addresses = value.split(',').map(str::trim).take(MAX_LISTED_REPLICAS);
    let addresses = BTreeSet::from_iter(addresses.filter(|it| !["", "null"].contains(it)));
    let count = match addresses.len() {
        0 => return true,
        // Use 0 for an unknown count, because a variable such as `${CONTROLLERS}` may hold any number of addresses.
        1 if value.starts_with(['$', '{']) && value.ends_with('}') => 0,
        count => count,
    };
    release::record_kraft_mode(at, reading);
    let longest = reading.quorum.bootstrap.get_or_insert((at, count));
    if count > longest.1 {
        *longest = (at, count);
    }
    true
}

/// Assumes that the controllers of a dynamic quorum are its voters, if the input seems to include all of them. Otherwise
/// records whether the quorum may have fewer than [`MIN_VOTERS`] voters.
pub fn infer_dynamic_voters(reading: &mut Reading) {
    let Some((at, addresses)) = reading.quorum.bootstrap else {
        return;
    };
    let roles = std::mem::take(&mut reading.quorum.roles).resolve();
    let controllers = roles
        .iter()
        .filter_map(|(id, roles)| roles.as_ref()?.contains("controller").then_some(*id));
    let controllers = Vec::from_iter(controllers);
    // An input with fewer than `MIN_VOTERS` nodes may be just one host's part of the cluster.
    let seems_whole = roles.len() >= MIN_VOTERS && !controllers.is_empty();
    if seems_whole && controllers.len() >= addresses {
        reading.add_implied_setting(at, Scope::Inferred, VOTERS, &ids(&controllers));
    } else {
        reading.quorum.may_be_small =
            (1..MIN_VOTERS).contains(&addresses) || (seems_whole && controllers.len() < MIN_VOTERS);
    }
}
