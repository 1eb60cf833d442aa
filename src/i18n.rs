//! The current language.
//!
//! Components take their messages from [`use_text`], which is not reactive. A page that switches
//! language in place keeps its state above a [`Localized`], which rebuilds the view.

use std::sync::OnceLock;

use highwater_core::kafka::ids::BrokerId;
use highwater_i18n::{CatalogueError, Locale, RecordOffsets, Text, say};
use js_sys::Promise;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

use crate::browser::fetch::{self, FetchError};
use crate::browser::{assets, root};

/// The page's one [`Text`] for each language that has loaded.
static TEXTS: [OnceLock<Text>; Locale::ALL.len()] = [const { OnceLock::new() }; _];
static BROKER_NAMES: OnceLock<Vec<(BrokerId, String)>> = OnceLock::new();

#[derive(Debug, thiserror::Error)]
pub enum LanguageLoadError {
    #[error(transparent)]
    Fetch(#[from] FetchError),
    /// The response is not a language file.
    #[error(transparent)]
    Catalogue(#[from] CatalogueError),
}

/// Replaces those brokers' ids in every message of the page.
///
/// # Panics
/// If a language has already loaded. Views keep their `Text`, so it cannot change afterwards.
pub fn name_brokers(names: Vec<(BrokerId, String)>) {
    assert!(BROKER_NAMES.set(names).is_ok(), "a language has loaded");
}

fn with_page_names(text: &Text) -> Text {
    text.with_broker_names(BROKER_NAMES.get_or_init(Vec::new))
}

fn english() -> &'static Text {
    TEXTS[Locale::En as usize].get_or_init(|| with_page_names(&Text::english()))
}

/// Loads the messages of a language without switching to it.
pub async fn load(locale: Locale) -> Result<&'static Text, LanguageLoadError> {
    if locale == Locale::En {
        return Ok(english());
    }

    let cached = &TEXTS[locale as usize];
    if let Some(text) = cached.get() {
        return Ok(text);
    }

    let name = format!("text-{}", locale.folder());
    let file = match preloaded(&name).await {
        Some(file) => file,
        None => fetch::text(&assets::path(&name)).await?,
    };
    let text = Text::read(locale, file)?;
    Ok(cached.get_or_init(|| with_page_names(&text)))
}

/// The language file that the boot script requested together with the wasm.
async fn preloaded(name: &str) -> Option<String> {
    let request = window().get(&format!("highwater-{name}"))?;
    JsFuture::from(request.dyn_into::<Promise>().ok()?)
        .await
        .ok()?
        .as_string()
}

/// The language of the page, provided as context.
#[derive(Clone, Copy)]
pub struct Language {
    text: RwSignal<&'static Text>,
    requested: StoredValue<Locale>,
    error: RwSignal<Option<String>>,
}

impl Default for Language {
    fn default() -> Self {
        Language::new(english())
    }
}

impl Language {
    /// Starts with a catalogue that is already loaded.
    pub fn new(text: &'static Text) -> Self {
        Language {
            text: RwSignal::new(text),
            requested: StoredValue::new(text.locale()),
            error: RwSignal::new(None),
        }
    }

    /// The current messages. Reactive.
    pub fn text(self) -> &'static Text {
        self.text.get()
    }

    /// Why the last switch failed, if it did. Reactive.
    pub fn error(self) -> Option<String> {
        self.error.get()
    }

    /// Loads a language and switches to it, unless another one was requested in the meantime.
    pub async fn switch(self, locale: Locale) {
        self.requested.set_value(locale);
        let loaded = load(locale).await;
        if self.requested.get_value() != locale {
            return;
        }

        let current = self.text.get_untracked();
        match loaded {
            Ok(text) => {
                self.error.set(None);
                if current.locale() != locale {
                    self.text.set(text);
                }
            }
            Err(error) => self.error.set(Some(say!(
                current,
                LanguageFailed,
                reason = error.to_string()
            ))),
        }
        root::set_attribute("lang", Some(self.text.get_untracked().locale().tag()));
    }
}

/// The [`Language`] in the context. Panics if there is none.
pub fn use_language() -> Language {
    expect_context()
}

/// The current messages, for `say!`.
pub fn use_text() -> &'static Text {
    use_language().text.get_untracked()
}

/// Like [`use_text`], for a view that names the records of a run. A widget may call them by their
/// offsets, which change with the reader's settings, so it provides those as context.
pub fn use_run_text() -> Signal<Text> {
    let text = use_text();
    let offsets = use_context::<Memo<Option<RecordOffsets>>>();
    Signal::derive(move || text.with_record_offsets(offsets.get().flatten()))
}

/// Rebuilds its children when the language changes.
#[component]
pub fn Localized(children: ChildrenFn) -> impl IntoView {
    let language = use_language();
    // Keyed, so that the elements are replaced instead of patched.
    view! {
        <For
            each=move || [language.text().locale()]
            key=|locale| *locale
            children=move |_| children()
        />
    }
}
