//! The actions that the user can apply to each node of the cluster view, such as crashing a broker.

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, ElectionKind, Produce};
use highwater_diagram::cluster::{ClusterSnapshot, Replica, Zone};
use highwater_i18n::{Text, say};

use crate::session::Command;

const BATCH_SIZE: u64 = 3;
const SLOW_FETCH: Millis = Millis(10_000);

/// Whether the cluster view offers actions, such as crashing a broker. By default it does not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Controls {
    enabled: bool,
}

/// A button or menu item.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    /// The text on the control.
    pub label: String,
    /// The command that adds the control's step to the script and plays it.
    pub command: Command,
}

/// The buttons and menu items of one node or zone in the cluster view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Offer {
    /// The common actions, shown as buttons.
    pub buttons: Vec<Control>,
    /// The less common actions, shown in a menu.
    pub menu: Vec<Control>,
}

impl Controls {
    /// Offers no actions, so the cluster view is read-only.
    pub const NONE: Controls = Controls { enabled: false };
    /// Offers every action in the cluster view.
    pub const ALL: Controls = Controls { enabled: true };

    /// Returns the actions that apply to `node` in its current state.
    pub fn offer(&self, text: &Text, snapshot: &ClusterSnapshot, node: Node) -> Offer {
        let mut offer = Offer::default();
        match (node, snapshot.replica(node)) {
            _ if !self.enabled => {}
            (Node::Producer, _) => offer.producer(text, snapshot),
            (Node::Controller, _) => offer.controller(text, snapshot),
            (_, Some(replica)) => {
                if snapshot.partition.replicas.contains(&replica.id) {
                    offer.fetching(text, replica);
                }
                offer.process(text, replica);
                offer.network(text, replica);
                offer.storage(text, snapshot, replica);
            }
            _ => {}
        }
        if offer.buttons.is_empty() && offer.menu.len() == 1 {
            offer.buttons.append(&mut offer.menu);
        }
        offer
    }

    /// Returns the actions that apply to a whole zone in its current state.
    pub fn offer_for_zone(&self, text: &Text, snapshot: &ClusterSnapshot, zone: &Zone) -> Offer {
        if !self.enabled {
            return Offer::default();
        }
        let control = |label, verb| Control {
            label,
            command: Command::ActOnZone(format!("{verb} zone:{}", zone.name)),
        };
        let mut brokers = snapshot
            .brokers
            .iter()
            .filter(|replica| zone.brokers.contains(&replica.id));
        let is_up = brokers.any(Replica::is_up)
            || zone.controllers.contains(&true)
            || (zone.controllers.is_empty()
                && zone
                    .brokers
                    .iter()
                    .all(|id| snapshot.spare_brokers.contains(id)));
        let button = match is_up {
            true => control(say!(text, ControlFailZone), "kill"),
            false => control(say!(text, ControlRestartZone), "start"),
        };
        Offer {
            buttons: vec![button],
            menu: vec![
                control(say!(text, ControlBlackhole), "blackhole"),
                control(say!(text, ControlIsolateZone), "isolate"),
                control(say!(text, ControlHeal), "heal"),
            ],
        }
    }
}

impl Offer {
    fn button(&mut self, label: String, action: Action) {
        let command = Command::Act(action);
        self.buttons.push(Control { label, command });
    }

    fn item(&mut self, label: String, action: Action) {
        let command = Command::Act(action);
        self.menu.push(Control { label, command });
    }

    fn producer(&mut self, text: &Text, snapshot: &ClusterSnapshot) {
        let send = |change: fn(&mut Produce)| {
            let mut produce = Produce {
                records: 1,
                transactional: snapshot.in_transaction,
                ..Produce::default()
            };
            change(&mut produce);
            Action::Produce(produce)
        };
        self.button(say!(text, ControlSend), send(|_| {}));
        self.item(
            say!(text, ControlSendBatch, n = BATCH_SIZE),
            send(|produce| produce.records = BATCH_SIZE),
        );
        self.item(
            say!(text, ControlLoseRequest),
            send(|produce| produce.lose_request = true),
        );
        self.item(
            say!(text, ControlLoseResponse),
            send(|produce| produce.lose_response = true),
        );
        if snapshot.in_transaction {
            self.item(
                say!(text, ControlCommit),
                Action::TransactionEnd { commit: true },
            );
            self.item(
                say!(text, ControlAbort),
                Action::TransactionEnd { commit: false },
            );
        } else {
            self.item(say!(text, ControlBegin), Action::TransactionBegin);
        }
    }

