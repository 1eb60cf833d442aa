//! Brokers that give up by themselves, without a step of the script.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::BrokerId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BrokerExit {
    pub broker: BrokerId,
    pub reason: ExitReason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitReason {
    /// ZooKeeper still had the session of the broker's previous process.
    OldSession,
    /// `initial.broker.registration.timeout.ms` ran out.
    RegistrationTimeout,
    /// The follower may not truncate to its leader's log while unclean election is off. In 0.10,
    /// its shutdown `hangs`.
    LongerLog { hangs: bool },
}

impl BrokerExit {
    /// Reads the exit that `event` reports, if it is one.
    pub fn of(event: &Event) -> Option<BrokerExit> {
        let (broker, reason) = match (&event.kind, event.cause.rule) {
            (EventKind::BrokerStopped { broker, .. }, Rule::DuplicateRegistration) => {
                (*broker, ExitReason::OldSession)
            }
            (EventKind::BrokerStopped { broker, .. }, Rule::RegistrationTimeout) => {
                (*broker, ExitReason::RegistrationTimeout)
            }
            (&EventKind::BrokerExited { broker, hangs, .. }, _) => {
                (broker, ExitReason::LongerLog { hangs })
            }
            _ => return None,
        };
        Some(BrokerExit { broker, reason })
    }
}
