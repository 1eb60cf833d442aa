//! Copies the licences and notices into the site.

use std::path::PathBuf;
use std::{env, fs};

use anyhow::{Context, Result};
use highwater::components::footer::NOTICES_FILE;

use crate::site::Site;

const OWN_FILES: [&str; 3] = ["NOTICE", "LICENSE-APACHE", "LICENSE-MIT"];
/// Names the file with the crates' licences, which only `cargo xtask package` collects.
const CRATES_VARIABLE: &str = "HIGHWATER_CRATE_LICENCES";

/// Copies each file and returns their names. It also joins them into [`NOTICES_FILE`], because a
/// browser downloads a file without an extension instead of showing it.
pub fn write(site: &Site) -> Result<Vec<&'static str>> {
    let own = OWN_FILES.map(|name| (name, PathBuf::from(name)));
    let crates = env::var_os(CRATES_VARIABLE).map(|path| ("THIRD-PARTY-LICENSES.txt", path.into()));

    let mut names = Vec::new();
    let mut texts = Vec::new();
    for (name, source) in own.into_iter().chain(crates) {
        let text = fs::read_to_string(&source)
            .with_context(|| format!("cannot read {}", source.display()))?;
        site.write(name, &text)?;
        names.push(name);
        texts.push(format!("===== {name} =====\n\n{text}"));
    }

    // The byte order mark selects UTF-8 on a host that names no character set.
    site.write(NOTICES_FILE, format!("\u{feff}{}", texts.join("\n\n")))?;
    Ok(names)
}
