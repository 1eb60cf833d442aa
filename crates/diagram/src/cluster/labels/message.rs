//! The label of a request or a response, in the cluster view and in the sequence diagram.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::message::{Body, DivergingEpoch, FetchResponse, Node, ProduceResponse};
use highwater_core::kafka::record::Payload;
use highwater_core::kafka::rules::{Rules, Truncation};
use highwater_i18n::arg::acks_word;
use highwater_i18n::{Text, say};

use super::{Label, Tone, isr, records};
use crate::cluster::{Flight, FlightState, Records};
use crate::part::{FigurePart, Mask, Parts};

/// The label of a message in the cluster view: its [`short_label`] plus its delivery state, as in
/// "held: m3 (+2 more)".
pub fn in_flight_message_label(text: &Text, flight: &Flight, parts: Parts) -> Label {
    let mut label = short_label(text, &flight.message.body, &flight.rules, parts);
    if flight.queued > 0 {
        label.text = say!(text, ClusterQueued, message = label.text, n = flight.queued);
    }

    let has_client = [flight.message.from, flight.message.to]
        .iter()
        .any(|node| matches!(node, Node::Producer | Node::Consumer));
    let failure_tone = if has_client {
        Tone::Warning
    } else {
        Tone::Offline
    };
    match flight.state {
        FlightState::Travelling { .. } if label.tone == Tone::Bad => failure_tone.label(label.text),
        FlightState::Travelling { .. } => label,
        FlightState::Held => failure_tone.label(say!(text, ClusterHeld, message = label.text)),
        FlightState::Lost => failure_tone.label(say!(text, ClusterDropped, message = label.text)),
    }
}

/// A longer form of [`short_label`] for the sequence diagram, such as "produce m3, acks=all" in
/// place of "m3".
pub fn sequence_diagram_label(text: &Text, body: &Body, rules: &Rules) -> Label {
    let mut label = short_label(text, body, rules, Parts::ALL);
    let gist = label.text;
    label.text = match body {
        Body::ProduceRequest(request) => {
            format!("produce {gist}, acks={}", acks_word(request.acks))
        }
        Body::ProduceResponse(ProduceResponse {
            result: Ok(offset), ..
        }) => format!("{gist}, offset {offset}"),
        Body::OffsetsForLeaderEpochRequest(_) => format!("OffsetsForLeaderEpoch: {gist}"),
        Body::AlterPartitionRequest(_) => format!("{}: {gist}", isr_change_name(text, rules)),
        Body::Metadata(image) => {
            let partition = &image.partition;
            format!(
                "{gist}, epoch {}, {}",
                partition.leader_epoch,
                isr(text, partition.isr.iter()).replace(' ', "\u{a0}")
            )
        }
        Body::HeartbeatResponse(_) => say!(
            text,
            TimelineDetail,
            a = say!(text, MessageHeartbeat),
            b = gist
        ),
        _ => gist,
    };
    label
}

