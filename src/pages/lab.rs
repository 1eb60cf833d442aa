//! The lab: one scenario with its settings, verdict, cluster and timelines.

mod add_step;
mod address;
mod comparison;
mod dialog;
mod events;
mod files;
mod first_visit;
mod keyboard;
mod matrix;
mod notices;
mod picker;
mod recording;
mod script;
mod settings;
mod share;
mod state;
mod steps;
mod toolbar;
mod workspace;

use highwater_lab::session::Session;
use leptos::prelude::*;

use crate::components::embed_dialog::EmbedDialog;
use crate::components::playback::Playback;
use crate::components::verdict::Verdict;
use crate::components::walk_through::WalkThrough;
use crate::i18n::{Localized, use_language};
use crate::store::Lab;
use comparison::{CompareDialog, Difference};
use first_visit::FirstVisit;
use notices::Notices;
use picker::PickerDialog;
use settings::SettingsDialog;
use share::ShareDialog;
use state::{Modal, Page, use_page};
use toolbar::Toolbar;
use workspace::Workspace;

/// The lab page. Its state outlives a change of language. Static rendering gives the first screen of the bare address.
#[component]
pub fn LabPage() -> impl IntoView {
    let lab = Lab::new(Session::from_address(&address::query()));
    let (page, language) = (Page::new(lab), use_language());
    provide_context(lab);
    provide_context(page);
    Effect::new(move || {
        let verdict = lab.run.read().headline(language.text()).title;
        document().set_title(&format!("{verdict} · {} · Highwater", page.name.get()));
    });
    address::synchronize(page);
    files::load_recordings(page);
    files::accept_drop_and_paste(page);
    keyboard::handle_shortcuts(page);
    view! {
        <Localized>
            <main id="main" class="lab" tabindex="-1">
                // Drawn at the bottom, but first in the tab order.
                <div class="lab-playback"><Playback space_key=true /></div>
                <Toolbar />
                <Notices />
                <Verdict>
                    <div class="lab-guides"><WalkThrough /><FirstVisit /></div>
                </Verdict>
                <Difference />
                <Workspace />
                <Modals />
            </main>
        </Localized>
    }
}

#[component]
fn Modals() -> impl IntoView {
    let page = use_page();
    let on_close = Callback::new(move |()| page.modal.set(None));
    let modal = move |modal| match modal {
        Modal::Picker => view! { <PickerDialog /> }.into_any(),
        Modal::Settings => view! { <SettingsDialog /> }.into_any(),
        Modal::Compare => view! { <CompareDialog /> }.into_any(),
        Modal::Share => view! { <ShareDialog /> }.into_any(),
        Modal::Embed => view! { <EmbedDialog on_close /> }.into_any(),
    };
    view! { <For each=move || page.modal.get() key=|modal| *modal children=modal /> }
}
