//! The diagram of one run, in layers, so that the playhead and the pointer redraw only their own.

use highwater_diagram::class::Look;
use highwater_diagram::cluster::{COLUMNS, Snapshot};
use highwater_diagram::frame::Room;
use highwater_diagram::shape::{Shape, px};
use highwater_diagram::view::{Target, View};
use highwater_diagram::{Picture, overlay, svg};
use highwater_i18n::arg::millis;
use highwater_i18n::headline::headline;
use highwater_i18n::say;
use highwater_lab::session::query;
use leptos::ev::PointerEvent;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use super::gestures::Gestures;
use super::handles::{Handles, LaneHandle};
use super::layout::{Layer, Layout, to_px};
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Diagram(
    layer: Layer,
    layout: Layout,
    gestures: Gestures,
    beside_strip: Option<Callback<Layer, AnyView>>,
    beside_heads: Option<Callback<Layer, AnyView>>,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let Layer { is_b, picture, .. } = layer;
    let body = NodeRef::<Div>::new();
    let pointer = move |handle: fn(Gestures, &PointerEvent, &Element, Layer)| {
        move |event: PointerEvent| {
            if let Some(body) = body.get_untracked() {
                handle(gestures, &event, &body, layer);
            }
        }
    };
    let width = move || to_px(picture.read().width);
    let height = move || layout.body.with(|body| to_px(body.bottom - body.top));
    let revealed = move || layout.view.read().until.is_none();
    let narrow_pair = move || lab.run_b.read().is_some() && picture.read().room == Room::Phone;
    let label = move || {
        if !revealed() {
            return say!(text, TabTimelines);
        }
        let result = lab
            .run_b
            .get()
            .filter(|_| is_b)
            .map_or_else(|| lab.run.get(), |b| b.result.clone());
        say!(
            text,
            PictureLabel,
            headline = headline(text, &result.verdict).title
        )
    };
    let description = move || {
        (revealed() && !is_b).then(|| {
            lab.with_content(|session| query::in_words(text, session, say!(text, PictureAbout)))
        })
    };
    view! {
        <div
            class="timeline"
            class:timeline-compact=move || picture.read().room == Room::Phone
            style:width=move || format!("{}px", width())
        >
            <div class="timeline-head">
                <RunLabel is_b />
                <Show when=move || narrow_pair() && revealed()><ReplicaSets is_b /></Show>
                <div>
                    <svg class="pic" aria-hidden="true" width=width height=move || to_px(picture.read().head)>
                        <defs inner_html=svg::patterns() />
                        <g inner_html=move || svg::markup(&picture.read().heads) />
                        {beside_heads.map(|content| content.run(layer))}
                    </svg>
                    {(gestures.editable && !is_b).then(|| view! { <LaneHandle layer /> })}
                </div>
            </div>
            <div
                class="timeline-body"
                node_ref=body
                on:pointerdown=pointer(Gestures::down)
                on:pointermove=pointer(Gestures::moved)
                on:pointerup=pointer(Gestures::up)
                on:pointercancel=move |_| gestures.cancel()
                on:pointerleave=move |_| lab.hovered.set(None)
            >
                <svg
                    class="pic"
                    role=if beside_strip.is_some() { "group" } else { "img" }
                    aria-label=label
                    width=width
                    height=height
                    viewBox=move || format!("0 {} {} {}", to_px(layout.body.get().top), width(), height())
                >
                    <Shapes layer editable=gestures.editable>
                        <Show when=revealed><FirstDifference layer /></Show>
                    </Shapes>
                    {beside_strip.map(|content| content.run(layer))}
                </svg>
                <p class="unseen">{description}</p>
                {(!is_b).then(|| view! { <Handles layer layout gestures /> })}
                <Playhead layer layout />
            </div>
        </div>
    }
}

