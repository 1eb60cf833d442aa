//! Builds the report: groups partitions by their settings and asks the simulator about each.

use std::collections::{BTreeMap, BTreeSet};

use highwater_checker::Query;

use crate::config::{Config, Edit};
use crate::keys::{MIN_ISR, UNCLEAN};
use crate::partition::{Partition, Role};
use crate::reading::{Location, Problem, Reading};
use crate::report::{BrokerReport, Effect, Finding, Impact, Profile, Report, Status};
use crate::scenario::Outage;
use crate::simulator::Simulator;

pub fn analyze(mut reading: Reading, sources: Vec<String>, edits: &[Edit]) -> Report {
    let mut config = Config::resolve(&reading.entries, edits, &mut reading.problems);
    let examples = examples(&reading, &mut config)
        .into_iter()
        .map(|partition| (None, partition));
    let partitions = reading
        .partitions
        .into_iter()
        .map(|(at, partition)| (Some(at), partition));
    let (mut findings, profiles) = group(partitions.chain(examples), &config);

    let mut simulator = Simulator::new(&profiles);
    for finding in &mut findings {
        assess(finding, &mut simulator);
    }
    let topics: BTreeSet<&String> = findings
        .iter()
        .map(|finding| &finding.partition.topic)
        .collect();
    let unused = reading
        .checkpoints
        .iter()
        .skip(usize::from(findings.len() == 1));
    reading
        .problems
        .extend(unused.map(|(at, _)| (*at, Problem::UnusedCheckpoint)));
    reading.problems.sort_by_key(|(at, _)| *at);
    Report {
        sources,
        formats: reading.formats.into_iter().collect(),
        problems: reading.problems,
        settings: config.into_rows(topics.len()),
        epochs: reading.checkpoints.into_iter().next(),
        brokers: brokers(&findings, &mut simulator),
        simulations: simulator.runs(),
        findings,
        profiles,
    }
}

/// What happens if all of `brokers` are stopped, worst first.
pub fn stop_together(report: &Report, brokers: &[u32]) -> Vec<Impact> {
    let hosted = report.findings.iter().enumerate().filter(|(_, finding)| {
        finding.at.is_some()
            && brokers
                .iter()
                .any(|broker| finding.partition.replicas.contains(broker))
    });
    impacts(
        hosted,
        &mut Simulator::new(&report.profiles),
        Outage::Stop,
        brokers,
    )
}

/// A healthy partition for each topic that has settings but no partitions, or one if there is no topic at all.
fn examples(reading: &Reading, config: &mut Config) -> Vec<Partition> {
    let described: BTreeSet<&String> = reading
        .partitions
        .iter()
        .map(|(_, partition)| &partition.topic)
        .collect();
    let mut topics: Vec<String> = config
        .topics
        .keys()
        .filter(|topic| !described.contains(topic))
        .cloned()
        .collect();
    if topics.is_empty() && described.is_empty() {
        topics.push(String::new());
    }
    let example = |topic: String| {
        let replicas: Vec<u32> = (1..=config.replication_factor(&topic)).collect();
        Partition {
            topic,
            leader: Some(1),
            isr: replicas.clone(),
            replicas,
            ..Partition::default()
        }
    };
    topics.into_iter().map(example).collect()
}

fn group(
    partitions: impl Iterator<Item = (Option<Location>, Partition)>,
    config: &Config,
) -> (Vec<Finding>, Vec<Profile>) {
    let mut profiles: Vec<Profile> = Vec::new();
    let mut findings = Vec::new();
    // Resolving settings is slow, so it happens once per set of overrides. Different sets can mean the same.
    let (mut by_overrides, mut by_meaning) = (BTreeMap::new(), BTreeMap::new());
    for (at, partition) in partitions {
        let (overrides, replicas) = (config.overrides(&partition.topic), partition.replicas.len());
        let index = *by_overrides
            .entry((overrides, replicas))
            .or_insert_with(|| {
                let query = config.query(overrides);
                *by_meaning
                    .entry((query.value(MIN_ISR), query.value(UNCLEAN), replicas))
                    .or_insert_with(|| {
                        profiles.push(profile(query, &partition));
                        profiles.len() - 1
                    })
            });
        let topics = &mut profiles[index].topics;
        if !partition.topic.is_empty() && topics.last() != Some(&partition.topic) {
            topics.push(partition.topic.clone());
        }
        findings.push(Finding {
            partition,
            at,
            profile: index,
            status: Status::NotSimulated,
            weakest: None,
        });
    }
    for profile in &mut profiles {
        profile.topics.sort_unstable();
        profile.topics.dedup();
    }
    (findings, profiles)
}

