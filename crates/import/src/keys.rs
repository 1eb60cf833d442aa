//! The settings that are imported, under every spelling. Any other key is ignored.

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{SettingError, names};

pub const VERSION: &str = "kafka.version";
pub const CONTROLLER: &str = "rule.controller";
pub const ELR: &str = "eligible.leader.replicas";
pub const REPLICATION_FACTOR: &str = "replication.factor";
pub const DEFAULT_REPLICATION_FACTOR: &str = "default.replication.factor";
pub const MIN_ISR: &str = "min.insync.replicas";
pub const UNCLEAN: &str = "unclean.leader.election.enable";

/// Longer replica lists are treated as garbled input.
pub const MAX_LISTED_REPLICAS: usize = 100;

/// The component that a setting configures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Broker,
    Producer,
    Consumer,
}

const KEYS: [(&str, Owner); 24] = [
    (DEFAULT_REPLICATION_FACTOR, Owner::Broker),
    (REPLICATION_FACTOR, Owner::Broker),
    (MIN_ISR, Owner::Broker),
    (UNCLEAN, Owner::Broker),
    ("replica.lag.time.max.ms", Owner::Broker),
    ("replica.fetch.wait.max.ms", Owner::Broker),
    ("replica.fetch.backoff.ms", Owner::Broker),
    ("replica.fetch.min.bytes", Owner::Broker),
    ("replica.fetch.max.bytes", Owner::Broker),
    (
        "replica.high.watermark.checkpoint.interval.ms",
        Owner::Broker,
    ),
    ("broker.heartbeat.interval.ms", Owner::Broker),
    ("broker.session.timeout.ms", Owner::Broker),
    ("unclean.leader.election.interval.ms", Owner::Broker),
    ("auto.leader.rebalance.enable", Owner::Broker),
    ("leader.imbalance.check.interval.seconds", Owner::Broker),
    ("acks", Owner::Producer),
    ("enable.idempotence", Owner::Producer),
    ("retries", Owner::Producer),
    ("request.timeout.ms", Owner::Producer),
    ("delivery.timeout.ms", Owner::Producer),
    ("retry.backoff.ms", Owner::Producer),
    ("retry.backoff.max.ms", Owner::Producer),
    ("max.in.flight.requests.per.connection", Owner::Producer),
    ("isolation.level", Owner::Consumer),
];

/// The names used by librdkafka, the old Scala producer and Spring Cloud Stream.
const ALIASES: [(&str, &str); 4] = [
    ("request.required.acks", "acks"),
    ("required.acks", "acks"),
    ("message.send.max.retries", "retries"),
    ("message.timeout.ms", "delivery.timeout.ms"),
];

/// The words that may precede a name. After any other it is a different setting (`offsets.topic.replication.factor`).
const CONTAINERS: [&str; 13] = [
    "kafka",
    "cfg",
    "config",
    "configs",
    "configuration",
    "properties",
    "override",
    "overrides",
    "broker",
    "server",
    "binder",
    "producer",
    "consumer",
];

/// Rewrites `KAFKA_MIN_INSYNC_REPLICAS`, `isolation-level` or `minInsyncReplicas` as lower-case words joined by dots.
pub fn dotted(key: &str) -> String {
    let mut dotted = String::with_capacity(key.len());
    let mut previous = '.';
    for c in key.chars() {
        if c.is_alphanumeric() {
            let starts_word =
                !previous.is_alphanumeric() || (previous.is_lowercase() && c.is_uppercase());
            if starts_word && !dotted.is_empty() {
                dotted.push('.');
            }
            dotted.push(c.to_ascii_lowercase());
        }
        previous = c;
    }
    dotted.replace("in.sync", "insync")
}

/// The setting that a [`dotted`] key refers to.
pub fn find(key: &str) -> Option<(&'static str, Owner)> {
    let aliases = ALIASES.map(|(alias, name)| (alias, name, Owner::Producer));
    let mut spellings = KEYS
        .into_iter()
        .map(|(name, owner)| (name, name, owner))
        .chain(aliases);
    spellings.find_map(|(spelling, name, owner)| {
        let prefix = key.strip_suffix(spelling)?;
        (prefix.is_empty() || accepts(prefix.strip_suffix('.')?, name, owner))
            .then_some((name, owner))
    })
}

fn accepts(prefix: &str, name: &str, owner: Owner) -> bool {
    let words = || prefix.rsplit('.');
    let has = |word| words().any(|other| other == word);
    let in_container = words()
        .next()
        .is_some_and(|last| CONTAINERS.contains(&last));
    // The nearest one counts: a service called "consumer" may configure a producer.
    let client = words()
        .find(|word| ["producer", "outgoing", "consumer", "incoming", "admin"].contains(word));
    match (owner, client) {
        (Owner::Broker, _) => in_container,
        (Owner::Producer, Some("outgoing")) | (Owner::Consumer, Some("incoming")) => true,
        (Owner::Producer, Some("producer")) | (Owner::Consumer, Some("consumer")) => in_container,
        (_, Some(_)) => false,
        // Brokers have a setting of the same name.
        (_, None) if name == "request.timeout.ms" => in_container && has("spring"),
        (_, None) => in_container && (name != "retries" || has("kafka")),
    }
}

/// Checks a value. The replication factor may exceed what the model can simulate.
pub fn validate(name: &str, value: &str) -> Result<(), SettingError> {
    let name = if name == DEFAULT_REPLICATION_FACTOR {
        REPLICATION_FACTOR
    } else {
        name
    };
    if name == REPLICATION_FACTOR
        && value
            .parse()
            .is_ok_and(|factor: usize| (1..=MAX_LISTED_REPLICAS).contains(&factor))
    {
        return Ok(());
    }
    names::set(&mut Settings::default(), name, value)
}
