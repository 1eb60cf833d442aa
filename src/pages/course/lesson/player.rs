//! Plays a lesson step's run. Playback waits for the reader's answer or the start button, if the step has either.

use highwater_core::sim::Instant;
use highwater_lab::session::Command;
use highwater_lessons::clip::LessonClip;
use leptos::prelude::*;

use crate::browser::root::prefers_reduced_motion;
use crate::store::Lab;

#[derive(Clone, Copy)]
pub struct StepPlayer {
    pub lab: Lab,
    /// Whether playback is waiting for the reader to answer or to press the button that starts it.
    pub waiting: Signal<bool>,
    /// Whether playback has started and has not yet reached the step's outcome. It stays true while playback is paused.
    pub playing_outcome: Signal<bool>,
    /// Whether playback has reached [`LessonClip::outcome`]. Rewinding does not reset it, but clearing the answer does.
    pub finished: Signal<bool>,
    /// Notifies when the reader replays the step.
    pub replayed: Trigger,
    pub clip: StoredValue<LessonClip>,
}

impl StepPlayer {
    pub fn new(clip: StoredValue<LessonClip>, waiting: Signal<bool>) -> StepPlayer {
        let answered = !waiting.get_untracked();
        let lab = Lab::new(clip.read_value().session(answered));
        let outcome = Instant::from(clip.read_value().outcome);
        // Keep `reached` true when the reader rewinds, so that the step's explanation does not disappear.
        let reached = Memo::new(move |before: Option<&bool>| {
            !waiting.get() && (before == Some(&true) || lab.playhead.get() >= outcome)
        });
        let playing_outcome = Memo::new(move |_| !reached.get() && !waiting.get());
        let on_change = move |waiting: &bool, _: Option<&bool>, _| {
            let clip = clip.read_value();
            lab.update(|session| {
                if *waiting {
                    return session.set_until(Some(clip.pause.into()));
                }
                clip.play_outcome(session);
                if !clip.is_animated() || prefers_reduced_motion() {
                    session.apply(Command::Seek(outcome));
                }
            });
        };
        Effect::watch(move || waiting.get(), on_change, false);
        StepPlayer {
            lab,
            playing_outcome: playing_outcome.into(),
            waiting,
            finished: reached.into(),
            replayed: Trigger::new(),
            clip,
        }
    }

    pub fn replay(self) {
        self.lab
            .update(|session| self.clip.read_value().replay(session));
        self.replayed.notify();
    }

    /// Jumps to [`LessonClip::outcome`], if playback is on its way there.
    pub fn skip_to_outcome(self) {
        let outcome = Instant::from(self.clip.read_value().outcome);
        let is_replaying =
            self.lab.playing.get_untracked() && self.lab.playhead.get_untracked() < outcome;
        if self.playing_outcome.get_untracked() || (self.finished.get_untracked() && is_replaying) {
            self.lab.dispatch(Command::Seek(outcome));
        }
    }
}
