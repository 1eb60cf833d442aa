//! Completes an import with the failure ladders and `--stop`, and decides `--fail-on-risk`.

use highwater_checker::{Failure, Ladder, LadderReport};
use highwater_import::{Impact, Problem, Profile, Report, Status};

use crate::terminal::ProgressLine;

/// Keeps a topic with four or five replicas from delaying the report. `highwater check` has no such limit.
const MAX_STATES: u64 = 80_000;

pub struct Assessment {
    pub report: Report,
    /// One per profile; `None` if the model cannot represent its settings.
    ladders: Vec<Option<LadderReport>>,
    pub stopped: Vec<u32>,
    pub stop_impacts: Vec<Impact>,
}

impl Assessment {
    pub fn new(report: Report, stopped: Vec<u32>) -> Assessment {
        let mut progress = ProgressLine::start();
        let total = report.profiles.len();
        let ladders = report.profiles.iter().zip(1..).map(|(profile, number)| {
            let message = format!("checking settings {number} of {total}");
            Ladder::new(profile.query.settings().ok()?, MAX_STATES)
                .inspect(|_| progress.update(&message))
                .last()
        });
        Assessment {
            ladders: ladders.collect(),
            stop_impacts: highwater_import::stop_together(&report, &stopped),
            report,
            stopped,
        }
    }

    /// Each profile with its ladder, worst first.
    pub fn durability(&self) -> Vec<(&Profile, Option<&LadderReport>)> {
        let mut all: Vec<_> = self
            .report
            .profiles
            .iter()
            .zip(self.ladders.iter().map(Option::as_ref))
            .collect();
        all.sort_by_key(|(_, ladder)| {
            ladder
                .and_then(LadderReport::first_loss)
                .map_or(usize::MAX, |failure| failure as usize)
        });
        all
    }

    /// The first reason for `--fail-on-risk` to fail.
    pub fn risk(&self) -> Option<&'static str> {
        let is_stop = !self.stopped.is_empty();
        let has = |status| {
            self.report
                .findings
                .iter()
                .any(|finding| finding.status == status && (finding.at.is_some() || !is_stop))
        };
        let is_incomplete = self.report.problems.iter().any(|(_, problem)| {
            matches!(
                problem,
                Problem::InvalidField(_)
                    | Problem::Inconsistent(_)
                    | Problem::InvalidSetting(..)
                    | Problem::MissingPartitions(..)
            )
        });
        let mut losses = self
            .ladders
            .iter()
            .flatten()
            .filter_map(LadderReport::first_loss);
        let reasons = [
            (
                self.stop_impacts
                    .iter()
                    .any(|impact| impact.effect.is_risk()),
                "the stop is not safe for every partition",
            ),
            (has(Status::Offline), "a partition is offline"),
            (has(Status::BelowMinIsr), "a partition is below min ISR"),
            (
                is_incomplete,
                "part of the input is missing or could not be read",
            ),
            (
                !is_stop && has(Status::OneFailureAway),
                "a partition is one failure away",
            ),
            (
                !is_stop && has(Status::NotSimulated),
                "a partition could not be simulated",
            ),
            (
                !is_stop && losses.any(|failure| failure <= Failure::NetworkPartition),
                "one failure can lose a record",
            ),
        ];
        reasons
            .into_iter()
            .find(|(applies, _)| *applies)
            .map(|(_, reason)| reason)
    }
}
