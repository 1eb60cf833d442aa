//! The snippet for the chosen platform, with its instructions and picture.

use highwater_i18n::say;
use highwater_lab::link::LONGEST;
use highwater_lab::snippet::Platform;
use leptos::prelude::*;

use super::fields::{Dropdown, TextField};
use super::picture::SaveButton;
use super::use_share;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;

#[component]
pub fn Output() -> impl IntoView {
    let (share, text) = (use_share(), use_text());
    let (form, embed) = (share.form, share.embed);
    let draw = move || {
        let session = share.session.read_value();
        embed.read().picture(&session, share.text.get())
    };
    let has_picture = Memo::new(move |_| embed.read().has_picture());
    let alt = Memo::new(move |_| has_picture.get().then(|| draw().alt));
    let code = Memo::new(move |_| {
        let [wide, narrow] = share.heights.get();
        let heights = wide.zip(narrow).map(<[u32; 2]>::from);
        embed
            .get()
            .fitted(heights)
            .code(alt.read().as_deref().unwrap_or_default())
    });
    let export = Callback::new(move |()| untrack(|| (embed.read().picture_file(), draw())));
    let too_long = Memo::new(move |_| {
        let error = embed.read().check_length().err()?;
        Some(say!(text, LinkTooLong, n = error.length, max = LONGEST))
    });
    let has_code = move || too_long.read().is_none();
    let setup = Memo::new(move |_| embed.read().setup());
    view! {
        <Dropdown
            label=say!(text, EmbedPlatform)
            options=Platform::ALL.map(|platform| platform.name().to_owned()).into()
            selected=Signal::derive(move || Platform::ALL.iter().position(|one| *one == form.read().platform))
            on_change=move |index: usize| form.write().set_platform(Platform::ALL[index])
        />
        <fieldset class="share-actions" role="none" disabled=move || !share.errors.read().is_empty() class:share-picture-first=move || !embed.read().is_live()>
            <fieldset class="share-copy" role="none" disabled=share.measuring hidden=move || !has_code()>
                <CopyButton content=code label=say!(text, EmbedCopy) />
            </fieldset>
            <SaveButton export label=say!(text, EmbedSavePicture) />
        </fieldset>
        {move || too_long.get().map(|message| view! { <p class="share-error" role="alert">{message}</p> })}
        <div class="share-fields share-snippet" hidden=move || !has_code()>
            <p class="quiet" aria-live="polite">{move || embed.read().instructions(text)}</p>
            <div hidden=move || !has_picture.get() || !form.read().platform.uses_picture_url()>
                <TextField label=say!(text, EmbedPictureUrl) field=|form| &mut form.picture_url />
            </div>
            {move || setup.get().map(|(path, content)| view! { <Setup path content /> })}
            <Code label=say!(text, EmbedSnippet) content=code.into() />
        </div>
    }
}

/// A file that the author adds to their site once.
#[component]
fn Setup(path: &'static str, content: String) -> impl IntoView {
    let content = Signal::stored(content);
    view! {
        <div class="share-heading" role="group" aria-label=path><code>{path}</code><CopyButton content /></div>
        <Code label=path.to_owned() content />
    }
}

#[component]
fn Code(label: String, content: Signal<String>) -> impl IntoView {
    view! { <textarea class="field share-code" readonly spellcheck="false" aria-label=label prop:value=content></textarea> }
}
