//! The three timelines, as Steps or as Charts, for one run or for A and B.

mod charts;
mod explanation;
mod row;
mod run_choice;
pub mod scroll;
mod step_editor;
mod steps;
mod table;

use std::sync::Arc;

use highwater_diagram::steps::KEY;
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::{Panel, Style};
use highwater_i18n::say;
use highwater_lab::session::{Command, Session, query};
use leptos::prelude::*;

use super::segmented::Segmented;
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};
use charts::ChartsView;
pub use step_editor::StepEditor;
use steps::StepsView;

/// The timeline of run A, and of run B during a comparison.
pub type Models = Memo<Arc<[Timeline]>>;

/// Derives the timelines of the [`Lab`](crate::store::Lab) in context. Moving the playhead does not recompute them.
pub fn use_models() -> Models {
    let lab = use_lab();
    let until = lab.select(Session::until);
    shared_memo(move || {
        let _ = (lab.run.get(), lab.run_b.get(), until.get());
        lab.peek(query::timelines).into()
    })
}

/// Shows the run of the [`Lab`](crate::store::Lab) in context, within the session's time range and up to its question.
///
/// If CSS limits the height of `.timelines`, the rows scroll under their headings and follow the playhead.
#[component]
pub fn Timelines(
    /// Which timelines to show, in the order of `Panel::ALL`.
    #[prop(into, default = Signal::stored([true; 3]))]
    panels: Signal<[bool; 3]>,
    /// Lets the user move and remove script steps.
    #[prop(optional)]
    editor: Option<StepEditor>,
    /// Flattens the charts.
    #[prop(optional, into)]
    compact: Signal<bool>,
) -> impl IntoView {
    let (lab, text, models) = (use_lab(), use_text(), use_models());
    let options = lab.select(move |session| query::options(session, panels.get()));
    let style = lab.select(query::style);
    let styles = vec![
        (Style::Steps, say!(text, TimelineSteps)),
        (Style::Charts, say!(text, TimelineCharts)),
    ];
    let choose = Callback::new(move |style| lab.dispatch(Command::SetStyle(style)));
    view! {
        <div class="timelines">
            <div class="timelines-bar">
                <Segmented label=say!(text, TimelineStyle) options=Signal::stored(styles) value=style.into() on_change=choose />
                <Show when=move || style.get() == Style::Steps fallback=move || view! { <p class="tl-hint">{say!(text, ChartHint)}</p> }><StepsKey models panels /></Show>
            </div>
            {move || match style.get() {
                Style::Steps => view! { <StepsView models options editor /> }.into_any(),
                Style::Charts => view! { <ChartsView models options compact /> }.into_any(),
            }}
        </div>
    }
}

#[component]
fn StepsKey(models: Models, panels: Signal<[bool; 3]>) -> impl IntoView {
    let text = use_text();
    let has_causes = move || matches!(&*models.get(), [only] if only.marks.iter().any(|mark| mark.cause.is_some()));
    let entries = KEY.map(|(line, fill, name)| view! { <li><i class=row::cell_class(line, fill) />{text.fill(name, &[])}</li> });
    view! {
        <ul class="tl-key" class:tl-no-brokers=move || !panels.get()[Panel::Lag.place()]>
            {entries}
            <li hidden=move || !has_causes()><span class="tl-cause" aria-hidden="true">"1"</span>{say!(text, TimelineKeyCause)}</li>
            <li>{say!(text, TimelineNotToScale)}</li>
        </ul>
    }
}
