//! Positions popovers.

use leptos::prelude::document;
use web_sys::Element;

const MARGIN: f64 = 8.0;

/// The inline style that puts a popover of `width` pixels next to `anchor`, on the side with more
/// room and inside the viewport.
pub fn style_near(anchor: &Element, width: f64) -> String {
    let Some(root) = document().document_element() else {
        return String::new();
    };
    let right_edge = f64::from(root.client_width());
    let bottom_edge = f64::from(root.client_height());

    let rect = anchor.get_bounding_client_rect();
    let width = width.min(right_edge - 2.0 * MARGIN);
    let left = rect.left().min(right_edge - width - MARGIN).max(MARGIN);

    let (side, distance) = if rect.top() > bottom_edge - rect.bottom() {
        ("bottom", bottom_edge - rect.top())
    } else {
        ("top", rect.bottom())
    };
    let height = bottom_edge - distance - MARGIN;

    format!("inset:auto;left:{left}px;{side}:{distance}px;width:{width}px;max-height:{height}px")
}
