//! Leads a newcomer through a loss in live play: set `acks` to 1, stall a follower, crash the
//! leader, and set `acks` to all. The next step follows from the present, so nothing is stored.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::settings::Acks;
use highwater_i18n::{Text, say};
use highwater_summary::ReplicaRole;

use super::Session;
use super::present::Present;
use crate::controls::{Button, Buttons};

/// A suggestion for the next step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub words: String,
    /// The value of `acks` that follows the words, as a link that applies it.
    pub acks: Option<&'static str>,
}

impl Session {
    /// `None` outside live play, in a comparison, or if no step applies.
    ///
    /// It names only `buttons`, and `acks` only if the reader has that toggle.
    pub fn hint(&self, text: &Text, buttons: Buttons, has_acks: bool) -> Option<Hint> {
        let now = self.present()?;
        if self.compared.is_some() || !self.errors.is_empty() {
            return None;
        }
        let plain = |words| Hint { words, acks: None };
        if self.has_traffic_ended() {
            return Some(plain(say!(text, NowTrafficEnded)));
        }

        let result = &self.result;
        let acks = self.scenario.settings.acks;
        let events = result.run.events_before(now) as u32;
        if result.summary.losses.count_before(EventId(events)) > 0 {
            return (has_acks && acks != Acks::All).then(|| Hint {
                words: say!(text, RecipeRaiseAcks, setting = ""),
                acks: Some("all"),
            });
        }

        if !buttons.has(Button::Pause) || !buttons.has(Button::Crash) {
            return None;
        }

        // Stall the follower that the controller would elect.
        let status = result.index().status_after_events(events);
        let leader = status.partition.leader?;
        let mut replicas = status.partition.replicas.iter().copied();
        let successor = replicas.find(|id| status.role_of(*id) == ReplicaRole::InSync)?;
        if status.fault_of(leader).is_some() || !self.is_sending() {
            return None;
        }

        if acks != Acks::Leader {
            let is_healthy = Present::new(text, result, now).is_before_any_fault();
            let lower_acks = has_acks.then(|| say!(text, RecipeLowerAcks, setting = ""));
            let first_steps = [say!(text, LiveTryFault)].into_iter().chain(lower_acks);
            is_healthy.then(|| Hint {
                words: text.sentences(first_steps),
                acks: has_acks.then_some("1"),
            })
        } else if status.paused.contains(successor) {
            Some(plain(say!(text, RecipeCrash, broker = leader)))
        } else {
            let is_healthy = status.fault_of(successor).is_none();
            is_healthy.then(|| plain(say!(text, RecipeStall, broker = successor)))
        }
    }
}
