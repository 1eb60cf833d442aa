//! Simplifies a counterexample into a script of ordinary sends and faults.
//!
//! The exact replay scripts every fetch, ISR change and metadata update. The simplified script lets
//! the cluster run by itself, and pauses the followers that must fall behind. It is used only if it
//! still loses an acknowledged record.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::settings::{Acks, FetchMode, Settings};
use highwater_core::scenario::{Action, Produce, Scenario, Step, When, parse, print};
use highwater_core::sim;

/// The fault behind a replay's `kill` step, which can also represent a controlled shutdown.
#[derive(Clone, Copy, PartialEq)]
pub enum KillKind {
    Crash,
    /// The simplified script has `stop` instead.
    ControlledShutdown,
}

/// Turns `replay`, a counterexample's script with a step for every fetch, into a script of sends
/// and faults that runs with `settings`. Returns `None` if `replay` is not such a script, or if the
/// result no longer loses an acknowledged record (with `acks=0`, an appended one).
///
/// `kills` says what the replay's `kill` steps represent.
pub fn simplify_replay(replay: &str, settings: &Settings, kills: KillKind) -> Option<String> {
    let replay = parse(replay).ok()?;
    if replay.settings.fetch_mode != FetchMode::Manual {
        return None;
    }

    let mut candidates = [
        RestartStrategy::AfterLastFault,
        RestartStrategy::WithFetchPaused,
    ]
    .into_iter()
    .map(|restarts| build_simplified_scenario(&replay, settings, restarts, kills));
    candidates.find(loses_record).as_ref().map(print)
}

fn loses_record(scenario: &Scenario) -> bool {
    let verdict = sim::verdict(&sim::run(scenario));
    if scenario.settings.acks == Acks::None {
        return verdict
            .records
            .iter()
            .any(|record| !record.appended.is_empty() && !record.in_final_log);
    }
    verdict.acknowledged_lost().next().is_some()
}

/// How to keep a restarted broker from catching up before the next fault.
#[derive(Clone, Copy, PartialEq)]
enum RestartStrategy {
    AfterLastFault,
    /// The broker restarts at once, but its fetching is paused.
    WithFetchPaused,
}

/// Translates each step of `replay` into ordinary steps that should have the same effect.
fn build_simplified_scenario(
    replay: &Scenario,
    settings: &Settings,
    restarts: RestartStrategy,
    kills: KillKind,
) -> Scenario {
    let mut postponed_starts = Vec::new();
    let mut simplified = SimplifiedScript {
        scenario: Scenario {
            settings: Settings {
                replicas: replay.settings.replicas.clone(),
                ..settings.clone()
            },
            ..Scenario::default()
        },
        ..SimplifiedScript::default()
    };

    let run = sim::run(replay);
    for (index, step) in replay.steps.iter().enumerate() {
        let Some(event) = run.steps[index].event else {
            continue;
        };
        let state = run.at(run.after(event));
        let partition = &state.cluster().controller.partition;

        match step.action.clone() {
            Action::Produce(call) => {
                let leader = call.to.or(partition.leader);
                let mut behind = non_fetching_replicas(replay, index);
                behind.retain(|broker| Some(*broker) != leader);
                simplified.send_record(&behind);
            }
            Action::ProposeIsr(isr) => simplified.change_isr(&partition.isr, isr),
            Action::Stop(broker) | Action::Kill(broker)
                if kills == KillKind::ControlledShutdown =>
            {
                simplified.down.insert(broker);
                simplified.add_when_settled(Action::Stop(broker));
            }
            fault @ (Action::Kill(broker) | Action::PowerLoss { broker, .. }) => {
                simplified.down.insert(broker);
                simplified.fail_and_await_fencing(fault, broker);
            }
            // A running broker is fenced by isolating it until its session expires.
            Action::Fence(broker) if !simplified.down.contains(broker) => {
                simplified.fail_and_await_fencing(Action::Isolate(broker), broker);
            }
            Action::Unfence(broker) => simplified.add_when_settled(Action::Heal(broker)),
            Action::Start { broker, .. } => {
                let start = Action::Start {
                    broker,
                    clean: None,
                    wait: true,
                };
                if restarts == RestartStrategy::AfterLastFault {
                    postponed_starts.push(start);
                    continue;
                }

                simplified.down.remove(broker);
                if non_fetching_replicas(replay, index).contains(&broker) {
                    simplified.pause_fetching(&[broker]);
                }
                simplified.add_when_settled(start);
            }
            _ => {}
        }
    }

    for start in postponed_starts {
        simplified.add_when_settled(start);
    }
    simplified.scenario
}

