//! The learner's attempt at a challenge, kept in sync with the run and the URL.
//!
//! An attempt is the chosen settings and the moves so far. Each edit simulates it from the start.
//! Playback stops at `present`, the instant at which the learner makes the next move.

use highwater_core::sim::Instant;
use highwater_lab::session::{Command, Session};
use highwater_lessons::challenge::{Attempt, Shortfall, first_decided, present};
use highwater_lessons::clip::MAX_OUTCOME_PLAYBACK_MS;
use highwater_lessons::content::Challenge;
use highwater_lessons::query::Mismatch;
use leptos::prelude::*;

use crate::browser::root::prefers_reduced_motion;
use crate::browser::{history, root};
use crate::i18n::use_text;
use crate::pages::course::is_framed;
use crate::pages::course::progress::{SavedProgress, use_progress};
use crate::store::Lab;

/// The state of a history entry whose address this page wrote. It tells a reload from a link, even
/// where the progress cannot be saved.
const EDITED_STATE: &str = "edited";

/// For each goal, why it is not met, or `None` if it is.
type GoalResults = Vec<Option<Shortfall>>;

/// The state of a challenge page.
#[derive(Clone, Copy)]
pub struct Game {
    pub challenge: StoredValue<Challenge>,
    pub attempt: RwSignal<Attempt>,
    pub lab: Lab,
    /// For each goal, why it is not met, or `None` if it is. While a move plays, the entries follow
    /// the playhead, so that they do not reveal the move's result early.
    pub goals: Memo<GoalResults>,
    /// Whether the current moves have solved the challenge. The reader may have changed a setting
    /// since, as an explanation invites.
    pub was_solved: Signal<bool>,
    /// The missed goal that the picture is about, by index, and the moment that decides it.
    pub decided: Memo<Option<(usize, Instant)>>,
    /// Whether the latest move or the solution is still playing. It turns false early if the
    /// challenge is solved.
    pub is_playing_move: RwSignal<bool>,
    pub errors: RwSignal<Vec<Mismatch>>,
    progress: SavedProgress,
}

impl Game {
    /// Starts with the attempt in the URL.
    pub fn new(challenge: Challenge) -> Game {
        let (attempt, errors) = challenge.rules.read_attempt(&root::query());
        let challenge = StoredValue::new(challenge);
        let mut session = Session::default();
        session.disable_live_play();
        let lab = Lab::new(session);
        let text = use_text();
        let current = RwSignal::<Attempt>::default();
        let is_playing_move = RwSignal::new(false);

        let at_end = Memo::new(move |_| {
            let rules = &challenge.read_value().rules;
            rules.shortfalls(&current.read(), &lab.run.get(), text)
        });
        let goals = Memo::new(move |shown: Option<&GoalResults>| {
            if let Some(shown) = shown
                && is_playing_move.get()
            {
                goals_at_playhead(&challenge.read_value(), lab, shown, at_end)
            } else {
                // The memo's first evaluation has no `shown`, so it has not read this signal yet.
                is_playing_move.track();
                at_end.get()
            }
        });

        // The moves that solved the challenge, remembered while only the settings change.
        let solving_moves = Memo::new(move |before: Option<&Option<Vec<String>>>| {
            let attempt = current.get();
            if goals.read().iter().all(Option::is_none) {
                return Some(attempt.moves);
            }
            // A reset gives the default attempt, and forgets even a solution without moves.
            let is_kept = |moves: &Vec<String>| {
                *moves == attempt.moves && attempt != Attempt::default() && !is_playing_move.get()
            };
            before?.clone().filter(is_kept)
        });

        let game = Game {
            was_solved: Signal::derive(move || solving_moves.read().is_some()),
            challenge,
            attempt: current,
            lab,
            goals,
            decided: Memo::new(move |_| first_decided(&at_end.read())),
            is_playing_move,
            errors: RwSignal::new(errors),
            progress: use_progress(),
        };
        game.simulate_attempt(attempt);
        // A solution that a link brings to an unsolved challenge counts as shown.
        if untrack(|| game.is_solved() && !game.is_done()) && history::state().is_none() {
            current.write().is_shown = true;
        }

        Effect::new(move || {
            let won = || game.is_solved() && at_end.read().iter().all(Option::is_none);
            if is_playing_move.get() && (game.is_at_end_of_move() || won()) {
                is_playing_move.set(false);
            }
        });
        game
    }

    pub fn is_solved(self) -> bool {
        self.goals.read().iter().all(Option::is_none)
    }

    /// Whether no further move can meet every goal. Reactive.
    pub fn has_failed(self) -> bool {
        let goals = self.goals.read();
        goals.iter().flatten().any(|it| it.failed) || (self.is_out_of_moves() && !self.is_solved())
    }

