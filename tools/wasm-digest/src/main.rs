//! Compares the digests of the wasm build, run under Node, with the native ones.

use std::error::Error;
use std::process::{Command, Stdio};

use wasm_digest::{cases, random};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [module, random_runs, report] = arguments.as_slice() else {
        return Err("usage: compare-digests MODULE RANDOM_RUNS REPORT".into());
    };
    let chunks = random_runs.parse::<u64>()? / random::CHUNK;

    // Start Node first, so that it runs while the native digests are computed.
    let node = Command::new("node")
        .args(["tools/wasm-digest/run.mjs", module, &chunks.to_string()])
        .stdout(Stdio::piped())
        .spawn()?;

    // Each name is paired with the line that `run.mjs` should print for it.
    let fixed = cases()
        .enumerate()
        .map(|(index, case)| (case.name, format!("{index} {:016x}", case.digest())));
    let random = (0..chunks).map(|chunk| {
        (
            "random runs",
            format!("random {chunk} {:016x}", random::digest_of_chunk(chunk)),
        )
    });
    let expected: Vec<_> = fixed.chain(random).collect();

    let output = String::from_utf8(node.wait_with_output()?.stdout)?;
    let mut lines = output.lines();
    let mut failed = 0;
    for (name, native) in &expected {
        let wasm = lines.next().unwrap_or("nothing");
        if wasm != native {
            println!("{name}: native `{native}`, wasm `{wasm}`");
            failed += 1;
        }
    }
    println!(
        "digests: {} passed, {failed} failed",
        expected.len() - failed
    );
    if failed > 0 {
        return Err("the wasm build differs from the native one".into());
    }

    let runs = cases().count() as u64 + chunks * random::CHUNK;
    let results = serde_json::json!({
        "checked": [{ "source": "wasm and native", "count": runs, "passed": runs, "failed": failed, "skipped": 0 }]
    });
    Ok(std::fs::write(report, results.to_string())?)
}
