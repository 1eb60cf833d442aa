//! Says what will end an outage, by running the script again. Only what worked is reported.
//!
//! The first run has no further steps, and shows whether a timer ends the outage. If none does, the
//! search undoes all lasting faults, and then omits each repair that proves needless.

mod repair;
#[cfg(test)]
mod tests;

use std::fmt::Write;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, print_action};
use highwater_core::sim::{self, Run};

pub use repair::RepairStep;

use crate::answer::Data;
use crate::entry::{Entry, EntryEffect};
use crate::facts::LONG_WAIT;
use crate::outages::Service;
use crate::results::Harm;
use crate::timeout::Timeout;
use crate::trial::AnalyzedRun;
use crate::{Analysis, Answer};

/// A trial's event limit. It is low because a run blocks the browser page.
const MAX_RUN_EVENTS: u32 = 100_000;

/// The search starts no further run once its runs have produced this many events.
const MAX_SEARCH_EVENTS: usize = 600_000;

/// Enough for the slowest timers: a client's metadata refresh and the controller's periodic checks.
const LONGEST_TIMER: &str = "330s";

const MAX_REPAIRS: usize = 2;

/// How an outage or a wait of one client ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Forecast {
    /// It ends at this time without any further step.
    Resumes {
        service: Service,
        at: Millis,
        /// The last timeout that runs out before then.
        timeout: Option<Timeout>,
    },
    /// Any one of these repairs ends it. The first loses least.
    Needs {
        service: Service,
        repairs: Vec<Repair>,
        /// The number of records that are lost without a repair.
        lost: u64,
    },
}

/// Steps that end an outage if they are taken in this order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub steps: Vec<RepairStep>,
    /// The number of records that are lost in the end.
    pub lost: u64,
}

/// The outage that a [`Forecast`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenWait {
    pub service: Service,
    /// In live play, the time after which the script's steps are left out.
    pub cut: Option<Millis>,
}

/// A search for a [`Forecast`]. It advances by one run at a time, so that a page stays responsive.
#[derive(Clone, Debug)]
pub struct ForecastSearch {
    service: Service,
    /// The script up to `now`.
    script: String,
    now: Millis,
    stage: Stage,
    /// The lists of steps that are yet to be tried.
    candidates: Vec<Vec<RepairStep>>,
    found: Vec<Repair>,
    lost: u64,
    events_used: usize,
}

#[derive(Clone, Debug)]
enum Stage {
    /// Runs the script without a repair, and with time for every timer if `is_prolonged`.
    Waiting {
        is_prolonged: bool,
    },
    /// Tries the next candidate.
    Repairing,
    /// `repair` works, and its first `untested` steps may be needless.
    Pruning {
        repair: Repair,
        untested: usize,
    },
    Done(Option<Forecast>),
}

impl OpenWait {
    /// The client that is still stopped when a run ends, if one is.
    pub fn at_end(answer: &Answer) -> Option<OpenWait> {
        let service = answer.stopped_client().filter(|_| !answer.hit_limit)?;
        Some(OpenWait { service, cut: None })
    }

    /// The client that waits at the end of the `entries` of live play, if one does.
    pub fn in_live_play(entries: &[Entry]) -> Option<OpenWait> {
        let effects = || entries.iter().flat_map(|entry| &entry.effects);
        Service::BOTH.into_iter().find_map(|service| {
            let phase = effects().rev().find_map(|it| it.phase_of(service))?;
            let cut = entries.last()?.at.max(phase.period.start.plus(LONG_WAIT));
            phase.period.end.is_none().then_some(OpenWait {
                service,
                cut: Some(cut),
            })
        })
    }
}

impl Forecast {
    /// Runs the whole search for a finished run.
    pub fn of(original: AnalyzedRun<'_>, run: &Run) -> Option<Forecast> {
        let wait = OpenWait::at_end(original.answer())?;
        ForecastSearch::new(original.script, run, wait).finish()
    }
}

impl ForecastSearch {
    /// Prepares a search without running anything. `run` is that of `script`.
    pub fn new(script: &Script, run: &Run, wait: OpenWait) -> ForecastSearch {
        let now = wait.cut.unwrap_or(run.end);
        let has_begun = |step: usize| run.steps[step].began.is_some_and(|at| at <= now);
        let statements = script.statements().iter();
        let later = statements.filter(|it| !has_begun(it.steps.start)).count();

        // The statements are the last lines of a printed script.
        let text = script.to_string();
        let lines: Vec<&str> = text.lines().collect();
        ForecastSearch {
            service: wait.service,
            script: lines[..lines.len() - later].join("\n"),
            now,
            stage: Stage::Waiting {
                is_prolonged: false,
            },
            candidates: Vec::new(),
            found: Vec::new(),
            lost: 0,
            events_used: 0,
        }
    }

    pub fn is_finished(&self) -> bool {
        matches!(self.stage, Stage::Done(_))
    }

    /// The forecast, once the search has found one.
    pub fn result(&self) -> Option<&Forecast> {
        match &self.stage {
            Stage::Done(forecast) => forecast.as_ref(),
            _ => None,
        }
    }

    /// Runs the rest of the search.
    pub fn finish(mut self) -> Option<Forecast> {
        while !self.is_finished() {
            self.step();
        }
        self.result().cloned()
    }

    /// Runs the script once more. Does nothing once the search has finished.
    pub fn step(&mut self) {
        self.stage = match self.stage.clone() {
            Stage::Done(_) => return,
            _ if self.events_used >= MAX_SEARCH_EVENTS => self.conclude(),
            Stage::Waiting { is_prolonged } => self.wait(is_prolonged),
            Stage::Repairing => match self.candidates.pop() {
                Some(steps) => match self.try_repair(steps) {
                    Some(repair) => Stage::Pruning {
                        untested: repair.steps.len(),
                        repair,
                    },
                    None => Stage::Repairing,
                },
                None => self.conclude(),
            },
            Stage::Pruning { repair, untested } => self.prune(repair, untested),
        };
    }

