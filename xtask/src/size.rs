//! `cargo xtask size`: the brotli bytes that a lab link needs before it is interactive.

use anyhow::{Result, ensure};
use xshell::Shell;

use crate::figures::{self, Budget, Samples};
use crate::{build, paths};

const FIGURE: &str = "download with wasm (KB)";

pub fn run(sh: &Shell) -> Result<()> {
    build::compressed(sh)?;
    let dist = paths::dist();
    let html = sh.read_file(dist.join("index.html"))?;
    let mut names: Vec<_> = html
        .split('"')
        .map(|value| value.trim_start_matches("./"))
        .chain(["index.html"])
        .collect();
    names.retain(|name| dist.join(name).is_file());
    names.sort_unstable();
    names.dedup();
    ensure!(
        names.iter().any(|name| name.ends_with(".wasm")),
        "index.html names no wasm module"
    );

    let mut total = 0;
    for name in names {
        let bytes = dist.join(format!("{name}.br")).metadata()?.len();
        println!("{name:<40}{bytes:>10}");
        total += bytes;
    }
    let mut samples = Samples::default();
    samples.add(&format!("{FIGURE}: {}", total as f64 / 1000.0))?;
    figures::judge(
        &[(FIGURE, Budget::AtMost(650.0))],
        &samples,
        &Samples::default(),
    )
}
