//! Checks that each settings change in a summary's "Prevented by" list removes the run's worst problem, such as a lost record.
//!
//! Whether a problem remains is decided from the run's records and final state, not from the summary under test.

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Scenario, Script, print};
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{self, RecordVerdict};
use highwater_summary::AnswerJson;
use highwater_summary::prevention::{Harm, Prevention, PreventionJson};
use serde_json::json;

use crate::{MOST_EVENTS, SummarizedRun};

/// Reruns a scenario with each settings change that its summary recommends. Returns the number of changes checked.
///
/// # Errors
///
/// Fails if the advice targets the wrong problem, or if a change is invalid, leaves the problem, or has a different
/// outcome than the advice predicts.
pub fn check_prevention_advice(scenario: &Scenario) -> Result<u64, String> {
    let script = Script::parse(&print(scenario)).map_err(|errors| format!("{errors:?}"))?;
    let run = sim::run_watched(script.scenario(), MOST_EVENTS, &mut |_, _| {});
    if run.cut_off {
        return Ok(0);
    }
    let before = SummarizedRun::new(run);
    let answer = &before.summary.answer;
    let prevention = Prevention::of(&script, &before.verdict, answer);
    let harm = prevention.as_ref().map(|found| &found.harm);
    let is_ranked_right = match harm {
        Some(Harm::Loss(_)) => before.has_lost_record(),
        Some(Harm::LostMarker) => !before.has_lost_record(),
        Some(Harm::Duplicate(_)) => !before.has_lost_record() && before.has_duplicate(),
        _ => !before.has_lost_record() && !before.has_duplicate(),
    };
    if !is_ranked_right {
        return Err(format!("the worst harm is not {harm:?}"));
    }
    let printed = json!(PreventionJson::new(answer, prevention.as_ref()));
    let remedies = printed["prevented_by"].as_array();
    let remedies = remedies.ok_or("the answer has no list of changes")?;
    for remedy in remedies {
        let set = remedy["set"].as_array().into_iter().flatten();
        let pairs = Vec::from_iter(set.filter_map(|pair| pair.as_str()?.split_once('=')));
        let mut changed = script.clone();
        (changed.set_all(&pairs))
            .map_err(|errors| format!("--set rejects {pairs:?}: {errors:?}"))?;
        let after = SummarizedRun::new(sim::run(changed.scenario()));
        if after.run.cut_off || harm.is_none_or(|harm| after.has_problem(harm)) {
            return Err(format!(
                "a listed change leaves the harm: {pairs:?}, {harm:?}"
            ));
        }
        if json!(AnswerJson::from(&after.summary.answer)) != remedy["answer"] {
            return Err(format!("a listed change has another answer: {pairs:?}"));
        }
    }
    Ok(remedies.len() as u64)
}

impl SummarizedRun {
    fn has_problem(&self, harm: &Harm) -> bool {
        match *harm {
            Harm::Loss(_) => self.has_lost_record(),
            Harm::LostMarker => self.has_hanging_transaction(),
            Harm::Duplicate(_) => self.has_duplicate(),
            Harm::Skip(_) => self.verdict.records.iter().any(|record| record.skipped),
            Harm::Stall {
                writes,
                reads,
                hidden,
            } => {
                (writes && self.is_refusing_writes())
                    || (reads && self.lacks_leader())
                    || (hidden && self.has_unreadable_record())
            }
        }
    }

    fn has_lost_record(&self) -> bool {
        let has_vanished = |record: &RecordVerdict| {
            let delivery = (self.impact.record(record.record)).map(|write| write.delivery);
            delivery == Some(Delivery::Unconfirmed)
                && !record.in_final_log
                && record.deleted.is_none()
        };
        let is_lost = |record: &RecordVerdict| record.lost.is_some() || has_vanished(record);
        self.verdict.lost_initial_count() > 0 || self.verdict.records.iter().any(is_lost)
    }

    /// Whether a transaction stays open because its commit or abort marker is missing. The partition must be available and
    /// its whole log committed, to rule out a marker that is only delayed.
    fn has_hanging_transaction(&self) -> bool {
        let leader = self.run.last().cluster().acting_leader();
        (self.impact.open_transaction).is_some_and(|open| open.expires.is_none())
            && self.verdict.unavailable.is_none()
            && leader.is_some_and(|leader| leader.hw() == leader.leo())
    }

    fn has_duplicate(&self) -> bool {
        self.verdict.records.iter().any(|record| record.duplicated)
    }

    fn lacks_leader(&self) -> bool {
        matches!(
            self.verdict.unavailable,
            Some(Unavailable::NoLeader { .. } | Unavailable::LeaderDown(_))
        )
    }

    fn is_refusing_writes(&self) -> bool {
        match self.verdict.unavailable {
            Some(Unavailable::BelowMinIsr { .. }) => self.run.scenario.settings.acks == Acks::All,
            ref other => other.is_some(),
        }
    }

    fn has_unreadable_record(&self) -> bool {
        self.verdict.records.iter().any(|record| {
            let is_aborted = (self.impact.record(record.record)).is_some_and(|write| write.aborted);
            record.in_final_log && record.visible.is_none() && !is_aborted
        })
    }
}
