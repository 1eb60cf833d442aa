//! Describes a message's content and delivery.

use highwater_core::kafka::event::{EventKind, Loss, Stale};
use highwater_core::kafka::ids::{BrokerSet, MessageId, Offset};
use highwater_core::kafka::message::{
    AlterPartitionResponse, Body, FetchResponse, HeartbeatResponse, Message, MetadataImage, Node,
    ProduceResponse,
};
use highwater_core::kafka::record::Batch;
use highwater_core::kafka::rules::Rules;

use super::Narrator;
use crate::keys::slot;
use crate::say;
use crate::{Arg, Key};

/// The sender and the receiver of a message. The model's controller stands in for ZooKeeper where a
/// leader writes its ISR there.
pub fn message_ends(message: &Message, rules: &Rules) -> [Arg<'static>; 2] {
    let is_isr_change = matches!(
        message.body,
        Body::AlterPartitionRequest(_) | Body::AlterPartitionResponse(_)
    );
    [message.from, message.to].map(|node| match node {
        Node::Controller if is_isr_change && rules.leader_writes_isr() => {
            Arg::Said(Key::ZooKeeperName)
        }
        _ => Arg::Node(node),
    })
}

impl Narrator<'_> {
    /// Describes a message being sent, received, lost, held or ignored.
    pub(super) fn message_caption(&self, kind: &EventKind) -> Option<String> {
        let (message, key) = match *kind {
            EventKind::MessageSent { message } => (message, Key::MessageSent),
            EventKind::MessageArrived { message } => (message, Key::MessageArrived),
            EventKind::MessageHeld { message } => (message, Key::MessageHeld),
            EventKind::MessageLost { message, why } => match why {
                Loss::Dropped => (message, Key::MessageDropped),
                Loss::LinkCut => (message, Key::MessageLinkCut),
                Loss::ReceiverDown => (message, Key::MessageReceiverDown),
                Loss::ConnectionClosed => (message, Key::MessageConnectionClosed),
            },
            EventKind::MessageIgnored { message, by, why } => {
                return Some(self.ignored(message, by, why));
            }
            _ => return None,
        };

        let (from, to, what) = self.message_parts(message);
        let what = Arg::from(&what);
        let args = [(slot::from, from), (slot::to, to), (slot::what, what)];
        Some(self.text.fill(key, &args))
    }

    fn ignored(&self, message: Option<MessageId>, by: Node, why: Stale) -> String {
        let text = self.text;
        let what = match message.and_then(|id| self.body(id)) {
            Some(body) => self.describe_body(body),
            None => say!(text, BodySomething),
        };
        match why {
            Stale::Attempt => say!(text, IgnoredAttempt, by, what),
        }
    }

    /// Sender, receiver and content of a message.
    fn message_parts(&self, id: MessageId) -> (Arg<'static>, Arg<'static>, String) {
        match self.message(id) {
            Some(message) => {
                let [from, to] = message_ends(message, &self.settings().rules);
                (from, to, self.describe_body(&message.body))
            }
            None => {
                let unknown = Arg::Said(Key::ValueUnknown);
                (unknown, unknown, say!(self.text, BodySomething))
            }
        }
    }

    /// Describes a message's content as a noun phrase.
    fn describe_body(&self, body: &Body) -> String {
        let text = self.text;
        match body {
            Body::ProduceRequest(request) => {
                say!(
                    text,
                    BodyProduce,
                    records = self.sent_records(request.send),
                    acks = request.acks
                )
            }
            Body::ProduceResponse(response) => self.produce_response(response),
            Body::FetchRequest(request) => say!(text, BodyFetch, offset = request.fetch_offset),
            Body::FetchResponse(response) => self.fetch_response(response),
            Body::OffsetsForLeaderEpochRequest(request) => {
                say!(text, BodyEpochRequest, epoch = request.epoch)
            }
            Body::OffsetsForLeaderEpochResponse(response) => {
                match (
                    response.error,
                    response.answer.epoch,
                    response.answer.end_offset,
                ) {
                    (Some(error), _, _) => say!(text, BodyFetchError, error),
                    (None, Some(epoch), Some(end)) => say!(text, BodyEpochAnswer, epoch, end),
                    _ => say!(text, BodyEpochUnknown),
                }
            }
            Body::ListOffsetsRequest(_) => say!(text, BodyListRequest),
            Body::ListOffsetsResponse(response) => match response.error {
                Some(error) => say!(text, BodyFetchError, error),
                None => say!(
                    text,
                    BodyListAnswer,
                    earliest = response.earliest,
                    latest = response.latest
                ),
            },
            Body::AlterPartitionRequest(request) => {
                let isr: BrokerSet = request.isr.iter().map(|(broker, _)| *broker).collect();
                match self.settings().rules.isr_change().api() {
                    Some(name) => say!(text, BodyAlterRequest, name, isr = &isr),
                    None => say!(text, BodyZooKeeperWrite, isr = &isr),
                }
            }
            Body::AlterPartitionResponse(response) => self.alter_response(response),
            Body::RegistrationRequest(_) => say!(text, BodyRegister),
            Body::RegistrationResponse(response) => match response.result {
                Ok(_) => say!(text, BodyRegisterAnswer),
                Err(error) => say!(text, BodyRegisterError, error),
            },
            Body::HeartbeatRequest(request) if request.want_shut_down => {
                say!(text, BodyHeartbeatShutDown)
            }
            Body::HeartbeatRequest(_) => say!(text, BodyHeartbeat),
            Body::HeartbeatResponse(response) => self.heartbeat_response(response),
            Body::Metadata(image) => self.metadata(image),
            Body::Disconnected => say!(text, BodyDisconnected),
        }
    }

    fn produce_response(&self, response: &ProduceResponse) -> String {
        let records = self.sent_records(response.send);
        match response.result {
            Ok(_) => say!(self.text, BodyProduceOk, records),
            Err(error) => say!(self.text, BodyProduceError, error, records),
        }
    }

    fn fetch_response(&self, response: &FetchResponse) -> String {
        let text = self.text;
        let hw = response.high_watermark;
        if let Some(error) = response.error {
            return say!(text, BodyFetchError, error);
        }
        if response.diverging.is_some() {
            return say!(text, BodyFetchDiverging);
        }
        match covered_offsets(&response.batches) {
            Some(offsets) => say!(text, BodyFetchData, offsets, hw),
            None => say!(text, BodyFetchEmpty, hw),
        }
    }

    fn alter_response(&self, response: &AlterPartitionResponse) -> String {
        let text = self.text;
        match (self.settings().rules.isr_change().api(), response.error) {
            (Some(name), Some(error)) => say!(text, BodyAlterError, name, error),
            (Some(name), None) => say!(text, BodyAlterAnswer, name, isr = &response.isr),
            (None, Some(_)) => say!(text, BodyZooKeeperRefused),
            (None, None) => say!(text, BodyZooKeeperStored, isr = &response.isr),
        }
    }

    fn heartbeat_response(&self, response: &HeartbeatResponse) -> String {
        let text = self.text;
        match response.error {
            Some(error) => say!(text, BodyRegisterError, error),
            None if response.should_shut_down => say!(text, BodyHeartbeatStop),
            None if response.is_fenced => say!(text, BodyHeartbeatFenced),
            None => say!(text, BodyHeartbeatAnswer),
        }
    }

    fn metadata(&self, image: &MetadataImage) -> String {
        let text = self.text;
        let partition = &image.partition;
        match partition.leader {
            Some(leader) => say!(
                text,
                BodyMetadata,
                leader,
                epoch = partition.leader_epoch,
                isr = &partition.isr,
            ),
            None => say!(
                text,
                BodyMetadataNoLeader,
                epoch = partition.leader_epoch,
                isr = &partition.isr,
            ),
        }
    }
}

/// The offsets that batches cover; none when there are no batches.
fn covered_offsets(batches: &[Batch]) -> Option<Arg<'static>> {
    let from: Offset = batches.first()?.base;
    let end = batches.last()?.end();
    Some(Arg::Offsets { from, end })
}
