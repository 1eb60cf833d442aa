//! `rasterize WIDTH HEIGHT FILE.svg…` writes `FILE.png` beside each file.
//!
//! The site build runs this as a separate program, so that a build without link previews does not
//! compile resvg.

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;
use std::{env, fs, thread};

use highwater_raster::Rasterizer;

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let number = |index: usize| arguments.get(index)?.parse().ok();
    let Some(size) = number(0).zip(number(1)) else {
        eprintln!("usage: rasterize WIDTH HEIGHT FILE.svg...");
        return ExitCode::from(2);
    };

    // Warn but exit with success, so that a missing font does not fail the site build. The caller
    // checks which PNGs exist.
    match Rasterizer::new() {
        Ok(rasterizer) => write_pngs(&rasterizer, &arguments[2..], size),
        Err(error) => eprintln!("warning: {error}"),
    }
    ExitCode::SUCCESS
}

fn write_pngs(rasterizer: &Rasterizer, files: &[String], size: (u32, u32)) {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for first in 0..threads {
            scope.spawn(move || {
                for file in files.iter().skip(first).step_by(threads) {
                    if let Err(error) = write_png(rasterizer, Path::new(file), size) {
                        eprintln!("warning: {file}: {error}");
                    }
                }
            });
        }
    });
}

fn write_png(rasterizer: &Rasterizer, file: &Path, size: (u32, u32)) -> Result<(), Box<dyn Error>> {
    let png = rasterizer.draw(&fs::read_to_string(file)?, size, 1)?;
    Ok(fs::write(file.with_extension("png"), png)?)
}