/// A short label with a message's main fields, such as "fetch offset 3" or "m3, HW 2", or with its
/// error.
pub fn short_label(text: &Text, body: &Body, rules: &Rules, parts: Parts) -> Label {
    // A fetch response tells its receiver the HW, so it would show a value that is asked for.
    let parts = parts.without(parts.masks(Mask::FollowerHw).then_some(FigurePart::Hw));
    let error_or = |error: Option<KafkaError>, label| {
        error.map_or(label, |error| Tone::Bad.label(error.name()))
    };
    let quiet = |words: String| Tone::Quiet.label(words);

    match body {
        Body::ProduceRequest(request) => {
            Tone::Strong.label(records(text, &Records::of([request.batch])))
        }
        Body::ProduceResponse(response) => {
            error_or(response.result.err(), Tone::Good.label("✓ ack"))
        }
        Body::FetchRequest(request) => {
            quiet(say!(text, ClusterFetch, offset = request.fetch_offset))
        }
        Body::FetchResponse(response) => {
            error_or(response.error, fetch_response_label(text, response, parts))
        }
        Body::OffsetsForLeaderEpochRequest(request) => {
            quiet(say!(text, ClusterEpochQuery, epoch = request.epoch))
        }
        Body::OffsetsForLeaderEpochResponse(response) => {
            let mut answer = response.answer;
            // The model fills in the epoch in every release, but it is sent only since KIP-279.
            if rules.truncation == Truncation::LeaderEpoch {
                answer.epoch = None;
            }
            error_or(response.error, quiet(epoch_end(text, answer, parts)))
        }
        Body::ListOffsetsRequest(_) => quiet("ListOffsets".to_owned()),
        Body::ListOffsetsResponse(response) => error_or(
            response.error,
            quiet(format!("{}–{}", response.earliest, response.latest)),
        ),
        Body::AlterPartitionRequest(_) | Body::AlterPartitionResponse(_)
            if !parts.has(FigurePart::Isr) =>
        {
            quiet(isr_change_name(text, rules))
        }
        Body::AlterPartitionRequest(request) => {
            Tone::Info.label(isr(text, request.isr.iter().map(|(id, _)| *id)) + "?")
        }
        Body::AlterPartitionResponse(response)
            if response.error.is_some() && rules.leader_writes_isr() =>
        {
            Tone::Bad.label(say!(text, ZooKeeperStaleVersion))
        }
        Body::AlterPartitionResponse(response) => error_or(
            response.error,
            Tone::Info.label(isr(text, response.isr.iter())),
        ),
        Body::RegistrationRequest(_) => quiet(say!(text, ClusterRegister)),
        Body::RegistrationResponse(response) => {
            error_or(response.result.err(), quiet(say!(text, ClusterRegistered)))
        }
        Body::Metadata(image) => quiet(match image.partition.leader {
            Some(broker) => say!(text, ClusterLeads, broker = broker),
            None => say!(text, ClusterNoLeader),
        }),
        Body::HeartbeatRequest(_) => quiet(say!(text, MessageHeartbeat)),
        Body::HeartbeatResponse(response) => error_or(
            response.error,
            quiet(if response.is_fenced {
                say!(text, ClusterFenced)
            } else {
                "OK".to_owned()
            }),
        ),
        Body::Disconnected => Tone::Bad.label(say!(text, TimelineDisconnected)),
    }
}

/// "AlterPartition", or what a leader does in its place in an older release.
fn isr_change_name(text: &Text, rules: &Rules) -> String {
    match rules.isr_change().api() {
        Some(api) => api.to_owned(),
        None => say!(text, ZooKeeperWrite),
    }
}

/// For example, "epoch 0 ends at offset 2", or "ends at offset 2" if the epoch is absent or masked.
fn epoch_end(text: &Text, end: DivergingEpoch, parts: Parts) -> String {
    let offset = end
        .end_offset
        .map_or("?".to_owned(), |offset| offset.to_string());

    match end.epoch {
        Some(epoch) if !parts.masks(Mask::Epochs) => say!(text, ClusterEpochEndsAt, epoch, offset),
        _ => say!(text, ClusterEndsAt, offset),
    }
}

fn fetch_response_label(text: &Text, response: &FetchResponse, parts: Parts) -> Label {
    if let Some(end) = response.diverging.filter(|end| end.end_offset.is_some()) {
        let message = epoch_end(text, end, parts);
        return Tone::Bad.label(say!(text, ClusterDiverges, message));
    }
    if let Some(broker) = response.preferred_read_replica {
        return Tone::Quiet.label(say!(text, ClusterRedirect, broker = broker));
    }

    let hw = format!("HW {}", response.high_watermark);
    let Some(last) = response.batches.last() else {
        return Tone::Info.label(if parts.has(FigurePart::Hw) {
            hw
        } else {
            say!(text, ClusterNoRecords)
        });
    };

    let ranges = Records::of(response.batches.iter().copied());
    let content = match (ranges.as_slice(), last.payload) {
        ([], Payload::Marker { commit: true }) => "COMMIT".to_owned(),
        ([], _) => "ABORT".to_owned(),
        (ranges, _) => records(text, ranges),
    };
    Tone::Strong.label(if parts.has(FigurePart::Hw) {
        format!("{content}, {hw}")
    } else {
        content
    })
}
