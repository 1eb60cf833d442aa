//! `cargo xtask screenshots`: regenerates the manual's pictures, which
//! `e2e/manual/screenshots.spec.ts` describes.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use clap::Args;
use xshell::{Shell, cmd};

use crate::{browser, build, paths, tools};

/// The README shows the animation on its first screen, so it must load quickly.
const MAX_ANIMATION_BYTES: usize = 1_000_000;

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
    let img2webp = tools::system_program(sh, "HIGHWATER_IMG2WEBP", &["img2webp"], &["webp"])?;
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
        if original.is_dir() {
            let animation = encode_animation(sh, &img2webp, &original)?;
            let path = Path::new("docs/images").join(name).with_extension("webp");
            sh.write_file(path, animation)?;
            continue;
        }

        cmd!(
            sh,
            "{pngquant} --force --nofs --strip --output docs/images/{name} {colours} {original}"
        )
        .run()?;
    }
    Ok(())
}

/// Encodes the frames in `folder` as a lossless WebP. Their names are `NUMBER-DURATION_MS.png`.
fn encode_animation(sh: &Shell, img2webp: &Path, folder: &Path) -> Result<Vec<u8>> {
    let output = folder.with_extension("webp");
    let mut command = cmd!(sh, "{img2webp} -min_size -o {output}").quiet();
    for frame in sh.read_dir(folder)? {
        let name = frame.file_stem().unwrap_or_default().to_string_lossy();
        let (_, duration) = name.split_once('-').context("a frame has no duration")?;
        command = command.args(["-d", duration]).arg(&frame);
    }
    command.run()?;

    let animation = sh.read_binary_file(output)?;
    ensure!(
        animation.len() < MAX_ANIMATION_BYTES,
        "the animation has {} bytes, expected fewer than {MAX_ANIMATION_BYTES}",
        animation.len()
    );
    Ok(animation)
}
