//! The scrolling sequence diagram of each run.

use std::sync::Arc;

use highwater_diagram::clock::SegmentKind;
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::messages::{Diagram, Layout, MessageRow, RowKind};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_lab::session::{Command, Session, run_names, views};
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::fit::shrink_to_fit;
use crate::browser::observe::use_width;
use crate::components::timelines::{RunTimelines, scroll, use_timelines};
use crate::i18n::use_text;
use crate::store::{Lab, shared_memo, use_lab};

/// The rendered rows change only once per this many px of scrolling. At least this many px are
/// rendered above the viewport.
const RENDER_SCROLL_STEP_PX: u32 = 600;
/// The height in px that is rendered at once, not counting margins. A taller diagram gets a
/// scrollbar even in an expanded widget, because its rows are rendered as the user scrolls.
const MAX_RENDERED_HEIGHT: u32 = 4_000;

/// The sequence diagram of run A or run B, as passed to the overlay that makes its rows selectable.
#[derive(Clone, Copy)]
pub struct DiagramOverlayInput {
    pub side: Side,
    pub diagram: Memo<Arc<Diagram>>,
    /// The vertical range of the diagram whose rows are rendered, as `(top, bottom)` in px.
    pub window: Memo<(u32, u32)>,
}

/// Draws a sequence diagram for each run of the [`Lab`] context, and scrolls it to follow the
/// playhead.
#[component]
pub fn SequenceDiagrams(
    /// Adds SVG elements that make the rows selectable. Without it the diagram is an image.
    #[prop(optional)]
    overlay: Option<Callback<DiagramOverlayInput, AnyView>>,
    /// Whether the rows that do not fit are cut off. A diagram with a retry then leaves out routine
    /// fetches first.
    #[prop(optional, into)]
    compact: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let timelines = use_timelines(Session::horizon);
    view! {
        <div class="messages-runs">
            <RunDiagram side=Side::A timelines overlay compact />
            <Show when=move || lab.run_b.read().is_some()>
                <RunDiagram side=Side::B timelines overlay compact />
            </Show>
        </div>
    }
}

#[component]
fn RunDiagram(
    side: Side,
    timelines: RunTimelines,
    overlay: Option<Callback<DiagramOverlayInput, AnyView>>,
    compact: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let scroller = NodeRef::<Div>::new();

    // Whether routine fetches are left out to save height.
    let brief = RwSignal::new(false);
    let diagram = use_diagram(side, timelines, use_width(scroller), brief);
    let restore = move || {
        lab.track_content();
        brief.set(false);
        compact.get() && !lab.peek(|session| session.idle)
    };
    let shrink = move |_: &web_sys::Element, _| {
        brief.set(diagram.get_untracked().has_retry());
        // There is no shorter form to try after this one.
        false
    };
    shrink_to_fit(scroller, restore, shrink);

    let scrolled = RwSignal::new(0);
    let on_scroll = move |_| {
        let area = scroller.get_untracked();
        scrolled.set(area.map_or(0, |area| area.scroll_top().unsigned_abs()));
    };
    let window = Memo::new(move |_| {
        let top = scrolled.get() / RENDER_SCROLL_STEP_PX * RENDER_SCROLL_STEP_PX;
        (
            top.saturating_sub(RENDER_SCROLL_STEP_PX),
            top + MAX_RENDERED_HEIGHT + RENDER_SCROLL_STEP_PX,
        )
    });

    let playhead_y = Memo::new(move |_| {
        diagram
            .get()
            .y_after_events(lab.result(side).run.events_before(lab.playhead.get()))
    });
    Effect::new(move || {
        let _ = (playhead_y.get(), lab.playhead.get());
        scroll::reveal(scroller, ".messages-playhead");
    });

    let pause_buttons = move || {
        let diagram = diagram.get();
        let (top, bottom) = window.get();
        diagram
            .rows_between(top, bottom)
            .iter()
            .filter_map(|row| pause_button(lab, row))
            .collect_view()
    };

    let is_image = overlay.is_none();
    view! {
        <div
            class="messages-scroll"
            class:messages-long=move || { diagram.read().height() > MAX_RENDERED_HEIGHT }
            data-brief=brief
            tabindex=is_image.then_some(0)
            node_ref=scroller
            on:scroll=on_scroll
        >
            <div class="messages-head">
                <b>
                    {move || lab.with_content(|session| run_names::run_name(text, session, side))}
                </b>
                <svg
                    aria-hidden="true"
                    height=move || diagram.read().draw_heading().height
                    inner_html=move || diagram.read().draw_heading().markup
                />
            </div>
            <div class="messages-body">
                <svg
                    height=move || diagram.read().height() + 2
                    role=is_image.then_some("img")
                    aria-label=move || is_image.then(|| diagram.read().describe(text))
                >
                    <g
                        aria-hidden="true"
                        inner_html=move || diagram.get().markup(window.get().0, window.get().1)
                    />
                    {overlay.map(|overlay| overlay.run(DiagramOverlayInput { side, diagram, window }))}
                </svg>
                {pause_buttons}
                <div
                    class="messages-playhead"
                    style:top=move || format!("{}px", playhead_y.get() + 1)
                />
            </div>
        </div>
    }
}

/// The button that expands or collapses `row`, if the row is a pause that can be expanded.
fn pause_button(lab: Lab, row: &MessageRow) -> Option<impl IntoView + use<>> {
    let RowKind::Pause(Some(fold)) = row.kind else {
        return None;
    };
    Some(view! {
        <button
            type="button"
            class="messages-pause"
            style=format!("top:{}px;height:{}px", row.top, row.bottom - row.top)
            aria-label=row.label.clone()
            aria-expanded=(fold.kind == SegmentKind::Opened).to_string()
            on:click=move |_| lab.dispatch(Command::ToggleFold(fold.from))
        />
    })
}

fn use_diagram(
    side: Side,
    timelines: RunTimelines,
    width: Memo<u32>,
    brief: RwSignal<bool>,
) -> Memo<Arc<Diagram>> {
    let lab = use_lab();
    let text = use_text();
    let parts = use_context::<Parts>().unwrap_or_default();
    let layout = lab.select(move |session| Layout {
        brief: brief.get(),
        until: session.horizon(),
        ..views::message_layout(session, width.get(), parts)
    });
    let clock = shared_memo(move || lab.with(|session| session.clock().clone()));

    shared_memo(move || {
        let timelines = timelines.get();
        let clock = clock.get();
        let layout = layout.get();
        lab.peek(|session| {
            let sources = views::sources(text, session, &timelines);
            let source = sources.get(side.index()).unwrap_or(&sources[0]);
            Arc::new(Diagram::new(
                text,
                source,
                &MessageIndex::new(source.run),
                &clock,
                layout,
            ))
        })
    })
}
