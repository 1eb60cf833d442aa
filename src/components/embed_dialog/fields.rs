//! Labelled form controls.

use leptos::prelude::*;

#[component]
pub fn Checkbox(
    label: String,
    #[prop(into)] checked: Signal<bool>,
    #[prop(into)] on_change: Callback<(bool,)>,
) -> impl IntoView {
    let change = move |event| {
        on_change.run((event_target_checked(&event),));
        // The form may have declined the change.
        event_target::<web_sys::HtmlInputElement>(&event).set_checked(checked.get());
    };
    view! { <label class="embed-check"><input type="checkbox" prop:checked=checked on:change=change />{label}</label> }
}

#[component]
pub fn TextField(
    label: String,
    #[prop(optional)] initial: String,
    #[prop(optional)] placeholder: Option<String>,
    #[prop(into)] on_input: Callback<(String,)>,
) -> impl IntoView {
    let input = move |event| on_input.run((event_target_value(&event),));
    view! {
        <label class="embed-field">
            {label}
            <input class="field" autocomplete="off" value=initial placeholder=placeholder on:input=input />
        </label>
    }
}

#[component]
pub fn Dropdown<T: Copy + PartialEq + 'static>(
    label: String,
    options: Vec<(T, String)>,
    initial: T,
    on_change: impl Fn(T) + 'static,
) -> impl IntoView {
    let items = options.iter().map(
        |(value, label)| view! { <option selected={*value == initial}>{label.clone()}</option> },
    );
    let items = items.collect_view();
    let change = move |event| {
        let index = event_target::<web_sys::HtmlSelectElement>(&event).selected_index();
        if let Some((value, _)) = options.get(index as usize) {
            on_change(*value);
        }
    };
    view! { <label class="embed-field">{label}<select class="field" on:change=change>{items}</select></label> }
}
