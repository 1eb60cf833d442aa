//! Combines an import's report with the result of `--stop` and with the model checker's searches for lost records.

use highwater_checker::{Failure, LadderReport, LossCondition, Outcome};
use highwater_import::{Assessment, ImportReport, Profile, Reason, ShutdownReport};

use super::ladders;

pub struct ImportResults {
    pub report: ImportReport,
    pub stop: Option<ShutdownReport>,
    /// The results of the searches for lost records, indexed like `report.profiles`. Empty with `--no-ladders`.
    ladders: Vec<Option<LadderReport>>,
}

impl ImportResults {
    pub fn new(
        mut report: ImportReport,
        stop: Option<ShutdownReport>,
        with_ladders: bool,
    ) -> ImportResults {
        let ladders = if with_ladders {
            ladders::run(&report.profiles)
        } else {
            Vec::new()
        };

        // The search tries every order of events, so it can find a loss that the simulated crashes miss.
        for ladder in ladders.iter().flatten() {
            for failure in [Failure::OneCrash, Failure::NetworkPartition] {
                match &ladder.search_report(failure).outcome {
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
            ladders,
        }
    }

    /// The risk assessment for stopping the brokers in `--stop` or, without that option, for any single failure.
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

    /// The profile that loses a record most easily: to the mildest failure, and then with the fewest followers out of the ISR.
    pub fn mildest_loss(&self) -> Option<(&Profile, &LadderReport, Failure)> {
        let all = self.report.profiles.iter().zip(&self.ladders);
        let losses = all.filter_map(|(profile, ladder)| {
            let ladder = ladder.as_ref()?;
            Some((profile, ladder, ladder.first_loss()?))
        });

        losses.min_by_key(|(profile, ladder, failure)| {
            let out_of_isr = match ladder.search_report(*failure).condition {
                Some(LossCondition::LeftIsr { count, .. }) => count,
                _ => 0,
            };
            (*failure as usize, out_of_isr, profile.replicas)
        })
    }

    /// Pairs each profile of topic settings with its search results. The milder the failure that loses a record, the earlier the
    /// profile comes, and those without a known loss come last. Empty with `--no-ladders`.
    pub fn profiles_most_fragile_first(&self) -> Vec<(&Profile, Option<&LadderReport>)> {
        let ladders = self.ladders.iter().map(Option::as_ref);
        let mut all: Vec<_> = self.report.profiles.iter().zip(ladders).collect();
        all.sort_by_key(|(_, ladder)| {
            ladder
                .and_then(LadderReport::first_loss)
                .map_or(usize::MAX, |failure| failure as usize)
        });
        all
    }
}
