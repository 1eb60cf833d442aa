//! The Share dialog. It offers a link, and builds figures for blog posts. A figure is exported as a
//! snippet or a picture.

pub mod destination;
pub mod drafts;
mod fields;
mod figure;
mod link;
mod more;
pub mod output;
pub mod picture;
mod preview;
mod table;

use highwater_diagram::clock_time;
use highwater_i18n::{Text, say};
use highwater_lab::figure::FigureSpec;
use highwater_lab::link::LONGEST;
use highwater_lab::session::Session;
use highwater_lab::snippet::{Draft, Embed, EmbedForm};
use leptos::prelude::*;
use leptos::task;

use super::dialog::Dialog;
use crate::browser::focus;
use crate::i18n::{self, use_text};
use crate::route::{Route, use_route};
use destination::{PublicAddressField, use_destination};
use drafts::with_drafts;
use figure::{FigureKindPicker, FigureOptions};
use link::LinkField;
use more::MoreOptions;
use output::SnippetPanel;
use preview::Preview;

const FIGURE_BUILDER_ID: &str = "share-builder";

/// The state of the figure builder, provided as context to its components.
#[derive(Clone, Copy)]
struct ShareState {
    session: StoredValue<Session>,
    form: RwSignal<EmbedForm>,
    /// Whether the figure came from a link or a picture.
    is_reopened: bool,
    /// The gallery figure in each language, or nothing for the author's own figure.
    translations: StoredValue<Vec<FigureSpec>>,
    /// The translations for the figure's language, which can differ from the dialog's.
    text: ReadSignal<&'static Text>,
    /// The figure built from `form` and the hosting options, without the measured `heights` or the
    /// fallback text.
    embed: Memo<Embed>,
    /// The widget's heights in px as `[blog column, phone]`. Each is `None` until the preview has
    /// measured it.
    heights: RwSignal<[Option<u32>; 2]>,
    /// Whether the preview is waiting for `heights`. Copying the snippet is disabled until both
    /// arrive or it times out.
    measuring: RwSignal<bool>,
    /// The error messages for the current options. Any error disables copying the snippet and
    /// saving the picture.
    errors: RwSignal<Vec<String>>,
}

/// A figure of the gallery that the dialog starts from.
pub struct ReadyFigure {
    /// Until the figure is edited, the snippet can show the gallery's picture with this id while
    /// the widget loads.
    pub id: String,
    /// The figure in each language, in the order of `Locale::ALL`.
    pub translations: Vec<FigureSpec>,
}

fn use_share() -> ShareState {
    expect_context()
}

/// Offers a link to the current view and a builder for blog figures. Without a usable link, it
/// starts in the builder.
#[component]
pub fn ShareDialog(
    /// The session that the figure shows. It is a copy, so playback behind the dialog does not
    /// change the snippet.
    session: Session,
    /// The figure options that the dialog starts with, unless the author has a draft.
    form: EmbedForm,
    /// The key under which the author's changes are kept for the next visit to the dialog.
    draft_key: String,
    /// The link to the page's current view, if it has one.
    #[prop(optional)]
    link: Option<String>,
    /// Starts in the builder even if there is a link.
    #[prop(optional)]
    starts_in_builder: bool,
    /// The gallery figure that `form` came from.
    #[prop(optional)]
    ready: Option<ReadyFigure>,
    /// Runs when the user closes the dialog. The parent must then unmount it.
    on_close: Callback<()>,
    /// Extra controls to add at the end of the "More" section.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let text = use_text();

    // Treat an overlong link as missing, so that the builder opens. It explains the limit and can
    // still save a picture.
    let link = link.filter(|url| url.len() <= LONGEST);
    let pause = session.present().filter(|_| link.is_some());
    let pause_note = pause.map(|now| say!(text, LinkPausedAt, time = clock_time(now.at)));
    let error_note = (!session.errors().is_empty()).then(|| say!(text, ShareScriptErrors));
    let is_building = RwSignal::new(starts_in_builder || link.is_none());
    let build = move |_| {
        is_building.set(true);
        focus::after_render(FIGURE_BUILDER_ID);
    };

    // Leaving the page would lose the draft.
    let gallery_target = with_drafts(|drafts| drafts.get(&draft_key).map(|_| "_blank"));
    let gallery = use_route().href(&Route::Gallery, text.locale());

    // The builder is created only once, when it is first shown, so it can take ownership of these.
    let mut props = Some((session.for_publishing(), form, draft_key, ready, children));
    let builder = move || {
        let (session, form, draft_key, ready, more) = props.take_if(|_| is_building.get())?;
        Some(view! { <FigureBuilder session form draft_key ready more /> })
    };

    view! {
        <Dialog title=say!(text, ShareButton) kind="share" on_close>
            {error_note.map(|note| view! { <p class="share-warning" role="alert">{note}</p> })}
            {link.map(|url| view! { <LinkField url /> })}
            {pause_note.map(|note| view! { <p class="quiet">{note}</p> })}
            <Show when=move || !is_building.get()>
                <div class="share-start">
                    <PublicAddressField />
                    <div class="share-heading">
                        <button type="button" class="btn" on:click=build>
                            {say!(text, EmbedStartFigure)}
                        </button>
                        <a href=gallery.clone() target=gallery_target>{say!(text, GalleryTitle)}</a>
                    </div>
                </div>
            </Show>
            {builder}
        </Dialog>
    }
}

