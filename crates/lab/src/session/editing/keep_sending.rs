//! Starts, extends and ends the traffic at the playhead, without changing what has already played.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, Script, Step, Traffic, When, print_action, print_step};
use highwater_diagram::view::TimelineView;

use super::statements::StatementEdits;
use crate::link::Tab;
use crate::session::flip::BeforeFlip;
use crate::session::state::Session;
use crate::session::traffic::TrafficPeriod;
use crate::session::views;

const NEW_TRAFFIC: Traffic = Traffic::new(Millis(500), Millis(60_000));
/// Traffic lasts this long after a click, which is enough for a stalled follower to leave the ISR.
const AFTER_CLICK: Millis = Millis(50_000);
const CLICK_EXTENSION: Millis = Millis(30_000);
/// Traffic that extends itself stays this far ahead of the playhead, which is more than one frame
/// can play.
const AHEAD_OF_PLAYHEAD: Millis = Millis(10_000);
/// Each extension reruns the script, so playback extends the traffic in few, long steps.
const PLAYBACK_EXTENSION: Millis = Millis(60_000);
const LONGEST_EXTENDED: Millis = Millis(300_000);

impl Session {
    /// Whether live play lengthens the running traffic before it ends, up to five minutes. That
    /// changes the script, but is no undo step. Switching Keep sending on sets it. Switching it off,
    /// typing in the script and opening another script clear it.
    pub fn set_extends_traffic(&mut self, is_on: bool) {
        self.extends_traffic = is_on;
    }

    pub fn extends_traffic(&self) -> bool {
        self.extends_traffic
    }

    pub(in crate::session) fn keep_sending(&mut self, is_on: bool) {
        match (self.is_sending(), is_on) {
            (false, true) => self.start_traffic(),
            (true, false) => self.end_traffic(),
            _ => {}
        }
    }

    fn start_traffic(&mut self) {
        let at = if self.scenario.steps.is_empty() {
            self.playhead.at
        } else {
            self.just_after_playhead()
        };
        self.insert_and_play(print_action(&NEW_TRAFFIC.into()), at);

        if self.error.is_none() {
            self.extends_traffic = true;
            if views::tab(self).is_diagram() {
                self.tab = Some(Tab::Timeline(TimelineView::Charts));
            }
        }
    }

    fn end_traffic(&mut self) {
        let now = self.playhead.at;
        let script = self.last_valid_script();
        let times = &self.result.times;
        let mut edits = StatementEdits::new(&script);

        // Removing a step would revive the traffic that it replaced, so that is shortened too.
        let mut sent_until = now;
        let mut idle_from = now;
        for &period in self.result.traffic.begun_by(now).iter().rev() {
            if period.end() <= sent_until {
                break;
            }
            let duration = period.duration_until(sent_until);
            idle_from = period.start.plus(duration);
            if duration > Millis(0) {
                set_duration(&mut edits, period, duration);
                break;
            }

            edits.remove(period.step);
            if let Some(at) = times.get(period.step + 1) {
                edits.pin(period.step + 1, *at);
            }
            sent_until = period.start.since(Millis(1));
        }

        // `then` waits longer without traffic, which would move a step that has already played.
        for (index, (step, at)) in self.scenario.steps.iter().zip(times).enumerate() {
            if step.when == When::Settled && (idle_from..=now).contains(at) {
                edits.pin(index, *at);
            }
        }

        let Some((script, text)) = self.parse_lasting_to_playhead(edits.apply(&self.text)) else {
            return;
        };
        let playhead = self.playhead;
        self.begin_edit();
        self.extends_traffic = false;
        self.load_script(script, text.into());

        // With nothing left to play, the whole run appears around the playhead.
        self.playhead = playhead;
        if self.is_finished() {
            self.player.reset(true);
        }
    }

    /// Parses a script whose traffic was shortened. If its run would end before the playhead, as
    /// between two sparse sends, a `wait` step keeps the playhead within the run.
    fn parse_lasting_to_playhead(&mut self, text: String) -> Option<(Script, String)> {
        let (script, text) = self.parse_clicked_script(text)?;
        if self.cache.get_or_run(&script).end() >= self.playhead {
            return Some((script, text));
        }

        let wait = print_step(&Step {
            when: When::At(self.just_after_playhead()),
            action: Action::Wait(Millis(0)),
        });
        self.parse_clicked_script(format!("{text}{wait}\n"))
    }

    /// Extends the running traffic in a script to which a click has added a step.
    pub(super) fn extend_traffic_after_click(
        &self,
        script: &Script,
        text: &str,
    ) -> Option<(Script, String)> {
        let period = self.result.traffic.running_at(self.playhead.at)?;
        let until = self.just_after_playhead().plus(AFTER_CLICK);
        let duration = extended_duration(period, until, CLICK_EXTENSION)?;
        extended(script, text, period, duration)
    }

    /// Lets the running traffic [extend itself](Session::set_extends_traffic) before a frame.
    pub(in crate::session) fn keep_traffic_ahead(&mut self) {
        if self.is_sending() {
            self.extend_traffic_beyond(self.playhead.at);
        }
    }

    /// Extends the last traffic that has begun by `now`, if it [may extend
    /// itself](Session::set_extends_traffic) and is about to end or has ended.
    pub(in crate::session) fn extend_traffic_beyond(&mut self, now: Millis) {
        let until = now.plus(AHEAD_OF_PLAYHEAD);
        if self.extends_traffic
            && self.errors.is_empty()
            && let Some(&period) = self.result.traffic.begun_by(now).last()
            && let Some(duration) = extended_duration(period, until, PLAYBACK_EXTENSION)
            && let Some((script, text)) =
                extended(&self.last_valid_script(), &self.text, period, duration)
        {
            self.load_script(script, text.into());
            self.before_flip = self.extended_before_flip(period, duration);
        }
    }

    /// The run from before a flip needs the same traffic, or the tiles would compare unlike runs.
    fn extended_before_flip(
        &mut self,
        period: TrafficPeriod,
        duration: Millis,
    ) -> Option<BeforeFlip> {
        let BeforeFlip { toggle, text, .. } = self.before_flip.take()?;
        let (script, text) = extended(&Script::parse(&text).ok()?, &text, period, duration)?;
        Some(BeforeFlip {
            toggle,
            text: text.into(),
            result: self.cache.get_or_run(&script),
        })
    }
}

/// The duration, longer by a multiple of `step`, with which `period` lasts to `until`, as far as the
/// limit allows. `None` if it stays as it is.
fn extended_duration(period: TrafficPeriod, until: Millis, step: Millis) -> Option<Millis> {
    let before = period.traffic.duration();
    let missing = until.since(period.start).since(before);
    let duration = before
        .plus(Millis(missing.0.next_multiple_of(step.0)))
        .min(LONGEST_EXTENDED);
    (duration > before).then_some(duration)
}

/// Gives `period` a longer `duration`. `None` if the script would then have too many sends.
fn extended(
    script: &Script,
    text: &str,
    period: TrafficPeriod,
    duration: Millis,
) -> Option<(Script, String)> {
    let mut edits = StatementEdits::new(script);
    set_duration(&mut edits, period, duration);
    let text = edits.apply(text);
    Some((Script::parse(&text).ok()?, text))
}

fn set_duration(edits: &mut StatementEdits<'_>, period: TrafficPeriod, duration: Millis) {
    let traffic = Traffic::new(period.traffic.interval(), duration);
    edits.set_action(period.step, print_action(&traffic.into()));
}
