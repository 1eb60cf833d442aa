//! Completes an import with `--stop` and the failure ladders.

use highwater_checker::{Failure, LadderReport, Outcome};
use highwater_import::{Assessment, Profile, Reason, Report, Stop};

use super::ladders;

pub struct Results {
    pub report: Report,
    pub stop: Option<Stop>,
    /// One per profile, or none with `--no-ladders`.
    ladders: Vec<Option<LadderReport>>,
}

impl Results {
    pub fn new(mut report: Report, stop: Option<Stop>, with_ladders: bool) -> Results {
        let ladders = if with_ladders {
            ladders::run(&report.profiles)
        } else {
            Vec::new()
        };
        // The search tries every order of events, so it can find a loss that the simulated crashes miss.
        for ladder in ladders.iter().flatten() {
            for failure in [Failure::OneCrash, Failure::NetworkPartition] {
                match &ladder.rung(failure).outcome {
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
        Results {
            report,
            stop,
            ladders,
        }
    }

    /// The answer about the stop, or else about any one failure.
    pub fn assessment(&self) -> &Assessment {
        self.stop
            .as_ref()
            .map_or(&self.report.assessment, |stop| &stop.assessment)
    }

    /// The stopped nodes that vote in the controller quorum, if the voters are known.
    pub fn stopped_voters(&self) -> Option<Vec<u32>> {
        let (stop, voters) = (self.stop.as_ref()?, &self.report.cluster.quorum.voters);
        (!voters.is_empty()).then(|| {
            voters
                .iter()
                .copied()
                .filter(|id| stop.brokers.contains(id))
                .collect()
        })
    }

    /// Each profile with its ladder, worst first.
    pub fn durability(&self) -> Vec<(&Profile, Option<&LadderReport>)> {
        let ladders = self.ladders.iter().map(Option::as_ref);
        let mut all = Vec::from_iter(self.report.profiles.iter().zip(ladders));
        all.sort_by_key(|(_, ladder)| {
            ladder
                .and_then(LadderReport::first_loss)
                .map_or(usize::MAX, |failure| failure as usize)
        });
        all
    }
}
