//! Invented inputs for the page's "Try an example".

/// `--describe` of three topics while one broker is out of sync.
pub const LAGGING_BROKER: &str = include_str!("../samples/lagging-broker.txt");
/// A Spring producer with acks=1, and its Strimzi topic.
pub const SPRING_AND_STRIMZI: &str = include_str!("../samples/spring-and-strimzi.txt");
/// `kcat -L` with a broker down, and the brokers' config.
pub const OUTAGE: &str = include_str!("../samples/outage.txt");
