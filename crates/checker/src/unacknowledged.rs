//! With acks=0 nothing is acknowledged, so the question is whether a sent record can vanish
//! unnoticed.
//!
//! The exhaustive search does not model requests in flight, so this module simulates one run that
//! loses a record.

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Action, Produce, Scenario, Step, When, print};
use highwater_core::sim;

use crate::failure::Failure;
use crate::search::Outcome;

/// Sends a record just as the failure hits the leader, and looks for it in the final log.
///
/// One run cannot prove safety, so the outcome without a loss is [`Outcome::Unknown`].
pub fn send_during(failure: Failure, settings: &Settings) -> Outcome {
    let Some(&broker) = settings.replicas.first() else {
        return Outcome::Unknown(0);
    };

    let restart = Action::Start {
        broker,
        clean: None,
        wait: true,
    };
    let (fault, recovery) = match failure {
        Failure::OneCrash | Failure::TwoCrashes => (Action::Kill(broker), restart),
        Failure::NetworkPartition => (Action::Isolate(broker), Action::Heal(broker)),
        Failure::PowerLoss | Failure::CrashesAndPowerLoss => (
            Action::PowerLoss {
                broker,
                // The first record survives; the second is the one at risk.
                keep: Offset(1),
            },
            restart,
        ),
    };

    // A single replica is never replaced, so only a partition that also cuts off the producer loses
    // its records.
    let cuts_producer = failure == Failure::NetworkPartition && settings.replicas.len() == 1;
    let produce = |lose_request| {
        Action::Produce(Produce {
            records: 1,
            lose_request,
            ..Produce::default()
        })
    };
    let steps = [
        (When::At(Millis(0)), produce(false)),
        (When::Settled, produce(cuts_producer)),
        (When::After(Millis(0)), fault),
        (When::Settled, Action::AwaitFenced(broker)),
        (When::Settled, recovery),
    ];
    let scenario = Scenario {
        settings: settings.clone(),
        steps: steps.map(|(when, action)| Step { when, action }).into(),
        ..Scenario::default()
    };

    let verdict = sim::verdict(&sim::run(&scenario));
    let has_silent_loss = verdict
        .records
        .iter()
        .any(|record| !record.in_final_log && record.refused.is_none());
    if has_silent_loss {
        Outcome::Violated {
            events: scenario.steps.len() as u32,
            script: Some(print(&scenario)),
        }
    } else {
        Outcome::Unknown(0)
    }
}
