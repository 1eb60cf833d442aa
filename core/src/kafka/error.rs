//! Kafka's error names and codes, as they appear in responses.

use core::fmt;

macro_rules! errors {
    ($($(#[$doc:meta])* $variant:ident = $code:literal $name:literal;)*) => {
        /// An error of the Kafka protocol (`org.apache.kafka.common.protocol.Errors`).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum KafkaError { $($(#[$doc])* $variant,)* }

        impl KafkaError {
            /// Every error the model knows.
            pub const ALL: &'static [KafkaError] = &[$(KafkaError::$variant,)*];

            /// The error's numeric code in the Kafka protocol.
            pub fn code(self) -> i16 {
                match self { $(KafkaError::$variant => $code,)* }
            }

            /// The error's name in Kafka's documentation, such as `NOT_ENOUGH_REPLICAS`.
            pub fn name(self) -> &'static str {
                match self { $(KafkaError::$variant => $name,)* }
            }
        }
    };
}

errors! {
    /// The offset lies before the log start or beyond the LEO.
    OffsetOutOfRange = 1 "OFFSET_OUT_OF_RANGE";
    /// The partition is not known to this broker.
    UnknownTopicOrPartition = 3 "UNKNOWN_TOPIC_OR_PARTITION";
    /// There is no leader at present.
    LeaderNotAvailable = 5 "LEADER_NOT_AVAILABLE";
    /// This broker does not lead the partition.
    NotLeaderOrFollower = 6 "NOT_LEADER_OR_FOLLOWER";
    /// The name of error 6 before Kafka 2.6.
    NotLeaderForPartition = 6 "NOT_LEADER_FOR_PARTITION";
    /// The request waited longer than its timeout.
    RequestTimedOut = 7 "REQUEST_TIMED_OUT";
    /// The connection broke before a response arrived.
    NetworkException = 13 "NETWORK_EXCEPTION";
    /// The ISR is smaller than the effective min ISR; nothing was appended.
    NotEnoughReplicas = 19 "NOT_ENOUGH_REPLICAS";
    /// The records were appended, then the ISR fell below the effective min ISR.
    NotEnoughReplicasAfterAppend = 20 "NOT_ENOUGH_REPLICAS_AFTER_APPEND";
    /// `acks` is not -1, 0 or 1.
    InvalidRequiredAcks = 21 "INVALID_REQUIRED_ACKS";
    /// Invalid config value or a config that may not be changed now.
    InvalidConfig = 40 "INVALID_CONFIG";
    /// The receiver is not the active controller, or the request has a newer epoch than the
    /// controller.
    NotController = 41 "NOT_CONTROLLER";
    /// The request is malformed or conflicts with the current state.
    InvalidRequest = 42 "INVALID_REQUEST";
    /// The batch's sequence number does not follow the producer's last one.
    OutOfOrderSequenceNumber = 45 "OUT_OF_ORDER_SEQUENCE_NUMBER";
    /// The sequence number was seen already (not returned by current brokers).
    DuplicateSequenceNumber = 46 "DUPLICATE_SEQUENCE_NUMBER";
    /// The request's producer epoch is older than the one that the broker knows.
    InvalidProducerEpoch = 47 "INVALID_PRODUCER_EPOCH";
    /// The operation is not allowed in the transaction's current state.
    InvalidTxnState = 48 "INVALID_TXN_STATE";
    /// The operation was not attempted.
    OperationNotAttempted = 55 "OPERATION_NOT_ATTEMPTED";
    /// The log directory failed.
    KafkaStorageError = 56 "KAFKA_STORAGE_ERROR";
    /// The producer id is not known.
    UnknownProducerId = 59 "UNKNOWN_PRODUCER_ID";
    /// The leader epoch of the request is older than the broker's.
    FencedLeaderEpoch = 74 "FENCED_LEADER_EPOCH";
    /// The leader epoch of the request is newer than the broker's.
    UnknownLeaderEpoch = 75 "UNKNOWN_LEADER_EPOCH";
    /// The request's broker epoch differs from the one registered with the controller.
    StaleBrokerEpoch = 77 "STALE_BROKER_EPOCH";
    /// A new leader's HW has not yet reached the start offset of its leader epoch.
    OffsetNotAvailable = 78 "OFFSET_NOT_AVAILABLE";
    /// The preferred leader may not lead now.
    PreferredLeaderNotAvailable = 80 "PREFERRED_LEADER_NOT_AVAILABLE";
    /// No replica may lead now.
    EligibleLeadersNotAvailable = 83 "ELIGIBLE_LEADERS_NOT_AVAILABLE";
    /// The election would change nothing.
    ElectionNotNeeded = 84 "ELECTION_NOT_NEEDED";
    /// The producer was fenced because the transaction coordinator has raised its epoch.
    ProducerFenced = 90 "PRODUCER_FENCED";
    /// The partition epoch of the request is older than the controller's.
    InvalidUpdateVersion = 95 "INVALID_UPDATE_VERSION";
    /// The topic id is not known.
    UnknownTopicId = 100 "UNKNOWN_TOPIC_ID";
    /// A broker tried to register while its previous session is still valid.
    DuplicateBrokerRegistration = 101 "DUPLICATE_BROKER_REGISTRATION";
    /// The broker is not registered.
    BrokerIdNotRegistered = 102 "BROKER_ID_NOT_REGISTERED";
    /// A proposed ISR member is fenced, is shutting down, or has a stale broker epoch.
    IneligibleReplica = 107 "INELIGIBLE_REPLICA";
    /// The ISR change was committed, and it elected a different leader.
    NewLeaderElected = 108 "NEW_LEADER_ELECTED";
    /// The replica assignment is invalid, or cancelling the reassignment would need an unclean
    /// election.
    InvalidReplicaAssignment = 39 "INVALID_REPLICA_ASSIGNMENT";
    /// There is no reassignment to cancel.
    NoReassignmentInProgress = 85 "NO_REASSIGNMENT_IN_PROGRESS";
    /// The znode of the broker's previous session still exists. This is a ZooKeeper error code, not
    /// a Kafka one.
    NodeExists = -110 "NodeExistsException";
    /// The transaction can only be aborted.
    TransactionAbortable = 120 "TRANSACTION_ABORTABLE";
    /// A failure for which the release has no specific code, such as a rejected ZooKeeper write.
    UnknownServerError = -1 "UNKNOWN_SERVER_ERROR";
}

impl KafkaError {
    /// Looks up an error by its Kafka name.
    pub fn from_name(name: &str) -> Option<KafkaError> {
        KafkaError::ALL.iter().copied().find(|e| e.name() == name)
    }

    /// Whether this is NOT_LEADER_OR_FOLLOWER or its older name, NOT_LEADER_FOR_PARTITION.
    pub fn is_not_leader(self) -> bool {
        matches!(
            self,
            KafkaError::NotLeaderOrFollower | KafkaError::NotLeaderForPartition
        )
    }

    /// Whether a producer retries after this error (`kafka-rules.md` 4.2).
    pub fn retriable(self) -> bool {
        matches!(
            self,
            KafkaError::RequestTimedOut
                | KafkaError::NetworkException
                | KafkaError::NotLeaderOrFollower
                | KafkaError::NotLeaderForPartition
                | KafkaError::LeaderNotAvailable
                | KafkaError::NotEnoughReplicas
                | KafkaError::NotEnoughReplicasAfterAppend
                | KafkaError::UnknownTopicOrPartition
                | KafkaError::FencedLeaderEpoch
                | KafkaError::UnknownLeaderEpoch
                | KafkaError::KafkaStorageError
        )
    }

    /// Whether this error proves that the broker appended nothing (`kafka-rules.md` 4.1, 4.3).
    pub fn excludes_append(self) -> bool {
        matches!(
            self,
            KafkaError::NotEnoughReplicas
                | KafkaError::InvalidRequiredAcks
                | KafkaError::OutOfOrderSequenceNumber
                | KafkaError::InvalidProducerEpoch
                | KafkaError::InvalidTxnState
                | KafkaError::TransactionAbortable
                | KafkaError::UnknownProducerId
        )
    }
}

impl fmt::Display for KafkaError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl std::error::Error for KafkaError {}
