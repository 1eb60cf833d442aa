//! When each timeout that ended a phase of a wait began to count.

use highwater_core::kafka::cause::Quantity;
use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Run;

use super::{Entry, EntryEffect, EntryEvent, EntryList};
use crate::facts::LONG_WAIT;
use crate::timeout::Timeout;

/// The course of a timeout that ended a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Countdown {
    pub timeout: Timeout,
    /// The last reset, such as a broker's last heartbeat.
    pub start: Millis,
    /// The time of the entry. It follows the deadline if the timeout is only checked periodically.
    pub noticed: Millis,
    /// The end of the phase, which shows that the timeout mattered.
    pub phase_end: Millis,
}

impl Countdown {
    pub fn deadline(&self) -> Millis {
        self.start.plus(self.timeout.value)
    }
}

impl EntryList {
    /// The timeouts that ended a phase, in order of time. One whose start no event gives, such as
    /// a transaction's, is left out.
    pub fn countdowns(&self, run: &Run) -> Vec<Countdown> {
        let countdown = |entry: &Entry| {
            let timeout = entry.timeout()?;
            let ends = self.effects().filter_map(|effect| match effect {
                EntryEffect::Wait(_, phase) if phase.timeout == Some(timeout) => phase.period.end,
                _ => None,
            });
            let soon = entry.at..=entry.at.plus(LONG_WAIT);
            Some(Countdown {
                timeout,
                phase_end: ends.filter(|end| soon.contains(end)).min()?,
                start: start_of(run, entry, timeout)?,
                noticed: entry.at,
            })
        };
        self.entries.iter().filter_map(countdown).collect()
    }
}

fn start_of(run: &Run, entry: &Entry, timeout: Timeout) -> Option<Millis> {
    let latest = Millis(entry.at.0.checked_sub(timeout.value.0)?);
    let Some(period) = timeout.checked_every else {
        return Some(latest);
    };

    // An earlier reset belongs to another countdown, or something else delayed the check.
    let earliest = latest.since(period.plus(LONG_WAIT));
    let past = &run.events[..run.events.partition_point(|event| event.at <= entry.at)];
    let mut recent = past.iter().rev().take_while(|event| event.at >= earliest);
    let reset = recent.find_map(|event| last_reset(entry, event))?;
    (earliest..=latest).contains(&reset).then_some(reset)
}

/// When the timeout of `entry` was last reset, if `event` tells. Of several brokers, the last counts.
fn last_reset(entry: &Entry, event: &Event) -> Option<Millis> {
    let resets = entry.brokers.iter().filter_map(|follower| {
        event.cause.millis(match entry.event {
            Some(EntryEvent::LeftIsr(_)) => Quantity::LastCaughtUp {
                leader: entry.leader?,
                follower,
            },
            _ => Quantity::LastContact(follower),
        })
    });
    resets.max()
}
