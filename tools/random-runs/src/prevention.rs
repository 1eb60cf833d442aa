//! Checks that each settings change in a summary's "Prevented by" list removes the run's worst
//! problem, such as a lost record.
//!
//! Whether a problem remains is decided from the run's records and final state, not from the
//! summary under test.

mod costs;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Action, ConfigChange, Script, Step, When, names, parse, print};
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{self, RecordVerdict};
use highwater_summary::AnswerJson;
use highwater_summary::prevention::{ChangeCost, Prevention, PreventionJson, Problem, Remedy};
use highwater_summary::trial::AnalyzedRun;
use serde_json::{Value, json};

use crate::findings::send_error;
use crate::{Case, SummarizedRun};

/// Enough time for several of Kafka's five-minute timers to fire one after another.
const TIME_FOR_TIMERS: Millis = Millis(1_200_000);

/// Reruns a scenario with each recommended settings change typed into its text. Returns the number
/// of changes checked.
///
/// # Errors
///
/// Fails if the advice targets the wrong problem, or if a change is invalid, leaves the problem,
/// loses a record, weakens a safeguard or has another cost without saying so, or has a different
/// outcome than the advice predicts.
pub fn check_prevention_advice(case: &Case) -> Result<u64, String> {
    let script = Script::parse(&print(case)).map_err(|errors| format!("{errors:?}"))?;
    let run = case.run_variant(script.scenario(), 1);
    if run.cut_off {
        return Ok(0);
    }

    let before = SummarizedRun::new(run);
    let answer = &before.summary.answer;
    let prevention = Prevention::of(AnalyzedRun {
        script: &script,
        verdict: &before.verdict,
        impact: &before.impact,
        summary: &before.summary,
    });
    let problem = prevention.as_ref().map(|found| &found.problem);
    if !before.has_as_worst_problem(problem) {
        return Err(format!("the worst problem is not {problem:?}"));
    }

    let printed = json!(PreventionJson::new(answer, prevention.as_ref()));
    let mut checked = 0;
    for (key, edits_steps) in [("prevented_by", false), ("prevented_by_config", true)] {
        let listed = printed[key]
            .as_array()
            .ok_or("the answer has no list of changes")?;
        let remedies = prevention.iter().flat_map(|found| &found.remedies);
        let remedies = remedies.filter(|remedy| remedy.edits_config_steps == edits_steps);
        let printed = listed.len();
        let found = remedies.clone().count();
        if printed != found {
            return Err(format!("{key} lists {printed} of {found} remedies"));
        }

        for (json, remedy) in listed.iter().zip(remedies) {
            check_remedy(&script, &before, problem, remedy, json)?;
            checked += 1;
        }
    }
    Ok(checked)
}

/// Reruns `script` with the settings in a remedy's `json`, and compares the result with its claims.
fn check_remedy(
    script: &Script,
    before: &SummarizedRun,
    problem: Option<&Problem>,
    remedy: &Remedy,
    json: &Value,
) -> Result<(), String> {
    let set = json["set"].as_array().into_iter().flatten();
    let pairs: Vec<_> = set
        .filter_map(|pair| pair.as_str()?.split_once('='))
        .collect();
    let changed = with_typed_settings(script, &pairs, remedy.edits_config_steps)?;
    let is_weaker = weakens_a_safeguard(script, &changed);
    if json["trade"] != is_weaker || (is_weaker && !matches!(problem, Some(Problem::Stall { .. })))
    {
        return Err(format!(
            "a weaker setting is not a trade-off against a stall: {pairs:?}, {problem:?}"
        ));
    }

    let mut costs = remedy.costs.iter();
    if let Some(cost) = costs.find(|cost| !follows_from_settings(cost, script, &changed)) {
        return Err(format!("{pairs:?} does not have the price {cost:?}"));
    }

    let after = run_until(&changed, remedy.prolonged_to);
    // A loss may remain only if the change turns a silent loss into one of unacknowledged records.
    let leaves_problem = if after.has_lost_record() {
        !before.has_silent_loss() || after.has_silent_loss()
    } else if let Some(&Problem::Stall {
        writes,
        reads,
        hidden: true,
    }) = problem
        && remedy.wait_outlasts_run
    {
        // The remedy says that the consumer's wait ends after the run. An outage must end during it.
        let later = run_until(&changed, Some(after.run.end.plus(TIME_FOR_TIMERS)));
        after.has_problem(&Problem::Stall {
            writes,
            reads,
            hidden: false,
        }) || later.has_unreadable_record()
            || later.has_waiting_consumer()
    } else {
        problem.is_none_or(|problem| after.has_problem(problem))
    };
    if after.run.cut_off || leaves_problem {
        return Err(format!(
            "a listed change leaves the problem: {pairs:?}, {problem:?}"
        ));
    }
    if json!(AnswerJson::from(&after.summary.answer)) != json["answer"] {
        return Err(format!("a listed change has another answer: {pairs:?}"));
    }

    if let Some(missing) = costs::find_unstated([before, &after], &remedy.costs) {
        return Err(format!(
            "{pairs:?} does not state {missing}: {:?}",
            remedy.costs
        ));
    }
    if problem.is_some_and(|problem| !costs::states_remaining_delays(problem, &after, remedy)) {
        return Err(format!(
            "{pairs:?} misstates the delay that it leaves: {:?}",
            remedy.remaining
        ));
    }
    if !costs::shows_what_matters(&after, remedy) {
        return Err(format!(
            "a listed change shows the wrong side effects: {pairs:?}, {:?}",
            remedy.side_effects()
        ));
    }
    if remedy.costs.contains(&ChangeCost::NewRecordsHidden) {
        check_new_record_stays_hidden(&changed, after.run.last().simulation.now)?;
    }
    Ok(())
}

