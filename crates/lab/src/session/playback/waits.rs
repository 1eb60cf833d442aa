//! After a click, playback stops where the cluster begins to wait for a follower's or a client's
//! timeout, so that the user can act before it expires. [Live play](super::live) never stops.
//!
//! A *wait* is the range from that stop to the timeout. `after` is the time of the click, or of the
//! last timeout that the user let pass. A scene's `opening` is what started it, such as a script
//! step or a timer.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_summary::scenes::{LONG_PAUSE, Opening, Scene};

use crate::session::run_result::RunResult;
use crate::session::state::Session;

impl Session {
    /// The simulated time until the timeout before which playback has stopped. `None` if it has not
    /// stopped before one.
    pub fn time_to_timeout(&self) -> Option<Millis> {
        if self.player.playing {
            return None;
        }

        let wait = self.next_wait()?;
        (wait.start <= self.playhead).then(|| wait.end.at.since(self.playhead.at))
    }

    /// Treats the last step before a link's playhead as the user's last click, so that a link made
    /// during a wait reopens it.
    pub(in crate::session) fn restore_wait(&mut self) {
        if self.player.positioned {
            let mut steps = self.result.times.iter().copied();
            self.player.waits_after = steps.rfind(|at| *at <= self.playhead.at);
        }
    }

    /// Plays through the current wait, up to the next one.
    pub(in crate::session) fn let_time_pass(&mut self) {
        if let Some(wait) = self.next_wait() {
            self.play(None, None);
            self.player.waits_after = Some(wait.end.at);
        }
    }

    /// The wait at which playback stops or has stopped, from its beginning to its timeout.
    pub(in crate::session) fn next_wait(&self) -> Option<Range<Instant>> {
        if self.plays_live() {
            return None;
        }

        let after = self.player.waits_after?;
        let waits = self.runs().filter_map(|result| {
            first_wait(result, after, self.playhead)
                .or_else(|| wait_after_last_scene(result, after, self.playhead))
        });
        waits.min_by_key(|wait| wait.start)
    }
}

/// The first wait whose timeout is later than both `after` and `playhead`.
fn first_wait(result: &RunResult, after: Millis, playhead: Instant) -> Option<Range<Instant>> {
    let scenes = result.scenes.all();
    // A crash plays on to its election, even through a timeout that comes first.
    let is_session_expiring = |index: usize| {
        let later = scenes[index..].iter();
        later
            .take_while(|scene| !matches!(scene.opening, Opening::Step(_)))
            .any(|scene| opens_with_session_expiry(result, scene))
    };
    let index = (1..scenes.len()).find(|&index| {
        let scene = &scenes[index];
        scene.start > playhead
            && scene.start.at > after
            && scene.pause >= LONG_PAUSE
            && opens_with_timeout(result, scene)
            && !is_session_expiring(index)
    })?;

    let (previous, timeout) = (&scenes[index - 1], &scenes[index]);
    // Retries and steady traffic extend the previous scene up to the timeout, so only their
    // beginning is played.
    let last_action = timeout.start.at.since(timeout.pause).max(after);
    let start = previous
        .end
        .min(result.settle(last_action.plus(LONG_PAUSE)));
    Some(start..timeout.start)
}

/// A run can end by waiting for a timeout that opens no scene, such as that of a replaced leader's
/// followers.
fn wait_after_last_scene(
    result: &RunResult,
    after: Millis,
    playhead: Instant,
) -> Option<Range<Instant>> {
    let start = result.scenes.all().last()?.end;
    let end = result.end();
    let is_ahead = end > playhead && end.at > after;
    let is_long = end.at.since(start.at) >= LONG_PAUSE;
    (is_ahead && is_long).then_some(start..end)
}

fn opens_with_session_expiry(result: &RunResult, scene: &Scene) -> bool {
    let Opening::Timer(event) = scene.opening else {
        return false;
    };
    let event = result.event(event);
    event.is_some_and(|event| result.index().expired_session(event).is_some())
}

/// Whether a timer opens the scene, other than by electing a leader or adding a follower to the
/// ISR.
fn opens_with_timeout(result: &RunResult, scene: &Scene) -> bool {
    match scene.opening_change(result.index()) {
        Some(change) => !change.changes_leader() && change.shrinks_isr(),
        None => matches!(scene.opening, Opening::Timer(_) | Opening::Recovery(_)),
    }
}
