//! The charts ("lanes") under a step's cluster. They grow while the step plays, and then act as a
//! slider for the playhead.

use std::sync::Arc;

use highwater_diagram::charts::Frame;
use highwater_diagram::side::Side;
use highwater_lessons::lanes::StepLanes;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::IS_IN_BROWSER;
use crate::browser::observe::use_width;
use crate::components::timelines::RunTimelines;
use crate::components::timelines::charts::input::ChartInput;
use crate::components::timelines::charts::slider::ChartSlider;
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};

/// The widths at which a static page draws the lanes of one run, and of each of two runs.
const STATIC_WIDTHS: [u32; 2] = [480, 360];

#[component]
pub fn LanesView(
    lanes: StepLanes,
    /// Whether the step's question is still open.
    is_asking: Signal<bool>,
    /// Whether the step has played. The bars then stay complete wherever the playhead is.
    is_finished: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let finished_charts = Arc::new(lab.peek(|session| lanes.finished(session, text)));
    let end = lanes.end;
    let lanes = StoredValue::new(lanes);

    let timelines: RunTimelines = shared_memo(move || {
        let until = if is_finished.get() {
            end
        } else {
            lab.playhead.get()
        };
        lab.peek(|session| lanes.read_value().timelines(session, until).into())
    });

    let charts = shared_memo(move || {
        if is_finished.get() {
            return finished_charts.clone();
        }
        let timelines = timelines.get();
        let now = lab.animated_time();
        let growing = lab.peek(|session| lanes.read_value().charts(session, &timelines, now, text));
        Arc::new(if is_asking.get() {
            growing.without_scale()
        } else {
            growing.with_layout_of(&finished_charts)
        })
    });

    let pointer = RwSignal::new(None);
    let is_still = Signal::derive(move || !IS_IN_BROWSER || !is_finished.get());
    let count = lab.peek(|session| session.runs().count());
    let run_view = |side: Side| {
        let node = NodeRef::<Div>::new();
        let width = use_width(node);
        let frame = Memo::new(move |_| Frame {
            side: Some(side),
            ..Frame::of_width(match width.get() {
                0 => STATIC_WIDTHS[count - 1],
                measured => measured,
            })
        });
        let input = ChartInput::new(charts, timelines, frame, pointer, is_still);
        let is_measured = Signal::derive(move || width.get() != 0);
        view! {
            <div node_ref=node>
                {(count > 1).then(|| view! { <b>{side.letter()}</b> })}
                <ChartSlider input is_measured />
            </div>
        }
    };
    view! { <div class="lesson-lanes card">{Side::of_runs(count).map(run_view).collect_view()}</div> }
}
