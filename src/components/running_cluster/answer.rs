//! The lab's short answer and its hint, in a fixed height. The rest is behind one disclosure.

use highwater_i18n::say;
use highwater_lab::session::recipe::Hint;
use highwater_lab::short_answer::ShortAnswer;
use leptos::html::Div;
use leptos::prelude::*;

use crate::components::hint::HintLine;
use crate::components::remark::NoEffectRemark;
use crate::components::verdict::cause::{fit_cause, use_forecast};
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::short::{ShortVerdict, use_short_answer};
use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

#[component]
pub fn RunningAnswer(
    hint: Memo<Option<Hint>>,
    /// Whether the reader has opened the disclosure.
    is_open: RwSignal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let run_text = use_run_text();
    let answer = use_short_answer(move |session| ShortAnswer::for_lab(&run_text.get(), session));
    let forecast = use_forecast(move || answer.read().open_wait);

    // The clients' line repeats Charts and is not shown, so its changes need no new fitting.
    let words = Memo::new(move |_| answer.with(|it| (it.results.clone(), it.reason.clone())));
    let node = NodeRef::<Div>::new();
    fit_cause(node, move || {
        let _ = (words.get(), forecast.get(), hint.get());
        !is_open.get()
    });

    let label = move || match (is_open.get(), lab.is_live.get()) {
        (true, _) => say!(text, VerdictCollapse),
        (false, true) => say!(text, LiveMore),
        (false, false) => say!(text, VerdictExpand),
    };

    view! {
        <div class="running-answer" class:running-open=is_open node_ref=node>
            <ShortVerdict answer forecast>
                <button
                    type="button"
                    class="link"
                    aria-expanded=move || is_open.get().to_string()
                    on:click=move |_| is_open.update(|open| *open = !*open)
                >
                    {label}
                </button>
            </ShortVerdict>
            <HintLine hint />
        </div>
        <Show when=move || is_open.get()>
            <div class="verdict" class:verdict-pair=move || lab.run_b.read().is_some()>
                <NoEffectRemark />
                <FullVerdict />
            </div>
        </Show>
    }
}
