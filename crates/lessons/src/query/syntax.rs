//! The parsed form of a query such as `hw of 2`, `isr` or `count of lost`.

use std::str::FromStr;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use serde::{Deserialize, Serialize};

use super::fact::Fact;
use super::mismatch::Mismatch;

/// A valid query. It is serialized as its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Query {
    text: String,
    quantity: Quantity,
}

/// The value that a query reads. The names of instants, steps and records stay text, because only a
/// run can resolve them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quantity {
    Replica(ReplicaValue, BrokerId),
    Cluster(ClusterValue),
    /// The records that have all of these facts.
    Records(Vec<Fact>),
    /// The size of a set of records or brokers.
    Count(Box<Query>),
    /// A field of the latest fetch request or response of a node.
    FetchField(Direction, String, Node),
    /// The last produce outcome of a record.
    Outcome(String),
    /// A metric of a broker or of the controller.
    Metric(String, Node),
    Run(RunValue),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaValue {
    Hw,
    Leo,
    Lso,
    EpochCache,
    Log,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterValue {
    Isr,
    Elr,
    LastKnownElr,
    /// The leader's ISR, with any members that it has proposed to add.
    MaximalIsr,
    Leader,
    LeaderEpoch,
    PartitionEpoch,
    EffectiveMinIsr,
    Running,
    Fenced,
    /// The latest offset that the leader reports to a `read_uncommitted` consumer.
    ConsumerEnd,
}

/// A value of a run's script or history, or of an operator's tools, as opposed to the cluster's
/// present state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunValue {
    Setting(String),
    Time(String),
    TimeBetween(String, String),
    /// The response to a `consume` step.
    Reply(String),
    /// The offset of a record's last copy.
    Offset(String),
    /// The output of `kafka-topics.sh --describe`, or the named field of it.
    Describe(String),
    /// The latest log line of a node that contains a word.
    Logged(String, Node),
    Restarted,
    Truncated,
    Unavailable,
    /// The total length of the write outages so far.
    Downtime,
    /// The length of the run's longest write outage.
    WritesStopped,
    LongestAck,
    RecordCount,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Request,
    Response,
}

impl Query {
    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn quantity(&self) -> &Quantity {
        &self.quantity
    }

    /// The set whose size the query reads, if it reads one.
    pub fn counted(&self) -> Option<&Quantity> {
        let Quantity::Count(set) = &self.quantity else {
            return None;
        };
        Some(&set.quantity)
    }
}

/// The error for a query that is malformed, or that names something which its run lacks.
pub(super) fn invalid(text: &str) -> Mismatch {
    Mismatch::new(
        text,
        "a query such as `hw of 2`, `isr` or `count of lost` (see lessons/README.md)",
    )
}

impl FromStr for Query {
    type Err = Mismatch;

    fn from_str(text: &str) -> Result<Query, Mismatch> {
        let (name, of) = text.split_once(" of ").unwrap_or((text, ""));
        let (name, of) = (name.trim(), of.trim());
        let quantity = match name {
            "count" | "size" => Quantity::Count(Box::new(of.parse()?)),
            _ => parse_quantity(name, of).ok_or_else(|| invalid(text))?,
        };
        // An argument that changes nothing would be ignored silently.
        if !of.is_empty() && parse_quantity(name, "").as_ref() == Some(&quantity) {
            return Err(Mismatch::new(text, format!("`{name}` without `of`")));
        }

        let text = text.to_owned();
        Ok(Query { text, quantity })
    }
}

impl TryFrom<String> for Query {
    type Error = Mismatch;

    fn try_from(text: String) -> Result<Query, Mismatch> {
        text.parse()
    }
}

impl From<Query> for String {
    fn from(query: Query) -> String {
        query.text
    }
}

/// Parses `NAME of OWNER`. `of` is empty for a query without an owner.
fn parse_quantity(name: &str, of: &str) -> Option<Quantity> {
    let broker = of.parse().ok().map(BrokerId);
    let broker_or =
        |word: &str, node: Node| broker.map(Node::Broker).or((of == word).then_some(node));
    let replica = |value| Some(Quantity::Replica(value, broker?));
    let cluster = |value| Some(Quantity::Cluster(value));
    let run = |value| Some(Quantity::Run(value));
    let field = |direction, field: &str| {
        let node = broker_or("consumer", Node::Consumer)?;
        Some(Quantity::FetchField(direction, field.to_owned(), node))
    };
    let process = broker_or("controller", Node::Controller);

    match name {
        "hw" => replica(ReplicaValue::Hw),
        "leo" => replica(ReplicaValue::Leo),
        "lso" => replica(ReplicaValue::Lso),
        "epoch_cache" => replica(ReplicaValue::EpochCache),
        "log" => replica(ReplicaValue::Log),
        "isr" => cluster(ClusterValue::Isr),
        "elr" => cluster(ClusterValue::Elr),
        "last_known_elr" => cluster(ClusterValue::LastKnownElr),
        "maximal_isr" => cluster(ClusterValue::MaximalIsr),
        "leader" => cluster(ClusterValue::Leader),
        "leader_epoch" => cluster(ClusterValue::LeaderEpoch),
        "partition_epoch" => cluster(ClusterValue::PartitionEpoch),
        "effective_min_isr" => cluster(ClusterValue::EffectiveMinIsr),
        "running" => cluster(ClusterValue::Running),
        "fenced" => cluster(ClusterValue::Fenced),
        "consumer_end" => cluster(ClusterValue::ConsumerEnd),
        "outcome" => Some(Quantity::Outcome(of.to_owned())),
        "time" => run(RunValue::Time(of.to_owned())),
        "reply" => run(RunValue::Reply(of.to_owned())),
        "offset" => run(RunValue::Offset(of.to_owned())),
        "describe" => run(RunValue::Describe(of.to_owned())),
        "restarted" => run(RunValue::Restarted),
        "truncated" => run(RunValue::Truncated),
        "unavailable" => run(RunValue::Unavailable),
        "downtime" => run(RunValue::Downtime),
        "writes_stopped" => run(RunValue::WritesStopped),
        "longest_ack" => run(RunValue::LongestAck),
        "records" => run(RunValue::RecordCount),
        _ => match name.split_once([' ', '.']) {
            Some(("request", name)) => field(Direction::Request, name),
            Some(("response", name)) => field(Direction::Response, name),
            Some(("metric", name)) => Some(Quantity::Metric(name.to_owned(), process?)),
            Some(("logged", word)) => run(RunValue::Logged(word.to_owned(), process?)),
            Some(("setting", name)) => run(RunValue::Setting(name.trim().to_owned())),
            Some(("time", range)) => {
                let (from, to) = range.strip_prefix("from ")?.split_once(" to ")?;
                run(RunValue::TimeBetween(from.to_owned(), to.to_owned()))
            }
            _ => {
                let facts = name.split(" and ").map(|fact| fact.parse().ok());
                facts.collect::<Option<_>>().map(Quantity::Records)
            }
        },
    }
}

#[cfg(test)]
mod tests {
    use super::Query;

    #[test]
    fn an_argument_that_would_be_ignored_is_rejected() {
        for name in [
            "isr",
            "truncated",
            "downtime",
            "lost",
            "count of lost",
            "setting acks",
            "time from start to end",
        ] {
            assert!(name.parse::<Query>().is_ok(), "{name}");

            let error = format!("{name} of 2").parse::<Query>().expect_err(name);
            assert!(error.expected.ends_with("without `of`"), "{error}");
        }
    }
}
