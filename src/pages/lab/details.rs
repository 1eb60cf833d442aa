//! The Details tab, which switches between secondary views such as the records table, the events
//! and the inspector.

use highwater_i18n::{Key, say};
use highwater_lab::link::{DetailView, Tab};
use highwater_lab::session::Command;
use leptos::prelude::*;

use super::comparison::Difference;
use super::events::{EventsView, RecordWaitExplanation};
use super::matrix::MatrixView;
use super::recording::RecordingView;
use super::state::use_page;
use crate::components::inspector::Inspector;
use crate::components::live::AnswerLater;
use crate::components::records::RecordsTable;
use crate::components::run_key::RunKey;
use crate::components::segmented::Segmented;
use crate::i18n::use_text;

const DETAIL_VIEWS: [(DetailView, Key); 6] = [
    (DetailView::Difference, Key::CompareWhere),
    (DetailView::Recording, Key::LabTabRecording),
    (DetailView::Records, Key::LabTabRecords),
    (DetailView::Events, Key::LabTabEvents),
    (DetailView::Inspector, Key::LabTabInspector),
    (DetailView::Matrix, Key::LabTabMatrix),
];

#[component]
pub fn DetailsTab() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let is_recorded = page.lab.select(|session| session.recording().is_some());
    let has_errors = page.lab.select(|session| !session.errors().is_empty());
    let options = Memo::new(move |_| {
        let available = DETAIL_VIEWS.into_iter().filter(|(view, _)| match view {
            DetailView::Difference => page.comparing.get(),
            DetailView::Recording => is_recorded.get(),
            _ => true,
        });
        available
            .map(|(view, label)| (view, text.fill(label, &[])))
            .collect::<Vec<_>>()
    });

    let shown = page.lab.select(move |session| {
        let options = options.read();
        let is_chosen = |view| session.tab == Some(Tab::Details(Some(view)));
        let index = options.iter().position(|(view, _)| is_chosen(*view));
        let (view, _) = options[index.unwrap_or(0)];
        view
    });
    let on_change = Callback::new(move |view| {
        page.lab
            .dispatch(Command::OpenTab(Some(Tab::Details(Some(view)))))
    });

    let content = move || match shown.get() {
        DetailView::Difference
        | DetailView::Recording
        | DetailView::Records
        | DetailView::Matrix
            if page.lab.is_live.get() =>
        {
            view! { <AnswerLater /> }.into_any()
        }
        DetailView::Matrix if has_errors.get() => {
            view! { <p class="quiet">{say!(text, ScriptLocked)}</p> }.into_any()
        }
        DetailView::Difference => view! { <Difference /> }.into_any(),
        DetailView::Recording => view! { <RecordingView /> }.into_any(),
        DetailView::Records => view! { <RecordWaitExplanation /><RecordsTable /> }.into_any(),
        DetailView::Events => view! { <EventsView /> }.into_any(),
        DetailView::Inspector => view! { <Inspector /> }.into_any(),
        DetailView::Matrix => view! { <MatrixView /> }.into_any(),
    };

    view! {
        <div class="lab-details">
            <Segmented
                label=say!(text, LabTabDetails)
                options=options.into()
                value=shown.into()
                on_change
            />
            <RunKey />
            <div>{content}</div>
        </div>
    }
}
