//! The errors of a link, a file, a command or the script, above everything else.

use highwater_i18n::mistake::with_suggestion;
use highwater_i18n::say;
use highwater_lab::link::{self, LONGEST, LinkError};
use highwater_lab::session::link::Opened;
use highwater_lab::session::state::CommandError;
use highwater_lab::session::{Command, library};
use leptos::prelude::*;

use super::address;
use super::files::SaveScriptButton;
use super::script::ScriptErrors;
use super::state::{Modal, use_page};
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;
use crate::route::Route;

const MAX_LINK_ERRORS: usize = 8;

#[component]
pub fn Notices() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let lab = page.lab;

    let bad_link = lab.select(|session| {
        session
            .opened()
            .filter(|link| link.is_refused || !link.mistakes.is_empty())
            .cloned()
    });
    let loading = lab.select(|session| session.wanted_recording().is_some());
    let command_error = lab.select(|session| session.error().cloned());

    let rejected = move || {
        // Skip a setting error while the settings dialog is open, because the dialog's field shows
        // that error.
        let error = command_error.get().filter(|error| match error {
            CommandError::Setting { .. } => page.modal.get() != Some(Modal::Settings),
            _ => true,
        })?;
        Some(view! {
            <div class="lab-error lab-row" role="alert">
                <span>{error.message(text)}</span>
                <button
                    type="button"
                    class="btn"
                    on:click=move |_| lab.dispatch(Command::CloseError)
                >
                    {say!(text, Close)}
                </button>
            </div>
        })
    };

    let open_error = move || {
        page.error().map(|message| {
            view! {
                <div class="lab-error lab-row" role="alert">
                    <span>{message}</span>
                    <button type="button" class="btn" on:click=move |_| page.set_error(None)>
                        {say!(text, Close)}
                    </button>
                </div>
            }
        })
    };

    let oversized = move || {
        page.oversized_link.get().map(|n| {
            view! {
                <div class="lab-warning lab-row" role="alert">
                    <span>{say!(text, LinkTooLong, n = n, max = LONGEST)}</span>
                    <SaveScriptButton />
                </div>
            }
        })
    };

    view! {
        <div class="lab-notices">
            {open_error}
            {rejected}
            {move || bad_link.get().map(|opened| view! { <LinkErrors opened /> })}
            <Show when=move || page.panel.get() != link::Tab::Script><ScriptErrors /></Show>
            {oversized}
            <Show when=move || loading.get()>
                <p class="quiet" role="status">{say!(text, MenuLoading)}</p>
            </Show>
        </div>
    }
}

#[component]
fn LinkErrors(opened: Opened) -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let heading = if opened.is_refused {
        say!(text, LinkRefused)
    } else {
        say!(text, LinkWrong)
    };

    let lesson = link::lesson_path(&opened.mistakes).map(|path| {
        let href = Route::Lab.href(&Route::Course, text.locale()) + &path;
        view! { <li>{say!(text, LinkLesson)}" "<a href=href.clone()>{href.clone()}</a></li> }
    });
    let errors = opened
        .mistakes
        .into_iter()
        .filter(|error| !error.names_a_lesson())
        .take(MAX_LINK_ERRORS);

    let original = if opened.original.starts_with('?') {
        address::base() + &opened.original
    } else {
        opened.original
    };
    // A refused link was pasted, so the user still has it.
    let original = (!opened.is_refused).then(|| {
        view! {
            <input class="field" readonly aria-label=say!(text, LinkLabel) value=original.clone() />
            <CopyButton content=original label=say!(text, CopyLink) />
        }
    });

    view! {
        <div class="lab-error" role="alert">
            <b>{heading}</b>
            <ul>{lesson}{errors.map(|error| view! { <LinkErrorItem error /> }).collect_view()}</ul>
            <div class="lab-row">
                {original}
                <button
                    type="button"
                    class="btn"
                    on:click=move |_| lab.dispatch(Command::CloseLink)
                >
                    {say!(text, Close)}
                </button>
            </div>
        </div>
    }
}

#[component]
fn LinkErrorItem(error: LinkError) -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let nearest = error.instead.as_deref();
    let offer = nearest.and_then(|id| match error.part.as_str() {
        "scenario" => Some((
            text.fill(library::find(id)?.name, &[]),
            Command::LoadScenario(id.to_owned()),
        )),
        "recording" => Some((id.to_owned(), Command::OpenLink(link::to_recording(id)))),
        _ => None,
    });

    // The message names the nearest id only if no button opens it.
    let suggestion = if offer.is_none() { nearest } else { None };
    let message = with_suggestion(text, error.message(text), suggestion);
    let button = offer.map(|(name, command)| {
        view! {
            <button type="button" class="link" on:click=move |_| lab.dispatch(command.clone())>
                {say!(text, LinkOpenNearest, name = name)}
            </button>
        }
    });
    view! { <li>{message}" "{button}</li> }
}
