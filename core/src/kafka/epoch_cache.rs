//! The leader epoch cache: where each leader epoch begins in a log (`kafka-rules.md` 6.2, KIP-101).

use super::ids::{LeaderEpoch, Offset};
use super::message::DivergingEpoch;

/// A log's `leader-epoch-checkpoint`: epochs with their start offsets, both strictly increasing.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EpochCache(Vec<(LeaderEpoch, Offset)>);

impl EpochCache {
    /// Builds a cache by calling [`assign`](Self::assign) for each entry in order.
    pub fn from_entries(entries: impl IntoIterator<Item = (LeaderEpoch, Offset)>) -> EpochCache {
        let mut cache = EpochCache::default();
        for (epoch, start) in entries {
            cache.assign(epoch, start);
        }
        cache
    }

    /// Records that `epoch` begins at `start`, and returns whether an entry was added
    /// (`LeaderEpochFileCache.assign`).
    ///
    /// Does nothing if `epoch` is already the latest and begins at or before `start`. Otherwise
    /// first removes the entries that would break the order.
    pub fn assign(&mut self, epoch: LeaderEpoch, start: Offset) -> bool {
        if self
            .0
            .last()
            .is_some_and(|&(last_epoch, last_start)| last_epoch == epoch && start >= last_start)
        {
            return false;
        }

        while self
            .0
            .pop_if(|(last_epoch, last_start)| *last_epoch >= epoch || *last_start >= start)
            .is_some()
        {}
        self.0.push((epoch, start));
        true
    }

    /// Returns the largest epoch not above `epoch` and its exclusive end offset, in a log that ends
    /// at `leo` (`LeaderEpochFileCache.endOffsetFor`).
    ///
    /// Both fields of the result are `None` if `epoch` is `None` or newer than every entry. If
    /// `epoch` is older than every entry, the result is `epoch` itself, ending at the first entry's
    /// start offset.
    pub fn end_offset_for(
        &self,
        epoch: impl Into<Option<LeaderEpoch>>,
        leo: Offset,
    ) -> DivergingEpoch {
        let undefined = DivergingEpoch::default();
        let (Some(epoch), Some(latest)) = (epoch.into(), self.latest()) else {
            return undefined;
        };
        if epoch == latest {
            return DivergingEpoch {
                epoch: Some(epoch),
                end_offset: Some(leo),
            };
        }

        let index = self.after(epoch);
        let Some((_, next_start)) = self.0.get(index) else {
            return undefined;
        };
        let floor = self.0[..index].last().map_or(epoch, |&(known, _)| known);
        DivergingEpoch {
            epoch: Some(floor),
            end_offset: Some(*next_start),
        }
    }

    /// Removes the entries that begin at or after `end` (`LeaderEpochFileCache.truncateFromEnd`).
    /// Does nothing for `None`.
    pub fn truncate_from_end(&mut self, end: impl Into<Option<Offset>>) {
        let Some(end) = end.into() else { return };
        let kept = self.0.partition_point(|&(_, start)| start < end);
        self.0.truncate(kept);
    }

    /// Makes the epoch that contains `start` begin there, and removes earlier entries
    /// (`LeaderEpochFileCache.truncateFromStart`). Does nothing for `None`.
    pub fn truncate_from_start(&mut self, start: impl Into<Option<Offset>>) {
        let Some(start) = start.into() else { return };
        let index = self.0.partition_point(|&(_, begins)| begins <= start);
        self.0.drain(..index.saturating_sub(1));
        if index > 0
            && let Some((_, first_start)) = self.0.first_mut()
        {
            *first_start = start;
        }
    }

    /// Drops every entry.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// The latest epoch, if the cache has any (`LeaderEpochFileCache.latestEpoch`).
    pub fn latest(&self) -> Option<LeaderEpoch> {
        self.0.last().map(|&(epoch, _)| epoch)
    }

    /// The start offset of `epoch`, if it is in the cache.
    pub fn start_of(&self, epoch: LeaderEpoch) -> Option<Offset> {
        let &(_, start) = self.0.iter().find(|(known, _)| *known == epoch)?;
        Some(start)
    }

    /// The entries: each epoch with its start offset, both strictly increasing.
    pub fn entries(&self) -> &[(LeaderEpoch, Offset)] {
        &self.0
    }

    /// The largest epoch below `epoch`, or the second-latest epoch if `epoch` is `None`
    /// (`LeaderEpochFileCache.previousEpoch`).
    pub fn previous_epoch(&self, epoch: impl Into<Option<LeaderEpoch>>) -> Option<LeaderEpoch> {
        let below = epoch.into().or(self.latest())?;
        self.0
            .iter()
            .rev()
            .map(|&(known, _)| known)
            .find(|known| *known < below)
    }

    /// The index of the first entry above `epoch`.
    fn after(&self, epoch: LeaderEpoch) -> usize {
        self.0.partition_point(|&(known, _)| known <= epoch)
    }
}
