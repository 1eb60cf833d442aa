//! The user's input: the text box, attached texts, and corrected settings.
//!
//! Three rules decide what an action does to it:
//!
//! - A paste or a file is added to the user's own input, but replaces an unedited example.
//! - An example, "Clear", a second large paste or new text in place of the whole text replaces the
//!   user's input, and keeps it as the one backup.
//! - Corrected settings end only when the text is replaced, and a notice then says so.
//!
//! For example, a user pastes a topic, and then opens two examples. The backup still has the topic,
//! because the first example was not the user's input.

use highwater_core::scenario::normalize;
use highwater_i18n::{Text, say};
use highwater_import::{Edit, ImportError, MAX_BYTES, Source, text as words};
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

use crate::import_handover;

/// A paste that would grow the text box beyond this size becomes an attachment, because
/// laying out a very long `<textarea>` freezes the page.
pub const MAX_BOX_BYTES: usize = 100_000;

#[derive(Clone, Copy)]
pub struct Draft {
    pub content: RwSignal<String>,
    pub attachments: RwSignal<Vec<Source>>,
    pub edits: RwSignal<Vec<Edit>>,
    pub error: RwSignal<Option<String>>,
    /// Says what was removed along with the text.
    pub notice: RwSignal<Option<String>>,
    /// The user's own input, while an example, "Clear" or a large paste has replaced it.
    pub backup: RwSignal<Option<Backup>>,
    /// Fires when the whole text is replaced.
    pub replaced: Trigger,
    /// Whether the user has asked to select all, which an empty box cannot show.
    pub is_all_selected: StoredValue<bool>,
    /// The name of the attachment that holds a large paste, in the language of that time.
    paste_name: StoredValue<Option<String>>,
    /// False for an untouched example or a cleared box, which can be replaced without a backup.
    is_user_input: StoredValue<bool>,
    scroll_requested: StoredValue<bool>,
    text: &'static Text,
}

/// A copy of the whole input.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Backup {
    content: String,
    attachments: Vec<Source>,
    edits: Vec<Edit>,
    #[serde(default)]
    paste_name: Option<String>,
}

impl Draft {
    pub fn new(text: &'static Text) -> Draft {
        Draft {
            content: RwSignal::default(),
            attachments: RwSignal::default(),
            edits: RwSignal::default(),
            error: RwSignal::default(),
            notice: RwSignal::default(),
            backup: RwSignal::default(),
            replaced: Trigger::new(),
            is_all_selected: StoredValue::new(false),
            paste_name: StoredValue::new(None),
            is_user_input: StoredValue::new(false),
            scroll_requested: StoredValue::new(false),
            text,
        }
    }

    /// The texts to analyse: the content of the text box, unless it is blank, and then each
    /// attachment. Reactive.
    pub fn sources(self) -> Vec<Source> {
        let content = self.content.read();
        let typed = (!content.trim().is_empty()).then(|| Source {
            name: String::new(),
            text: content.as_str().into(),
        });
        typed.into_iter().chain(self.attachments.get()).collect()
    }

    fn snapshot(self) -> Backup {
        untrack(|| Backup {
            content: self.content.get(),
            attachments: self.attachments.get(),
            edits: self.edits.get(),
            paste_name: self.paste_name.get_value(),
        })
    }

    /// Stores the draft so that it survives a reload of this tab. Returns false if storing fails
    /// and the user has entered text.
    pub fn save(self) -> bool {
        let is_user_input = self.is_user_input.get_value();
        let backup = self.backup.get_untracked();
        let saved = serde_json::to_string(&(self.snapshot(), is_user_input, &backup));
        saved.is_ok_and(|json| import_handover::store_draft(&json))
            || (!is_user_input && backup.is_none())
    }

    /// Restores the input that [`Draft::save`] stored.
    pub fn load_saved(self) {
        let saved = import_handover::take_draft().and_then(|json| serde_json::from_str(&json).ok());
        if let Some((current, is_user_input, backup)) = saved {
            self.load(current);
            self.is_user_input.set_value(is_user_input);
            self.backup.set(backup);
        }
    }

    pub fn type_text(self, content: String) {
        self.is_user_input.set_value(true);
        self.error.set(None);
        // The box can also be emptied one character at a time.
        let was_only_text = !self.content.read_untracked().trim().is_empty()
            && self.attachments.read_untracked().is_empty();
        if content.trim().is_empty() && was_only_text {
            self.discard_text();
        }
        self.content.set(content);
    }

