//! Decides between safe, at risk and unknown.
//!
//! Each check adds its reasons to an [`Assessment`], and no reason means "safe". Risks are listed
//! before doubts, and storage last. Otherwise the user reads them in the order of the checks.

use std::collections::BTreeSet;

use crate::answer::{Assessment, ImportAnswer, QuorumTrigger, Reason};
use crate::finding::{OutageEffect, OutageImpact, PartitionHealth, Status, described_partitions};
use crate::impacts::impacts;
use crate::keys::{self, ACKS, CONTROLLED_SHUTDOWN, CONTROLLER, MIN_ISR, RACK, VOTERS};
use crate::location::Location;
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::Majority;
use crate::report::ImportReport;
use crate::scenario::Outage;
use crate::simulator::Simulator;

impl Assessment {
    fn add_count(&mut self, count: usize, reason: impl Fn(usize) -> Reason) {
        if count > 0 {
            self.add(reason(count));
        }
    }

    /// Reports the quorum and partitions that are or may be down already. Call this first, so that
    /// they are listed first.
    fn add_current_outage_reasons(&mut self, report: &ImportReport) {
        if problems(report).any(|problem| *problem == Problem::NoQuorumLeader) {
            self.add(Reason::Hazard(Problem::NoQuorumLeader));
        }
        self.add_quorum_reason(
            QuorumTrigger::Now,
            report.cluster.quorum.majority_without(&[]),
        );
        for status in [Status::Offline, Status::BelowMinIsr] {
            self.add_partition_status_reason(report, status);
        }
    }

    fn add_partition_status_reason(&mut self, report: &ImportReport, status: Status) {
        let count = report.described_partitions_with_status(status).count();
        self.add_count(count, |n| Reason::Partitions(status, n));
    }

    fn add_incomplete_input_reasons(&mut self, report: &ImportReport) {
        if problems(report).any(Problem::is_incomplete_input) {
            self.add(Reason::Damaged);
        }
        for doubt in &report.cluster.doubts {
            self.add(doubt.clone());
        }
        if report.findings.iter().any(|it| it.partition.from_log) {
            self.add(Reason::OnlyLogs);
        }
        if report.findings.is_empty() {
            self.add(no_partitions_reason(report));
        }
        if let Some(at) = missing_hosts(report) {
            self.add(Reason::UncertainConfig(at, UncertainConfig::MissingHosts));
        }
    }

    fn add_doubts_about_stop(&mut self, report: &ImportReport) {
        self.add_incomplete_input_reasons(report);
        for doubt in &report.cluster.doubts_about_stop {
            self.add(doubt.clone());
        }
    }

    fn add_unknown_settings<'a>(&mut self, names: impl IntoIterator<Item = &'a str>) {
        for name in names {
            self.add(Reason::UnknownSetting(name.to_owned()));
        }
    }

    fn add_not_simulated_reason(&mut self, finding: &PartitionHealth, stopped: &[u32]) {
        let partition = &finding.partition;
        let in_sync = partition.isr.iter().filter(|id| !stopped.contains(id));
        self.add(Reason::NotSimulated(partition.name(), in_sync.count()));
    }

    fn add_quorum_reason(&mut self, trigger: QuorumTrigger, majority: Majority) {
        match majority {
            Majority::Lost | Majority::InDoubt => self.add(Reason::Quorum(trigger, majority)),
            Majority::Uncounted => self.add_unknown_settings([VOTERS]),
            Majority::Kept => {}
        }
    }

    /// `majority` is the state after `trigger`. A majority that is lost already is not blamed on
    /// the trigger.
    fn add_quorum_reason_if_worse(
        &mut self,
        report: &ImportReport,
        trigger: QuorumTrigger,
        majority: Majority,
    ) {
        // `Majority` is ordered worst first.
        if majority < report.cluster.quorum.majority_without(&[]) {
            self.add_quorum_reason(trigger, majority);
        }
    }

    /// Asks for the voters if the answer needs them. Call this after the risks were added: the
    /// voters cannot change that answer.
    fn add_unknown_voters_reason(&mut self, report: &ImportReport, stopped: &[u32]) {
        if report.cluster.needs_voters(stopped) && self.answer() != ImportAnswer::Risk {
            self.add_unknown_settings([VOTERS]);
            if report.profiles.iter().any(|it| it.is_unknown(CONTROLLER)) {
                self.add_unknown_settings([CONTROLLER]);
            }
        }
    }

    /// Reports the settings that matter for a stop, but are unreadable or may not reach Kafka.
    fn add_doubtful_stop_settings(&mut self, report: &ImportReport) {
        // After a controlled shutdown, the producer's acks only decide a note about records in
        // flight.
        let matters = |name: &&str| {
            [MIN_ISR, CONTROLLED_SHUTDOWN, VOTERS].contains(name)
                || (*name == ACKS && report.cluster.stops_abruptly)
        };

        let unread = report.unread_settings.iter().map(String::as_str);
        self.add_unknown_settings(unread.filter(matters));

        let mut unverified = report.unverified_settings.iter().map(String::as_str);
        if let Some(at) = report.unknown_software
            && unverified.any(|name| matters(&name))
        {
            self.add_unverified_config_reason(report, at);
        }
    }

    /// Reports that settings may have no effect. Prefers a specific [`Problem::UncertainConfig`] to
    /// "unknown software at `at`".
    fn add_unverified_config_reason(&mut self, report: &ImportReport, at: Location) {
        let uncertain = report
            .problems
            .iter()
            .find_map(|(at, problem)| match problem {
                Problem::UncertainConfig(kind) => Some(Reason::UncertainConfig(*at, *kind)),
                _ => None,
            });
        self.add(uncertain.unwrap_or(Reason::UnknownSoftware(at)));
    }
}

