//! `cargo xtask package`, and the tests of what users get outside a checkout.

use std::path::PathBuf;

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use crate::report::Counts;
use crate::{browser, build, licences, paths};

/// Builds the site with the crates' licences, and packs it.
pub fn run(sh: &Shell) -> Result<()> {
    sh.set_var(licences::FILE_VARIABLE, licences::collect(sh)?);
    build::release(sh)?;

    let published = sh.read_file(paths::dist().join("THIRD-PARTY-LICENSES.txt"))?;
    ensure!(
        published.contains("- leptos "),
        "the crates' licences lack that of Leptos"
    );
    archive(sh).map(drop)
}

/// Packs `dist/`, which includes the licences.
fn archive(sh: &Shell) -> Result<PathBuf> {
    let archive = paths::target().join("highwater-site.tar.gz");
    cmd!(
        sh,
        "tar -czf {archive} --exclude=*.br --exclude=*.gz -C dist ."
    )
    .run()?;
    println!("Wrote {}", archive.display());
    Ok(archive)
}

/// Unpacks the archive in a temporary folder and opens every kind of page from there.
pub fn test_archive(sh: &Shell) -> Result<Counts> {
    let archive = archive(sh)?;
    let temporary = sh.create_temp_dir()?;
    let folder = temporary.path();
    cmd!(sh, "tar -xzf {archive} -C {folder}").run()?;

    let zip = folder.join("highwater-widget.zip");
    for (file, expected) in [("LICENSE-MIT", "Highwater"), ("NOTICE", "Apache Kafka")] {
        let in_site = sh.read_file(folder.join(file))?;
        let in_widget = cmd!(sh, "unzip -p {zip} highwater/{file}").read()?;
        ensure!(
            in_site.contains(expected) && in_widget.contains(expected),
            "expected {expected:?} in the {file} of both archives"
        );
    }

    browser::test(sh, folder, &["site.spec", "nginx.spec"].map(str::to_owned))
}

/// Installs the CLI from the working tree and from the last commit, and runs both in a temporary
/// folder.
pub fn test_installs(sh: &Shell) -> Result<()> {
    let url = paths::git_url();
    let build = paths::target();
    for source in [
        &["--path", "crates/cli"][..],
        &["--git", &url, "highwater-cli"],
    ] {
        let temporary = sh.create_temp_dir()?;
        let folder = temporary.path();
        cmd!(sh, "cargo install --quiet --locked --debug {source...} --root {folder} --target-dir {build}").run()?;

        let cli = folder.join("bin/highwater");
        let script = sh.read_file("scenarios/acknowledged-by-one.hw")?;
        let _dir = sh.push_dir(folder);
        let output = cmd!(sh, "{cli} run -").stdin(script).read()?;
        ensure!(
            output.contains("1 acknowledged record was lost"),
            "unexpected output:\n{output}"
        );

        // This picture needs a recording and a translation, which the binary must embed.
        cmd!(
            sh,
            "{cli} picture ?recording=acks-1-lost-on-crash.elr&lang=ko&v=1 -o out.svg"
        )
        .run()?;
        ensure!(
            sh.read_file("out.svg")?.contains("레코드"),
            "expected a picture in Korean"
        );
    }
    Ok(())
}
