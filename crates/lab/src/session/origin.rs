//! The library entry, recording or link that the open scenario came from.

use std::sync::Arc;

use crate::link::LinkError;
use crate::recording::Recording;

/// The built-in scenario or recording that was opened last. Edits of the script do not change it.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// A library scenario, by its id.
    Library(&'static str),
    /// A recording of a real cluster.
    Recording(Arc<Recording>),
}

/// The result of opening a link.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Opened {
    /// The link as it was given.
    pub original: String,
    /// One error for each invalid parameter of the link.
    pub mistakes: Vec<LinkError>,
    /// Whether none of the link was applied, so that the previous run is still open.
    pub is_refused: bool,
    /// The id of the recording that the link names, if it still has to be fetched.
    pub(super) wanted: Option<String>,
}
