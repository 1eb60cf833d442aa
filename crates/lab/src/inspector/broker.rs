//! Tables of the brokers' state.

use highwater_core::kafka::broker::{Broker, Role};
use highwater_core::kafka::context::Context;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::leader::{FollowerState, Leader};
use highwater_i18n::{Key, Text, say};

use super::table::InspectorTable;
use crate::message_fields::{batch_content, batch_offsets, describe_payload, node, or_minus_one};

const MAX_BATCHES: usize = 24;

pub fn overview_table(brokers: &[&Broker], context: &Context<'_>) -> InspectorTable {
    let columns = [
        ("broker", Key::FieldBrokerId),
        ("process", Key::MeansProcess),
        ("role", Key::MeansRole),
        ("leaderEpoch", Key::FieldLeaderEpoch),
        ("LEO", Key::MeansLeo),
        ("HW", Key::MeansHw),
        ("LSO", Key::FieldLso),
        ("logStartOffset", Key::FieldEarliest),
        ("replication-offset-checkpoint", Key::MeansCheckpoint),
        ("metadata offset", Key::FieldMetadataOffset),
    ];

    let rows = brokers.iter().map(|broker| {
        let (role, epoch) = match &broker.role {
            Role::Leader(leader) => ("leader".to_owned(), leader.epoch.to_string()),
            Role::Follower(follower) => (
                format!(
                    "follower of {}, {:?}",
                    or_minus_one(follower.leader),
                    follower.phase
                ),
                follower.epoch.to_string(),
            ),
            Role::None => ("-".to_owned(), "-".to_owned()),
        };
        [
            broker.id.to_string(),
            format!("{:?}", broker.process),
            role,
            epoch,
            broker.leo().to_string(),
            broker.hw().to_string(),
            broker.log.lso().to_string(),
            broker.log.log_start().to_string(),
            broker.checkpointed_hw(context).to_string(),
            broker.metadata.offset.to_string(),
        ]
    });
    InspectorTable::new("kafka.cluster.Partition", Key::AboutBrokers, columns, rows)
}

/// Builds a table of the last batches in a broker's log, followed by its leader epoch cache if the
/// log `has_epochs`.
pub fn log_table(broker: &Broker, has_epochs: bool) -> InspectorTable {
    let columns = [
        ("offset", Key::MeansOffsets),
        ("records", Key::MeansRecords),
        ("committed", Key::MeansCommitted),
    ];

    let batches = broker.log.batches();
    let skipped = batches.len().saturating_sub(MAX_BATCHES);
    let ellipsis = (skipped > 0).then(|| ["…"; 3].map(String::from));
    let rows = batches.iter().skip(skipped).map(|batch| {
        let position = match broker.hw() {
            hw if batch.end() <= hw => "< HW",
            hw if batch.base < hw => "HW",
            _ => "≥ HW",
        };
        [
            batch_offsets(batch),
            if has_epochs {
                batch_content(batch)
            } else {
                describe_payload(batch)
            },
            position.to_owned(),
        ]
    });

    let epochs = broker.log.epochs().entries().iter();
    let epochs: Vec<_> = epochs
        .map(|(epoch, start)| format!("{epoch} {start}"))
        .collect();
    let cache = [
        "LeaderEpochFileCache".to_owned(),
        epochs.join(", "),
        String::new(),
    ];

    let name = format!("broker {}: UnifiedLog", broker.id);
    InspectorTable::new(
        name,
        Key::AboutLog,
        columns,
        ellipsis
            .into_iter()
            .chain(rows)
            .chain(has_epochs.then_some(cache)),
    )
}

/// The leader's view of its followers.
pub fn followers_table(
    text: &Text,
    broker: &Broker,
    leader: &Leader,
    context: &Context<'_>,
) -> InspectorTable {
    let columns = [
        ("broker", Key::FieldBrokerId),
        ("logEndOffset", Key::MeansFollowerLeo),
        ("lastCaughtUpTimeMs", Key::MeansCaughtUp),
        ("lastFetchTimeMs", Key::MeansLastFetch),
        ("ISR", Key::MeansMember),
        ("maximal ISR", Key::MeansMaximalIsr),
        ("isReplicaIsrEligible", Key::MeansEligible),
    ];

    let maximal = leader.maximal_isr(context);
    let rows = leader.followers.iter().map(|(id, state)| {
        [
            id.to_string(),
            or_minus_one(state.leo),
            or_minus_one(state.last_caught_up),
            or_minus_one(state.last_fetch),
            leader.committed_isr.contains(*id).to_string(),
            maximal.contains(*id).to_string(),
            eligibility(text, broker, leader, (*id, state), context),
        ]
    });
    let name = format!("broker {}: Replica (remote)", broker.id);
    InspectorTable::new(name, Key::AboutFollowers, columns, rows)
}

pub fn delayed_produce_table(broker: &Broker, leader: &Leader) -> InspectorTable {
    let columns = [
        ("produce call", Key::MeansCall),
        ("requiredOffset", Key::MeansRequired),
        ("baseOffset", Key::FieldBaseOffset),
        ("until ms", Key::MeansUntil),
    ];
    let rows = leader.parked.iter().map(|parked| {
        [
            format!("#{} ({})", parked.send, parked.attempt),
            parked.required.to_string(),
            parked.base.to_string(),
            parked.until.to_string(),
        ]
    });
    let name = format!("broker {}: DelayedProduce", broker.id);
    InspectorTable::new(name, Key::AboutParkedProduce, columns, rows)
}

pub fn delayed_fetch_table(broker: &Broker) -> InspectorTable {
    let columns = [
        ("from", Key::MeansSender),
        ("fetchOffset", Key::FieldFetchOffset),
        ("minBytes", Key::FieldMinBytes),
        ("since ms", Key::MeansSince),
        ("until ms", Key::MeansUntil),
    ];
    let rows = broker.parked_fetches.iter().map(|parked| {
        [
            node(parked.from),
            parked.fetch.fetch_offset.to_string(),
            parked.fetch.min_bytes.to_string(),
            parked.since.to_string(),
            parked.until.to_string(),
        ]
    });
    let name = format!("broker {}: DelayedFetch", broker.id);
    InspectorTable::new(name, Key::AboutParkedFetch, columns, rows)
}

/// Whether a follower may join the ISR, and why not (`Partition.isReplicaIsrEligible`, KIP-841).
fn eligibility(
    text: &Text,
    broker: &Broker,
    leader: &Leader,
    (follower, state): (BrokerId, &FollowerState),
    context: &Context<'_>,
) -> String {
    if leader.is_eligible(follower, &broker.metadata, context) {
        let hw = broker.hw();
        let start = leader.epoch_start;
        // An eligible follower must also have caught up: to the HW and, in releases with that rule,
        // to the start of the leader's epoch.
        return match state.leo {
            _ if leader.committed_isr.contains(follower) => say!(text, EligibleMember),
            leo if context.rules().epoch_start_rule && leo < Some(start) => {
                say!(text, EligibleEarly, offset = start)
            }
            Some(leo) if leo >= hw => say!(text, EligibleYes),
            leo => say!(text, EligibleLate, leo = or_minus_one(leo), end = hw),
        };
    }

    match broker.metadata.broker(follower) {
        None => say!(text, IneligibleUnregistered),
        Some(image) if image.fenced => say!(text, IneligibleFenced),
        Some(image) if image.in_controlled_shutdown => say!(text, IneligibleShutdown),
        Some(image) => say!(
            text,
            IneligibleEpoch,
            found = or_minus_one(state.broker_epoch),
            registered = image.epoch
        ),
    }
}
