//! Parses and writes the `rows` and `columns` attributes of a table of outcomes. Also saves and
//! restores the rows for the Share dialog.

use highwater_core::scenario::{Expected, names};

use crate::link::{self, Content, LinkError, View, widget};
use crate::session::Session;
use crate::session::editing::comments::without_comments;
use crate::session::editing::lines::without_title;
use crate::snippet::hosting::without_credentials;

/// A row or a column of a table of outcomes, written `LABEL: name=value name=value`. The label is
/// optional.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TableEntry {
    /// The heading that the author gave the row or column. May be empty.
    pub label: String,
    /// The run's link parameters, such as `scenario=state-b acks=1`, or a whole link. Settings
    /// alone, such as `acks=1`, apply to the figure's own run.
    pub run: String,
}

impl TableEntry {
    /// Parses one entry. The label ends at the last `: ` or full-width colon `：`, which Chinese
    /// keyboards type.
    pub fn parse(written: &str) -> TableEntry {
        let after_ascii_colon = written.rfind(": ").map_or(0, |at| at + 1);
        // Search only before `script=`, because a script's title may also contain a full-width
        // colon.
        let before_script = written[after_ascii_colon..].split("script=").next();
        let full_width_colon = before_script.and_then(|rest| rest.rfind('：'));
        let (label, run) = match full_width_colon.map(|at| written.split_at(after_ascii_colon + at))
        {
            Some((label, run)) => (label, run.trim_start_matches('：')),
            None => written.rsplit_once(": ").unwrap_or(("", written)),
        };

        TableEntry {
            label: label.trim().to_owned(),
            run: run.trim().to_owned(),
        }
    }

    /// Parses a `rows` or `columns` attribute, whose entries are separated by `|`.
    pub fn parse_all(attribute: &str) -> Vec<TableEntry> {
        let written = attribute.split('|').map(str::trim);
        let written = written.filter(|one| !one.is_empty());
        written.map(TableEntry::parse).collect()
    }

    /// Writes a `rows` or `columns` attribute. A `|` in a label would end its entry, so it becomes
    /// `¦`.
    pub fn format_all(entries: &[TableEntry]) -> String {
        let write = |entry: &TableEntry| match entry.label.trim() {
            "" => entry.run.clone(),
            label => format!("{}: {}", label.replace('|', "¦"), entry.run),
        };
        entries.iter().map(write).collect::<Vec<_>>().join(" | ")
    }

    /// Removes the comments of the scripts in a `rows` or `columns` attribute, the titles that a
    /// label replaces, and the credentials of its links. The rest stays as it was written.
    pub(super) fn all_for_publishing(attribute: &str) -> String {
        let rewrite = |written: &str| {
            let entry = TableEntry::parse(written.trim()).expand_links().ok()?;
            let mut view = link::read(&entry.query()).view;
            let Content::Script(script) = &view.content else {
                return None;
            };

            let mut code = without_comments(script);
            if !entry.label.is_empty() {
                code = without_title(&code);
            }
            if code == *script {
                return None;
            }
            view.content = Content::Script(code);
            let run = format_run_parameters(view);
            Some(TableEntry::format_all(&[TableEntry { run, ..entry }]))
        };

        let public_words = |written: &str| {
            let words = written.split_inclusive(char::is_whitespace);
            words.map(without_credentials).collect()
        };
        let entries: Vec<String> = attribute
            .split('|')
            .map(|written| rewrite(written).unwrap_or_else(|| public_words(written)))
            .collect();
        entries.join("|")
    }

    /// Creates an entry for a session's run A. The entry includes the scenario, so it gives the
    /// same run in any figure.
    pub fn of_session(session: &Session) -> TableEntry {
        let session = session.for_publishing();
        let mut view = link::read(&session.link(None)).view;
        // A table cannot load a recording, so use the recording's script instead.
        if matches!(view.content, Content::Recording(_)) {
            view.content = Content::Script(session.text().to_string());
        }
        TableEntry {
            label: String::new(),
            run: format_run_parameters(view),
        }
    }

    /// Replaces each link in `run` with its scenario and settings: `?scenario=state-b&at=5&v=1`
    /// becomes `scenario=state-b`. Fails if `run` is empty, or has a word that is neither a valid
    /// link nor `name=value`.
    pub fn expand_links(self) -> Result<TableEntry, LinkError> {
        let resolve = |word: &str| match word.split_once('?') {
            // A `?` after an `=` is part of a value, and does not make the word a link.
            Some((address, _)) if !address.contains('=') => {
                let read = link::read(&link::query_or_front_page(&widget::read(word).link));
                let mistake = read.mistakes.into_iter().next();
                mistake.map_or(Ok(format_run_parameters(read.view)), Err)
            }
            _ if word.contains('=') => Ok(word.to_owned()),
            _ => Err(LinkError::new("", 0, word, Expected::NameAndValue)),
        };

        // An empty `run` counts as one empty word, which `resolve` rejects.
        let mut words = self.run.split_whitespace();
        let first = words.next().unwrap_or_default();
        let words = std::iter::once(first).chain(words).map(resolve);
        let run = words.collect::<Result<Vec<_>, _>>()?.join(" ");
        Ok(TableEntry { run, ..self })
    }

