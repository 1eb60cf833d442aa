//! The `traffic` step.
//!
//! [`Action`] cannot gain a variant, so the step is stored as a [`Produce`] with the empty producer
//! name, which no `produce` step can have. Only this module knows that encoding.

use super::value::{Action, Produce, Scenario};
use crate::kafka::ids::Millis;

/// Steady sends in the background: one record after each interval, while the script goes on.
///
/// ```
/// use highwater_core::kafka::ids::Millis;
/// use highwater_core::scenario::{Action, Traffic, print_action};
///
/// let action = Action::from(Traffic::new(Millis(500), Millis(60_000)));
/// assert_eq!(print_action(&action), "traffic every 500ms for 60s");
/// assert_eq!(action.traffic().map(Traffic::sends), Some(120));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Traffic {
    interval: Millis,
    duration: Millis,
}

impl Traffic {
    /// The maximum number of sends in all of a script's `traffic` steps.
    pub const MAX_SENDS: u64 = 5_000;

    /// Describes `traffic every INTERVAL for DURATION`. [`check`](super::check::check) rejects
    /// traffic that sends nothing.
    pub const fn new(interval: Millis, duration: Millis) -> Traffic {
        Traffic { interval, duration }
    }

    /// The time from the step to the first send, and between sends.
    pub const fn interval(self) -> Millis {
        self.interval
    }

    /// How long the traffic lasts. A send that is due exactly at its end is still made.
    pub const fn duration(self) -> Millis {
        self.duration
    }

    /// The number of sends, unless a later `traffic` step replaces this one.
    pub fn sends(self) -> u64 {
        self.duration.0.checked_div(self.interval.0).unwrap_or(0)
    }
}

impl From<Traffic> for Action {
    fn from(traffic: Traffic) -> Action {
        Action::Produce(Produce {
            producer: Some(String::new()),
            records: traffic.sends(),
            timeout: Some(traffic.interval),
            // A duration that saturates is far beyond a script's limit of one day.
            sequence: Some(u32::try_from(traffic.duration.0).unwrap_or(u32::MAX)),
            ..Produce::default()
        })
    }
}

impl Action {
    /// Returns the traffic that this action starts, if it is a `traffic` step.
    pub fn traffic(&self) -> Option<Traffic> {
        match self {
            Action::Produce(call) if call.producer.as_deref() == Some("") => {
                Some(Traffic::new(call.timeout?, Millis(call.sequence?.into())))
            }
            _ => None,
        }
    }

    /// Returns the call of a `produce` step. Unlike a match on [`Action::Produce`], this excludes
    /// `traffic` steps.
    pub fn plain_send(&self) -> Option<&Produce> {
        match self {
            Action::Produce(call) if self.traffic().is_none() => Some(call),
            _ => None,
        }
    }
}

impl Scenario {
    /// Whether the scenario has a `traffic` step.
    pub fn has_traffic(&self) -> bool {
        self.steps
            .iter()
            .any(|step| step.action.traffic().is_some())
    }
}
