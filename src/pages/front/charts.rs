//! The front page's charts, as a picture of the whole run with a playhead.
//!
//! The static page cannot know the window's size, so it has a drawing for each of a few sizes, and
//! `front.css` shows and scales one. The app uses the same sizes, so nothing moves when it starts.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{ChartDrawing, Charts, Frame};
use highwater_i18n::say;
use highwater_lab::puzzle;
use highwater_lab::session::RunResult;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::observe::use_width;
use crate::i18n::use_text;
use crate::store::shared_memo;

/// The CSS class of each drawing, and its width and height in px before scaling.
const SIZES: [(&str, u32, u32); 4] = [
    ("front-narrow", 366, 480),
    ("front-medium", 680, 300),
    ("front-large", 960, 280),
    ("front-wide", 1260, 270),
];

#[component]
pub fn FrontCharts(run: Signal<Arc<RunResult>>, playhead: Memo<Option<Millis>>) -> impl IntoView {
    let text = use_text();
    let charts = shared_memo(move || Arc::new(puzzle::charts(text, &run.get())));

    let label = move || {
        say!(
            text,
            TimelineDetail,
            a = say!(text, TimelineCharts),
            b = charts.read().describe(None, text)
        )
    };
    let drawings =
        SIZES.map(|(name, width, height)| view! { <Drawing charts playhead name width height /> });
    view! { <div class="front-charts" role="img" aria-label=label>{drawings}</div> }
}

#[component]
fn Drawing(
    charts: Memo<Arc<Charts>>,
    playhead: Memo<Option<Millis>>,
    name: &'static str,
    width: u32,
    height: u32,
) -> impl IntoView {
    let node = NodeRef::<Div>::new();
    let shown_width = use_width(node);
    // The app draws only the size that is shown.
    let is_drawn = Memo::new(move |_| !cfg!(target_arch = "wasm32") || shown_width.get() > 0);
    let drawing = Memo::new(move |_| {
        if is_drawn.get() {
            charts.read().svg(Frame {
                height: Some(height),
                ..Frame::of_width(width)
            })
        } else {
            ChartDrawing::default()
        }
    });
    let line = move || {
        let fraction = charts.read().mark_at(playhead.get()?)?;
        let drawing = drawing.read();
        Some(drawing.line_path(drawing.x_of(fraction)))
    };

    // The playhead has its own layer, so that moving it does not repaint the charts' texts.
    let view_box = format!("0 0 {width} {height}");
    view! {
        <div class=name node_ref=node>
            <svg aria-hidden="true" viewBox=view_box.clone()>
                <g inner_html=move || drawing.read().markup() />
            </svg>
            <svg class="front-playhead" aria-hidden="true" viewBox=view_box><path d=line /></svg>
        </div>
    }
}
