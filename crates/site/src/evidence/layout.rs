//! The building blocks of the evidence page.

use highwater::i18n::use_text;
use highwater::route::Route;
use highwater_lab::link::{self, Content, View};
use leptos::prelude::*;
use thousands::Separable;

#[component]
pub fn Section(
    id: &'static str,
    title: String,
    about: String,
    children: Children,
) -> impl IntoView {
    view! {
        <h2 id=id>{title}</h2>
        <p>{about}</p>
        {children()}
    }
}

/// A table that scrolls sideways on a narrow screen. The `numbers` columns follow the text
/// `columns`.
#[component]
pub fn Table(
    label: String,
    columns: Vec<String>,
    #[prop(optional)] numbers: Vec<String>,
    children: Children,
) -> impl IntoView {
    view! {
        <div class="table" role="region" tabindex="0" aria-label=label>
            <table>
                <thead>
                    <tr>
                        {columns.into_iter().map(|name| view! {
                            <th scope="col">{name}</th>
                        }).collect_view()}
                        {numbers.into_iter().map(|name| view! {
                            <th scope="col" class="n">{name}</th>
                        }).collect_view()}
                    </tr>
                </thead>
                <tbody>{children()}</tbody>
            </table>
        </div>
    }
}

#[component]
pub fn NumberCell(value: u64) -> impl IntoView {
    view! { <td class="n">{value.separate_with_commas()}</td> }
}

/// Opens a recording in the lab.
#[component]
pub fn RecordingLink(id: String) -> impl IntoView {
    view! { <a href=recording_href(&id)>{id.clone()}</a> }
}

pub fn recording_href(id: &str) -> String {
    let query = link::write(&View {
        content: Content::Recording(id.to_owned()),
        language: Some(use_text().locale().folder().to_owned()),
        ..View::default()
    });
    format!("{}{query}", Route::Evidence.root())
}