    fn controller(&mut self, text: &Text, snapshot: &ClusterSnapshot) {
        if !snapshot.controller_up {
            // Offer a restart only if most voters are running. Otherwise the user must restart a voter instead.
            let voters = &snapshot.zones.voters;
            if voters.is_empty()
                || voters.iter().filter(|(_, works)| *works).count() > voters.len() / 2
            {
                self.button(say!(text, ControlRestart), Action::StartController);
            }
            return;
        }
        self.item(say!(text, ControlCrash), Action::KillController);
        self.item(
            say!(text, ControlElectPreferred),
            Action::Elect(ElectionKind::Preferred),
        );
        if snapshot.partition.is_reassigning() {
            self.item(
                say!(text, ControlCancelReassignment),
                Action::CancelReassignment,
            );
        } else {
            for &broker in &snapshot.spare_brokers {
                let replicas = [&snapshot.partition.replicas[..], &[broker]].concat();
                self.item(
                    say!(text, ControlAddReplica, broker),
                    Action::Reassign(replicas),
                );
            }
        }
        if snapshot.partition.leader.is_none() {
            self.item(
                say!(text, ControlElectUnclean),
                Action::Elect(ElectionKind::Unclean),
            );
        }
        if snapshot
            .brokers
            .iter()
            .any(|replica| replica.blackholed || !replica.cut_from.is_empty())
        {
            self.item(say!(text, ControlHealAll), Action::HealAll);
        }
    }

    fn fetching(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if !replica.is_up() || replica.frozen || replica.leading.is_some() {
            return;
        }
        if replica.paused {
            self.button(say!(text, ControlResume), Action::ResumeFetch(broker));
            self.item(
                say!(text, ControlFetch),
                Action::Fetch {
                    broker,
                    rounds: 1,
                    lose_response: false,
                },
            );
        } else {
            self.button(say!(text, ControlPause), Action::PauseFetch(broker));
        }
        let (label, delay) = if replica.slow {
            (say!(text, ControlFast), Millis(0))
        } else {
            (say!(text, ControlSlow, time = SLOW_FETCH), SLOW_FETCH)
        };
        self.item(label, Action::SlowFetch { broker, delay });
    }

    fn process(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if !replica.is_up() {
            return self.button(
                say!(text, ControlRestart),
                Action::Start {
                    broker,
                    clean: None,
                    wait: true,
                },
            );
        }
        if replica.frozen {
            self.button(say!(text, ControlThaw), Action::Thaw(broker));
        }
        self.button(say!(text, ControlCrash), Action::Kill(broker));
        if !replica.frozen {
            self.item(say!(text, ControlStop), Action::Stop(broker));
            self.item(say!(text, ControlFreeze), Action::Freeze(broker));
        }
        let power_loss = |keep| Action::PowerLoss { broker, keep };
        if replica.leo.since(replica.log_start) > 1 {
            self.item(
                say!(text, ControlPowerLossLast),
                power_loss(Offset(replica.leo.0 - 1)),
            );
        }
        self.item(
            say!(text, ControlPowerLossAll),
            power_loss(replica.log_start),
        );
    }

    fn storage(&mut self, text: &Text, snapshot: &ClusterSnapshot, replica: &Replica) {
        let partition = &snapshot.partition;
        let Some(position) = partition.replicas.iter().position(|id| *id == replica.id) else {
            return;
        };
        self.item(say!(text, ControlWipe), Action::Wipe(replica.id));
        let leads = partition.leader == Some(replica.id) && replica.leading.is_some();
        if leads && !replica.frozen && replica.hw > replica.log_start {
            self.item(
                say!(text, ControlRetention, offset = replica.hw),
                Action::Retention(replica.hw),
            );
        }
        if !snapshot.controller_up || partition.is_reassigning() {
            return;
        }
        let mut replicas = partition.replicas.clone();
        for &broker in &snapshot.spare_brokers {
            replicas[position] = broker;
            self.item(
                say!(text, ControlMove, broker),
                Action::Reassign(replicas.clone()),
            );
        }
        replicas.remove(position);
        if !replicas.is_empty() {
            self.item(say!(text, ControlRemoveReplica), Action::Reassign(replicas));
        }
    }

    fn network(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if replica.blackholed || !replica.cut_from.is_empty() {
            self.item(say!(text, ControlHeal), Action::Heal(broker));
        }
        if !replica.blackholed {
            self.item(say!(text, ControlBlackhole), Action::Blackhole(broker));
        }
        if replica.cut_from.contains(&Node::Controller) {
            self.item(
                say!(text, ControlHealController),
                Action::HealController(broker),
            );
        } else {
            self.item(say!(text, ControlIsolate), Action::Isolate(broker));
            self.item(
                say!(text, ControlCutController),
                Action::CutController(broker),
            );
        }
    }
}
