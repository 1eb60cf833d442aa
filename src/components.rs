//! Components that the pages share.

pub mod copy_button;
pub mod header;
pub mod question;
pub mod records;
pub mod segmented;
pub mod timelines;
pub mod toggles;
pub mod verdict;
