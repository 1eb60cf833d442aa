//! One round of the native benchmarks. `cargo xtask bench` also compiles this file against the
//! baseline release.

use std::hint::black_box;
use std::time::Instant;

use highwater_core::check::{Bounds, Budget, Checker, Fault, Question};
use highwater_core::kafka::settings::Settings;
use highwater_core::{scenario, sim};

const RUNS: u32 = 200;

fn main() {
    let script = scenario::parse(include_str!("long-run.hw")).expect("the script is valid");
    for _ in 0..RUNS {
        let start = Instant::now();
        assert!(sim::run(black_box(&script)).events.len() >= 10_000);
        println!(
            "engine, long run (ms): {}",
            start.elapsed().as_secs_f64() * 1e3
        );
    }

    let question = Question {
        faults: Budget::NONE.with(Fault::PowerLoss, 1).with(Fault::Fence, 1),
        bounds: Bounds {
            records: 2,
            epochs: 3,
        },
        ..Question::of(Settings::default())
    };
    let mut checker = Checker::new(question).expect("the question is valid");
    let start = Instant::now();
    while !checker.advance(20_000).done {}
    println!(
        "checker (µs per state): {}",
        start.elapsed().as_secs_f64() * 1e6 / checker.progress().states as f64
    );
}