#[component]
fn Shapes(layer: Layer, editable: bool, children: Children) -> impl IntoView {
    let (lab, text, picture) = (use_lab(), use_text(), layer.picture);
    let draw = move |shapes: &[Shape]| {
        let window = layer.window.get();
        let nearby = Picture::in_view(shapes, window.top, window.bottom);
        // Grips and cause numbers refer to controls that only the lab has.
        svg::joined(
            nearby
                .filter(|shape| editable || !matches!(shape.class.look, Look::Grip | Look::Badge)),
            true,
        )
    };
    let selection = move || View {
        selected: lab.selected.get(),
        ..View::default()
    };
    let paused_at = Memo::new(move |_| (!lab.playing.get()).then(|| lab.playhead.get()));
    let highlights = move || View {
        playhead: paused_at.get(),
        hovered: lab.hovered.get().map(Target::Record),
        ..selection()
    };
    view! {
        <g inner_html=move || draw(&picture.get().grounds) />
        <g inner_html=move || draw(&overlay::under(&picture.get(), &selection())) />
        <g inner_html=move || draw(&picture.get().shapes) />
        {children()}
        <g inner_html=move || draw(&overlay::over(&picture.get(), &highlights(), text)) />
    }
}

#[component]
fn FirstDifference(layer: Layer) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let mark = Memo::new(move |_| {
        lab.with_content(|session| {
            session
                .first_difference()
                .map(|(first, panel, record)| (first.at(), panel, record))
        })
    });
    let markup = Memo::new(move |_| {
        let (mark, picture) = (mark.get()?, layer.picture.get());
        let label = match picture.room {
            Room::Phone => format!("≠ {}", millis(mark.0)),
            _ => say!(text, FirstDifference),
        };
        Some(svg::markup(&overlay::difference(
            &picture,
            mark,
            &label,
            lab.playhead.get().at,
        )))
    });
    view! { <g inner_html=move || markup.get().unwrap_or_default() /> }
}

/// The playhead during playback: an element outside the SVG, so that moving it repaints nothing.
///
/// While paused it is only a grip, and the SVG draws a playhead that avoids the labels.
#[component]
fn Playhead(layer: Layer, layout: Layout) -> impl IntoView {
    let lab = use_lab();
    let at = move || lab.playhead.get().at;
    let y = move || to_px(layer.picture.get().clock.y(at()) - layout.body.get().top);
    let left = move || {
        let left = if layer.is_b {
            px(0)
        } else {
            overlay::tag(&layer.picture.get(), at(), &millis(at())).left
        };
        format!("{}px", to_px(left))
    };
    view! {
        <div
            class="timeline-playhead"
            aria-hidden="true"
            style:left=left
            style:opacity=move || if lab.playing.get() { "1" } else { "0" }
            style:translate=move || format!("0 {}px", y())
        >
            {(!layer.is_b).then(|| view! { <span>{move || millis(at())}</span> })}
        </div>
    }
}

/// The letter of a run and the settings in which it differs from the other.
#[component]
fn RunLabel(is_b: bool) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    move || {
        let run_b = lab.run_b.get()?;
        let changed = run_b.changed(&lab.settings.read()).into_iter();
        let settings = changed.map(|(name, a, b)| format!("{name}={}", if is_b { b } else { a }));
        let settings = settings
            .reduce(|a, b| format!("{a} · {b}"))
            .unwrap_or_else(|| say!(text, SameSettings));
        Some(view! {
            <p class="timeline-run" title=settings.clone()>
                <b class="run-letter">{if is_b { "B" } else { "A" }}</b>" "{settings.clone()}
            </p>
        })
    }
}

/// The ISR and ELR at the playhead, for a comparison too narrow to label them beside the lanes.
#[component]
fn ReplicaSets(is_b: bool) -> impl IntoView {
    let lab = use_lab();
    let sets = move || {
        let result = lab
            .run_b
            .get()
            .filter(|_| is_b)
            .map_or_else(|| lab.run.get(), |b| b.result.clone());
        let partition = Snapshot::new(&result.run, lab.playhead.get(), COLUMNS).partition;
        if partition.elr.is_empty() {
            format!("ISR {{{}}}", partition.isr)
        } else {
            format!("ISR {{{}}} ELR {{{}}}", partition.isr, partition.elr)
        }
    };
    view! { <p class="timeline-sets">{sets}</p> }
}
