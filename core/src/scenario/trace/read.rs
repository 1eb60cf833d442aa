//! Parses the JSON file that holds a recording of a real cluster.

use crate::kafka::ids::{BrokerId, BrokerSet, Millis};
use crate::kafka::settings::{Acks, FetchMode, ProducerMetadata, Settings};

use super::super::check::{Fault, Place, check};
use super::super::error::ScriptError;
use super::super::form::Kind;
use super::super::json_item::{Item, JsonError, Read, Segment, as_text, document, key};
use super::super::names::{self, INT_MAX};
use super::super::parser::MAX_ERRORS;
use super::super::value::{Action, Produce};
use super::scripted::read_scripted;
use super::step::read_step;
use super::values::{broker, observation, partition_record};
use super::{Observation, Trace, TraceStep};

/// The maximum size of a recording file in bytes.
pub const MAX_BYTES: usize = 10_000_000;

/// The keys of a recording's `config`, each with the name of its setting.
const CONFIG_KEYS: &[(&str, &str)] = &[
    ("replicas", "replicas"),
    ("min_insync_replicas", "min.insync.replicas"),
    (
        "unclean_leader_election_enable",
        "unclean.leader.election.enable",
    ),
    ("elr", "eligible.leader.replicas"),
    ("replica_lag_time_max_ms", "replica.lag.time.max.ms"),
    ("broker_session_timeout_ms", "broker.session.timeout.ms"),
    ("fetch", "fetch"),
];

/// Reads the file of a recording and converts every step. An unknown key, step or value is an error
/// with its position.
pub fn read(text: &str) -> Result<Trace, Vec<ScriptError>> {
    document(text, MAX_BYTES, |root| {
        let trace = read_trace(root).map_err(|error| vec![error])?;
        let list = check(&trace.scenario());
        if list.is_empty() {
            return Ok(trace);
        }

        let locate = |fault: Fault| {
            JsonError::new(path_of(&trace, fault.place), fault.found, fault.expected)
        };
        Err(list.into_iter().take(MAX_ERRORS).map(locate).collect())
    })
}

/// Maps a position in the converted scenario back to a path in the file.
fn path_of(trace: &Trace, place: Place) -> Vec<Segment> {
    match place {
        Place::Title => vec![key("title")],
        Place::Start(_) | Place::Replica(..) => vec![key("start")],
        Place::Step(index, _) => {
            let ends = trace.last_scenario_steps();
            let step = ends
                .iter()
                .position(|end| end.is_some_and(|end| end >= index));
            vec![key("steps"), Segment::Index(step.unwrap_or(0))]
        }
    }
}

fn read_trace(root: &Item<'_>) -> Read<Trace> {
    if root.field("script").is_some() {
        return read_scripted(root);
    }

    root.allow_only(&[
        "id",
        "title",
        "kafka",
        "recorded",
        "config",
        "start",
        "partition_history",
        "steps",
        "hw_not_recorded",
    ])?;

    let kafka = root.required_field("kafka")?;
    let start = observation(&root.required_field("start")?)?;
    let mut settings = read_settings(root, &kafka, &start)?;
    let history = root.optional_list("partition_history")?;
    let steps = root.required_field("steps")?.list()?;
    let mut steps = steps.iter().map(read_step).collect::<Read<Vec<_>>>()?;
    acks_as_setting(&mut settings, &mut steps);

    Ok(Trace {
        id: root.required_field("id")?.text()?.to_owned(),
        title: match root.field("title") {
            Some(title) => title.text()?.trim().to_owned(),
            None => String::new(),
        },
        kafka: kafka.text()?.to_owned(),
        recorded: match root.field("recorded") {
            Some(count) => count.number(INT_MAX)?,
            None => 1,
        },
        settings,
        start,
        partition_history: history.iter().map(partition_record).collect::<Read<_>>()?,
        steps,
        schedule: Vec::new(),
        hw_not_recorded: root
            .optional_list("hw_not_recorded")?
            .iter()
            .map(broker)
            .collect::<Read<_>>()?,
    })
}

/// Builds a recording's settings from the recorder's fixed settings, the Kafka version and the
/// file's `config`.
fn read_settings(root: &Item<'_>, kafka: &Item<'_>, start: &Observation) -> Read<Settings> {
    let mut settings = Settings {
        heartbeat_interval: Millis(500),
        replica_fetch_wait_max: Millis(500),
        replica_fetch_backoff: Millis(200),
        hw_checkpoint_interval: Millis(50),
        request_timeout: Millis(60_000),
        auto_leader_rebalance: false,
        producer_metadata: ProducerMetadata::Fresh,
        retries: 0,
        idempotence: false,
        ..Settings::default()
    };
    let version = kafka.text()?;
    names::set(&mut settings, "kafka.version", version)
        .map_err(|error| kafka.error(error.expected))?;

    let config = root.required_field("config")?;
    let known: Vec<&'static str> = CONFIG_KEYS.iter().map(|(key, _)| *key).collect();
    config.allow_only(&known)?;
    config.required_field("replicas")?;
    for (key, name) in CONFIG_KEYS {
        if let Some(item) = config.field(key) {
            let text = as_text(item.value, ':').unwrap_or_default();
            names::set(&mut settings, name, &text).map_err(|error| item.error(error.expected))?;
        }
    }
    settings.settle = match settings.fetch_mode {
        FetchMode::Auto => Millis(800),
        FetchMode::Manual => Millis(300),
    };

    // Recorded clusters have three brokers by default, even if the partition has fewer replicas.
    let three: BrokerSet = (1..=3).map(BrokerId).collect();
    let others = start.running.clone().unwrap_or(three);
    let fenced = start.fenced.clone().unwrap_or_default();
    let brokers = settings.replicas.iter().copied().collect::<BrokerSet>();
    let brokers: Vec<BrokerId> = brokers.union(&others).union(&fenced).iter().collect();
    if brokers.len() > names::MAX_BROKERS {
        let expected = Kind::Brokers.expected();
        return Err(root.required_field("start")?.error(expected));
    }
    settings.brokers = brokers;
    Ok(settings)
}

/// Sets the scenario's `acks` to the weakest value that any send uses, and removes that value from
/// those sends.
///
/// A recording gives `acks` with every send, so changing the setting would otherwise have no
/// effect.
fn acks_as_setting(settings: &mut Settings, steps: &mut [TraceStep]) {
    let acks_of = |action: &Action| match action {
        Action::Produce(produce) => produce.acks,
        _ => None,
    };
    let actions = || steps.iter().flat_map(|step| &step.actions);
    let uses_setting =
        |action: &Action| matches!(action, Action::Produce(Produce { acks: None, .. }));
    let Some(weakest) = actions().filter_map(acks_of).min() else {
        return;
    };
    // A new setting would change the sends that have no `acks` of their own.
    if actions().any(uses_setting) {
        return;
    }

    settings.acks = weakest;
    for action in steps.iter_mut().flat_map(|step| &mut step.actions) {
        if let Action::Produce(produce) = action {
            // Retries and transactional sends may need their explicit `acks`: without it a retry
            // inherits the first attempt's value, and a transaction allows only `acks=all`.
            let is_weak_retry = produce.retry_of.is_some() && weakest != Acks::All;
            let keeps = is_weak_retry || produce.transactional;
            produce.acks = produce.acks.filter(|acks| *acks != weakest || keeps);
        }
    }
}
