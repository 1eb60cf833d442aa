//! The setting changes that the What if table suggests.

use highwater_checker::SettingOverrides;
use highwater_checker::what_if::WhatIfReport;
use highwater_checker::what_if::text::{self as words, AdviceText};
use highwater_i18n::say;
use leptos::prelude::*;

use crate::i18n::use_text;

#[component]
pub fn AdviceList(
    settings: Signal<SettingOverrides>,
    report: ReadSignal<WhatIfReport>,
    on_apply: Callback<SettingOverrides>,
) -> impl IntoView {
    let text = use_text();
    let advice = Memo::new(move |_| {
        let report = report.read();
        let settings = settings.read_untracked();
        report
            .advice
            .iter()
            .filter_map(|advice| {
                let words = words::describe_advice(text, &settings, advice)?;
                Some((words, advice.change.clone()))
            })
            .collect::<Vec<_>>()
    });
    let no_fix = Memo::new(move |_| words::describe_no_fix(text, &report.read()));

    let card = move |(words, change): (AdviceText, SettingOverrides)| {
        let states = words.states.into_iter();
        let states = states.map(|state| view! { <li>{state}</li> });
        view! {
            <div class="what-if-advice">
                <b>{words.goal}</b>
                <ul>{states.collect_view()}</ul>
                <p>{words.costs}</p>
                <p>{words.guidance}</p>
                <button class="btn" on:click=move |_| on_apply.run(change.clone())>
                    {say!(text, LossChecksApply)}
                </button>
            </div>
        }
    };

    view! {
        {move || advice.get().into_iter().map(card).collect_view()}
        {move || no_fix.get().map(|words| view! { <p class="what-if-advice">{words}</p> })}
    }
}
