//! The parts of the `highwater` command that the site build also uses.

pub mod raster;
