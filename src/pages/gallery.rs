//! The buttons under a figure of the gallery. The rest of that page is static.

use highwater_i18n::say;
use highwater_lab::link::widget;
use highwater_lab::snippet::{Embed, EmbedForm};
use leptos::prelude::*;

use crate::browser::focus;
use crate::components::copy_button::CopyButton;
use crate::components::share::picture::SaveButton;
use crate::components::share::{ShareDialog, site_url};
use crate::i18n::use_text;

/// The id of the element that holds the buttons of a figure. Its `data-query` attribute describes the figure.
pub fn actions_id(index: usize) -> String {
    format!("actions-{index}")
}

/// Copies, saves or changes a figure.
#[component]
pub fn Actions(
    /// The figure's place on the page.
    index: usize,
    /// The query of the figure's `embed.html`.
    query: String,
) -> impl IntoView {
    let figure = widget::read(&query).figure;
    let has_toggles = figure.rows.is_empty() && !figure.controls.is_empty();
    let (text, query) = (use_text(), StoredValue::new(query));
    let site = StoredValue::new(
        cfg!(target_arch = "wasm32")
            .then(site_url)
            .unwrap_or_default(),
    );
    // Nothing is run until a button is pressed.
    let open = move || EmbedForm::of_widget(&query.read_value(), text.locale());
    let embed = move |narrow| {
        let (session, form) = open();
        let form = EmbedForm { narrow, ..form };
        (
            Embed::new(&session, text, &site.read_value(), form),
            session,
        )
    };
    let export = move |narrow| {
        Callback::new(move |()| {
            let (embed, session) = embed(narrow);
            (embed.picture_file(), embed.picture(&session, text))
        })
    };
    let (is_open, button) = (RwSignal::new(false), move || format!("customize-{index}"));
    let on_close = Callback::new(move |()| {
        is_open.set(false);
        focus::after_render(button());
    });
    let dialog = move || {
        let (session, mut form) = is_open.get().then(open)?;
        // The dialog measures the height that the author's changes need.
        form.height.clear();
        Some(view! { <ShareDialog session form on_close /> })
    };
    view! {
        <CopyButton content=Signal::derive(move || embed(false).0.code("")) label=say!(text, EmbedCopy) />
        <SaveButton export=export(false) label=say!(text, EmbedSavePicture) />
        <SaveButton export=export(true) label=say!(text, GallerySaveNarrow) />
        <button type="button" class="link" id=button() aria-haspopup="dialog" on:click=move |_| is_open.set(true)>
            {say!(text, GalleryCustomize)}
        </button>
        {has_toggles.then(|| view! { <p class="quiet">{say!(text, GalleryAsFirstShown)}</p> })}
        {dialog}
    }
}
