//! Every setting beyond the four toggles.

use highwater_core::clients::Client;
use highwater_core::scenario::names;
use highwater_i18n::say;
use highwater_lab::session::state::CommandError;
use highwater_lab::session::{Command, checker_link};
use highwater_lab::settings_form::{choices, groups};
use leptos::prelude::*;

use super::dialog::Dialog;
use super::state::use_page;
use crate::i18n::use_text;
use crate::route::Route;

#[component]
pub fn SettingsDialog() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();

    // The names of the settings that differ from their defaults.
    let changed = Memo::new(move |_| {
        names::entries(&lab.settings.read())
            .into_iter()
            .map(|(name, _)| name)
            .collect()
    });
    let checker = move || {
        Route::Lab.href(&Route::Checker, text.locale())
            + &checker_link::query(&lab.run.read().script)
    };

    let group = move |(title, settings): (_, Vec<&'static str>)| {
        view! {
            <fieldset>
                <legend class="h">{text.fill(title, &[])}</legend>
                {settings.into_iter().map(|name| view! { <Setting name changed /> }).collect_view()}
            </fieldset>
        }
    };

    view! {
        <Dialog title=say!(text, SettingsTitle) kind="settings">
            <a href=checker>{say!(text, AskChecker)}</a>
            <ClientChoice />
            {groups().into_iter().map(group).collect_view()}
        </Dialog>
    }
}

#[component]
fn ClientChoice() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let current = move || Client::matching(&lab.settings.read());
    let choose = move |event| {
        if let Some(client) = Client::from_id(&event_target_value(&event)) {
            lab.dispatch(Command::SetClient(client));
        }
    };
    let option = move |client: Client| {
        view! {
            <option value=client.id() prop:selected=move || current() == Some(client)>
                {client.name()}
            </option>
        }
    };

    view! {
        <div>
            <label class="strong">
                {say!(text, ClientDefaults)}
                <select class="field lab-client" on:change=choose>
                    <option value="" disabled prop:selected=move || current().is_none()>
                        {say!(text, ClientCustom)}
                    </option>
                    {Client::ALL.iter().copied().map(option).collect_view()}
                </select>
            </label>
            <p class="quiet">{say!(text, ClientDefaultsAbout)}</p>
        </div>
    }
}

#[component]
fn Setting(name: &'static str, changed: Memo<Vec<&'static str>>) -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let value = move || lab.run.read().script.get(name).unwrap_or_default();

    // The rejected text and its error message. The field keeps the text for the user to correct.
    let rejected = lab.select(move |session| match session.error()? {
        error @ CommandError::Setting {
            name: of, value, ..
        } if of == name => Some((value.clone(), error.message(text))),
        _ => None,
    });
    let set = move |event| {
        let value = event_target_value(&event).trim().to_owned();
        lab.dispatch(Command::SetSetting {
            name: name.to_owned(),
            value,
        });
    };

    let choices = Memo::new(move |_| choices(name, &lab.settings.read()));
    let option = move |choice: String| {
        let own = choice.clone();
        view! { <option prop:selected=move || value() == own>{choice}</option> }
    };
    let field = if choices.read_untracked().is_empty() {
        view! {
            <input
                class="field"
                autocomplete="off"
                aria-invalid=move || rejected.read().is_some().to_string()
                prop:value=move || rejected.get().map_or_else(value, |(typed, _)| typed)
                on:change=set
            />
        }
        .into_any()
    } else {
        view! {
            <select class="field" on:change=set>
                <For each=move || choices.get() key=String::clone children=option />
            </select>
        }
        .into_any()
    };

    view! {
        <label class:strong=move || changed.read().contains(&name)>
            <code translate="no">{name}</code>{field}
        </label>
        {(name == "defaults").then(|| view! { <p class="quiet">{say!(text, SettingDefaults)}</p> })}
        {move || rejected.get().map(|(_, message)| view! {
            <p class="lab-field-error" role="alert">{message}</p>
        })}
    }
}
