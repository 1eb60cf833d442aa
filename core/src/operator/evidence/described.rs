//! Parses `kafka-topics.sh --describe` lines of any version. The `Name: value` fields are separated
//! by tabs, or by spaces when copied from a web page.

use super::{ReadError, read_error};
use crate::kafka::ids::{BrokerId, BrokerSet};

/// A topic line of `--describe` output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TopicLine {
    /// The topic's name.
    pub topic: String,
    /// The topic id, which Kafka prints since 2.8.
    pub id: Option<String>,
    /// The topic's number of partitions.
    pub partitions: u32,
    /// How many replicas each partition has.
    pub replication_factor: u32,
    /// The topic's configs as names and values, in the order in which they were printed.
    pub configs: Vec<(String, String)>,
}

/// A partition line of `--describe` output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionLine {
    /// The topic's name, or an empty string if the line omits it.
    pub topic: String,
    /// The partition number, or 0 if the line omits it.
    pub partition: u32,
    /// The leader, or `None` if the line has `none` or -1.
    pub leader: Option<BrokerId>,
    /// The assigned replicas, in the order in which they were printed.
    pub replicas: Vec<BrokerId>,
    /// The ISR.
    pub isr: BrokerSet,
    /// Replicas that a reassignment adds.
    pub adding: Vec<BrokerId>,
    /// Replicas that a reassignment removes.
    pub removing: Vec<BrokerId>,
    /// The ELR, or `None` if it is absent or `N/A`.
    pub elr: Option<BrokerSet>,
    /// The last known ELR, or `None` if it is absent or `N/A`.
    pub last_known_elr: Option<Vec<BrokerId>>,
}

impl PartitionLine {
    /// Lists the inconsistencies between the line's fields.
    pub fn contradictions(&self) -> Vec<Contradiction> {
        let mut found = Vec::new();
        let mut seen = BrokerSet::new();
        for replica in &self.replicas {
            if !seen.insert(*replica) {
                found.push(Contradiction::NamedTwice(*replica));
            }
        }

        let elr = self.elr.clone().unwrap_or_default();
        let named = self
            .leader
            .into_iter()
            .chain(self.isr.iter())
            .chain(elr.iter());
        let unassigned: BrokerSet = named
            .filter(|broker| !self.replicas.contains(broker))
            .collect();
        found.extend(unassigned.iter().map(Contradiction::NoReplica));

        if let Some(leader) = self.leader.filter(|leader| !self.isr.contains(*leader)) {
            found.push(Contradiction::LeaderOutsideIsr(leader));
        }
        let both = elr.iter().filter(|broker| self.isr.contains(*broker));
        found.extend(both.map(Contradiction::InIsrAndElr));
        found
    }
}

/// An inconsistency in a partition line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contradiction {
    /// A replica is listed twice.
    NamedTwice(BrokerId),
    /// This broker is listed as the leader or in the ISR or ELR, but is not a replica.
    NoReplica(BrokerId),
    /// The leader is not in the ISR.
    LeaderOutsideIsr(BrokerId),
    /// This broker is in both the ISR and the ELR.
    InIsrAndElr(BrokerId),
}

/// Parses the tool's whole output into topic and partition lines, skipping blank lines.
///
/// # Errors
///
/// The first unrecognised line or invalid field.
pub fn read_describe(text: &str) -> Result<(Vec<TopicLine>, Vec<PartitionLine>), ReadError> {
    let mut topics = Vec::new();
    let mut partitions = Vec::new();
    for (index, line) in text.lines().enumerate() {
        if line.trim().is_empty() {
            continue;
        }
        if line.contains("PartitionCount:") {
            topics.push(read_topic(line).map_err(|error| on_line(error, index))?);
        } else {
            partitions.push(read_partition(line).map_err(|error| on_line(error, index))?);
        }
    }

    if topics.is_empty() && partitions.is_empty() {
        return Err(read_error(1, "", PARTITION));
    }
    Ok((topics, partitions))
}

fn on_line(error: ReadError, index: usize) -> ReadError {
    ReadError {
        line: index + 1,
        ..error
    }
}

const TOPIC: &str = "`Topic: … PartitionCount: … ReplicationFactor: … Configs: …`";
const PARTITION: &str = "`Topic: … Partition: … Leader: … Replicas: … Isr: …`";
const BROKERS: &str = "broker ids with commas between them";
const NUMBER: &str = "a number";

