//! The lab's state, commands, links and file formats, independent of any UI.

pub mod cause;
pub mod controls;
pub mod difference;
pub mod error_span;
pub mod explain;
pub mod export;
pub mod figure;
pub mod inspector;
pub mod link;
pub mod message_fields;
pub mod messages;
pub mod open_file;
pub mod puzzle;
pub mod question;
pub mod record_table;
pub mod recording;
pub mod search;
pub mod session;
pub mod settings_form;
pub mod short_answer;
pub mod snippet;
pub mod toggle;
