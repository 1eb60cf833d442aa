//! Writes `evidence/`.

use anyhow::Result;

use crate::site::Site;

pub fn write(_site: &Site) -> Result<()> {
    Ok(())
}
