//! Starts, extends and ends the traffic at the playhead, without changing what has already played.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, Traffic, When, print_action};
use highwater_diagram::view::TimelineView;

use super::statements::StatementEdits;
use crate::session::state::Session;
use crate::session::traffic::TrafficPeriod;

const NEW_TRAFFIC: Traffic = Traffic::new(Millis(500), Millis(60_000));
/// Traffic lasts this long after a click, which is enough for a stalled follower to leave the ISR.
const AFTER_CLICK: Millis = Millis(50_000);
const EXTENSION: Millis = Millis(30_000);
const LONGEST_EXTENDED: Millis = Millis(300_000);

impl Session {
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
            self.messages = false;
            self.timeline_view = Some(TimelineView::Charts);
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

        if let Some((script, text)) = self.parse_clicked_script(edits.apply(&self.text)) {
            self.begin_edit();
            self.load_script(script, text.into());
        }
    }

    /// Extends the running traffic in a script to which a click has added a step. Returns `None` if
    /// there is no need, or if the script would then have too many sends.
    pub(super) fn extend_traffic(&self, script: &Script, text: &str) -> Option<(Script, String)> {
        let period = self.result.traffic.running_at(self.playhead.at)?;
        let before = period.traffic.duration();
        let wanted = self
            .just_after_playhead()
            .plus(AFTER_CLICK)
            .since(period.start);
        let added = Millis(wanted.since(before).0.next_multiple_of(EXTENSION.0));
        let duration = before.plus(added).min(LONGEST_EXTENDED);
        if duration <= before {
            return None;
        }

        let mut edits = StatementEdits::new(script);
        set_duration(&mut edits, period, duration);
        let text = edits.apply(text);
        Some((Script::parse(&text).ok()?, text))
    }
}

fn set_duration(edits: &mut StatementEdits<'_>, period: TrafficPeriod, duration: Millis) {
    let traffic = Traffic::new(period.traffic.interval(), duration);
    edits.set_action(period.step, print_action(&traffic.into()));
}
