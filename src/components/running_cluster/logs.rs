//! The logs below the player, or the button that shows them if they have no room.

use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::observe::use_size;
use crate::components::cluster::ClusterView;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Below this width in px, the stage's style sheet gives each node two lines.
const TWO_LINES_BELOW: u32 = 430;

/// The height in px that one run's logs need: a row for each broker, and the clients and the key.
fn height_of_run(brokers: usize, width: u32) -> i32 {
    let (row, rest) = if width < TWO_LINES_BELOW {
        (66, 120)
    } else {
        (52, 90)
    };
    brokers as i32 * row + rest
}

#[component]
pub fn Logs(
    parts: Parts,
    /// Shows them whatever the room.
    has_logs: bool,
    /// The px by which the charts exceed their natural height.
    spare: RwSignal<i32>,
    /// Whether the reader has asked for them.
    is_open: RwSignal<bool>,
    /// Whether something else enlarges the figure, whose room then says nothing.
    is_frozen: RwSignal<bool>,
    /// Follows the button on its line.
    children: Children,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    let size = use_size(move || node.get().map(Element::from));
    let runs = lab.peek(|session| session.runs().count());
    let brokers = lab.peek(|session| session.all_brokers().len());

    let has_room = Memo::new(move |earlier: Option<&bool>| {
        if is_open.get() || is_frozen.get() {
            return earlier == Some(&true);
        }
        let (width, height) = size.get();
        has_logs || spare.get() + height as i32 >= runs as i32 * height_of_run(brokers, width)
    });
    let is_shown = move || has_room.get() || is_open.get();

    let run = move |side: Side| {
        view! {
            {(runs > 1).then(|| view! { <b class="run-letter">{side.letter()}</b> })}
            <ClusterView parts=parts.with_rows_only() is_stage=true side />
        }
    };
    let label = move || {
        if is_open.get() {
            say!(text, WidgetHideLogs)
        } else {
            say!(text, WidgetShowLogs)
        }
    };

    view! {
        <div class="running-logs" class:stage=is_shown node_ref=node>
            <Show when=is_shown>{Side::of_runs(runs).map(run).collect_view()}</Show>
        </div>
        <div class="running-foot">
            <button
                type="button"
                class="link"
                hidden=has_room
                aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|open| *open = !*open)
            >
                {label}
            </button>
            {children()}
        </div>
    }
}
