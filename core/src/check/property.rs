//! The safety properties that are checked, both in single simulation runs and in the exhaustive
//! search.

use core::fmt;

macro_rules! properties {
    ($($(#[$doc:meta])* $variant:ident = $name:literal $meaning:literal;)*) => {
        /// A safety property of a state or its history.
        ///
        /// The *acting leader* is the controller's chosen leader, provided that it is running and
        /// has entered the current leader epoch.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Property { $($(#[$doc])* $variant,)* }

        impl Property {
            /// Every property, in declaration order.
            pub const ALL: [Property; [$(Property::$variant),*].len()] = [$(Property::$variant,)*];

            /// The name used in reports, test cases and links.
            pub fn name(self) -> &'static str {
                match self { $(Property::$variant => $name,)* }
            }

            /// A one-sentence definition.
            pub fn meaning(self) -> &'static str {
                match self { $(Property::$variant => $meaning,)* }
            }
        }
    };
}

properties! {
    /// The leader has every acknowledged record. This is the main durability guarantee.
    AckedDurable = "AckedDurable"
        "There is no acting leader, or every acknowledged record is in its log.";
    /// Some replica has each acknowledged record. After a violation, even manual recovery is
    /// impossible.
    AckedSomewhere = "AckedSomewhere"
        "Every acknowledged record is in the log of some replica, running or not.";
    /// Every live ISR and ELR member has every acknowledged record. It typically fails shortly
    /// before [`Property::AckedDurable`].
    CandidatesComplete = "CandidatesComplete"
        "Every live member of the controller's ISR and ELR has every acknowledged record.";
    /// The leader has every record that consumers could ever read, including those written with
    /// `acks=1`.
    VisibleSurvives = "VisibleSurvives"
        "There is no acting leader, or its log begins with everything that was ever visible.";
    /// Consumers never see two different records at one offset.
    ReadStable = "ReadStable"
        "No leader ever exposed another record at an offset that was visible before.";
    /// Replicas agree below their HWs. Replication never repairs such a divergence.
    LogsAgreeBelowHw = "LogsAgreeBelowHW"
        "Any two replicas hold the same records below both of their HWs.";
    /// The record batches of a log never go back to an older leader epoch.
    LogEpochsMonotone = "LogEpochsMonotone"
        "Leader epochs never decrease along a log.";
    /// Once a leader's HW reaches the start of its epoch, it covers every record that was ever
    /// visible.
    AppliedHwMonotone = "AppliedHwMonotone"
        "There is no acting leader, or its HW is below its epoch's start, or it covers everything that was ever visible.";
    /// The leader's HW covers every record that was ever visible. This fails temporarily, without
    /// data loss, when a follower with an older HW is elected.
    NaiveHwMonotone = "NaiveHwMonotone"
        "There is no acting leader, or its HW covers everything that was ever visible.";
    /// The leader's HW waits for every replica that the controller could elect as leader.
    EffIsrSuperset = "EffIsrSuperset"
        "The acting leader's ISR is below the min ISR, or its maximal ISR contains the controller's ISR and ELR.";
    /// The controller's leader is always in its ISR.
    LeaderInIsr = "LeaderInIsr"
        "The controller names no leader, or one that is in its ISR.";
    /// Consumers never see the same record at two offsets.
    NoDupVisible = "NoDupVisible"
        "No record was ever visible at two offsets.";
    /// No two brokers ever lead in the same leader epoch.
    OneLeaderPerEpoch = "OneLeaderPerEpoch"
        "No two brokers ever led in the same leader epoch.";
    /// A broker's leader epoch never decreases while its process runs.
    EpochMonotone = "EpochMonotone"
        "The leader epoch that a running broker knows never goes back.";
}

impl Property {
    /// Looks up a property by name, ignoring case.
    pub fn from_name(name: &str) -> Option<Property> {
        Property::ALL
            .into_iter()
            .find(|property| property.name().eq_ignore_ascii_case(name))
    }

    fn bit(self) -> u16 {
        1 << (self as u16)
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A set of properties.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PropertySet(u16);

impl PropertySet {
    /// The empty set.
    pub const EMPTY: PropertySet = PropertySet(0);

    /// The set of all properties.
    pub fn all() -> PropertySet {
        Property::ALL.into_iter().collect()
    }

    /// Whether `property` is a member.
    pub fn contains(self, property: Property) -> bool {
        self.0 & property.bit() != 0
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Adds `property`.
    pub fn insert(&mut self, property: Property) {
        self.0 |= property.bit();
    }

    /// Removes `property`.
    pub fn remove(&mut self, property: Property) {
        self.0 &= !property.bit();
    }

    /// The members of either set.
    pub fn union(self, other: PropertySet) -> PropertySet {
        PropertySet(self.0 | other.0)
    }

    /// The members of both sets.
    pub fn intersection(self, other: PropertySet) -> PropertySet {
        PropertySet(self.0 & other.0)
    }

    /// The members that are not in `other`.
    pub fn minus(self, other: PropertySet) -> PropertySet {
        PropertySet(self.0 & !other.0)
    }

    /// The members, in the order of [`Property::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Property> {
        Property::ALL
            .into_iter()
            .filter(move |property| self.contains(*property))
    }
}

impl FromIterator<Property> for PropertySet {
    fn from_iter<I: IntoIterator<Item = Property>>(properties: I) -> PropertySet {
        let mut set = PropertySet::EMPTY;
        for property in properties {
            set.insert(property);
        }
        set
    }
}

impl fmt::Debug for PropertySet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lead_back_and_are_distinct() {
        for (index, property) in Property::ALL.into_iter().enumerate() {
            assert_eq!(property as usize, index);
            assert_eq!(Property::from_name(property.name()), Some(property));
        }
        assert_eq!(
            Property::from_name("LogsAgreeBelowHw"),
            Some(Property::LogsAgreeBelowHw)
        );
        assert_eq!(Property::from_name("Acked"), None);
    }

    #[test]
    fn a_set_has_what_was_put_into_it() {
        let mut set = PropertySet::EMPTY;
        set.insert(Property::ReadStable);
        set.insert(Property::AckedDurable);
        assert!(set.contains(Property::ReadStable) && !set.contains(Property::LeaderInIsr));
        let members: Vec<Property> = set.iter().collect();
        assert_eq!(members, [Property::AckedDurable, Property::ReadStable]);
        assert_eq!(set.union(PropertySet::all()), PropertySet::all());
        assert_eq!(set.minus(set), PropertySet::EMPTY);
        set.remove(Property::ReadStable);
        assert_eq!(set, [Property::AckedDurable].into_iter().collect());
    }
}
