//! The fields of a Kafka message.

use highwater_lab::message_fields::Field;
use leptos::prelude::*;

use crate::i18n::use_text;

/// Lists fields with their values and meanings.
#[component]
pub fn FieldList(
    /// The fields, in display order. An empty value is shown as `[]`.
    fields: Vec<Field>,
) -> impl IntoView {
    let text = use_text();
    let items = fields.into_iter().map(|field| {
        let value = if field.value.is_empty() {
            "[]".to_owned()
        } else {
            field.value
        };
        view! {
            <div>
                <dt translate="no">{field.name}</dt>
                <dd translate="no">{value}</dd>
                <dd>{text.fill(field.meaning, &[])}</dd>
            </div>
        }
    });
    view! { <dl class="field-list">{items.collect_view()}</dl> }
}
