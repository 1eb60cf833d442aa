//! Adds a step at the playhead without playing it.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::value::{Action, ElectionKind, Produce};
use highwater_i18n::say;
use highwater_i18n::step::step_words;
use highwater_lab::session::Command;
use leptos::html::Select;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

const BROKER_ACTIONS: [fn(BrokerId) -> Action; 9] = [
    Action::Kill,
    Action::Stop,
    |broker| Action::Start {
        broker,
        clean: None,
        wait: true,
    },
    Action::PauseFetch,
    Action::ResumeFetch,
    Action::Isolate,
    Action::Heal,
    Action::CutController,
    Action::HealController,
];

fn actions(brokers: &[BrokerId]) -> Vec<Action> {
    let mut all = vec![Action::Produce(Produce {
        records: 1,
        ..Produce::default()
    })];
    all.extend(
        BROKER_ACTIONS
            .iter()
            .flat_map(|action| brokers.iter().copied().map(action)),
    );
    all.extend([
        Action::Elect(ElectionKind::Unclean),
        Action::Elect(ElectionKind::Preferred),
        Action::KillController,
        Action::StartController,
        Action::TransactionBegin,
        Action::TransactionEnd { commit: true },
        Action::TransactionEnd { commit: false },
    ]);
    all
}

#[component]
pub fn AddStep() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let actions = Memo::new(move |_| actions(&lab.settings.read().brokers));
    let select = NodeRef::<Select>::new();
    let add = move |_| {
        let index = select
            .get()
            .and_then(|select| usize::try_from(select.selected_index()).ok());
        if let Some(action) = index.and_then(|index| actions.read().get(index).cloned()) {
            lab.dispatch(Command::AddStep(action));
        }
    };
    let option = move |action| view! { <option>{step_words(text, &action, None)}</option> };
    view! {
        <div class="lab-row">
            <select class="field" node_ref=select aria-label=say!(text, AddStepTitle)>
                {move || actions.get().into_iter().map(option).collect_view()}
            </select>
            <button type="button" class="btn" on:click=add>{move || say!(text, AddStep, time = lab.playhead.get().at)}</button>
        </div>
    }
}
