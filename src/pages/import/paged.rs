//! Renders only the start of long lists, so that a large cluster does not freeze the page.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::i18n::use_text;

/// The number of items that each click adds.
const PAGE: usize = 50;

/// A list of the first items, with a button for more.
#[component]
pub fn Paged<V: IntoView + 'static>(
    total: usize,
    /// The number of items shown before the first click.
    first: usize,
    /// Renders the item at an index below `total`.
    item: impl Fn(usize) -> V + Clone + Send + 'static,
) -> impl IntoView {
    let shown = RwSignal::new(first);
    view! {
        <ul class="import-list">
            <For each=move || 0..shown.get().min(total) key=|index| *index children=item />
        </ul>
        <ShowMore shown total />
    }
}

#[component]
pub fn ShowMore(shown: RwSignal<usize>, total: usize) -> impl IntoView {
    let text = use_text();
    let left = move || total.saturating_sub(shown.get());
    view! {
        <Show when=move || left() != 0>
            <button class="btn import-more" on:click=move |_| *shown.write() += PAGE>
                {move || say!(text, ImportShowMore, n = left())}
            </button>
        </Show>
    }
}

/// A `<details>` whose content is created when it is first opened.
#[component]
pub fn Disclosure(
    #[prop(optional)] open: bool,
    summary: AnyView,
    children: ChildrenFn,
) -> impl IntoView {
    let was_opened = RwSignal::new(open);
    view! {
        <details open=open on:toggle=move |_| was_opened.set(true)>
            <summary>{summary}</summary>
            <Show when=move || was_opened.get()>{children()}</Show>
        </details>
    }
}
