//! Turns a link's scenario and settings into a script's text, and back.
//!
//! A script's *named* settings are those that its `set` lines assign, except for a value that
//! repeats a default which no other setting can alter.

use highwater_core::scenario::{Expected, Script, names, nearest};
use highwater_summary::trial::SettingsChange;

use super::editing::{lines, rewrite};
use super::library::{self, LibraryEntry};
use crate::link::published::{self, changed_defaults};
use crate::link::{Content, Link};

/// Returns the script that a link opens, with the link's settings applied. Invalid settings are
/// reported and removed from `read`. An unknown scenario is reported and replaced by the default.
pub(super) fn resolve_script(read: &mut Link) -> String {
    let (text, entry) = match read.view.content.clone() {
        Content::Script(text) => (text, None),
        Content::Library(id) | Content::Recording(id) => {
            let entry = find_or_report(read, &id);
            (entry.text.to_owned(), Some(entry))
        }
    };

    let text = published::with_link_defaults(text);
    if read.view.settings.is_empty() {
        return text;
    }

    // The script may be invalid without the link's settings, for example if a step names a broker
    // that they add.
    let original = Script::parse(&text).ok();
    let base = original.clone().unwrap_or_default();
    let (wanted, invalid) = read.view.settings.apply_valid(&base);
    read.refuse_settings("", invalid);
    let change = &read.view.settings;
    if let Some(entry) = entry {
        let kept = published::with_kept_values(&base, change).try_apply(&base);
        return entry.script(&kept.unwrap_or(wanted));
    }

    // Prefer the link's own words, so that a script comes back as it was written.
    let typed = lines::with_settings(&text, change);
    let has_wanted = |script: Script| script.named_settings() == wanted.named_settings();
    if original.is_none() || Script::parse(&typed).is_ok_and(has_wanted) {
        return typed;
    }
    rewrite::with_settings(&text, &wanted)
}

fn find_or_report(read: &mut Link, id: &str) -> &'static LibraryEntry {
    library::find(id).unwrap_or_else(|| {
        let ids: Vec<&str> = library::entries().map(|entry| entry.id).collect();
        let instead = nearest(id, ids.iter().copied()).map(str::to_owned);
        read.refuse("scenario", id, Expected::Words(ids), instead);
        library::default_entry()
    })
}

/// Returns the settings that a link to `entry` must include to give the values and the named
/// settings of `wanted`.
pub(super) fn required_overrides(entry: &LibraryEntry, wanted: &Script) -> SettingsChange {
    let mut change = changed_defaults(entry.text);
    let original = Script::parse(entry.text).unwrap_or_default();
    let named_by_entry = original.named_settings();
    let named_by_wanted = wanted.named_settings();
    // The entry's settings with the overrides chosen so far.
    let mut current = original.settings().clone();
    // `replication.factor=N` implies replicas 1 to N. Any other list is written as `replicas`.
    let mut replicas = wanted.settings().replicas.iter().zip(1..);
    let is_consecutive = replicas.all(|(broker, n)| broker.0 == n);

    for setting in names::ALL {
        let is_named = named_by_entry
            .iter()
            .chain(&named_by_wanted)
            .any(|(name, _)| names::canonical(setting.name) == Some(*name));
        if !is_named || (setting.name == "replication.factor" && !is_consecutive) {
            continue;
        }

        let pair = (setting.name, setting.get(wanted.settings()));
        let is_newly_named = named_by_wanted.contains(&pair) && !named_by_entry.contains(&pair);
        let (name, value) = pair;
        let is_needed =
            setting.get(&current) != value || (is_newly_named && change.get(name).is_none());
        if is_needed && names::set(&mut current, name, &value).is_ok() {
            change.set(name, value);
        }
    }

    if let Some(voters) = wanted.get(names::VOTERS)
        && original.get(names::VOTERS).as_ref() != Some(&voters)
    {
        change.set(names::VOTERS, voters);
    }
    change
}

/// Returns the script without its `set` lines, and the settings that those lines assigned.
pub(super) fn split_off_settings(text: &str) -> (Content, SettingsChange) {
    let mut rest = String::with_capacity(text.len());
    let mut settings = changed_defaults(text);
    for line in text.split_inclusive('\n') {
        let pair = line.strip_prefix("set ").map(str::trim_end);
        match pair.and_then(|pair| pair.split_once('=')) {
            Some((name, value)) if name != names::CLIENT => settings.set(name, value),
            // A link has no `client` parameter, so such a script is carried whole.
            Some(_) => return (Content::Script(text.to_owned()), changed_defaults(text)),
            None => rest.push_str(line),
        }
    }
    (Content::Script(rest), settings)
}
