//! Previews the figure as the real widget or as the saved picture. The widget's preview also
//! measures its height.

use gloo_file::{Blob, ObjectUrl};
use gloo_timers::callback::Timeout;
use highwater_i18n::say;
use highwater_lab::link::message;
use highwater_lab::snippet::TEXT_COLUMN_WIDTHS;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::{ev, html};

use super::{picture, use_share};
use crate::browser::observe::{on_window, use_width};
use crate::browser::{host, root};
use crate::components::segmented::Segmented;
use crate::i18n::use_text;

/// How long the options must stay unchanged before the preview and the error list are updated, in
/// ms.
const DEBOUNCE_MS: u32 = 200;
/// How long the Copy button stays disabled while the preview measures the widget's heights, in ms.
const HEIGHT_TIMEOUT_MS: u32 = 15_000;
/// How long a story gets to fold its scenes after the widget has reported its height, in ms.
const FOLDING_DELAY_MS: u32 = 400;
/// The frame's height until the widget reports its own, in px.
const INITIAL_HEIGHT: u32 = 320;
/// Selects the line that stands for a story's folded scenes, and a diagram that is cut off.
const HIDDEN_PARTS: &str = ".st-more, [data-cut]";
/// The length of "svg" and of "png".
const EXTENSION_LENGTH: usize = 3;
/// The indexes of the two widths in [`TEXT_COLUMN_WIDTHS`].
const BLOG_COLUMN: usize = 0;
const PHONE_COLUMN: usize = 1;

#[component]
pub fn Preview() -> impl IntoView {
    let share = use_share();
    let text = use_text();

    // Whether the snippet embeds the widget. If not, there is only a picture to preview.
    let is_live = Memo::new(move |_| {
        let embed = share.embed.read();
        embed.shows_live_figure() && embed.validate_url_length().is_ok()
    });
    let wants_picture = RwSignal::new(false);
    let shows_picture = Memo::new(move |_| wants_picture.get() || !is_live.get());

    // The widget's preview has its own width, so that a look at it does not rename the picture in
    // the snippet.
    let is_widget_narrow = RwSignal::new(false);
    let is_narrow = Memo::new(move |_| {
        if shows_picture.get() {
            share.form.read().narrow
        } else {
            is_widget_narrow.get()
        }
    });
    let set_narrow = move |on| {
        if shows_picture.get_untracked() {
            share.form.write().narrow = on;
        } else {
            is_widget_narrow.set(on);
        }
    };

    // Whether the widget hides some content, at the blog's width and at the phone's.
    let folds = [RwSignal::new(false), RwSignal::new(false)];
    let fold_notice = move || match folds.map(|folds| folds.get()) {
        _ if shows_picture.get() => None,
        [true, _] => Some(say!(text, EmbedFolded)),
        [false, true] => Some(say!(text, EmbedFoldedOnPhone)),
        [false, false] => None,
    };

    let choice = |off, on| Signal::stored(vec![(false, off), (true, on)]);
    let status = RwSignal::new(String::new());
    let height = move || match share.heights.get()[usize::from(is_narrow.get())] {
        Some(height) => say!(text, EmbedHeight, height),
        None => say!(text, WidgetLoading),
    };

    let url = Memo::new(move |_| {
        let theme = root::attribute("data-theme");
        is_live
            .get()
            .then(|| share.embed.read().preview_url(theme.as_deref()))
    });
    // Return the timeout, so that the effect's next run drops it and thereby cancels it.
    Effect::new(move |_| {
        share.measuring.set(url.read().is_some());
        Timeout::new(HEIGHT_TIMEOUT_MS, move || share.measuring.set(false))
    });

    let stage = NodeRef::<html::Div>::new();
    let available = use_width(stage);
    let frame = move |column: usize| {
        let shown = Signal::derive(move || {
            !shows_picture.get() && is_narrow.get() == (column == PHONE_COLUMN)
        });
        view! { <WidgetPreview column url shown available folds=folds[column] /> }
    };

    view! {
        <div class="share-preview">
            <OptionErrors />
            <div class="share-tools">
                <div hidden=move || !is_live.get()>
                    <Segmented
                        label=say!(text, EmbedMode)
                        options=choice(say!(text, EmbedModeLive), say!(text, EmbedModePicture))
                        value=shows_picture.into()
                        on_change=Callback::new(move |on| wants_picture.set(on))
                    />
                </div>
                <Segmented
                    label=say!(text, EmbedWidth)
                    options=choice(say!(text, EmbedWidthBlog), say!(text, EmbedWidthPhone))
                    value=is_narrow.into()
                    on_change=Callback::new(set_narrow)
                />
                <p class="quiet" role="status">
                    {move || if shows_picture.get() { status.get() } else { height() }}
                </p>
            </div>
            {move || fold_notice().map(|notice| view! { <p class="share-warning">{notice}</p> })}
            <div class="share-stage" tabindex="0" role="group" aria-label=say!(text, EmbedPreview)>
                <div node_ref=stage>
                    {[BLOG_COLUMN, PHONE_COLUMN].map(frame)}
                    <Show when=move || shows_picture.get()><PicturePreview status /></Show>
                </div>
            </div>
        </div>
    }
}

/// Lists the errors in the author's figure options. The list stays empty while `SnippetPanel`
/// reports a URL that is too long.
#[component]
fn OptionErrors() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    Effect::new(move |_| {
        let embed = share.embed.get();
        Timeout::new(DEBOUNCE_MS, move || {
            share.errors.set(match embed.validate_url_length() {
                Ok(()) => embed.errors(&share.session.read_value(), text),
                Err(_) => Vec::new(),
            })
        })
    });

    move || {
        let lines = share.errors.get();
        if lines.is_empty() {
            return None;
        }
        let lines = lines.into_iter().map(|line| view! { <p>{line}</p> });
        Some(view! {
            <div class="share-error" role="alert" tabindex="0">{lines.collect_view()}</div>
        })
    }
}

