//! Carries a paste or a drop from the front page, which has no parsers, to the lab. It may contain
//! passwords, so it goes through `sessionStorage`, never the URL.

use gloo_file::File;
use gloo_file::futures::read_as_bytes;
use highwater_lab::open_file::MAX_FILE_BYTES;
use leptos::ev;
use leptos::prelude::location;
use web_sys::DataTransfer;

use crate::browser::history;
use crate::browser::observe::on_window;
use crate::browser::root::query;
use crate::browser::storage::{keep_in_tab, remove_from_tab, take_from_tab};

const TEXT_STORAGE_KEY: &str = "highwater.lab.text";
/// Holds the file's name, a NUL, and a character for each of its bytes.
const FILE_STORAGE_KEY: &str = "highwater.lab.file";
/// Tells the lab to expect a transfer. If storage was blocked or full, it finds none.
const HANDOVER_FRAGMENT: &str = "#from-front-page";

/// The content of a paste or a drop.
#[derive(Default)]
pub struct Transfer {
    pub text: String,
    /// The first file.
    pub file: Option<File>,
}

impl Transfer {
    pub fn of(data: Option<DataTransfer>) -> Transfer {
        let Some(data) = data else {
            return Transfer::default();
        };
        Transfer {
            text: data.get_data("text/plain").unwrap_or_default(),
            file: data.files().and_then(|files| files.get(0)).map(File::from),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.file.is_none() && self.text.trim().is_empty()
    }
}

/// Lets files be dropped anywhere on the page. The browser would otherwise navigate to them.
pub fn allow_file_drops() {
    on_window(ev::dragover, |event| {
        if event
            .data_transfer()
            .is_some_and(|data| data.types().includes(&"Files".into(), 0))
        {
            event.prevent_default();
        }
    });
}

/// Stores `transfer`, and opens the lab at the query `link`.
pub async fn send(transfer: Transfer, link: String) {
    if !store(&transfer).await {
        remove_from_tab(TEXT_STORAGE_KEY);
    }
    // Only an invalid URL can fail.
    let _ = location().assign(&(link + HANDOVER_FRAGMENT));
}

async fn store(transfer: &Transfer) -> bool {
    remove_from_tab(FILE_STORAGE_KEY);
    if !keep_in_tab(TEXT_STORAGE_KEY, &transfer.text) {
        return false;
    }
    let Some(file) = &transfer.file else {
        return true;
    };
    if file.size() > MAX_FILE_BYTES as u64 {
        return false;
    }
    let Ok(bytes) = read_as_bytes(file).await else {
        return false;
    };

    let mut stored = file.name() + "\0";
    stored.extend(bytes.into_iter().map(char::from));
    keep_in_tab(FILE_STORAGE_KEY, &stored)
}

/// Removes and returns what the front page sent, if it opened this page. The transfer is empty if
/// it could not be stored. Also removes the mark of the handover from the address.
pub fn take() -> Option<Transfer> {
    let text = take_from_tab(TEXT_STORAGE_KEY).unwrap_or_default();
    let file = take_from_tab(FILE_STORAGE_KEY);
    if history::fragment() != HANDOVER_FRAGMENT {
        return None;
    }
    history::write(history::state().as_deref(), Some(&query()), false);

    let file = file.and_then(|stored| {
        let (name, content) = stored.split_once('\0')?;
        let bytes: Vec<u8> = content.chars().map(|byte| byte as u8).collect();
        Some(File::new(name, bytes.as_slice()))
    });
    Some(Transfer { text, file })
}
