//! The reader's position in a walkthrough, and the playback from one sentence to the next.
//!
//! A sentence starts in [`Phase::Playing`], goes through [`Phase::Travelling`] if it is about a
//! message, and ends in [`Phase::Resting`]. The caller keeps the time and ends each phase.

use std::ops::RangeInclusive;

use highwater_core::sim::Instant;
use highwater_lab::session::{Command, Session};

use super::{Moment, SubjectMessage, Walkthrough};

/// The real time in ms in which a sentence about a node or a record plays.
const SENTENCE_MS: RangeInclusive<f64> = 1_000.0..=2_800.0;
/// The real time in ms in which the events before a message's departure play.
const BEFORE_MESSAGE_MS: RangeInclusive<f64> = 300.0..=1_200.0;
/// The real time in ms that a sentence's message takes along its wire.
pub const MESSAGE_TRAVEL_MS: f64 = 1_600.0;

/// How far the picture is in showing a sentence.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Phase {
    /// The run plays for this many ms of real time, to the sentence's moment or to its message's
    /// departure.
    Playing(f64),
    /// The sentence's message travels.
    Travelling,
    #[default]
    Resting,
}

impl Phase {
    /// The real time in ms after which [`Cursor::end_phase`] is due.
    pub fn duration_ms(self) -> Option<f64> {
        match self {
            Phase::Playing(duration) => Some(duration),
            Phase::Travelling => Some(MESSAGE_TRAVEL_MS),
            Phase::Resting => None,
        }
    }
}

/// The default is the position before the first sentence.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Cursor {
    /// The number of sentences that have appeared.
    pub shown: usize,
    /// The number of sentences that the reader has left behind, or all once it is complete.
    /// Going back does not lower it.
    pub played: usize,
    /// The index of the sentence that the reader last went to. `None` at the opening and at the
    /// question.
    pub sentence: Option<usize>,
    pub phase: Phase,
    /// Whether the reader has gone on from the last sentence. Time alone never sets it, so Continue
    /// cannot turn into Next under the pointer. Going back does not reset it.
    pub is_complete: bool,
}

impl Cursor {
    /// The position at the step's open question.
    pub fn at_question(walkthrough: &Walkthrough) -> Cursor {
        Cursor {
            shown: walkthrough.lead_up,
            played: walkthrough.lead_up,
            ..Cursor::default()
        }
    }

    /// Shows the sentence at `index`, and starts playback from the playhead to its moment.
    pub fn play(&mut self, walkthrough: &Walkthrough, index: usize, session: &mut Session) {
        self.show(index);
        let moment = &walkthrough.moments[index];
        let (target, duration) = match departure(moment, session) {
            Some(departure) => (departure, BEFORE_MESSAGE_MS),
            None => (moment.at, SENTENCE_MS),
        };

        if session.playhead() < target {
            self.phase = Phase::Playing(session.play_within(target, duration));
        } else {
            // There is nothing to play, but a message must still travel.
            self.phase = Phase::Playing(0.0);
            self.end_phase(walkthrough, session);
        }
    }

    /// Goes on to the next phase of the sentence.
    pub fn end_phase(&mut self, walkthrough: &Walkthrough, session: &mut Session) {
        let Some(index) = self.sentence else { return };
        let moment = &walkthrough.moments[index];
        match (self.phase, departure(moment, session)) {
            (Phase::Playing(_), Some(departure)) => {
                session.apply(Command::Seek(departure.max(session.playhead())));
                session.play_within(moment.at, MESSAGE_TRAVEL_MS..=MESSAGE_TRAVEL_MS);
                self.phase = Phase::Travelling;
            }
            _ => self.rest(walkthrough, index, session),
        }
    }

    /// Shows the sentence at `index` and its moment at once, because the reader asked for it.
    pub fn jump(&mut self, walkthrough: &Walkthrough, index: usize, session: &mut Session) {
        self.show(index);
        self.rest(walkthrough, index, session);
        self.is_complete |= self.shown == walkthrough.moments.len();
        if self.is_complete {
            self.played = self.shown;
        }
    }

    fn rest(&mut self, walkthrough: &Walkthrough, index: usize, session: &mut Session) {
        self.phase = Phase::Resting;
        session.apply(Command::Seek(walkthrough.moments[index].at));
    }

    fn show(&mut self, index: usize) {
        if self.sentence != Some(index) {
            self.played = self.shown.max(index);
        }
        self.sentence = Some(index);
        self.shown = self.shown.max(index + 1);
    }

    /// The sentence to mark. If the reader has moved the playhead, that is the last one whose
    /// moment has passed.
    pub fn marked(self, walkthrough: &Walkthrough, playhead: Instant) -> Option<usize> {
        let index = self.sentence?;
        let moments = &walkthrough.moments[..self.shown];
        if self.phase != Phase::Resting || moments[index].at == playhead {
            return Some(index);
        }

        // The lanes move the playhead by whole ms.
        moments
            .iter()
            .rposition(|moment| moment.at.at <= playhead.at)
    }
}

/// The instant at which the sentence's message is sent, if it is about one.
fn departure(moment: &Moment, session: &Session) -> Option<Instant> {
    let result = session.runs().nth(moment.side?.index())?;
    Some(SubjectMessage::new(&result.run, moment.message()?).departure())
}