/// Parses a topic line.
///
/// # Errors
///
/// A missing or invalid field.
pub fn read_topic(line: &str) -> Result<TopicLine, ReadError> {
    let names = [
        "Topic",
        "TopicId",
        "PartitionCount",
        "ReplicationFactor",
        "Configs",
    ];
    let fields = fields(line, &names, TOPIC)?;
    let need = |name: &str| field(&fields, name).ok_or_else(|| read_error(1, line, TOPIC));
    let number = |name: &str| {
        let value = need(name)?;
        value.parse().map_err(|_| read_error(1, value, NUMBER))
    };

    let configs = field(&fields, "Configs").unwrap_or_default();
    Ok(TopicLine {
        topic: need("Topic")?.to_owned(),
        id: field(&fields, "TopicId").map(str::to_owned),
        partitions: number("PartitionCount")?,
        replication_factor: number("ReplicationFactor")?,
        configs: configs
            .split(',')
            .filter_map(|pair| pair.split_once('='))
            .map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned()))
            .collect(),
    })
}

/// Parses a partition line.
///
/// # Errors
///
/// A missing or invalid field.
pub fn read_partition(line: &str) -> Result<PartitionLine, ReadError> {
    let names = [
        "Topic",
        "Partition",
        "Leader",
        "Replicas",
        "Isr",
        "Adding Replicas",
        "Removing Replicas",
        "Elr",
        "LastKnownElr",
        "Offline",
        "MarkedForDeletion",
    ];
    let fields = fields(line, &names, PARTITION)?;
    let need = |name: &str| field(&fields, name).ok_or_else(|| read_error(1, line, PARTITION));
    let list = |name: &str| field(&fields, name).map_or(Ok(Vec::new()), brokers);
    let maybe = |name: &str| match field(&fields, name) {
        None | Some("N/A") => Ok(None),
        Some(value) => brokers(value).map(Some),
    };

    let leader = need("Leader")?;
    // Pasted lines often omit the topic and the partition.
    let partition = field(&fields, "Partition").unwrap_or("0");
    Ok(PartitionLine {
        topic: field(&fields, "Topic").unwrap_or_default().to_owned(),
        partition: partition
            .parse()
            .map_err(|_| read_error(1, partition, NUMBER))?,
        leader: match leader {
            "none" | "-1" => None,
            id => Some(broker(id)?),
        },
        replicas: brokers(need("Replicas")?)?,
        isr: brokers(need("Isr")?)?.into_iter().collect(),
        adding: list("Adding Replicas")?,
        removing: list("Removing Replicas")?,
        elr: maybe("Elr")?.map(|ids| ids.into_iter().collect()),
        last_known_elr: maybe("LastKnownElr")?,
    })
}

type Field<'a> = (&'static str, &'a str);

fn field<'a>(fields: &[Field<'a>], name: &str) -> Option<&'a str> {
    fields
        .iter()
        .find(|(found, _)| *found == name)
        .map(|(_, value)| *value)
}

/// Splits a line at the known field names.
fn fields<'a>(
    line: &'a str,
    names: &[&'static str],
    expected: &'static str,
) -> Result<Vec<Field<'a>>, ReadError> {
    // Each entry holds the start of a field's name, the start of its value, and the name.
    let mut starts: Vec<(usize, usize, &'static str)> = Vec::new();
    for &name in names {
        for (start, _) in line.match_indices(name) {
            let end = start + name.len();
            // Match a field name only as a whole word followed by a colon, so that `Topic` is not
            // found in `TopicId`, nor `Replicas` in `Adding Replicas`.
            let before = line[..start].chars().next_back();
            let whole = before.is_none_or(char::is_whitespace) && line[end..].starts_with(':');
            let inner = ["Adding ", "Removing "]
                .iter()
                .any(|word| line[..start].ends_with(word));
            if whole && !inner {
                starts.push((start, end + 1, name));
            }
        }
    }
    starts.sort_unstable();
    if starts
        .first()
        .is_none_or(|(start, ..)| !line[..*start].trim().is_empty())
    {
        return Err(read_error(1, line, expected));
    }

    let ends = starts
        .iter()
        .skip(1)
        .map(|(start, ..)| *start)
        .chain([line.len()]);
    let values = starts.iter().zip(ends);
    Ok(values
        .map(|((_, from, name), end)| (*name, line[*from..end].trim()))
        .collect())
}

fn brokers(text: &str) -> Result<Vec<BrokerId>, ReadError> {
    let ids = text.split(',').map(str::trim).filter(|id| !id.is_empty());
    ids.map(broker).collect()
}

fn broker(id: &str) -> Result<BrokerId, ReadError> {
    id.parse()
        .map(BrokerId)
        .map_err(|_| read_error(1, id, BROKERS))
}
