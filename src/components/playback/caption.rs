//! The words that describe the playhead.

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_diagram::{clock_time, story, with_non_breaking_durations};
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::{Text, say};
use highwater_lab::figure::SceneTitles;
use highwater_lab::session::playback::Caption;
use highwater_lab::session::present::Present;
use highwater_lab::session::{RunResult, Session};
use leptos::prelude::*;

use crate::i18n::{use_run_text, use_text};
use crate::store::{Lab, use_lab};

/// The time and the words that describe the scene or the event at the playhead.
#[component]
pub fn CaptionView() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let caption = lab.select(Session::caption);
    let time = move || match caption.get() {
        Caption::Scenes(_) | Caption::Present(_) => None,
        Caption::Event { skipped, .. } => Some(view! {
            <b>{move || millis(lab.playhead.get().at)}</b>" "
            {skipped.map(|time| view! {
                <span class="player-skipped">{say!(text, PlayerLater, time)}</span>" "
            })}
        }),
    };

    let clock = move || {
        let Caption::Present(_) = caption.get() else {
            return None;
        };
        let time = clock_time(lab.playhead.get().at);
        Some(view! { <b class="player-clock">{time}</b>" " })
    };
    view! { {time}{clock}<CaptionWords caption /> }
}

#[component]
pub fn CaptionWords(caption: Memo<Caption>) -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();
    move || with_non_breaking_durations(&caption_text(&text.get(), lab, caption.get()))
}

/// The `aria-live` of a caption. During playback, captions change faster than a screen reader can
/// speak them. Reactive.
pub fn politeness(lab: Lab) -> &'static str {
    if lab.playing.get() { "off" } else { "polite" }
}

/// The caption for all runs. Reactive.
pub fn caption_text(text: &Text, lab: Lab, caption: Caption) -> String {
    let a = lab.run.get();
    let limit = lab.peek(Session::until).unwrap_or(a.end());
    let titles = use_context::<Memo<SceneTitles>>().get().unwrap_or_default();
    let describe = |side| caption_for_run(text, &lab.result(side), caption, side, limit, &titles);

    match name_differing_runs(text, lab, describe) {
        Some(words) => words,
        None if a.run.steps.is_empty() => say!(text, PlayerEmpty),
        None => say!(text, PlayerStart),
    }
}

/// Describes run A and any run B, and names them only if they differ. Reactive.
pub fn name_differing_runs(
    text: &Text,
    lab: Lab,
    describe: impl Fn(Side) -> Option<String>,
) -> Option<String> {
    let in_a = describe(Side::A);
    if lab.run_b.read().is_none() {
        return in_a;
    }
    let in_b = describe(Side::B);
    if in_a == in_b {
        return in_a;
    }

    let named = Side::enumerate([in_a, in_b])
        .filter_map(|(side, words)| Some(say!(text, InRun, run = side.letter(), text = words?)));
    Some(text.sentences(named))
}

/// The caption of one run, if it has one. Script steps after `limit` are left out of the title.
fn caption_for_run(
    text: &Text,
    result: &RunResult,
    caption: Caption,
    side: Side,
    limit: Instant,
    titles: &SceneTitles,
) -> Option<String> {
    let run = &result.run;
    match caption {
        Caption::Present(now) => Present::new(text, result, now).caption(),
        Caption::Scenes(scenes) => {
            if run.steps.is_empty() {
                return None;
            }
            let (index, is_over) = scenes[side]?;
            let scene = result.scenes.all().get(index)?;

            let title = titles
                .get(side, scene.start)
                .unwrap_or_else(|| story::scene_title(text, run, result.index(), scene, limit));
            let effect =
                is_over.then(|| story::describe_consequences(text, run, result.index(), scene));
            let consequence = effect.unwrap_or_default();
            Some(story::SceneSentence { title, consequence }.describe(text))
        }
        Caption::Event {
            events, explained, ..
        } => {
            let narrator = Narrator::new(text, run);
            let event = result.event(events[side]?)?;
            Some(if explained {
                narrator.because(event).text
            } else {
                narrator.caption(event)
            })
        }
    }
}
