//! The moment at which a run opens, if neither the user nor a link has placed the playhead.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Action;
use highwater_core::sim::Instant;
use highwater_diagram::view::TimelineView;
use highwater_summary::entry::EntryEffect;

use super::state::Session;
use super::views;
use crate::cause;
use crate::link::Tab;

/// Lets the former leader's followers drop their copies, and the waiting sends arrive.
const AFTER_LOSS: Millis = Millis(700);
/// A longer wait would only draw more waiting records.
const MAX_INTO_PHASE: Millis = Millis(5_000);

impl Session {
    pub(super) fn default_playhead(&self) -> Instant {
        let key = self.opens_at_key_entry.then(|| self.key_entry_instant());
        key.flatten().unwrap_or_else(|| self.figure_playhead())
    }

    /// Whether the lab and a figure open this run at different moments.
    pub(crate) fn has_two_openings(&self) -> bool {
        self.key_entry_instant()
            .is_some_and(|key| key != self.figure_playhead())
    }

    /// Just after the key entry's loss, or halfway into its phase. Only a single run in Charts has
    /// such a moment, and only if its author has marked none with a `check`.
    fn key_entry_instant(&self) -> Option<Instant> {
        let mut steps = self.scenario.steps.iter();
        if views::tab(self) != Tab::Timeline(TimelineView::Charts)
            || self.compared.is_some()
            || steps.any(|step| step.action == Action::Check)
        {
            return None;
        }

        let list = cause::list(&self.result, None, self.result.answer().main_part());
        let key = list.key_entry()?;
        let delay = if key.largest_loss().is_some() {
            AFTER_LOSS
        } else {
            // From the next entry on, the stage's sentence would be about that.
            let next = list.entries.iter().map(|it| it.at).find(|at| *at > key.at);
            let ends = key.effects.iter().filter_map(|effect| match effect {
                EntryEffect::Wait(_, phase) => phase.period.end,
                _ => None,
            });
            let end = ends.chain(next).fold(self.end().at, Millis::min);
            Millis(end.since(key.at).0 / 2).min(MAX_INTO_PHASE)
        };
        let at = key.at.plus(delay).min(self.end().at);
        Some(self.instant_after_events_at(at))
    }

    /// In Story, a figure opens at the end. Other views use the first of these that exists: the
    /// first difference between runs A and B, the first cause of the verdict, the script's only
    /// `check` step, the last significant event, or the end.
    fn figure_playhead(&self) -> Instant {
        if self.shows_story() {
            return self.end();
        }

        let verdict = &self.result.verdict;
        // Skip network link changes, such as pausing fetches, because they have no visible effect
        // until later.
        let causes = verdict.chain.iter().filter_map(|id| self.result.event(*id));
        let mut causes = causes.filter(|e| !matches!(e.kind, EventKind::LinkChanged { .. }));
        let cause = causes.next().map(|event| self.result.run.after(event.id));
        let last = self.result.moments.iter().next_back().map(|(at, _)| at);

        self.first_difference_instant()
            .or(cause)
            .or_else(|| self.result.marked_instant())
            .or(last)
            .unwrap_or_else(|| self.result.end())
    }
}
