//! The caption of live play: the current scene, without its later events.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::story;
use highwater_i18n::impact::duration;
use highwater_i18n::{Arg, say};
use highwater_summary::scenes::{Opening, Scene};

use super::Present;

impl Present<'_> {
    /// The time and title of the current scene. `None` before the first.
    pub fn title(self) -> Option<String> {
        let Present { text, result, .. } = self;
        let scene = self.scene()?;
        let title = story::scene_title(text, &result.run, result.index(), &scene, self.instant);
        Some(match scene.start.at {
            Millis(0) => title,
            start => say!(text, LiveSceneAt, time = duration(start), title),
        })
    }

    /// The [title](Present::title) of the current scene, its effects so far, and the records that
    /// it lost.
    pub fn caption(self) -> Option<String> {
        let Present { text, result, .. } = self;
        let scene = self.scene()?;
        let effects = story::describe_consequences(text, &result.run, result.index(), &scene);

        // Later losses of the scene would not fit the time that the caption gives.
        let losses = result.summary.losses.records.iter();
        let events = losses.clone().map(|(event, _)| *event);
        let first = events.filter(|event| scene.events.contains(&event.0)).min();
        let at_once = losses.filter(|(event, _)| Some(*event) == first);
        let lost: Vec<u64> = at_once.map(|(_, record)| *record).collect();
        let loss = (!lost.is_empty())
            .then(|| say!(text, LiveRecordsLost, records = Arg::RecordList(&lost)));

        let parts = [self.title()?, effects, loss.unwrap_or_default()]
            .into_iter()
            .filter(|part| !part.is_empty());
        Some(text.sentences(parts.map(|sentence| say!(text, FullStop, sentence))))
    }

    /// The current scene, from its latest step on, and without its later steps and events.
    fn scene(self) -> Option<Scene> {
        let mut scene = self.result.scenes.at(self.instant).clone();
        if scene.start > self.instant {
            return None;
        }

        let has_begun = |step: &u32| {
            let event = self.result.run.steps[*step as usize].event;
            event.is_some_and(|event| event < self.next_event)
        };
        scene.steps.retain(has_begun);
        scene.quorum_steps.retain(has_begun);

        // A scene joins similar steps, but the caption gives one time.
        let run = &self.result.run;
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

        scene.events.end = self
            .next_event
            .0
            .clamp(scene.events.start, scene.events.end);
        scene.end = scene.end.min(self.instant);
        Some(scene)
    }
}
