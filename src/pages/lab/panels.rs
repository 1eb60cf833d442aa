//! The row of tabs below the stage, and the panel that it selects.

use highwater_diagram::view::TimelineView;
use highwater_i18n::{Text, say};
use highwater_lab::session::{Command, Session};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::details::DetailsTab;
use super::script::ScriptView;
use super::state::use_page;
use crate::browser::focus;
use crate::components::messages::MessagesView;
use crate::components::timelines::Timelines;
use crate::components::timelines::charts::ChartsView;
use crate::i18n::use_text;

/// Matches the tabs and their panel.
pub const PANELS_SELECTOR: &str = ".lab-panels";
const UNDO_ICON: &str = "M5 2 2 5l3 3M2 5h6.5a3.5 3.5 0 0 1 0 7H5";
const REDO_ICON: &str = "m9 2 3 3-3 3m3-3H5.5a3.5 3.5 0 0 0 0 7H9";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Panel {
    Timeline(TimelineView),
    Messages,
    Script,
    Details,
}

impl Panel {
    /// The panels in the order of their tabs.
    const ALL: [Panel; 6] = [
        Panel::Timeline(TimelineView::Charts),
        Panel::Timeline(TimelineView::Story),
        Panel::Timeline(TimelineView::Steps),
        Panel::Messages,
        Panel::Script,
        Panel::Details,
    ];

    fn name(self) -> &'static str {
        match self {
            Panel::Timeline(view) => view.name(),
            Panel::Messages => "messages",
            Panel::Script => "script",
            Panel::Details => "details",
        }
    }

    fn label(self, text: &Text) -> String {
        match self {
            Panel::Timeline(view) => view.label(text),
            Panel::Messages => say!(text, TabMessages),
            Panel::Script => say!(text, Script),
            Panel::Details => say!(text, LabTabDetails),
        }
    }

    /// The DOM id of the panel's tab.
    pub fn tab_id(self) -> String {
        format!("tab-{}", self.name())
    }
}

#[component]
pub fn Panels() -> impl IntoView {
    let page = use_page();

    let content = move || match page.panel.get() {
        Panel::Timeline(TimelineView::Charts) => view! { <ChartsView folds_gap=true /> }.into_any(),
        Panel::Timeline(_) => {
            view! { <Timelines has_switch=false folds_legend=true opens_at_playhead=true /> }
                .into_any()
        }
        Panel::Messages => view! { <MessagesView /> }.into_any(),
        Panel::Script => view! { <ScriptView /> }.into_any(),
        Panel::Details => view! { <DetailsTab /> }.into_any(),
    };

    view! {
        <div class="lab-panels">
            <div class="lab-tabbar"><Tabs /><UndoButtons /></div>
            <div
                class="lab-panel"
                data-panel=move || page.panel.get().name()
                role="tabpanel"
                aria-labelledby=move || page.panel.get().tab_id()
            >
                {content}
            </div>
        </div>
    }
}

#[component]
fn Tabs() -> impl IntoView {
    let page = use_page();
    let text = use_text();

    let keydown = move |event: KeyboardEvent| {
        let count = Panel::ALL.len();
        let current = Panel::ALL.iter().position(|it| *it == page.panel.get());
        let current = current.unwrap_or_default();
        let next = match event.key().as_str() {
            _ if event.alt_key() => return,
            "ArrowRight" => current + 1,
            "ArrowLeft" => current + count - 1,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };

        event.prevent_default();
        let panel = Panel::ALL[next % count];
        page.select(panel);
        focus::after_render(panel.tab_id());
    };

    let tab = move |panel: Panel| {
        let selected = move || page.panel.get() == panel;
        view! {
            <button
                type="button"
                role="tab"
                id=panel.tab_id()
                aria-selected=move || selected().to_string()
                tabindex=move || if selected() { 0 } else { -1 }
                on:click=move |_| page.select(panel)
            >
                {panel.label(text)}
            </button>
        }
    };

    view! {
        <div role="tablist" aria-label=say!(text, LabTabs) on:keydown=keydown>
            {Panel::ALL.map(tab)}
        </div>
    }
}

#[component]
fn UndoButtons() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let button = |command: Command, enabled: Memo<bool>, label: String, icon: &'static str| {
        view! {
            <button
                type="button"
                class="btn plain"
                title=label.clone()
                aria-label=label
                aria-disabled=move || (!enabled.get()).to_string()
                on:click=move |_| lab.dispatch(command.clone())
            >
                <svg viewBox="0 0 14 14" aria-hidden="true"><path d=icon /></svg>
            </button>
        }
    };

    let can_undo = lab.select(Session::can_undo);
    let can_redo = lab.select(Session::can_redo);
    [
        button(Command::Undo, can_undo, say!(text, Undo), UNDO_ICON),
        button(Command::Redo, can_redo, say!(text, Redo), REDO_ICON),
    ]
}
