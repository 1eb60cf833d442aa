//! A modal dialog with a heading and a close button.

use highwater_i18n::say;
use leptos::ev::MouseEvent;
use leptos::html;
use leptos::prelude::*;

use crate::i18n::use_text;

/// A modal dialog that opens when it is mounted. Escape, the close button and a click outside all
/// close it.
#[component]
pub fn Dialog(
    /// The heading, which is also the dialog's accessible name.
    title: String,
    /// The suffix of an extra CSS class for the dialog. For example, "share" adds `lab-share`.
    kind: &'static str,
    /// Runs when the user closes the dialog. The parent must then unmount it.
    on_close: Callback<()>,
    children: Children,
) -> impl IntoView {
    let text = use_text();
    let dialog = NodeRef::<html::Dialog>::new();
    Effect::new(move || {
        if let Some(dialog) = dialog.get() {
            // This fails only if the dialog has already been removed.
            let _ = dialog.show_modal();
        }
    });

    let close = move || on_close.run(());
    let press = move |event: MouseEvent| {
        // Close on a press on the backdrop. Only such a press targets the `<dialog>` itself,
        // because its children fill it.
        if event.target() == event.current_target() {
            close();
        }
    };

    view! {
        <dialog
            class=format!("lab-dialog lab-{kind}")
            aria-labelledby="lab-dialog-title"
            node_ref=dialog
            on:close=move |_| close()
            on:mousedown=press
        >
            <div class="lab-dialog-head">
                <h2 id="lab-dialog-title">{title}</h2>
                <button type="button" class="btn" on:click=move |_| close()>
                    {say!(text, Close)}
                </button>
            </div>
            <div class="lab-dialog-body">{children()}</div>
        </dialog>
    }
}
