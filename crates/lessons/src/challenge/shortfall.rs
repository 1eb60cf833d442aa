//! Explains why an attempt misses a goal.

use std::cmp::Ordering;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_i18n::because::Narrator;
use highwater_i18n::impact::blocker;
use highwater_i18n::{Text, say};
use highwater_lab::session::RunResult;

use super::{Attempt, Rules, present};
use crate::query::eval::{self, outcome_word};
use crate::query::{Condition, Value, anchor, response_label};

/// An explanation of why an attempt misses one of the challenge's goals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shortfall {
    /// Says what happened instead of the goal, and which move to undo if one is to blame. May have `code` in backticks.
    pub reason: String,
    /// Whether the learner has to undo a move or change a setting, rather than continue.
    pub failed: bool,
}

impl Rules {
    /// For each goal, why the run of `attempt` misses it, or `None` if it is met.
    pub fn shortfalls(
        &self,
        attempt: &Attempt,
        result: &RunResult,
        text: &Text,
    ) -> Vec<Option<Shortfall>> {
        let explainer = Explainer {
            result,
            now: present(result),
            text,
        };
        let move_steps = self.move_steps(attempt);
        let can_move = !self.actions.is_empty() && attempt.moves.len() < self.max_moves;
        let shortfall = |goal: &str| {
            let (reason, failed_at) = explainer
                .explain(goal)
                .unwrap_or_else(|| (say!(text, GoalUndecided), None));
            let culprit = failed_at.and_then(|at| {
                move_steps
                    .iter()
                    .rposition(|step| result.times.get(*step).is_some_and(|time| *time <= at))
            });
            let advice = culprit.map(|index| {
                if self.settings.is_empty() {
                    say!(text, GoalUndo, n = index + 1)
                } else {
                    say!(text, GoalUndoOrChange, n = index + 1)
                }
            });
            Shortfall {
                reason: text.sentences([reason].into_iter().chain(advice)),
                failed: failed_at.is_some() || !can_move,
            }
        };
        let goals = self.goals.iter().zip(self.grade(result));
        goals
            .map(|(goal, met)| (!met).then(|| shortfall(goal)))
            .collect()
    }
}

/// A reason, and the time of the damage if later moves cannot repair it.
type Explanation = (String, Option<Millis>);

struct Explainer<'a> {
    result: &'a RunResult,
    now: Instant,
    text: &'a Text,
}

