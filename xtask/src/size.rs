//! `cargo xtask size`: the compressed bytes that a page needs before it is interactive, in English.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use xshell::Shell;

use crate::figures::Budget::{AtMost, Unlimited};
use crate::figures::{self, Samples};
use crate::{build, paths};

/// Each page's name and file, and the prefix of the boot script's attributes that name its module.
const PAGES: [(&str, &str, &str); 4] = [
    ("front page", "index.html", "data"),
    ("lab", "index.html", "data-lab"),
    ("widget", "embed.html", "data"),
    ("lesson", "lessons/en/first-ten-minutes/index.html", "data"),
];

pub fn run(sh: &Shell) -> Result<()> {
    build::compressed(sh)?;

    let mut samples = Samples::default();
    for (page, file, module) in PAGES {
        let html = sh.read_file(paths::dist().join(file))?;
        let assets = assets(&html, module);
        ensure!(
            assets.iter().any(|name| name.ends_with(".wasm")),
            "{file} names no wasm module"
        );

        for (encoding, extension) in [("brotli", "br"), ("gzip", "gz")] {
            let mut total = 0;
            for name in assets.iter().chain([&file]) {
                total += paths::dist()
                    .join(format!("{name}.{extension}"))
                    .metadata()?
                    .len();
            }
            samples.add(&format!(
                "{page}, {encoding} (KB): {}",
                total as f64 / 1000.0
            ))?;
        }
    }

    let zip = paths::dist().join("highwater-widget.zip").metadata()?;
    samples.add(&format!("widget files (KB): {}", zip.len() as f64 / 1000.0))?;

    let budgets = [
        ("front page, brotli (KB)", AtMost(680.0)),
        ("front page, gzip (KB)", Unlimited),
        ("lab, brotli (KB)", AtMost(1396.0)),
        ("lab, gzip (KB)", Unlimited),
        ("widget, brotli (KB)", AtMost(1068.0)),
        ("widget, gzip (KB)", Unlimited),
        ("lesson, brotli (KB)", AtMost(1578.0)),
        ("lesson, gzip (KB)", Unlimited),
        ("widget files (KB)", Unlimited),
    ];
    figures::judge(&budgets, &samples, &Samples::default())
}

/// The files in the site root that a page loads on start-up. The worker and other languages load on
/// demand.
fn assets<'a>(html: &'a str, module: &str) -> BTreeSet<&'a str> {
    [
        "href",
        "src",
        &format!("{module}-js"),
        &format!("{module}-wasm"),
    ]
    .map(|name| format!(" {name}=\""))
    .iter()
    .flat_map(|attribute| html.split(attribute.as_str()).skip(1))
    .filter_map(|rest| rest.trim_start_matches(['.', '/']).split(['"', '?']).next())
    .filter(|name| paths::dist().join(name).is_file())
    .collect()
}
