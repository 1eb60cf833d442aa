//! The outcome of a run in words, and the events that led to it.

use std::sync::Arc;

use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::headline::Severity;
use highwater_i18n::say;
use highwater_lab::difference::trade_off;
use highwater_lab::explain::NoEffect;
use highwater_lab::link::{self, Content};
use highwater_lab::session::{Command, RunResult, Session};
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::route::{Route, use_route};
use crate::store::use_lab;

/// How many sentences follow the title before the rest is folded away.
const DETAILS_SHOWN: usize = 2;

/// The verdict of run A, and of run B during a comparison. It is hidden while a question is open.
#[component]
pub fn Verdict(
    /// Actions to show after the verdict.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let revealed = lab.select(|session| session.until().is_none());
    let no_effect = lab.select(Session::no_effect);
    let headlines = move || {
        match lab.run_b.get() {
        None => view! { <Headline result=lab.run.get() /> }.into_any(),
        Some(b) => view! {
            <Headline result=lab.run.get() letter="A" />
            <Headline result=b.result.clone() letter="B" />
            {trade_off(text, &lab.run.read(), &b.result).map(|words| view! { <p class="verdict-trade">{words}</p> })}
        }
        .into_any(),
    }
    };
    view! {
        <div class="verdict" class:verdict-pair=move || lab.run_b.read().is_some() hidden=move || !revealed.get()>
            <div class="verdict-text" role="status" aria-label=say!(text, VerdictLabel)>
                <Show when=move || revealed.get()>
                    {headlines}
                    {move || no_effect.get().map(|no_effect| view! { <NoEffectNote no_effect /> })}
                </Show>
            </div>
            {children.map(|children| children())}
        </div>
    }
}

#[component]
fn Headline(
    result: Arc<RunResult>,
    #[prop(optional)] letter: Option<&'static str>,
) -> impl IntoView {
    let text = use_text();
    let headline = result.headline(text);
    let tone = match headline.severity {
        Severity::Loss => "bad",
        Severity::Warning => "warning",
        Severity::Good => "good",
        Severity::Neutral => "",
    };
    let mut details = headline.details.into_iter();
    let first = text.sentences(details.by_ref().take(DETAILS_SHOWN));
    let rest = Some(text.sentences(details)).filter(|rest| !rest.is_empty());
    view! {
        <p class="verdict-run">
            {letter.map(|letter| view! { <b class="run-letter">{letter}</b>" " })}
            <strong class=tone>
                // The playhead is usually earlier. A label that came and went with it would move the layout.
                <small class="verdict-label">{say!(text, EndResult)}</small>" "
                {headline.title}
            </strong>
            " "
            <span>{first}" "{rest.map(|rest| view! { <MoreDetails rest /> })}</span>
        </p>
    }
}

#[component]
fn MoreDetails(rest: String) -> impl IntoView {
    let text = use_text();
    let open = RwSignal::new(false);
    view! {
        {move || open.get().then(|| format!("{rest} "))}
        <button
            type="button"
            class="link"
            aria-expanded=move || open.get().to_string()
            on:click=move |_| open.update(|open| *open = !*open)
        >
            {move || if open.get() { say!(text, VerdictCollapse) } else { say!(text, VerdictExpand) }}
        </button>
    }
}

#[component]
fn NoEffectNote(no_effect: NoEffect) -> impl IntoView {
    let (lab, text, route) = (use_lab(), use_text(), use_route());
    let example = no_effect.toggle.example();
    let label = say!(text, NoEffectExample);
    let offer = if route == Route::Lab {
        let open = move |_| lab.dispatch(Command::LoadScenario(example.to_owned()));
        view! { <button type="button" class="link" on:click=open>{label}</button> }.into_any()
    } else {
        let query = link::write(&link::View {
            content: Content::Library(example.to_owned()),
            language: Some(text.locale().tag().to_owned()),
            ..link::View::default()
        });
        view! { <a href=format!("{}{query}", route.root()) target="_blank" rel="noopener">{label}</a> }.into_any()
    };
    view! {
        <p class="verdict-note">
            <b>{say!(text, NoEffectTitle)}</b>" "{text.fill(no_effect.reason, &[])}" "{offer}
        </p>
    }
}

/// The numbered events that led to the verdict of run A. Each one moves the playhead.
#[component]
pub fn CauseChain() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let shown = lab
        .select(|session| session.until().is_none() && !session.result().verdict.chain.is_empty());
    let causes = move || {
        let result = lab.run.get();
        let narrator = Narrator::new(text, &result.run);
        let events = result
            .verdict
            .chain
            .iter()
            .filter_map(|id| result.event(*id));
        events
            .zip(1..)
            .map(|(event, number)| {
                let id = event.id;
                view! {
                    <li>
                        <button type="button" on:click=move |_| lab.dispatch(Command::SeekEvent(id))>
                            <span class="cause-number">{number}</span>
                            <span><small>{millis(event.at)}</small>" "{narrator.caption(event)}</span>
                        </button>
                    </li>
                }
            })
            .collect_view()
    };
    view! {
        <Show when=move || shown.get()>
            <section class="causes">
                <h2 class="h">{say!(text, Chain)}</h2>
                <ol>{causes}</ol>
            </section>
        </Show>
    }
}
