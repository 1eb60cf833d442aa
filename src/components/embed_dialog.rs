//! The dialog that turns the current view into a snippet for another site.

mod fields;
mod options;
mod output;
mod preview;

use highwater_i18n::{Text, say};
use highwater_lab::link;
use highwater_lab::session::naming;
use highwater_lab::snippet::{Embed, EmbedForm};
use leptos::prelude::*;
use leptos::{html, task};

use crate::browser::download;
use crate::i18n::{self, use_text};
use crate::store::use_lab;
use options::WidgetOptions;
use output::Output;
use preview::Preview;

/// Opens as a modal dialog when it is mounted.
#[component]
pub fn EmbedDialog(
    /// Runs once the dialog has closed.
    on_close: Callback<()>,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let dialog = NodeRef::<html::Dialog>::new();
    Effect::new(move |_| dialog.get().map(|dialog| dialog.show_modal()));
    let close = move |_| dialog.get().iter().for_each(|dialog| dialog.close());

    // A copy, so that playback behind the dialog does not change the snippet.
    let session = StoredValue::new(lab.peek(Clone::clone));
    let form = RwSignal::new(EmbedForm::new(text.locale()));
    let widget_text = use_widget_text(form);
    let checked = Memo::new(move |_| {
        Embed::new(
            &session.read_value(),
            widget_text.get(),
            &site_url(),
            form.get(),
        )
    });
    let embed = Memo::new(move |_| checked.get().ok());
    let save_script = move |_| {
        let name = naming::file_name(text, &session.read_value(), "hw");
        download::save(&name, "text/plain", lab.script.get().as_bytes());
    };
    let too_long = move || {
        let error = checked.get().err()?;
        Some(view! {
            <div class="embed-error" role="alert">
                <p>{say!(text, LinkTooLong, n = error.length, max = link::LONGEST)}</p>
                <button type="button" class="btn" on:click=save_script>{say!(text, SaveScript)}</button>
            </div>
        })
    };
    view! {
        <dialog class="embed-dialog" aria-labelledby="embed-title" node_ref=dialog on:close=move |_| on_close.run(())>
            <div class="embed-title">
                <h2 id="embed-title">{say!(text, EmbedTitle)}</h2>
                <button type="button" class="btn" on:click=close>{say!(text, Close)}</button>
            </div>
            {too_long}
            <div class="embed-columns">
                <WidgetOptions form />
                <Show when=move || embed.read().is_some()>
                    <Preview embed />
                    <Output form embed session widget_text />
                </Show>
            </div>
        </dialog>
    }
}

/// The messages in the widget's language, for its title and picture. The previous ones stay until they have loaded.
fn use_widget_text(form: RwSignal<EmbedForm>) -> ReadSignal<&'static Text> {
    let (text, set_text) = signal(use_text());
    let locale = Memo::new(move |_| form.read().locale);
    Effect::new(move || {
        let requested = locale.get();
        task::spawn_local(async move {
            // The preview loads the same file and reports a failure.
            if let Ok(loaded) = i18n::load(requested).await
                && locale.try_get_untracked() == Some(requested)
            {
                set_text.set(loaded);
            }
        });
    });
    text
}

fn site_url() -> String {
    let page = location().href().unwrap_or_default();
    web_sys::Url::new_with_base(".", &page).map_or(page, |url| url.href())
}