fn profile(mut query: Query, partition: &Partition) -> Profile {
    let replicas = partition.replicas.len();
    if partition.is_consistent() {
        query.set(
            "replicas",
            &Vec::from_iter(partition.replicas.iter().map(u32::to_string)).join(","),
        );
    } else {
        query.set("replication.factor", &replicas.to_string());
    }
    Profile {
        min_isr: query.value(MIN_ISR).parse().unwrap_or(1),
        query,
        replicas,
        topics: Vec::new(),
    }
}

fn assess(finding: &mut Finding, simulator: &mut Simulator) {
    let partition = &finding.partition;
    finding.status = match simulator.run(finding, Outage::Crash, &[]) {
        _ if partition.leader.is_none() => Status::Offline,
        Effect::Offline | Effect::LosesCommitted => Status::Offline,
        Effect::BelowMinIsr => Status::BelowMinIsr,
        Effect::NotSimulated => Status::NotSimulated,
        _ => {
            let crashes = partition
                .isr
                .iter()
                .map(|&broker| (broker, simulator.run(finding, Outage::Crash, &[broker])));
            let harmful =
                crashes.filter(|(_, effect)| effect.is_risk() && *effect != Effect::LosesLatest);
            match harmful.min_by_key(|(_, effect)| *effect) {
                Some((_, Effect::NotSimulated)) => Status::NotSimulated,
                Some(weakest) => {
                    finding.weakest = Some(weakest);
                    Status::OneFailureAway
                }
                None if partition.isr.len() < partition.replicas.len() => Status::UnderReplicated,
                None => Status::Healthy,
            }
        }
    };
}

fn brokers(findings: &[Finding], simulator: &mut Simulator) -> Vec<BrokerReport> {
    let mut hosted: BTreeMap<u32, Vec<(usize, &Finding)>> = BTreeMap::new();
    for (index, finding) in findings
        .iter()
        .enumerate()
        .filter(|(_, finding)| finding.at.is_some())
    {
        for broker in &finding.partition.replicas {
            hosted.entry(*broker).or_default().push((index, finding));
        }
    }
    let mut brokers: Vec<BrokerReport> = hosted
        .into_iter()
        .map(|(id, hosted)| BrokerReport {
            id,
            stop: impacts(hosted.iter().copied(), simulator, Outage::Stop, &[id]),
            crash: impacts(hosted.into_iter(), simulator, Outage::Crash, &[id]),
        })
        .collect();
    // Brokers that can safely go down stay in the order of their ids.
    brokers.sort_by_key(|broker| {
        broker
            .crash
            .first()
            .map(|impact| impact.effect.min(Effect::LeaderMoves))
    });
    brokers
}

fn impacts<'a>(
    findings: impl Iterator<Item = (usize, &'a Finding)>,
    simulator: &mut Simulator,
    outage: Outage,
    brokers: &[u32],
) -> Vec<Impact> {
    let mut groups: BTreeMap<Effect, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings {
        let shrinks_isr = brokers
            .iter()
            .any(|broker| finding.partition.role(*broker) <= Role::InSync);
        // Trouble that the partition already has is not the outage's doing.
        let effect = match finding.status {
            Status::Offline => Effect::Unchanged,
            Status::BelowMinIsr if !shrinks_isr => Effect::Unchanged,
            _ => simulator.run(finding, outage, brokers),
        };
        groups.entry(effect).or_default().push(index);
    }
    groups
        .into_iter()
        .map(|(effect, partitions)| Impact { effect, partitions })
        .collect()
}
