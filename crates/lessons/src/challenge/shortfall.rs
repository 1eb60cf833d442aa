//! Explains why an attempt misses a goal.

use std::cmp::Ordering;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::time;
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{Instant, RecordVerdict, replay};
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
    /// The moment that `reason` describes, where the picture rests. `None` in a challenge with moves, whose picture must
    /// show the cluster that the next move acts on.
    pub decided: Option<Instant>,
}

/// The index of the missed goal that was decided first, and that moment.
pub fn first_decided(shortfalls: &[Option<Shortfall>]) -> Option<(usize, Instant)> {
    let goals = shortfalls.iter().enumerate();
    let decided =
        goals.filter_map(|(index, shortfall)| Some((index, shortfall.as_ref()?.decided?)));
    decided.min_by_key(|(_, at)| *at)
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
            can_look_back: self.actions.is_empty(),
        };
        let move_steps = self.move_steps(attempt);
        let can_move = !self.actions.is_empty() && attempt.moves.len() < self.max_moves;
        let shortfall = |goal: &str| {
            let Explanation {
                reason,
                failed_at,
                decided,
            } = explainer
                .explain(goal)
                .unwrap_or_else(|| Explanation::of_present(say!(text, GoalUndecided), None));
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
                decided: decided.filter(|_| explainer.can_look_back),
            }
        };
        let goals = self.goals.iter().zip(self.grade(result));
        goals
            .map(|(goal, met)| (!met).then(|| shortfall(goal)))
            .collect()
    }
}

struct Explanation {
    reason: String,
    /// The time of the damage, if later moves cannot repair it.
    failed_at: Option<Millis>,
    /// The moment that shows the reason, unless it is the present.
    decided: Option<Instant>,
}

impl Explanation {
    fn of_present(reason: String, failed_at: Option<Millis>) -> Explanation {
        Explanation {
            reason,
            failed_at,
            decided: None,
        }
    }
}

struct Explainer<'a> {
    result: &'a RunResult,
    now: Instant,
    text: &'a Text,
    /// Whether the picture may rest at an earlier moment than `now`.
    can_look_back: bool,
}

impl Explainer<'_> {
    fn explain(&self, goal: &str) -> Option<Explanation> {
        let Explainer { result, now, .. } = *self;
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
            ("lost" | "acknowledged and lost", _, "none", Value::Records(lost)) => self.loss(
                records.find(|record| lost.contains(&record.record))?,
                &actual,
            ),
            ("count", "acknowledged", "records", _) => {
                self.unacknowledged(records.find(|record| record.acknowledged.is_none())?)
            }
            ("outcome", _, "ok", _) => self.unacknowledged(anchor::record(result, of).ok()?),
            ("downtime", ..) if ordering == Ordering::Less => {
                self.downtime(&actual, time::read(target))
            }
            ("leader", ..) => {
                let election = self.past().iter().rfind(|event| {
                    matches!(&event.kind, EventKind::PartitionChanged { before, after, .. } if before.leader != after.leader)
                });
                let narrator = Narrator::new(self.text, &result.run);
                Some(match election {
                    Some(event) => Explanation {
                        reason: narrator.short_caption(event),
                        failed_at: None,
                        decided: Some(result.run.after(event.id)),
                    },
                    None => Explanation::of_present(self.state(condition, &actual), None),
                })
            }
            _ => Some(Explanation::of_present(
                self.state(condition, &actual),
                self.overshoot(condition, &actual),
            )),
        }
    }

    fn past(&self) -> &[Event] {
        &self.result.run.events[..self.result.run.events_before(self.now)]
    }

    /// Explains the loss of the records in `lost`, of which `record` is the first.
    fn loss(&self, record: &RecordVerdict, lost: &Value) -> Option<Explanation> {
        let Explainer { result, text, .. } = *self;
        let (since, list) = (record.lost?, lost.localized(text));
        let after = result.run.after(since.event);
        let leader = result.run.at(after).cluster().controller.partition.leader;
        // The loss was decided when the record was acknowledged with too few copies.
        let ack = record.acknowledged.map(|ack| result.run.after(ack.event));
        let (reason, decided) = match (leader, ack.filter(|ack| self.can_look_back && *ack < after))
        {
            (Some(broker), Some(ack)) => {
                let later = say!(text, GoalLostLater, broker = broker, list = list);
                (text.sentences([self.copies(record, ack)?, later]), ack)
            }
            (Some(broker), None) => (
                say!(text, GoalLostByElection, broker = broker, list = list),
                after,
            ),
            (None, _) => (say!(text, GoalLost, list = list), after),
        };
        Some(Explanation {
            reason,
            failed_at: Some(since.at),
            decided: Some(decided),
        })
    }

    /// Says which brokers have a record when it is acknowledged.
    fn copies(&self, record: &RecordVerdict, ack: Instant) -> Option<String> {
        let logs = replay::observe(&self.result.run.at(ack).simulation).logs;
        let holders = logs.into_iter().filter_map(|(broker, log)| {
            let mut entries = log.into_iter();
            entries
                .any(|entry| entry.record == Some(record.record))
                .then_some(broker)
        });
        let brokers = Vec::from_iter(holders);
        let isr = eval::value(self.result, ack, "isr")
            .ok()?
            .localized(self.text);
        let record = format!("m{}", record.record);
        Some(say!(
            self.text,
            GoalAcknowledgedWith,
            record = record,
            brokers = brokers,
            isr = isr
        ))
    }

    fn unacknowledged(&self, record: &RecordVerdict) -> Option<Explanation> {
        let Explainer { result, text, .. } = *self;
        let (outcome, answered) = record.last_outcome?;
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
        let hold = wait.and_then(|wait| wait.main_hold());
        // Stop before the cause ends, so that the picture still shows it.
        let cause_end = hold
            .and_then(|hold| hold.end)
            .filter(|end| outage.is_some() && *end <= answered.at);
        let decided = match cause_end {
            Some(end) => result.settle(Millis(end.0.saturating_sub(1))),
            None => result.run.after(answered.event),
        };
        let cause = hold.map(|hold| self.cause(&hold.by));
        Some(Explanation {
            reason: text.sentences([what].into_iter().chain(cause)),
            failed_at: Some(sent),
            decided: Some(decided),
        })
    }

    /// Explains the outage during which the total downtime reaches `limit`.
    fn downtime(&self, total: &Value, limit: Option<Millis>) -> Option<Explanation> {
        let (text, limit) = (self.text, limit?);
        let mut left = limit;
        for (outage, length) in eval::outages(self.result, self.now) {
            if length < left {
                left = left.since(length);
                continue;
            }
            let at = outage.wait.start.plus(left);
            let hold = outage.wait.holds.iter().rfind(|hold| hold.start <= at)?;
            let total = say!(text, GoalDowntime, time = total.localized(text));
            return Some(Explanation {
                reason: text.sentences([total, self.cause(&hold.by)]),
                failed_at: Some(outage.wait.start),
                decided: Some(self.result.settle(at)),
            });
        }
        None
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
