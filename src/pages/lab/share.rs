//! Links, embeds and files.

use highwater_i18n::say;
use highwater_lab::link::{CORRECTIONS, LONGEST};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlInputElement, ShareData};

use super::address;
use super::dialog::Dialog;
use super::files::SaveButton;
use super::state::{Modal, use_page};
use crate::components::copy_button::CopyButton;
use crate::components::export_buttons::ExportButtons;
use crate::i18n::use_text;

#[component]
pub fn ShareDialog() -> impl IntoView {
    let (page, text) = (use_page(), use_text());
    let url = address::link(page);
    let link = if url.len() > LONGEST {
        view! { <p class="lab-field-error" role="alert">{say!(text, LinkTooLong, n = url.len(), max = LONGEST)}</p> }
            .into_any()
    } else {
        view! { <Link url /> }.into_any()
    };
    let corrections = CORRECTIONS.lines().filter(|line| !line.starts_with('#'));
    view! {
        <Dialog title=say!(text, ShareButton) kind="share">
            {link}
            <h3>{say!(text, PictureFile)}</h3>
            <p class="quiet">{say!(text, PictureFileAbout)}</p>
            <div class="lab-row"><ExportButtons /></div>
            <h3>{say!(text, Script)}</h3>
            <div class="lab-row"><SaveButton /></div>
            <details class="quiet">
                <summary>{say!(text, LinkChanges)}</summary>
                <p>{say!(text, LinkChangesAbout)}</p>
                {corrections.map(|line| view! { <p lang="en">{line}</p> }).collect_view()}
            </details>
        </Dialog>
    }
}

#[component]
fn Link(url: String) -> impl IntoView {
    let (page, text) = (use_page(), use_text());
    let url = Signal::stored(url);
    let can_share = js_sys::Reflect::has(&window().navigator(), &"share".into()).unwrap_or(false);
    let share = move |_| {
        let data = ShareData::new();
        data.set_title(&document().title());
        data.set_text(&document().title());
        data.set_url(&url.read());
        let shared = JsFuture::from(window().navigator().share_with_data(&data));
        // The promise is rejected when the user closes the sheet, which needs no message.
        spawn_local(async move { drop(shared.await) });
    };
    let select = |event: web_sys::FocusEvent| event_target::<HtmlInputElement>(&event).select();
    view! {
        <input class="field" readonly aria-label=say!(text, LinkLabel) value=url on:focus=select />
        <div class="lab-row">
            <CopyButton content=url label=say!(text, CopyLink) />
            <button type="button" class="btn" hidden=!can_share on:click=share>{say!(text, ShareLink)}</button>
            <button type="button" class="btn" on:click=move |_| page.modal.set(Some(Modal::Embed))>
                {say!(text, Embed)}
            </button>
        </div>
    }
}
