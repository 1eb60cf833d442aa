//! Separates the comparable parts of a log line from those specific to the recorded cluster.

use highwater_core::scenario::trace::Trace;

/// The length of a topic or directory id.
const UUID_LENGTH: usize = 22;

/// Returns why the model never writes this recorded line, or `None` if it should write it.
pub fn unknown(line: &str) -> Option<&'static str> {
    if line.contains("Ignoring no-op registration change for BrokerRegistration(") {
        return Some(NO_OP_REGISTRATION);
    }
    if line.contains("Received UNKNOWN_TOPIC_ID from the leader") {
        return Some("Kafka's log lines from a race during topic creation");
    }
    let fenced = line.contains(" has an older epoch (") || line.contains(" marked as failed");
    fenced.then_some(
        "Kafka's log lines from a race in which the old leader learned the new epoch first and rejected one fetch",
    )
}

const NO_OP_REGISTRATION: &str = "Kafka's log lines about a broker's full registration, or the session expiry of a cleanly stopped broker";

/// The reason to skip a session line, if the next line shows that it had no effect.
pub fn repeats_for_stopped(line: &str, next: Option<&String>) -> Option<&'static str> {
    let broker = number_after(line, "Fencing broker ")?;
    let no_op = format!("Ignoring no-op registration change for BrokerRegistration(id={broker},");
    next.filter(|next| next.contains(&no_op))
        .map(|_| NO_OP_REGISTRATION)
}

/// Whether the recorder's "filtered to replication" filter drops such lines.
pub fn is_filtered(line: &str) -> bool {
    line.contains("] ERROR [ReplicaManager broker=")
}

/// Whether the trace's controller records contain the change that the line reports: its partition
/// epoch with this ISR, or with this leader and leader epoch.
pub fn shown_by_trace(line: &str, trace: &Trace) -> bool {
    let history = || trace.partition_history.iter();
    if let Some(epoch) = number_after(line, " version updated to ") {
        let isr = updated_isr(line);
        return history().any(|record| {
            u64::from(record.partition_epoch.0) == epoch && Some(record.isr.to_string()) == isr
        });
    }

    let leader = if line.contains("] Leader ") {
        number_after(line, "[Broker id=")
    } else if line.contains("] Follower ") {
        number_after(line, "Current leader is ")
    } else {
        return false;
    };
    let leader_epoch = number_after(line, "starts at leader epoch ");
    let partition_epoch = number_after(line, "with partition epoch ");
    history().any(|record| {
        Some(u64::from(record.leader_epoch.0)) == leader_epoch
            && Some(u64::from(record.partition_epoch.0)) == partition_epoch
            && record.leader.map(|leader| u64::from(leader.0)) == leader
    })
}

/// The new ISR that a line reports, sorted.
pub fn updated_isr(line: &str) -> Option<String> {
    let (_, rest) = line.split_once("ISR updated to ")?;
    sorted(rest).split(' ').next().map(str::to_owned)
}

/// The text without its partition epoch.
pub fn without_partition_epoch(line: &str) -> String {
    let mut line = line.to_owned();
    elide(&mut line, "partition epoch ", number_length);
    line
}

/// Normalizes a line, so that equivalent lines are equal.
///
/// Sets are sorted. The date, topic and directory ids, broker epochs, offsets of registration
/// records and caught-up times are removed. `Comparison` checks the broker epochs separately.
pub fn comparable(line: &str) -> String {
    let without_date = line.split_once("] ").map_or(line, |(_, rest)| rest);
    let mut line = without_date.to_owned();

    let uuid_length = |rest: &str| rest.char_indices().nth(UUID_LENGTH).map(|(at, _)| at);
    for before in ["topic ID ", "topic id Some("] {
        elide(&mut line, before, uuid_length);
    }

    for number in [
        " at epoch ",
        "brokerEpoch=",
        "register broker record ",
        "lastCaughtUpTimeMs: ",
    ] {
        elide(&mut line, number, number_length);
    }

    if let Some((_, rest)) = line.split_once("directories=[")
        && let Some((ids, _)) = rest.split_once(']')
    {
        let count = ids.split(", ").filter(|id| id.len() == UUID_LENGTH).count();
        line = line.replace(ids, &format!("{count} ids"));
    }
    sorted(&line)
}

/// Replaces the value after each `before` with an ellipsis. `length` measures the value in bytes.
fn elide(line: &mut String, before: &str, length: impl Fn(&str) -> Option<usize>) {
    let mut from = 0;
    while let Some(at) = line[from..].find(before) {
        let start = from + at + before.len();
        if let Some(length) = length(&line[start..]) {
            line.replace_range(start..start + length, "…");
        }
        from = start;
    }
}

fn number_length(text: &str) -> Option<usize> {
    let length = text.bytes().take_while(u8::is_ascii_digit).count();
    (length > 0).then_some(length)
}

/// The number after a word.
pub fn number_after(line: &str, before: &str) -> Option<u64> {
    let (_, rest) = line.split_once(before)?;
    rest[..number_length(rest)?].parse().ok()
}

/// Sorts every list of ids, such as `2,3,1`, because the order of the ISR and the ELR has no
/// meaning. The assignment keeps its order.
pub fn sorted(line: &str) -> String {
    let mut out = String::new();
    let mut rest = line;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, list) = rest.split_at(start);
        out.push_str(before);
        let (mut ids, end) = leading_ids(list);

        let assignment = ["replicas=[", "Replicas: "]
            .iter()
            .any(|name| out.ends_with(name));
        if ids.len() > 1 && !assignment {
            ids.sort_unstable();
            let separator = if list[..end].contains(", ") {
                ", "
            } else {
                ","
            };
            let ids: Vec<String> = ids.iter().map(u64::to_string).collect();
            out.push_str(&ids.join(separator));
        } else {
            out.push_str(&list[..end]);
        }
        rest = &list[end..];
    }
    out + rest
}

/// The ids at the start of a text, and the index after them.
fn leading_ids(text: &str) -> (Vec<u64>, usize) {
    let mut ids = Vec::new();
    let mut end = 0;
    loop {
        let start = if ids.is_empty() {
            0
        } else if text[end..].starts_with(", ") {
            end + 2
        } else if text[end..].starts_with(',') {
            end + 1
        } else {
            return (ids, end);
        };

        let Some(length) = number_length(&text[start..]) else {
            return (ids, end);
        };
        let Ok(id) = text[start..start + length].parse() else {
            return (ids, end.max(start + length));
        };
        ids.push(id);
        end = start + length;
    }
}

#[test]
fn lists_are_put_in_order_and_the_assignment_is_not() {
    assert_eq!(sorted("from 2,3,1 to 3,1."), "from 1,2,3 to 1,3.");
    assert_eq!(
        sorted("replicas=[2, 1], isr=[2, 1], at 5"),
        "replicas=[2, 1], isr=[1, 2], at 5"
    );
    let line = "[2026-01-01 06:11:10,057] INFO [QuorumController id=100] Fencing broker 3 at epoch 57 because";
    assert_eq!(
        comparable(line),
        "INFO [QuorumController id=100] Fencing broker 3 at epoch … because"
    );
}
