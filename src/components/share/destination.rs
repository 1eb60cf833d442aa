//! The author's publishing platform and hosting URLs. The Share dialog and the gallery edit them,
//! and they are saved in browser storage.

use highwater_i18n::say;
use highwater_lab::snippet::Platform;
use highwater_lab::snippet::hosting::{
    self, ARCHIVE_FILE_NAME, ARCHIVE_FOLDER_NAME, AddressError, DEFAULT_FOLDER_URL,
    EXAMPLE_ADDRESS, Hosting,
};
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown};
use super::site_url;
use crate::browser::storage;
use crate::i18n::use_text;
use crate::route::use_route;

const PLATFORM_STORAGE_KEY: &str = "highwater.share.platform";
const PUBLIC_ADDRESS_STORAGE_KEY: &str = "highwater.share.address";
const SELF_HOSTING_STORAGE_KEY: &str = "highwater.share.own-files";
const FOLDER_URL_STORAGE_KEY: &str = "highwater.share.folder";

thread_local! {
    /// The author's platform and hosting options. They are kept outside the dialog, so that closing
    /// it does not lose them when the browser blocks storage.
    static DESTINATION_SIGNALS: (ArcRwSignal<Platform>, ArcRwSignal<Hosting>) = {
        let platform = storage::read(PLATFORM_STORAGE_KEY).and_then(|name| Platform::from_name(&name));
        let hosting = Hosting {
            address: storage::read(PUBLIC_ADDRESS_STORAGE_KEY).unwrap_or_default(),
            own_files: storage::read(SELF_HOSTING_STORAGE_KEY).is_some(),
            folder: storage::read(FOLDER_URL_STORAGE_KEY).unwrap_or_default(),
        };
        (ArcRwSignal::new(platform.unwrap_or(Platform::Html)), ArcRwSignal::new(hosting))
    };
}

/// The author's publishing platform and hosting options, as signals.
#[derive(Clone, Copy)]
pub struct Destination {
    /// The blog or site generator that the snippet is written for.
    pub platform: RwSignal<Platform>,
    /// Where the lab and the widget files are hosted. The URLs are stored as typed, so they may be
    /// invalid.
    pub hosting: RwSignal<Hosting>,
}

/// Returns the page's only [`Destination`]. The first call reads it from browser storage.
pub fn use_destination() -> Destination {
    DESTINATION_SIGNALS.with(|(platform, hosting)| Destination {
        platform: platform.into(),
        hosting: hosting.into(),
    })
}

impl Destination {
    fn update_and_save_hosting(self, change: impl FnOnce(&mut Hosting)) {
        self.hosting.update(change);
        let hosting = self.hosting.read_untracked();
        storage::write(PUBLIC_ADDRESS_STORAGE_KEY, Some(&hosting.address));
        storage::write(SELF_HOSTING_STORAGE_KEY, hosting.own_files.then_some("yes"));
        storage::write(FOLDER_URL_STORAGE_KEY, Some(&hosting.folder));
    }

    /// The URL at which readers can open the lab. Readers cannot reach `localhost`, so a copy that
    /// runs there returns the address that the author typed, or `None` while that is blank.
    pub fn public_site_url(self) -> Result<Option<String>, AddressError> {
        self.hosting.read().public_site_url(&site_url())
    }

    /// Whether the URLs that the author typed are valid or blank. The URL of the self-hosted widget
    /// files is checked only if `can_self_host` is set.
    pub fn has_valid_urls(self, can_self_host: bool) -> bool {
        self.public_site_url().is_ok()
            && (!can_self_host || self.hosting.read().self_hosted_url().is_ok())
    }
}

/// A menu of publishing platforms. It saves the author's choice in browser storage.
#[component]
pub fn PlatformField() -> impl IntoView {
    let platform = use_destination().platform;
    let choose = move |index: usize| {
        platform.set(Platform::ALL[index]);
        storage::write(PLATFORM_STORAGE_KEY, Some(Platform::ALL[index].name()));
    };

    view! {
        <Dropdown
            label=say!(use_text(), EmbedPlatform)
            options=Platform::ALL.map(|platform| platform.name().to_owned()).into()
            selected=Signal::derive(move || Platform::ALL.iter().position(|one| *one == platform.get()))
            on_change=choose
        />
    }
}

/// Asks for Highwater's public address. Renders nothing unless this copy runs on a loopback address
/// such as `localhost`.
#[component]
pub fn PublicAddressField(
    /// Describes the address as optional, instead of warning when it is blank. Set it if the author
    /// hosts the widget files.
    #[prop(optional, into)]
    is_optional: Signal<bool>,
) -> impl IntoView {
    let destination = use_destination();
    let text = use_text();
    let error = Signal::derive(move || destination.public_site_url().err());
    let is_needed = move || !is_optional.get() && destination.public_site_url() == Ok(None);

    if !hosting::is_loopback(&site_url()) {
        return None;
    }
    Some(view! {
        <div class="share-address">
            <UrlField
                label=say!(text, EmbedAddress)
                field=|hosting| &mut hosting.address
                placeholder=EXAMPLE_ADDRESS
                error
            />
            <p class="share-warning" role="note" hidden=move || !is_needed()>
                {say!(text, EmbedAddressNeeded)}
            </p>
            <p class="quiet" hidden=move || !is_optional.get()>
                {say!(text, EmbedAddressOptional)}
            </p>
        </div>
    })
}

/// Offers the widget files for self-hosting, and asks for their URL on the author's site.
#[component]
pub fn SelfHostingField() -> impl IntoView {
    let destination = use_destination();
    let text = use_text();
    let checked = Signal::derive(move || destination.hosting.read().own_files);
    let choose = move |on| destination.update_and_save_hosting(|hosting| hosting.own_files = on);
    let error = Signal::derive(move || destination.hosting.read().self_hosted_url().err());

    let unpack = move || {
        let platform = destination.platform.get();
        match platform.source_folder(ARCHIVE_FOLDER_NAME) {
            Some(folder) => say!(text, EmbedUnpackAs, folder),
            None => say!(text, EmbedUnpack),
        }
    };
    let archive = format!("{}{ARCHIVE_FILE_NAME}", use_route().root());

    view! {
        <div class="share-files">
            <Checkbox label=say!(text, EmbedOwnFiles) checked on_change=choose />
            <a href=archive download=ARCHIVE_FILE_NAME on:click=move |_| choose(true)>
                {say!(text, EmbedDownload)}
            </a>
            <div hidden=move || !checked.get()>
                <p class="quiet">{unpack}</p>
                <UrlField
                    label=say!(text, EmbedFolder)
                    field=|hosting| &mut hosting.folder
                    placeholder=DEFAULT_FOLDER_URL
                    error
                />
            </div>
        </div>
    }
}

#[component]
fn UrlField(
    label: String,
    field: fn(&mut Hosting) -> &mut String,
    placeholder: &'static str,
    error: Signal<Option<AddressError>>,
) -> impl IntoView {
    let destination = use_destination();
    let text = use_text();
    let value = move || field(&mut destination.hosting.get()).clone();
    let input = move |event| {
        destination.update_and_save_hosting(|hosting| *field(hosting) = event_target_value(&event))
    };
    let message = move |error: AddressError| {
        view! {
            <p class="share-error" role="alert">{error.message(text)}</p>
        }
    };

    view! {
        <label class="share-field">
            {label}
            <input
                class="field"
                inputmode="url"
                autocomplete="off"
                spellcheck="false"
                placeholder=placeholder
                aria-invalid=move || error.read().is_some().to_string()
                prop:value=value
                on:input=input
            />
        </label>
        {move || error.get().map(message)}
    }
}
