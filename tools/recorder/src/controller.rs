//! The differential test of the KRaft controller: random sequences of operations, run on Kafka's
//! own classes and on the model.

mod generator;

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Stdio};

use anyhow::{Context, Result};
use highwater_evidence::controller::{KAFKA, Operation, Sequence, Setup};

use crate::java::Runtime;

/// The number of differences to shrink and print. The others are only counted.
const MAX_EXAMPLES: usize = 3;

/// Compares `count` sequences, one for each seed from `first_seed`. Returns whether all agree.
/// `out` gets the sequences with Kafka's outcomes.
pub fn compare(first_seed: u64, count: u64, out: Option<&Path>) -> Result<bool> {
    let mut kafka = Kafka::start()?;
    println!("Running {count} sequences on Kafka {KAFKA} and the model, with --seed {first_seed}");

    let mut lines = Vec::new();
    let mut differences = 0;
    for seed in (0..count).map(|index| first_seed.wrapping_add(index)) {
        let (setup, operations) = generator::sequence(seed);
        let sequence = kafka.run(setup, operations)?;
        if out.is_some() {
            lines.push(serde_json::to_string(&sequence)?);
        }
        if sequence.replay().is_err() {
            differences += 1;
            if differences <= MAX_EXAMPLES {
                print_example(seed, &shrink(&mut kafka, sequence)?)?;
            }
        }
    }

    println!("{differences} of {count} sequences differ");
    if let Some(out) = out {
        crate::write_output(out, &format!("[\n{}\n]\n", lines.join(",\n")))?;
    }
    Ok(differences == 0)
}

/// Removes operations from a sequence that differs, until each of the others is needed.
fn shrink(kafka: &mut Kafka, mut sequence: Sequence) -> Result<Sequence> {
    let mut index = sequence.steps.len();
    while index > 0 {
        index -= 1;
        let mut operations: Vec<_> = sequence.steps.iter().map(|(it, _)| it.clone()).collect();
        operations.remove(index);

        let shorter = kafka.run(sequence.setup.clone(), operations)?;
        if shorter.replay().is_err() {
            index = shorter.steps.len();
            sequence = shorter;
        }
    }
    Ok(sequence)
}

fn print_example(seed: u64, sequence: &Sequence) -> Result<()> {
    println!("\nSeed {seed}: {}", serde_json::to_string(&sequence.setup)?);
    for (number, (operation, _)) in (1..).zip(&sequence.steps) {
        println!("{number:3}. {}", serde_json::to_string(operation)?);
    }
    if let Err(difference) = sequence.replay() {
        println!("{difference}\n");
    }
    Ok(())
}

/// A `SequenceRunner` process. It exits when its input closes.
struct Kafka {
    _process: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Kafka {
    fn start() -> Result<Kafka> {
        let mut process = Runtime::install(KAFKA)?
            .sequence_runner()?
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        Ok(Kafka {
            input: process.stdin.take().context("Java has no input")?,
            output: BufReader::new(process.stdout.take().context("Java has no output")?),
            _process: process,
        })
    }

    fn run(&mut self, setup: Setup, operations: Vec<Operation>) -> Result<Sequence> {
        let request = serde_json::json!({ "setup": setup, "operations": operations });
        self.input.write_all(format!("{request}\n").as_bytes())?;

        let mut response = String::new();
        self.output.read_line(&mut response)?;
        let states = serde_json::from_str(&response)
            .with_context(|| format!("Kafka's controller failed on {request}"))?;
        Ok(Sequence::new(setup, operations, states))
    }
}
