//! Whether an imported cluster is safe, at risk or unknown, and the reasons why.

use serde::{Deserialize, Serialize};

use crate::finding::Status;
use crate::location::Location;
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::Majority;

/// Whether the cluster withstands one crash, or the requested shutdown. Ordered worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ImportAnswer {
    /// There is a risk under every plausible value of the unknown settings.
    Risk,
    /// The input does not show enough to decide between "safe" and "at risk".
    Unknown,
    /// The input is complete, and no plausible value gives a risk.
    Safe,
}

/// The event after which the controller quorum loses, or may lose, its majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuorumTrigger {
    /// No event: the majority is lost or in doubt already.
    Now,
    /// The shutdown of the nodes that the user selected.
    Stop,
    /// The failure of one more node.
    Failure,
}

/// Why the answer is not "safe".
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// The shutdown makes this many partitions go offline, fall below min ISR or lose records.
    StopHarms(usize),
    /// The controller quorum's majority is lost or in doubt, either now or after the given event.
    Quorum(QuorumTrigger, Majority),
    /// This many of the partitions that were read have this status.
    Partitions(Status, usize),
    /// This many topics, whose partitions are not in the input, have settings that would not
    /// survive the loss of one broker.
    WeakTopics(usize),
    /// One crash or network partition can lose a record.
    LosesRecord,
    /// The deployment is at risk whatever the state of its partitions, for example because of
    /// ephemeral storage.
    Hazard(Problem),
    /// The input shows something that the answer may depend on, but that was not checked.
    Unchecked(Problem),
    /// This line belongs to an unrecognized chart, wrapper, image or application, so its settings
    /// may not reach Kafka.
    UnknownSoftware(Location),
    /// This line configures known software in a way that may not take effect.
    UncertainConfig(Location, UncertainConfig),
    /// These nodes have no known rack, so they may be in the stopped zones. Stopping them too would
    /// not be safe.
    UnknownRacks(Vec<u32>),
    /// Part of the input is missing or unreadable.
    Damaged,
    /// The command on this line lists only some topics or partitions.
    Filtered(Location),
    /// A filter may have removed signs of trouble from the output at this line.
    Piped(Location),
    /// The command on this line has no output in the input.
    NoOutput(Location),
    /// This is the first line of output that no reader understood.
    UnreadOutput(Location),
    /// The command on this line may leave out containers or pods that have stopped.
    OmitsStopped(Location),
    /// This line lists something that started within the last minute, so the ISRs may be stale.
    RecentStart(Location),
    /// The listing that starts on this line has fewer brokers than the description.
    ShortListing(Location),
    /// The command on this line may have changed the cluster in a way that the output does not
    /// show.
    Changed(Location),
    /// This line shows that a server is down, but not its node id.
    UnnamedOutage(Location),
    /// The list of running nodes on this line has none of the brokers that hold the partitions.
    NoBrokerListed(Location),
    /// A voter is behind, the input does not say which, and it may be a broker that an ISR still
    /// lists.
    UnnamedLag,
    /// Some partitions are known only from log lines.
    OnlyLogs,
    /// The answer needs the state of the partitions, but the input describes none.
    NoPartitions,
    /// Every topic is ignored.
    AllIgnored,
    /// The answer may depend on this setting, whose value is missing from the input or unreadable.
    UnknownSetting(String),
    /// A partition that could not be simulated, and how many of its replicas stay in sync.
    NotSimulated(String, usize),
}

impl Reason {
    /// Whether this reason shows a definite risk (`Risk`) or only leaves doubt (`Unknown`). Never
    /// returns `Safe`.
    pub fn answer(&self) -> ImportAnswer {
        match self {
            Reason::StopHarms(_)
            | Reason::Quorum(_, Majority::Lost)
            | Reason::Partitions(..)
            | Reason::WeakTopics(_)
            | Reason::LosesRecord
            | Reason::Hazard(_) => ImportAnswer::Risk,
            _ => ImportAnswer::Unknown,
        }
    }

    /// Risks come before doubts. Storage is the last of each, because files for development often
    /// have none, and it would hide the reasons that their authors ask about.
    fn rank(&self) -> (ImportAnswer, bool) {
        let is_about_storage = match self {
            Reason::Hazard(problem) | Reason::Unchecked(problem) => problem.is_about_storage(),
            _ => false,
        };
        (self.answer(), is_about_storage)
    }
}

/// The risks and doubts found in a cluster or a planned shutdown. [`Assessment::answer`] reduces
/// them to one result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assessment {
    /// The reasons, with risks before unknowns. Empty if the answer is "safe".
    pub reasons: Vec<Reason>,
}

impl Assessment {
    /// The worst answer of any reason: a known risk outweighs anything unknown.
    pub fn answer(&self) -> ImportAnswer {
        self.reasons
            .first()
            .map_or(ImportAnswer::Safe, Reason::answer)
    }

    /// Adds a reason, keeping risks before unknowns. A duplicate is ignored.
    pub fn add(&mut self, reason: Reason) {
        if !self.reasons.contains(&reason) {
            let index = self
                .reasons
                .partition_point(|other| other.rank() <= reason.rank());
            self.reasons.insert(index, reason);
        }
    }
}
