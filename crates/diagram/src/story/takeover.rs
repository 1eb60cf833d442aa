//! Bridges the time between an election and the moment at which its winner hears of it.
//!
//! A row can end between the two. In `start 2,3`, broker 2 is elected, and broker 3 restarts in the
//! same millisecond, before the news reaches broker 2. The election's row must still show what the
//! election did: who leads, and that clients are served again.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Run;
use highwater_summary::{NOTICEABLE, ReplicaRole, RunIndex};

/// An election whose winner is running, but does not lead yet.
#[derive(Clone, Copy)]
pub struct Takeover {
    pub winner: BrokerId,
    /// When the winner starts to lead, if that is too soon after the election for a reader to care.
    pub promptly_at: Option<Millis>,
}

impl Takeover {
    /// The takeover that is due after the run's first `events`, in a story that ends at `limit`.
    pub fn after(run: &Run, index: &RunIndex, events: u32, limit: Millis) -> Option<Takeover> {
        let status = index.status_after_events(events);
        let winner = status.partition.leader?;
        if status.role_of(winner) != ReplicaRole::InSync {
            return None;
        }

        let election = index.elections().rfind(|it| it.event.0 < events)?;
        let takeover = election.takeover(run);
        // A leader that has bounced since its election is not its winner anew.
        if takeover.is_some_and(|event| event.id.0 < events) {
            return None;
        }

        let is_prompt = |at: &Millis| at.since(election.at) < NOTICEABLE && *at <= limit;
        Some(Takeover {
            winner,
            promptly_at: takeover.map(|event| event.at).filter(is_prompt),
        })
    }
}
