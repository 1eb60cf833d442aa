//! A broker's decisions about its HW, its LSO and the ISR.
//!
//! Each returns `None` if the event lacks a value that its line needs. `reveals` lists the values
//! that the line prints, so that it is never shown while a question masks one of them.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Offset};
use highwater_diagram::part::Mask;
use highwater_i18n::{arg, say};

use super::{Decision, LineWriter, marked_if, time_and_limit, with_lower_marked};

impl LineWriter<'_> {
    pub(super) fn hw(self, broker: BrokerId, hw: Offset) -> Option<Decision> {
        let (reveals, line): (&[Mask], _) = match self.cause().rule {
            Rule::LeaderHw => {
                let list = self.known_leos(broker)?;
                let line = if matches!(self.event.kind, EventKind::HwHeld { .. }) {
                    say!(self.text, DecisionHwStays, list, hw)
                } else {
                    say!(self.text, DecisionHwMoves, list, hw)
                };
                (&[Mask::LeaderHw, Mask::LeaderLeo, Mask::ReportedLeo], line)
            }
            Rule::HwFreeze => {
                let n = self.cause().brokers(Quantity::CommittedIsr(broker))?.len();
                let min = self.min_isr(broker)?;
                let line = say!(self.text, DecisionHwBelowMinIsr, n, min, hw);
                (&[Mask::LeaderHw, Mask::Isr], line)
            }
            Rule::FollowerHw => {
                let [leader, leo] = with_lower_marked(
                    self.cause().offset(Quantity::ResponseHw)?,
                    self.cause().offset(Quantity::Leo(broker))?,
                );
                let line = say!(self.text, DecisionFollowerHw, leader, leo, hw);
                (&[Mask::LeaderHw, Mask::FollowerHw, Mask::FollowerLeo], line)
            }
            _ => return None,
        };
        Some(Decision::of_broker(broker, reveals, line))
    }

    /// Lists the LEOs that limit the leader's HW, with the lowest marked.
    fn known_leos(self, leader: BrokerId) -> Option<String> {
        let own = self.cause().offset(Quantity::Leo(leader))?;
        let mut followers = Vec::new();
        for number in &self.cause().numbers {
            if let Quantity::FollowerLeo { follower, .. } = number.quantity {
                followers.push((follower, self.cause().offset(number.quantity)));
            }
        }

        // An unknown LEO is lower than any offset.
        let lowest = followers
            .iter()
            .map(|(_, leo)| *leo)
            .fold(Some(own), Ord::min);
        let marked = |leo| marked_if(Some(leo) == lowest, leo);

        let mut list = say!(self.text, DecisionOwnLeo, leo = marked(own));
        for (broker, leo) in followers {
            let item = match leo {
                Some(leo) => say!(self.text, DecisionKnownLeo, broker, leo = marked(leo)),
                None => say!(self.text, DecisionUnknownLeo, broker),
            };
            list = say!(self.text, ListMore, a = list, b = item);
        }
        Some(list)
    }

    /// An LSO that stays has no event, so this line belongs to a change of the leader's HW.
    pub(super) fn lso(self) -> Option<Decision> {
        let EventKind::HwChanged {
            broker,
            leads: true,
            ..
        } = self.event.kind
        else {
            return None;
        };
        let state = self.state();
        let log = &state.cluster().broker(broker)?.log;

        let line = match log.first_unstable() {
            Some(first) => {
                let [offset, hw] = with_lower_marked(first, log.hw());
                say!(self.text, DecisionLsoHeld, offset, hw, lso = log.lso())
            }
            None => say!(self.text, DecisionLsoAtHw, hw = log.hw(), lso = log.lso()),
        };
        Some(Decision::of_broker(
            broker,
            &[Mask::Lso, Mask::LeaderHw],
            line,
        ))
    }

    pub(super) fn isr_shrink(self, leader: BrokerId, removed: &BrokerSet) -> Option<Decision> {
        let caught_up = |follower| {
            self.cause()
                .millis(Quantity::LastCaughtUp { leader, follower })
        };
        let latest = removed.iter().filter_map(caught_up).max()?;
        let [time, limit] = time_and_limit(
            self.event.at.since(latest),
            self.cause().millis(Quantity::LagTimeMax)?,
        );

        let brokers = arg::broker_list(removed);
        let line = say!(self.text, DecisionShrink, brokers, time, limit);
        Some(Decision::of_broker(leader, &[Mask::Isr], line))
    }

    pub(super) fn isr_expansion(self, leader: BrokerId, follower: BrokerId) -> Option<Decision> {
        let leo = self
            .cause()
            .offset(Quantity::FollowerLeo { leader, follower })?;
        let hw = self.cause().offset(Quantity::Hw(leader))?;
        let start = self.cause().offset(Quantity::EpochStart(leader))?;

        // The follower must reach both offsets, so the line names the higher.
        let line = if self.rules().epoch_start_rule && start > hw {
            say!(
                self.text,
                DecisionExpandAtEpoch,
                broker = follower,
                leo,
                start
            )
        } else {
            say!(self.text, DecisionExpand, broker = follower, leo, hw)
        };
        let reveals = &[Mask::Isr, Mask::LeaderHw, Mask::FollowerLeo];
        Some(Decision::of_broker(leader, reveals, line))
    }
}
