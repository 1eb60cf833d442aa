//! Decides between safe, at risk and unknown.

use std::collections::BTreeSet;

use crate::answer::{Answer, Assessment, Reason};
use crate::cluster::Cluster;
use crate::finding::{Effect, Impact, PartitionHealth, Status};
use crate::impacts::impacts;
use crate::keys::{ACKS, CONTROLLED_SHUTDOWN, MIN_ISR, VOTERS};
use crate::problem::Problem;
use crate::report::Report;
use crate::scenario::Outage;
use crate::simulator::Simulator;

impl Assessment {
    fn add_count(&mut self, count: usize, reason: impl Fn(usize) -> Reason) {
        if count > 0 {
            self.add(reason(count));
        }
    }

    fn add_input(&mut self, report: &Report) {
        if has_problem(report, |problem| *problem == Problem::NoQuorumLeader) {
            self.add(Reason::Hazard(Problem::NoQuorumLeader));
        }
        if has_problem(report, Problem::is_damage) {
            self.add(Reason::Damaged);
        }
        if report
            .findings
            .iter()
            .any(|finding| finding.partition.from_log)
        {
            self.add(Reason::OnlyLogs);
        }
        if report.findings.is_empty() {
            self.add(Reason::AllIgnored);
        }
    }

    fn add_unknown<'a>(&mut self, names: impl IntoIterator<Item = &'a str>) {
        for name in names {
            self.add(Reason::UnknownSetting(name.to_owned()));
        }
    }

    fn add_not_simulated(&mut self, finding: &PartitionHealth, stopped: &[u32]) {
        let in_sync = finding
            .partition
            .isr
            .iter()
            .filter(|id| !stopped.contains(id));
        self.add(Reason::NotSimulated(
            finding.partition.name(),
            in_sync.count(),
        ));
    }

    fn add_quorum(&mut self, report: &Report, stopped: &[u32]) {
        let voters = &report.cluster.voters;
        let is_fragile = has_problem(report, |problem| {
            matches!(problem, Problem::FragileQuorum(_))
        });
        if voters.is_empty() && report.cluster.combined_nodes && (stopped.len() > 1 || is_fragile) {
            self.add_unknown([VOTERS]);
        }
        if !voters.iter().any(|id| stopped.contains(id)) {
            return;
        }
        let partitions = || {
            report
                .findings
                .iter()
                .filter(|finding| finding.at.is_some())
                .map(|finding| &finding.partition)
        };
        let is_down = |id: &u32| {
            stopped.contains(id) || partitions().any(|partition| partition.offline.contains(id))
        };
        // With several states of a partition, one ISR that has the voter may be out of date.
        let is_repeated = has_problem(report, |problem| {
            matches!(problem, Problem::RepeatedPartition(_))
        });
        let is_in_doubt = |id: &u32| {
            let hosted = || partitions().filter(|partition| partition.replicas.contains(id));
            let in_sync = hosted()
                .filter(|partition| partition.isr.contains(id))
                .count();
            report.cluster.lagging_voters.contains(id)
                || (in_sync < hosted().count() && (in_sync == 0 || is_repeated))
        };
        let (in_doubt, running): (Vec<u32>, Vec<u32>) = voters
            .iter()
            .copied()
            .filter(|id| !is_down(id))
            .partition(is_in_doubt);
        let majority = voters.len() / 2 + 1;
        if running.len() + in_doubt.len() < majority {
            self.add(Reason::QuorumLost);
        } else if running.len() < majority {
            self.add(Reason::VoterInDoubt(in_doubt[0]));
        }
    }
}

fn has_problem(report: &Report, is_wanted: impl Fn(&Problem) -> bool) -> bool {
    report
        .problems
        .iter()
        .any(|(_, problem)| is_wanted(problem))
}

/// What happens if some brokers are stopped together.
pub struct Stop {
    /// The zones that were named.
    pub zones: Vec<String>,
    /// The brokers, with those of the zones.
    pub brokers: Vec<u32>,
    /// The effects on their partitions, worst first.
    pub impacts: Vec<Impact>,
    /// Whether the stop is safe.
    pub assessment: Assessment,
}

/// Answers "can these zones and brokers be stopped now?".
pub fn stop_zones(report: &Report, zones: &[String], brokers: &[u32]) -> Stop {
    let Cluster {
        racks,
        without_rack,
        ..
    } = &report.cluster;
    let in_zones = racks.iter().filter(|(_, rack)| zones.contains(rack));
    let others = in_zones
        .map(|(id, _)| id)
        .filter(|id| !brokers.contains(id));
    let nodes = Vec::from_iter(brokers.iter().chain(others).copied());
    let mut stop = stop_together(report, &nodes);
    stop.zones = zones.to_vec();
    if zones.is_empty() || stop.assessment.answer() != Answer::Safe {
        return stop;
    }
    let worst = || stop_together(report, &[&nodes[..], without_rack].concat());
    if !without_rack.is_empty() && worst().assessment.answer() != Answer::Safe {
        stop.assessment
            .add(Reason::UnknownRacks(without_rack.clone()));
    }
    if let Some(at) = report.cluster.unverified_rack {
        stop.assessment.add(Reason::UnknownSoftware(at));
    }
    stop
}

