//! The diagrams of a widget, which share the height that the rest leaves.

use highwater_diagram::part::{FigurePart, PartView, Parts};
use highwater_i18n::say;
use highwater_lab::session::views;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::{excess_height, select_all};
use crate::browser::observe::use_size;
use crate::components::cluster::ClusterView;
use crate::components::messages::SequenceDiagrams;
use crate::components::timelines::Timelines;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The boxes that clip their rows until "Show all". Legends are outside them.
const CLIPPING_BOXES: &str = ".cl-boards, .timelines-scroll, .messages-scroll";

/// Story and Charts shrink by themselves, and the cluster gets smaller cells. A diagram that is
/// still too tall fades out above a button that shows the rest.
#[component]
pub fn Diagrams(parts: Parts, expanded: RwSignal<bool>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    let cluster_parts = lab.select(move |session| views::cluster_parts(session, parts));
    let size = use_size(move || node.get().map(Element::from));

    // The cells stay small once they had to be, so that they do not change size during playback.
    let is_tight = RwSignal::new(false);
    let is_cut = RwSignal::new(false);
    let measure = move || {
        let Some(diagrams) = node.try_get_untracked().flatten() else {
            return;
        };

        let mut is_any_cut = false;
        for part in select_all(&diagrams, CLIPPING_BOXES) {
            let is_part_cut = !expanded.get_untracked() && excess_height(&part) > 0;
            if is_part_cut && !is_tight.get_untracked() && part.matches(".cl-boards") == Ok(true) {
                // The effect below measures again, with the smaller cells.
                return is_tight.set(true);
            }
            let _ = part.toggle_attribute_with_force("data-cut", is_part_cut);
            is_any_cut |= is_part_cut;
        }
        is_cut.set(is_any_cut);
    };

    Effect::new(move || {
        lab.track_content();
        let _ = (size.get(), lab.playhead.get());
        let _ = (expanded.get(), is_tight.get());
        // Story takes one frame to measure itself.
        request_animation_frame(move || request_animation_frame(measure));
    });

    let compact = Signal::derive(move || !expanded.get());
    view! {
        <div class="widget-diagrams" class:widget-tight=is_tight node_ref=node>
            {parts.has(FigurePart::Cluster).then(|| view! { <ClusterView parts=cluster_parts /> })}
            {parts.has(FigurePart::Requests).then(|| view! { <SequenceDiagrams compact /> })}
            {parts.has_any(&[PartView::Timelines]).then(|| view! {
                <Timelines panels=parts compact has_switch=expanded />
            })}
            <button
                type="button"
                class="link widget-rest"
                hidden=move || !is_cut.get()
                on:click=move |_| expanded.set(true)
            >
                {say!(text, WidgetShowRest)}
            </button>
        </div>
    }
}
