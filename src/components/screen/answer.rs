//! The short answer with what stands around it, and the dialog of the full verdict.

use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::session::Session;
use highwater_lab::session::playback::Progress;
use highwater_lab::short_answer::ShortAnswer;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::fit::{shrink_to_fit, unfold_all};
use crate::browser::focus;
use crate::components::dialog::Dialog;
use crate::components::remark::NoEffectRemark;
use crate::components::run_warnings::RunWarnings;
use crate::components::verdict::cause::{fold_cause, use_forecast};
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
    let is_forecast = lab.select(|it| !it.is_live() && it.progress() != Progress::Finished);
    let is_open = RwSignal::new(false);
    let close = Callback::new(move |()| {
        is_open.set(false);
        focus::after_render(OPEN_BUTTON_ID);
    });

    let node = NodeRef::<Div>::new();
    let reason = Memo::new(move |_| answer.read().reason.clone());
    let restore = move || {
        reason.track();
        forecast.track();
        unfold_all(node);
        true
    };
    shrink_to_fit(node, restore, |answer, _| fold_cause(answer));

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
