//! The events that the search can explore, such as a fetch or a crash, and their 16-bit encoding.

use core::fmt;

use super::question::Fault;
use crate::kafka::ids::BrokerId;

/// An action that the model checker can explore. Brokers are identified by their index in the
/// replica list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Act {
    Produce,
    /// The producer resends the record with this number.
    Retry(u8),
    Fetch,
    FetchLost,
    /// The leader proposes adding this replica to the ISR, or removing it.
    ChangeIsr(u8),
    ChangeIsrLost(u8),
    /// The broker catches up on metadata: it applies the partition changes up to this index in
    /// `State::history`.
    Learn(u8),
    /// A controlled shutdown.
    Clean,
    Crash,
    /// A power loss that leaves this many records in the log.
    PowerLoss(u8),
    Restart,
    Fence,
    Unfence,
    /// Leadership moves to this replica.
    Move,
    /// A restart that the controller does not notice.
    Bounce,
    /// An unnoticed restart that leaves this many records in the log.
    BouncePower(u8),
}

/// An event: the acting replica, its action, and which outcome to take if an election has several
/// possible winners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Choice {
    pub index: u8,
    pub act: Act,
    pub outcome: u8,
}

impl Act {
    /// Returns the action's code and argument, as [`Choice::unpack`] reads them.
    fn parts(self) -> (u16, u8) {
        match self {
            Act::Produce => (0, 0),
            Act::Retry(number) => (1, number),
            Act::Fetch => (2, 0),
            Act::FetchLost => (3, 0),
            Act::ChangeIsr(index) => (4, index),
            Act::ChangeIsrLost(index) => (5, index),
            Act::Learn(position) => (6, position),
            Act::Clean => (7, 0),
            Act::Crash => (8, 0),
            Act::PowerLoss(keep) => (9, keep),
            Act::Restart => (10, 0),
            Act::Fence => (11, 0),
            Act::Unfence => (12, 0),
            Act::Move => (13, 0),
            Act::Bounce => (14, 0),
            Act::BouncePower(keep) => (15, keep),
        }
    }

    /// The fault that this action injects, if any.
    pub fn fault(self) -> Option<Fault> {
        Some(match self {
            Act::Retry(_) => Fault::Retry,
            Act::FetchLost => Fault::LostFetchResponse,
            Act::ChangeIsrLost(_) => Fault::LostAlterPartitionResponse,
            Act::Clean => Fault::CleanShutdown,
            Act::Crash => Fault::Crash,
            Act::PowerLoss(_) => Fault::PowerLoss,
            Act::Fence => Fault::Fence,
            Act::Move => Fault::Move,
            Act::Bounce => Fault::Bounce,
            Act::BouncePower(_) => Fault::BouncePowerLoss,
            _ => return None,
        })
    }
}

impl Choice {
    /// Packs the event into 16 bits: 4 for the kind of action, 3 for the replica index, 5 for the
    /// action's argument and 3 for the election outcome.
    pub fn pack(self) -> u16 {
        let (kind, argument) = self.act.parts();
        kind | u16::from(self.index) << 4
            | u16::from(argument & 31) << 7
            | u16::from(self.outcome) << 12
    }

    pub fn unpack(bits: u16) -> Choice {
        let argument = (bits >> 7 & 31) as u8;
        let act = match bits & 15 {
            0 => Act::Produce,
            1 => Act::Retry(argument),
            2 => Act::Fetch,
            3 => Act::FetchLost,
            4 => Act::ChangeIsr(argument),
            5 => Act::ChangeIsrLost(argument),
            6 => Act::Learn(argument),
            7 => Act::Clean,
            8 => Act::Crash,
            9 => Act::PowerLoss(argument),
            10 => Act::Restart,
            11 => Act::Fence,
            12 => Act::Unfence,
            13 => Act::Move,
            14 => Act::Bounce,
            _ => Act::BouncePower(argument),
        };
        Choice {
            index: (bits >> 4 & 7) as u8,
            act,
            outcome: (bits >> 12) as u8,
        }
    }
}

/// A request of a follower's fetcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    /// OffsetsForLeaderEpoch, to find where the follower's last epoch ends.
    EpochEnd,
    /// A Fetch request.
    Fetch,
    /// ListOffsets, which the follower sends after an OFFSET_OUT_OF_RANGE error.
    Offsets,
}

