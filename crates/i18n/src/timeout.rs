//! Words a timeout with its setting and value.

use highwater_summary::Timeout;

use crate::impact::{duration, exact_duration};
use crate::{Text, kafka_names, say};

/// Formats a timeout, such as "broker.session.timeout.ms = 9 s from the last heartbeat". A suffix
/// such as "from the last heartbeat" tells the user why the actual wait can differ from the value.
pub fn describe_timeout(text: &Text, timeout: &Timeout) -> String {
    let setting = kafka_names::name(text, timeout.setting);
    let value = exact_duration(timeout.value);
    let mut words = if timeout.is_fixed {
        say!(text, TimeoutDefault, setting, value)
    } else {
        say!(text, LimitPlain, setting, value)
    };

    if timeout.from_heartbeat {
        words = say!(text, TimeoutFromHeartbeat, timeout = words);
    }
    if let Some(time) = timeout.checked_every {
        words = say!(text, TimeoutChecked, timeout = words, time = duration(time));
    }
    words
}

/// Adds `timeout` to a `clause`, without how a session is counted. Other timeouts keep their
/// periodic check, which can add half as much again.
pub fn with_timeout(text: &Text, clause: String, timeout: Option<Timeout>) -> String {
    let Some(mut timeout) = timeout else {
        return clause;
    };
    if timeout.from_heartbeat {
        timeout.checked_every = None;
        timeout.from_heartbeat = false;
    }

    let limit = describe_timeout(text, &timeout);
    say!(text, CauseWithLimit, cause = clause, limit)
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;

    use super::*;

    #[test]
    fn a_settings_value_is_not_rounded() {
        let scenario = parse("set broker.session.timeout.ms=2250").unwrap();
        let timeout = Timeout::session_timeout(&scenario.settings);
        assert_eq!(
            with_timeout(&Text::english(), "Writes wait".into(), Some(timeout)),
            "Writes wait (broker.session.timeout.ms = 2.25 s)"
        );
    }
}
