//! The lab's Share dialog, which extends [`ShareDialog`] with a button that saves the script, and
//! the figures that links and pictures bring to it.

use highwater_i18n::say;
use highwater_lab::link::widget::caption_lines;
use highwater_lab::link::{CORRECTIONS, DetailView, Tab};
use highwater_lab::session::Session;
use highwater_lab::snippet::{Draft, Drafts, EmbedForm, FigureKind};
use highwater_summary::scenes::FetchRows;
use leptos::prelude::*;

use super::address;
use super::files::SaveScriptButton;
use super::state::{Modal, Page, use_page};
use crate::components::share::ShareDialog;
use crate::components::share::drafts::with_drafts;
use crate::i18n::use_text;

/// Makes Share start a new figure of the open scenario.
pub fn discard_draft(page: Page) {
    with_drafts(|drafts| page.lab.peek(|session| drafts.discard(session)));
}

/// Reads the draft of the figure that the page shows, if it shows one.
pub fn with_shown_draft<T>(page: Page, read: impl FnOnce(&Draft, &Session) -> T) -> Option<T> {
    page.figure.get_untracked()?;
    page.lab.peek(|session| {
        with_drafts(|drafts| Some(read(drafts.get(&Drafts::key(session))?, session)))
    })
}

/// Passes the figure of each [`Page::opened_link`] to Share and to the page, once the link's run
/// has loaded.
pub fn open_figures(page: Page) {
    let lab = page.lab;
    let is_loading = lab.select(|session| session.wanted_recording().is_some());
    Effect::new(move || {
        let Some(link) = page.opened_link.get() else {
            return;
        };
        if is_loading.get() {
            return;
        }
        page.opened_link.set(None);

        let form = with_drafts(|drafts| {
            let session = lab.peek(Session::clone);
            let locale = page.text().locale();
            Some(drafts.open(&link, &session, locale)?.form.clone())
        });
        page.set_figure(form.map(|form| form.figure));
    });

    // A caption may refer to a row by its number, so Story has the rows of the open figure.
    Effect::new(move |old: Option<FetchRows>| {
        let figure = page.figure.get();
        let fetch_rows = figure.map(|it| it.fetch_rows).unwrap_or_default();
        if fetch_rows != old.unwrap_or_default() {
            lab.update(|session| session.set_fetch_rows(fetch_rows));
        }
        fetch_rows
    });
}

/// Shows the caption of the figure that a link or a picture opened, and a button that opens the
/// figure in Share.
#[component]
pub fn FigureNotice() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    move || {
        let figure = page.figure.get()?;
        let texts = [&figure.heading, &figure.caption, &figure.rows];
        if texts.iter().all(|words| words.is_empty()) {
            return None;
        }

        // A link does not say whether its settings are still the author's, so only a change made
        // here is certain.
        let opened_with = page.lab.settings.get_untracked();
        // A running cluster's caption says what to press, so no setting outdates it.
        let is_task = figure.has_buttons();
        let label = move || {
            if is_task || *page.lab.settings.read() == opened_with {
                say!(text, CaptionPublished)
            } else {
                say!(text, CaptionOriginal)
            }
        };

        // The lab draws the brokers with their ids.
        let names = figure.broker_names.iter().map(|(broker, name)| {
            let sentence = say!(text, CaptionBrokerName, name, broker);
            say!(text, FullStop, sentence)
        });
        let names = text.sentences(names);
        let lines = caption_lines(&figure.caption).into_iter();
        let lines = lines.map(|line| view! { <span class="share-caption">{line}" "</span> });

        Some(view! {
            <div class="lab-row share-opened">
                <span>
                    <b hidden=figure.caption.is_empty()>{label}</b>" "
                    {lines.collect_view()}{names}
                </span>
                <button
                    type="button"
                    class="link"
                    aria-haspopup="dialog"
                    on:click=move |_| page.modal.set(Some(Modal::Figure))
                >
                    {say!(text, GalleryCustomize)}
                </button>
            </div>
        })
    }
}

#[component]
pub fn LabShareDialog(#[prop(optional)] starts_in_builder: bool) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    // The link has this instant, so the screen behind the dialog keeps it too.
    page.lab.update(Session::pause_live_play);
    let session = page.lab.peek(Session::clone);
    let draft_key = Drafts::key(&session);

    let kind = match session.tab {
        Some(Tab::Details(Some(DetailView::Matrix))) => FigureKind::Table,
        _ => FigureKind::of(&session),
    };
    let form = EmbedForm::first_choices(&session, kind, text.locale());

    let on_close = Callback::new(move |()| {
        if let Some(edited) = with_shown_draft(page, |draft, _| draft.form.figure.clone()) {
            page.set_figure(Some(edited));
        }
        page.modal.set(None);
    });

    let link = address::base() + &address::link(page, &session);
    let corrections = CORRECTIONS.lines().filter(|line| !line.starts_with('#'));
    view! {
        <ShareDialog session form draft_key link starts_in_builder on_close>
            <div class="share-heading"><h3>{say!(text, Script)}</h3><SaveScriptButton /></div>
            <details class="quiet">
                <summary>{say!(text, LinkChanges)}</summary>
                <p>{say!(text, LinkChangesAbout)}</p>
                {corrections.map(|line| view! { <p lang="en">{line}</p> }).collect_view()}
            </details>
        </ShareDialog>
    }
}
