//! Text with `code` in backticks.

use leptos::prelude::*;

/// A line of text with `code` in backticks.
pub fn inline(line: &str) -> AnyView {
    let parts = line
        .split('`')
        .map(str::to_owned)
        .enumerate()
        .filter(|(_, part)| !part.is_empty());
    // Every second part lies between two backticks.
    let parts = parts.map(|(index, part)| match index % 2 {
        0 => part.into_any(),
        _ => view! { <code>{part}</code> }.into_any(),
    });
    parts.collect_view().into_any()
}
