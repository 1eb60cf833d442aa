//! Writes the recordings and link corrections that the lab loads on demand.

use std::path::Path;

use anyhow::{Error, Result};
use highwater_evidence::{recorded, render};

use crate::site::Site;

pub fn write(site: &Site) -> Result<()> {
    let recordings = render::recordings(Path::new(".")).map_err(Error::msg)?;
    for recording in &recordings {
        site.write(
            &format!("traces/{}.txt", recording.id),
            recorded::file(recording),
        )?;
    }
    let (name, index) = recorded::index(&recordings);
    site.write(&format!("traces/{name}"), index)?;
    site.write(
        "text/changes.txt",
        include_str!("../../lab/src/link/changes.txt"),
    )
}
