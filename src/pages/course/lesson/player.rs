//! Plays the authored run of a step: its opening, and the outcome after an answer.

use highwater_core::sim::Instant;
use highwater_lab::session::Command;
use highwater_lessons::scene::Scene;
use leptos::prelude::*;

use crate::browser::root::prefers_reduced_motion;
use crate::store::Lab;

#[derive(Clone, Copy)]
pub struct Player {
    pub lab: Lab,
    /// Whether the question is answered and the picture has yet to reach its outcome.
    pub playing_outcome: Signal<bool>,
    scene: StoredValue<Scene>,
    waiting: Signal<bool>,
}

impl Player {
    pub fn new(scene: StoredValue<Scene>, waiting: Signal<bool>) -> Player {
        let answered = !waiting.get_untracked();
        let lab = Lab::new(scene.read_value().session(answered));
        let outcome = Instant::from(scene.read_value().outcome);
        // It stays set when the reader goes back in time, so that the feedback stays.
        let reached = Memo::new(move |before: Option<&bool>| {
            !waiting.get() && (before == Some(&true) || lab.playhead.get() >= outcome)
        });
        let playing_outcome = Memo::new(move |_| !reached.get() && !waiting.get());
        let on_change = move |waiting: &bool, _: Option<&bool>, _| {
            let scene = scene.read_value();
            lab.update(|session| {
                if *waiting {
                    return session.set_until(Some(scene.pause.into()));
                }
                scene.play_outcome(session);
                if !scene.is_animated() || prefers_reduced_motion() {
                    session.apply(Command::Seek(outcome));
                }
            });
        };
        Effect::watch(move || waiting.get(), on_change, false);
        Player {
            lab,
            playing_outcome: playing_outcome.into(),
            scene,
            waiting,
        }
    }

    /// Plays the lead-in, unless the reader is past it or has moved the playhead.
    pub fn open(self) {
        let scene = self.scene.read_value();
        let untouched = self
            .lab
            .peek(|session| !session.playing() && session.playhead() == scene.pause.into());
        if untouched && !prefers_reduced_motion() {
            self.lab.update(|session| scene.play_opening(session));
        }
    }

    pub fn replay(self) {
        let (scene, answered) = (self.scene.read_value(), !self.waiting.get_untracked());
        self.lab.update(|session| scene.replay(session, answered));
    }

    /// Jumps to the question, or to its outcome once it is answered.
    pub fn skip(self) {
        let scene = self.scene.read_value();
        let target = if self.waiting.get_untracked() {
            scene.pause
        } else {
            scene.outcome
        };
        self.lab.dispatch(Command::Seek(target.into()));
    }
}
