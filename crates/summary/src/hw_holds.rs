//! Says which follower kept the leader's HW from advancing, and when.

use highwater_core::kafka::ids::BrokerId;

use crate::cause::WaitReason;
use crate::interval::Period;
use crate::waits::{WaitPeriod, Waits};

/// An unbroken period in which the leader's HW waited for one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HwHold {
    pub period: Period,
    /// Whether the leader's failure ended it. The follower has then not caught up.
    pub is_interrupted: bool,
}

impl Waits {
    /// The periods in which the HW waited for `follower`, in order.
    pub fn hw_holds(&self, follower: BrokerId) -> Vec<HwHold> {
        let blames = |wait: &WaitPeriod| {
            wait.by.awaits_followers() && wait.by.blamed_brokers().contains(follower)
        };

        let mut holds: Vec<HwHold> = Vec::new();
        for wait in self.unreadable() {
            let open = holds
                .last_mut()
                .filter(|hold| hold.period.end == Some(wait.start));
            match (open, blames(wait)) {
                (Some(hold), true) => hold.period.end = wait.end,
                (Some(hold), false) => hold.is_interrupted = wait.by.is_leader_failure(),
                (None, true) => holds.push(HwHold {
                    period: wait.period(),
                    is_interrupted: false,
                }),
                (None, false) => {}
            }
        }
        holds
    }
}

impl WaitReason {
    /// Whether the HW waits for the fetches of the [blamed brokers](WaitReason::blamed_brokers).
    fn awaits_followers(&self) -> bool {
        matches!(
            self,
            WaitReason::Followers { .. }
                | WaitReason::JoiningFollowers(_)
                | WaitReason::RemovalNeededController(_)
                | WaitReason::SlowAck(_)
        )
    }

    /// Whether a record waits because its leader is gone.
    fn is_leader_failure(&self) -> bool {
        self.lacks_leader()
            || matches!(
                self,
                WaitReason::LeaderAway { .. }
                    | WaitReason::LeaderCutOff(_)
                    | WaitReason::ClientsCutOff(_)
                    | WaitReason::LateMetadata(_)
            )
    }
}
