//! Properties of the restart guard, on random clusters.

use highwater_import::text::ids;
use highwater_import::{ImportAnswer, assess_shutdown};
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use serde_json::json;

use crate::support::{seeded, try_import};

#[derive(Clone, Debug)]
struct Topic {
    min_isr: usize,
    /// The replicas and the ISR. The first replica leads.
    partitions: Vec<(Vec<u32>, Vec<u32>)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Tool {
    Describe,
    Kcat,
    KcatJson,
}

const TOOLS: &[Tool] = &[Tool::Describe, Tool::Kcat, Tool::KcatJson];
const BROKERS: &[u32] = &[1, 2, 3, 4, 5];

fn topic() -> impl Strategy<Value = Topic> {
    select(&[(1, 1), (2, 1), (3, 1), (3, 2), (3, 2), (3, 3), (4, 2)][..]).prop_flat_map(
        |(factor, min_isr): (usize, usize)| {
            let replicas = subsequence(BROKERS, factor).prop_shuffle();
            let partition =
                (replicas, prop::bool::weighted(0.2)).prop_map(move |(replicas, lags)| {
                    let isr = replicas[..factor - usize::from(lags && factor > 1)].to_vec();
                    (replicas, isr)
                });
            prop::collection::vec(partition, 1..3).prop_map(move |partitions| Topic {
                min_isr,
                partitions,
            })
        },
    )
}

/// A topic that survives the stop of broker 1, and one with a single partition that does not, in
/// either order.
fn risky_cluster() -> impl Strategy<Value = Vec<Topic>> {
    let healthy = (vec![1, 2, 3], vec![1, 2, 3]);
    let partitions = Just(vec![healthy.clone(), (vec![2, 1, 3], vec![2, 1])]).prop_shuffle();
    partitions
        .prop_map(move |partitions| {
            Vec::from([partitions, vec![healthy.clone()]].map(|partitions| Topic {
                min_isr: 2,
                partitions,
            }))
        })
        .prop_shuffle()
}

fn print(tool: Tool, topics: &[Topic]) -> String {
    if tool == Tool::KcatJson {
        return kcat_json(topics);
    }
    let mut text = if tool == Tool::Kcat {
        format!(" {} topics:\n", topics.len())
    } else {
        String::new()
    };
    for (
        name,
        Topic {
            min_isr,
            partitions,
        },
    ) in topics.iter().enumerate()
    {
        let (count, factor) = (partitions.len(), partitions[0].0.len());
        text += &match tool {
            Tool::Kcat => format!("  topic \"t{name}\" with {count} partitions:\n"),
            _ => format!(
                "Topic: t{name}\tPartitionCount: {count}\tReplicationFactor: {factor}\tConfigs: min.insync.replicas={min_isr}\n"
            ),
        };
        for (number, (replicas, isr)) in partitions.iter().enumerate() {
            let (leader, replicas, isr) = (replicas[0], ids(replicas), ids(isr));
            text += &match tool {
                Tool::Kcat => format!(
                    "    partition {number}, leader {leader}, replicas: {replicas}, isrs: {isr}\n"
                ),
                _ => format!(
                    "\tTopic: t{name}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\tElr: \tLastKnownElr: \n"
                ),
            };
        }
    }
    text
}

fn kcat_json(topics: &[Topic]) -> String {
    let brokers = |ids: &[u32]| ids.iter().map(|id| json!({"id": id})).collect::<Vec<_>>();
    let topics = topics.iter().enumerate().map(|(name, topic)| {
        let partitions = topic.partitions.iter().enumerate().map(|(number, (replicas, isr))| {
            json!({"partition": number, "leader": replicas[0], "replicas": brokers(replicas), "isrs": brokers(isr)})
        });
        json!({"topic": format!("t{name}"), "partitions": partitions.collect::<Vec<_>>()})
    });
    format!(
        "{}\n",
        json!({"brokers": brokers(BROKERS), "topics": topics.collect::<Vec<_>>()})
    )
}

/// Whether stopping these brokers is reported as safe. kcat shows no min ISR, so the brokers' value
/// is supplied.
fn passes(output: &str, stop: &[u32]) -> bool {
    try_import(&format!("min.insync.replicas=2\n{output}"), &[]).is_ok_and(|report| {
        assess_shutdown(&report, stop).assessment.answer() == ImportAnswer::Safe
    })
}

proptest! {
    #![proptest_config(seeded(64))]

    #[test]
    fn complete_output_passes_exactly_when_enough_replicas_stay_in_sync(
        topics in prop::collection::vec(topic(), 1..3),
        stop in subsequence(BROKERS, 1..3),
        tool in select(TOOLS),
    ) {
        let by_count = topics.iter().all(|topic| topic.partitions.iter().all(|(replicas, isr)| {
            let min_isr = if tool == Tool::Describe { topic.min_isr } else { replicas.len().min(2) };
            isr.iter().filter(|id| !stop.contains(id)).count() >= min_isr
        }));
        let output = format!("Kafka version: 4.1.0\ncontroller.quorum.voters=7@a:9093,8@b:9093,9@c:9093\n{}", print(tool, &topics));
        prop_assert_eq!(passes(&output, &stop), by_count, "{}", output);
    }

    #[test]
    fn cutting_risky_output_never_makes_it_pass(topics in risky_cluster(), tool in select(TOOLS), cut: Index) {
        let output = print(tool, &topics);
        let (kept, lost) = output.split_at(cut.index(output.len()));
        // `--describe` does not count its topics, and older releases end a line after the ISR.
        let after_topic = lost.trim_start().lines().next().is_some_and(|line| line.contains("PartitionCount") && line.starts_with("Topic"));
        let like_old_release = !kept.contains("\tE") && lost.trim_start().starts_with("Elr");
        prop_assert!(after_topic || like_old_release || !passes(kept, &[1]), "{}", kept);
    }

    #[test]
    fn deleting_lines_of_risky_output_never_makes_it_pass(
        topics in risky_cluster(),
        tool in select(&TOOLS[..2]),
        deleted in subsequence((0..6_usize).collect::<Vec<_>>(), 1..4),
    ) {
        let output = print(tool, &topics);
        let lines = output.split_inclusive('\n').enumerate();
        let kept: String = lines.filter(|(index, _)| !deleted.contains(index)).map(|(_, line)| line).collect();
        let risky = topics.iter().position(|topic| topic.partitions.len() == 2).unwrap_or_default();
        let whole_topic_gone = tool == Tool::Describe && !kept.contains(&format!("t{risky}"));
        prop_assert!(whole_topic_gone || !passes(&kept, &[1]), "{}", kept);
    }
}
