//! The snippet for the chosen platform, with its instructions and picture.

use highwater_i18n::{Text, say};
use highwater_lab::session::Session;
use highwater_lab::snippet::{Embed, EmbedForm, Platform};
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown, TextField};
use crate::components::copy_button::CopyButton;
use crate::components::export_buttons::SaveButton;
use crate::i18n::use_text;

#[component]
pub fn Output(
    form: RwSignal<EmbedForm>,
    embed: Memo<Option<Embed>>,
    session: StoredValue<Session>,
    widget_text: ReadSignal<&'static Text>,
) -> impl IntoView {
    let text = use_text();
    let file = Memo::new(move |_| embed.get()?.picture_file());
    let picture = Memo::new(move |_| {
        let embed = file.get().and(embed.get())?;
        Some(embed.picture(&session.read_value(), widget_text.get()))
    });
    let code = Signal::derive(move || {
        let alt = picture
            .read()
            .as_ref()
            .map(|picture| picture.alt.clone())
            .unwrap_or_default();
        embed
            .get()
            .map(|embed| embed.code(&alt))
            .unwrap_or_default()
    });
    let export = Callback::new(move |()| {
        (
            file.get().unwrap_or_default(),
            picture.get().unwrap_or_default(),
        )
    });
    let setup = Memo::new(move |_| embed.get()?.setup());
    view! {
        <div class="embed-output">
            <Dropdown
                label=say!(text, EmbedPlatform)
                options=Platform::ALL.map(|platform| (platform, platform.name().to_owned())).into()
                initial=form.read_untracked().platform
                on_change=move |platform| form.write().platform = platform
            />
            <Show when=move || form.read().platform.runs_scripts()><FallbackOptions form /></Show>
            <p class="quiet" aria-live="polite">{move || embed.get().map(|embed| embed.instructions(text))}</p>
            {move || file.get().map(|file| view! { <SaveButton export label=say!(text, EmbedSave, file = file) /> })}
            <Show when=move || file.read().is_some() && form.read().platform.uses_picture_url()>
                <TextField
                    label=say!(text, EmbedPictureUrl)
                    initial=form.get_untracked().picture_url
                    on_input=move |url| form.write().picture_url = url
                />
            </Show>
            {move || setup.get().map(|(path, content)| view! { <CodeBlock label=path.to_owned() content /> })}
            <CodeBlock label=say!(text, EmbedSnippet) content=code />
        </div>
    }
}

#[component]
fn FallbackOptions(form: RwSignal<EmbedForm>) -> impl IntoView {
    let text = use_text();
    view! {
        <Checkbox
            label=say!(text, EmbedPicture)
            checked=Signal::derive(move || form.read().picture)
            on_change=move |on| form.write().picture = on
        />
        <Checkbox
            label=say!(text, EmbedTouch)
            checked=Signal::derive(move || form.read().load_on_touch)
            on_change=move |on| form.write().load_on_touch = on
        />
    }
}

#[component]
fn CodeBlock(label: String, #[prop(into)] content: Signal<String>) -> impl IntoView {
    view! {
        <div class="embed-code" role="group" aria-label=label.clone()>
            <p>{label.clone()}</p>
            <CopyButton content />
            <textarea class="field" readonly spellcheck="false" aria-label=label.clone() prop:value=content></textarea>
        </div>
    }
}
