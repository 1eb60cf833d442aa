//! The playback bar and the frame loop that drives it.

pub mod caption;

use highwater_core::sim::Instant;
use highwater_diagram::clock_time;
use highwater_i18n::arg::millis;
use highwater_i18n::impact::duration;
use highwater_i18n::say;
use highwater_lab::session::playback::player::SPEEDS;
use highwater_lab::session::{Command, Session};
use leptos::ev;
use leptos::prelude::*;

use self::caption::{CaptionView, CaptionWords, politeness};
use super::live::Announcements;
use crate::browser::focus;
use crate::browser::observe::on_window;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The id of the Play button of [`StagePlayback`], of which a page may have only one.
const PLAY_BUTTON_ID: &str = "play";
const SCRUBBER_STEPS: i32 = 10_000;
const PLAY_ICON: &str = "M3 1l10 6-10 6z";
const PAUSE_ICON: &str = "M2 1h4v12H2zM8 1h4v12H8z";
const PREVIOUS_ICON: &str = "M2 2h2v10H2zM12 2v10L5 7z";
const NEXT_ICON: &str = "M10 2h2v10h-2zM2 2v10l7-5z";

/// Advances the playhead on every animation frame during playback, unless it `is_suspended`.
/// [`Playback`] already calls this.
pub fn use_frame_loop(is_suspended: Signal<bool>) {
    let lab = use_lab();
    // Each frame notifies this trigger, which reruns the effect to request the next frame.
    let frame = Trigger::new();
    // Time counts from the previous frame, so that rendering does not slow the clock down.
    let previous_frame = StoredValue::new(None);
    Effect::new(move || {
        frame.track();
        if !lab.playing.get() || is_suspended.get() {
            previous_frame.set_value(None);
            return;
        }

        let since = previous_frame.get_value().unwrap_or_else(js_sys::Date::now);
        let request = request_animation_frame_with_handle(move || {
            let now = js_sys::Date::now();
            previous_frame.set_value(Some(now));
            frame.notify();
            lab.tick(now - since);
        });
        if let Ok(request) = request {
            on_cleanup(move || request.cancel());
        }
    });

    on_window(ev::visibilitychange, move |_| {
        if document().hidden() {
            lab.update(Session::pause_live_play);
        }
    });
}

/// Play, step, scrub and speed controls, with a caption for the current scene.
#[component]
pub fn Playback(
    /// Replaces the caption while it is set.
    #[prop(optional, into)]
    note: MaybeProp<String>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    use_frame_loop(Signal::stored(false));

    view! {
        <div class="player" role="group" aria-label=say!(text, PlayerName)>
            <PlaybackControls />
            <Announcements />
            <p class="player-caption" aria-live=move || politeness(lab) aria-atomic="true">
                <Show when=move || note.read().is_some() fallback=CaptionView>
                    {move || note.get()}
                </Show>
            </p>
            <LetTimePassButton />
        </div>
    }
}

/// The controls of live play in one row, followed by `children`. Only screen readers get a caption.
#[component]
pub fn CompactPlayback(
    /// Stops the clock while it is true.
    is_suspended: Signal<bool>,
    children: Children,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    use_frame_loop(is_suspended);

    let caption = lab.select(Session::caption);
    view! {
        <div class="player" role="group" aria-label=say!(text, PlayerName)>
            <div class="player-controls">
                <PlayButton />
                <b class="player-clock">{move || clock_time(lab.playhead.get().at)}</b>
                <Scrubber />
                <SpeedMenu />
                <button
                    type="button"
                    class="btn"
                    aria-label=say!(text, LiveSkip)
                    on:click=move |_| lab.dispatch(Command::Last)
                >
                    {say!(text, LiveSkipShort)}
                </button>
                {children()}
            </div>
            <Announcements />
            <p class="unseen" aria-live=move || politeness(lab) aria-atomic="true">
                <CaptionWords caption />
            </p>
        </div>
    }
}

/// Continues playback that has stopped before a timeout.
#[component]
fn LetTimePassButton() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let wait = lab.select(Session::time_to_timeout);
    let pass = move |_| {
        focus::without_scrolling(PLAY_BUTTON_ID);
        lab.dispatch(Command::LetTimePass);
    };
    move || {
        let label = say!(text, PlayerLetPass, wait = duration(wait.get()?));
        Some(view! { <button type="button" class="btn player-pass" on:click=pass>{label}</button> })
    }
}

/// The Previous, Play and Next buttons, the slider and the speed menu, without the caption.
#[component]
pub fn PlaybackControls() -> impl IntoView {
    let [previous, next] = step_buttons();
    view! { <div class="player-controls">{previous}<PlayButton />{next}<Scrubber /><SpeedMenu /></div> }
}

