//! A cause as a timed list, and the forecast that follows it.

use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::entry::{EntryText, describe_forecast};
use highwater_i18n::say;
use highwater_lab::cause::Cause;
use highwater_summary::forecast::{ForecastSearch, OpenWait};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::{fold_last, select_all, shrink_to_fit, unfold_all};
use crate::components::search::use_search;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Tells the style sheet how far a list had to shrink.
const FIT_ATTRIBUTE: &str = "data-fit";

/// Any reply, the entries as an ordered list, and then each line and the `forecast` in an element
/// of its own.
#[component]
pub fn CauseView(
    cause: Memo<Cause>,
    #[prop(into)] forecast: Signal<Option<String>>,
) -> impl IntoView {
    let lab = use_lab();
    let current = Memo::new(move |_| {
        let now = lab.playhead.get().at;
        cause.read().entries.iter().rposition(|it| it.at <= now)
    });
    // Each row is updated in place, so that a screen reader hears only what is new.
    let count = Memo::new(move |_| cause.read().entries.len());
    let row = move |index: usize| {
        let entry = Memo::new(move |_| cause.read().entries.get(index).cloned());
        let is_current = Memo::new(move |_| current.get() == Some(index));
        view! { <EntryRow entry is_current /> }
    };

    // A screen reader has the whole list, even if it is folded.
    let key = Memo::new(move |_| cause.read().key.as_deref().map(with_non_breaking_durations));
    let key = move || {
        key.get()
            .map(|words| view! { <p class="sentence key-alone" aria-hidden="true">{words}" "</p> })
    };

    let paragraphs = move |class: &'static str, words: Memo<Vec<String>>| {
        let line = move |words: String| view! { <p class=class>{with_non_breaking_durations(&words)}" "</p> };
        move || words.get().into_iter().map(line).collect_view()
    };
    let lead = Memo::new(move |_| cause.read().lead.iter().cloned().collect());
    let reply = Memo::new(move |_| cause.read().reply.clone());
    let lines = Memo::new(move |_| cause.read().lines.clone());
    let forecast = Memo::new(move |_| forecast.get().into_iter().collect());

    view! {
        {paragraphs("sentence reply-lead", lead)}
        {paragraphs("sentence reply", reply)}
        <ol class="entries" hidden=move || count.get() == 0>
            <For each=move || 0..count.get() key=|index| *index children=row />
        </ol>
        {key}
        {paragraphs("sentence", lines)}
        {paragraphs("sentence", forecast)}
    }
}

/// A click anywhere on an entry moves the playhead. Its time is the button for the keyboard.
#[component]
fn EntryRow(entry: Memo<Option<EntryText>>, is_current: Memo<bool>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let is = move |flag: fn(&EntryText) -> bool| move || entry.read().as_ref().is_some_and(flag);
    let part = move |words: fn(&EntryText) -> String| {
        Memo::new(move |_| {
            with_non_breaking_durations(&entry.read().as_ref().map_or_default(words))
        })
    };
    let time = part(EntryText::time);
    let effects = part(|it| it.effects.clone());
    let effects = move || text.sentences([String::new(), effects.get()]);
    let seek = move |_| {
        if let Some(entry) = entry.get_untracked() {
            lab.seek_time(entry.at);
        }
    };

    view! {
        <li
            class="entry"
            class:entry-key=is(|it| it.is_key)
            class:entry-loss=is(|it| it.is_loss)
            aria-current=move || is_current.get().then_some("time")
            on:click=seek
        >
            <button type="button" class="entry-time" title=move || say!(text, EntryGoTo, time = time.get())>
                {time}
            </button>" "
            <span>
                <span class="entry-event">
                    {part(|it| it.event_parts()[0].to_owned())}
                    <small>{part(|it| it.event_parts()[1].to_owned())}</small>
                    {part(|it| it.event_parts()[2].to_owned())}
                </span>
                <span class="entry-effects">{effects}</span>" "
            </span>
        </li>
    }
}

/// Fits a [`CauseView`] into `node`, whenever a signal that `restore` reads changes. `restore`
/// returns whether to fit it at all.
///
/// A list first drops the effects of its minor entries, and then scrolls. A paragraph gives way to
/// its key entry, and then loses its last lines.
pub fn fit_cause(node: NodeRef<Div>, restore: impl Fn() -> bool + 'static) {
    let restore = move || {
        unfold_all(node);
        if let Some(parent) = node.get() {
            let _ = parent.remove_attribute(FIT_ATTRIBUTE);
        }
        restore()
    };
    shrink_to_fit(node, restore, |parent, _| {
        if is_list(parent) {
            shorten_list(parent)
        } else {
            fold_last(parent, ".entries:has(.entry)")
                || fold_last(
                    parent,
                    ".sentence:not(.key-alone) ~ .sentence:not(.key-alone)",
                )
                || fold_last(parent, ".key-alone ~ .sentence")
        }
    });
}

/// Whether the style sheet lays the cause out as a list, rather than as a paragraph.
fn is_list(parent: &Element) -> bool {
    let display = || {
        let cause = select_all(parent, ".cause").pop()?;
        let style = window().get_computed_style(&cause).ok()??;
        style.get_property_value("display").ok()
    };
    display().is_some_and(|it| it != "inline")
}

fn shorten_list(parent: &Element) -> bool {
    if !parent.has_attribute(FIT_ATTRIBUTE) {
        return parent.set_attribute(FIT_ATTRIBUTE, "brief").is_ok();
    }

    let _ = parent.set_attribute(FIT_ATTRIBUTE, "scrolls");
    // The first of these that exists comes into view.
    let wanted = [".reply", ".entry-key"].map(|selector| select_all(parent, selector));
    if let Some(cause) = select_all(parent, ".cause").pop()
        && let Some(part) = wanted.iter().find_map(|parts| parts.first())
    {
        let (room, part) = (
            cause.get_bounding_client_rect(),
            part.get_bounding_client_rect(),
        );
        let distance = (part.bottom() - room.bottom())
            .max(0.0)
            .min(part.top() - room.top());
        cause.scroll_by_with_x_and_y(0.0, distance.ceil());
    }
    false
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