impl Explainer<'_> {
    fn explain(&self, goal: &str) -> Option<Explanation> {
        let Explainer { result, now, text } = *self;
        if result.run.cut_off {
            return None;
        }
        let condition = Condition::parse(goal).ok()?;
        let Condition {
            query,
            ordering,
            target,
        } = condition;
        let actual = eval::value(result, now, query).ok()?;
        let (name, of) = query.split_once(" of ").unwrap_or((query, ""));
        let mut records = result.verdict.records.iter();
        match (name, of, target, &actual) {
            ("lost" | "acknowledged and lost", _, "none", Value::Records(lost)) => {
                let since = records.find(|record| lost.contains(&record.record))?.lost?;
                let state = result.run.at(result.run.after(since.event));
                let list = actual.localized(text);
                let reason = match state.cluster().controller.partition.leader {
                    Some(leader) => say!(text, GoalLostByElection, broker = leader, list = list),
                    None => say!(text, GoalLost, list = list),
                };
                Some((reason, Some(since.at)))
            }
            ("count", "acknowledged", "records", _) => {
                self.unacknowledged(records.find(|record| record.acknowledged.is_none())?)
            }
            ("outcome", _, "ok", _) => self.unacknowledged(anchor::record(result, of).ok()?),
            ("downtime", ..) if ordering == Ordering::Less => self.downtime(&actual),
            ("leader", ..) => {
                let election = self.past().iter().rfind(|event| {
                    matches!(&event.kind, EventKind::PartitionChanged { before, after, .. } if before.leader != after.leader)
                });
                let cause = election.and_then(|event| self.caption(event.id));
                Some((
                    cause.unwrap_or_else(|| self.state(condition, &actual)),
                    None,
                ))
            }
            _ => Some((
                self.state(condition, &actual),
                self.overshoot(condition, &actual),
            )),
        }
    }

    fn past(&self) -> &[Event] {
        &self.result.run.events[..self.result.run.events_before(self.now)]
    }

    fn caption(&self, event: EventId) -> Option<String> {
        Some(Narrator::new(self.text, &self.result.run).caption(self.result.event(event)?))
    }

    fn unacknowledged(&self, record: &RecordVerdict) -> Option<Explanation> {
        let Explainer { result, text, .. } = *self;
        let (outcome, _) = record.last_outcome?;
        let what = say!(
            text,
            GoalUnacknowledged,
            record = format!("m{}", record.record),
            why = response_label(text, outcome_word(outcome))
        );
        let sent = record.sent.at;
        let outage = eval::outages(result, self.now)
            .map(|(outage, _)| &outage.wait)
            .find(|wait| wait.start <= sent && wait.end.is_none_or(|end| sent < end));
        let wait = outage.or_else(|| result.impact.record(record.record)?.ack.as_ref());
        let cause = wait
            .and_then(|wait| wait.held_by())
            .map(|by| self.cause(by));
        Some((text.sentences([what].into_iter().chain(cause)), Some(sent)))
    }

    fn downtime(&self, total: &Value) -> Option<Explanation> {
        let text = self.text;
        let (longest, _) =
            eval::outages(self.result, self.now).max_by_key(|(_, length)| *length)?;
        let total = say!(text, GoalDowntime, time = total.localized(text));
        let cause = self.cause(longest.wait.held_by()?);
        Some((text.sentences([total, cause]), Some(longest.wait.start)))
    }

    fn cause(&self, by: &Blocker) -> String {
        let text = self.text;
        match by {
            Blocker::LeaderDown(broker) => say!(text, GoalLeaderDown, broker = *broker),
            Blocker::BelowMinIsr { .. } => say!(text, GoalBelowMinIsr),
            Blocker::Followers(brokers) => say!(
                text,
                GoalFollowers,
                brokers = Vec::from_iter(brokers.iter())
            ),
            _ => say!(text, GoalCause, why = blocker(text, by)),
        }
    }

    /// When a LEO or HW passed its target.
    fn overshoot(&self, condition: Condition<'_>, actual: &Value) -> Option<Millis> {
        let (name, of) = condition.query.split_once(" of ")?;
        let (id, target): (u32, u64) = (of.parse().ok()?, condition.target.parse().ok()?);
        let passed = self.past().iter().find(|event| match (name, &event.kind) {
            (
                "leo",
                EventKind::Appended {
                    broker, leo: to, ..
                },
            )
            | ("hw", EventKind::HwChanged { broker, to, .. }) => broker.0 == id && to.0 > target,
            _ => false,
        })?;
        (actual.count() > target).then_some(passed.at)
    }

    /// The present value of a goal's query.
    fn state(&self, condition: Condition<'_>, actual: &Value) -> String {
        let (text, value) = (self.text, actual.localized(self.text));
        match (condition.query, actual.count()) {
            ("isr", _) => say!(text, GoalIsr, isr = value),
            ("restarted", 0) => say!(text, GoalNoRestart),
            ("restarted", _) => say!(text, GoalRestarted, list = value),
            ("count of running", 0) => say!(text, GoalAllDown),
            ("count of truncated", 0) => say!(text, GoalNoTruncation),
            ("count of duplicated", 0) => say!(text, GoalNoDuplicate),
            ("count of lost" | "count of acknowledged and lost", 0) => say!(text, GoalNoLoss),
            ("count of acknowledged", _) if condition.target == "count of visible" => {
                let [a, b] = ["acknowledged", "visible"].map(|query| {
                    let records = eval::value(self.result, self.now, query);
                    records
                        .map(|records| records.localized(text))
                        .unwrap_or_default()
                });
                say!(text, GoalReadable, a = a, b = b)
            }
            _ => say!(text, GoalValue, value = value),
        }
    }
}
