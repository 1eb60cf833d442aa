//! A cause as a timed list, and the forecast that follows it.

use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::entry::{EntryText, describe_forecast};
use highwater_lab::cause::Cause;
use highwater_summary::forecast::{ForecastSearch, OpenWait};
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::fold_last;
use crate::components::search::use_search;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The entries as an ordered list, then each line and the `forecast` in an element of its own.
#[component]
pub fn CauseView(
    cause: Memo<Cause>,
    #[prop(into)] forecast: Signal<Option<String>>,
) -> impl IntoView {
    // Each row is updated in place, so that a screen reader hears only what is new.
    let count = Memo::new(move |_| cause.read().entries.len());
    let row = move |index: usize| {
        let entry = Memo::new(move |_| cause.read().entries.get(index).cloned());
        view! { <EntryRow entry /> }
    };

    let key = Memo::new(move |_| cause.read().key.as_deref().map(with_non_breaking_durations));
    // A screen reader has the whole list, even if it is folded.
    let key = move || {
        key.get()
            .map(|words| view! { <p class="sentence key-alone" aria-hidden="true">{words}" "</p> })
    };

    let lines = Memo::new(move |_| cause.read().lines.clone());
    let line = |words: String| {
        view! { <p class="sentence">{with_non_breaking_durations(&words)}" "</p> }
    };

    view! {
        <ol class="entries" hidden=move || count.get() == 0>
            <For each=move || 0..count.get() key=|index| *index children=row />
        </ol>
        {key}
        {move || lines.get().into_iter().map(line).collect_view()}
        {move || forecast.get().map(line)}
    }
}

#[component]
fn EntryRow(entry: Memo<Option<EntryText>>) -> impl IntoView {
    let text = use_text();
    let is = move |flag: fn(&EntryText) -> bool| move || entry.read().as_ref().is_some_and(flag);
    let part = move |words: fn(&EntryText) -> String| {
        Memo::new(move |_| {
            with_non_breaking_durations(&entry.read().as_ref().map_or_default(words))
        })
    };
    let effects = part(|it| it.effects.clone());
    let effects = move || text.sentences([String::new(), effects.get()]);

    view! {
        <li class="entry" class:entry-key=is(|it| it.is_key) class:entry-loss=is(|it| it.is_loss)>
            <span class="entry-time">{part(EntryText::time)}</span>" "
            <span><span class="entry-event">{part(|it| it.event.clone())}</span>{effects}" "</span>
        </li>
    }
}

/// Shortens a [`CauseView`] in `parent`: the key entry replaces the list, and then the last lines go.
/// False if only one statement is left.
pub fn fold_cause(parent: &Element) -> bool {
    fold_last(parent, ".entries:has(.entry)") || fold_last(parent, ".sentence ~ .sentence")
}

/// Says what will end the `wait` of run A, once a search has found that.
pub fn use_forecast(
    wait: impl Fn() -> Option<OpenWait> + Send + Sync + 'static,
) -> Memo<Option<String>> {
    let lab = use_lab();
    let text = use_text();
    let wait = Memo::new(move |_| wait());

    let step = move |search: &mut Option<ForecastSearch>| {
        let Some(wait) = wait.get_untracked() else {
            return false;
        };
        let run = lab.run.get_untracked();
        let search = search.get_or_insert_with(|| ForecastSearch::new(&run.script, &run.run, wait));
        search.step();
        !search.is_finished()
    };
    let track = move || lab.run.with(|_| wait.track());
    let search = use_search(track, move || wait.read().is_some(), step);

    Memo::new(move |_| search.with(|it| Some(describe_forecast(text, it.as_ref()?.result()?))))
}