#[component]
fn FigureBuilder(
    session: Session,
    mut form: EmbedForm,
    draft_key: String,
    ready: Option<ReadyFigure>,
    more: Option<Children>,
) -> impl IntoView {
    let destination = use_destination();
    let site = site_url();
    let (id, translations) = ready.map(|ready| (ready.id, ready.translations)).unzip();
    // The gallery's picture is valid only while the figure equals this unedited one.
    let original = id.map(|id| (id, Embed::new(&session, use_text(), &site, form.clone())));

    let draft = with_drafts(|drafts| drafts.get(&draft_key).cloned());
    if let Some(draft) = &draft {
        form = draft.resume(&session, use_text());
    }
    let is_reopened = draft.is_some_and(|draft| draft.is_reopened);
    form.set_platform(destination.platform.get_untracked());

    let session = StoredValue::new(session);
    let form = RwSignal::new(form);
    keep_draft(draft_key, session, form, is_reopened);
    Effect::new(move || form.write().set_platform(destination.platform.get()));

    let text = use_figure_text(form);
    let embed = Memo::new(move |_| {
        let embed = Embed::new(&session.read_value(), text.get(), &site, form.get());
        let embed = embed.with_hosting(&destination.hosting.read());
        match &original {
            Some((id, original)) if embed.has_same_figure(original) => {
                embed.with_gallery_picture(id)
            }
            _ => embed,
        }
    });

    provide_context(ShareState {
        session,
        form,
        is_reopened,
        translations: StoredValue::new(translations.unwrap_or_default()),
        text,
        embed,
        heights: RwSignal::new([None; 2]),
        measuring: RwSignal::new(false),
        errors: RwSignal::new(Vec::new()),
    });

    view! {
        <div class="share-builder" id=FIGURE_BUILDER_ID tabindex="-1">
            <FigureKindPicker />
            <div class="share-columns">
                <div class="share-form">
                    <FigureOptions />
                    <SnippetPanel />
                    <details class="share-more">
                        <summary>{say!(use_text(), EmbedMore)}</summary>
                        <div><MoreOptions />{more.map(|more| more())}</div>
                    </details>
                </div>
                <Preview />
            </div>
        </div>
    }
}

/// Saves the form from the author's first change on. The platform does not count, because it is
/// saved for all figures.
fn keep_draft(
    key: String,
    session: StoredValue<Session>,
    form: RwSignal<EmbedForm>,
    is_reopened: bool,
) {
    let mut opened = form.get_untracked();
    let page_locale = use_text().locale();
    let mut is_changed = false;

    Effect::new(move || {
        let form = form.get();
        opened.set_platform(form.platform);
        is_changed |= form != opened;
        if is_changed {
            let draft = Draft {
                session: session.get_value(),
                form,
                page_locale,
                is_reopened,
            };
            with_drafts(|drafts| drafts.set(&key, draft));
        }
    });
}

/// Loads the translations for the figure's language. While they load, the signal keeps the previous
/// language.
fn use_figure_text(form: RwSignal<EmbedForm>) -> ReadSignal<&'static Text> {
    let (text, set_text) = signal(use_text());
    let locale = Memo::new(move |_| form.read().locale);
    Effect::new(move || {
        let requested = locale.get();
        task::spawn_local(async move {
            // Ignore a failed load here, because the preview requests the same file and reports the
            // error.
            if let Ok(loaded) = i18n::load(requested).await
                && locale.try_get_untracked() == Some(requested)
            {
                set_text.set(loaded);
            }
        });
    });
    text
}

/// The URL of this copy of Highwater, with a trailing slash. Empty in static rendering.
pub fn site_url() -> String {
    if !cfg!(target_arch = "wasm32") {
        return String::new();
    }
    let page = location().href().unwrap_or_default();
    // The origin has no user name or password, which the page's address may have.
    let site = web_sys::Url::new_with_base(use_route().root(), &page);
    site.map_or(page, |url| url.origin() + &url.pathname())
}
