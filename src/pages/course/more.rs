//! The caption under a step's figure, and the "More" section that holds the secondary controls.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::browser::{IS_IN_BROWSER, scroll};
use crate::components::playback::caption::CaptionView;
use crate::components::playback::{PlaybackControls, use_frame_loop};
use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows a sentence that describes what happens at the playhead.
#[component]
pub fn PlaybackCaption(
    /// A message to show instead of the caption, if set.
    #[prop(optional, into)]
    note: MaybeProp<String>,
) -> impl IntoView {
    let lab = use_lab();
    // Turn announcements off during playback, because captions change faster than a screen reader
    // can speak them.
    let live = move || if lab.playing.get() { "off" } else { "polite" };
    view! {
        <p class="player-caption lesson-caption lesson-live" aria-live=live aria-atomic="true">
            <Show when=move || note.read().is_some() fallback=CaptionView>
                {move || note.get()}
            </Show>
        </p>
    }
}

/// A collapsible section with the playback controls and `children`. It runs the playback frame
/// loop, even while closed.
#[component]
pub fn MoreSection(#[prop(optional)] open: bool, children: Children) -> impl IntoView {
    let text = use_text();
    let is_suspended = Signal::stored(false);
    use_frame_loop(is_suspended);
    // On a stage, the summary is in a corner, far from the content that it opens.
    let reveal = |_| request_animation_frame(|| scroll::to_each(&[".lesson-more[open]"]));
    view! {
        <details class="lesson-fold lesson-more" open=open>
            <summary on:click=reveal>{say!(text, LessonMore)}</summary>
            {IS_IN_BROWSER.then(|| view! {
                <div class="player" role="group" aria-label=say!(text, PlayerName)>
                    <PlaybackControls />
                </div>
            })}
            {children()}
        </details>
    }
}
