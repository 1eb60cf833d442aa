//! The playback bar and the frame loop that drives it.

use highwater_core::sim::Instant;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::say;
use highwater_lab::session::player::SPEEDS;
use highwater_lab::session::{Command, RunResult, Session};
use leptos::ev;
use leptos::prelude::*;

use super::walk_through::WalkControls;
use crate::i18n::use_text;
use crate::store::use_lab;

const SCRUBBER_STEPS: i32 = 10_000;
const PLAY_ICON: &str = "M3 1l10 6-10 6z";
const PAUSE_ICON: &str = "M2 1h4v12H2zM8 1h4v12H8z";
const PREVIOUS_ICON: &str = "M2 2h2v10H2zM12 2v10L5 7z";
const NEXT_ICON: &str = "M10 2h2v10h-2zM2 2v10l7-5z";

/// Advances the nearest store on every animation frame while it plays. [`Playback`] already calls this.
pub fn use_frame_loop() {
    let lab = use_lab();
    let frame = Trigger::new();
    Effect::new(move || {
        frame.track();
        if !lab.playing.get() {
            return;
        }
        let requested = js_sys::Date::now();
        let request = request_animation_frame_with_handle(move || {
            frame.notify();
            lab.tick(js_sys::Date::now() - requested);
        });
        if let Ok(request) = request {
            on_cleanup(move || request.cancel());
        }
    });
}

/// Play, step, scrub and speed controls, with a caption for the current scene.
#[component]
pub fn Playback(
    /// Replaces the caption while it is set.
    #[prop(optional, into)]
    note: MaybeProp<String>,
    /// Whether the page plays and pauses on Space, which the Play button then says.
    #[prop(optional)]
    space_key: bool,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    use_frame_loop();
    let walking = lab.select(|session| session.walk_step().is_some());
    let walk_ended = lab.select(|session| {
        session
            .walk_step()
            .is_some_and(|step| step + 1 == session.walk_steps().len())
    });
    let conclusion = move || view! { " " <strong>{lab.run.read().headline(text).title}</strong> };
    // Announcing every scene of a running playback would queue up faster than it can be spoken.
    let live = move || if lab.playing.get() { "off" } else { "polite" };
    view! {
        <div class="player" class:walking=walking role="group" aria-label=say!(text, PlayerName)>
            <Show when=move || walking.get() fallback=move || view! { <Transport space_key /> }><WalkControls /></Show>
            <p class="player-caption" aria-live=live aria-atomic="true">
                <Show when=move || note.read().is_some() fallback=Caption>{move || note.get()}</Show>
                {move || walk_ended.get().then(conclusion)}
            </p>
        </div>
    }
}

#[component]
fn Transport(space_key: bool) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let speed = lab.select(Session::speed);
    let set_speed = move |event| {
        if let Ok(speed) = event_target_value(&event).parse() {
            lab.dispatch(Command::SetSpeed(speed));
        }
    };
    let option = move |value: f64| {
        view! { <option value=value selected=move || speed.get() == value>{format!("{value}×")}</option> }
    };
    view! {
        <div class="player-controls">
            <StepButton label=say!(text, PlayerPrevious) icon=PREVIOUS_ICON target=Session::previous_scene />
            <button
                type="button"
                class="btn main player-toggle"
                aria-keyshortcuts=space_key.then_some("Space")
                on:click=move |_| lab.dispatch(Command::PlayPause)
            >
                <svg viewBox="0 0 14 14" aria-hidden="true">
                    <path d=move || if lab.playing.get() { PAUSE_ICON } else { PLAY_ICON } />
                </svg>
                {move || if lab.playing.get() { say!(text, PlayerPause) } else { say!(text, PlayerPlay) }}
                {space_key.then(|| view! { <kbd aria-hidden="true">{say!(text, PlayerSpaceKey)}</kbd> })}
            </button>
            <StepButton label=say!(text, PlayerNext) icon=NEXT_ICON target=Session::next_scene />
            <Scrubber />
            <select class="field" aria-label=say!(text, PlayerSpeed) on:change=set_speed>
                {SPEEDS.into_iter().map(option).collect_view()}
            </select>
        </div>
    }
}

#[component]
fn StepButton(label: String, icon: &'static str, target: fn(&Session) -> Instant) -> impl IntoView {
    let lab = use_lab();
    let step = move |_| lab.dispatch(Command::Seek(lab.peek(target)));
    view! {
        <button type="button" class="btn player-step" aria-label=label on:click=step>
            <svg viewBox="0 0 14 14" aria-hidden="true"><path d=icon /></svg>
        </button>
    }
}

#[component]
fn Scrubber() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let position = lab.select(|session| session.scrub(session.playhead().at, SCRUBBER_STEPS));
    let on_input = move |event| {
        lab.dispatch(match event_target_value(&event).parse().unwrap_or(0) {
            0 => Command::First,
            SCRUBBER_STEPS => Command::Last,
            position => {
                Command::Seek(lab.peek(|session| session.unscrub(position, SCRUBBER_STEPS)))
            }
        });
    };
    let on_key = move |event: ev::KeyboardEvent| {
        lab.dispatch(match event.key().as_str() {
            _ if event.alt_key() || event.meta_key() => return,
            "ArrowLeft" | "ArrowDown" => Command::PreviousEvent,
            "ArrowRight" | "ArrowUp" => Command::NextEvent,
            "Home" => Command::First,
            "End" => Command::Last,
            " " => Command::PlayPause,
            _ => return,
        });
        event.prevent_default();
        event.stop_propagation();
    };
    view! {
        <input
            type="range"
            max=SCRUBBER_STEPS
            value=position.get_untracked()
            prop:value=move || position.get()
            aria-label=say!(text, PlayerPosition)
            aria-valuetext=move || millis(lab.playhead.get().at)
            on:input=on_input
            on:keydown=on_key
        />
    }
}

#[component]
fn Caption() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let caption = lab.select(Session::caption);
    let sentence = move || {
        let (caption, a, b) = (caption.get(), lab.run.get(), lab.run_b.get());
        let describe = |result: &RunResult, side: usize| {
            let (narrator, event) = (
                Narrator::new(text, &result.run),
                result.event(caption.events[side]?)?,
            );
            Some(if caption.explained {
                narrator.because(event).text
            } else {
                narrator.caption(event)
            })
        };
        match (
            describe(&a, 0),
            b.as_ref().and_then(|b| describe(&b.result, 1)),
        ) {
            (None, None) if a.run.steps.is_empty() => say!(text, PlayerEmpty),
            (None, None) => say!(text, PlayerStart),
            (Some(in_a), in_b) if b.is_none() || in_b.as_ref() == Some(&in_a) => in_a,
            (in_a, in_b) => text.sentences(
                [("A", in_a), ("B", in_b)]
                    .into_iter()
                    .filter_map(|(run, words)| Some(say!(text, InRun, run = run, text = words?))),
            ),
        }
    };
    let skipped = move || {
        let time = caption.get().skipped?;
        Some(
            view! { <span class="player-skipped">{say!(text, PlayerLater, time = time)}</span>" " },
        )
    };
    view! { <b>{move || millis(lab.playhead.get().at)}</b>" "{skipped}{sentence} }
}
