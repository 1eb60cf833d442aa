//! Tool output, logs, checkpoint files and metrics, as an operator would see them.

use std::sync::Arc;

use highwater_core::sim::Instant;
use highwater_lab::inspector::{Output, operator_outputs};
use highwater_lab::session::RunResult;
use leptos::prelude::*;

use crate::components::copy_button::CopyButton;

#[component]
pub fn OperatorView(result: Memo<Arc<RunResult>>, instant: ReadSignal<Instant>) -> impl IntoView {
    let outputs = Memo::new(move |_| operator_outputs(&result.get().run, instant.get()));
    let titles = move || {
        outputs
            .read()
            .iter()
            .map(|output| output.title.clone())
            .collect::<Vec<_>>()
    };
    view! { <For each=titles key=String::clone let:title><OutputBlock title outputs /></For> }
}

#[component]
fn OutputBlock(title: String, outputs: Memo<Vec<Output>>) -> impl IntoView {
    let key = title.clone();
    let output = Memo::new(move |_| {
        outputs
            .read()
            .iter()
            .find(|output| output.title == key)
            .cloned()
    });
    let content = Signal::derive(move || {
        output
            .get()
            .map(|output| output.content)
            .unwrap_or_default()
    });

    view! {
        <section class="inspector-output" role="group" aria-label=title.clone()>
            <h3 translate="no">{title.clone()}</h3>
            <CopyButton content />
            <pre class="well" tabindex="0" translate="no">
                {move || output.read().as_ref().map(Output::tail)}
            </pre>
        </section>
    }
}
