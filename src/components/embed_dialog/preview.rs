//! The real widget in a frame, at a width that the author picks.

use gloo_timers::callback::Timeout;
use highwater_i18n::say;
use highwater_lab::link::message;
use highwater_lab::snippet::{COLUMN_WIDTH, Embed};
use leptos::prelude::*;
use leptos::{ev, html};

use crate::browser::observe::{on_window, use_width};
use crate::browser::{host, root};
use crate::components::segmented::Segmented;
use crate::i18n::use_text;

/// The frame reloads once typing has paused for this long.
const DEBOUNCE_MS: u32 = 250;

#[component]
pub fn Preview(embed: Memo<Option<Embed>>) -> impl IntoView {
    let text = use_text();
    let height = RwSignal::new(None);
    let frame = NodeRef::<html::Iframe>::new();
    let frame_window = move || frame.try_get_untracked()??.content_window();
    let url = Memo::new(move |_| Some(embed.get()?.preview_url(root::attribute("data-theme"))));
    // Each run drops the previous timeout, which cancels it.
    Effect::new(move |_| {
        let url = url.get()?;
        Some(Timeout::new(DEBOUNCE_MS, move || {
            // Setting `src` would add an entry to the lab's history.
            let _ = frame_window().map(|frame| frame.location().replace(&url));
        }))
    });
    on_window(ev::message, move |event| {
        let message = frame_window().and_then(|frame| host::text_from(&frame, &event));
        if let Some(reported) = message.as_deref().and_then(message::read_height) {
            height.set(Some(reported));
        }
    });

    let width = RwSignal::new(COLUMN_WIDTH);
    let options = Signal::stored(vec![
        (360, say!(text, EmbedWidthPhone)),
        (COLUMN_WIDTH, say!(text, EmbedWidthBlog)),
        (1040, say!(text, EmbedWidthWide)),
    ]);
    let on_change = Callback::new(move |chosen| width.set(chosen));
    // A frame that is wider than the dialog's column is scaled down, which preserves its layout.
    let column = NodeRef::<html::Div>::new();
    let available = use_width(column);
    let scale = move || format!("{}%", (100 * available.get() / width.get()).min(100));
    let status = move || match height.get() {
        Some(height) => say!(text, EmbedHeight, height = height),
        None => say!(text, WidgetLoading),
    };
    view! {
        <div class="embed-preview">
            <Segmented label=say!(text, EmbedWidth) options value=Signal::from(width) on_change />
            <p class="quiet" role="status">{status}</p>
            <div class="embed-frame" node_ref=column tabindex="0" role="group" aria-label=say!(text, EmbedPreview)>
                <iframe title=say!(text, EmbedPreview) node_ref=frame width=width height=height style:scale=scale></iframe>
            </div>
        </div>
    }
}
