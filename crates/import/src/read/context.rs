//! The surroundings of a key: its format, scope and container.

use super::image::Image;
use crate::entry::Layer;
use crate::reading::Format;

/// Facts from the surrounding text that affect the meaning of a key.
#[derive(Clone)]
pub struct Context {
    pub format: Format,
    pub layer: Layer,
    /// The image of the broker that this text configures.
    pub image: Option<Image>,
    /// Whether this text is a string inside a document.
    pub embedded: bool,
}

impl Default for Context {
    fn default() -> Context {
        Context {
            format: Format::Properties,
            layer: Layer::default(),
            image: None,
            embedded: false,
        }
    }
}
