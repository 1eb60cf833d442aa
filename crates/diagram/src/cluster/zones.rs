//! The availability zones and controller quorum voters of the cluster view.
//!
//! A voter's `place` is its index in the script's list of voters. A script statement can expand to
//! several steps, and records which voters it leaves failed and which one active.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::{Script, Statement, Voter};
use highwater_core::sim::{Instant, Run};

/// An availability zone's brokers and dedicated controllers at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Zone {
    pub name: String,
    /// The zone's brokers, including those that hold no replica.
    pub brokers: Vec<BrokerId>,
    /// For each dedicated controller in the zone, whether it is available (see [`Zones::voters`]).
    pub controllers: Vec<bool>,
    /// The index in [`Zone::controllers`] of the active controller, if it is known to be in this
    /// zone.
    pub active: Option<usize>,
}

/// The availability zones and controller quorum voters at one instant. Empty if the script declares
/// none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Zones {
    /// The zones in display order.
    pub all: Vec<Zone>,
    /// Each controller quorum voter, and whether it is available. A voter is unavailable if it is
    /// down, frozen or blackholed, or is cut off from a majority that the other voters still form.
    pub voters: Vec<(Voter, bool)>,
    /// The voter that is the active KRaft controller. `None` if the controller is down or is not a
    /// voter that the script declares.
    pub active: Option<Voter>,
    /// Whether a majority of the voters is choosing a new active controller.
    pub is_electing: bool,
}

impl Zones {
    /// Returns the state of the zones and voters after the last script statement that has begun by
    /// `instant`.
    pub fn new(script: &Script, run: &Run, instant: Instant, controller_up: bool) -> Zones {
        let placement = script.placement();
        let has_run = |step: usize| {
            let event = run.steps.get(step).and_then(|step| step.event);
            event.is_some_and(|event| run.after(event) <= instant)
        };
        let statements = script.statements();
        let begun =
            &statements[..statements.partition_point(|statement| has_run(statement.steps.start))];
        let last = begun.last();

        let is_available = |place| !last.is_some_and(|last| last.leaves_voter_failed(place));
        let voters: Vec<_> = placement
            .voters()
            .iter()
            .cloned()
            .zip((0..).map(is_available))
            .collect();

        // The failover is among a statement's last steps, so the successor is not active before
        // those have run.
        let finished = begun
            .iter()
            .rfind(|statement| has_run(statement.steps.end - 1));
        let is_kraft = script.settings().rules.controller == ControllerKind::KRaft;
        let chosen = finished
            .map_or(placement.active_voter(), Statement::active_voter)
            .filter(|place| is_kraft && is_available(*place));
        let active = if controller_up { chosen } else { None };

        let zone = |name: &str| {
            let is_inside =
                |place: &usize| matches!(&voters[*place].0, Voter::Zone(zone) if zone == name);
            let places = || (0..voters.len()).filter(is_inside);
            Zone {
                name: name.to_owned(),
                brokers: placement.brokers_in(name),
                controllers: places().map(is_available).collect(),
                active: places().position(|place| Some(place) == active),
            }
        };
        Zones {
            all: placement.zones().into_iter().map(zone).collect(),
            active: active.map(|place| voters[place].0.clone()),
            is_electing: !controller_up && chosen.is_some(),
            voters,
        }
    }

    /// The index in [`Zones::all`] of a broker's zone. `None` for a broker without a zone, and for
    /// any other kind of node.
    pub fn index_of(&self, node: Node) -> Option<usize> {
        let Node::Broker(broker) = node else {
            return None;
        };
        self.all
            .iter()
            .position(|zone| zone.brokers.contains(&broker))
    }

    /// Whether any broker has a zone. If none has, the zones only stand for the machines of
    /// separate voters.
    pub fn has_racks(&self) -> bool {
        self.all.iter().any(|zone| !zone.brokers.is_empty())
    }

    /// Whether a broker is also a voter in the controller quorum.
    pub fn is_voter(&self, broker: BrokerId) -> bool {
        self.voters
            .iter()
            .any(|(voter, _)| *voter == Voter::Broker(broker))
    }
}

/// The brokers that are drawn although they never hold a replica: voters, and those of a zone that
/// would be empty.
pub(super) fn brokers_without_replica(script: &Script, replicas: &[BrokerId]) -> Vec<BrokerId> {
    let placement = script.placement();
    let has_replica = |zone| {
        replicas
            .iter()
            .any(|id| placement.zone_of(*id) == Some(zone))
    };
    let is_drawn = |id: &BrokerId| {
        let fills_zone = placement
            .zone_of(*id)
            .is_some_and(|zone| !has_replica(zone));
        !replicas.contains(id) && (fills_zone || placement.voters().contains(&Voter::Broker(*id)))
    };

    script
        .settings()
        .brokers
        .iter()
        .copied()
        .filter(is_drawn)
        .collect()
}
