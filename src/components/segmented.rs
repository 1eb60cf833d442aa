//! A group of radio buttons drawn as one bar.

use std::cell::Cell;

use highwater_diagram::side::Side;
use leptos::prelude::*;

thread_local! {
    /// A counter that gives each radio group a unique `name`. It is per thread, so pages rendered
    /// in parallel do not share it.
    static NEXT_GROUP: Cell<usize> = const { Cell::new(0) };
}

/// Lets the user choose one of a few values.
#[component]
pub fn Segmented<T: Clone + std::hash::Hash + Eq + Send + Sync + 'static>(
    /// The accessible name of the group.
    label: String,
    /// Each value with its label.
    options: Signal<Vec<(T, String)>>,
    /// The current value. The parent must update it in `on_change`.
    value: Signal<T>,
    /// Receives the user's choice.
    on_change: Callback<T>,
    #[prop(optional, into)] disabled: Signal<bool>,
) -> impl IntoView {
    let group = NEXT_GROUP.replace(NEXT_GROUP.get() + 1);
    let option = move |(option, label): (T, String)| {
        let chosen = option.clone();
        let is_chosen = Memo::new(move |_| value.get() == option);
        view! {
            <label class:seg-chosen=is_chosen>
                <input
                    type="radio"
                    name=format!("segmented-{group}")
                    disabled=disabled
                    checked=is_chosen.get_untracked()
                    prop:checked=move || is_chosen.get()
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

/// A [`Segmented`] for a `bool`. The two labels are for `false` and `true`, in that order.
pub fn bool_switch(label: String, [off, on]: [String; 2], value: RwSignal<bool>) -> impl IntoView {
    let options = Signal::stored(vec![(false, off), (true, on)]);
    let on_change = Callback::new(move |on| value.set(on));
    view! { <Segmented label options value=value.into() on_change /> }
}

/// A switch between runs A and B.
pub fn side_switch(label: String, value: RwSignal<Side>) -> impl IntoView {
    let options = Signal::stored(Vec::from(
        Side::BOTH.map(|side| (side, side.letter().to_owned())),
    ));
    let on_change = Callback::new(move |side| value.set(side));
    view! { <Segmented label options value=value.into() on_change /> }
}
