//! The settings that decide how long a wait lasts.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::producer::{CONNECTION_SETUP_TIMEOUT, METADATA_MAX_AGE};
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Settings;
use highwater_core::sim::QUORUM_FETCH_TIMEOUT;

use crate::setting_names::REQUEST_TIMEOUT;
use crate::waits::WaitPeriod;

/// A timeout, back-off or timer interval that decided how long a wait lasted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout {
    /// The name of the setting, as a script writes it.
    pub setting: &'static str,
    /// The setting's value in this run.
    pub value: Millis,
    /// How often the timeout is checked, if only periodically. A wait can exceed the timeout by
    /// that much.
    pub checked_every: Option<Millis>,
    /// Whether the timeout counts from the last heartbeat, so that the wait can be shorter than
    /// `value`.
    pub from_heartbeat: bool,
    /// Whether the model always uses Kafka's default, so that no script can change the value.
    pub is_fixed: bool,
}

impl Timeout {
    pub const METADATA_MAX_AGE: Timeout = Timeout::fixed("metadata.max.age.ms", METADATA_MAX_AGE);
    pub const CONNECTION_SETUP_TIMEOUT: Timeout = Timeout::fixed(
        "socket.connection.setup.timeout.ms",
        CONNECTION_SETUP_TIMEOUT,
    );
    pub(crate) const QUORUM_FETCH_TIMEOUT: Timeout =
        Timeout::fixed("controller.quorum.fetch.timeout.ms", QUORUM_FETCH_TIMEOUT);

    pub(crate) const fn new(setting: &'static str, value: Millis) -> Timeout {
        Timeout {
            setting,
            value,
            checked_every: None,
            from_heartbeat: false,
            is_fixed: false,
        }
    }

    const fn fixed(setting: &'static str, value: Millis) -> Timeout {
        Timeout {
            is_fixed: true,
            ..Timeout::new(setting, value)
        }
    }

    /// Whether this timeout is long enough to be reported as the cause of `interval`: at least half
    /// the interval's length.
    pub(crate) fn can_explain(self, interval: &WaitPeriod) -> bool {
        interval.length().0 / 2 <= self.value.0
    }

    pub fn session_timeout(settings: &Settings) -> Timeout {
        let (setting, checked_every) = match settings.rules.controller {
            ControllerKind::ZooKeeper => ("zookeeper.session.timeout.ms", None),
            _ => (
                "broker.session.timeout.ms",
                Some(settings.session_check_period()),
            ),
        };
        Timeout {
            checked_every,
            from_heartbeat: true,
            ..Timeout::new(setting, settings.session_timeout)
        }
    }

    pub fn replica_lag_time(settings: &Settings) -> Timeout {
        Timeout {
            checked_every: Some(settings.lag_check_period()),
            ..Timeout::new("replica.lag.time.max.ms", settings.replica_lag_time_max)
        }
    }

    pub fn request_timeout(settings: &Settings) -> Timeout {
        Timeout::new(REQUEST_TIMEOUT, settings.request_timeout)
    }

    pub fn consumer_request_timeout(settings: &Settings) -> Timeout {
        Timeout::new(
            "consumer.request.timeout.ms",
            settings.consumer_request_timeout,
        )
    }

    pub fn unclean_election_interval(settings: &Settings) -> Timeout {
        let interval = settings.unclean_election_interval;
        Timeout::new("unclean.leader.election.interval.ms", interval)
    }

    pub(crate) fn transaction_timeout(settings: &Settings) -> Timeout {
        Timeout {
            checked_every: Some(settings.transaction_cleanup_interval),
            ..Timeout::new("transaction.timeout.ms", settings.transaction_timeout)
        }
    }
}
