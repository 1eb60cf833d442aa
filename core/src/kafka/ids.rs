//! Newtypes that keep identifiers, offsets, epochs and milliseconds from being mixed up.

use core::fmt;

use smallvec::SmallVec;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "json", derive(serde::Serialize, serde::Deserialize))]
        pub struct $name(pub $inner);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

number! {
    /// A broker's `node.id`.
    BrokerId(u32)
}
number! {
    /// A position in the log. An end offset is exclusive: the offset of the next record.
    /// Kafka's "-1 = unknown" is `Option::None`.
    Offset(u64)
}
number! {
    /// The partition's leader epoch. It increases by 1 with each `PartitionChangeRecord` that sets
    /// the leader.
    LeaderEpoch(u32)
}
number! {
    /// The version of the partition's state at the controller. It increases by 1 with each
    /// `PartitionChangeRecord`.
    PartitionEpoch(u32)
}
number! {
    /// A broker's registration epoch (KIP-903 compares it when a replica joins the ISR).
    BrokerEpoch(u64)
}
number! {
    /// Milliseconds: an instant since the start of the run, or a duration.
    Millis(u64)
}
number! {
    /// An idempotent producer's id.
    ProducerId(u64)
}
number! {
    /// Identifies a produce call: one batch passed to a producer. Calls are numbered in order,
    /// from 0.
    SendId(u32)
}
number! {
    /// Identifies a message between two nodes. Messages are numbered in sending order, from 0.
    MessageId(u32)
}
number! {
    /// An index into `Run::events`.
    EventId(u32)
}
number! {
    /// An offset in the controller's metadata log.
    MetadataOffset(u64)
}

impl Offset {
    /// Adds `count` records, saturating on overflow.
    pub fn plus(self, count: u64) -> Offset {
        Offset(self.0.saturating_add(count))
    }

    /// The number of records from `earlier` to this offset, saturating at 0.
    pub fn since(self, earlier: Offset) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

impl Millis {
    /// This instant plus a duration; saturates instead of overflowing.
    pub fn plus(self, duration: Millis) -> Millis {
        Millis(self.0.saturating_add(duration.0))
    }

    /// The duration since `earlier`, saturating at 0.
    pub fn since(self, earlier: Millis) -> Millis {
        Millis(self.0.saturating_sub(earlier.0))
    }
}

impl LeaderEpoch {
    /// The next leader epoch; saturates.
    pub fn next(self) -> LeaderEpoch {
        LeaderEpoch(self.0.saturating_add(1))
    }
}

impl PartitionEpoch {
    /// The next partition epoch; saturates.
    pub fn next(self) -> PartitionEpoch {
        PartitionEpoch(self.0.saturating_add(1))
    }
}

/// A set of brokers, kept in ascending order (ISR and ELR order means nothing in Kafka).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BrokerSet(SmallVec<BrokerId, 4>);

impl BrokerSet {
    /// The empty set.
    pub const fn new() -> BrokerSet {
        BrokerSet(SmallVec::new())
    }

    /// Whether `broker` is a member.
    pub fn contains(&self, broker: BrokerId) -> bool {
        self.0.contains(&broker)
    }

    /// Adds `broker`. Returns false if it was already a member.
    pub fn insert(&mut self, broker: BrokerId) -> bool {
        match self.0.binary_search(&broker) {
            Ok(_) => false,
            Err(index) => {
                self.0.insert(index, broker);
                true
            }
        }
    }

    /// Removes `broker`. Returns false if it was not a member.
    pub fn remove(&mut self, broker: BrokerId) -> bool {
        match self.0.binary_search(&broker) {
            Ok(index) => {
                self.0.remove(index);
                true
            }
            Err(_) => false,
        }
    }

    /// The members in ascending order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = BrokerId> + '_ {
        self.0.iter().copied()
    }

    /// The number of members.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the set is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The members of either set.
    pub fn union(&self, other: &BrokerSet) -> BrokerSet {
        self.iter().chain(other.iter()).collect()
    }

    /// The members that are not in `other`.
    pub fn minus(&self, other: &BrokerSet) -> BrokerSet {
        self.iter().filter(|b| !other.contains(*b)).collect()
    }

    /// The set without `broker`.
    pub fn without(&self, broker: BrokerId) -> BrokerSet {
        self.iter().filter(|b| *b != broker).collect()
    }
}

impl FromIterator<BrokerId> for BrokerSet {
    fn from_iter<I: IntoIterator<Item = BrokerId>>(brokers: I) -> BrokerSet {
        let mut set = BrokerSet::new();
        for broker in brokers {
            set.insert(broker);
        }
        set
    }
}

impl fmt::Display for BrokerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, broker) in self.iter().enumerate() {
            if index > 0 {
                f.write_str(",")?;
            }
            write!(f, "{broker}")?;
        }
        Ok(())
    }
}

/// The first `most` orders of distinct `brokers`, starting with the given one.
pub(crate) fn permutations(brokers: &[BrokerId], most: usize) -> Vec<Vec<BrokerId>> {
    if brokers.is_empty() {
        return vec![Vec::new()];
    }
    let starting_with = |&first: &BrokerId| {
        let others: Vec<_> = brokers.iter().copied().filter(|id| *id != first).collect();
        let rests = permutations(&others, most).into_iter();
        rests.map(move |rest| [vec![first], rest].concat())
    };
    brokers.iter().flat_map(starting_with).take(most).collect()
}
