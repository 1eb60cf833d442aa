//! The left column: the scenario's name, the answer, the toggles and the main actions.

use highwater_diagram::side::Side;
use highwater_i18n::{Key, say};
use highwater_lab::controls::{Button, Buttons};
use highwater_lab::session::{Command, naming, run_names};
use leptos::prelude::*;

use super::comparison::{CLOSE_B_ID, CommandButton};
use super::share::FigureNotice;
use super::state::{Modal, use_page};
use crate::components::hint::HintLine;
use crate::components::prevention::SafeguardsLine;
use crate::components::screen::answer::Answer;
use crate::components::toggles::Toggles;
use crate::i18n::use_text;

#[component]
pub fn Sidebar() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let lab = page.lab;
    let comparing = move || page.comparing.get();

    let name = Memo::new(move |_| {
        let release = lab.with_content(|session| run_names::shared_release(session.runs()));
        match release.and_then(naming::non_default_release_name) {
            Some(release) => format!("{release} · {}", page.name.get()),
            None => page.name.get(),
        }
    });
    let compare = move || {
        view! { <ModalButton modal=Modal::Compare>{say!(text, CompareButton)}</ModalButton> }
    };

    view! {
        <div class="lab-sidebar">
            <h1 title=name>
                <ModalButton modal=Modal::Picker class="lab-name"><span>{name}</span></ModalButton>
            </h1>
            <LabAnswer />
            <div class="toggle-rows" class:toggle-rows-pair=comparing>
                <Toggles names_run=true />
                <Show when=comparing><Toggles side=Side::B names_run=true /></Show>
            </div>
            <div class="lab-actions">
                <ModalButton modal=Modal::Settings>{say!(text, SettingsMore)}</ModalButton>
                <Show when=comparing fallback=compare>
                    <CommandButton command=Command::CloseB label=Key::CloseB attr:id=CLOSE_B_ID />
                    <CommandButton command=Command::Swap label=Key::Swap />
                </Show>
                <ModalButton modal=Modal::Share>{say!(text, ShareButton)}</ModalButton>
            </div>
        </div>
    }
}

/// The answer, with the fixes or a hint, and then the notes on where the scenario is from.
#[component]
fn LabAnswer() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let hint = lab.select(move |session| session.hint(text, Buttons::of(&Button::ALL), true));

    view! {
        <Answer>
            <SafeguardsLine />
            <HintLine hint />
            <FigureNotice />
            <Show when=move || lab.with_content(naming::is_shortened)>
                <p class="quiet" role="note">{say!(text, ScenarioShortened)}</p>
            </Show>
        </Answer>
    }
}

#[component]
fn ModalButton(
    modal: Modal,
    #[prop(default = "btn")] class: &'static str,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let open = move |_| page.modal.set(Some(modal));
    view! {
        <button type="button" class=class id=modal.button_id() aria-haspopup="dialog" on:click=open>
            {children()}
        </button>
    }
}
