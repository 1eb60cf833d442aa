//! The lab: one result and one picture of a scenario.
//!
//! The `sidebar` has the answer and the toggles, the [`Stage`] has the cluster, and the `panels` are
//! below both. `address` keeps the history, and `style/lab-screen.css` has the layout.

mod address;
mod comparison;
mod details;
mod dialog;
mod entry;
mod events;
mod files;
mod keep_sending;
mod keyboard;
mod long_links;
mod matrix;
mod notices;
mod panels;
mod picker;
mod recording;
mod script;
mod settings;
mod share;
mod sidebar;
mod state;

use highwater_core::kafka::message::Node;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use leptos::context::Provider;
use leptos::prelude::*;

use crate::components::cluster::ClusterOverrides;
use crate::components::playback::StagePlayback;
use crate::components::screen::stage::Stage;
use crate::components::timelines::charts::HasChips;
use crate::i18n::{Localized, use_language};
use crate::lab_handover;
use crate::store::Lab;
use comparison::CompareDialog;
use entry::Entry;
use keep_sending::KeepSending;
use notices::Notices;
use panels::Panels;
use picker::PickerDialog;
use settings::SettingsDialog;
use share::LabShareDialog;
use sidebar::Sidebar;
use state::{Modal, Page, use_page};

/// The lab, whose session survives a change of language.
#[component]
pub fn LabPage() -> impl IntoView {
    let handed_over = lab_handover::take();
    let entry = Entry::enter();
    let lab = Lab::new(Session::for_lab(entry.query()));
    let page = Page::new(lab);
    let language = use_language();
    provide_context(lab);
    provide_context(page);
    provide_context(HasChips);

    Effect::new(move || {
        let text = language.text();
        let title = if lab.is_live.get() || lab.with_content(|session| !session.errors().is_empty())
        {
            page.name.get()
        } else {
            format!(
                "{} · {}",
                lab.run.read().headline(text).title,
                page.name.get()
            )
        };
        document().set_title(&format!("{title} · Highwater"));
    });

    address::autoplay_if_requested(page);
    address::synchronize(page, entry);
    address::reveal_linked_panel(page);
    share::open_figures(page);
    files::load_recordings(page);
    files::accept_drop_and_paste(page);
    keyboard::handle_shortcuts(page);
    if let Some(transfer) = handed_over {
        files::open_handed_over(page, transfer);
    }

    view! { <Localized><LabLayout /></Localized> }
}

#[component]
fn LabLayout() -> impl IntoView {
    let overrides = ClusterOverrides {
        buttons: vec![(Node::Producer, ViewFn::from(KeepSending))],
        ..ClusterOverrides::default()
    };
    view! {
        <main id="main" class="lab" tabindex="-1">
            <Notices />
            <div class="lab-top">
                <Sidebar />
                <Provider value=overrides><Stage controls=Controls::All /></Provider>
            </div>
            // The player is outside the stage, so that it can stay in view beside the panels.
            <StagePlayback shortcut="Space" />
            <Panels />
            <Modals />
        </main>
    }
}

#[component]
fn Modals() -> impl IntoView {
    let page = use_page();
    let modal = move |modal| match modal {
        Modal::Picker => view! { <PickerDialog /> }.into_any(),
        Modal::Settings => view! { <SettingsDialog /> }.into_any(),
        Modal::Compare => view! { <CompareDialog /> }.into_any(),
        Modal::Share => view! { <LabShareDialog /> }.into_any(),
        Modal::Figure => view! { <LabShareDialog starts_in_builder=true /> }.into_any(),
    };
    view! { <For each=move || page.modal.get() key=|modal| *modal children=modal /> }
}
