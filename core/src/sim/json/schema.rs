//! The names and fields of all events and messages. Exhaustive patterns make an omission a compile
//! error.

use crate::kafka::event::EventKind;
use crate::kafka::message::{self, Body};

macro_rules! kinds {
    ($($kind:ident { $($field:ident),* })*) => {
        /// Every kind of event, with the names of its fields.
        pub const EVENTS: &[(&str, &[&str])] = &[$((stringify!($kind), &[$(stringify!($field)),*])),*];

        // Never called: it exists so that the compiler checks the list.
        const _: fn(&EventKind) = |kind| match kind {
            $(EventKind::$kind { $($field: _),* } => {})*
        };
    };
}

macro_rules! bodies {
    ($($kind:ident { $($field:ident),* })*) => {
        /// Every kind of message, with the names of its fields.
        pub const MESSAGES: &[(&str, &[&str])] = &[
            $((stringify!($kind), &[$(stringify!($field)),*]),)*
            ("Metadata", &["image"]),
            ("Disconnected", &[]),
        ];

        const _: fn(&Body) = |body| match body {
            $(Body::$kind(message::$kind { $($field: _),* }) => {})*
            Body::Metadata(_) | Body::Disconnected => {}
        };
    };
}

kinds! {
    Step { step }
    BrokerStopped { broker, how, leo, checkpointed_hw }
    BrokerStarted { broker, leo, hw, forgotten_epochs, clean }
    BrokerExited { broker, leo, leader_leo, hangs }
    Incident { broker, what }
    ControllerStopped {}
    ControllerStarted { elected }
    LinkChanged { from, to, state }
    ConfigSet { name, value, result }
    ElectionAnswered { result }
    MessageSent { message }
    MessageArrived { message }
    MessageLost { message, why }
    MessageHeld { message }
    MessageIgnored { message, by, why }
    ProduceCalled { send, first_record, count, acks }
    ProduceSent { send, attempt, to }
    ProduceAnswered { send, attempt, outcome, retry }
    DeliveryTimedOut { send }
    ProduceQueued { broker, send }
    ClientDisconnected { client, broker }
    Appended { broker, batch, send, leo }
    Truncated { broker, from, to, hw, reason }
    HwChanged { broker, from, to, leads }
    HwHeld { broker, at, why }
    LsoChanged { broker, from, to }
    EpochAssigned { broker, epoch, start }
    AppendRefused { broker, send, error }
    DuplicateRecognised { broker, send, base, end }
    ProduceParked { broker, send, required, until }
    ProduceCompleted { broker, send, result, timed_out }
    FetchParked { broker, by, offset, until }
    FetchServed { broker, by, offset, end, hw, error, diverging }
    FollowerStateUpdated { leader, follower, leo, last_caught_up }
    IsrProposed { leader, isr, change, members }
    IsrAnswered { leader, result }
    BecameLeader { broker, epoch, epoch_start, hw, isr, partition_epoch }
    IsrLearned { leader, isr, partition_epoch }
    BecameFollower { broker, leader, epoch, partition_epoch }
    MetadataApplied { broker, offset }
    Diverged { broker, epoch, end, cut }
    FetchBackedOff { broker, error, until }
    FetchFailed { broker, error }
    PartitionChanged { before, after, reason, election }
    AlterPartitionRefused { broker, error }
    BrokerRegistered { broker, epoch, clean }
    RegistrationRefused { broker, error }
    BrokerFenced { broker, session_expired }
    BrokerUnfenced { broker, skipped_for_new_disk }
    ControlledShutdownBegan { broker }
    Consumed { from, to, broker, skipped }
    ConsumerFailed { error, position }
    ConsumerMoved { from, to }
    ConsumerStopped { position, truncated }
    ConsumerSentTo { broker, by, until }
    QueryAnswered { step, answer }
    TransactionEndFailed { transaction, commit, error }
    TransactionChanged { transaction, state }
}

bodies! {
    ProduceRequest { send, attempt, acks, timeout, batch }
    ProduceResponse { send, attempt, result }
    FetchRequest { replica, broker_epoch, max_wait, min_bytes, max_bytes, isolation, current_leader_epoch, fetch_offset, last_fetched_epoch, log_start, client_metadata }
    FetchResponse { error, fetch_offset, request_leader_epoch, high_watermark, last_stable_offset, log_start, diverging, batches, aborted, preferred_read_replica, parked }
    OffsetsForLeaderEpochRequest { replica, current_leader_epoch, epoch }
    OffsetsForLeaderEpochResponse { error, asked, request_leader_epoch, answer }
    ListOffsetsRequest { replica, isolation, current_leader_epoch }
    ListOffsetsResponse { error, request_leader_epoch, earliest, latest }
    AlterPartitionRequest { broker, broker_epoch, leader_epoch, partition_epoch, isr, recovery }
    AlterPartitionResponse { error, leader, leader_epoch, partition_epoch, isr, recovery }
    RegistrationRequest { broker, incarnation, previous_broker_epoch }
    RegistrationResponse { result }
    HeartbeatRequest { broker, broker_epoch, metadata_offset, want_fence, want_shut_down }
    HeartbeatResponse { error, is_fenced, should_shut_down }
}
