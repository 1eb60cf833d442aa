//! The scrolling area with the message diagram of each run.

use std::sync::Arc;

use highwater_diagram::clock::SegmentKind;
use highwater_diagram::messages::{Diagram, HEADING_HEIGHT, Layout, Pause};
use highwater_diagram::svg::{Px, Tenths, px};
use highwater_i18n::say;
use highwater_lab::session::{Command, query};
use leptos::html::Div;
use leptos::prelude::*;

use super::arrows::Arrows;
use super::state::MessagesState;
use crate::browser::observe::use_width;
use crate::components::timelines::{Models, scroll, use_models};
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};

/// The drawn range changes in steps of this many px, and extends as far beyond the visible one.
const SCROLL_STEP: i32 = 400;

#[component]
pub fn Diagrams(state: MessagesState) -> impl IntoView {
    let (lab, models, scroller) = (use_lab(), use_models(), NodeRef::<Div>::new());
    let viewport = RwSignal::new((0, 3 * SCROLL_STEP));
    let measure = move |_| {
        if let Some(element) = scroller.get_untracked() {
            viewport.set((element.scroll_top(), element.client_height()));
        }
    };
    let drawn = Memo::new(move |_| {
        let (top, height) = viewport.get();
        let top = top / SCROLL_STEP * SCROLL_STEP;
        (px(top - SCROLL_STEP), px(top + height + 2 * SCROLL_STEP))
    });
    Effect::new(move || {
        let _ = (lab.playhead.get(), state.selected.get());
        scroll::reveal(scroller, ".messages-playhead");
    });
    view! {
        <div class="messages-scroll" node_ref=scroller on:scroll=measure>
            <RunDiagram is_b=false state models drawn />
            <Show when=move || lab.run_b.read().is_some()><RunDiagram is_b=true state models drawn /></Show>
        </div>
    }
}

#[component]
fn RunDiagram(
    is_b: bool,
    state: MessagesState,
    models: Models,
    drawn: Memo<(Tenths, Tenths)>,
) -> impl IntoView {
    let (lab, text, node) = (use_lab(), use_text(), NodeRef::<Div>::new());
    let width = use_width(node);
    let layout = lab.select(move |session| Layout {
        idle: state.show_idle.get(),
        ..query::message_layout(session, width.get())
    });
    let clock = shared_memo(move || lab.with(|session| session.clock().clone()));
    let diagram = shared_memo(move || {
        let (models, index, clock, layout) = (
            models.get(),
            state.side(is_b).index.get(),
            clock.get(),
            layout.get(),
        );
        lab.peek(|session| {
            let sources = query::sources(session, &models);
            let source = sources.get(usize::from(is_b)).unwrap_or(&sources[0]);
            Arc::new(Diagram::new(text, source, &index, &clock, layout))
        })
    });
    let top = move || diagram.read().extent.0;
    let window = Memo::new(move |_| (top() + drawn.get().0, top() + drawn.get().1));
    let drawing = Memo::new(move |_| diagram.get().markup(window.get().0, window.get().1));
    let omitted = move || {
        Some(drawing.read().1)
            .filter(|n| *n > 0)
            .map(|n| say!(text, NotDrawn, n = n))
    };
    let offset = move |y: Tenths| format!("{}px", Px(y - top()));
    let pause_button = move |pause: &Pause| {
        let segment = pause.segment;
        view! {
            <button
                type="button"
                class="messages-pause"
                style:top=offset(segment.top)
                aria-label=pause.label.clone()
                aria-expanded=(segment.kind == SegmentKind::Opened).to_string()
                on:click=move |_| lab.dispatch(Command::ToggleFold(segment.from))
            />
        }
    };
    let pause_buttons = move || {
        let (diagram, (top, bottom)) = (diagram.get(), window.get());
        diagram
            .pauses
            .iter()
            .filter(|pause| (top..bottom).contains(&pause.segment.top))
            .map(pause_button)
            .collect_view()
    };
    view! {
        <div class="messages-run" node_ref=node>
            <div class="messages-head">
                <b>{move || lab.with_content(|session| query::run_name(session, usize::from(is_b)))}</b>
                <small>{omitted}</small>
                <svg aria-hidden="true" height=HEADING_HEIGHT / 10 inner_html=move || diagram.read().heading() />
            </div>
            <div class="messages-body">
                <svg style:height=move || offset(diagram.get().extent.1)>
                    <g transform=move || format!("translate(0 {})", Px(-top()))>
                        <g aria-hidden="true" inner_html=move || drawing.read().0.clone() />
                        <Arrows is_b state diagram window />
                    </g>
                </svg>
                {pause_buttons}
                <div class="messages-playhead" style:top=move || offset(clock.get().y(lab.playhead.get().at)) />
            </div>
        </div>
    }
}
