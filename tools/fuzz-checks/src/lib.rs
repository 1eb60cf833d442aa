//! The checks of the fuzz targets in `tools/fuzz`. Each module's `check` gives one input to a parser,
//! and panics if the parser mishandles it.

mod assertions;
pub mod import;
pub mod json;
pub mod message;
pub mod scenario;
pub mod trace;
