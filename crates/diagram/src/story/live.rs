//! Cuts a scene at the playhead of live play, so that its words tell nothing later.

use highwater_core::sim::{Instant, Run};
use highwater_summary::scenes::{Opening, Scene, Scenes};

/// The scene at `instant`, from its latest step on, and without its later steps and events. `None`
/// before the first.
pub fn scene_so_far(run: &Run, scenes: &Scenes, instant: Instant) -> Option<Scene> {
    let mut scene = scenes.at(instant).clone();
    if scene.start > instant {
        return None;
    }

    let next_event = run.events_before(instant) as u32;
    let has_begun = |step: &u32| {
        let event = run.steps[*step as usize].event;
        event.is_some_and(|event| event.0 < next_event)
    };
    scene.steps.retain(has_begun);
    scene.quorum_steps.retain(has_begun);

    // A scene joins similar steps, but the caption gives one time.
    let began = |step: &u32| run.steps[*step as usize].began;
    let latest = scene.steps.last().and_then(began);
    scene.steps.retain(|step| began(step) == latest);
    if let Some(&first) = scene.steps.first()
        && let Some(event) = run.steps[first as usize].event
        && latest > Some(scene.start.at)
    {
        scene.opening = Opening::Step(first);
        scene.start = run.after(event);
        scene.events.start = event.0;
    }

    scene.events.end = next_event.clamp(scene.events.start, scene.events.end);
    scene.end = scene.end.min(instant);
    Some(scene)
}
