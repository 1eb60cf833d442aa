//! The embed snippet for the chosen publishing platform, with its instructions and a button that
//! saves the picture.

use highwater_i18n::say;
use highwater_lab::link::LONGEST;
use highwater_lab::snippet::SetupFile;
use leptos::prelude::*;

use super::destination::{PlatformField, PublicAddressField, SelfHostingField, use_destination};
use super::picture::SavePictureButton;
use super::use_share;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;

/// Asks for the publishing platform and hosting URLs, and offers the snippet to copy and the
/// picture to save. If the widget's URL is too long, an error replaces the snippet.
#[component]
pub fn SnippetPanel() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let form = share.form;
    let embed = share.embed;

    let with_fallback = Memo::new(move |_| {
        embed
            .get()
            .with_fallback_text(&share.session.read_value(), share.text.get())
    });
    let code = Memo::new(move |_| {
        let [wide, narrow] = share.heights.get();
        let heights = wide.zip(narrow).map(<[u32; 2]>::from);
        with_fallback.get().with_measured_heights(heights).code()
    });

    let draw = move || {
        let session = share.session.read_value();
        embed.read().picture(&session, share.text.get())
    };
    let has_picture = Memo::new(move |_| embed.read().needs_published_picture());
    let file_name = move || embed.read_untracked().picture_file_name();
    let export = Callback::new(move |()| {
        let name = file_name();
        let picture = untrack(draw);
        form.write().saved_picture = Some(name.clone());
        (name, picture)
    });
    let set_picture_url = move |event| {
        let current = file_name();
        form.write()
            .set_picture_url(event_target_value(&event), current);
    };
    let outdated = Memo::new(move |_| embed.read().outdated_picture_warning(text));
    let local_picture = Memo::new(move |_| embed.read().local_picture_warning(text));

    let too_long = Memo::new(move |_| {
        let error = embed.read().validate_url_length().err()?;
        Some(say!(text, EmbedTooLong, n = error.length, max = LONGEST))
    });
    let has_code = move || too_long.read().is_none();

    let setup = Memo::new(move |_| embed.read().setup_file());
    let destination = use_destination();
    let can_self_host = Memo::new(move |_| embed.read().can_self_host());
    let uses_files =
        Signal::derive(move || can_self_host.get() && destination.hosting.read().own_files);
    let is_invalid =
        move || !share.errors.read().is_empty() || !destination.has_valid_urls(can_self_host.get());

    view! {
        <PlatformField />
        <div hidden=move || !can_self_host.get()><SelfHostingField /></div>
        <p
            class="quiet"
            hidden=move || !embed.read().needs_whole_site() || form.read().platform.needs_picture()
        >
            {say!(text, EmbedNeedsSite)}
        </p>
        <PublicAddressField is_optional=uses_files />
        {move || outdated.get().map(|message| view! {
            <p class="share-warning" role="alert">{message}</p>
        })}
        <fieldset
            class="share-actions"
            role="none"
            disabled=is_invalid
            class:share-picture-first=move || !embed.read().shows_live_figure()
        >
            <fieldset
                class="share-copy"
                role="none"
                disabled=share.measuring
                hidden=move || !has_code()
            >
                <CopyButton content=code label=say!(text, EmbedCopy) />
            </fieldset>
            <SavePictureButton export label=say!(text, EmbedSavePicture) />
        </fieldset>
        {move || too_long.get().map(|message| view! {
            <p class="share-error" role="alert">{message}</p>
        })}
        <div class="share-fields share-snippet" hidden=move || !has_code()>
            <p class="quiet" aria-live="polite">{move || embed.read().instructions(text)}</p>
            <div hidden=move || !has_picture.get() || !form.read().platform.uses_picture_url()>
                <label class="share-field">
                    {say!(text, EmbedPictureUrl)}
                    <input
                        class="field"
                        autocomplete="off"
                        prop:value=move || form.read().picture_url.clone()
                        on:input=set_picture_url
                    />
                </label>
                {move || local_picture.get().map(|message| view! {
                    <p class="share-warning" role="note">{message}</p>
                })}
            </div>
            <SetupFileView setup=setup.into() />
            <CodeBox label=say!(text, EmbedSnippet) content=code.into() />
        </div>
    }
}

/// Shows a file that the author must add to their site once before snippets work, such as Hugo's
/// shortcode template.
#[component]
pub fn SetupFileView(
    /// `None` if the publishing platform needs no such file.
    setup: Signal<Option<SetupFile>>,
) -> impl IntoView {
    move || {
        let SetupFile { path, content } = setup.get()?;
        let content = Signal::stored(content);
        Some(view! {
            <div class="share-heading" role="group" aria-label=path>
                <code>{path}</code><CopyButton content />
            </div>
            <CodeBox label=path.to_owned() content />
        })
    }
}

#[component]
fn CodeBox(label: String, content: Signal<String>) -> impl IntoView {
    view! {
        <textarea
            class="field share-code"
            readonly
            spellcheck="false"
            aria-label=label
            prop:value=content
        ></textarea>
    }
}