/// The replicas that do not fetch between step `index` and the next fault. The leader never
/// fetches, so it is included.
fn non_fetching_replicas(replay: &Scenario, index: usize) -> Vec<BrokerId> {
    let mut idle = replay.settings.replicas.clone();
    for step in &replay.steps[index..] {
        match step.action {
            Action::Fetch { broker, .. } => idle.retain(|other| *other != broker),
            Action::Stop(_) | Action::Kill(_) | Action::PowerLoss { .. } | Action::Fence(_) => {
                break;
            }
            _ => {}
        }
    }
    idle
}

/// The simplified script under construction. It tracks which brokers are paused or down after the
/// steps so far.
#[derive(Default)]
struct SimplifiedScript {
    scenario: Scenario,
    paused: BrokerSet,
    down: BrokerSet,
    /// Until a record is sent, even paused followers are caught up and stay in the ISR.
    has_sent_record: bool,
}

impl SimplifiedScript {
    fn add_step(&mut self, when: When, action: Action) {
        self.scenario.steps.push(Step { when, action });
    }

    fn add_when_settled(&mut self, action: Action) {
        self.add_step(When::Settled, action);
    }

    fn pause_fetching(&mut self, brokers: &[BrokerId]) {
        let mut when = When::Settled;
        for &broker in brokers {
            if !self.down.contains(broker) && self.paused.insert(broker) {
                // A pause that begins the script is delayed, so that each follower's first fetch
                // reaches the leader.
                if self.scenario.steps.is_empty() {
                    when = When::At(Millis(100));
                }
                self.add_step(when, Action::PauseFetch(broker));
                when = When::After(Millis(0));
            }
        }
    }

    /// Pauses the fetching of the followers in `behind`, then sends one record. They stay paused
    /// afterwards.
    fn send_record(&mut self, behind: &[BrokerId]) {
        self.pause_fetching(behind);
        self.add_when_settled(Action::Produce(Produce {
            records: 1,
            ..Produce::default()
        }));
        self.has_sent_record = true;
    }

    /// Pauses and resumes followers so that the leader changes the ISR from `before` to `isr`.
    fn change_isr(&mut self, before: &BrokerSet, isr: BrokerSet) {
        let leaving: Vec<_> = before.minus(&isr).iter().collect();
        let will_leave = |broker: &BrokerId| self.has_sent_record && self.paused.contains(*broker);
        if !leaving.iter().all(will_leave) {
            self.send_record(&leaving);
        }

        for broker in isr.minus(before).iter() {
            if self.paused.remove(broker) {
                self.add_when_settled(Action::ResumeFetch(broker));
            }
        }

        // Paused followers leave the ISR together, even if the replay removes them one by one, so
        // wait for all to leave.
        self.add_step(
            When::After(Millis(0)),
            Action::AwaitIsr(isr.minus(&self.paused)),
        );
        if !leaving.is_empty() {
            // Send another record to get an ack, because the previous one may have timed out while
            // waiting for the ISR to shrink.
            self.send_record(&[]);
        }
    }

    fn fail_and_await_fencing(&mut self, fault: Action, broker: BrokerId) {
        self.add_when_settled(fault);
        self.add_step(When::After(Millis(0)), Action::AwaitFenced(broker));
    }
}
