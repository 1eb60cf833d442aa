//! Glossary terms, whose definition appears on hover, focus or tap.

use gloo_events::{EventListener, EventListenerOptions};
use highwater_i18n::{glossary, say};
use leptos::prelude::*;
use leptos::{ev, html};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

use crate::browser::observe::on_window;
use crate::browser::popover;
use crate::i18n::Language;

const TOOLTIP_ID: &str = "term-definition";
const TOOLTIP_WIDTH: f64 = 320.0;

/// Marks its children as a glossary term.
#[component]
pub fn Term(
    /// The term's id in the glossary, which must be one of [`glossary::IDS`].
    id: &'static str,
    /// The term as it appears in the text.
    children: Children,
) -> impl IntoView {
    view! { <button type="button" class="term" data-term=id>{children()}</button> }
}

/// The page's one tooltip. It serves every element with `data-term`, including those in rendered
/// Markdown.
#[component]
pub fn TermTooltip(language: Language) -> impl IntoView {
    let tooltip = NodeRef::<html::Aside>::new();
    let anchor = RwSignal::new_local(None::<Element>);

    let follow = move |event: &Event| {
        let target = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok());
        let closest = |selector| target.as_ref()?.closest(selector).ok()?;
        let term = closest("[data-term]");
        // The tooltip stays open while the pointer is over it.
        if closest(".term-tooltip").is_none() && term != anchor.get_untracked() {
            anchor.set(term);
        }
    };
    on_window(ev::mousemove, move |event| follow(&event));
    on_window(ev::pointerup, move |event| follow(&event));
    on_window(ev::focusin, move |event| follow(&event));
    on_window(ev::click, move |event| follow(&event));
    on_window(ev::keydown, move |event| {
        if event.key() == "Escape" {
            anchor.set(None);
        }
    });

    // Reposition the tooltip on any scroll. Scroll events do not bubble, so listen in the capture
    // phase.
    let capture = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(&window(), "scroll", capture, move |_| anchor.notify())
        .forget();

    Effect::new(move |previous: Option<Option<Element>>| {
        if let Some(previous) = previous.flatten() {
            let _ = previous.remove_attribute("aria-describedby");
        }

        let current = anchor.get().filter(|term| term.is_connected());
        let tooltip = tooltip.get()?;
        if let Some(term) = &current {
            let _ = term.set_attribute("aria-describedby", TOOLTIP_ID);
            let _ = tooltip.set_attribute("style", &popover::style_near(term, TOOLTIP_WIDTH));
        }
        let _ = tooltip.toggle_popover_with_force(current.is_some());
        current
    });

    let definition =
        move || glossary::definition(language.text(), &anchor.get()?.get_attribute("data-term")?);
    let name = move || say!(language.text(), GlossaryName);
    view! {
        <aside class="term-tooltip" popover="manual" node_ref=tooltip aria-label=name>
            <p id=TOOLTIP_ID role="tooltip">{definition}</p>
        </aside>
    }
}
