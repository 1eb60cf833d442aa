//! Assigns each produce call a column: that of its first append, or an extra one if it has no offset.

use highwater_core::kafka::map::Map;

use highwater_core::kafka::ids::{Offset, SendId};

use super::clock::Clock;
use super::history::History;
use super::shape::{Tenths, px};

/// The most columns without an offset; more calls at one time share the last.
const MOST: usize = 5;

/// Where a produce call's marks stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendColumn {
    /// In the columns from this offset on.
    At(Offset),
    /// In a column without offset, counted from 0.
    Nowhere(usize),
}

/// The home of each produce call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SendColumns {
    list: Map<SendId, SendColumn>,
    /// How many columns without offset there are.
    pub homeless: usize,
}

impl SendColumns {
    /// SendColumns for the calls of a whole run. Calls without an append share a column when their marks do not meet.
    pub fn new(history: &History, clock: &Clock) -> SendColumns {
        let mut homes = SendColumns::default();
        let mut bottoms: Vec<Tenths> = Vec::new();
        for send in &history.sends {
            if let Some(base) = send.base() {
                homes.list.insert(send.id, SendColumn::At(base));
                continue;
            }
            let top = clock.y(send.called).saturating_sub(px(14));
            let bottom = clock.y(send.last_mark(history.end)).saturating_add(px(34));
            let free = bottoms.iter().position(|b| *b <= top);
            let place = free.unwrap_or_else(|| bottoms.len().min(MOST - 1));
            match bottoms.get_mut(place) {
                Some(b) => *b = bottom.max(*b),
                None => bottoms.push(bottom),
            }
            homes.list.insert(send.id, SendColumn::Nowhere(place));
        }
        homes.homeless = bottoms.len();
        homes
    }

    /// The home of a call.
    pub fn of(&self, send: SendId) -> Option<SendColumn> {
        self.list.get(&send).copied()
    }
}
