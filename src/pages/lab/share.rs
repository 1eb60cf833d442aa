//! The lab's Share dialog. It extends [`ShareDialog`] with a button that saves the script.

use highwater_i18n::say;
use highwater_lab::link::CORRECTIONS;
use highwater_lab::session::Session;
use highwater_lab::snippet::{EmbedForm, FigureKind};
use leptos::prelude::*;

use super::address;
use super::files::SaveScriptButton;
use super::state::{DetailView, Tab, use_page};
use crate::components::share::ShareDialog;
use crate::i18n::use_text;

#[component]
pub fn LabShareDialog() -> impl IntoView {
    let (page, text) = (use_page(), use_text());
    let session = page.lab.peek(Session::clone);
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
        form.style = session.style.unwrap_or(form.style);
    }
    let on_close = Callback::new(move |()| page.modal.set(None));
    let corrections = CORRECTIONS.lines().filter(|line| !line.starts_with('#'));
    view! {
        <ShareDialog session form link=address::link(page) on_close>
            <div class="share-heading"><h3>{say!(text, Script)}</h3><SaveScriptButton /></div>
            <details class="quiet">
                <summary>{say!(text, LinkChanges)}</summary>
                <p>{say!(text, LinkChangesAbout)}</p>
                {corrections.map(|line| view! { <p lang="en">{line}</p> }).collect_view()}
            </details>
        </ShareDialog>
    }
}
