//! The caption of live play: the current scene, without its later events.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::story;
use highwater_i18n::impact::duration;
use highwater_i18n::{Arg, say};
use highwater_summary::scenes::Scene;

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

        let parts = [&*self.title()?, &effects, &loss.unwrap_or_default()];
        Some(story::with_full_stops(text, &parts))
    }

    pub fn scene(self) -> Option<Scene> {
        story::scene_so_far(&self.result.run, &self.result.scenes, self.instant)
    }
}
