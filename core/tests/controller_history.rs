//! Compares every partition record that a recorded cluster's controller wrote with the model's
//! controller.
//!
//! A recording lists actions (kill, start, fence …), but not the order in which sessions expired or
//! proposals arrived. The test therefore tracks every state that the model's controller can be in,
//! and accepts a transition only if it writes the next record of `partition_history`. A recording
//! fails if no state is left, an election has another result, or the history is not fully written.

mod recording;

use std::collections::BTreeMap;

use highwater_core::kafka::cause::Cause;
use highwater_core::kafka::context::Context;
use highwater_core::kafka::controller::{BrokerState, Controller};
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, MessageId, Millis};
use highwater_core::kafka::message::{Body, HeartbeatRequest, Message, RegistrationRequest};
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::rules::{ControllerKind, Version};
use highwater_core::kafka::settings::Settings;
use highwater_core::kafka::sink::{Sink, Timer};
use highwater_core::kafka::topic::{ConfigChange, ElectionKind};
use recording::{ids, partition, small};
use serde_json::Value;

/// Discards all output, because the test reads the controller's state.
struct Nothing;

impl Sink for Nothing {
    fn event(&mut self, _: impl FnOnce() -> (EventKind, Cause)) -> Option<EventId> {
        None
    }

    fn send(&mut self, _: Message) -> MessageId {
        MessageId(0)
    }

    fn timer(&mut self, _: Millis, _: Timer) {}
}

const NOW: Millis = Millis(1);

/// The state that the recording's actions put a broker in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Process {
    Running,
    Stopping,
    Down { clean: bool },
    Starting { clean: bool },
}

#[derive(Clone, Copy)]
struct Broker {
    process: Process,
    /// Whether its heartbeats reach the controller.
    connected: bool,
    /// The number of times that the broker has started. It registers with this as its incarnation.
    starts: u32,
}

/// Distinguishes states: the number of records written, and each broker's registration.
type Key = (usize, Vec<(BrokerId, bool, bool, bool, u32)>);

struct Replay {
    settings: Settings,
    history: Vec<PartitionState>,
    brokers: BTreeMap<BrokerId, Broker>,
    states: BTreeMap<Key, Controller>,
}

fn key(written: usize, controller: &Controller) -> Key {
    let brokers = controller.brokers.iter().map(|(id, r)| {
        let shutting_down = r.controlled_shutdown_offset.is_some();
        (
            *id,
            r.fenced,
            r.in_controlled_shutdown,
            shutting_down,
            r.incarnation,
        )
    });
    (written, brokers.collect())
}

impl Replay {
    fn start(recording: &Value) -> Option<Replay> {
        let version = Version::of_release(recording["kafka"].as_str()?)?;
        let mut settings = Settings::default().with_release(version.into());
        if settings.rules.controller == ControllerKind::ZooKeeper {
            return None;
        }
        let config = &recording["config"];
        settings.replicas = ids(&config["replicas"]);
        settings.brokers = (1..=3).map(BrokerId).collect();
        settings.min_insync_replicas = small(&config["min_insync_replicas"]);
        settings.unclean_leader_election = config["unclean_leader_election_enable"] == true;
        settings.elr = config["elr"] == true;
        let records = recording["partition_history"].as_array()?;
        let history: Vec<_> = records
            .iter()
            .map(|record| partition(record, &settings.replicas))
            .collect();
        let controller = Controller::new(&settings, None);
        assert_eq!(Some(&controller.partition), history.first());
        let running = Broker {
            process: Process::Running,
            connected: true,
            starts: 0,
        };
        Some(Replay {
            brokers: settings.brokers.iter().map(|id| (*id, running)).collect(),
            states: [(key(0, &controller), controller)].into_iter().collect(),
            settings,
            history,
        })
    }

    /// Runs one step, or describes the mismatch.
    fn step(&mut self, step: &Value, fenced: &BrokerSet, epoch: Option<u32>) -> Result<(), String> {
        match step["do"].as_str().unwrap_or_default() {
            "elect" if step["result"] != "no broker" => self.elect(step)?,
            "set_config" if step["result"] != "no broker" => self.set_config(step),
            _ => self.outside(step),
        }
        self.everything_that_may_follow();
        self.states.retain(|_, controller| {
            let is_fenced = |id: &BrokerId| controller.brokers[id].fenced;
            let now: BrokerSet = self.brokers.keys().copied().filter(is_fenced).collect();
            now == *fenced && epoch.is_none_or(|e| e == controller.partition.partition_epoch.0)
        });
        if self.states.is_empty() {
            Err(format!(
                "no state has fenced {fenced} and partition epoch {epoch:?}"
            ))
        } else {
            Ok(())
        }
    }

