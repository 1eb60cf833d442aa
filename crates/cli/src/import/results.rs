//! Combines an import's report with the result of `--stop` and with the model checker's searches
//! for lost records.
//!
//! A *profile* is a combination of settings that some topics share. `Failure` is declared mildest
//! first, so `failure as usize` ranks it.

use highwater_checker::{Failure, LossCondition, LossReport, Outcome};
use highwater_import::{Assessment, ImportReport, Profile, Reason, ShutdownReport};

use super::loss_checks;

pub struct ImportResults {
    pub report: ImportReport,
    pub stop: Option<ShutdownReport>,
    /// The results of the searches for lost records, indexed like `report.profiles`. Empty with
    /// `--no-ladders`.
    loss_reports: Vec<Option<LossReport>>,
}

impl ImportResults {
    pub fn new(
        mut report: ImportReport,
        stop: Option<ShutdownReport>,
        with_loss_checks: bool,
    ) -> ImportResults {
        let loss_reports = if with_loss_checks {
            loss_checks::run(&report.profiles)
        } else {
            Vec::new()
        };

        // The search tries every order of events, so it can find a loss that the simulated crashes
        // miss.
        for loss_report in loss_reports.iter().flatten() {
            for failure in [Failure::OneCrash, Failure::NetworkPartition] {
                match &loss_report.search_report(failure).outcome {
                    Some(Outcome::Violated { .. }) => report.assessment.add(Reason::LosesRecord),
                    Some(Outcome::DependsOn(names)) if report.assessment.reasons.is_empty() => {
                        for name in names {
                            report.assessment.add(Reason::UnknownSetting(name.clone()));
                        }
                    }
                    _ => {}
                }
            }
        }

        ImportResults {
            report,
            stop,
            loss_reports,
        }
    }

    /// The risk assessment for stopping the brokers in `--stop` or, without that option, for any
    /// single failure.
    pub fn assessment(&self) -> &Assessment {
        self.stop
            .as_ref()
            .map_or(&self.report.assessment, |stop| &stop.assessment)
    }

    /// The stopped nodes that vote in the controller quorum, if the voters are known.
    pub fn stopped_voters(&self) -> Option<Vec<u32>> {
        let stop = self.stop.as_ref()?;
        let voters = &self.report.cluster.quorum.voters;
        if voters.is_empty() {
            return None;
        }

        let stopped = voters.iter().filter(|id| stop.brokers.contains(id));
        Some(stopped.copied().collect())
    }

    /// The profile that loses a record most easily: to the mildest failure, and then with the
    /// fewest followers out of the ISR.
    pub fn mildest_loss(&self) -> Option<(&Profile, &LossReport, Failure)> {
        let all = self.report.profiles.iter().zip(&self.loss_reports);
        let losses = all.filter_map(|(profile, loss_report)| {
            let loss_report = loss_report.as_ref()?;
            Some((profile, loss_report, loss_report.first_loss()?))
        });

        losses.min_by_key(|(profile, loss_report, failure)| {
            let out_of_isr = match loss_report.search_report(*failure).condition {
                Some(LossCondition::LeftIsr { count, .. }) => count,
                _ => 0,
            };
            (*failure as usize, out_of_isr, profile.replicas)
        })
    }

    /// Pairs each profile of topic settings with its search results. The milder the failure that
    /// loses a record, the earlier the profile comes, and those without a known loss come last.
    /// Empty with `--no-ladders`.
    pub fn profiles_most_fragile_first(&self) -> Vec<(&Profile, Option<&LossReport>)> {
        let loss_reports = self.loss_reports.iter().map(Option::as_ref);
        let mut all: Vec<_> = self.report.profiles.iter().zip(loss_reports).collect();
        all.sort_by_key(|(_, loss_report)| {
            loss_report
                .and_then(LossReport::first_loss)
                .map_or(usize::MAX, |failure| failure as usize)
        });
        all
    }
}
