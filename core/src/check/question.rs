//! The input of the model checker's search: the settings, the allowed faults, the bounds and the
//! properties to check.

use super::property::PropertySet;
use crate::kafka::settings::Settings;

/// A kind of fault that a search may inject, if its fault budget allows that kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// A process dies, and its log survives in the page cache. The controller notices immediately.
    Crash,
    /// A process dies and an unflushed suffix of its log, of any length, is gone.
    PowerLoss,
    /// A controlled shutdown.
    CleanShutdown,
    /// The controller ends the session of a live broker.
    Fence,
    /// A follower restarts so that the controller never notices that it was down.
    Bounce,
    /// Like `Bounce`, but the follower also loses an unflushed suffix of its log.
    BouncePowerLoss,
    /// Leadership is moved to another ISR member without a failure.
    Move,
    /// The producer resends an unacknowledged record.
    Retry,
    /// A fetch response is lost.
    LostFetchResponse,
    /// An AlterPartition response is lost.
    LostAlterPartitionResponse,
}

impl Fault {
    /// Every kind of fault.
    pub const ALL: [Fault; 10] = [
        Fault::Crash,
        Fault::PowerLoss,
        Fault::CleanShutdown,
        Fault::Fence,
        Fault::Bounce,
        Fault::BouncePowerLoss,
        Fault::Move,
        Fault::Retry,
        Fault::LostFetchResponse,
        Fault::LostAlterPartitionResponse,
    ];

    /// The name used in fault lists and test cases.
    pub fn name(self) -> &'static str {
        match self {
            Fault::Crash => "crash",
            Fault::PowerLoss => "power_loss",
            Fault::CleanShutdown => "clean_shutdown",
            Fault::Fence => "fence",
            Fault::Bounce => "bounce",
            Fault::BouncePowerLoss => "bounce_power_loss",
            Fault::Move => "move",
            Fault::Retry => "retry",
            Fault::LostFetchResponse => "lost_fetch_response",
            Fault::LostAlterPartitionResponse => "lost_alter_partition_response",
        }
    }

    /// Looks up a fault by its name or a short form such as `power` or `clean`.
    pub fn from_name(name: &str) -> Option<Fault> {
        let name = name.to_ascii_lowercase().replace('-', "_");
        let short = match name.as_str() {
            "power" => Some(Fault::PowerLoss),
            "clean" => Some(Fault::CleanShutdown),
            "bounce_power" => Some(Fault::BouncePowerLoss),
            "lost_fetch" => Some(Fault::LostFetchResponse),
            "lost_alter_partition" => Some(Fault::LostAlterPartitionResponse),
            _ => None,
        };
        short.or_else(|| Fault::ALL.into_iter().find(|fault| fault.name() == name))
    }

    /// The position of this fault's four-bit count in a [`Budget`].
    pub(super) fn shift(self) -> u32 {
        self as u32 * 4
    }
}

/// An error in a list of faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoBudget {
    /// An unknown fault name. See [`Fault::name`].
    Kind(String),
    /// A fault's name and the invalid count given for it. A count must be 0 to [`Budget::MOST`], or
    /// `unbounded`.
    Times(String, String),
}

/// How often each kind of fault may happen: at most [`Budget::MOST`] times, or any number of times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Budget(u64);

impl Budget {
    /// The largest number of times that a fault can be allowed, short of allowing it without limit.
    pub const MOST: u8 = 14;
    /// Each fault has a four-bit count, whose highest value means "any number of times".
    const UNBOUNDED: u64 = 15;
    const COUNT_MASK: u64 = 0b1111;

    /// A budget that allows no faults.
    pub const NONE: Budget = Budget(0);

    /// Parses a list such as `crash=1,power=2,fence=unbounded`. A name without a count means 1, and
    /// an empty list allows no faults.
    ///
    /// # Errors
    ///
    /// The first invalid name or count.
    pub fn read(list: &str) -> Result<Budget, NoBudget> {
        let mut faults = Budget::NONE;
        for item in list.split(',').filter(|item| !item.is_empty()) {
            let (name, times) = item.split_once('=').unwrap_or((item, "1"));
            let fault = Fault::from_name(name).ok_or_else(|| NoBudget::Kind(name.to_owned()))?;
            faults = match times.parse::<u8>() {
                Ok(times) if times <= Budget::MOST => faults.with(fault, times),
                _ if times == "unbounded" => faults.with_unbounded(fault),
                _ => return Err(NoBudget::Times(name.to_owned(), times.to_owned())),
            };
        }
        Ok(faults)
    }

    /// Allows `fault` up to `times` times, capped at [`Budget::MOST`].
    pub fn with(self, fault: Fault, times: u8) -> Budget {
        self.put(fault, u64::from(times.min(Budget::MOST)))
    }

