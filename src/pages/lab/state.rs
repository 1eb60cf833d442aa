//! State that belongs to the lab page and not to the session.

use std::sync::Arc;

use highwater_i18n::Text;
use leptos::ev;
use leptos::prelude::*;

use crate::browser::focus;
use crate::browser::observe::on_window;
use crate::i18n::{Language, use_language};
use crate::store::Lab;

/// The cluster and three open timelines fit side by side from this window width, in px.
const TWO_COLUMNS: f64 = 1080.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tab {
    Cluster,
    Timelines,
    Messages,
    Records,
    Events,
    Script,
    Matrix,
    Inspector,
    Recording,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Modal {
    Picker,
    Settings,
    Compare,
    Share,
    Embed,
}

impl Modal {
    /// The id of the toolbar button that leads to this dialog.
    pub fn button_id(self) -> &'static str {
        match self {
            Modal::Picker => "open-picker",
            Modal::Settings => "open-settings",
            Modal::Compare => "open-compare",
            Modal::Share | Modal::Embed => "open-share",
        }
    }
}

#[derive(Clone, Copy)]
pub struct Page {
    pub lab: Lab,
    language: Language,
    chosen_tab: RwSignal<Tab>,
    pub tab: Memo<Tab>,
    /// Whether the cluster has its own column. Otherwise it is a tab.
    pub split: Memo<bool>,
    pub modal: RwSignal<Option<Modal>>,
    /// A problem with a file, paste or recording, and the script that was open afterwards.
    error: RwSignal<Option<(String, Arc<str>)>>,
    /// The length of the current link, if it is too long for the address bar.
    pub oversized_link: RwSignal<Option<usize>>,
}

impl Page {
    pub fn new(lab: Lab) -> Page {
        let is_wide =
            || window().inner_width().ok().and_then(|width| width.as_f64()) >= Some(TWO_COLUMNS);
        let wide = RwSignal::new(is_wide());
        on_window(ev::resize, move |_| wide.set(is_wide()));
        let split = Memo::new(move |_| wide.get() && lab.run_b.read().is_none());
        let chosen_tab = RwSignal::new(if is_wide() {
            Tab::Timelines
        } else {
            Tab::Cluster
        });
        // The messages view is part of a link, so the session decides whether it is open.
        let flags = lab.select(|session| (session.messages, session.recording().is_some()));
        let tab = Memo::new(move |_| match (chosen_tab.get(), flags.get()) {
            (_, (true, _)) => Tab::Messages,
            (Tab::Messages, _) | (Tab::Recording, (_, false)) => Tab::Timelines,
            (Tab::Cluster, _) if split.get() => Tab::Timelines,
            (tab, _) => tab,
        });
        let (modal, error) = (RwSignal::new(None::<Modal>), RwSignal::new(None));
        Effect::watch(
            move || modal.get(),
            |open, before, _| {
                if let (None, Some(Some(closed))) = (open, before) {
                    focus::after_render(closed.button_id());
                }
            },
            false,
        );
        Page {
            lab,
            language: use_language(),
            chosen_tab,
            tab,
            split,
            modal,
            error,
            oversized_link: RwSignal::new(None),
        }
    }

    /// Shows a message until it is replaced or the script changes.
    pub fn report(self, message: Option<String>) {
        self.error
            .set(message.map(|message| (message, self.lab.script.get_untracked())));
    }

    /// The reported message. Reactive.
    pub fn error(self) -> Option<String> {
        let (message, script) = self.error.get()?;
        (script == self.lab.script.get()).then_some(message)
    }

    pub fn show(self, tab: Tab) {
        self.chosen_tab.set(tab);
        self.lab
            .update(|session| session.messages = tab == Tab::Messages);
    }

    /// The current messages, for handlers that outlive a change of language.
    pub fn text(self) -> &'static Text {
        untrack(|| self.language.text())
    }
}

pub fn use_page() -> Page {
    expect_context()
}
