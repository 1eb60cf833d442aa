//! The "What if?" page: a table of what each failure does under the chosen settings, and a custom
//! model-checker search.

mod custom;
mod form;
mod placement;

use highwater_checker::{InvalidParameter, SettingOverrides};
use highwater_i18n::mistake::{expected, with_suggestion};
use highwater_i18n::say;
use highwater_lab::link::query::{encode, parameters};
use highwater_lab::link::tracking::is_tracking;
use leptos::prelude::*;

use crate::browser::history;
use crate::components::what_if::WhatIfTable;
use crate::i18n::use_text;
use custom::CustomSearch;
use form::SettingsForm;

/// The checker page. It writes each change of the settings or search options to its URL.
#[component]
pub fn CheckerPage(
    /// The query string that the page was opened with.
    #[prop(optional)]
    search: String,
) -> impl IntoView {
    let text = use_text();
    let query = RwSignal::new(parse(&search));
    Effect::watch(move || query.get(), |query, _, _| replace_url(query), false);

    let settings = Memo::new(move |_| query.read().setting_pairs().collect::<SettingOverrides>());
    let apply = Callback::new(move |change: SettingOverrides| {
        query.update(|query| *query = query.with(&change))
    });

    view! {
        <main id="main" class="tool-page checker-page">
            <h1>{say!(text, CheckerTitle)}</h1>
            <p class="tool-intro">{say!(text, CheckerIntro)}</p>
            <noscript><p>{say!(text, CheckerNoScript)}</p></noscript>
            {move || query.read().question().err().map(|invalid| view! {
                <ParameterError invalid query />
            })}
            <div class="checker-columns">
                <SettingsForm query />
                <Show when=move || settings.read().settings().is_ok()>
                    <WhatIfTable settings on_apply=apply />
                </Show>
            </div>
            <CustomSearch query />
        </main>
    }
}

#[component]
fn ParameterError(invalid: InvalidParameter, query: RwSignal<SettingOverrides>) -> impl IntoView {
    let text = use_text();
    let InvalidParameter { name, error } = invalid;
    let message = say!(
        text,
        CheckerInvalid,
        name,
        found = error.found,
        expected = expected(text, &error.expected)
    );
    let label = say!(text, CheckerRemove, name);

    view! {
        <p class="tool-error" role="alert">
            {with_suggestion(text, message, error.instead.as_deref())}
            <button class="btn" on:click=move |_| query.write().remove(&name)>{label}</button>
        </p>
    }
}

/// Reads the settings and search options, without the language, link version and tracking tags.
fn parse(search: &str) -> SettingOverrides {
    parameters(search)
        .into_iter()
        .filter(|parameter| {
            !["lang", "v"].contains(&parameter.name.as_str()) && !is_tracking(&parameter.name)
        })
        .map(|parameter| (parameter.name, parameter.value))
        .collect()
}

fn replace_url(query: &SettingOverrides) {
    let mut url = "?".to_owned();
    for (name, value) in query.pairs() {
        encode(&mut url, &format!("{name}={value}"));
        url.push('&');
    }

    history::write(None, Some(url.trim_end_matches('&')), false);
}