fn problems(report: &ImportReport) -> impl Iterator<Item = &Problem> {
    report.problems.iter().map(|(_, problem)| problem)
}

/// The first Compose file with one broker, unless other such files or described partitions show the
/// rest of the cluster.
fn missing_hosts(report: &ImportReport) -> Option<Location> {
    let mut hosts = report
        .problems
        .iter()
        .filter_map(|(at, problem)| match problem {
            Problem::OtherBrokersAssumed(factor) => Some((*at, *factor)),
            _ => None,
        });
    let (at, factor) = hosts.next()?;
    (1 + hosts.count() < factor && !report.has_partitions()).then_some(at)
}

fn no_partitions_reason(report: &ImportReport) -> Reason {
    if report.ignored.is_empty() {
        Reason::NoPartitions
    } else {
        Reason::AllIgnored
    }
}

impl ImportReport {
    /// Why a broker's outage may harm more than [`ImportReport::brokers`] shows: the output is
    /// filtered, incomplete or out of date. The same reason rules out a safe stop.
    pub fn doubt_about_outages(&self) -> Option<Reason> {
        let mut assessment = Assessment::default();
        assessment.add_doubts_about_stop(self);
        assessment.reasons.into_iter().next()
    }
}

/// The simulated result of shutting down some brokers or zones together.
pub struct ShutdownReport {
    /// The zones that the user asked to stop.
    pub zones: Vec<String>,
    /// The brokers to stop, including every node of `zones`.
    pub brokers: Vec<u32>,
    /// The effects on their partitions, worst first.
    pub impacts: Vec<OutageImpact>,
    /// Whether the shutdown is safe, and the reasons if it is not.
    pub assessment: Assessment,
}

/// Answers "can these zones and brokers be stopped now?". A zone is the set of nodes with that
/// `broker.rack`.
pub fn assess_zone_shutdown(
    report: &ImportReport,
    zones: &[String],
    brokers: &[u32],
) -> ShutdownReport {
    let others = report
        .cluster
        .racks
        .iter()
        .filter(|(_, rack)| zones.contains(rack))
        .map(|(id, _)| id)
        .filter(|id| !brokers.contains(id));
    let nodes: Vec<_> = brokers.iter().chain(others).copied().collect();
    let mut stop = assess_shutdown(report, &nodes);
    stop.zones = zones.to_vec();
    if zones.is_empty() || stop.assessment.answer() != ImportAnswer::Safe {
        return stop;
    }

    // A node without a known rack may be in one of the zones.
    let without_rack = &report.cluster.without_rack;
    let worst = || assess_shutdown(report, &[&nodes[..], without_rack].concat());
    if !without_rack.is_empty() && worst().assessment.answer() != ImportAnswer::Safe {
        stop.assessment
            .add(Reason::UnknownRacks(without_rack.clone()));
    }
    if let Some(at) = report.cluster.unverified_rack {
        stop.assessment.add(Reason::UnknownSoftware(at));
    }
    stop
}

