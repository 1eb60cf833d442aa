//! Words a [`WaitReason`] briefly enough for the consumer's cell.

use highwater_i18n::arg::broker_list;
use highwater_i18n::say;
use highwater_summary::WaitReason;

use super::context::SceneContext;
use crate::steps::labels::describe_transaction_wait;

/// For example, "waiting for broker 3". `None` if the cell needs no words for the reason.
pub fn describe_wait(context: &SceneContext<'_>, reason: &WaitReason) -> Option<String> {
    use WaitReason::*;

    let text = context.text;
    Some(match reason {
        LeaderAway {
            broker,
            dead: false,
        }
        | ClientsCutOff(broker) => say!(text, BlockerUnresponsive, broker),
        LeaderCutOff(broker) => say!(text, BlockerLeaderCutOff, broker),
        NoController { .. } | ControllerElection => say!(text, BlockerControllerDown),
        LateMetadata(broker) => {
            say!(text, BlockerLeaderChange, broker)
        }
        SmallIsr { .. } | ImpossibleMinIsr { .. } | HwFrozen { .. } => {
            say!(text, BlockerBelowMinIsr)
        }
        Followers { brokers, .. }
        | JoiningFollowers(brokers)
        | RemovalNeededController(brokers) => {
            say!(text, BlockerFollowers, brokers = broker_list(brokers))
        }
        Transaction { number: n, .. }
        | MarkerLost { number: n, .. }
        | HangingTransaction { number: n, .. } => {
            describe_transaction_wait(text, context.index(), *n, context.end.at)
        }
        FollowerHw(broker) | ReadReplicaNotFetching(broker) => {
            say!(text, BlockerFollowerHw, broker)
        }
        ConsumerAtStaleLeader(broker) => say!(text, BlockerWrongLeader, broker),
        ConsumerUnanswered { broker, .. }
        | ConsumerConnecting(broker)
        | ConsumerCutOff(broker)
        | ReadReplicaUnreachable(broker) => say!(text, BlockerUnreachable, broker),

        // The cell's grey background shows a missing leader.
        LeaderAway { .. }
        | NoCandidate { .. }
        | NoReplicaUp
        | NewDisk(_)
        | RemovedLeader(_)
        | UncleanTimer => return None,
        // These are the producer's waits, or blame no broker.
        SlowAck(_)
        | PreviousTransaction(_)
        | WrongLeader { .. }
        | ProducerAtUnresponsiveBroker(_)
        | ProducerAtStaleLeader(_)
        | Unreachable(_)
        | Connecting(_)
        | SequenceGap
        | ConnectionQueue(_)
        | Network
        | ProducerQueue
        | ConsumerEpochAhead
        | ConsumerStopped { .. }
        | ConsumerFetchWait
        | NextFetch => return None,
    })
}
