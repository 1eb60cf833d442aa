//! Finds the scenes and HW lags that a story marks as causes of the run's result.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_core::sim::Run;
use highwater_summary::scenes::{Opening, Role, Scene};

/// Whether the scene opens with a fault, such as a crash or a timeout, and contributed to the run's loss or delay.
pub fn is_causal_fault(run: &Run, scene: &Scene) -> bool {
    let is_fault = match scene.opening {
        Opening::Start | Opening::Recovery(_) => false,
        Opening::Timer(_) => true,
        Opening::Step(step) => match &run.scenario.steps[step as usize].action {
            Action::Produce(call) => {
                call.retry_of.is_some() || call.lose_request || call.lose_response
            }
            Action::Fetch { lose_response, .. } => *lose_response,
            Action::Start { .. }
            | Action::StartController
            | Action::ResumeFetch(_)
            | Action::CatchUp(_)
            | Action::Thaw(_)
            | Action::Heal(_)
            | Action::HealAll => false,
            _ => true,
        },
    };
    is_fault && matches!(scene.role, Role::Cause | Role::AckOfLost)
}

/// Returns `(broker, time)` for each time that a follower dropped records by truncating to its own HW. Searches only the
/// scenes that contributed to the run's loss or delay.
pub fn stale_hw_truncations(run: &Run, scenes: &[Scene]) -> Vec<(BrokerId, Millis)> {
    let involved = scenes.iter().filter(|scene| scene.role != Role::Context);
    let events = involved
        .flat_map(|scene| &run.events[scene.events.start as usize..scene.events.end as usize]);
    let truncation = |event: &Event| match event.kind {
        EventKind::Truncated {
            broker, from, to, ..
        } if to < from && event.cause.rule == Rule::TruncateToHw => Some((broker, event.at)),
        _ => None,
    };
    events.filter_map(truncation).collect()
}
