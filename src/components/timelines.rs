//! The three timelines, for one run or for A beside B.

mod diagram;
mod gestures;
mod handles;
mod layout;
mod viewport;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::view::{Mode, Panel};
use highwater_i18n::say;
use highwater_lab::session::{Command, Session};
use leptos::html::Div;
use leptos::prelude::*;

use super::segmented::Segmented;
use crate::browser::observe::use_width;
use crate::i18n::use_text;
use crate::store::use_lab;
use diagram::Diagram;
use gestures::Gestures;
pub use layout::Layer;
use layout::Layout;

/// Draws the run of the [`Lab`](crate::store::Lab) in context at the width of its parent.
///
/// If CSS limits the height of `.timelines`, the diagram scrolls under its headings and follows the playhead.
#[component]
pub fn Timelines(
    /// Which panels to show, in the order of [`Panel::ALL`].
    #[prop(into, default = Signal::stored([true; 3]))]
    panels: Signal<[bool; 3]>,
    /// The time range to show. Defaults to that of the session.
    #[prop(optional, into)]
    crop: Option<Signal<Option<(Millis, Millis)>>>,
    /// Hides everything after this instant. Defaults to that of the session's question.
    #[prop(optional, into)]
    until: Option<Signal<Option<Instant>>>,
    /// Lets the user drag steps and act on the brokers' lanes.
    #[prop(optional)]
    editable: bool,
    /// Receives the index of a step that the user clicks.
    #[prop(optional)]
    on_edit_step: Option<Callback<usize>>,
    /// Replaces the panels with this SVG content, in the diagram's coordinates.
    #[prop(optional, into)]
    beside_strip: Option<Callback<Layer, AnyView>>,
    /// Extra SVG content for the headings.
    #[prop(optional, into)]
    beside_heads: Option<Callback<Layer, AnyView>>,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let (scroller, content) = (NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let width = use_width(content);
    let crop = crop.unwrap_or_else(|| lab.select(Session::shown).into());
    let until = until.unwrap_or_else(|| lab.select(Session::until).into());
    let layout = Layout::new(width, panels, crop, until, beside_strip.is_some());
    let gestures = Gestures::new(layout, editable, on_edit_step);
    let window = viewport::use_window(scroller, content, layout);
    viewport::follow_playhead(scroller, layout, gestures);

    let diagram = move |is_b: bool| {
        let layer = Layer {
            is_b,
            picture: layout.pictures[usize::from(is_b)],
            window,
        };
        view! { <Diagram layer layout gestures beside_strip beside_heads /> }
    };
    view! {
        <div class="timelines">
            <PanelChoice layout panels />
            <div class="timelines-scroll" node_ref=scroller tabindex="0" role="group" aria-label=say!(text, TabTimelines)>
                <div class="timelines-content" node_ref=content>
                    <Show when=move || width.get() != 0>
                        {diagram(false)}
                        <Show when=move || lab.run_b.read().is_some()>{diagram(true)}</Show>
                    </Show>
                </div>
            </div>
        </div>
    }
}

/// Chooses the open panel where there is room for only one.
#[component]
fn PanelChoice(layout: Layout, panels: Signal<[bool; 3]>) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let open = move || {
        layout.view.with(|view| match view.mode {
            Mode::OneOpen(panel) | Mode::Alone(panel) if view.width > 0 => Some(panel),
            _ => None,
        })
    };
    let options = Signal::derive(move || {
        let labels = [
            say!(text, TabAcks),
            say!(text, TabLag),
            say!(text, TabVisibility),
        ];
        Panel::ALL
            .into_iter()
            .zip(labels)
            .filter(|(panel, _)| panels.get()[panel.place()])
            .collect::<Vec<_>>()
    });
    let value = Signal::derive(move || open().unwrap_or_default());
    let on_change = Callback::new(move |panel| lab.dispatch(Command::OpenPanel(panel)));
    let has_choice = move || open().is_some() && options.read().len() > 1;
    view! { <Show when=has_choice><Segmented label=say!(text, TabsLabel) options value on_change /></Show> }
}
