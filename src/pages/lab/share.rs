//! The lab's Share dialog. It extends [`ShareDialog`] with a button that saves the script.

use highwater_i18n::say;
use highwater_lab::link::CORRECTIONS;
use highwater_lab::session::{Origin, Session};
use highwater_lab::snippet::{Draft, EmbedForm, FigureKind};
use leptos::prelude::*;

use super::address;
use super::files::SaveScriptButton;
use super::state::{DetailView, Page, Tab, use_page};
use crate::components::share::{ShareDialog, drafts};
use crate::i18n::use_text;

/// Names the scenario or recording that was opened last, so that a figure survives edits but stays with its scenario.
fn draft_key(session: &Session) -> String {
    match (session.wanted_recording(), session.origin()) {
        (Some(id), _) | (None, &Origin::Library(id)) => id.to_owned(),
        (None, Origin::Recording(recording)) => recording.id.clone(),
    }
}

/// Replaces the figure that Share shows for the open scenario. With `None`, Share starts a new one.
pub fn set_draft(page: Page, draft: Option<Draft>) {
    drafts::set(&page.lab.peek(draft_key), draft);
}

#[component]
pub fn LabShareDialog() -> impl IntoView {
    let (page, text) = (use_page(), use_text());
    let session = page.lab.peek(Session::clone);
    let draft_key = draft_key(&session);
    let kind = match page.tab.get_untracked() {
        Tab::Details if page.detail.get_untracked() == Some(DetailView::Matrix) => {
            FigureKind::Table
        }
        Tab::Cluster => FigureKind::Cluster,
        _ => FigureKind::of(&session),
    };
    let mut form = EmbedForm::new(text.locale());
    form.choose_kind(kind, &session);
    if kind == FigureKind::Story {
        form.timeline_view = session.timeline_view.unwrap_or(form.timeline_view);
    }
    let on_close = Callback::new(move |()| page.modal.set(None));
    let corrections = CORRECTIONS.lines().filter(|line| !line.starts_with('#'));
    view! {
        <ShareDialog session form draft_key link=address::link(page) on_close>
            <div class="share-heading"><h3>{say!(text, Script)}</h3><SaveScriptButton /></div>
            <details class="quiet">
                <summary>{say!(text, LinkChanges)}</summary>
                <p>{say!(text, LinkChangesAbout)}</p>
                {corrections.map(|line| view! { <p lang="en">{line}</p> }).collect_view()}
            </details>
        </ShareDialog>
    }
}
