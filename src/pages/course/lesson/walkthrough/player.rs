//! Moves a step's run from sentence to sentence.
//!
//! Five counts describe the sentences. `lead_up` of them precede the question, and only those are
//! `available` until it is answered. The reader has reached `cursor.shown` of them. The first
//! `listed` appear with the step's text, and the caption presents the rest one at a time. Of
//! those, a wide screen keeps the ones before `cursor.played` in a list.

use gloo_timers::callback::Timeout;
use highwater_core::sim::Instant;
use highwater_lab::session::{Command, Session};
use highwater_lessons::walkthrough::{Cursor, Phase, Walkthrough};
use leptos::ev;
use leptos::prelude::*;

use crate::browser::root::prefers_reduced_motion;
use crate::store::Lab;

#[derive(Clone, Copy)]
pub struct WalkthroughPlayer {
    pub walkthrough: StoredValue<Walkthrough>,
    pub cursor: RwSignal<Cursor>,
    /// The index of the sentence that the picture shows.
    pub marked: Memo<Option<usize>>,
    /// Whether the question is still to appear.
    pub is_leading_up: RwSignal<bool>,
    /// Whether the reader is taking the sentences one by one, and has neither skipped them nor
    /// reopened the step.
    pub is_stepping: RwSignal<bool>,
    /// The number of sentences that are listed with the step's text, because the reader skipped
    /// them or reopened the step.
    pub listed: RwSignal<usize>,
    /// Whether the step has a question without an answer.
    pub unanswered: Signal<bool>,
    /// The instant of the question.
    question: Instant,
    lab: Lab,
}

impl WalkthroughPlayer {
    /// Starts before the first sentence.
    pub fn new(
        walkthrough: Walkthrough,
        lab: Lab,
        question: Instant,
        unanswered: Signal<bool>,
    ) -> Self {
        lab.dispatch(Command::Seek(walkthrough.opening));

        let is_leading_up = RwSignal::new(walkthrough.lead_up > 0);
        let walkthrough = StoredValue::new(walkthrough);
        let cursor = RwSignal::new(Cursor::default());
        let player = WalkthroughPlayer {
            walkthrough,
            cursor,
            marked: Memo::new(move |_| {
                cursor
                    .get()
                    .marked(&walkthrough.read_value(), lab.playhead.get())
            }),
            is_leading_up,
            is_stepping: RwSignal::new(false),
            listed: RwSignal::new(0),
            unanswered,
            question,
            lab,
        };

        // The effect owns the timer, so a new phase or the end of the step cancels it.
        Effect::new(move |_: Option<Option<Timeout>>| {
            let duration = cursor.get().phase.duration_ms()?;
            Some(Timeout::new(duration as u32, move || {
                player.update(Cursor::end_phase)
            }))
        });
        player
    }

    pub fn tells_outcome(self) -> bool {
        self.walkthrough.read_value().tells_outcome()
    }

    /// The number of sentences that the reader may see so far. Reactive.
    pub fn available(self) -> usize {
        let walkthrough = self.walkthrough.read_value();
        if self.unanswered.get() {
            walkthrough.lead_up
        } else {
            walkthrough.moments.len()
        }
    }

    /// Whether there are sentences for the caption, which are those that are not listed. Reactive.
    pub fn has_caption(self) -> bool {
        self.listed.get() < self.available()
    }

    /// Whether the picture shows the open question. Reactive.
    pub fn is_at_question(self) -> bool {
        self.unanswered.get() && !self.can_continue()
    }

    /// Whether Continue has somewhere to go: a new sentence, or the open question. Reactive.
    pub fn can_continue(self) -> bool {
        let cursor = self.cursor.get();
        if self.unanswered.get() {
            self.is_leading_up.get() || cursor.sentence.is_some()
        } else {
            self.tells_outcome() && !cursor.is_complete
        }
    }

    /// Finishes any sentence that is playing, and goes on to the next one, the question or the
    /// conclusion.
    pub fn advance(self) {
        self.finish_sentence();
        let cursor = self.cursor.get_untracked();

        // Go on from the sentence in the picture, because the reader may have gone back. At the
        // start or at the question there is none, so take the first unread one.
        let next = match cursor.sentence {
            Some(_) => self.marked.get_untracked().map_or(0, |index| index + 1),
            None => cursor.shown,
        };

        if next < untrack(|| self.available()) {
            if next == cursor.shown {
                self.is_stepping.set(true);
            }
            if prefers_reduced_motion() {
                self.jump(next);
            } else {
                self.update(|cursor, walkthrough, session| cursor.play(walkthrough, next, session));
            }
        } else if self.unanswered.get_untracked() {
            self.go_to_question();
        } else if let Some(last) = cursor.sentence {
            self.jump(last);
        }
    }

    pub fn finish_sentence(self) {
        let cursor = self.cursor.get_untracked();
        if let Some(index) = cursor.sentence
            && cursor.phase != Phase::Resting
        {
            self.jump(index);
        }
    }

    pub fn jump(self, index: usize) {
        self.update(|cursor, walkthrough, session| cursor.jump(walkthrough, index, session));
    }

    /// Lists every sentence up to the open question, or else up to the end.
    pub fn skip(self) {
        let available = untrack(|| self.available());
        self.go_to_question();
        self.listed.set(available);

        if !self.unanswered.get_untracked() && self.tells_outcome() {
            self.jump(available - 1);
        }
    }

    pub fn go_to_question(self) {
        let lead_up = self.walkthrough.read_value().lead_up;
        self.listed.set(self.listed.get_untracked().min(lead_up));
        self.is_leading_up.set(false);
        self.is_stepping.set(false);

        self.update(|cursor, walkthrough, session| {
            *cursor = Cursor::at_question(walkthrough);
            session.apply(Command::Seek(self.question));
        });
    }

    /// Moves by one sentence for an arrow key.
    pub fn handle_key(self, event: &ev::KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key() {
            return;
        }

        match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => self.advance(),
            "ArrowLeft" | "ArrowUp" => {
                let shown = self.cursor.get_untracked().shown;
                if let Some(previous) = self.marked.get_untracked().unwrap_or(shown).checked_sub(1)
                {
                    self.jump(previous);
                }
            }
            _ => return,
        }
        event.prevent_default();
        // The buttons and the caption around them both listen.
        event.stop_propagation();
    }

    fn update(self, change: impl FnOnce(&mut Cursor, &Walkthrough, &mut Session)) {
        let mut cursor = self.cursor.get_untracked();
        self.lab
            .update(|session| change(&mut cursor, &self.walkthrough.read_value(), session));
        self.cursor.set(cursor);
    }
}