/// An event in a counterexample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckEvent {
    /// A record is produced to a broker that believes it leads.
    Produce {
        /// The broker that receives the record.
        broker: BrokerId,
        /// The record's number. Records are numbered from 1 in the order in which they are
        /// produced.
        record: u8,
    },
    /// The producer retries a record.
    Retry {
        /// The broker that receives the retry.
        broker: BrokerId,
        /// The number of the record that is sent again.
        record: u8,
    },
    /// A follower fetches.
    Fetch {
        /// The follower.
        broker: BrokerId,
        /// The broker that it fetches from.
        leader: BrokerId,
        /// Whether the fetch response is lost.
        lost: bool,
        /// The requests that the follower sends, in order.
        asked: Vec<Asked>,
    },
    /// The leader proposes adding or removing one ISR member.
    ChangeIsr {
        /// The leader.
        leader: BrokerId,
        /// The replica to add or remove.
        replica: BrokerId,
        /// True if the replica is to be added to the ISR, false if it is to be removed.
        joins: bool,
        /// Whether the controller's AlterPartition response is lost.
        lost: bool,
    },
    /// A broker applies partition metadata that the controller has published.
    Learn {
        /// The broker.
        broker: BrokerId,
        /// The partition leader named in the metadata that the broker reads.
        leader: Option<BrokerId>,
        /// The leader epoch in the metadata that the broker reads. The first epoch is 0.
        epoch: u8,
    },
    /// A broker's process ends.
    Stop {
        /// The broker.
        broker: BrokerId,
        /// Whether the broker shuts down cleanly, crashes or loses power.
        how: StopKind,
    },
    /// A stopped broker starts, registers with the controller and is unfenced.
    Restart {
        /// The broker.
        broker: BrokerId,
    },
    /// The controller ends the session of a live broker.
    Fence {
        /// The broker.
        broker: BrokerId,
    },
    /// A fenced broker is unfenced.
    Unfence {
        /// The broker.
        broker: BrokerId,
    },
    /// Leadership moves to a broker without a failure.
    Move {
        /// The broker that becomes leader.
        broker: BrokerId,
    },
    /// A broker restarts without the controller noticing.
    Bounce {
        /// The broker.
        broker: BrokerId,
        /// The number of records left in the broker's log after the restart, or `None` if it loses
        /// none.
        keep: Option<u8>,
    },
}

impl CheckEvent {
    /// Whether the event is a fault, and so counts towards the search's limit on faults.
    pub fn is_fault(&self) -> bool {
        match self {
            CheckEvent::Retry { .. }
            | CheckEvent::Stop { .. }
            | CheckEvent::Fence { .. }
            | CheckEvent::Move { .. }
            | CheckEvent::Bounce { .. } => true,
            CheckEvent::Fetch { lost, .. } | CheckEvent::ChangeIsr { lost, .. } => *lost,
            CheckEvent::Produce { .. }
            | CheckEvent::Learn { .. }
            | CheckEvent::Restart { .. }
            | CheckEvent::Unfence { .. } => false,
        }
    }
}

/// How a broker's process ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopKind {
    /// Controlled shutdown.
    Clean,
    /// The process is killed. Its unflushed records survive in the page cache.
    Crash,
    /// A power loss that leaves this many records in the log.
    PowerLoss(u8),
}

impl fmt::Display for CheckEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let answer = |lost: bool| if lost { "; the answer is lost" } else { "" };
        match *self {
            CheckEvent::Produce { broker, record } => {
                write!(f, "record {record} is produced to {broker}")
            }
            CheckEvent::Retry { broker, record } => {
                write!(f, "record {record} is sent again, to {broker}")
            }
            CheckEvent::Fetch {
                broker,
                leader,
                lost,
                ..
            } => write!(f, "{broker} fetches from {leader}{}", answer(lost)),
            CheckEvent::ChangeIsr {
                leader,
                replica,
                joins,
                lost,
            } => {
                let verb = if joins { "takes" } else { "drops" };
                let into = if joins { "into" } else { "from" };
                write!(
                    f,
                    "{leader} {verb} {replica} {into} the ISR{}",
                    answer(lost)
                )
            }
            CheckEvent::Learn {
                broker,
                leader,
                epoch,
            } => match leader {
                Some(leader) if leader == broker => {
                    write!(f, "{broker} learns that it leads epoch {epoch}")
                }
                Some(leader) => write!(f, "{broker} learns that {leader} leads epoch {epoch}"),
                None => write!(f, "{broker} learns that nobody leads epoch {epoch}"),
            },
            CheckEvent::Stop { broker, how } => match how {
                StopKind::Clean => write!(f, "{broker} shuts down cleanly"),
                StopKind::Crash => write!(f, "{broker} crashes, and is fenced"),
                StopKind::PowerLoss(keep) => {
                    write!(
                        f,
                        "{broker} loses power and keeps {keep} records, and is fenced"
                    )
                }
            },
            CheckEvent::Restart { broker } => write!(f, "{broker} starts again"),
            CheckEvent::Fence { broker } => write!(f, "{broker} is fenced while it lives"),
            CheckEvent::Unfence { broker } => write!(f, "{broker} is unfenced"),
            CheckEvent::Move { broker } => write!(f, "leadership is moved to {broker}"),
            CheckEvent::Bounce { broker, keep } => match keep {
                None => write!(f, "{broker} restarts unnoticed"),
                Some(keep) => write!(f, "{broker} restarts unnoticed and keeps {keep} records"),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_choice_fits_into_sixteen_bits() {
        let acts = [
            Act::Produce,
            Act::Retry(8),
            Act::Fetch,
            Act::FetchLost,
            Act::ChangeIsr(4),
            Act::ChangeIsrLost(3),
            Act::Learn(19),
            Act::Clean,
            Act::Crash,
            Act::PowerLoss(7),
            Act::Restart,
            Act::Fence,
            Act::Unfence,
            Act::Move,
            Act::Bounce,
            Act::BouncePower(30),
        ];
        for act in acts {
            for (index, outcome) in [(0, 0), (4, 4), (2, 1)] {
                let choice = Choice {
                    index,
                    act,
                    outcome,
                };
                assert_eq!(Choice::unpack(choice.pack()), choice);
            }
        }
    }
}
