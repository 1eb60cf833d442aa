//! The defaults of version 1 links. Never change them: published links depend on them.

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::names;

/// The scenario that opens when a link does not name one.
pub const SCENARIO: &str = "acknowledged-by-one";

/// The default of each setting that a link can omit. `brokers` is not listed, because it is derived
/// from `replicas`.
pub const DEFAULTS: &[(&str, &str)] = &[
    ("kafka.version", "4.4"),
    ("defaults", "lab"),
    ("replicas", "1,2,3"),
    ("acks", "all"),
    ("min.insync.replicas", "2"),
    ("unclean.leader.election.enable", "false"),
    ("eligible.leader.replicas", "on"),
    ("enable.idempotence", "false"),
    ("retries", "0"),
    ("request.timeout.ms", "30000"),
    ("delivery.timeout.ms", "120000"),
    ("retry.backoff.ms", "100"),
    ("retry.backoff.max.ms", "1000"),
    ("max.in.flight.requests.per.connection", "5"),
    ("producer.metadata", "cached"),
    ("replica.lag.time.max.ms", "30000"),
    ("isr.tick.phase", "0ms"),
    ("replica.fetch.wait.max.ms", "500"),
    ("replica.fetch.min.bytes", "1"),
    ("replica.fetch.max.bytes", "1048576"),
    ("replica.fetch.backoff.ms", "1000"),
    ("replica.high.watermark.checkpoint.interval.ms", "5000"),
    ("broker.heartbeat.interval.ms", "2000"),
    ("broker.session.timeout.ms", "9000"),
    ("unclean.leader.election.interval.ms", "300000"),
    ("auto.leader.rebalance.enable", "false"),
    ("leader.imbalance.check.interval.seconds", "300"),
    ("link.latency", "1ms"),
    ("metadata.latency", "1ms"),
    ("isolation.level", "read_uncommitted"),
    ("fetch.max.wait.ms", "500"),
    ("fetch.min.bytes", "1"),
    ("consumer.reads.from", "leader"),
    ("broker.rack", "none"),
    ("client.rack", "none"),
    ("record.bytes", "100"),
    ("fetch", "auto"),
    ("isr", "auto"),
    ("settle", "800ms"),
    ("transaction.timeout.ms", "60000"),
    (
        "transaction.abort.timed.out.transaction.cleanup.interval.ms",
        "10000",
    ),
    ("auto.offset.reset", "latest"),
    ("consumer.validate.position", "on"),
    ("consumer.request.timeout.ms", "30000"),
];

/// Lists the settings whose value in `model` differs from the default of link format 1, as
/// `(name, that default, value in model)`.
pub fn changed_in(model: &Settings) -> impl Iterator<Item = (&'static str, &'static str, String)> {
    let model = model.clone();
    DEFAULTS.iter().filter_map(move |(name, frozen)| {
        let now = names::get(&model, name)?;
        (now != *frozen).then_some((*name, *frozen, now))
    })
}
