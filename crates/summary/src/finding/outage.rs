//! The outages and waits of a run.

use std::ops::Range;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::Blocker;

use crate::answer::Part;
use crate::cause::WaitCause;
use crate::client_delay::ClientDelay;
use crate::exit::ExitReason;
use crate::index::Fault;
use crate::interval::Period;
use crate::outages::Service;
use crate::prevention::Traffic;
use crate::timeout::Timeout;

/// How long a client waited, what for, or what will end the wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutageFinding {
    /// Writes or reads (`part`) were unavailable during `period`. `is_longest` marks the longest
    /// outage of that `part`.
    Outage {
        part: Part,
        period: Period,
        is_idle: bool,
        is_longest: bool,
        /// Whether this is an outage of writes during which a send with weaker `acks` succeeded.
        only_acks_all: bool,
    },
    /// The longest wait of a record, for its ack or for the consumer. Waits that lie mostly within
    /// outages do not count.
    Waited {
        part: Part,
        record: u64,
        period: Period,
    },
    /// The records of the start section that were unreadable longest. Some may have waited up to
    /// 10 % less than `period`.
    InitialHidden {
        offsets: Range<Offset>,
        period: Period,
        is_dropped: bool,
    },
    /// Each way to measure a client's delay under traffic. Its tile gives only one.
    Durations(Service, Vec<ClientDelay>),
    /// The wait before this finding is that long only because the model makes a batch of each send.
    Unbatched,
    /// A cause of an outage, a record's wait, a failed send's wait or a hanging transaction.
    Because(WaitCause),
    /// A cause of an outage or a wait, after those of its faults that no earlier finding names.
    Delayed {
        faults: Vec<NamedFault>,
        /// Who waited. `None` if nothing was sent meanwhile.
        traffic: Option<Traffic>,
        cause: WaitCause,
    },
    /// Faults that matter although no [`OutageFinding::Delayed`] names them: they began a loss or an
    /// outage, prolonged an outage, or are unrepaired.
    Faults(Vec<NamedFault>),
    /// Since when writes and reads have been stopped at the end of the run, and why they are now.
    /// With neither time, records are only hidden.
    StillBlocked {
        writes: Option<Millis>,
        reads: Option<Millis>,
        cause: WaitCause,
        /// How many replicas are in sync, if the cause is min ISR.
        in_sync: usize,
    },
    /// An outage that outlasts the run ends when the controller's periodic check elects the
    /// preferred leader.
    EndsAtRebalance(Timeout),
    /// This stale leader serves `traffic` when the run ends, but the next metadata refresh begins
    /// an endless outage.
    OutageAtRefresh {
        broker: BrokerId,
        traffic: Traffic,
        timeout: Timeout,
    },
    /// A timer will remove the present cause of an outage of writes, but this condition then keeps
    /// them stopped.
    WritesStayBlocked(Blocker),
    MustRecover(Repair),
    /// These brokers kept running, because their controlled shutdown reached no controller.
    ShutdownBlocked(BrokerSet),
    /// These brokers exited, and have not started since.
    Exited {
        brokers: BrokerSet,
        reason: ExitReason,
        session: Timeout,
    },
    /// A `start` step did nothing, because its broker was still shutting down.
    StartIgnored {
        broker: BrokerId,
        at: Millis,
    },
    /// This timeout ran out during an outage whose causes do not name it.
    TimeoutInOutage {
        at: Millis,
        timeout: Timeout,
    },
    /// The controller replaced this leader when its session expired, although clients could still
    /// reach it.
    LeaderLostContact {
        broker: BrokerId,
        at: Millis,
        timeout: Timeout,
    },
    /// The replaced leader could not reach these in-sync followers either, so its HW could not
    /// advance.
    CutOffFromFollowers(BrokerSet),
    /// The ISR fell below the minimum, but no write used `acks=all`.
    MinIsrUnenforced,
}

/// A fault that the answer names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedFault {
    pub fault: Fault,
    /// The time of its step, if the run has faults at several times.
    pub at: Option<Millis>,
}

/// All that must recover before `traffic` can resume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub traffic: Traffic,
    pub controller: bool,
    pub producer_link: bool,
    pub all_of: BrokerSet,
    /// How many of `some_of` are needed as well.
    pub needed: usize,
    pub some_of: BrokerSet,
    /// The links of those brokers that are cut or held.
    pub links: Vec<(BrokerId, Node)>,
    /// Those of the brokers that need nothing but their `links`.
    pub healthy: BrokerSet,
    /// The effective `min.insync.replicas`, unless the cause of the outage has given it.
    pub min: Option<u32>,
}
