//! Plays a lesson step's run. Playback waits for the reader's answer or the start button, if the
//! step has either.
//!
//! A clip has three instants: playback waits at `pause` and then runs to `outcome`, after which the
//! reader can move the playhead as far as `end`.

use highwater_lab::session::Command;
use highwater_lessons::clip::LessonClip;
use highwater_lessons::main_action::PlaybackState;
use leptos::prelude::*;

use super::walkthrough::WalkthroughPlayer;
use crate::browser::root::prefers_reduced_motion;
use crate::store::Lab;

#[derive(Clone, Copy)]
pub struct StepPlayer {
    pub lab: Lab,
    /// Whether playback is waiting for the reader to answer or, without a walkthrough, to press the
    /// button that starts it.
    pub waiting: Signal<bool>,
    /// Whether playback in one go has started and has not yet reached the step's outcome. It stays
    /// true while playback is paused.
    pub playing_outcome: Signal<bool>,
    /// Whether playback has reached [`LessonClip::outcome`]. Rewinding does not reset it, but
    /// clearing the answer does.
    pub finished: Signal<bool>,
    /// Notifies when the reader replays the step.
    pub replayed: Trigger,
    pub clip: StoredValue<LessonClip>,
    pub walkthrough: Option<WalkthroughPlayer>,
}

impl StepPlayer {
    /// With `skips_walkthrough`, the step opens with every sentence that its question allows.
    pub fn new(
        clip: StoredValue<LessonClip>,
        waiting: Signal<bool>,
        skips_walkthrough: bool,
    ) -> StepPlayer {
        let answered = !waiting.get_untracked();
        let lab = Lab::new(clip.read_value().session(answered));
        let [pause, outcome, end] = clip.with_value(|clip| [clip.pause, clip.outcome, clip.end]);

        let walkthrough = clip.read_value().walkthrough.clone();
        let walkthrough = walkthrough.map(|own| WalkthroughPlayer::new(own, lab, pause, waiting));
        if skips_walkthrough && let Some(walkthrough) = walkthrough {
            walkthrough.skip();
            lab.dispatch(Command::Seek(if answered { outcome } else { pause }));
        }

        let outcome_walkthrough = walkthrough.filter(|walkthrough| walkthrough.tells_outcome());
        let reached = Memo::new(move |before: Option<&bool>| match outcome_walkthrough {
            _ if waiting.get() => false,
            Some(walkthrough) => walkthrough.cursor.get().is_complete,
            // Stay true when the reader rewinds, so that the step's explanation does not disappear.
            None => before == Some(&true) || lab.playhead.get() >= outcome,
        });
        let playing_outcome =
            Memo::new(move |_| outcome_walkthrough.is_none() && !reached.get() && !waiting.get());

        // An answer unlocks the rest of the run and plays it. Clearing the answer locks it again.
        let on_change = move |waiting: &bool, _: Option<&bool>, _| {
            lab.update(|session| session.set_until(Some(if *waiting { pause } else { end })));
            if let Some(walkthrough) = walkthrough {
                walkthrough.go_to_question();
            }
            match outcome_walkthrough {
                _ if *waiting => {}
                Some(walkthrough) => walkthrough.advance(),
                None if !clip.read_value().is_animated() || prefers_reduced_motion() => {
                    lab.dispatch(Command::Seek(outcome));
                }
                None => lab.update(|session| clip.read_value().play_outcome(session)),
            }
        };
        Effect::watch(move || waiting.get(), on_change, false);

        StepPlayer {
            lab,
            playing_outcome: playing_outcome.into(),
            waiting,
            finished: reached.into(),
            replayed: Trigger::new(),
            clip,
            walkthrough,
        }
    }

    /// The step's walkthrough, unless all of its sentences precede the question.
    pub fn outcome_walkthrough(self) -> Option<WalkthroughPlayer> {
        self.walkthrough.filter(|own| own.tells_outcome())
    }

    /// Whether the step's question is still to appear. Reactive.
    pub fn is_leading_up(self) -> bool {
        self.walkthrough.is_some_and(|own| own.is_leading_up.get())
    }

    /// Reactive.
    pub fn state(self, has_question: bool) -> PlaybackState {
        match self.walkthrough.filter(|own| own.can_continue()) {
            Some(own) if own.cursor.get().shown == 0 => PlaybackState::Ready,
            Some(_) => PlaybackState::Stepping,
            None if self.finished.get() => PlaybackState::Finished,
            None if !self.waiting.get() => PlaybackState::Playing,
            None if has_question => PlaybackState::AwaitingAnswer,
            None => PlaybackState::Ready,
        }
    }

    pub fn replay(self) {
        self.lab
            .update(|session| self.clip.read_value().replay(session));
        self.replayed.notify();
    }

    /// Jumps to [`LessonClip::outcome`] or to a sentence's moment, if playback is on its way there.
    pub fn skip_to_outcome(self) {
        if let Some(walkthrough) = self.walkthrough {
            walkthrough.finish_sentence();
        }

        let outcome = self.clip.read_value().outcome;
        let is_replaying =
            self.lab.playing.get_untracked() && self.lab.playhead.get_untracked() < outcome;
        if self.playing_outcome.get_untracked() || (self.finished.get_untracked() && is_replaying) {
            self.lab.dispatch(Command::Seek(outcome));
        }
    }
}
