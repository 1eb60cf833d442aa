//! Copies the licences and notices into the site.

use std::path::PathBuf;
use std::{env, fs};

use anyhow::{Context, Result};

use crate::site::Site;

const OWN_FILES: [&str; 3] = ["LICENSE-APACHE", "LICENSE-MIT", "NOTICE"];
/// Names the file with the crates' licences, which only `cargo xtask package` collects.
const CRATES_VARIABLE: &str = "HIGHWATER_CRATE_LICENCES";

/// Returns the names of the files that it wrote.
pub fn write(site: &Site) -> Result<Vec<&'static str>> {
    let own = OWN_FILES.map(|name| (name, PathBuf::from(name)));
    let crates = env::var_os(CRATES_VARIABLE).map(|path| ("THIRD-PARTY-LICENSES.txt", path.into()));

    let mut names = Vec::new();
    for (name, source) in own.into_iter().chain(crates) {
        let text =
            fs::read(&source).with_context(|| format!("cannot read {}", source.display()))?;
        site.write(name, text)?;
        names.push(name);
    }
    Ok(names)
}
