//! A read-only field with the link to the current view, and buttons that copy or share it.

use highwater_i18n::say;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlInputElement, ShareData};

use super::destination::use_destination;
use super::site_url;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;

#[component]
pub fn LinkField(url: String) -> impl IntoView {
    let text = use_text();
    let destination = use_destination();
    let site = site_url();

    // Other people need the link at the site's public address, which may differ from this copy's.
    let url = Signal::derive(move || {
        if let Ok(Some(public)) = destination.public_site_url()
            && let Some(path) = url.strip_prefix(&site)
        {
            public + path
        } else {
            url.clone()
        }
    });

    let can_share = js_sys::Reflect::has(&window().navigator(), &"share".into()).unwrap_or(false);
    let share = move |_| {
        let data = ShareData::new();
        data.set_title(&document().title());
        data.set_text(&document().title());
        data.set_url(&url.read_untracked());
        let shared = JsFuture::from(window().navigator().share_with_data(&data));
        // Ignore a rejected promise, because it usually means only that the user dismissed the
        // browser's share sheet.
        spawn_local(async move { drop(shared.await) });
    };
    let select = |event: web_sys::FocusEvent| event_target::<HtmlInputElement>(&event).select();

    view! {
        <fieldset
            class="share-link"
            role="none"
            disabled=move || destination.public_site_url().is_err()
        >
            <input
                class="field"
                readonly
                aria-label=say!(text, LinkLabel)
                prop:value=url
                on:focus=select
            />
            <CopyButton content=url label=say!(text, CopyLink) />
            <button type="button" class="btn" hidden=!can_share on:click=share>
                {say!(text, ShareLink)}
            </button>
        </fieldset>
    }
}