    /// Allows `fault` any number of times.
    pub fn with_unbounded(self, fault: Fault) -> Budget {
        self.put(fault, Budget::UNBOUNDED)
    }

    /// How often `fault` is allowed, or `None` if it is unbounded.
    pub fn budget(self, fault: Fault) -> Option<u8> {
        let left = self.left(fault);
        (left != Budget::UNBOUNDED).then_some(left as u8)
    }

    /// Whether the budget allows at least one more occurrence of `fault`.
    pub(super) fn allows(self, fault: Fault) -> bool {
        self.left(fault) > 0
    }

    /// The budget that remains after one occurrence of `fault`.
    pub(super) fn after(self, fault: Fault) -> Budget {
        match self.left(fault) {
            0 | Budget::UNBOUNDED => self,
            left => self.put(fault, left - 1),
        }
    }

    pub(super) fn bits(self) -> u64 {
        self.0
    }

    pub(super) fn from_bits(bits: u64) -> Budget {
        Budget(bits)
    }

    fn left(self, fault: Fault) -> u64 {
        (self.0 >> fault.shift()) & Budget::COUNT_MASK
    }

    fn put(self, fault: Fault, value: u64) -> Budget {
        Budget((self.0 & !(Budget::COUNT_MASK << fault.shift())) | (value << fault.shift()))
    }
}

/// The limits that keep the state space finite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bounds {
    /// The maximum number of records produced.
    pub records: u8,
    /// The maximum number of leader epochs, including the initial epoch.
    pub epochs: u8,
}

impl Bounds {
    /// The largest allowed bound on the number of records.
    pub const MOST_RECORDS: u8 = 8;
    /// The largest allowed bound on the number of leader epochs.
    pub const MOST_EPOCHS: u8 = 15;
}

/// The input of a search: can these faults violate these properties under these settings?
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The settings to check. Durations and brokers without a replica are ignored.
    pub settings: Settings,
    /// How often each kind of fault may happen.
    pub faults: Budget,
    /// The limits that keep the state space finite.
    pub bounds: Bounds,
    /// The properties to check. The search ends when all are violated or no states remain.
    pub properties: PropertySet,
    /// Whether to merge states that differ only by a permutation of brokers. Results and
    /// counterexample lengths are unaffected.
    pub symmetry: bool,
    /// An optional limit on the total number of faults. Raise it from 0 to find the fewest faults
    /// that cause a violation.
    pub most_faults: Option<u8>,
}

/// The error for a [`Question`] outside the checker's limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidQuestion {
    /// The invalid value.
    pub found: String,
    /// A description of the valid values.
    pub expected: &'static str,
}

impl std::error::Error for InvalidQuestion {}

impl core::fmt::Display for InvalidQuestion {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "{}; expected {}", self.found, self.expected)
    }
}

impl Question {
    /// Creates a search input with the defaults: at most one record and three leader epochs, no
    /// faults, and all properties checked.
    pub fn of(settings: Settings) -> Question {
        Question {
            settings,
            faults: Budget::NONE,
            bounds: Bounds {
                records: 1,
                epochs: 3,
            },
            properties: PropertySet::all(),
            symmetry: false,
            most_faults: None,
        }
    }

    /// Checks that the question is within the checker's limits.
    ///
    /// # Errors
    ///
    /// Fails unless it has 1 to 5 replicas, 1 to 8 records, 1 to 15 epochs, a KRaft controller and
    /// at least one property. Unbounded retries also require idempotence.
    pub fn validate(&self) -> Result<(), InvalidQuestion> {
        let wrong = |found: String, expected| Err(InvalidQuestion { found, expected });

        let replicas = self.settings.replicas.len();
        let mut distinct = self.settings.replicas.clone();
        distinct.sort_unstable();
        distinct.dedup();
        if !(1..=5).contains(&replicas) || distinct.len() != replicas {
            return wrong(format!("{replicas} replicas"), "1 to 5 distinct replicas");
        }

        if !(1..=Bounds::MOST_RECORDS).contains(&self.bounds.records) {
            return wrong(format!("{} records", self.bounds.records), "1 to 8");
        }
        if !(1..=Bounds::MOST_EPOCHS).contains(&self.bounds.epochs) {
            return wrong(format!("{} epochs", self.bounds.epochs), "1 to 15");
        }

        if self.settings.rules.controller != crate::kafka::rules::ControllerKind::KRaft {
            return wrong(
                "rule.controller=zookeeper".to_owned(),
                "kraft, the only controller that the checker supports; use rule.truncation for an older release's truncation",
            );
        }
        if self.faults.budget(Fault::Retry).is_none() && !self.settings.idempotence {
            return wrong(
                "retry unbounded without idempotence".to_owned(),
                "a number, or enable.idempotence=true: otherwise logs grow without limit",
            );
        }
        if self.properties.is_empty() {
            return wrong("no property".to_owned(), "at least one");
        }
        Ok(())
    }
}