    fn wait(&mut self, is_prolonged: bool) -> Stage {
        let mut steps = format!("at {}ms check\n", self.now.0);
        if is_prolonged {
            let _ = writeln!(steps, "after {LONGEST_TIMER} check");
        }
        let Some((run, analysis)) = self.rerun(&steps) else {
            return Stage::Done(None);
        };

        let answer = &analysis.summary.answer;
        if !answer.works_in_the_end(self.service) {
            self.lost = answer.harms.count(Harm::Lost);
            self.candidates = repair::candidates(&run, &analysis.summary.index);
            return Stage::Repairing;
        }
        match self.resumption(answer) {
            None if !is_prolonged => Stage::Waiting { is_prolonged: true },
            forecast => Stage::Done(forecast),
        }
    }

    /// The first time after `now` at which the client works again in a rerun.
    fn resumption(&self, answer: &Answer) -> Option<Forecast> {
        let mut timeout = None;
        for entry in &answer.entries.entries {
            if entry.at > self.now {
                timeout = entry.timeout().or(timeout);
            }
            for effect in &entry.effects {
                if let EntryEffect::Resume(service, at) = *effect
                    && service == self.service
                    && at > self.now
                {
                    return Some(Forecast::Resumes {
                        service,
                        at: entry.at.max(self.now),
                        timeout,
                    });
                }
            }
        }
        None
    }

    /// Omits the last untested step of `repair`, unless it is needed or saves records.
    fn prune(&mut self, repair: Repair, untested: usize) -> Stage {
        // The run without any repair has already failed.
        let Some(untested) = untested.checked_sub(1).filter(|_| repair.steps.len() > 1) else {
            self.found.push(repair);
            return Stage::Repairing;
        };

        // A controller that returns lets all sessions expire together, so a race decides who leads.
        // The brokers' repairs are then omitted all at once or not at all.
        let controller = RepairStep::StartController;
        let omitted = repair.steps[untested];
        let is_race = omitted != controller && repair.steps.contains(&controller);
        let is_kept = |step: &&RepairStep| **step != omitted && (!is_race || **step == controller);

        let steps = repair.steps.iter().filter(is_kept).copied().collect();
        match self.try_repair(steps) {
            Some(shorter) if shorter.lost <= repair.lost => Stage::Pruning {
                untested: repair.steps[..untested].iter().filter(is_kept).count(),
                repair: shorter,
            },
            _ => Stage::Pruning { repair, untested },
        }
    }

    fn conclude(&mut self) -> Stage {
        let mut repairs: Vec<Repair> = Vec::new();
        self.found
            .sort_by_cached_key(|it| (it.lost, it.is_unclean(), it.steps.len()));
        for repair in self.found.drain(..) {
            // An unclean election is offered only where it loses less than any other repair.
            let is_needless = repairs.iter().any(|better| {
                repair.is_unclean() || better.steps.iter().all(|it| repair.steps.contains(it))
            });
            if !is_needless && repairs.len() < MAX_REPAIRS {
                repairs.push(repair);
            }
        }

        Stage::Done((!repairs.is_empty()).then_some(Forecast::Needs {
            service: self.service,
            repairs,
            lost: self.lost,
        }))
    }

    /// Takes `steps` and then sends a record. `None` unless the client works again.
    fn try_repair(&mut self, steps: Vec<RepairStep>) -> Option<Repair> {
        let mut text = format!("at {}ms check\n", self.now.0);
        for step in &steps {
            for action in step.actions() {
                let _ = writeln!(text, "after 0ms {}", print_action(&action));
            }
            // The pause makes the order count.
            text.push_str("after 3s check\n");
        }
        // The send waits until restarted brokers have outlived their old sessions.
        text.push_str("after 20s produce\n");

        let Analysis {
            verdict, summary, ..
        } = self.rerun(&text)?.1;
        let answer = summary.answer;
        // With acks=0 that send may go to the old leader, which is no loss by the repair.
        let sent = verdict.records.last()?.record;
        let is_dropped =
            matches!(&answer.data, Data::Lost { records, .. } if records.contains(&sent));
        answer.works_in_the_end(self.service).then(|| Repair {
            steps,
            lost: answer.harms.count(Harm::Lost) - u64::from(is_dropped),
        })
    }

    /// Runs the script with more `steps`. `None` if they are invalid, or the run is cut off.
    fn rerun(&mut self, steps: &str) -> Option<(Run, Analysis)> {
        let script = Script::parse(&format!("{}\n{steps}", self.script)).ok()?;
        let run = sim::run_watched(script.scenario(), MAX_RUN_EVENTS, &mut |_, _| {});
        self.events_used += run.events.len();

        let analysis = (!run.cut_off).then(|| Analysis::of(&run))?;
        Some((run, analysis))
    }
}

impl Repair {
    fn is_unclean(&self) -> bool {
        self.steps.contains(&RepairStep::ElectUnclean)
    }
}

impl Answer {
    /// Whether the client works when the run ends, or will without a repair.
    fn works_in_the_end(&self, service: Service) -> bool {
        let of = self.shown_availability(service);
        let is_served = !of.needs_repair() && (!of.has_ongoing_outage() || of.ends_by_itself);
        let gets_new_records = of.frozen_hw.is_none() && !self.records_stay_hidden;
        is_served && (service == Service::Writes || gets_new_records)
    }
}
