//! The script's steps after the present, which live play marks on the ribbons so that none fires
//! unannounced after a rewind. A mark names the step, and never what comes of it.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_i18n::step::describe_action;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::is_wait_step;

use super::Charts;
use crate::view::Source;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpcomingStep {
    pub at: Millis,
    /// The broker whose ribbon has the step, or `None` for the HW's.
    pub broker: Option<BrokerId>,
    pub label: String,
}

impl Charts {
    /// Adds the later steps of `sources` to their frame of live play. Nothing else in a frame
    /// depends on them.
    pub fn with_upcoming_steps(mut self, sources: &[Source<'_>], text: &Text) -> Charts {
        let Some(now) = self.present() else {
            return self;
        };

        for (run, source) in self.runs.iter_mut().zip(sources) {
            let steps = source.run.scenario.steps.iter().zip(&source.run.steps);
            let upcoming = steps.filter_map(|(step, record)| {
                let at = record.began.filter(|at| now < *at)?;
                let (broker, label) = describe(&step.action, text)?;
                let broker = broker.filter(|id| source.timeline.brokers.contains(id));
                Some(UpcomingStep { at, broker, label })
            });
            run.upcoming = upcoming.collect();
        }
        self
    }
}

/// The broker that an action is about, and its label there. Any other action has its usual
/// description. `None` for a step that only waits.
fn describe(action: &Action, text: &Text) -> Option<(Option<BrokerId>, String)> {
    let (broker, label) = match *action {
        Action::Kill(broker) => (broker, say!(text, UpcomingCrash)),
        Action::Stop(broker) => (broker, say!(text, UpcomingStop)),
        Action::PowerLoss { broker, .. } => (broker, say!(text, UpcomingPowerLoss)),
        Action::Start { broker, .. } | Action::Bounce { broker, .. } => {
            (broker, say!(text, UpcomingRestart))
        }
        Action::PauseFetch(broker) => (broker, say!(text, UpcomingPause)),
        Action::ResumeFetch(broker)
        | Action::CatchUp(broker)
        | Action::SlowFetch {
            broker,
            delay: Millis(0),
        } => (broker, say!(text, UpcomingResume)),
        Action::SlowFetch { broker, .. } => (broker, say!(text, UpcomingSlow)),
        Action::Fetch { broker, .. } => (broker, say!(text, UpcomingFetch)),
        Action::Freeze(broker) => (broker, say!(text, UpcomingFreeze)),
        Action::Thaw(broker) => (broker, say!(text, UpcomingThaw)),
        Action::Wipe(broker) => (broker, say!(text, UpcomingWipe)),
        Action::Isolate(broker) | Action::Blackhole(broker) | Action::CutController(broker) => {
            (broker, say!(text, UpcomingCut))
        }
        Action::Heal(broker) | Action::HealController(broker) => {
            (broker, say!(text, UpcomingReconnect))
        }

        _ if is_wait_step(action) => return None,
        _ => return Some((None, describe_action(text, action, None))),
    };
    Some((Some(broker), label))
}
