//! Components that the pages share.

pub mod header;
