//! Arrow labels. They use protocol terms and are not translated.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::message::{Body, FetchResponse};
use highwater_core::kafka::record::{Batch, Payload};

/// The long and the short label of a message.
pub fn summary(body: &Body) -> (String, String) {
    let one = |words: String| (words.clone(), words);
    match body {
        Body::ProduceRequest(request) => {
            let records = records(&request.batch);
            (format!("Produce {records}"), records)
        }
        Body::ProduceResponse(response) => match response.result {
            Ok(offset) => (format!("ok, offset {offset}"), "ok".to_owned()),
            Err(error) => one(error.name().to_owned()),
        },
        Body::FetchRequest(request) => one(format!("Fetch {}", request.fetch_offset)),
        Body::FetchResponse(response) => fetched(response),
        Body::OffsetsForLeaderEpochRequest(request) => (
            format!("OffsetForLeaderEpoch {}", request.epoch),
            format!("epoch {}", request.epoch),
        ),
        Body::OffsetsForLeaderEpochResponse(response) => match response.error {
            Some(error) => one(error.name().to_owned()),
            None => one(format!(
                "epoch {}, end {}",
                or_none(response.answer.epoch),
                or_none(response.answer.end_offset)
            )),
        },
        Body::ListOffsetsRequest(_) => one("ListOffsets".to_owned()),
        Body::ListOffsetsResponse(response) => answered(
            response.error,
            format!("offsets {}–{}", response.earliest, response.latest),
        ),
        Body::AlterPartitionRequest(request) => {
            let members: Vec<String> = request.isr.iter().map(|(id, _)| id.to_string()).collect();
            let members = members.join(",");
            (
                format!("AlterPartition {members}"),
                format!("ISR {members}"),
            )
        }
        Body::AlterPartitionResponse(response) => {
            answered(response.error, format!("ISR {}", response.isr))
        }
        Body::RegistrationRequest(_) => one("BrokerRegistration".to_owned()),
        Body::RegistrationResponse(response) => match response.result {
            Ok(epoch) => one(format!("brokerEpoch {epoch}")),
            Err(error) => one(error.name().to_owned()),
        },
        Body::HeartbeatRequest(_) => one("BrokerHeartbeat".to_owned()),
        Body::HeartbeatResponse(response) => answered(
            response.error,
            if response.is_fenced { "isFenced" } else { "ok" }.to_owned(),
        ),
        Body::Metadata(image) => (
            format!(
                "leader {}, epoch {}",
                or_none(image.partition.leader),
                image.partition.leader_epoch
            ),
            format!("leader {}", or_none(image.partition.leader)),
        ),
        Body::Disconnected => one("disconnected".to_owned()),
    }
}

fn fetched(response: &FetchResponse) -> (String, String) {
    if let Some(error) = response.error {
        return (error.name().to_owned(), error.name().to_owned());
    }
    if let Some(diverging) = response.diverging {
        let (epoch, end) = (or_none(diverging.epoch), or_none(diverging.end_offset));
        return (
            format!("divergingEpoch {epoch}, end {end}"),
            format!("diverging {end}"),
        );
    }
    if let Some(other) = response.preferred_read_replica {
        let words = format!("preferredReadReplica {other}");
        return (words.clone(), words);
    }
    let hw = format!("HW {}", response.high_watermark);
    match (response.batches.first(), response.batches.last()) {
        (Some(first), Some(last)) if first.base != last.base => {
            let words = format!("{} … {}", records(first), records(last));
            (format!("{words}, {hw}"), words)
        }
        (Some(batch), _) => (format!("{}, {hw}", records(batch)), records(batch)),
        _ => (hw.clone(), hw),
    }
}

fn answered(error: Option<KafkaError>, words: String) -> (String, String) {
    let words = error.map_or(words, |error| error.name().to_owned());
    (words.clone(), words)
}

fn or_none<T: ToString>(value: Option<T>) -> String {
    value.map_or_else(|| "-1".to_owned(), |value| value.to_string())
}

/// Names the records of a batch, for an arrow's label.
pub fn records(batch: &Batch) -> String {
    let last = batch.count.saturating_sub(1);
    match batch.payload {
        Payload::Records { first } if last == 0 => format!("m{first}"),
        Payload::Records { first } => format!("m{first}–m{}", first.saturating_add(last)),
        Payload::Marker { commit: true } => "COMMIT".to_owned(),
        Payload::Marker { commit: false } => "ABORT".to_owned(),
        Payload::Before => "…".to_owned(),
    }
}
