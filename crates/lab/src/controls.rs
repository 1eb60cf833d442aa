//! The actions that the user can apply to each node of the cluster view, such as crashing a broker.

mod buttons;

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::ids::{Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, ElectionKind, Produce};
use highwater_diagram::cluster::{ClusterSnapshot, Replica, Zone};
use highwater_i18n::{Key, Text, say};

pub use self::buttons::{Button, Buttons};
use crate::session::Command;

const BATCH_SIZE: u64 = 3;
const SLOW_FETCH: Millis = Millis(10_000);

/// The actions that the cluster view offers, such as crashing a broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// The cluster view is read-only.
    #[default]
    None,
    /// Only these buttons on the brokers, and no menus.
    Only(Buttons),
    All,
}

/// A button or menu item.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    pub label: String,
    /// The command that adds the control's step to the script and plays it.
    pub command: Command,
}

/// The buttons and menu items of one node or zone in the cluster view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ControlSet {
    /// The common actions, shown as buttons.
    pub buttons: Vec<Control>,
    /// The less common actions, shown in a menu.
    pub menu: Vec<Control>,
}

impl Controls {
    /// Returns the actions that apply to `node` in its current state.
    pub fn node_controls(&self, text: &Text, snapshot: &ClusterSnapshot, node: Node) -> ControlSet {
        if *self == Controls::None {
            return ControlSet::default();
        }

        let mut offer = ControlSet::default();
        match (node, snapshot.replica(node)) {
            (Node::Producer, _) => offer.add_producer_controls(text, snapshot),
            (Node::Controller, _) => offer.add_controller_controls(text, snapshot),
            (_, Some(replica)) => {
                if snapshot.partition.replicas.contains(&replica.id) {
                    offer.add_fetch_controls(text, replica);
                }
                offer.add_process_controls(text, replica);
                offer.add_network_controls(text, replica);
                offer.add_storage_controls(text, snapshot, replica);
            }
            _ => {}
        }

        if let Controls::Only(buttons) = self {
            offer.keep_only(*buttons);
        }

        // A node's only action needs no menu.
        if offer.buttons.is_empty() && offer.menu.len() == 1 {
            offer.buttons.append(&mut offer.menu);
        }
        offer
    }

    /// Returns a button that crashes or restarts the zone, and a menu of network actions. Only
    /// [`Controls::All`] has them.
    pub fn zone_controls(
        &self,
        text: &Text,
        snapshot: &ClusterSnapshot,
        zone: &Zone,
    ) -> ControlSet {
        if *self != Controls::All {
            return ControlSet::default();
        }

        let control = |label, verb| Control {
            label,
            command: Command::ActOnZone(format!("{verb} zone:{}", zone.name)),
        };
        let keys = if snapshot.zones.has_racks() {
            [
                Key::ControlFailZone,
                Key::ControlRestartZone,
                Key::ControlIsolateZone,
            ]
        } else {
            [Key::ControlCrash, Key::ControlRestart, Key::ControlIsolate]
        };
        let [fail, restart, isolate] = keys.map(|key| text.fill(key, &[]));

        let button = if is_zone_up(snapshot, zone) {
            control(fail, "kill")
        } else {
            control(restart, "start")
        };
        ControlSet {
            buttons: vec![button],
            menu: vec![
                control(say!(text, ControlBlackhole), "blackhole"),
                control(isolate, "isolate"),
                control(say!(text, ControlHeal), "heal"),
            ],
        }
    }
}

/// Whether a broker or controller of the zone is running. A zone with no node in the snapshot
/// counts as up.
fn is_zone_up(snapshot: &ClusterSnapshot, zone: &Zone) -> bool {
    let has_running_broker = snapshot
        .brokers
        .iter()
        .any(|replica| zone.brokers.contains(&replica.id) && replica.is_up());
    let has_running_controller = zone.controllers.contains(&true);
    if has_running_broker || has_running_controller {
        return true;
    }

    zone.controllers.is_empty()
        && zone
            .brokers
            .iter()
            .all(|id| snapshot.replica(Node::Broker(*id)).is_none())
}

