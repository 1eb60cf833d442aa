//! The canonical script names of the settings that code refers to.
//! `highwater_core::scenario::names` parses them.

pub const ACKS: &str = "acks";
pub const BROKERS: &str = "brokers";
pub const CONTROLLER: &str = "rule.controller";
pub const DELIVERY_TIMEOUT: &str = "delivery.timeout.ms";
pub const ELR: &str = "eligible.leader.replicas";
pub const IDEMPOTENCE: &str = "enable.idempotence";
pub const MAX_IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
pub const MIN_ISR: &str = "min.insync.replicas";
pub const RACK: &str = "broker.rack";
pub const REPLICAS: &str = "replicas";
pub const REPLICATION_FACTOR: &str = "replication.factor";
pub const REQUEST_TIMEOUT: &str = "request.timeout.ms";
pub const RETRIES: &str = "retries";
pub const UNCLEAN: &str = "unclean.leader.election.enable";
pub const VERSION: &str = "kafka.version";