/// Previews the widget at the width `TEXT_COLUMN_WIDTHS[column]` and records its height in
/// `ShareState::heights`. It loads even while hidden, because the snippet needs the height at both
/// widths.
#[component]
fn WidgetPreview(
    column: usize,
    url: Memo<Option<String>>,
    shown: Signal<bool>,
    /// The width of the preview area, in px.
    available: Memo<u32>,
    /// Set to whether the widget folds scenes or cuts off a diagram at this width.
    folds: RwSignal<bool>,
) -> impl IntoView {
    let share = use_share();
    let frame = NodeRef::<html::Iframe>::new();
    let frame_window = move || frame.try_get_untracked()??.content_window();

    // False until the latest URL has its frame. Earlier heights are those of the old figure.
    let is_current = StoredValue::new(false);
    // Each load gets a new frame, because a frame that navigates still runs its old page for a while.
    let load = RwSignal::new(None::<(u32, String)>);
    Effect::new(move |_| {
        is_current.set_value(false);
        share.heights.write()[column] = None;
        let url = url.get()?;
        Some(Timeout::new(DEBOUNCE_MS, move || {
            is_current.set_value(true);
            load.update(|load| *load = Some((load.take().map_or(0, |(id, _)| id + 1), url)));
        }))
    });

    Effect::new(move |_| {
        share.heights.read()[column]?;
        Some(Timeout::new(FOLDING_DELAY_MS, move || {
            let widget = frame_window().and_then(|frame| frame.document());
            let line = widget.and_then(|widget| widget.query_selector(HIDDEN_PARTS).ok()?);
            folds.try_set(line.is_some());
        }))
    });

    let is_focused = move || {
        let frame = frame.get_untracked().map(web_sys::Element::from);
        frame.is_some() && frame == document().active_element()
    };
    // The frame keeps its last height while it loads, so that the dialog does not jump.
    let height = RwSignal::new(INITIAL_HEIGHT);
    on_window(ev::message, move |event| {
        let message = frame_window().and_then(|frame| host::text_from(&frame, &event));
        let Some(reported) = message.as_deref().and_then(message::read_height) else {
            return;
        };
        if !is_current.get_value() {
            return;
        }
        height.set(reported);

        let mut heights = share.heights.get_untracked();
        // Choose the height for the snippet. A lesson changes height during playback, so it needs
        // its maximum. Any other figure needs its initial height, so ignore resizes that the author
        // causes by clicking in the preview.
        heights[column] = match heights[column] {
            Some(known) if share.form.read_untracked().kind.is_lesson() => {
                Some(known.max(reported))
            }
            Some(known) if is_focused() => Some(known),
            _ => Some(reported),
        };
        share.heights.set(heights);
        if !heights.contains(&None) {
            share.measuring.set(false);
        }
    });

    // Scale a wide frame down to fit the preview area, because narrowing it would change the
    // widget's layout.
    let width = TEXT_COLUMN_WIDTHS[column];
    let percent = move || (100 * available.get() / width).min(100);
    view! {
        <div
            class="share-frame"
            class:share-unseen=move || !shown.get()
            style:height=move || format!("{}px", height.get() * percent() / 100)
        >
            <For each=move || load.get() key=|(id, _)| *id let((_, url))>
                <iframe
                    title=say!(use_text(), EmbedPreview)
                    node_ref=frame
                    src=url
                    width=width
                    height=height
                    style:scale=move || format!("{}%", percent())
                ></iframe>
            </For>
        </div>
    }
}

/// Shows the file that "Save picture" would write, at the selected width: blog column or phone.
#[component]
fn PicturePreview(status: RwSignal<String>) -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let url_and_alt = RwSignal::new((None::<String>, String::new()));
    // Keep the `ObjectUrl` alive while the `<img>` uses it, because dropping it revokes the URL.
    let object_url = StoredValue::new_local(None::<ObjectUrl>);

    let draw = move || async move {
        let embed = share.embed.try_get_untracked()?;
        let export = embed.picture(&share.session.read_value(), share.text.get_untracked());
        let name = embed.picture_file_name();
        let file = picture::encode_picture(&name, &export).await;
        // The preview may have closed, or the figure changed, while the picture was being encoded.
        if url_and_alt.is_disposed() || share.embed.try_get_untracked()? != embed {
            return None;
        }

        status.set(match &file {
            Ok((_, bytes)) => say!(
                text,
                EmbedFileInfo,
                format = name[name.len() - EXTENSION_LENGTH..].to_ascii_uppercase(),
                width = export.size.0,
                height = export.size.1,
                size = bytes.len().div_ceil(1000)
            ),
            Err(error) => say!(text, ExportFailed, reason = error.to_string()),
        });

        let blob = |(mime, bytes): (&str, Vec<u8>)| Blob::new_with_options(&bytes[..], Some(mime));
        let url = file.ok().map(blob).map(ObjectUrl::from);
        url_and_alt.set((url.as_deref().map(str::to_owned), export.alt));
        object_url.set_value(url);
        Some(())
    };

    Effect::new(move |_| {
        share.embed.track();
        status.set(say!(text, WidgetLoading));
        Timeout::new(DEBOUNCE_MS, move || {
            spawn_local(async move {
                draw().await;
            })
        })
    });

    move || {
        let (url, alt) = url_and_alt.get();
        let width = TEXT_COLUMN_WIDTHS[usize::from(share.form.read().narrow)];
        Some(view! { <img src=url? alt=alt width=width /> })
    }
}
