//! A `<For>` whose items are their own keys.

use std::hash::Hash;
use std::sync::Arc;

use leptos::prelude::*;

/// Renders each of `items`, and keeps its elements for as long as it stays among them.
pub fn keyed_list<T, I, V>(
    items: impl Fn() -> I + Send + Sync + 'static,
    render: impl Fn(T) -> V + Send + Sync + 'static,
) -> AnyView
where
    T: Clone + Eq + Hash + Send + 'static,
    I: IntoIterator<Item = T>,
    V: IntoView + 'static,
{
    erased_list(
        Arc::new(move || items().into_iter().collect()),
        Arc::new(move |item| render(item).into_any()),
    )
}

/// Generic only in the item, so that lists of one type share their copy of `<For>`.
fn erased_list<T: Clone + Eq + Hash + Send + 'static>(
    items: Arc<dyn Fn() -> Vec<T> + Send + Sync>,
    render: Arc<dyn Fn(T) -> AnyView + Send + Sync>,
) -> AnyView {
    view! { <For each=move || items() key=T::clone children=move |item| render(item) /> }.into_any()
}