/// Runs a script, at least until `end` if one is given.
fn run_until(script: &Script, end: Option<Millis>) -> SummarizedRun {
    let mut scenario = script.scenario().clone();
    scenario.steps.extend(end.map(|at| Step {
        when: When::At(at),
        action: Action::Check,
    }));
    SummarizedRun::new(sim::run(&scenario))
}

/// Sends one more record at `end`, where the script's run ends, and fails if it becomes readable.
fn check_new_record_stays_hidden(script: &Script, Millis(end): Millis) -> Result<(), String> {
    let probed = parse(&format!("{script}at {end}ms produce\nafter 1m check\n"))
        .map_err(|errors| format!("{errors:?}"))?;
    let verdict = sim::verdict(&sim::run(&probed));
    match verdict.records.last() {
        Some(probe) if probe.visible.is_none() => Ok(()),
        probe => Err(format!("a new record does not stay hidden: {probe:?}")),
    }
}

/// Edits the script's text as a user would, without the code that applies a change of settings.
fn with_typed_settings(
    script: &Script,
    pairs: &[(&str, &str)],
    edits_steps: bool,
) -> Result<Script, String> {
    let is_replaced = |line: &str| {
        let name = line
            .strip_prefix("set ")
            .and_then(|pair| pair.split('=').next());
        name.is_some_and(|name| {
            pairs
                .iter()
                .any(|pair| names::canonical(pair.0) == names::canonical(name))
        })
    };
    let mut lines: Vec<String> = script.to_string().lines().map(str::to_owned).collect();
    lines.retain(|line| !is_replaced(line));

    if edits_steps {
        for (name, value) in pairs {
            let step = format!(" config {name}=");
            for line in &mut lines {
                if let Some((when, _)) = line.split_once(&step) {
                    *line = format!("{when}{step}{value}");
                }
            }
        }
    }

    let typed = pairs
        .iter()
        .map(|(name, value)| format!("set {name}={value}"));
    let text = typed.chain(lines).collect::<Vec<_>>().join("\n");
    Script::parse(&text).map_err(|errors| format!("the script rejects {pairs:?}: {errors:?}"))
}

/// The effective min ISR and unclean election of a script, at its start and after each step.
fn topic_settings_in_force(script: &Script) -> Vec<(u32, bool)> {
    let settings = script.settings();
    let mut min_isr = settings.min_insync_replicas;
    let mut unclean = settings.unclean_leader_election;
    let mut all = vec![(min_isr, unclean)];
    for step in &script.scenario().steps {
        match step.action {
            Action::SetConfig(ConfigChange::MinInsyncReplicas(min)) => min_isr = min,
            Action::SetConfig(ConfigChange::UncleanLeaderElection(on)) => unclean = on,
            _ => {}
        }
        all.push((min_isr, unclean));
    }

    let is_read = settings.rules.reads_unclean_config();
    let effective = |(min, on)| (settings.effective_min_isr(min), on && is_read);
    all.into_iter().map(effective).collect()
}

/// Whether a cost that only describes the settings is true `after` a change, and new.
fn follows_from_settings(cost: &ChangeCost, before: &Script, after: &Script) -> bool {
    let [old, new] = [before, after].map(topic_settings_in_force);
    let mut minimums = old.iter().zip(&new).map(|(old, new)| (old.0, new.0));
    let [before, after] = [before, after].map(Script::settings);

    match *cost {
        ChangeCost::MayAckOneCopy => {
            before.acks == Acks::All
                && (after.acks == Acks::Leader || minimums.any(|(old, new)| old > 1 && new == 1))
        }
        ChangeCost::MayHaveCopies(n) => minimums.any(|(old, new)| old > n && new == n),
        ChangeCost::NoSpareReplica => {
            let last = minimums.next_back().map(|(_, new)| new as usize);
            after.acks == Acks::All && last == Some(after.replicas.len())
        }
        _ => true,
    }
}