    fn elect(&mut self, step: &Value) -> Result<(), String> {
        let kind = if step["type"] == "preferred" {
            ElectionKind::Preferred
        } else {
            ElectionKind::Unclean
        };
        let mut after = BTreeMap::new();
        let mut answers = Vec::new();
        for ((written, _), mut controller) in std::mem::take(&mut self.states) {
            let before = controller.clone();
            let result = controller.elect(&self.context(), kind, &mut Nothing);
            let name = result.err().map_or("NONE", |e| e.name());
            answers.push(name);
            if step["result"] == name {
                self.accept(written, &before, controller, &mut after);
            }
        }
        self.states = after;
        if self.states.is_empty() {
            Err(format!("answered {answers:?}"))
        } else {
            Ok(())
        }
    }

    fn set_config(&mut self, step: &Value) {
        let set = &step["set"];
        let change = match set.get("min.insync.replicas") {
            Some(value) => ConfigChange::MinInsyncReplicas(small(value)),
            None => {
                ConfigChange::UncleanLeaderElection(set["unclean.leader.election.enable"] == "true")
            }
        };
        let mut after = BTreeMap::new();
        for ((written, _), mut controller) in std::mem::take(&mut self.states) {
            let before = controller.clone();
            let result = controller.set_config(&self.context(), change, &mut Nothing);
            assert_eq!(result, Ok(()));
            self.accept(written, &before, controller, &mut after);
        }
        self.states = after;
    }

    /// Applies a step to processes and links.
    fn outside(&mut self, step: &Value) {
        for broker in self.brokers.values_mut() {
            broker.process = match broker.process {
                Process::Stopping => Process::Down { clean: true },
                Process::Starting { .. } => Process::Running,
                same => same,
            };
        }
        let id = BrokerId(small(&step["broker"]));
        let Some(broker) = self.brokers.get_mut(&id) else {
            return;
        };
        match step["do"].as_str().unwrap_or_default() {
            "stop_clean" => broker.process = Process::Stopping,
            "kill" | "power_loss" => broker.process = Process::Down { clean: false },
            "start" => {
                let clean = broker.process == Process::Down { clean: true };
                broker.process = Process::Starting { clean };
                broker.starts += 1;
            }
            "isolate" | "cut_controller" => broker.connected = false,
            "heal" | "heal_controller" => broker.connected = true,
            _ => {}
        }
    }

    /// Adds every state that sessions, heartbeats, registrations and proposals can reach during a
    /// step.
    fn everything_that_may_follow(&mut self) {
        let mut open: Vec<_> = self.states.clone().into_iter().collect();
        while let Some(((written, _), controller)) = open.pop() {
            let mut reached = BTreeMap::new();
            for after in self.moves(&controller) {
                self.accept(written, &controller, after, &mut reached);
            }
            for (key, controller) in reached {
                if !self.states.contains_key(&key) {
                    self.states.insert(key.clone(), controller.clone());
                    open.push((key, controller));
                }
            }
        }
    }

    /// Keeps a state that wrote nothing or exactly the next record. An unclean registration may
    /// write several records.
    fn accept(
        &self,
        written: usize,
        before: &Controller,
        after: Controller,
        to: &mut BTreeMap<Key, Controller>,
    ) {
        let epochs = [&after, before].map(|controller| controller.partition.partition_epoch.0);
        let written = written + (epochs[0] - epochs[1]) as usize;
        if before.partition == after.partition
            || self.history.get(written) == Some(&after.partition)
        {
            to.insert(key(written, &after), after);
        }
    }

    fn moves(&self, controller: &Controller) -> Vec<Controller> {
        let mut after = Vec::new();
        for (id, broker) in &self.brokers {
            let registration = &controller.brokers[id];
            match broker.process {
                Process::Running if broker.connected => {
                    after.extend(self.heartbeat(controller, *id, false));
                }
                Process::Stopping => after.extend(self.heartbeat(controller, *id, true)),
                Process::Starting { clean } => {
                    if registration.incarnation == broker.starts {
                        after.extend(self.heartbeat(controller, *id, false))
                    } else {
                        after.extend(self.register(controller, *id, clean))
                    }
                }
                _ => {}
            }
            let silent = match broker.process {
                Process::Running | Process::Stopping => false,
                Process::Starting { .. } => registration.incarnation != broker.starts,
                Process::Down { .. } => true,
            };
            if (silent || !broker.connected) && !registration.fenced {
                let mut fenced = controller.clone();
                let result = fenced.fence(&self.context(), *id, &mut Nothing);
                assert_eq!(result, Ok(()));
                after.push(fenced);
            }
        }
        after.extend(self.proposals(controller));
        after
    }

