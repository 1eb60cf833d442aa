//! Labelled form controls for the Share dialog.

use highwater_lab::snippet::EmbedForm;
use leptos::prelude::*;

use super::use_share;

#[component]
pub fn Checkbox(
    label: String,
    #[prop(into)] checked: Signal<bool>,
    #[prop(into)] on_change: Callback<(bool,)>,
    #[prop(optional, into)] disabled: Signal<bool>,
) -> impl IntoView {
    let change = move |event| {
        on_change.run((event_target_checked(&event),));
        // Reset the box to `checked`, because `on_change` may reject a change, such as hiding a
        // figure's only diagram.
        event_target::<web_sys::HtmlInputElement>(&event).set_checked(checked.get_untracked());
    };
    view! {
        <label class="share-check">
            <input type="checkbox" prop:checked=checked disabled=disabled on:change=change />{label}
        </label>
    }
}

/// A checkbox bound to one `bool` of the [`EmbedForm`], as in
/// `field=|form| &mut form.svg`.
#[component]
pub fn EmbedFormCheckbox(label: String, field: fn(&mut EmbedForm) -> &mut bool) -> impl IntoView {
    let form = use_share().form;
    let checked = Signal::derive(move || *field(&mut form.get()));
    view! { <Checkbox label checked on_change=move |on| *field(&mut form.write()) = on /> }
}

#[component]
pub fn EmbedFormTextField(
    label: String,
    field: fn(&mut EmbedForm) -> &mut String,
    #[prop(optional, into)] placeholder: Signal<String>,
) -> impl IntoView {
    let form = use_share().form;
    let value = Signal::derive(move || field(&mut form.get()).clone());
    view! { <TextField label value placeholder on_input=move |typed| *field(&mut form.write()) = typed /> }
}

#[component]
pub fn TextField(
    #[prop(into)] label: Signal<String>,
    value: Signal<String>,
    #[prop(into)] placeholder: Signal<String>,
    #[prop(into)] on_input: Callback<(String,)>,
    /// The id of the element that gives the field's rule.
    #[prop(optional)]
    rule_id: Option<&'static str>,
    #[prop(optional, into)] is_invalid: Signal<bool>,
) -> impl IntoView {
    let input = move |event| on_input.run((event_target_value(&event),));
    view! {
        <label class="share-field">
            {label}
            <input
                class="field"
                autocomplete="off"
                prop:value=value
                placeholder=placeholder
                aria-describedby=rule_id
                aria-invalid=move || is_invalid.get().then_some("true")
                on:input=input
            />
        </label>
    }
}

/// A labelled `<select>` that identifies its options by index.
#[component]
pub fn Dropdown(
    label: String,
    options: Vec<String>,
    #[prop(into)] selected: Signal<Option<usize>>,
    #[prop(into)] on_change: Callback<(usize,)>,
) -> impl IntoView {
    let option = |(index, label)| {
        view! { <option prop:selected=move || selected.get() == Some(index)>{label}</option> }
    };
    let change = move |event| {
        let index = event_target::<web_sys::HtmlSelectElement>(&event).selected_index();
        if let Ok(index) = usize::try_from(index) {
            on_change.run((index,));
        }
    };

    view! {
        <label class="share-field">
            {label}
            <select class="field" on:change=change>
                {options.into_iter().enumerate().map(option).collect_view()}
            </select>
        </label>
    }
}
