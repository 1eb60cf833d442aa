//! The front page's charts, as a picture of the whole run.
//!
//! The static page cannot know the window's size, so it has a drawing for each of a few frames, and
//! `front.css` shows and scales one. The app uses the same frames, so nothing moves when it starts.

use std::sync::Arc;

use highwater_diagram::charts::Charts;
use highwater_diagram::part::Parts;
use highwater_i18n::say;
use highwater_lab::session::views;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::observe::use_width;
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};

/// The CSS class of each frame, and its width and height in px before scaling.
const FRAMES: [(&str, u32, u32); 5] = [
    ("front-narrow", 366, 480),
    ("front-medium", 680, 300),
    ("front-large", 960, 310),
    ("front-short", 1260, 300),
    ("front-tall", 1220, 330),
];

#[component]
pub fn StillCharts() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let charts = shared_memo(move || {
        Arc::new(lab.with_content(|session| views::charts(text, session, Parts::ALL)))
    });

    let label = move || {
        say!(
            text,
            TimelineDetail,
            a = say!(text, TimelineCharts),
            b = charts.read().describe(0)
        )
    };
    let frames = FRAMES.map(|(name, width, height)| view! { <Frame charts name width height /> });
    view! { <div class="front-charts" role="img" aria-label=label>{frames}</div> }
}

#[component]
fn Frame(charts: Memo<Arc<Charts>>, name: &'static str, width: u32, height: u32) -> impl IntoView {
    let node = NodeRef::<Div>::new();
    let shown_width = use_width(node);
    // The app draws only the frame that is shown.
    let is_drawn = Memo::new(move |_| !cfg!(target_arch = "wasm32") || shown_width.get() > 0);
    let markup = move || {
        if is_drawn.get() {
            charts.read().svg_within(0, width, height).markup
        } else {
            String::new()
        }
    };

    view! {
        <div class=name node_ref=node>
            <svg aria-hidden="true" viewBox=format!("0 0 {width} {height}")>
                <g inner_html=markup />
            </svg>
        </div>
    }
}
