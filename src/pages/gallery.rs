//! The interactive parts of the gallery page: the destination form and each figure's
//! buttons.

use highwater_i18n::say;
use highwater_lab::link::widget;
use highwater_lab::snippet::{Embed, EmbedForm, LessonStep};
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

use crate::browser::focus;
use crate::components::copy_button::CopyButton;
use crate::components::share::destination::{
    PlatformField, PublicAddressField, SelfHostingField, use_destination,
};
use crate::components::share::output::SetupFileView;
use crate::components::share::picture::SavePictureButton;
use crate::components::share::{ReadyFigure, ShareDialog, site_url};
use crate::i18n::use_text;

/// The values of `EmbedForm::narrow`: a blog's column and a phone's.
const WIDE: bool = false;
const NARROW: bool = true;

/// The DOM id of the element in which [`DestinationForm`] is mounted.
pub const DESTINATION_FORM_ID: &str = "destination";

/// The DOM id of the element in which a figure's [`FigureButtons`] are mounted. Its `data-item` has
/// their [`GalleryItem`].
pub fn figure_buttons_id(index: usize) -> String {
    format!("actions-{index}")
}

/// A figure or a walkthrough, as the static page passes it to its buttons.
#[derive(Serialize, Deserialize)]
pub struct GalleryItem {
    /// Its id in `gallery/figures.toml`.
    pub id: String,
    /// The query strings that make `embed.html` show the figure, in the order of `Locale::ALL` and
    /// separated by spaces.
    pub queries: String,
    /// The lesson step, for a walkthrough. The figure is then its picture.
    pub step: Option<LessonStep>,
}

impl GalleryItem {
    /// Reads the item at `index` from the static page. Returns `None` after the last one.
    pub fn read(index: usize) -> Option<GalleryItem> {
        let element = document().get_element_by_id(&figure_buttons_id(index))?;
        serde_json::from_str(&element.get_attribute("data-item")?).ok()
    }
}

/// Lets the user choose the publishing platform and the hosting URLs for every snippet in the
/// gallery.
#[component]
pub fn DestinationForm() -> impl IntoView {
    let destination = use_destination();
    let text = use_text();

    // Hide the instructions if the platform needs a picture: they name one figure's file, so the
    // Share dialog shows them.
    let is_live = Memo::new(move |_| !destination.platform.get().needs_picture());
    let is_self_hosted =
        Signal::derive(move || is_live.get() && destination.hosting.read().own_files);
    let setup = Signal::derive(move || {
        let addresses = destination.hosting.read().addresses(&site_url());
        addresses.setup_file(destination.platform.get())
    });

    view! {
        <div class="share-fields">
            <PlatformField />
            <p class="quiet" hidden=move || !is_live.get()>
                {move || text.fill(destination.platform.get().instructions_key(), &[])}
            </p>
            <div hidden=move || !is_live.get()><SelfHostingField /></div>
            <PublicAddressField is_optional=is_self_hosted />
            <SetupFileView setup />
        </div>
    }
}

/// The buttons of a gallery figure, which copy its snippet, save its picture or open it in the
/// Share dialog.
#[component]
pub fn FigureButtons(item: GalleryItem) -> impl IntoView {
    let GalleryItem { id, queries, step } = item;
    let destination = use_destination();
    let text = use_text();

    let query = queries.split(' ').nth(text.locale() as usize);
    let query = query.unwrap_or_default().to_owned();
    let figure = widget::read(&query).figure;
    let has_toggles = figure.rows.is_empty() && !figure.controls.is_empty();
    let id = StoredValue::new(id);
    let query = StoredValue::new(query);
    let is_walkthrough = step.is_some();
    let step = StoredValue::new(step);

    // A closure, so that the figure's scenario is not simulated until a button is pressed.
    let simulate = move || {
        let (session, mut form) = EmbedForm::of_widget(&query.read_value(), text.locale());
        if let Some(step) = step.get_value() {
            form.embed_step(step);
        }
        (session, form)
    };
    let embed = move |narrow| {
        let (session, mut form) = simulate();
        form.platform = destination.platform.get_untracked();
        form.narrow = narrow;
        let embed = Embed::new(&session, text, &site_url(), form);
        (
            embed.with_hosting(&destination.hosting.read_untracked()),
            session,
        )
    };

    let code = Signal::derive(move || {
        let (embed, session) = embed(WIDE);
        let embed = embed.with_gallery_picture(&id.read_value());
        embed.with_fallback_text(&session, text).code()
    });
    let export = move |narrow| {
        Callback::new(move |()| {
            let (embed, session) = embed(narrow);
            (embed.picture_file_name(), embed.picture(&session, text))
        })
    };

    let is_open = RwSignal::new(false);
    let button_id = move || format!("customize-{}", id.get_value());
    let on_close = Callback::new(move |()| {
        is_open.set(false);
        focus::after_render(button_id());
    });
    let dialog = move || {
        if !is_open.get() {
            return None;
        }

        let (session, mut form) = simulate();
        // Drop the gallery's preset height, so that the dialog measures the height of the
        // customized figure.
        form.height.clear();
        let translations = queries.split(' ').map(|query| widget::read(query).figure);
        let ready = ReadyFigure {
            id: id.get_value(),
            translations: translations.collect(),
        };
        Some(view! { <ShareDialog session form draft_key=id.get_value() ready on_close /> })
    };

    // If the platform needs a picture, the copy button opens the Share dialog, which says to upload
    // the picture first.
    let needs_picture = move || destination.platform.get().needs_picture();
    let copy_in_dialog = move || {
        view! {
            <button
                type="button"
                class="btn"
                aria-haspopup="dialog"
                on:click=move |_| is_open.set(true)
            >
                {format!("{}…", say!(text, EmbedCopy))}
            </button>
        }
    };

    // The form calls the public address optional beside the widget files, but a walkthrough is not
    // among them.
    let loads_locally = move || {
        is_walkthrough
            && !needs_picture()
            && destination.hosting.read().own_files
            && destination.public_site_url() == Ok(None)
    };

    view! {
        <Show when=loads_locally>
            <p class="share-warning" role="note">{say!(text, GalleryNeedsAddress)}</p>
        </Show>
        <fieldset
            class="contents"
            role="none"
            disabled=move || !destination.has_valid_urls(!needs_picture())
        >
            <Show when=move || !needs_picture() fallback=copy_in_dialog>
                <CopyButton content=code label=say!(text, EmbedCopy) />
            </Show>
            {(!is_walkthrough).then(|| view! {
                <SavePictureButton export=export(WIDE) label=say!(text, EmbedSavePicture) />
                <SavePictureButton export=export(NARROW) label=say!(text, GallerySaveNarrow) />
            })}
        </fieldset>
        <button
            type="button"
            class="link"
            id=button_id()
            aria-haspopup="dialog"
            on:click=move |_| is_open.set(true)
        >
            {say!(text, GalleryCustomize)}
        </button>
        {has_toggles.then(|| view! { <p class="quiet">{say!(text, GalleryAsFirstShown)}</p> })}
        {is_walkthrough.then(|| view! {
            <p class="quiet" hidden=move || !destination.hosting.read().own_files>
                {say!(text, EmbedNeedsSite)}
            </p>
        })}
        {dialog}
    }
}
