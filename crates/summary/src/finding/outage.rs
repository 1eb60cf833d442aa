//! The outages and waits of a run.

use std::ops::Range;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};

use crate::answer::Part;
use crate::cause::Phase;
use crate::client_delay::ClientDelay;
use crate::entry::Entry;
use crate::exit::ExitReason;
use crate::interval::Period;
use crate::outages::Service;
use crate::prevention::Traffic;
use crate::timeout::Timeout;

/// How long a client waited, what for, or what will end the wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutageFinding {
    /// The longest outage of writes or reads (`part`).
    Outage {
        part: Part,
        period: Period,
        is_idle: bool,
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
    /// What a failed send waited for, if no outage explains it.
    Because(Phase),
    /// An outage that the list of the result leaves out, and the entry whose event began it.
    OtherOutage {
        service: Service,
        period: Period,
        began: Option<Box<Entry>>,
    },
    /// A client that the list of the result is not about, and why it still waits when the run ends.
    StillStopped(Service, Phase),
    /// This stale leader serves `traffic` when the run ends, but the next metadata refresh begins
    /// an endless outage.
    OutageAtRefresh {
        broker: BrokerId,
        traffic: Traffic,
        timeout: Timeout,
    },
    /// These brokers kept running, because their controlled shutdown reached no controller.
    ShutdownBlocked(BrokerSet),
    /// These brokers exited, and have not started since.
    Exited {
        brokers: BrokerSet,
        reason: ExitReason,
        session: Timeout,
    },
    /// A `start` step did nothing, because its broker was still shutting down.
    StartIgnored { broker: BrokerId, at: Millis },
    /// The ISR fell below the minimum, but no write used `acks=all`.
    MinIsrUnenforced,
}
