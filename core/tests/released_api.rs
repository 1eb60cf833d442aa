//! The public names of the first release. Removing or renaming one stops this file from compiling.
//!
//! Generic methods are not listed, because they cannot be named without their type arguments.

#![allow(unused_imports, deprecated, reason = "naming the items is the check")]

use highwater_core::{check, kafka, operator, scenario, sim};

macro_rules! items {
    ($($module:ident)::+ => $($name:ident)*) => { use $($module)::+::{$($name as _),*}; };
}
macro_rules! fields {
    ($type:ty => $($name:ident)*) => { const _: fn(&$type) = |value| { $(let _ = &value.$name;)* }; };
}
macro_rules! associated {
    ($type:ty => $($name:ident)*) => { const _: fn() = || { $(let _ = <$type>::$name;)* }; };
}

items! { check => Answer Asked Bounds BoundsHit Budget CheckEvent Checker Counterexample Difference Fault Faults Found
Ghosts Guard Intervals NoBudget Observer Progress Property PropertySet Question Snapshot StopKind Trial Unaskable
Violation broken_invariant must_hold observe same_again shrink trial violated }
items! { check::Answer => Violated Holds Unknown }
items! { check::Asked => EpochEnd Fetch Offsets }
fields! { check::Bounds => records epochs }
associated! { check::Bounds => MOST_RECORDS MOST_EPOCHS }
fields! { check::BoundsHit => records epochs history }
associated! { check::Budget => MOST NONE read with with_unbounded budget }
items! { check::CheckEvent => Produce Retry Fetch ChangeIsr Learn Stop Restart Fence Unfence Move Bounce }
associated! { check::CheckEvent => is_fault }
associated! { check::Checker => new advance run progress question found answer exhausted bounds_hit counterexample }
fields! { check::Counterexample => property events snapshots }
associated! { check::Counterexample => difference scenario faults }
fields! { check::Difference => events what }
items! { check::Fault => Crash PowerLoss CleanShutdown Fence Bounce BouncePowerLoss Move Retry LostFetchResponse
LostAlterPartitionResponse }
associated! { check::Fault => ALL name from_name }
fields! { check::Found => property length }
associated! { check::Guard => look findings }
associated! { check::Intervals => insert of_batch of_log add first_missing is_empty }
items! { check::NoBudget => Kind Times }
associated! { check::Observer => new look look_closely violations must_hold faults ghosts }
fields! { check::Progress => states generated expanded depth queue widest bytes peak_bytes done }
items! { check::Property => AckedDurable AckedSomewhere CandidatesComplete VisibleSurvives ReadStable LogsAgreeBelowHw
LogEpochsMonotone AppliedHwMonotone NaiveHwMonotone EffIsrSuperset LeaderInIsr NoDupVisible OneLeaderPerEpoch
EpochMonotone }
associated! { check::Property => ALL name meaning from_name }
associated! { check::PropertySet => EMPTY all contains is_empty insert remove union intersection minus iter }
fields! { check::Question => settings faults bounds properties symmetry most_faults }
associated! { check::Question => of validate }
fields! { check::Snapshot => brokers partition fenced acked visible }
items! { check::StopKind => Clean Crash PowerLoss }
fields! { check::Trial => run findings }
fields! { check::Unaskable => found expected }
fields! { check::Violation => property at event allowed }
items! { check::faults => Faults must_hold }
fields! { check::faults::Faults => start_section leads_and_is_remembered first_epoch leader_moved stopped
unclean_shutdowns tail_lost lost_unnoticed leader_lost_unnoticed bounced false_proof unclean_election
last_known_leader_elected isr_forced min_isr_changed metadata_late least_min_isr sent_again own_producer
own_sequence }
associated! { check::faults::Faults => new note }
items! { check::ghosts => Ghosts }
fields! { check::ghosts::Ghosts => acked acked_by_leader_alone visible conflict duplicate two_leaders epoch_went_back }
associated! { check::ghosts::Ghosts => new hear look }
items! { check::random => Random scenario }
associated! { check::random::Random => new next_number below once_in }
items! { kafka::broker => Broker HwCheckpoint ParkedFetch Process Role }
fields! { kafka::broker::Broker => id process incarnation epoch clean_shutdown registration_override metadata log
checkpoint role parked_fetches fetch_delay fetch_limit registration_attempts registration_in_flight
alter_partition_in_flight heartbeat_in_flight announced shutdown_heard }
associated! { kafka::broker::Broker => new is_up leader leader_mut follower effective_min_isr leo hw checkpointed_hw
committed_isr read aborted_in checkpoint_on_disk is_under_min_isr is_at_min_isr is_under_replicated latest_offset
earliest_offset follow }
associated! { kafka::broker::HwCheckpoint => of hw_changes content written }
fields! { kafka::broker::ParkedFetch => request from fetch since until }
items! { kafka::broker::Process => Down Registering Running ShuttingDown }
items! { kafka::broker::Role => None Leader Follower }
items! { kafka::call => Call CallSpec CallState Identity }
fields! { kafka::call::Call => send called_at batch acks timeout to own_sequence attempt retries_left not_before state }
fields! { kafka::call::CallSpec => first_record count acks timeout to stamp own_sequence }
items! { kafka::call::CallState => Waiting InFlight Done }
fields! { kafka::call::Identity => id epoch next_sequence }
items! { kafka::cause => Cause Number Quantity Rule Value }
fields! { kafka::cause::Cause => rule trigger numbers }
associated! { kafka::cause::Cause => of by after value }
fields! { kafka::cause::Number => quantity value set_by }
items! { kafka::cause::Quantity => Leo Hw Lso FollowerLeo LastCaughtUp CommittedIsr MaximalIsr EpochStart
BrokerLeaderEpoch Running ControllerIsr Elr LastKnownElr Leader LeaderEpoch PartitionEpoch BrokerEpoch Fenced
InControlledShutdown LastContact MinIsr UncleanElection ConsumerPosition Acks ReplicationFactor IsrSize LagTimeMax
SessionTimeout RequestTimeout DeliveryTimeout FetchMaxWait Waited Backoff FetchOffset RequiredOffset ResponseHw
RequestEpoch LastFetchedEpoch DivergingEpoch DivergingEnd OwnEpochEnd Sequence ExpectedSequence Records Attempt
Retries KeepLeo FirstUnstable Preferred }
associated! { kafka::cause::Quantity => key }
items! { kafka::cause::Rule => Script Start Link LinkBroken AcksNone AcksLeader AcksAll ProducerSend ProducerAnswer
ProducerRetry ProducerEpochBump TransactionTimeout ProducerRequestTimeout ProducerDeliveryTimeout LeaderAppend
MinIsrGate ValidAcks NotLeader Duplicate SequenceCheck ProducerEpochCheck LeaderHw HwFreeze DelayedProduceCheck
DelayedProduceExpired DelayedProduceNotLeader NotEnoughAfterAppend FetchRead FetchEpochCheck FetchNotLeader
FetchOutOfRange FetchDiverging DelayedFetch DelayedFetchExpired FollowerState PreviousFetch FetchBrokerEpoch
IsrShrink IsrExpand LagMessages AlterPartitionAnswer AlterPartitionError ZooKeeperIsr MakeLeader MakeFollower
ApplyMetadata FetcherStart FollowerAppend FollowerHw FollowerTruncate TruncateToHw FollowerOutOfRange FetchBackoff
TruncationDelay PartitionFenced StaleResponse HigherEpochBatch LogLoad HwCheckpoint PowerLoss Registration
DuplicateRegistration ShutdownDetection SessionExpired Fence Unfence ControlledShutdown ShutdownNow
AlterPartitionValidation IneligibleReplica ElectFromIsr ElectFromElr ElectLastKnownLeader ElectUnclean
ElectPreferred ElectNobody TargetElr ClearElr UncleanTimer RebalanceTimer ElectLeaders AlterConfig ConsumerRead
ConsumerHw ConsumerLso ConsumerReset PreferredReadReplica ConsumerAsksLeader ListOffsets EpochEnd EpochEntry
Transaction UnstableOffset }
associated! { kafka::cause::Rule => ALL source kip name }
items! { kafka::cause::Value => Offset Count Millis LeaderEpoch PartitionEpoch BrokerEpoch Broker Brokers Flag Acks }
items! { kafka::change_builder => BuiltChange ElectionResult ElectionType PartitionChangeBuilder }
fields! { kafka::change_builder::BuiltChange => change election }
fields! { kafka::change_builder::ElectionResult => leader how }
associated! { kafka::change_builder::ElectionResult => unclean }
items! { kafka::change_builder::ElectionType => Online Preferred Unclean }
items! { kafka::cluster => Cluster Input }
fields! { kafka::cluster::Cluster => settings controller brokers producer consumer }
associated! { kafka::cluster::Cluster => broker broker_mut is_up acting_leader lookup producer_lookup leader_leo }
items! { kafka::cluster::Input => Message Timer }
items! { kafka::consumer => Consumer }
fields! { kafka::consumer::Consumer => position asks preferred asks_leader in_flight generation }
items! { kafka::context => Context }
fields! { kafka::context::Context => settings now }
associated! { kafka::context::Context => rules }
items! { kafka::controller => BrokerState Controller ControllerStart Registration is_kept_without_controller }
items! { kafka::controller::BrokerState => Fenced Unfenced ControlledShutdown ShutdownNow }
associated! { kafka::controller::BrokerState => name fenced }
fields! { kafka::controller::Controller => running partition brokers offset config elr_enabled elr_index }
associated! { kafka::controller::Controller => unfence broker_state lowest_active_offset next_broker_state
has_valid_session new create_partition stop restart image effective_min_isr is_active }
fields! { kafka::controller::ControllerStart => partition fenced }
fields! { kafka::controller::Registration => epoch incarnation fenced in_controlled_shutdown controlled_shutdown_offset
metadata_offset registered_at last_contact kept_fenced }
associated! { kafka::controller::Registration => is_active }
items! { kafka::controller::min_isr_levels => ConfigLevel MinIsrLevels }
items! { kafka::controller::min_isr_levels::ConfigLevel => Cluster Broker }
fields! { kafka::controller::min_isr_levels::MinIsrLevels => controller_static cluster brokers elr_enabled }
associated! { kafka::controller::min_isr_levels::MinIsrLevels => enable_elr alter }
items! { kafka::delayed_produce => DelayedProduce EnoughReplicas PartitionStatus }
fields! { kafka::delayed_produce::EnoughReplicas => enough error }
fields! { kafka::delayed_produce::PartitionStatus => acks_pending error }
associated! { kafka::delayed_produce::PartitionStatus => after_append check }
items! { kafka::epoch_cache => EpochCache }
associated! { kafka::epoch_cache::EpochCache => assign clear latest start_of entries epoch_for_offset }
items! { kafka::error => KafkaError }
items! { kafka::error::KafkaError => OffsetOutOfRange UnknownTopicOrPartition LeaderNotAvailable NotLeaderOrFollower
RequestTimedOut NetworkException NotEnoughReplicas NotEnoughReplicasAfterAppend InvalidRequiredAcks InvalidConfig
NotController InvalidRequest OutOfOrderSequenceNumber DuplicateSequenceNumber InvalidProducerEpoch InvalidTxnState
OperationNotAttempted KafkaStorageError UnknownProducerId FencedLeaderEpoch UnknownLeaderEpoch StaleBrokerEpoch
OffsetNotAvailable PreferredLeaderNotAvailable EligibleLeadersNotAvailable ElectionNotNeeded InvalidUpdateVersion
UnknownTopicId DuplicateBrokerRegistration BrokerIdNotRegistered IneligibleReplica NewLeaderElected
UnknownServerError }
associated! { kafka::error::KafkaError => ALL code name from_name retriable excludes_append }
items! { kafka::event => ChangeReason Election Event EventKind HwHold IsrChange LinkState Loss Outcome QueryAnswer Stale
Stop TransactionState isolation_name }
items! { kafka::event::ChangeReason => Created SessionExpired ControlledShutdown Registered Unfenced Unregistered
AlterPartition PreferredElection UncleanElection UncleanElectionTimer LeaderRebalance ElrCleared NamedElection }
items! { kafka::event::Election => None FromIsr FromElr LastKnownLeader Unclean NoLeader }
fields! { kafka::event::Event => id at sequence kind cause idle }
items! { kafka::event::EventKind => Step BrokerStopped BrokerStarted BrokerExited ControllerStopped ControllerStarted
LinkChanged ConfigSet ElectionAnswered MessageSent MessageArrived MessageLost MessageHeld MessageIgnored
ProduceCalled ProduceSent ProduceAnswered DeliveryTimedOut Appended Truncated HwChanged HwHeld LsoChanged
EpochAssigned AppendRefused DuplicateRecognised ProduceParked ProduceCompleted FetchParked FetchServed
FollowerStateUpdated IsrProposed IsrAnswered BecameLeader IsrLearned BecameFollower MetadataApplied Diverged
FetchBackedOff FetchFailed PartitionChanged AlterPartitionRefused BrokerRegistered RegistrationRefused BrokerFenced
BrokerUnfenced ControlledShutdownBegan Consumed ConsumerFailed ConsumerSentTo QueryAnswered TransactionChanged }
associated! { kafka::event::EventKind => records }
items! { kafka::event::HwHold => BelowMinIsr Replicas }
items! { kafka::event::IsrChange => Shrink Expand }
items! { kafka::event::LinkState => Open Cut Held Slow FetchPaused FetchResumed }
items! { kafka::event::Loss => Dropped LinkCut ReceiverDown ConnectionClosed }
items! { kafka::event::Outcome => Ok Refused NoAnswer ConnectionClosed LeaderDown NoLeader NoAnswerExpected ResponseLost
}
items! { kafka::event::QueryAnswer => Fetch Latest EpochEnd NoLeader }
items! { kafka::event::Stale => LeaderEpoch FetchOffset PartitionState Metadata Incarnation Attempt }
items! { kafka::event::Stop => Clean Kill PowerLoss }
items! { kafka::event::TransactionState => Began Committed Aborted }
items! { kafka::follower => Follower Phase }
fields! { kafka::follower::Follower => leader epoch partition_epoch phase in_flight generation backoff_until
passed_over_hw keeps_delay answered }
associated! { kafka::follower::Follower => new }
items! { kafka::follower::Phase => Idle Truncating Fetching OutOfRange Failed }
items! { kafka::ids => BrokerEpoch BrokerId BrokerSet EventId LeaderEpoch MessageId MetadataOffset Millis Offset
PartitionEpoch ProducerId SendId }
associated! { kafka::ids::BrokerSet => new contains insert remove iter len is_empty union minus without }
associated! { kafka::ids::LeaderEpoch => next }
associated! { kafka::ids::Millis => plus since }
associated! { kafka::ids::Offset => plus since }
associated! { kafka::ids::PartitionEpoch => next }
items! { kafka::leader => FetchPosition FollowerState Leader ParkedProduce PendingIsr }
fields! { kafka::leader::FetchPosition => offset log_start broker_epoch }
fields! { kafka::leader::FollowerState => leo log_start last_caught_up last_fetch last_fetch_leader_leo fetched
broker_epoch }
associated! { kafka::leader::FollowerState => is_caught_up update reset }
fields! { kafka::leader::Leader => epoch epoch_start partition_epoch replicas committed_isr pending recovery followers
parked }
associated! { kafka::leader::Leader => enough_replicas maximal_isr is_eligible counts_outside_isr hw_candidate
out_of_sync take_as_late may_join member_epoch }
fields! { kafka::leader::ParkedProduce => request send attempt base required until status }
associated! { kafka::leader::ParkedProduce => result }
fields! { kafka::leader::PendingIsr => change isr request stuck }
items! { kafka::log => Appended Log }
items! { kafka::log::Appended => Batch Duplicate }
associated! { kafka::log::Log => read batch_at epoch_at contains_record offsets_of_record first_difference differences
new load leo hw log_start lso first_unstable batches epochs producers assign_epoch clear_epochs append_leader
append_follower set_hw raise_hw truncate_to truncate_fully delete_records crash lose_tail load_from_disk
raise_log_start aborted_transactions }
items! { kafka::map => Entry Map Set }
items! { kafka::message => AlterPartitionRequest AlterPartitionResponse Body BrokerImage DivergingEpoch FetchRequest
FetchResponse HeartbeatRequest HeartbeatResponse ListOffsetsRequest ListOffsetsResponse Message MetadataImage Node
OffsetsForLeaderEpochRequest OffsetsForLeaderEpochResponse ProduceRequest ProduceResponse RegistrationRequest
RegistrationResponse }
fields! { kafka::message::AlterPartitionRequest => broker broker_epoch leader_epoch partition_epoch isr recovery }
fields! { kafka::message::AlterPartitionResponse => error leader leader_epoch partition_epoch isr recovery }
items! { kafka::message::Body => ProduceRequest ProduceResponse FetchRequest FetchResponse OffsetsForLeaderEpochRequest
OffsetsForLeaderEpochResponse ListOffsetsRequest ListOffsetsResponse AlterPartitionRequest AlterPartitionResponse
RegistrationRequest RegistrationResponse HeartbeatRequest HeartbeatResponse Metadata Disconnected }
associated! { kafka::message::Body => send }
fields! { kafka::message::BrokerImage => id epoch fenced in_controlled_shutdown }
fields! { kafka::message::DivergingEpoch => epoch end_offset }
fields! { kafka::message::FetchRequest => replica broker_epoch max_wait min_bytes max_bytes isolation
current_leader_epoch fetch_offset last_fetched_epoch log_start client_metadata }
fields! { kafka::message::FetchResponse => error fetch_offset request_leader_epoch high_watermark last_stable_offset
log_start diverging batches aborted preferred_read_replica parked }
fields! { kafka::message::HeartbeatRequest => broker broker_epoch metadata_offset want_fence want_shut_down }
fields! { kafka::message::HeartbeatResponse => error is_fenced should_shut_down }
fields! { kafka::message::ListOffsetsRequest => replica isolation current_leader_epoch }
fields! { kafka::message::ListOffsetsResponse => error request_leader_epoch earliest latest }
fields! { kafka::message::Message => from to reply_to body }
fields! { kafka::message::MetadataImage => offset partition brokers min_insync_replicas unclean_leader_election }
associated! { kafka::message::MetadataImage => broker }
items! { kafka::message::Node => Broker Controller Producer Consumer }
fields! { kafka::message::OffsetsForLeaderEpochRequest => replica current_leader_epoch epoch }
fields! { kafka::message::OffsetsForLeaderEpochResponse => error asked request_leader_epoch answer }
fields! { kafka::message::ProduceRequest => send attempt acks timeout batch }
fields! { kafka::message::ProduceResponse => send attempt result }
fields! { kafka::message::RegistrationRequest => broker incarnation previous_broker_epoch }
fields! { kafka::message::RegistrationResponse => result }
items! { kafka::metrics => IsrMetrics }
fields! { kafka::metrics::IsrMetrics => shrinks expands failures }
associated! { kafka::metrics::IsrMetrics => note }
items! { kafka::partition => PartitionState Recovery }
fields! { kafka::partition::PartitionState => replicas isr elr last_known_elr leader leader_epoch partition_epoch
recovery adding removing }
items! { kafka::partition::Recovery => Recovered Recovering }
associated! { kafka::partition::Recovery => name }
items! { kafka::partition_change => PartitionChange }
fields! { kafka::partition_change::PartitionChange => leader isr elr last_known_elr replicas adding removing recovery }
associated! { kafka::partition_change::PartitionChange => is_no_op merge_into }
items! { kafka::producer => Call CallSpec CallState Identity LeaderLookup Producer }
fields! { kafka::producer::LeaderLookup => leader leader_up cached_up epoch }
fields! { kafka::producer::Producer => calls identities known_leader }
associated! { kafka::producer::Producer => identity is_busy }
items! { kafka::producer_state => EndedTransaction ProducerEntry ProducerStates SequencedBatch }
fields! { kafka::producer_state::EndedTransaction => producer first marker }
fields! { kafka::producer_state::ProducerEntry => id epoch batches open }
associated! { kafka::producer_state::ProducerStates => of_batches entry check duplicate validate validate_epoch update
on_high_watermark on_log_start first_unstable aborted_between is_aborted }
fields! { kafka::producer_state::SequencedBatch => first_sequence last_sequence base end }
items! { kafka::read_replica => ReplicaView rack_aware }
fields! { kafka::read_replica::ReplicaView => id rack leo since_caught_up }
items! { kafka::reassignment => CompletedReassignment maybe_complete_reassignment }
fields! { kafka::reassignment::CompletedReassignment => replicas isr }
items! { kafka::record => Batch Payload ProducerStamp }
fields! { kafka::record::Batch => base count epoch producer payload }
associated! { kafka::record::Batch => end last_sequence up_to starting_at agrees_at same_as }
items! { kafka::record::Payload => Records Marker Before }
fields! { kafka::record::ProducerStamp => id epoch first_sequence transactional }
associated! { kafka::record::ProducerStamp => advanced }
items! { kafka::rules => ControllerKind LastKnownLeader Rules Truncation Version }
items! { kafka::rules::ControllerKind => ZooKeeper KRaft }
items! { kafka::rules::LastKnownLeader => Off ByEmptyIsr ByLeader }
fields! { kafka::rules::Rules => truncation epoch_fencing epoch_recorded_at_election epoch_start_rule maximal_isr
broker_epoch_check fenced_kept_out_of_isr hw_gated_by_min_isr min_isr_capped_at_rf controller elr_available
last_known_leader last_known_leader_must_be_live leader_epoch_bump_on_isr_shrink truncation_delays_again
higher_epoch_batches_skipped hw_wakes_follower_fetch unclean_election_config unclean_election_timer
unclean_registration_leaves_elr exits_rather_than_truncate replica_lag_max_messages higher_epoch_answered
preferred_read_replica producer_epoch_bump offset_not_available }
associated! { kafka::rules::Rules => of }
items! { kafka::rules::Truncation => HighWatermark LeaderEpoch LeaderEpochAndOffset InFetch }
items! { kafka::rules::Version => V0_10 V0_11 V2_0 V2_8 V3_6 V3_7 V4_0 V4_1 V4_2 }
associated! { kafka::rules::Version => ALL name of_release }
items! { kafka::settings => Acks FetchMode Isolation IsrMode ProducerMetadata Settings }
items! { kafka::settings::Acks => None Leader All }
associated! { kafka::settings::Acks => from_wire }
items! { kafka::settings::FetchMode => Auto Manual }
items! { kafka::settings::Isolation => ReadUncommitted ReadCommitted }
items! { kafka::settings::IsrMode => Auto Manual }
items! { kafka::settings::ProducerMetadata => Cached Fresh }
fields! { kafka::settings::Settings => version rules brokers replicas acks min_insync_replicas unclean_leader_election
elr idempotence retries request_timeout delivery_timeout retry_backoff retry_backoff_max max_in_flight
producer_metadata replica_lag_time_max isr_tick_phase replica_fetch_wait_max replica_fetch_min_bytes
replica_fetch_max_bytes replica_fetch_backoff hw_checkpoint_interval heartbeat_interval session_timeout
unclean_election_interval auto_leader_rebalance leader_imbalance_check_interval link_latency metadata_latency
isolation consumer_fetch_wait_max consumer_fetch_min_bytes consumer_reads_from broker_racks client_rack record_bytes
fetch_mode isr_mode settle }
associated! { kafka::settings::Settings => rack_of with_version elr_enabled idempotence_in_force effective_min_isr }
items! { kafka::sink => Sink Timer }
items! { kafka::sink::Timer => ProduceExpires FetchExpires IsrTick FollowerFetch Heartbeat Register AlterPartition
SessionCheck UncleanElection LeaderRebalance ProducerRetry ProducerRequestTimeout ProducerDeliveryTimeout
ConsumerFetch }
items! { kafka::sort => heap insertion merge }
items! { kafka::topic => ConfigChange ElectionKind TopicConfig }
items! { kafka::topic::ConfigChange => MinInsyncReplicas UncleanLeaderElection }
items! { kafka::topic::ElectionKind => Preferred Unclean Named }
fields! { kafka::topic::TopicConfig => min_insync_replicas unclean_leader_election }
items! { kafka::truncation => Truncate decide truncation_point }
fields! { kafka::truncation::Truncate => to completed }
items! { operator => Described File Journal Level Line Metric Moved Origin Section Topic View describe files metrics
moved sections view }
fields! { operator::Section => origin name text }
fields! { operator::View => described files lines moved }
items! { operator::clock => START epoch_millis stamp }
items! { operator::describe => Described answers describe }
items! { operator::describe::Described => Lines NoBroker NoAnswer }
items! { operator::evidence => Contradiction Mistake OffsetEntry PartitionLine TopicLine read_describe read_epochs
read_offsets read_partition read_topic }
items! { operator::evidence::Contradiction => NamedTwice NoReplica LeaderOutsideIsr InIsrAndElr }
fields! { operator::evidence::Mistake => line found expected }
fields! { operator::evidence::OffsetEntry => topic partition offset }
fields! { operator::evidence::PartitionLine => topic partition leader replicas isr adding removing elr last_known_elr }
associated! { operator::evidence::PartitionLine => contradictions }
fields! { operator::evidence::TopicLine => topic id partitions replication_factor configs }
items! { operator::files => File epochs files offsets }
fields! { operator::files::File => broker path text }
items! { operator::journal => Journal }
associated! { operator::journal::Journal => of_start take lines into_lines }
items! { operator::line => Level Line Origin }
items! { operator::line::Level => Info Warn Error }
associated! { operator::line::Level => name }
fields! { operator::line::Line => at event origin level message logger exception }
associated! { operator::line::Line => file }
items! { operator::line::Origin => Controller Broker }
items! { operator::metrics => Metric Moved metrics moved }
fields! { operator::metrics::Metric => origin name value }
fields! { operator::metrics::Moved => origin name before after }
items! { operator::segment => position }
items! { operator::topic => Topic id_of }
fields! { operator::topic::Topic => name id }
associated! { operator::topic::Topic => named partition }
items! { scenario => Action ConfigChange Counted ElectionKind Expected Parsed Produce Scenario ScriptError SettingError
Start StartReplica Step When from_json nearest parse parse_bytes parse_with_lines print print_action print_step
to_json }
items! { scenario::check => Fault MAX_STEPS MAX_TITLE Place action_words check }
fields! { scenario::check::Fault => place found expected }
items! { scenario::check::Place => Title Start Replica Step }
items! { scenario::error => Counted Expected ScriptError SettingError }
items! { scenario::error::Counted => Bytes Steps Records Duration Characters }
items! { scenario::error::Expected => Statement Action SettingName NameAndValue OneOf Words Argument Number Time
BrokerId BrokerList Node BrokerOr Racks Rack TwoNodes BrokerOf ReplicaOf AllReplicas KafkaVersion Name Title
LogRanges EpochStarts EndOfLine ClosingQuote EarlierCall UnusedName SameRecords Once BeforeSteps AfterStart
NotBefore OffsetUpTo AtMost LeaderInIsr NotInIsr EpochUpTo Down Utf8 Json JsonSyntax }
fields! { scenario::error::ScriptError => line column length path found expected instead }
fields! { scenario::error::SettingError => found expected instead }
associated! { scenario::error::SettingError => new }
items! { scenario::file => File MAX_BYTES read }
items! { scenario::file::File => Scenario Trace }
items! { scenario::json => from_json to_json }
items! { scenario::names => ALL INT_MAX MAX_BROKERS MAX_REPLICAS Setting entries find get set set_all }
fields! { scenario::names::Setting => name alias }
associated! { scenario::names::Setting => expected get }
items! { scenario::parser => MAX_BYTES MAX_ERRORS Parsed parse parse_bytes parse_with_lines }
fields! { scenario::parser::Parsed => scenario step_lines }
items! { scenario::printer => print print_action print_step }
items! { scenario::time => LONGEST print read }
items! { scenario::trace => Ack End Known LogEntry MAX_BYTES Observation PartitionRecord StepResult Trace TraceStep read
}
items! { scenario::trace::Ack => Pending Success Error NoneExpected ConnectionClosed NoAnswer NoLeader }
items! { scenario::trace::End => At NoLeader NoAnswer Error }
fields! { scenario::trace::Known => state unknown }
associated! { scenario::trace::Known => at_start after }
fields! { scenario::trace::LogEntry => record epoch }
fields! { scenario::trace::Observation => leader leader_epoch partition_epoch isr elr last_known_elr recovery leo hw
epochs logs fenced running consumer_end read_committed_end acks }
associated! { scenario::trace::Observation => merge names }
fields! { scenario::trace::PartitionRecord => kind leader leader_epoch partition_epoch isr elr last_known_elr recovery }
items! { scenario::trace::StepResult => NoBroker Done Produced Consumed Listed EpochEnd }
fields! { scenario::trace::Trace => id title kafka recorded settings start partition_history steps hw_not_recorded }
associated! { scenario::trace::Trace => scenario last_scenario_steps }
fields! { scenario::trace::TraceStep => index word actions at observed varies result rounds_possible }
items! { scenario::value => AWAIT_LIMIT Action ConfigChange ElectionKind Produce Scenario Start StartReplica Step
StepOutcome When }
items! { scenario::value::Action => Produce Fetch PauseFetch ResumeFetch SlowFetch LimitFetch CatchUp Stop Kill
PowerLoss Start Bounce Isolate Heal HealAll CutController HealController Cut HealLink Slow Hold Release LoseNext
KillController StartController HoldAlterPartition ReleaseAlterPartition LoseAlterPartitionResponse Fence Unfence
HoldMetadata DeliverMetadata Elect SetConfig ProposeIsr IsrCheck Consume ListOffset EpochEnd TransactionBegin
TransactionEnd AwaitFenced AwaitUnfenced AwaitIsr AwaitAck Wait Check }
fields! { scenario::value::Produce => records acks to timeout id producer sequence retry_of lose_request lose_response
transactional }
fields! { scenario::value::Scenario => title settings start steps }
fields! { scenario::value::Start => leader leader_epoch partition_epoch isr elr last_known_elr recovery replicas
open_transaction }
fields! { scenario::value::StartReplica => broker log log_start epochs hw down clean }
fields! { scenario::value::Step => when action }
items! { scenario::value::StepOutcome => Done NeverHappened Error Impossible }
items! { scenario::value::When => At After Settled }
items! { sim => ActiveStep Due EVENT_LIMIT Gate Instant MessageRecord Network Progress RecordVerdict Recorder Run
Simulation State StepRecord TAIL_LIMIT Verdict latest_at_leader message_is_idle run run_watched verdict }
fields! { sim::ActiveStep => step began deadline }
items! { sim::Due => Arrival Broken Coordinator Timer }
fields! { sim::Gate => held rounds lose_responses in_round waiting }
fields! { sim::Instant => at position }
fields! { sim::MessageRecord => id message sent_at sent_event arrived_at end_event }
fields! { sim::Network => gates }
associated! { sim::Network => new send arrival is_cut is_outstanding forget node_died cut_link heal_link cuts slow
hold_link release_link lose_next hold_alter_partition release_alter_partition holds_alter_partition
lose_alter_partition_response hold_metadata release_metadata lose_request_of lose_response_of }
fields! { sim::Progress => next active done_at next_record named producers transaction transactions }
fields! { sim::Recorder => events messages steps last_significant }
associated! { sim::Recorder => counting of_facts keeps_all take_lists keep_lists event_count begin trigger sent arrived
lost step_began step_done held }
fields! { sim::Run => scenario events messages steps end cut_off }
associated! { sim::Run => events_before after end last_event at last }
fields! { sim::Simulation => scenario cluster network agenda progress now controller_found_at }
associated! { sim::Simulation => new advance input let_go pass_rounds node_died break_requests tell consumer_bound }
fields! { sim::State => simulation }
associated! { sim::State => cluster }
fields! { sim::StepRecord => began done event outcome }
items! { sim::compare => Answer Comparison Difference Kind Moment Subject Told compare pairs }
items! { sim::compare::Answer => Ok Other }
fields! { sim::compare::Comparison => differences }
associated! { sim::compare::Comparison => first }
fields! { sim::compare::Difference => subject kind a b }
associated! { sim::compare::Difference => at }
items! { sim::compare::Kind => Outcome Timing }
fields! { sim::compare::Moment => at event value }
items! { sim::compare::Subject => Answer Leader Isr Elr Committed Visible Lost Duplicated Unavailable }
items! { sim::compare::Told => Answer Leader Brokers So Unavailable }
items! { sim::json => EVENTS FORM MESSAGES recording_to_json to_json }
items! { sim::matrix => Cell Toggles Worst cell combinations judge }
fields! { sim::matrix::Cell => toggles worst lost duplicated refused unknown unavailable asks_unclean }
associated! { sim::matrix::Cell => with_unclean }
fields! { sim::matrix::Toggles => acks min_insync_replicas unclean_leader_election elr }
associated! { sim::matrix::Toggles => of apply }
items! { sim::matrix::Worst => Lost Duplicated Unavailable Refused Safe }
items! { sim::replay => Difference StepComparison TICK_PHASES observe replay replay_best replay_observed replay_watched
replay_with }
fields! { sim::replay::Difference => name recorded model }
fields! { sim::replay::StepComparison => step at compared differences model }
items! { sim::verdict => AppendFact RecordVerdict Since Unavailable Verdict }
fields! { sim::verdict::AppendFact => broker offset epoch since }
fields! { sim::verdict::RecordVerdict => record send sent appended acknowledged refused last_outcome committed visible
lost duplicated unknown in_final_log }
associated! { sim::verdict::RecordVerdict => is_refused }
fields! { sim::verdict::Since => at event }
items! { sim::verdict::Unavailable => NoLeader LeaderDown BelowMinIsr }
fields! { sim::verdict::Verdict => records unavailable chain }
associated! { sim::verdict::Verdict => acknowledged_lost lost }
items! { sim::waits => Fact Wait waits }
items! { sim::waits::Fact => Acknowledged Committed Visible }
items! { sim::waits::Wait => NotProduced NoPromise NothingToAsk Backoff RequestOnItsWay AnswerOnItsWay Refused
NothingSent NoAnswer InNoLog NoLeader LeaderDown LeaderNotReady NotInLeadersLog BelowMinIsr BeforeEpochStart
PositionsUnknown Lacking NotTold NextLook NotCommitted OpenTransaction Aborted FollowersHw }
