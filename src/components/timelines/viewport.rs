//! Scrolling: culls what is far off screen and keeps the playhead in view.

use gloo_events::EventListener;
use highwater_diagram::shape::{Tenths, px};
use highwater_diagram::view::Window;
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;

use super::gestures::Gestures;
use super::layout::{Layout, from_px, to_px};
use crate::browser::observe::on_window;
use crate::store::use_lab;

/// Shorter diagrams are drawn whole.
const CULL_FROM: Tenths = px(2_400);
/// The drawn range moves in steps of this size and extends at least one step beyond the screen.
const STEP: Tenths = px(500);
/// The least distance between the playhead and the edge of the scroll container, in px.
const MARGIN: f64 = 24.0;

/// The range of the diagram to draw. Either the container or the page may be the one that scrolls.
pub fn use_window(scroller: NodeRef<Div>, content: NodeRef<Div>, layout: Layout) -> Memo<Window> {
    let on_screen = RwSignal::new((0, 2 * STEP));
    let printing = RwSignal::new(false);
    let measure = move || {
        if let Some(content) = content.try_get_untracked().flatten() {
            let top = from_px(-content.get_bounding_client_rect().top()).max(0);
            let height = window()
                .inner_height()
                .ok()
                .and_then(|height| height.as_f64());
            on_screen.set((top / STEP * STEP, from_px(height.unwrap_or_default())));
        }
    };
    Effect::new(move |_: Option<Option<EventListener>>| {
        let scroller = scroller.get()?;
        measure();
        Some(EventListener::new(&scroller, "scroll", move |_| measure()))
    });
    on_window(ev::scroll, move |_| measure());
    on_window(ev::resize, move |_| measure());
    on_window(ev::beforeprint, move |_| printing.set(true));
    on_window(ev::afterprint, move |_| printing.set(false));
    Memo::new(move |_| {
        let body = layout.body.get();
        if body.bottom - body.top < CULL_FROM || printing.get() {
            return body;
        }
        let (top, height) = on_screen.get();
        Window {
            top: body.top + (top - STEP).max(0),
            bottom: body.bottom.min(body.top + top + height + 2 * STEP),
        }
    })
}

/// Scrolls the container, never the page, when the playhead would leave it.
pub fn follow_playhead(scroller: NodeRef<Div>, layout: Layout, gestures: Gestures) {
    let lab = use_lab();
    let width = Memo::new(move |_| layout.view.read().width);
    Effect::new(move || {
        let at = lab.playhead.get().at;
        // Opening a fold also moves the playhead's line, but must not scroll away from that fold.
        lab.with_content(|_| ());
        if width.get() == 0 || gestures.is_editing() {
            return;
        }
        let body = layout.body.get_untracked();
        let y = to_px(layout.pictures[0].get_untracked().clock.y(at) - body.top);
        let playing = lab.playing.get_untracked();
        request_animation_frame(move || {
            let Some(scroller) = scroller.try_get_untracked().flatten() else {
                return;
            };
            let headings = f64::from(scroller.scroll_height()) - to_px(body.bottom - body.top);
            let height = f64::from(scroller.client_height()) - headings;
            let offset = y - f64::from(scroller.scroll_top());
            let lowest = if playing {
                height * 0.7
            } else {
                height - MARGIN
            };
            if offset < MARGIN || offset > lowest {
                scroller.set_scroll_top((y - if playing { lowest } else { height / 2.0 }) as i32);
            }
        });
    });
}
