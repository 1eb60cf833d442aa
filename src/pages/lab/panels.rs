//! The row of tabs below the stage, and the panel that it selects.

use highwater_diagram::view::TimelineView;
use highwater_i18n::{Text, say};
use highwater_lab::link::Tab;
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

/// The tabs, from left to right.
const TABS: [Tab; 6] = [
    Tab::Timeline(TimelineView::Charts),
    Tab::Timeline(TimelineView::Story),
    Tab::Timeline(TimelineView::Steps),
    Tab::Messages,
    Tab::Script,
    Tab::Details(None),
];

fn tab_label(text: &Text, tab: Tab) -> String {
    match tab {
        Tab::Timeline(view) => view.label(text),
        Tab::Messages => say!(text, TabMessages),
        Tab::Script => say!(text, Script),
        Tab::Details(_) => say!(text, LabTabDetails),
    }
}

/// The DOM id of a tab's button.
pub fn tab_id(tab: Tab) -> String {
    format!("tab-{}", tab.name())
}

#[component]
pub fn Panels() -> impl IntoView {
    let page = use_page();

    let content = move || match page.panel.get() {
        Tab::Timeline(TimelineView::Charts) => view! { <ChartsView folds_gap=true /> }.into_any(),
        Tab::Timeline(_) => view! {
            <Timelines has_switch=false folds_legend=true opens_at_playhead=true names_runs=true />
        }
        .into_any(),
        Tab::Messages => view! { <MessagesView /> }.into_any(),
        Tab::Script => view! { <ScriptView /> }.into_any(),
        Tab::Details(_) => view! { <DetailsTab /> }.into_any(),
    };

    view! {
        <div class="lab-panels">
            <div class="lab-tabbar"><Tabs /><UndoButtons /></div>
            <div
                class="lab-panel"
                data-panel=move || page.panel.get().name()
                role="tabpanel"
                aria-labelledby=move || tab_id(page.panel.get())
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
        let count = TABS.len();
        let current = TABS.iter().position(|it| *it == page.panel.get());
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
        let panel = TABS[next % count];
        page.select(panel);
        focus::after_render(tab_id(panel));
    };

    let tab = move |panel: Tab| {
        let selected = move || page.panel.get() == panel;
        view! {
            <button
                type="button"
                role="tab"
                id=tab_id(panel)
                aria-selected=move || selected().to_string()
                tabindex=move || if selected() { 0 } else { -1 }
                on:click=move |_| page.select(panel)
            >
                {tab_label(text, panel)}
            </button>
        }
    };

    view! {
        <div role="tablist" aria-label=say!(text, LabTabs) on:keydown=keydown>
            {TABS.map(tab)}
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