    /// Returns the query of a lab link, such as `?acks=1&elr=on&v=1`. Call
    /// [`TableEntry::expand_links`] first.
    pub(crate) fn query(&self) -> String {
        format!("?{}&v=1", self.run.replace(' ', "&"))
    }

    /// Whether the entry names a scenario or script, rather than only settings. Call
    /// [`TableEntry::expand_links`] first.
    pub fn has_own_scenario(&self) -> bool {
        // `places` also lists `script` and `recording` under the name `scenario`.
        let places = link::read(&self.query()).places;
        places.iter().any(|(name, _)| name == "scenario")
    }

    /// Serializes rows for [`TableEntry::restore`]. `base` is the figure's own run, which a row
    /// uses if it names no scenario.
    pub fn save(rows: &[TableEntry], base: &TableEntry) -> String {
        format!("{}\n{}", base.run, TableEntry::format_all(rows))
    }

    /// Parses the output of [`TableEntry::save`]. A row such as `acks=all` depends on the figure's
    /// run, so if that run (`base`) has changed since the save, the row gets the saved run's
    /// scenario and other settings and keeps its result.
    pub fn restore(saved: &str, base: &TableEntry) -> Vec<TableEntry> {
        let (saved_base, rows) = saved.split_once('\n').unwrap_or_default();
        let setting = |word: &str| Some(names::find(word.split('=').next()?)?.name);

        let mut rows = TableEntry::parse_all(rows);
        for row in &mut rows {
            if saved_base != base.run && !row.has_own_scenario() {
                let own: Vec<_> = row.run.split(' ').filter_map(setting).collect();
                let mut words: Vec<_> = saved_base.split(' ').collect();
                words.retain(|word| setting(word).is_none_or(|name| !own.contains(&name)));
                row.run = format!("{} {}", words.join(" "), row.run);
            }
        }
        rows
    }
}

/// Writes a link's scenario and settings as space-separated `name=value` parameters.
fn format_run_parameters(view: View) -> String {
    let query = link::write(&View {
        content: view.content,
        settings: view.settings,
        ..View::default()
    });
    let query = query.trim_start_matches('?').trim_end_matches("&v=1");
    query.replace('&', " ")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn entry(label: &str, run: &str) -> TableEntry {
        let (label, run) = (label.to_owned(), run.to_owned());
        TableEntry { label, run }
    }

    #[test]
    fn a_label_ends_in_either_colon() {
        for (written, label, run) in [
            ("两个同步：scenario=state-b", "两个同步", "scenario=state-b"),
            ("A: 两个： acks=1", "A: 两个", "acks=1"),
            ("甲：乙: acks=1", "甲：乙", "acks=1"),
            (
                "script=title_甲：乙~produce",
                "",
                "script=title_甲：乙~produce",
            ),
            ("甲：https://a.org/?acks=1", "甲", "https://a.org/?acks=1"),
        ] {
            assert_eq!(TableEntry::parse(written), entry(label, run));
        }
    }

    #[test]
    fn a_link_becomes_its_scenario_and_settings() {
        let resolve = |run| entry("", run).expand_links().map(|entry| entry.run);
        for link in [
            "https://a.org/lab/?scenario=state-b&acks=1&b.acks=0&at=5&view=steps&lang=ko&v=1",
            "https://a.org/embed.html?scenario=state-b&amp;acks=1&amp;hide=hw&amp;v=1",
            "?scenario=state-b&v=1 acks=1",
        ] {
            assert_eq!(resolve(link).as_deref(), Ok("scenario=state-b acks=1"));
        }
        assert_eq!(resolve("?script=0_produ").unwrap_err().part, "v");
        assert_eq!(resolve("acks = 1").unwrap_err().found, "acks");
    }

    #[test]
    fn saved_rows_keep_their_runs_in_a_figure_of_another() {
        let base = TableEntry::of_session(&Session::from_link("?scenario=state-e&acks=1&elr=on"));
        let rows = [entry("Own", "scenario=state-a"), entry("Safe", "acks=all")];
        let saved = TableEntry::save(&rows, &base);
        assert_eq!(TableEntry::restore(&saved, &base), rows);
        let restored = TableEntry::restore(&saved, &entry("", "scenario=state-c"));
        assert_eq!(restored[0], rows[0]);
        let expected = Session::from_link("?scenario=state-e&acks=all&elr=on");
        let found = Session::from_link(&restored[1].query());
        assert_eq!(found.opened().unwrap().mistakes, []);
        assert_eq!(found.scenario().settings, expected.scenario().settings);
        assert_eq!(TableEntry::restore("damaged", &base), []);
    }

    proptest! {
        #[test]
        fn any_label_survives_the_attribute(label in "(a|:| |：|\\||=|\\?|script=|\\PC){0,8}") {
            let rows = [entry(&label, "script=0_produce acks=1"), entry(&label, "acks=0")];
            let expected = rows.clone().map(|row| entry(&label.trim().replace('|', "¦"), &row.run));
            prop_assert_eq!(TableEntry::parse_all(&TableEntry::format_all(&rows)), expected);
        }
    }
}
