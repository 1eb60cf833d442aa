//! The short answer with what stands around it, and the dialog of the full verdict.

use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Session, naming};
use highwater_lab::short_answer::ShortAnswer;
use leptos::prelude::*;

use super::dialog::Dialog;
use super::share::FigureNotice;
use super::sidebar::ModalButton;
use super::state::{Modal, use_page};
use crate::components::prevention::PreventedByLine;
use crate::components::remark::SettingChangeRemark;
use crate::components::run_warnings::RunWarnings;
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::short::ShortVerdict;
use crate::i18n::use_text;

pub const ANSWER_SELECTOR: &str = ".lab-answer";
/// The full verdict has the other fixes.
const MAX_FIXES: usize = 2;

/// It has a room of its own, so that no change of its words moves a control.
#[component]
pub fn Answer() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let answer = move |session: &Session| ShortAnswer::for_lab(text, session);
    let progress = lab.select(|session| (!session.is_live()).then(|| session.progress()));
    let has_errors = lab.select(|session| !session.errors().is_empty());
    let hint = lab.select(move |session| session.hint(text));

    let is_settled = move || progress.get().is_some_and(|it| it != Progress::Playing);
    view! {
        <div class="lab-answer">
            <FigureNotice />
            <RunWarnings only=WarningSeverity::Warning />
            <Show when=move || lab.with_content(naming::is_shortened)>
                <p class="quiet" role="note">{say!(text, ScenarioShortened)}</p>
            </Show>
            <Show when=move || progress.get() == Some(Progress::Midway)>
                <small class="verdict-label">{say!(text, EndResultAhead)}</small>
            </Show>
            <ShortVerdict answer>
                <ModalButton modal=Modal::Verdict class="link">{say!(text, VerdictExpand)}</ModalButton>
            </ShortVerdict>
            <Show when=is_settled><SettingChangeRemark /></Show>
            <Show when=move || !has_errors.get()><PreventedByLine limit=MAX_FIXES /></Show>
            <p class="lab-hint" role="status" aria-label=say!(text, RecipeLabel)>{hint}</p>
        </div>
    }
}

#[component]
pub fn VerdictDialog() -> impl IntoView {
    let page = use_page();

    // The reply to a fix is behind the dialog.
    let revision = page.lab.select(Session::revision);
    Effect::watch(
        move || revision.get(),
        move |_, _, _| page.modal.set(None),
        false,
    );

    view! {
        <Dialog title=say!(use_text(), VerdictExpand) kind="verdict">
            <div class="verdict" class:verdict-pair=page.comparing><FullVerdict /></div>
        </Dialog>
    }
}
