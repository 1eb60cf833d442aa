//! A box that keeps its height while its text changes, and ends in "2 more" instead of cutting a
//! sentence.

use highwater_i18n::say;
use highwater_lab::session::Session;
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::{select_all, shrink_to_fit};
use crate::i18n::use_text;
use crate::store::use_lab;

/// The remedies that may be left out. The first stays, because "Prevented by: 3 more" would name
/// nothing.
const LATER_REMEDIES: &str = ".prevention:not([hidden]) > span:not(:first-of-type, [data-folded])";
/// The costs that are still shown. They fold before any remedy's name.
const SHOWN_COSTS: &str = ".prevention:not([hidden]) .prevention-cost:not([data-folded])";
/// The parts that "2 more" counts. A cost is not one, because the reader would expect another
/// remedy.
const FOLDED_PARTS: &str = "[data-folded]:not(.prevention-cost)";
const FOLDED_ATTRIBUTE: &str = "data-folded";

#[derive(Clone, Copy)]
struct Remeasure(Trigger);

/// Makes the enclosing [`Clamp`], if there is one, measure again whenever a signal that `track`
/// reads changes.
pub fn remeasure_on(track: impl Fn() + 'static) {
    if let Some(Remeasure(trigger)) = use_context() {
        Effect::new(move || {
            track();
            trigger.notify();
        });
    }
}

fn next_to_fold(clamp: &Element) -> Option<Element> {
    let last = |selector| select_all(clamp, selector).pop();
    last(SHOWN_COSTS).or_else(|| last(LATER_REMEDIES))
}

/// Fits a widget's remedies into the height that CSS gives `.clamp`, by leaving out the last
/// ones. The box grows when the user asks for them, or if the rest does not fit either.
#[component]
pub fn Clamp(children: Children) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    // The number of `FOLDED_PARTS`, or `None` while nothing is folded.
    let folded = RwSignal::new(None::<usize>);
    let is_open = RwSignal::new(false);
    let overflows = RwSignal::new(false);
    let remeasure = Trigger::new();
    let progress = lab.select(Session::progress);

    let restore = move || {
        lab.track_content();
        remeasure.track();
        progress.track();

        let parts = node.get().map(|node| select_all(&node, "[data-folded]"));
        for part in parts.unwrap_or_default() {
            let _ = part.remove_attribute(FOLDED_ATTRIBUTE);
        }
        folded.set(None);
        overflows.set(false);
        !is_open.get()
    };

    let fold_last = move |element: &Element, _| {
        let Some(part) = next_to_fold(element) else {
            overflows.set(true);
            return false;
        };
        let is_folded = part.set_attribute(FOLDED_ATTRIBUTE, "").is_ok();
        folded.set(Some(select_all(element, FOLDED_PARTS).len()));
        is_folded
    };
    shrink_to_fit(node, restore, fold_last);

    let label = move || {
        if is_open.get() {
            say!(text, VerdictCollapse)
        } else if let Some(n @ 1..) = folded.get() {
            say!(text, MoreCount, n)
        } else {
            say!(text, MoreCosts)
        }
    };

    view! {
        <div class="clamp" class:clamp-open=move || is_open.get() || overflows.get() node_ref=node>
            <Provider value=Remeasure(remeasure)>{children()}</Provider>
            <button
                type="button"
                class="link clamp-more"
                hidden=move || folded.get().is_none() && !is_open.get()
                aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|open| *open = !*open)
            >
                {label}
            </button>
        </div>
    }
}
