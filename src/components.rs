//! Components that the pages share.

pub mod clamp;
pub mod cluster;
pub mod copy_button;
pub mod dialog;
pub mod field_list;
pub mod header;
pub mod inline_code;
pub mod inspector;
pub mod job;
pub mod legend;
pub mod live;
pub mod messages;
pub mod playback;
pub mod prevention;
pub mod question;
pub mod records;
pub mod reload;
mod remark;
pub mod run_warnings;
pub mod script_link;
pub mod segmented;
pub mod share;
pub mod term;
pub mod timelines;
pub mod toggles;
pub mod verdict;
pub mod what_if;
