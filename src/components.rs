//! Components that the pages share.

pub mod copy_button;
pub mod header;