/// The lab's controls in one row, which ends in the button that skips time. The page shows the
/// caption.
#[component]
pub fn StagePlayback(
    /// The key that plays and pauses, which the page handles.
    #[prop(optional)]
    shortcut: Option<&'static str>,
    /// Stops the clock while it is true.
    #[prop(optional, into)]
    is_suspended: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    use_frame_loop(is_suspended);

    let time = move || {
        let at = lab.playhead.get().at;
        if lab.is_live.get() {
            clock_time(at)
        } else {
            millis(at)
        }
    };
    view! {
        <div class="player player-stage" role="group" aria-label=say!(use_text(), PlayerName)>
            <div class="player-controls">
                <PlayButton attr:id=PLAY_BUTTON_ID attr:aria-keyshortcuts=shortcut />
                {step_buttons()}
                <Scrubber />
                <b class="player-clock">{time}</b>
                <SpeedMenu />
                <div class="player-skip">
                    <Show when=move || lab.is_live.get() fallback=LetTimePassButton>
                        <SkipToEnd class="btn" />
                    </Show>
                </div>
            </div>
            <Announcements />
        </div>
    }
}

/// Ends live play, and shows the whole run.
#[component]
pub fn SkipToEnd(class: &'static str) -> impl IntoView {
    let lab = use_lab();
    let skip = move |_| {
        focus::without_scrolling(PLAY_BUTTON_ID);
        lab.dispatch(Command::Last);
    };
    view! { <button type="button" class=class on:click=skip>{say!(use_text(), LiveSkip)}</button> }
}

#[component]
fn PlayButton() -> impl IntoView {
    let lab = use_lab();
    view! {
        <button
            type="button"
            class="btn main player-toggle"
            on:click=move |_| lab.dispatch(Command::PlayPause)
        >
            {play_or_pause(lab.playing.into())}
        </button>
    }
}

/// The icon and the word of a button that plays or pauses.
pub fn play_or_pause(is_playing: Signal<bool>) -> impl IntoView {
    let text = use_text();
    view! {
        <svg viewBox="0 0 14 14" aria-hidden="true">
            <path d=move || if is_playing.get() { PAUSE_ICON } else { PLAY_ICON } />
        </svg>
        {move || if is_playing.get() { say!(text, PlayerPause) } else { say!(text, PlayerPlay) }}
    }
}

#[component]
fn SpeedMenu() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let speed = lab.select(Session::speed);
    let set_speed = move |event| {
        if let Ok(speed) = event_target_value(&event).parse() {
            lab.dispatch(Command::SetSpeed(speed));
        }
    };
    let option = move |value: f64| {
        view! {
            <option value=value selected=move || speed.get() == value>{format!("{value}×")}</option>
        }
    };

    view! {
        <select class="field" aria-label=say!(text, PlayerSpeed) on:change=set_speed>
            {SPEEDS.into_iter().map(option).collect_view()}
        </select>
    }
}

/// The buttons that step back and forward.
fn step_buttons() -> [impl IntoView; 2] {
    let lab = use_lab();
    let text = use_text();
    let button = |label: String, icon: &'static str, target: fn(&Session) -> Instant| {
        let step = move |_| lab.dispatch(Command::Seek(lab.peek(target)));
        view! {
            <button type="button" class="btn player-step" aria-label=label on:click=step>
                <svg viewBox="0 0 14 14" aria-hidden="true"><path d=icon /></svg>
            </button>
        }
    };
    [
        button(
            say!(text, PlayerPrevious),
            PREVIOUS_ICON,
            Session::previous_button_target,
        ),
        button(
            say!(text, PlayerNext),
            NEXT_ICON,
            Session::next_button_target,
        ),
    ]
}

#[component]
fn Scrubber() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let position = lab.select(|session| match session.next_button_target() {
        // There is nothing left to step to, so the slider is at its end.
        next if next <= session.playhead() => SCRUBBER_STEPS,
        _ => session.slider_position(session.playhead().at, SCRUBBER_STEPS),
    });

    // A screen reader would read out every tick of a focused slider.
    let spoken_time = move || {
        if lab.is_playing_live() {
            say!(text, LiveRunning)
        } else {
            millis(lab.playhead.get().at)
        }
    };

    let on_input = move |event| {
        lab.dispatch(match event_target_value(&event).parse().unwrap_or(0) {
            0 => Command::First,
            SCRUBBER_STEPS => Command::Last,
            position => Command::Seek(
                lab.peek(|session| session.instant_at_slider(position, SCRUBBER_STEPS)),
            ),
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
            aria-valuetext=spoken_time
            on:input=on_input
            on:keydown=on_key
        />
    }
}