    /// Call this before the whole text of the box is replaced. The corrections and a large paste,
    /// which cannot be selected, belong to that text.
    pub fn discard_text(self) {
        self.replaced.notify();
        let paste = self.large_paste();
        let has_edits = !self.edits.read_untracked().is_empty();
        if paste.is_none() && !has_edits {
            return;
        }

        self.backup.set(Some(self.snapshot()));
        self.edits.set(Vec::new());
        if let Some(index) = paste {
            self.attachments.write().remove(index);
        }

        let removed = [
            paste.map(|_| say!(self.text, ImportPasteReplaced)),
            has_edits.then(|| say!(self.text, ImportEditsEnded)),
        ];
        self.notice
            .set(Some(self.text.sentences(removed.into_iter().flatten())));
    }

    /// The index of the attachment that holds a large paste.
    fn large_paste(self) -> Option<usize> {
        let name = self.paste_name.get_value()?;
        let attachments = self.attachments.read_untracked();
        attachments.iter().position(|source| source.name == name)
    }

    /// Adds pasted text. A large paste replaces the one before it.
    pub fn paste(self, added: &str) {
        let name = say!(self.text, ImportPasted);
        if added.len() > MAX_BOX_BYTES && self.large_paste().is_some() {
            self.discard_text();
        }

        let is_long = self.content.read_untracked().len() + added.len() > MAX_BOX_BYTES;
        self.add(is_long.then(|| name.clone()), added);
        if added.len() > MAX_BOX_BYTES {
            self.paste_name.set_value(Some(name));
        }
    }

    /// Adds a text to the box, or as an attachment if it has a `name`. An example is removed first,
    /// so that it cannot affect the findings.
    fn add(self, name: Option<String>, added: &str) {
        if added.is_empty() || !self.fits_or_set_error(added.len() as u64) {
            return;
        }

        if self.has_example() {
            self.replace("");
        }
        let mut content = self.content.get_untracked();
        if let Some(name) = name {
            self.attachments.write().push(Source {
                name,
                text: added.into(),
            });
        } else {
            content += if content.is_empty() { "" } else { "\n---\n" };
            content += &normalize::line_ends(added);
        }

        self.type_text(content);
        self.request_scroll();
    }

    /// Each file stays a source of its own, because a config file may have syntax that counts as
    /// unread text in the box.
    pub async fn add_files(self, files: gloo_file::FileList) {
        for file in files
            .iter()
            .take_while(|file| self.fits_or_set_error(file.size()))
        {
            match gloo_file::futures::read_as_text(file).await {
                Ok(content) => self.add(Some(file.name()), &content),
                Err(_) => {
                    return self.error.set(Some(say!(
                        self.text,
                        ImportUnreadable,
                        name = file.name()
                    )));
                }
            }
        }
    }

    pub fn remove_attachment(self, index: usize) {
        self.error.set(None);
        if untrack(|| self.sources()).len() == 1 {
            self.replace("");
        } else {
            self.attachments.write().remove(index);
        }
    }

    /// Replaces everything with an example, or with nothing.
    pub fn replace(self, content: &str) {
        if self.is_user_input.get_value() {
            self.backup.set(Some(self.snapshot()));
        }
        let has_edits = !self.edits.read_untracked().is_empty();
        self.notice
            .set(has_edits.then(|| say!(self.text, ImportEditsEnded)));
        self.load(Backup {
            content: content.to_owned(),
            ..Backup::default()
        });
        self.is_user_input.set_value(false);
    }

    pub fn restore_backup(self) {
        if let Some(backup) = self.backup.write().take() {
            self.notice.set(None);
            self.load(backup);
        }
    }

    /// Makes the page scroll to the next report when it arrives, for example after a paste.
    pub fn request_scroll(self) {
        self.scroll_requested.set_value(true);
    }

    pub fn take_scroll_request(self) -> bool {
        std::mem::take(&mut self.scroll_requested.write_value())
    }

    /// Whether the box holds an unedited example.
    pub fn has_example(self) -> bool {
        !self.is_user_input.get_value() && !self.content.read_untracked().is_empty()
    }

    fn load(self, backup: Backup) {
        self.replaced.notify();
        self.scroll_requested.set_value(!backup.content.is_empty());
        self.is_user_input.set_value(true);
        self.error.set(None);
        self.content.set(backup.content);
        self.attachments.set(backup.attachments);
        self.edits.set(backup.edits);
        self.paste_name.set_value(backup.paste_name);
    }

    /// Whether the attachments plus `bytes` stay within [`MAX_BYTES`].
    fn fits_or_set_error(self, bytes: u64) -> bool {
        let used: usize = self
            .attachments
            .read_untracked()
            .iter()
            .map(|source| source.text.len())
            .sum();
        let fits = used as u64 + bytes <= MAX_BYTES as u64;
        if !fits {
            self.error
                .set(Some(words::error(self.text, &ImportError::TooLarge)));
        }
        fits
    }
}
