//! Connections between nodes and the messages travelling on them.

use std::sync::Arc;

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{MessageId, Millis};
use highwater_core::kafka::message::{Body, Message, Node};
use highwater_core::kafka::rules::Rules;
use highwater_core::kafka::settings::FetchMode;
use highwater_core::sim::{MessageRecord, Run, Simulation};
use highwater_summary::ClusterStatus;

use super::{clients, history};

/// The position of a message that is drawn without animation, as a fraction of the distance that it
/// travels in 1 ms. It is not 0.5, so that a request and a response on one connection do not cover
/// each other.
const UNANIMATED_MESSAGE_POSITION: f64 = 0.7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LinkState {
    /// Messages are delivered normally.
    Open,
    /// The script has raised the link's latency, or delays the follower's fetches.
    Slow,
    /// The script holds the link's messages, or has paused the follower's fetches. With
    /// `fetch=manual`, waiting is normal, so the link stays `Open`.
    Paused,
    /// The connection stays open, but no response comes: one end is blackholed, or the receiver is
    /// frozen.
    Unresponsive,
    /// The link is cut, or the other end is down.
    Broken,
}

/// A connection from a client or follower to the broker it uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// The node that sends requests.
    pub from: Node,
    /// The node that responds.
    pub to: Node,
    pub state: LinkState,
}

impl Link {
    pub(super) fn new(
        simulation: &Simulation,
        status: &ClusterStatus,
        from: Node,
        to: Node,
    ) -> Link {
        let cluster = &simulation.cluster;
        let delays_fetches = matches!(from, Node::Broker(id)
            if cluster.broker(id).is_some_and(|broker| broker.fetch_delay > Millis(0)));

        let state = if simulation.network.is_cut(from, to) {
            LinkState::Broken
        } else if is_stalled(simulation, from, to) {
            LinkState::Unresponsive
        } else if !cluster.is_up(to) {
            LinkState::Broken
        } else if status.is_held(from, to)
            || (is_paused(simulation, from) && cluster.settings.fetch_mode != FetchMode::Manual)
        {
            LinkState::Paused
        } else if delays_fetches || status.is_slow_link(from, to) {
            LinkState::Slow
        } else {
            LinkState::Open
        };
        Link { from, to, state }
    }
}

/// Whether messages from `from` to `to` get stuck while the connection stays open.
fn is_stalled(simulation: &Simulation, from: Node, to: Node) -> bool {
    matches!(from, Node::Broker(id) if simulation.is_blackholed(id))
        || matches!(to, Node::Broker(id) if simulation.is_unresponsive(id))
}

/// Whether the script has paused the node's fetches, which then wait at its *gate* in the network.
pub(super) fn is_paused(simulation: &Simulation, node: Node) -> bool {
    let Node::Broker(id) = node else { return false };
    simulation
        .network
        .gates
        .get(&id)
        .is_some_and(|gate| gate.held)
}

/// The progress of the playback animation between the playhead and the next instant to be shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Motion {
    /// The time that playback is moving to.
    pub until: Millis,
    /// The animation's progress from the playhead to `until`, from 0 to 1.
    pub fraction: f64,
}

impl Motion {
    /// The simulated ms that the animation has advanced past `now`: 5 if it is halfway from 100 ms
    /// to 110 ms.
    pub fn ms_ahead_of(self, now: Millis) -> f64 {
        self.until.since(now).0 as f64 * self.fraction
    }
}

/// The delivery state of a message at the instant that the cluster view shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightState {
    Travelling {
        /// The time at which the message was sent. If a fault held it back, the time at which it
        /// was released.
        departure: Millis,
        arrival: Millis,
    },
    /// An injected fault, such as paused fetching, is delaying the message.
    Held,
    /// The message was lost at the time that the view shows, or is on its way to a node that is
    /// down.
    Lost,
}

/// The oldest undelivered message from one node to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    pub id: MessageId,
    pub message: Arc<Message>,
    pub state: FlightState,
    /// The number of later undelivered messages with the same sender and receiver.
    pub queued: usize,
    /// The release's rules, which decide the names and fields of some messages.
    pub rules: Rules,
}

impl Flight {
    /// Whether the cluster view draws this kind of message.
    pub fn is_shown(body: &Body) -> bool {
        !matches!(
            body,
            Body::HeartbeatRequest(_) | Body::HeartbeatResponse(_) | Body::Disconnected
        )
    }

    /// The message's position on its link: 0 at the sender, 1 at the receiver, and above 1 once
    /// `motion` has carried the animation past the arrival time. A held or lost message does not
    /// move.
    pub fn progress(&self, now: Millis, motion: Option<Motion>) -> f64 {
        // Draw stationary fetch requests near their senders. Near the leader they would cover each
        // other.
        let resting = match self.message.body {
            Body::FetchRequest(_) => 1.0 - UNANIMATED_MESSAGE_POSITION,
            _ => UNANIMATED_MESSAGE_POSITION,
        };
        let FlightState::Travelling { departure, arrival } = self.state else {
            return resting;
        };

        let unanimated_ms = resting.min(arrival.since(now).0 as f64);
        let ahead_ms = motion.map_or(unanimated_ms, |motion| motion.ms_ahead_of(now));
        (now.since(departure).0 as f64 + ahead_ms) / arrival.since(departure).0.max(1) as f64
    }
}

