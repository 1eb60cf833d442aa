//! Reads the warnings and states which show that a server cannot be reached, wherever they are in a
//! line. [`super::listing`] reads the rows of a table.

use super::fields::topic_name;
use super::line::Line;
use super::listing::ready_counts;
use super::termination;
use crate::nodes::NodeTrouble;
use crate::parsed_input::ParsedInput;

/// Phrases that show a server to be down, without its node id.
const OUTAGE_PHRASES: [&str; 14] = [
    "could not be established",
    "Couldn't resolve server",
    "DNS resolution failed",
    "Error connecting to node",
    "|FAIL|",
    "Connection refused",
    "Connection timed out",
    "No route to host",
    "CrashLoopBackOff",
    "Restarting (",
    "(Paused)",
    "(unhealthy)",
    "(health: starting)",
    "(starting)",
];
/// The states, as systemd prints them, of a unit that does not serve.
const IDLE_UNIT_STATES: [&str; 5] = ["failed", "inactive", "dead", "activating", "deactivating"];
const UNIT_LOAD_STATES: [&str; 5] = ["loaded", "not-found", "masked", "bad-setting", "error"];
/// The keys whose value can be a topic's name, rather than the state of a host.
const TOPIC_NAME_KEYS: [&str; 3] = ["name", "topic", "topicName"];
/// More words before a colon are a sentence, rather than a name such as `broker 3`.
const MAX_NAME_WORDS: usize = 3;
/// A terminal can wrap a warning over this many lines.
const MAX_WRAPPED_LINES: usize = 4;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    // The names that a Kafka tool prints for `--list` are no states: a topic may be called `failed`.
    let mut is_in_list = false;
    for line in lines.iter_mut().filter(|line| !line.is_comment()) {
        let text = line.text.trim();
        let is_name = topic_name(text).is_some();
        let mut words = text.split_whitespace();
        if words.any(|it| ["--list", "-list"].contains(&it)) {
            is_in_list = !text.contains("systemctl");
        } else if !is_name && !text.starts_with(['-', '[']) {
            // Further options and the tool's log lines may precede the names.
            is_in_list = false;
        }

        if is_in_list && is_name {
            line.is_read = true;
        } else if shows_idle_unit(line) || (!line.is_healthy_row && termination::is_reported(text))
        {
            line.is_read = true;
            parsed.transcript.unnamed_outage.get_or_insert(line.at);
        }
    }

    let mut index = 0;
    while let Some(&line) = lines.get(index) {
        let first = index;
        index += 1;
        if line.is_comment() || line.text.contains("Isr:") {
            continue;
        }

        let mut text = line.text.to_owned();
        if text.contains("WARN ") || text.contains("|FAIL|") {
            // Rejoin a wrapped warning. Java's next message starts with `[`, librdkafka's with `%`.
            let below = lines[index..].iter().take(MAX_WRAPPED_LINES - 1);
            for next in below.take_while(|next| !next.text.starts_with(['[', '%'])) {
                text += next.text;
                index += 1;
            }
        }

        match unreachable_node(&text) {
            Some(node @ 0..) => {
                // Clients address a group's coordinator as `i32::MAX` minus its id.
                let node = node.min(i32::MAX - node).unsigned_abs();
                parsed.nodes.add(node, NodeTrouble::Unreachable);
            }
            None if !shows_outage(&text) => continue,
            // A bootstrap address or a general phrase does not identify the node.
            _ => {
                parsed.transcript.unnamed_outage.get_or_insert(line.at);
            }
        }
        lines[first].is_read = true;
    }
}

fn shows_outage(text: &str) -> bool {
    let words = text.split_whitespace();
    let mut pairs = words.clone().zip(words.skip(1));
    OUTAGE_PHRASES.iter().any(|phrase| text.contains(phrase))
        || pairs.any(|(ready, status)| is_pod_in_trouble(ready, status))
        || is_unit_in_trouble(text)
        || says_not_running(text)
}

/// Whether a line is a message such as Compose's `service "kafka-3" is not running`. A script that
/// prints one goes on after it, if only with a quotation mark.
fn says_not_running(text: &str) -> bool {
    text.split_once(" is not running").is_some_and(|(_, end)| {
        end.trim_matches([' ', '.']).is_empty() || end.starts_with(" container #")
    })
}

/// Whether a line of `systemctl status` shows any state but the healthy one.
fn is_unit_in_trouble(text: &str) -> bool {
    // A config may have a key of that name too.
    let harmless = ["active (running)", "true", "false"];
    text.split_once("Active: ").is_some_and(|(_, state)| {
        state.starts_with(char::is_lowercase) && !harmless.iter().any(|it| state.starts_with(it))
    })
}

/// Whether a line is the answer of `systemctl is-active`, perhaps after `host:`, or a row of
/// `systemctl --failed` or `list-units`, for a unit that does not serve.
fn shows_idle_unit(line: &Line) -> bool {
    let is_idle = |state: &str| IDLE_UNIT_STATES.contains(&state);
    let text = line.text.trim_start_matches(['●', '×', '*', ' ', '\t']);
    let (name, state) = text.rsplit_once(':').unwrap_or(("", text));
    let key = name.trim_start_matches(['-', ' ']);
    let names_topic = TOPIC_NAME_KEYS
        .iter()
        .any(|it| key.eq_ignore_ascii_case(it));
    let is_answer =
        is_idle(state.trim()) && !names_topic && name.split_whitespace().count() <= MAX_NAME_WORDS;

    let mut words = text.split_whitespace().skip_while(|it| !it.contains('.'));
    let is_row =
        words.any(|word| UNIT_LOAD_STATES.contains(&word)) && words.next().is_some_and(is_idle);
    is_answer || is_row
}

/// Whether two words are the READY and STATUS columns of a pod that is not ready or is being
/// deleted.
fn is_pod_in_trouble(ready: &str, status: &str) -> bool {
    match ready_counts(ready) {
        Some((ready, all)) if status.starts_with(char::is_uppercase) => {
            status == "Terminating" || (ready < all && status != "Completed")
        }
        _ => false,
    }
}

/// The id in Java's `Connection to node 3` or librdkafka's `[thrd:host:9092/3]`. A bootstrap
/// address has a negative id.
fn unreachable_node(text: &str) -> Option<i32> {
    if text.contains("|FAIL|") {
        let (thread, _) = text.split_once("]:")?;
        return thread.rsplit_once('/')?.1.parse().ok();
    }

    if !text.contains("WARN ") && !text.contains("Connection to node") {
        return None;
    }
    let compact: String = text.split_whitespace().collect();
    let (_, rest) = compact.split_once("Connectiontonode")?;
    let mut numbers = rest.split(|c: char| !c.is_ascii_digit() && c != '-');
    numbers.next()?.parse().ok()
}
