//! A follower's decision about where to truncate its log.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::rules::Truncation;
use highwater_diagram::part::Mask;
use highwater_i18n::say;

use super::{Decision, LineWriter, with_lower_marked};

const OWN_OFFSETS: &[Mask] = &[Mask::FollowerHw, Mask::FollowerLeo];

impl LineWriter<'_> {
    pub(super) fn truncation(self, broker: BrokerId, to: Offset) -> Option<Decision> {
        match self.cause().rule {
            // The values are in the `Diverged` event, which comes directly before.
            Rule::FollowerTruncate => {
                let event = self.earlier().next()?;
                LineWriter { event, ..self }.divergence(broker, to)
            }
            Rule::TruncateToHw => {
                let hw = self.cause().offset(Quantity::Hw(broker))?;
                let line = say!(self.text, DecisionTruncateToHw, hw, to);
                Some(Decision::of_broker(broker, OWN_OFFSETS, line))
            }
            _ => None,
        }
    }

    pub(super) fn divergence(self, broker: BrokerId, to: Offset) -> Option<Decision> {
        let leader_end = self.cause().offset(Quantity::DivergingEnd)?;
        let own_end = self.cause().offset(Quantity::OwnEpochEnd);
        let epoch = self.cause().value(Quantity::DivergingEpoch)?;

        // A follower that lacks the leader's epoch ignores the leader's offset, and asks again.
        if to > leader_end {
            return None;
        }

        let result = if self.event.removes_nothing() {
            say!(self.text, DecisionKeepLog)
        } else {
            say!(self.text, DecisionTruncate, to)
        };
        let names_epoch = self.rules().truncation != Truncation::LeaderEpoch;
        let line = if names_epoch
            && let (Value::LeaderEpoch(Some(epoch)), Some(own_end)) = (epoch, own_end)
        {
            let [leader, own] = with_lower_marked(leader_end, own_end);
            say!(self.text, DecisionEpochEnds, epoch, leader, own, result)
        } else {
            // Before KIP-279 the response names no epoch, so the follower can only compare its LEO.
            let [leader, leo] =
                with_lower_marked(leader_end, self.cause().offset(Quantity::Leo(broker))?);
            say!(self.text, DecisionUnnamedEpochEnds, leader, leo, result)
        };
        Some(Decision::of_broker(
            broker,
            &[Mask::Epochs, Mask::FollowerLeo],
            line,
        ))
    }

    /// A truncation to the HW that removes nothing has no event, so this line belongs to the change
    /// of role.
    pub(super) fn nothing_above_hw(self, follower: BrokerId) -> Option<Decision> {
        if self.rules().truncation != Truncation::HighWatermark {
            return None;
        }

        let has_truncated = self.run.events[self.event.id.0 as usize..]
            .iter()
            .take_while(|event| event.at == self.event.at)
            .any(|event| matches!(event.kind, EventKind::Truncated { broker, .. } if broker == follower));
        let state = self.state();
        let log = &state.cluster().broker(follower)?.log;
        if has_truncated || log.hw() < log.leo() {
            return None;
        }

        let line = say!(
            self.text,
            DecisionNothingAboveHw,
            hw = log.hw(),
            leo = log.leo()
        );
        Some(Decision::of_broker(follower, OWN_OFFSETS, line))
    }
}