    fn context(&self) -> Context<'_> {
        Context {
            settings: &self.settings,
            now: NOW,
        }
    }

    fn ask(&self, controller: &Controller, from: BrokerId, body: Body) -> Controller {
        let mut after = controller.clone();
        after.handle(&self.context(), MessageId(0), from, &body, &mut Nothing);
        after
    }

    fn heartbeat(&self, controller: &Controller, id: BrokerId, stop: bool) -> Vec<Controller> {
        let mut controller = controller.clone();
        controller.unfence(id).expect("registered");
        let state = controller.broker_state(id);
        // A recording waits for the cluster to settle, so every broker has applied all metadata.
        for registration in controller.brokers.values_mut() {
            registration.metadata_offset = controller.offset;
        }
        if !stop && state != Some(BrokerState::Fenced) {
            return Vec::new();
        }
        let request = HeartbeatRequest {
            broker: id,
            broker_epoch: controller.brokers[&id].epoch,
            metadata_offset: controller.offset,
            want_fence: false,
            want_shut_down: stop,
        };
        vec![self.ask(&controller, id, Body::HeartbeatRequest(request))]
    }

    fn register(&self, controller: &Controller, id: BrokerId, clean: bool) -> Vec<Controller> {
        // A recording waits until the session of a fenced broker has run out.
        let mut controller = controller.clone();
        let registration = controller.brokers.get_mut(&id).expect("registered");
        registration.is_tracked = false;
        let request = RegistrationRequest {
            broker: id,
            incarnation: self.brokers[&id].starts,
            previous_broker_epoch: clean.then_some(registration.epoch),
        };
        vec![self.ask(&controller, id, Body::RegistrationRequest(request))]
    }

    /// Every ISR that the leader may propose.
    fn proposals(&self, controller: &Controller) -> Vec<Controller> {
        let Some(leader) = controller.partition.leader else {
            return Vec::new();
        };
        let alive = |id: BrokerId| {
            let broker = &self.brokers[&id];
            broker.connected && !matches!(broker.process, Process::Down { .. })
        };
        if !alive(leader) {
            return Vec::new();
        }
        let replicas = &self.settings.replicas;
        let mut after = Vec::new();
        for members in 0..1_u32 << replicas.len() {
            let member = |place: usize| members & (1 << place) != 0;
            let isr: BrokerSet = replicas
                .iter()
                .enumerate()
                .filter(|(place, _)| member(*place))
                .map(|(_, id)| *id)
                .collect();
            let mut proposed = controller.clone();
            let result = proposed.propose(&self.context(), &isr, &mut Nothing);
            if result.is_ok() {
                after.push(proposed);
            }
        }
        after
    }
}

/// Returns the number of records checked, or the step and the mismatch.
fn replay(recording: &Value) -> Result<usize, String> {
    let Some(mut replay) = Replay::start(recording) else {
        return Ok(0);
    };
    let start = &recording["start"];
    let mut fenced: BrokerSet = ids(&start["fenced"]).into_iter().collect();
    let mut epoch = Some(small(&start["partition_epoch"]));
    for step in recording["steps"].as_array().expect("steps") {
        let observed = &step["observed"];
        if observed.get("fenced").is_some() {
            fenced = ids(&observed["fenced"]).into_iter().collect();
        }
        if observed.get("partition_epoch").is_some() {
            epoch = Some(small(&observed["partition_epoch"]));
        }
        // The value differed between repeated recordings, so it is unknown until a later step lists
        // it.
        let varies = step["varies"].as_array();
        if varies.is_some_and(|keys| keys.iter().any(|key| key == "partition_epoch")) {
            epoch = None;
        }
        replay
            .step(step, &fenced, epoch)
            .map_err(|error| format!("step {} ({}): {error}", step["step"], step["do"]))?;
    }
    let written = replay.states.keys().map(|(written, _)| written + 1).max();
    if written == Some(replay.history.len()) {
        Ok(replay.history.len())
    } else {
        Err(format!(
            "{written:?} of {} records are written",
            replay.history.len()
        ))
    }
}

#[test]
fn recorded_partition_histories() {
    let (mut records, mut recordings, mut failed) = (0, 0, Vec::new());
    for recording in recording::all() {
        match replay(&recording) {
            Ok(0) => {}
            Ok(checked) => {
                recordings += 1;
                records += checked;
            }
            Err(error) => failed.push(format!("{}: {error}", recording["id"])),
        }
    }
    println!("{recordings} recordings, {records} records");
    assert!(failed.is_empty(), "\n{}", failed.join("\n"));
    assert!(recordings > 0, "no recording has a history");
}
