//! Memos from the run and the available width to the laid-out diagrams.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::Picture;
use highwater_diagram::shape::{Tenths, px};
use highwater_diagram::view::{Mode, View, Window};
use highwater_lab::session::query;
use highwater_lab::session::widget::shown_panel;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};

/// Marks at time zero reach this far above the start of the clock.
const OVERHANG: Tenths = px(10);

/// One diagram, for content that draws into it.
#[derive(Clone, Copy)]
pub struct Layer {
    /// Whether it shows run B.
    pub is_b: bool,
    /// The laid-out diagram.
    pub picture: Memo<Arc<Picture>>,
    /// The part that is on or near the screen.
    pub window: Memo<Window>,
}

/// None of these memos depends on the playhead or the pointer.
#[derive(Clone, Copy)]
pub struct Layout {
    pub view: Memo<View>,
    /// A and B. B is empty unless two runs are compared.
    pub pictures: [Memo<Arc<Picture>>; 2],
    /// The vertical range shown below the headings.
    pub body: Memo<Window>,
}

impl Layout {
    pub fn new(
        width: Memo<u32>,
        panels: Signal<[bool; 3]>,
        crop: Signal<Option<(Millis, Millis)>>,
        until: Signal<Option<Instant>>,
        messages: bool,
    ) -> Layout {
        let (lab, text) = (use_lab(), use_text());
        let options = lab.select(|session| {
            (
                session.panel(),
                session.unfolded().clone(),
                query::lens(session),
            )
        });
        let view = Memo::new(move |_| {
            let (panel, unfolded, selected) = options.get();
            let (width, b, open) = (
                width.get(),
                lab.run_b.get(),
                shown_panel(panels.get(), panel),
            );
            let view = View {
                width,
                mode: if b.is_some() {
                    Mode::for_halves(width, open)
                } else {
                    Mode::for_width(width, open)
                },
                hidden: panels.get().map(|shown| !shown),
                late: b.as_ref().map(|b| b.late()).unwrap_or_default(),
                until: until.get(),
                unfolded,
                selected,
                ..View::default()
            };
            if messages {
                view.with_messages(b.is_some())
            } else {
                view
            }
        });
        let both = shared_memo(move || {
            let (a, view) = (lab.run.get(), view.get());
            let pictures = match lab.run_b.get() {
                _ if view.width == 0 => Default::default(),
                None => [
                    Picture::new(&a.run, &a.verdict, text, &view),
                    Picture::default(),
                ],
                Some(b) => Picture::pair(
                    [(&a.run, &a.verdict), (&b.result.run, &b.result.verdict)],
                    text,
                    &view,
                ),
            };
            Arc::new(pictures.map(Arc::new))
        });
        let body = Memo::new(move |_| {
            let [a, b] = &*both.get();
            let (skipped, height) = crop
                .get()
                .and_then(|range| a.crop(range))
                .unwrap_or((0, a.height.max(b.height)));
            let top = a.head + if skipped > 0 { skipped } else { -OVERHANG };
            Window {
                top,
                bottom: (skipped + height).max(top),
            }
        });
        let pictures = [0, 1].map(|index| shared_memo(move || both.read()[index].clone()));
        Layout {
            view,
            pictures,
            body,
        }
    }
}

pub fn to_px(tenths: Tenths) -> f64 {
    f64::from(tenths) / 10.0
}

pub fn from_px(px: f64) -> Tenths {
    (px * 10.0).clamp(-1e9, 1e9) as Tenths
}
