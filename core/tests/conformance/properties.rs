//! Checks the named properties and the model's invariants after every operation of a unit case.
//!
//! A unit case starts from an arbitrary state, so only the properties that hold from any state are
//! required (`must_hold` of a run with a start section). Other violations are reported by name.

use std::sync::OnceLock;

use highwater_core::check::PropertySet;
use highwater_core::kafka::broker::{Broker, Role};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::controller::Controller;
use highwater_core::kafka::ids::LeaderEpoch;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Scenario, Start};
use highwater_core::sim::run;
use test_harness::{Faults, Ghosts, broken_invariant, must_hold, violated};

/// The results of checking a case's states.
#[derive(Default)]
pub struct Held {
    ghosts: Ghosts,
    /// Whether the case's own state breaks an invariant, for example with a gap in a log.
    odd: bool,
    /// The properties that the case's own state violates.
    given: PropertySet,
    /// The number of states checked.
    pub states: usize,
    /// The properties that were violated without being guaranteed.
    pub findings: PropertySet,
}

impl Held {
    /// Records a state that the case sets directly, at its start or in an operation.
    pub fn begin(&mut self, cluster: &Cluster) {
        self.odd |=
            broken_invariant(cluster, &cluster.controller.partition.replicas, true).is_some();
        self.ghosts = Ghosts::new(cluster);
        self.ghosts.look(cluster);
        self.given = self.given.union(violated(cluster, &self.ghosts));
    }

    /// Checks a state, and describes any forbidden violation.
    pub fn look(&mut self, cluster: &Cluster) -> Result<(), String> {
        self.states += 1;
        if let (false, Some(what)) = (
            self.odd,
            broken_invariant(cluster, &cluster.controller.partition.replicas, true),
        ) {
            return Err(format!("the model is broken: {what}"));
        }
        self.ghosts.look(cluster);
        let made_up = Scenario {
            start: Some(Start::default()),
            ..Scenario::default()
        };
        let made_up = Faults::new(&made_up, cluster);
        let broken = violated(cluster, &self.ghosts).minus(self.given);
        let must = must_hold(&cluster.settings, &made_up, &self.ghosts);
        if let Some(property) = broken.intersection(must).iter().next() {
            return Err(format!("{property} is violated"));
        }
        self.findings = self.findings.union(broken);
        Ok(())
    }
}

/// A cluster with these brokers and this partition. In a case without a controller, the controller
/// gets the brokers' metadata.
pub fn cluster(
    settings: &Settings,
    mut partition: PartitionState,
    brokers: Vec<Broker>,
) -> Cluster {
    let epochs = brokers.iter().filter_map(|broker| match &broker.role {
        Role::Leader(leader) => Some(leader.epoch),
        Role::Follower(follower) => Some(follower.epoch),
        Role::None => None,
    });
    partition.leader_epoch = epochs.fold(partition.leader_epoch, LeaderEpoch::max);
    let mut settings = settings.clone();
    settings.replicas.clone_from(&partition.replicas);
    settings.brokers = partition.replicas.clone();
    settings
        .brokers
        .extend(brokers.iter().map(|broker| broker.id));
    settings.brokers.sort_unstable();
    settings.brokers.dedup();
    let mut controller = Controller::new(&settings, None);
    let newest = brokers.iter().map(|broker| broker.metadata.offset).max();
    controller.offset = controller.offset.max(newest.unwrap_or_default());
    controller.partition = partition;
    Cluster {
        settings,
        controller,
        brokers,
        ..new()
    }
}

/// A cluster for a case that has only a controller.
pub fn of_controller(settings: &Settings, controller: &Controller) -> Cluster {
    Cluster {
        settings: settings.clone(),
        controller: controller.clone(),
        brokers: Vec::new(),
        ..new()
    }
}

/// A default cluster. The cases have no clients, and no property reads them.
fn new() -> Cluster {
    static NEW: OnceLock<Cluster> = OnceLock::new();
    let made = || run(&Scenario::default()).last().cluster().clone();
    NEW.get_or_init(made).clone()
}