/// Answers "can these brokers be stopped now?".
pub fn assess_shutdown(report: &ImportReport, brokers: &[u32]) -> ShutdownReport {
    let mut simulator = Simulator::new(&report.profiles);

    let mut sorted = brokers.to_vec();
    sorted.sort_unstable();
    let hosted = described_partitions(&report.findings).filter(|(_, finding)| {
        let mut replicas = finding.states().flat_map(|state| &state.partition.replicas);
        replicas.any(|id| sorted.binary_search(id).is_ok())
    });
    let outage = report.cluster.effective_outage(Outage::Stop);
    let impacts = impacts(hosted, &mut simulator, outage, &sorted);

    let mut assessment = Assessment::default();
    assessment.add_current_outage_reasons(report);
    let harmful = impacts
        .iter()
        .filter(|impact| impact.effect.is_outage_or_loss());
    assessment.add_count(
        harmful.map(|impact| impact.partitions.len()).sum(),
        Reason::StopHarms,
    );
    let majority = report.cluster.quorum.majority_without(brokers);
    assessment.add_quorum_reason_if_worse(report, QuorumTrigger::Stop, majority);

    // Simulate each partition with no broker stopped, so that `deciding_settings` below also names
    // the unknown settings that could make it unavailable already.
    for finding in described_partitions(&report.findings).flat_map(|(_, it)| it.states()) {
        let now = simulator.run(finding.profile, &finding.partition, Outage::Crash, &[]);
        simulator.record_and_merge_results(
            finding.profile,
            now.iter().map(|effect| effect.is_outage_or_loss()),
        );
    }

    assessment.add_doubts_about_stop(report);
    if report.cluster.has_suspect_host && majority == Majority::Kept {
        assessment.add(Reason::UnnamedLag);
    }
    if !report.has_partitions() {
        assessment.add(no_partitions_reason(report));
    }

    assessment.add_unknown_settings(simulator.deciding_settings());
    assessment.add_doubtful_stop_settings(report);

    if let Some(impact) = impacts
        .iter()
        .find(|impact| impact.effect == OutageEffect::NotSimulated)
    {
        assessment.add_not_simulated_reason(&report.findings[impact.partitions[0]], brokers);
    }
    assessment.add_unknown_voters_reason(report, brokers);

    ShutdownReport {
        zones: Vec::new(),
        brokers: brokers.to_vec(),
        impacts,
        assessment,
    }
}

/// Answers "does the cluster withstand the crash of any one node?". `loses_record` is whether a
/// leader's crash can lose a record of any topic, and `deciding_settings` names the unknown
/// settings that changed a simulation's result.
pub(crate) fn assess_one_failure(
    report: &ImportReport,
    loses_record: bool,
    deciding_settings: BTreeSet<&str>,
) -> Assessment {
    let mut assessment = Assessment::default();
    let findings = || report.findings.iter();
    assessment.add_current_outage_reasons(report);
    assessment.add_partition_status_reason(report, Status::OneFailureAway);

    let quorum = &report.cluster.quorum;
    match quorum.voter_count_if_too_few() {
        Some(count) => assessment.add(Reason::Hazard(Problem::FragileQuorum(count))),
        // The loop over the hazards below reports this problem.
        None if problems(report).any(|problem| matches!(problem, Problem::FragileQuorum(_))) => {}
        None => assessment.add_quorum_reason_if_worse(
            report,
            QuorumTrigger::Failure,
            quorum.majority_after_one_failure(),
        ),
    }

    if loses_record {
        assessment.add(Reason::LosesRecord);
    }
    let weak = findings()
        .filter(|finding| finding.is_example() && finding.status <= Status::OneFailureAway);
    assessment.add_count(weak.count(), Reason::WeakTopics);
    for problem in problems(report).filter(|problem| problem.is_hazard()) {
        assessment.add(Reason::Hazard(problem.clone()));
    }

    // Unrecognized software may ignore its config files, so report it if the result relies on
    // values from config files.
    let depends_on_files =
        findings().any(PartitionHealth::is_example) || !report.unverified_settings.is_empty();
    if depends_on_files && let Some(at) = report.unknown_software {
        assessment.add_unverified_config_reason(report, at);
    }

    assessment.add_incomplete_input_reasons(report);
    assessment.add_unknown_settings(deciding_settings);
    let unread = report.unread_settings.iter().map(String::as_str);
    let matters = |name: &str| report.has_partitions() || name != CONTROLLED_SHUTDOWN;
    assessment.add_unknown_settings(unread.filter(|name| matters(name)));

    let is_unchecked = |problem: &&Problem| match problem {
        // Racks change only the answer for a zone.
        Problem::IgnoredKey(name) => keys::affects_answer(name) && name != RACK && matters(name),
        Problem::IgnoredConfig { is_in_input } => !is_in_input,
        _ => problem.is_storage_doubt(),
    };
    for problem in problems(report).filter(is_unchecked) {
        assessment.add(Reason::Unchecked(problem.clone()));
    }

    if let Some(finding) = findings().find(|finding| finding.status == Status::NotSimulated) {
        assessment.add_not_simulated_reason(finding, &[]);
    }
    assessment.add_unknown_voters_reason(report, &[]);
    assessment
}
