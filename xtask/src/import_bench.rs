//! Times `highwater import` on 10,000 partitions with 20 combinations of topic settings.

use std::path::Path;
use std::time::Instant;

use anyhow::Result;
use xshell::{Shell, cmd};

const TOPICS: usize = 500;
const PARTITIONS_PER_TOPIC: usize = 20;
const BROKERS: usize = 50;
/// Replication factors with their min ISR. Each occurs with unclean election off and on.
const SETTINGS: [(usize, usize); 10] = [
    (1, 1),
    (2, 1),
    (2, 2),
    (3, 1),
    (3, 2),
    (3, 3),
    (4, 2),
    (4, 3),
    (5, 2),
    (5, 3),
];

/// Times `highwater import` on generated topics, using the binary at `highwater`. Returns
/// `name: value` lines.
pub fn measure(sh: &Shell, highwater: &Path) -> Result<String> {
    let input: String = (0..TOPICS).map(describe).collect();
    let time = |options: &[&str]| -> Result<u128> {
        let start = Instant::now();
        cmd!(sh, "{highwater} import - --json {options...}")
            .stdin(&input)
            .ignore_stderr()
            .read()?;
        Ok(start.elapsed().as_millis())
    };
    Ok(format!(
        "CLI import, stop answer (ms): {}\nCLI import, full report (ms): {}",
        time(&["--stop", "2", "--no-ladders"])?,
        time(&[])?
    ))
}

/// One topic as `kafka-topics.sh --describe` prints it. One partition in thirteen has a lagging
/// replica.
fn describe(topic: usize) -> String {
    let (factor, min_isr) = SETTINGS[topic % SETTINGS.len()];
    let unclean = topic / SETTINGS.len() % 2 == 1;
    let mut text = format!(
        "Topic: topic-{topic}\tPartitionCount: {PARTITIONS_PER_TOPIC}\tReplicationFactor: {factor}\t\
         Configs: min.insync.replicas={min_isr},unclean.leader.election.enable={unclean}\n"
    );

    for partition in 0..PARTITIONS_PER_TOPIC {
        let index = topic * PARTITIONS_PER_TOPIC + partition;
        let replicas: Vec<_> = (0..factor)
            .map(|step| (1 + (index + step * 7) % BROKERS).to_string())
            .collect();
        let has_lagging_replica = factor > 1 && index.is_multiple_of(13);
        let in_sync = factor - usize::from(has_lagging_replica);
        text += &format!(
            "\tTopic: topic-{topic}\tPartition: {partition}\tLeader: {}\tReplicas: {}\tIsr: {}\tElr: \tLastKnownElr: \n",
            replicas[0],
            replicas.join(","),
            replicas[..in_sync].join(","),
        );
    }
    text
}