fn weakens_a_safeguard(before: &Script, after: &Script) -> bool {
    let [old, new] = [before, after].map(topic_settings_in_force);
    let weakens_topic =
        old.into_iter()
            .zip(new)
            .any(|((old_min, was_unclean), (new_min, is_unclean))| {
                new_min < old_min || (is_unclean && !was_unclean)
            });

    let [before, after] = [before, after].map(Script::settings);
    after.acks < before.acks || weakens_topic || (before.elr_enabled() && !after.elr_enabled())
}

impl SummarizedRun {
    fn has_as_worst_problem(&self, problem: Option<&Problem>) -> bool {
        match problem {
            Some(Problem::Loss(_)) => self.has_lost_record(),
            Some(Problem::LostMarker) => !self.has_lost_record(),
            Some(Problem::DifferentLogs) => !self.has_lost_record() && self.has_different_logs(),
            Some(Problem::Duplicate(_)) => !self.has_lost_record() && self.has_duplicate(),
            _ => {
                !self.has_lost_record()
                    && !self.has_duplicate()
                    && self.has_reordering() == matches!(problem, Some(Problem::Reorder(_)))
                    && match problem {
                        Some(Problem::FailedSends) => self.has_failed_send(),
                        None => !self.has_failed_record(),
                        Some(_) => true,
                    }
            }
        }
    }

    fn has_different_logs(&self) -> bool {
        !crate::findings::differing_members(&self.run).is_empty()
    }

    fn has_problem(&self, problem: &Problem) -> bool {
        match *problem {
            Problem::Loss(_) => self.has_lost_record(),
            Problem::LostMarker => self.has_hanging_transaction(),
            Problem::DifferentLogs => self.has_different_logs(),
            Problem::Duplicate(_) => self.has_duplicate(),
            Problem::Reorder(_) => self.has_reordering(),
            Problem::Skip(_) => self
                .verdict
                .records
                .iter()
                .any(|record| record.skipped && record.deleted.is_none()),
            Problem::Stall {
                writes,
                reads,
                hidden,
            } => {
                (writes && self.is_refusing_writes())
                    || (reads && self.lacks_leader())
                    || (hidden && self.has_unreadable_record())
            }
            Problem::FailedSends => {
                let mut writes = self.impact.writes.iter();
                self.has_failed_send()
                    || writes.any(|write| write.delivery == Delivery::Pending)
                    || self.has_duplicate()
                    || self.has_reordering()
            }
        }
    }

    fn has_failed_send(&self) -> bool {
        self.run
            .events
            .iter()
            .any(|event| send_error(event).is_some())
    }

    /// Whether a send failed, other than a script's repeat of records that were acknowledged.
    fn has_failed_record(&self) -> bool {
        let is_acked = |record: u64| {
            let verdict = &self.verdict.records[record as usize - 1];
            verdict.acknowledged.is_some()
        };
        let mut failed = self.run.events.iter().filter_map(send_error);
        failed.any(|(send, _)| {
            let mut writes = self.impact.writes.iter();
            let write = writes.find(|write| write.send == send);
            write.is_some_and(|write| !write.records.clone().all(is_acked))
        })
    }

    fn has_lost_record(&self) -> bool {
        self.has_silent_loss()
            || self
                .verdict
                .records
                .iter()
                .any(|record| record.lost.is_some())
    }

    /// Whether a record is lost that was acknowledged, was sent with `acks=0`, or predates the
    /// script.
    fn has_silent_loss(&self) -> bool {
        let is_lost = |record: &RecordVerdict| {
            let delivery = self
                .impact
                .record(record.record)
                .map(|write| write.delivery);
            if delivery == Some(Delivery::Unconfirmed) {
                !record.in_final_log && record.deleted.is_none()
            } else {
                record.lost.is_some() && record.acknowledged.is_some()
            }
        };
        self.verdict.lost_initial_count() > 0 || self.verdict.records.iter().any(is_lost)
    }

    /// Whether a transaction stays open because its commit or abort marker is missing. The
    /// partition must be available and its whole log committed, to rule out a marker that is only
    /// delayed.
    fn has_hanging_transaction(&self) -> bool {
        let leader = self.run.last().cluster().acting_leader();
        self.impact
            .open_transaction
            .is_some_and(|open| open.expires.is_none())
            && self.verdict.unavailable.is_none()
            && leader.is_some_and(|leader| leader.hw() == leader.leo())
    }

    fn has_duplicate(&self) -> bool {
        self.verdict.records.iter().any(|record| record.duplicated)
    }

    fn has_reordering(&self) -> bool {
        self.verdict.records.iter().any(|record| record.reordered)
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

    fn has_waiting_consumer(&self) -> bool {
        let wait = self.summary.answer.reads.longest_wait;
        wait.is_some_and(|wait| wait.end.is_none())
    }

    fn has_unreadable_record(&self) -> bool {
        self.verdict.records.iter().any(|record| {
            let is_aborted = self
                .impact
                .record(record.record)
                .is_some_and(|write| write.aborted);
            record.in_final_log && record.visible.is_none() && !is_aborted
        })
    }
}