impl ControlSet {
    /// The menu item that was `earlier` at another instant, with the present offsets. `None` if it
    /// no longer applies.
    pub fn current_menu_item(&self, earlier: &Control) -> Option<&Control> {
        // Retention is the only item whose label has an offset.
        let is_retention =
            |item: &Control| matches!(item.command, Command::Act(Action::Retention(_)));
        self.menu.iter().find(|item| {
            item.label == earlier.label || (is_retention(item) && is_retention(earlier))
        })
    }

    /// Makes the buttons the first items of the menu.
    pub fn move_buttons_to_menu(&mut self) {
        self.menu.splice(..0, self.buttons.drain(..));
    }

    /// Removes the actions that `buttons` do not allow, and makes buttons of the rest.
    fn keep_only(&mut self, buttons: Buttons) {
        // Crash stays last, where Restart takes its place.
        let last = self.buttons.pop();
        self.buttons.append(&mut self.menu);
        self.buttons.extend(last);
        self.buttons
            .retain(|it| matches!(&it.command, Command::Act(action) if buttons.allow(action)));
    }

    fn add_button(&mut self, label: String, action: Action) {
        let command = Command::Act(action);
        self.buttons.push(Control { label, command });
    }

    fn add_menu_item(&mut self, label: String, action: Action) {
        let command = Command::Act(action);
        self.menu.push(Control { label, command });
    }

    fn add_producer_controls(&mut self, text: &Text, snapshot: &ClusterSnapshot) {
        let send = |change: fn(&mut Produce)| {
            let mut produce = Produce {
                records: 1,
                transactional: snapshot.in_transaction,
                ..Produce::default()
            };
            change(&mut produce);
            Action::Produce(produce)
        };

        self.add_button(say!(text, ControlSend), send(|_| {}));
        self.add_menu_item(
            say!(text, ControlSendBatch, n = BATCH_SIZE),
            send(|produce| produce.records = BATCH_SIZE),
        );
        self.add_menu_item(
            say!(text, ControlLoseRequest),
            send(|produce| produce.lose_request = true),
        );
        self.add_menu_item(
            say!(text, ControlLoseResponse),
            send(|produce| produce.lose_response = true),
        );

        if snapshot.in_transaction {
            self.add_menu_item(
                say!(text, ControlCommit),
                Action::TransactionEnd { commit: true },
            );
            self.add_menu_item(
                say!(text, ControlAbort),
                Action::TransactionEnd { commit: false },
            );
        } else {
            self.add_menu_item(say!(text, ControlBegin), Action::TransactionBegin);
        }
    }

    fn add_controller_controls(&mut self, text: &Text, snapshot: &ClusterSnapshot) {
        if !snapshot.controller_up {
            // A KRaft controller needs a majority of its voters, so offer no restart until the user
            // has restored that majority.
            let voters = &snapshot.zones.voters;
            let running = voters.iter().filter(|(_, is_running)| *is_running).count();
            if voters.is_empty() || running > voters.len() / 2 {
                self.add_button(say!(text, ControlRestart), Action::StartController);
            }
            return;
        }

        self.add_menu_item(say!(text, ControlCrash), Action::KillController);
        self.add_menu_item(
            say!(text, ControlElectPreferred),
            Action::Elect(ElectionKind::Preferred),
        );

        if snapshot.partition.is_reassigning() {
            self.add_menu_item(
                say!(text, ControlCancelReassignment),
                Action::CancelReassignment,
            );
        } else {
            for &broker in &snapshot.spare_brokers {
                let replicas = [&snapshot.partition.replicas[..], &[broker]].concat();
                self.add_menu_item(
                    say!(text, ControlAddReplica, broker),
                    Action::Reassign(replicas),
                );
            }
        }

        if snapshot.partition.leader.is_none() {
            self.add_menu_item(
                say!(text, ControlElectUnclean),
                Action::Elect(ElectionKind::Unclean),
            );
        }
        if snapshot
            .brokers
            .iter()
            .any(|replica| replica.blackholed || !replica.cut_from.is_empty())
        {
            self.add_menu_item(say!(text, ControlHealAll), Action::HealAll);
        }
    }

