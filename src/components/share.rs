//! The Share dialog: a link, and a figure for a post as a snippet or a picture.

mod fields;
mod figure;
mod link;
mod more;
mod output;
pub mod picture;
mod preview;
mod table;

use highwater_i18n::{Text, say};
use highwater_lab::session::Session;
use highwater_lab::snippet::{Embed, EmbedForm};
use leptos::prelude::*;
use leptos::task;

use super::dialog::Dialog;
use crate::i18n::{self, use_text};
use crate::route::use_route;
use figure::{FigureOptions, Kinds};
use link::Link;
use more::MoreOptions;
use output::Output;
use preview::Preview;

/// The state that the parts of the dialog share, as context.
#[derive(Clone, Copy)]
struct Share {
    session: StoredValue<Session>,
    form: RwSignal<EmbedForm>,
    /// The messages in the figure's language.
    text: ReadSignal<&'static Text>,
    /// The figure, before it is fitted to its measured heights.
    embed: Memo<Embed>,
    /// The heights that the preview has measured, in a blog column and on a phone.
    heights: RwSignal<[Option<u32>; 2]>,
    /// Whether the preview has yet to report them.
    measuring: RwSignal<bool>,
    /// The errors in the options.
    errors: RwSignal<Vec<String>>,
}

fn use_share() -> Share {
    expect_context()
}

/// Opens as a modal dialog when it is mounted.
#[component]
pub fn ShareDialog(
    /// The run to make a figure of. It is a copy, so playback behind the dialog does not change the snippet.
    session: Session,
    /// The first choices.
    form: EmbedForm,
    /// The link to the page's current view, if it has one.
    #[prop(optional)]
    link: Option<String>,
    /// Runs when the dialog should be removed.
    on_close: Callback<()>,
    /// Further content for the end of "More".
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let (session, form, site) = (StoredValue::new(session), RwSignal::new(form), site_url());
    let text = use_figure_text(form);
    provide_context(Share {
        session,
        form,
        text,
        embed: Memo::new(move |_| Embed::new(&session.read_value(), text.get(), &site, form.get())),
        heights: RwSignal::new([None; 2]),
        measuring: RwSignal::new(false),
        errors: RwSignal::new(Vec::new()),
    });
    view! {
        <Dialog title=say!(use_text(), ShareButton) kind="share" on_close>
            {link.map(|url| view! { <Link url /> })}
            <Kinds />
            <div class="share-columns">
                <div class="share-form">
                    <FigureOptions />
                    <Output />
                    <details class="share-more">
                        <summary>{say!(use_text(), EmbedMore)}</summary>
                        <div><MoreOptions />{children.map(|children| children())}</div>
                    </details>
                </div>
                <Preview />
            </div>
        </Dialog>
    }
}

/// The messages in the figure's language. The previous ones stay until they have loaded.
fn use_figure_text(form: RwSignal<EmbedForm>) -> ReadSignal<&'static Text> {
    let (text, set_text) = signal(use_text());
    let locale = Memo::new(move |_| form.read().locale);
    Effect::new(move || {
        let requested = locale.get();
        task::spawn_local(async move {
            // The preview loads the same file and reports a failure.
            if let Ok(loaded) = i18n::load(requested).await
                && locale.try_get_untracked() == Some(requested)
            {
                set_text.set(loaded);
            }
        });
    });
    text
}

/// The URL of this copy of Highwater, with a trailing slash.
pub fn site_url() -> String {
    let page = location().href().unwrap_or_default();
    web_sys::Url::new_with_base(use_route().root(), &page).map_or(page, |url| url.href())
}
