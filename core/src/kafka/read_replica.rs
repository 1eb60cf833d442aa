//! Selects a consumer's preferred read replica (KIP-392, `kafka-rules.md` 7).

use super::broker::Broker;
use super::context::Context;
use super::ids::{BrokerId, MessageId, Millis, Offset};
use super::message::{Body, FetchRequest, FetchResponse, Node};
use super::settings::Settings;
use super::sink::Sink;

/// A candidate for the replica selector (`ReplicaView`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaView {
    /// The broker.
    pub id: BrokerId,
    /// The replica's `broker.rack`.
    pub rack: Option<String>,
    /// The replica's LEO, as the leader knows it.
    pub leo: Offset,
    /// How long ago the replica was last caught up; 0 for the leader.
    pub since_caught_up: Millis,
}

/// Selects the replica for a consumer in `client_rack` (`RackAwareReplicaSelector.select`).
///
/// Returns the leader if it is in that rack, the rack has no replica, or no rack is given.
/// Otherwise ranks the rack's replicas by highest LEO, then most recently caught up, then highest
/// id.
pub fn rack_aware(
    leader: BrokerId,
    replicas: &[ReplicaView],
    client_rack: Option<&str>,
) -> BrokerId {
    let Some(rack) = client_rack.filter(|rack| !rack.is_empty()) else {
        return leader;
    };

    let same_rack = || {
        replicas
            .iter()
            .filter(|view| view.rack.as_deref() == Some(rack))
    };
    if same_rack().any(|view| view.id == leader) {
        return leader;
    }
    same_rack()
        .max_by_key(|view| (view.leo, std::cmp::Reverse(view.since_caught_up), view.id))
        .map_or(leader, |view| view.id)
}

impl Settings {
    /// The `broker.rack` of a broker.
    pub fn rack_of(&self, broker: BrokerId) -> Option<&str> {
        self.broker_racks
            .iter()
            .find(|(id, _)| *id == broker)
            .map(|(_, rack)| rack.as_str())
    }
}

impl Broker {
    /// Returns the follower to redirect a consumer to, if any
    /// (`ReplicaManager.findPreferredReadReplica`). Only a leader redirects, and never to a fenced
    /// broker.
    pub(super) fn preferred_read_replica(
        &self,
        fetch: &FetchRequest,
        context: &Context<'_>,
    ) -> Option<BrokerId> {
        let settings = context.settings;
        let selects = context.rules().preferred_read_replica
            && !settings.broker_racks.is_empty()
            && context.rules().follower_reads;
        if !selects || !fetch.client_metadata || fetch.replica.is_some() {
            return None;
        }

        let rack_of = |id| settings.rack_of(id).map(str::to_owned);
        let mut views = self.read_replicas(fetch.fetch_offset, rack_of, context);
        views.retain(|view| {
            let image = self.metadata.broker(view.id);
            view.id == self.id || image.is_some_and(|image| !image.fenced)
        });
        if views.is_empty() {
            return None;
        }

        let selected = rack_aware(self.id, &views, Some(&settings.client_rack));
        (selected != self.id).then_some(selected)
    }

    /// Sends an empty response that redirects the consumer to `replica`.
    pub(super) fn redirect_consumer<S: Sink>(
        &self,
        request: MessageId,
        from: Node,
        fetch: &FetchRequest,
        replica: BrokerId,
        sink: &mut S,
    ) {
        let response = FetchResponse {
            preferred_read_replica: Some(replica),
            ..self.empty_response(fetch, Millis(0))
        };
        let answer = Body::FetchResponse(response);
        sink.reply(Node::Broker(self.id), from, request, answer);
    }

    /// The candidates for a fetch at `offset`: the leader and the ISR members that have that offset
    /// (`ReplicaManager.findPreferredReadReplica`). Empty on a follower.
    pub fn read_replicas(
        &self,
        offset: Offset,
        rack_of: impl Fn(BrokerId) -> Option<String>,
        context: &Context<'_>,
    ) -> Vec<ReplicaView> {
        let Some(leader) = self.leader() else {
            return Vec::new();
        };

        let own = ReplicaView {
            id: self.id,
            rack: rack_of(self.id),
            leo: self.log.leo(),
            since_caught_up: Millis(0),
        };
        let others = leader.followers.iter().filter_map(|(&id, state)| {
            let (leo, log_start) = (state.leo?, state.log_start?);
            let has_it = log_start <= offset && offset <= leo;
            let in_sync = leader.committed_isr.contains(id) || !context.rules().read_replica_in_isr;
            (has_it && in_sync).then(|| ReplicaView {
                id,
                rack: rack_of(id),
                leo,
                since_caught_up: context.now.since(state.last_caught_up.unwrap_or_default()),
            })
        });
        std::iter::once(own).chain(others).collect()
    }
}
