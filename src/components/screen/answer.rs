//! The short answer with what stands around it, and the dialog of the full verdict.

use highwater_diagram::view::TimelineView;
use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Session, views};
use highwater_lab::short_answer::ShortAnswer;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::focus;
use crate::components::dialog::Dialog;
use crate::components::remark::NoEffectRemark;
use crate::components::run_warnings::RunWarnings;
use crate::components::verdict::cause::{fit_cause, use_forecast};
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::short::{ShortVerdict, use_short_answer};
use crate::i18n::use_text;
use crate::store::use_lab;

pub const ANSWER_SELECTOR: &str = ".lab-answer";
const OPEN_BUTTON_ID: &str = "open-verdict";

/// The answer, followed by `children`. It has a room of its own, so that no change of its words
/// moves a control.
#[component]
pub fn Answer(#[prop(optional)] children: Option<Children>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let answer = use_short_answer(move |session| ShortAnswer::for_lab(text, session));
    let forecast = use_forecast(move || answer.read().open_wait);
    // Charts shows the whole run beside the answer, wherever the playhead rests.
    let is_forecast = lab.select(|it| match it.progress() {
        _ if it.is_live() => false,
        Progress::Playing => true,
        Progress::Midway => views::timeline_view(it) != TimelineView::Charts,
        Progress::Finished => false,
    });
    let is_open = RwSignal::new(false);
    let close = Callback::new(move |()| {
        is_open.set(false);
        focus::after_render(OPEN_BUTTON_ID);
    });

    let node = NodeRef::<Div>::new();
    let reason = Memo::new(move |_| answer.read().reason.clone());
    fit_cause(node, move || {
        reason.track();
        forecast.track();
        true
    });

    view! {
        <div class="lab-answer" node_ref=node>
            <Show when=move || is_forecast.get()>
                <small class="verdict-label">{say!(text, EndResultAhead)}</small>
            </Show>
            <ShortVerdict answer forecast>
                <button
                    type="button"
                    class="link"
                    id=OPEN_BUTTON_ID
                    aria-haspopup="dialog"
                    on:click=move |_| is_open.set(true)
                >
                    {say!(text, VerdictExpand)}
                </button>
            </ShortVerdict>
            <RunWarnings only=WarningSeverity::Warning />
            <NoEffectRemark />
            {children.map(|children| children())}
        </div>
        <Show when=move || is_open.get()><VerdictDialog on_close=close /></Show>
    }
}

#[component]
fn VerdictDialog(on_close: Callback<()>) -> impl IntoView {
    let lab = use_lab();

    // The reply to a fix is behind the dialog.
    let revision = lab.select(Session::revision);
    Effect::watch(
        move || revision.get(),
        move |_, _, _| on_close.run(()),
        false,
    );

    let is_comparing = move || lab.run_b.read().is_some();
    view! {
        <Dialog title=say!(use_text(), VerdictExpand) kind="verdict" on_close>
            <div class="verdict" class:verdict-pair=is_comparing><FullVerdict /></div>
        </Dialog>
    }
}