/// Answers "can these brokers be stopped now?".
pub fn stop_together(report: &Report, brokers: &[u32]) -> Stop {
    let mut simulator = Simulator::new(&report.profiles);
    let read = || {
        report
            .findings
            .iter()
            .enumerate()
            .filter(|(_, finding)| finding.at.is_some())
    };
    let mut sorted = brokers.to_vec();
    sorted.sort_unstable();
    let hosted = read().filter(|(_, finding)| {
        let mut replicas = finding.partition.replicas.iter();
        replicas.any(|id| sorted.binary_search(id).is_ok())
    });
    let impacts = impacts(
        hosted,
        &mut simulator,
        report.cluster.actual(Outage::Stop),
        &sorted,
    );

    let mut assessment = Assessment::default();
    let harmful = impacts.iter().filter(|impact| impact.effect.is_harm());
    assessment.add_count(
        harmful.map(|impact| impact.partitions.len()).sum(),
        Reason::StopHarms,
    );
    assessment.add_quorum(report, brokers);
    let mut unavailable = Vec::new();
    for (_, finding) in read() {
        let now = simulator.run(finding.profile, &finding.partition, Outage::Crash, &[]);
        let is_harmed = simulator.agree(finding.profile, now.iter().map(|effect| effect.is_harm()));
        if finding.status == Status::Offline || is_harmed == Some(true) {
            unavailable.push(finding.status);
        }
    }
    for status in [Status::Offline, Status::BelowMinIsr] {
        let count = unavailable.iter().filter(|other| **other == status).count();
        assessment.add_count(count, |n| Reason::Partitions(status, n));
    }

    assessment.add_input(report);
    if let Some(at) = report.cluster.filtered {
        assessment.add(Reason::Filtered(at));
    }
    if !report.has_partitions() {
        assessment.add(if report.ignored.is_empty() {
            Reason::Damaged
        } else {
            Reason::AllIgnored
        });
    }
    assessment.add_unknown(simulator.deciding_settings());
    // A controlled shutdown loses no write, whatever the producer's acks.
    let matters = |name: &&str| {
        [MIN_ISR, CONTROLLED_SHUTDOWN, VOTERS].contains(name)
            || (*name == ACKS && report.cluster.stops_abruptly)
    };
    assessment.add_unknown(
        report
            .unread_settings
            .iter()
            .map(String::as_str)
            .filter(matters),
    );
    let mut unverified = report.unverified_settings.iter().map(String::as_str);
    if let Some(at) = report
        .unknown_software
        .filter(|_| unverified.any(|name| matters(&name)))
    {
        assessment.add(Reason::UnknownSoftware(at));
    }
    if let Some(impact) = impacts
        .iter()
        .find(|impact| impact.effect == Effect::NotSimulated)
    {
        assessment.add_not_simulated(&report.findings[impact.partitions[0]], brokers);
    }
    Stop {
        zones: Vec::new(),
        brokers: brokers.to_vec(),
        impacts,
        assessment,
    }
}

/// Answers "does the cluster withstand the crash of any one broker?".
pub(crate) fn one_failure(
    report: &Report,
    loses_record: bool,
    deciding: BTreeSet<&str>,
) -> Assessment {
    let mut assessment = Assessment::default();
    let findings = || report.findings.iter();
    for status in [Status::Offline, Status::BelowMinIsr, Status::OneFailureAway] {
        let read = findings().filter(|finding| finding.at.is_some() && finding.status == status);
        assessment.add_count(read.count(), |n| Reason::Partitions(status, n));
    }
    if loses_record {
        assessment.add(Reason::LosesRecord);
    }
    let weak = findings()
        .filter(|finding| finding.at.is_none() && finding.status <= Status::OneFailureAway);
    assessment.add_count(weak.count(), Reason::WeakTopics);
    for (_, problem) in report
        .problems
        .iter()
        .filter(|(_, problem)| problem.is_hazard())
    {
        assessment.add(Reason::Hazard(problem.clone()));
    }
    // A running cluster shows its own state, so an unknown file matters only for the settings that it supplies.
    let rests_on_files =
        findings().any(|finding| finding.at.is_none()) || !report.unverified_settings.is_empty();
    if let Some(at) = report.unknown_software.filter(|_| rests_on_files) {
        assessment.add(Reason::UnknownSoftware(at));
    }
    assessment.add_input(report);
    assessment.add_unknown(deciding);
    let unread = report.unread_settings.iter().map(String::as_str);
    assessment.add_unknown(unread.filter(|name| ![CONTROLLED_SHUTDOWN, VOTERS].contains(name)));
    if let Some(finding) = findings().find(|finding| finding.status == Status::NotSimulated) {
        assessment.add_not_simulated(finding, &[]);
    }
    assessment
}