/// The messages in flight after `events`: the oldest one for each pair of sender and receiver.
pub(super) fn flights(
    run: &Run,
    simulation: &Simulation,
    events: &[Event],
    now: Millis,
) -> Vec<Flight> {
    let mut flights: Vec<Flight> = Vec::new();
    for record in history::messages(run, events) {
        let message = &record.message;
        let Some(state) = flight_state(run, simulation, events, now, record) else {
            continue;
        };
        if !Flight::is_shown(&message.body) || is_routine_metadata(simulation, message) {
            continue;
        }

        match flights
            .iter_mut()
            .find(|flight| (flight.message.from, flight.message.to) == (message.from, message.to))
        {
            Some(ahead) => ahead.queued += 1,
            None => flights.push(Flight {
                id: record.id,
                message: message.clone(),
                state,
                queued: 0,
                rules: run.scenario.settings.rules.clone(),
            }),
        }
    }
    flights
}

/// The state of a message after `events`, or `None` if it is not drawn then.
fn flight_state(
    run: &Run,
    simulation: &Simulation,
    events: &[Event],
    now: Millis,
    record: &MessageRecord,
) -> Option<FlightState> {
    // `record` covers the whole run, so its arrival or loss may come after the last of `events`.
    let end = record.end_event.map(|id| id.0 as usize);
    if let Some(end) = end.and_then(|end| events.get(end)) {
        let is_just_lost = record.arrived_at.is_none() && end.at == now && !end.idle;
        return is_just_lost.then_some(FlightState::Lost);
    }
    if is_waiting_at_gate(simulation, record.id) || is_abandoned(record, events) {
        return None;
    }

    let is_idle = run.events[record.sent_event.0 as usize].idle;
    if is_stalled(simulation, record.message.from, record.message.to) {
        // Only the oldest message is drawn, so an idle poll would hide the ones behind it.
        return (!is_idle).then_some(FlightState::Held);
    }

    let arrival = end.map(|end| run.events[end].at);
    let latency = simulation.cluster.settings.link_latency;
    if was_held(record, events) {
        // A held message is drawn as moving only for the last `latency` before it arrives.
        return match arrival.filter(|arrival| arrival.since(latency) <= now) {
            Some(arrival) => Some(FlightState::Travelling {
                departure: arrival.since(latency),
                arrival,
            }),
            None => should_draw_held_message(simulation, record).then_some(FlightState::Held),
        };
    }

    let arrival = arrival.unwrap_or(record.sent_at.plus(latency));
    if now > arrival {
        None
    } else if record.arrived_at.is_none() && !simulation.cluster.is_up(record.message.to) {
        (!is_idle).then_some(FlightState::Lost)
    } else {
        Some(FlightState::Travelling {
            departure: record.sent_at,
            arrival,
        })
    }
}

fn was_held(record: &MessageRecord, events: &[Event]) -> bool {
    let since_sent = &events[record.sent_event.0 as usize..];
    since_sent.iter().any(|event| match event.kind {
        EventKind::MessageHeld { message } => message == record.id,
        _ => false,
    })
}

/// Whether the message is a fetch that a paused follower has not been allowed to send.
fn is_waiting_at_gate(simulation: &Simulation, id: MessageId) -> bool {
    let gates = simulation.network.gates.values();
    gates
        .flat_map(|gate| &gate.waiting)
        .any(|(waiting, _)| *waiting == id)
}

/// Whether the message is a write that never arrives, and that the producer has given up on.
fn is_abandoned(record: &MessageRecord, events: &[Event]) -> bool {
    let (Body::ProduceRequest(request), None) = (&record.message.body, record.arrived_at) else {
        return false;
    };
    let later = &events[record.sent_event.0 as usize..];
    clients::attempt_outcome(later, request.send, request.attempt)
        .is_some_and(|outcome| outcome != Outcome::NoAnswerExpected)
}

/// A held-back message is drawn until its sender goes down or, as a follower does on a leader
/// change, abandons the request.
fn should_draw_held_message(simulation: &Simulation, record: &MessageRecord) -> bool {
    let message = &record.message;
    match (message.from, message.to, message.reply_to) {
        (Node::Broker(id), Node::Broker(_), None) => {
            let follower = simulation
                .cluster
                .broker(id)
                .and_then(|broker| broker.follower());
            follower.is_some_and(|follower| follower.in_flight == Some(record.id))
        }
        _ => simulation.cluster.is_up(message.from),
    }
}

/// Whether the message is a metadata update that tells no running broker of a leader change. The
/// view omits these updates, because every broker gets one after every change.
fn is_routine_metadata(simulation: &Simulation, message: &Message) -> bool {
    let (Body::Metadata(image), Node::Broker(id)) = (&message.body, message.to) else {
        return false;
    };
    simulation.cluster.broker(id).is_none_or(|broker| {
        !broker.is_up() || broker.metadata.partition.leader == image.partition.leader
    })
}
