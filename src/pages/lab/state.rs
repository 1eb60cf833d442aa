//! State that belongs to the lab page and not to the session.

use std::sync::Arc;

use highwater_i18n::Text;
use highwater_lab::figure::FigureSpec;
use highwater_lab::link::Tab;
use highwater_lab::session::{Command, Session, naming, views};
use leptos::prelude::*;

use super::panels::PANELS_SELECTOR;
use crate::browser::{focus, scroll};
use crate::i18n::{Language, use_language};
use crate::store::Lab;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Modal {
    Picker,
    Settings,
    Compare,
    Share,
    /// Share, starting in its figure builder.
    Figure,
}

impl Modal {
    /// The id of the button that opens this dialog.
    pub fn button_id(self) -> &'static str {
        match self {
            Modal::Picker => "open-picker",
            Modal::Settings => "open-settings",
            Modal::Compare => "open-compare",
            Modal::Share | Modal::Figure => "open-share",
        }
    }
}

#[derive(Clone, Copy)]
pub struct Page {
    pub lab: Lab,
    language: Language,
    /// The tab on screen, without the view that Details shows.
    pub panel: Memo<Tab>,
    /// Whether run B is open.
    pub comparing: Memo<bool>,
    /// The name of the scenario, or the title of the open figure.
    pub name: Memo<String>,
    pub modal: RwSignal<Option<Modal>>,
    /// A message about a file, paste or recording, and the script open at the time. A change of
    /// script hides the message.
    error: RwSignal<Option<(String, Arc<str>)>>,
    /// The link that the user has just opened, until its figure has been read.
    pub opened_link: RwSignal<Option<String>>,
    /// The figure that a link or a picture opened, and the [`Session::script_id`] of its run.
    opened_figure: RwSignal<Option<(FigureSpec, u64)>>,
    /// The figure from [`Page::set_figure`], while its script is open.
    pub figure: Memo<Option<FigureSpec>>,
    /// The length of the current link, with its comments, if it is too long to share.
    pub oversized_link: RwSignal<Option<usize>>,
    /// Whether the history entry was made only to bring a paste or a drop from the front page. The
    /// next entry replaces it, so that Back returns to the front page.
    pub is_entry_temporary: StoredValue<bool>,
}

impl Page {
    pub fn new(lab: Lab) -> Page {
        let language = use_language();
        let comparing = Memo::new(move |_| lab.run_b.read().is_some());

        let panel = lab.select(|session| match views::tab(session) {
            Tab::Details(_) => Tab::Details(None),
            tab => tab,
        });

        let modal = RwSignal::new(None);
        restore_focus_on_close(modal);

        let opened_figure = RwSignal::new(None);
        let script_id = lab.select(Session::script_id);
        let figure = Memo::new(move |_| {
            let (figure, id): (FigureSpec, u64) = opened_figure.get()?;
            (id == script_id.get()).then_some(figure)
        });
        let name = Memo::new(move |_| match figure.get() {
            Some(figure) if !figure.heading.is_empty() => figure.heading,
            _ => lab.with_content(|session| naming::name(language.text(), session)),
        });

        Page {
            lab,
            language,
            panel,
            comparing,
            name,
            modal,
            error: RwSignal::new(None),
            opened_link: RwSignal::new(None),
            opened_figure,
            figure,
            oversized_link: RwSignal::new(None),
            is_entry_temporary: StoredValue::new(false),
        }
    }

    /// Shows a message until it is replaced or the script changes.
    pub fn set_error(self, message: Option<String>) {
        self.error
            .set(message.map(|message| (message, self.lab.script.get_untracked())));
    }

    /// The message from [`Page::set_error`], unless the script has changed since. Reactive.
    pub fn error(self) -> Option<String> {
        let (message, script) = self.error.get()?;
        (script == self.lab.script.get()).then_some(message)
    }

    /// Shows a figure's title and caption until they are replaced or another script is opened.
    pub fn set_figure(self, figure: Option<FigureSpec>) {
        let script_id = self.lab.peek(Session::script_id);
        self.opened_figure
            .set(figure.map(|figure| (figure, script_id)));
    }

    pub fn select(self, panel: Tab) {
        if self.panel.get_untracked() != panel {
            self.lab.dispatch(Command::OpenTab(Some(panel)));
        }
    }

    /// Leaves Script or Details for the run's default diagram.
    pub fn show_diagram(self) {
        if !self.panel.get_untracked().is_diagram() {
            self.lab.dispatch(Command::OpenTab(None));
        }
    }

    /// Opens the editor, and scrolls to it.
    pub fn reveal_script(self) {
        self.select(Tab::Script);
        request_animation_frame(|| scroll::to_each(&[PANELS_SELECTOR]));
    }

    /// The current language's translations, untracked. Call it inside long-lived handlers, because
    /// the language can change.
    pub fn text(self) -> &'static Text {
        untrack(|| self.language.text())
    }
}

/// Returns the focus to a dialog's button when the dialog closes.
fn restore_focus_on_close(modal: RwSignal<Option<Modal>>) {
    Effect::watch(
        move || modal.get(),
        |open, before, _| {
            if let (None, Some(Some(closed))) = (open, before) {
                focus::after_render(closed.button_id());
            }
        },
        false,
    );
}

pub fn use_page() -> Page {
    expect_context()
}