    fn add_fetch_controls(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if !replica.is_up() || replica.frozen || replica.leading.is_some() {
            return;
        }

        if replica.paused {
            self.add_button(say!(text, ControlResume), Action::ResumeFetch(broker));
            self.add_menu_item(
                say!(text, ControlFetch),
                Action::Fetch {
                    broker,
                    rounds: 1,
                    lose_response: false,
                },
            );
        } else {
            self.add_button(say!(text, ControlPause), Action::PauseFetch(broker));
        }

        let (label, delay) = if replica.slow {
            (say!(text, ControlFast), Millis(0))
        } else {
            (say!(text, ControlSlow, time = SLOW_FETCH), SLOW_FETCH)
        };
        self.add_menu_item(label, Action::SlowFetch { broker, delay });
    }

    fn add_process_controls(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if !replica.is_up() {
            return self.add_button(
                say!(text, ControlRestart),
                Action::Start {
                    broker,
                    clean: None,
                    wait: true,
                },
            );
        }

        if replica.frozen {
            self.add_button(say!(text, ControlThaw), Action::Thaw(broker));
        }
        self.add_button(say!(text, ControlCrash), Action::Kill(broker));
        if !replica.frozen {
            if replica.process != Process::ShuttingDown {
                self.add_menu_item(say!(text, ControlStop), Action::Stop(broker));
            }
            self.add_menu_item(say!(text, ControlFreeze), Action::Freeze(broker));
        }

        let power_loss = |keep| Action::PowerLoss { broker, keep };
        // With a single record, losing the last one is the same as losing all.
        if replica.leo.since(replica.log_start) > 1 {
            self.add_menu_item(
                say!(text, ControlPowerLossLast),
                power_loss(Offset(replica.leo.0 - 1)),
            );
        }
        self.add_menu_item(
            say!(text, ControlPowerLossAll),
            power_loss(replica.log_start),
        );
    }

    fn add_storage_controls(&mut self, text: &Text, snapshot: &ClusterSnapshot, replica: &Replica) {
        let partition = &snapshot.partition;
        let Some(position) = partition.replicas.iter().position(|id| *id == replica.id) else {
            return;
        };
        self.add_menu_item(say!(text, ControlWipe), Action::Wipe(replica.id));

        let leads = partition.leader == Some(replica.id) && replica.leading.is_some();
        if leads && !replica.frozen && replica.hw > replica.log_start {
            self.add_menu_item(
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
            self.add_menu_item(
                say!(text, ControlMove, broker),
                Action::Reassign(replicas.clone()),
            );
        }

        replicas.remove(position);
        if !replicas.is_empty() {
            self.add_menu_item(say!(text, ControlRemoveReplica), Action::Reassign(replicas));
        }
    }

    fn add_network_controls(&mut self, text: &Text, replica: &Replica) {
        let broker = replica.id;
        if replica.blackholed || !replica.cut_from.is_empty() {
            self.add_menu_item(say!(text, ControlHeal), Action::Heal(broker));
        }
        if !replica.blackholed {
            self.add_menu_item(say!(text, ControlBlackhole), Action::Blackhole(broker));
        }

        if replica.cut_from.contains(&Node::Controller) {
            self.add_menu_item(
                say!(text, ControlHealController),
                Action::HealController(broker),
            );
        } else {
            self.add_menu_item(say!(text, ControlIsolate), Action::Isolate(broker));
            self.add_menu_item(
                say!(text, ControlCutController),
                Action::CutController(broker),
            );
        }
    }
}
