//! A group of radio buttons drawn as one bar.

use std::cell::Cell;

use highwater_diagram::side::Side;
use leptos::prelude::*;

use crate::components::keyed_list::keyed_list;

thread_local! {
    /// A counter that gives each radio group a unique `name`. It is per thread, so pages rendered
    /// in parallel do not share it.
    static NEXT_GROUP: Cell<usize> = const { Cell::new(0) };
}

/// Lets the user choose one of a few values.
#[component]
pub fn Segmented<T: Clone + PartialEq + Send + Sync + 'static>(
    /// The accessible name of the group.
    label: String,
    /// Each value with its label. The labels must differ.
    options: Signal<Vec<(T, String)>>,
    /// The current value. The parent must update it in `on_change`.
    value: Signal<T>,
    /// Receives the user's choice.
    on_change: Callback<T>,
    #[prop(optional, into)] disabled: Signal<bool>,
) -> impl IntoView {
    let labels = move || options.get().into_iter().map(|(_, label)| label).collect();
    let chosen = move || {
        let (_, label) = options.get().into_iter().find(|it| it.0 == value.get())?;
        Some(label)
    };
    let choose = move |chosen: String| {
        let mut options = options.get_untracked().into_iter();
        if let Some((option, _)) = options.find(|(_, label)| *label == chosen) {
            on_change.run(option);
        }
    };
    radio_bar(
        label,
        Signal::derive(labels),
        Signal::derive(chosen),
        Callback::new(choose),
        disabled,
    )
}

/// Knows the options by their labels. It is not generic, so that the pages load one copy of it.
fn radio_bar(
    label: String,
    options: Signal<Vec<String>>,
    chosen: Signal<Option<String>>,
    on_choose: Callback<String>,
    disabled: Signal<bool>,
) -> impl IntoView {
    let group = NEXT_GROUP.replace(NEXT_GROUP.get() + 1);
    let option = move |label: String| {
        let own = StoredValue::new(label.clone());
        let is_chosen = Memo::new(move |_| chosen.get() == Some(own.get_value()));
        view! {
            <label class:seg-chosen=is_chosen>
                <input
                    type="radio"
                    name=format!("segmented-{group}")
                    disabled=disabled
                    checked=is_chosen.get_untracked()
                    prop:checked=move || is_chosen.get()
                    on:change=move |_| on_choose.run(own.get_value())
                />
                {label}
            </label>
        }
    };

    view! {
        <div class="seg" role="radiogroup" aria-label=label>
            {keyed_list(move || options.get(), option)}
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
