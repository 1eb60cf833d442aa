//! `cargo xtask serve`.

use anyhow::Result;
use clap::{Args, value_parser};
use xshell::Shell;

use crate::tools::{self, Trunk};
use crate::{build, paths, server};

#[derive(Args)]
pub struct Options {
    #[command(flatten)]
    port: Port,
    /// Rebuild without optimization on every change, and reload open pages
    #[arg(long)]
    watch: bool,
}

#[derive(Args)]
pub struct Port {
    /// If it is busy, the next free port is used
    #[arg(long, default_value_t = 8080, value_parser = value_parser!(u16).range(1..))]
    pub port: u16,
}

pub fn run(sh: &Shell, options: &Options) -> Result<()> {
    if options.watch {
        return watch(sh, &options.port, "");
    }

    build::preview(sh)?;
    let url = server::spawn(&paths::dist(), options.port.port, "")?;
    println!(
        "To work on the site, use `cargo xtask serve --watch`, which rebuilds on every change."
    );
    println!("Highwater is at {url} (Ctrl-C stops it)");
    // The server runs on another thread, until the process ends.
    loop {
        std::thread::park();
    }
}

/// Runs `trunk serve`, leaving the build in `dist/` alone.
pub fn watch(sh: &Shell, port: &Port, page: &str) -> Result<()> {
    tools::ensure_wasm_target(sh)?;
    let trunk = Trunk::find_or_install_for_watch(sh)?;
    // Find a free port, and release it at once for Trunk.
    let port = server::listen(port.port)?.local_addr()?.port().to_string();
    println!("Highwater is at http://127.0.0.1:{port}/{page} once it is built (Ctrl-C stops it)");
    Ok(trunk
        .command(sh)
        .args(["serve", "--port", &port, "--dist"])
        .arg(paths::target().join("watch"))
        .run()?)
}
