//! A group of radio buttons drawn as one bar.

use std::sync::atomic::{AtomicUsize, Ordering};

use leptos::prelude::*;

/// Radio groups need distinct names, and a page can hold several copies of a component.
static NEXT_GROUP: AtomicUsize = AtomicUsize::new(0);

/// Lets the user choose one of a few values.
#[component]
pub fn Segmented<T: Clone + std::hash::Hash + Eq + Send + Sync + 'static>(
    /// The accessible name of the group.
    label: String,
    /// Each value with its label.
    options: Signal<Vec<(T, String)>>,
    /// The chosen value.
    value: Signal<T>,
    /// Receives the user's choice.
    on_change: Callback<T>,
) -> impl IntoView {
    let group = NEXT_GROUP.fetch_add(1, Ordering::Relaxed);
    let option = move |(option, label): (T, String)| {
        let chosen = option.clone();
        view! {
            <label>
                <input
                    type="radio"
                    name=format!("segmented-{group}")
                    prop:checked=move || value.get() == option
                    on:change=move |_| on_change.run(chosen.clone())
                />
                {label}
            </label>
        }
    };
    view! {
        <div class="seg" role="radiogroup" aria-label=label>
            <For each=move || options.get() key=|(value, _)| value.clone() children=option />
        </div>
    }
}
