//! `cargo xtask screenshots`: regenerates the manual's pictures, which
//! `e2e/manual/screenshots.spec.ts` describes.

use anyhow::{Context, Result, ensure};
use clap::Args;
use xshell::{Shell, cmd};

use crate::{browser, build, paths, tools};

#[derive(Args)]
pub struct Options {
    /// Use dist/ without rebuilding it
    #[arg(long)]
    as_built: bool,
    /// Arguments for Playwright, such as `--grep lesson`
    #[arg(last = true)]
    playwright: Vec<String>,
}

pub fn run(sh: &Shell, options: &Options) -> Result<()> {
    let pngquant = tools::system_program(sh, "HIGHWATER_PNGQUANT", &["pngquant"], &["pngquant"])?;
    browser::prepare(sh)?;
    if !options.as_built {
        build::preview(sh)?;
    }

    let originals = sh.create_temp_dir()?;
    sh.set_var("HIGHWATER_SCREENSHOTS", originals.path());
    let mut arguments = vec!["--config=manual".to_owned()];
    arguments.extend_from_slice(&options.playwright);
    let counts = browser::test(sh, &paths::dist(), &arguments)?;
    ensure!(
        counts.failed == 0,
        "a screenshot failed, so docs/images is unchanged"
    );

    // The site has few colours, so a palette makes the files much smaller without a visible change.
    let colours = "128";
    for original in sh.read_dir(originals.path())? {
        let name = original.file_name().context("a screenshot has no name")?;
        cmd!(
            sh,
            "{pngquant} --force --nofs --strip --output docs/images/{name} {colours} {original}"
        )
        .run()?;
    }
    Ok(())
}