    /// Whether the attempt is the learner's own. Reactive.
    pub fn counts(self) -> bool {
        !self.attempt.read().is_shown
    }

    /// Whether the saved progress has the challenge as solved. Reactive.
    pub fn is_done(self) -> bool {
        let challenge = self.challenge.read_value();
        self.progress.with(|it| it.is_done(&challenge.entry.slug))
    }

    pub fn is_out_of_moves(self) -> bool {
        self.attempt.read().moves.len() >= self.challenge.read_value().rules.max_moves
    }

    pub fn is_at_end_of_move(self) -> bool {
        self.lab.playhead.get().at >= present(&self.lab.run.get()).at
    }

    /// Edits the attempt and jumps to its result. Saves the challenge as solved if the attempt
    /// counts and meets every goal.
    pub fn edit_attempt(self, change: impl FnOnce(&mut Attempt)) {
        let mut attempt = self.attempt.get_untracked();
        attempt.edit(change);
        self.simulate_and_update_url(attempt);

        let Challenge { rules, entry, .. } = &*self.challenge.read_value();
        if untrack(|| self.counts() && rules.is_solved_by(&self.lab.run.get())) {
            self.progress
                .update(|progress| progress.finish(&entry.slug));
        }
    }

    /// Adds a move and plays its consequences.
    pub fn play_move(self, action: String) {
        let from = present(&self.lab.run.get_untracked());
        self.edit_attempt(|attempt| attempt.moves.push(action));
        self.play_from(from, 1);
    }

    /// Plays the reference solution, which does not count as solving the challenge.
    pub fn show_solution(self) {
        let (mut solution, _) = self
            .challenge
            .with_value(|challenge| challenge.rules.read_attempt(&challenge.solution));
        solution.is_shown = true;
        self.simulate_and_update_url(solution);

        let move_count = self.attempt.read_untracked().moves.len();
        self.play_from(Instant::default(), move_count);
    }

    /// Jumps to the result of the move that is playing, if any.
    pub fn skip_playback(self) {
        if self.is_playing_move.get_untracked() {
            self.lab.dispatch(Command::Last);
        }
    }

    fn play_from(self, from: Instant, moves: usize) {
        if !prefers_reduced_motion() {
            self.lab.update(|session| {
                session.apply(Command::Play {
                    from: Some(from),
                    to: None,
                });
                session.speed_up_to_fit(MAX_OUTCOME_PLAYBACK_MS * moves.max(1) as f64);
            });
            self.is_playing_move.set(true);
        }
    }

    pub fn url(self) -> String {
        let href = location().href().unwrap_or_default();
        format!(
            "{}{}",
            href.split(['?', '#']).next().unwrap_or_default(),
            self.attempt.read_untracked().to_query()
        )
    }

    fn simulate_and_update_url(self, attempt: Attempt) {
        self.errors.set(Vec::new());
        self.simulate_attempt(attempt);
        if !is_framed() {
            history::write(Some(EDITED_STATE), Some(&self.url()), false);
        }
    }

    fn simulate_attempt(self, attempt: Attempt) {
        let script = match self
            .challenge
            .read_value()
            .rules
            .script_for_attempt(&attempt)
        {
            Ok(script) => script,
            Err(error) => return self.errors.write().push(error),
        };

        self.attempt.set(attempt);
        self.lab.update(|session| {
            session.apply(Command::OpenText(script.to_string()));
            session.set_until(Some(present(session.result())));
            session.apply(Command::Last);
        });

        // If a goal is already missed, show the moment that decided it instead of the end.
        if let Some((_, moment)) = self.decided.get_untracked() {
            self.is_playing_move.set(false);
            self.lab.dispatch(Command::Seek(moment));
        }
    }
}

/// Updates the `shown` results during playback. A goal changes to its result `at_end` of the move
/// only once that result also holds at the playhead. Reactive.
fn goals_at_playhead(
    challenge: &Challenge,
    lab: Lab,
    shown: &[Option<Shortfall>],
    at_end: Memo<GoalResults>,
) -> GoalResults {
    let rules = &challenge.rules;
    let result = lab.run.get();
    let now = lab.playhead.get();

    let goals = shown.iter().zip(at_end.get()).enumerate();
    let goals = goals.map(|(index, (shown, at_end))| match (shown, at_end) {
        (_, None) if rules.is_goal_met_at(index, &result, now) => None,
        (None, Some(missed)) if !rules.is_goal_met_at(index, &result, now) => Some(missed),
        _ => shown.clone(),
    });
    goals.collect()
}
