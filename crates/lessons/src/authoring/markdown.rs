//! Renders Markdown, with glossary terms marked and quotations labelled.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::Path;

use highwater_i18n::glossary;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};
use toml::Spanned;

use super::diagnostic::{Diagnostics, Source};
use crate::query::Mismatch;

const TERMS_FILE: &str = "lessons/terms.toml";

/// The id of the wordings that get no definition, such as "partition epoch", which is not a leader
/// epoch.
const NO_TERM: &str = "none";

/// Starts the address of a link that chooses a definition, as in `[commit](term:committed)`.
const TERM_SCHEME: &str = "term:";

/// The longest code span, in bytes, that fits on one line of the narrowest phone. A longer span
/// must be allowed to wrap.
const MAX_NOWRAP_CODE_LEN: usize = 36;

/// The wordings of each glossary term, by its id.
#[derive(Default)]
pub struct Terms(BTreeMap<String, Spanned<Vec<String>>>);

/// The terms that were marked: the wording by id.
pub type Marked = BTreeMap<String, String>;

impl Terms {
    pub fn load(root: &Path) -> Result<Terms, Diagnostics> {
        if !root.join(TERMS_FILE).exists() {
            return Ok(Terms::default());
        }

        let mut source = Source::open(root, TERMS_FILE)?;
        let terms = Terms(source.toml()?);
        for (id, wordings) in &terms.0 {
            source.take(wordings, check_id(id));
        }
        source.check().map(|()| terms)
    }

    /// The first wording in `text`, or the longest of several that start together: its position,
    /// wording and id.
    fn find(&self, text: &str) -> Option<(usize, &str, &str)> {
        self.0
            .iter()
            .flat_map(|(id, wordings)| wordings.get_ref().iter().map(move |wording| (wording, id)))
            .filter(|(wording, _)| !wording.is_empty())
            .filter_map(|(wording, id)| {
                Some((find_word(text, wording)?, wording.as_str(), id.as_str()))
            })
            .min_by_key(|(start, wording, _)| (*start, Reverse(wording.len())))
    }

    /// Marks the terms in `text` that are not marked yet.
    fn mark(&self, mut text: &str, marked: &mut Marked, events: &mut Vec<Event<'_>>) {
        while let Some((start, wording, id)) = self.find(text) {
            events.push(Event::Text(text[..start].to_owned().into()));
            let id = if marked.contains_key(id) { NO_TERM } else { id };
            push_term(wording, id, marked, events);
            text = &text[start + wording.len()..];
        }
        events.push(Event::Text(text.to_owned().into()));
    }
}

fn check_id(id: &str) -> Result<(), Mismatch> {
    if id == NO_TERM || glossary::IDS.contains(&id) {
        return Ok(());
    }
    Err(Mismatch::new(
        id,
        format!("{} or {NO_TERM}", glossary::IDS.join(", ")),
    ))
}

fn push_term(wording: &str, id: &str, marked: &mut Marked, events: &mut Vec<Event<'_>>) {
    let words = Event::Text(wording.to_owned().into());
    if id == NO_TERM {
        return events.push(words);
    }

    // Use a <span>, because browsers may break the line next to a <button>, even before a comma or
    // inside `acks=all`.
    let open = format!(r#"<span role="button" tabindex="0" class="term" data-term="{id}">"#);
    events.extend([
        Event::InlineHtml(open.into()),
        words,
        Event::InlineHtml("</span>".into()),
    ]);
    marked.insert(id.to_owned(), wording.to_owned());
}

/// Finds a word that is not part of a longer one, or of a name such as `replica.fetch.min.bytes`.
fn find_word(text: &str, word: &str) -> Option<usize> {
    let in_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    text.match_indices(word)
        .map(|(start, _)| start)
        .find(|start| {
            let before = text[..*start].trim_end_matches('.');
            let after = text[start + word.len()..].trim_start_matches('.');
            !before.ends_with(in_word) && !after.starts_with(in_word)
        })
}

/// Keeps "broker" and its number on one line in Korean and Chinese, where a number that starts a
/// line reads as a count.
fn bind_broker_numbers(markdown: &str) -> String {
    let is_chinese = markdown.contains(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    let word = if is_chinese { "broker" } else { "브로커" };

    (0..=9).fold(markdown.to_owned(), |text, digit| {
        text.replace(&format!("{word} {digit}"), &format!("{word}\u{a0}{digit}"))
    })
}

fn code_start_tag(code: &str) -> &'static str {
    let is_name = !code.contains(' ') && code.len() <= MAX_NOWRAP_CODE_LEN;
    if is_name {
        r#"<code class="name">"#
    } else {
        "<code>"
    }
}

/// Renders a block. `quote` is the class and the label of its quotations. Raw HTML is an error.
pub fn render(
    markdown: &str,
    quote: Option<(&str, &str)>,
    terms: &Terms,
    marked: &mut Marked,
) -> Result<String, Mismatch> {
    let mut events = Vec::new();
    // Links and code blocks cannot contain buttons.
    let mut verbatim = false;
    let markdown = bind_broker_numbers(markdown);
    let mut parser = Parser::new_ext(&markdown, Options::ENABLE_TABLES);
    while let Some(event) = parser.next() {
        if let Event::Start(Tag::Link { dest_url, .. }) = &event
            && let Some(id) = dest_url.strip_prefix(TERM_SCHEME)
        {
            check_id(id)?;
            let (Some(Event::Text(wording)), Some(Event::End(TagEnd::Link))) =
                (parser.next(), parser.next())
            else {
                return Err(Mismatch::new(
                    dest_url.to_string(),
                    "plain words between the brackets",
                ));
            };
            push_term(&wording, id, marked, &mut events);
            continue;
        }

        match event {
            Event::Start(Tag::Link { .. } | Tag::CodeBlock(_)) => verbatim = true,
            Event::End(TagEnd::Link | TagEnd::CodeBlock) => verbatim = false,
            _ => {}
        }

        match (event, quote) {
            (Event::Html(raw) | Event::InlineHtml(raw), _) => {
                return Err(Mismatch::new(raw.trim(), "Markdown without HTML"));
            }
            (Event::Start(Tag::BlockQuote(_)), Some((class, label))) => events.extend([
                Event::Html(format!(r#"<blockquote class="{class}">"#).into()),
                Event::Start(Tag::Strong),
                Event::Text(label.into()),
                Event::End(TagEnd::Strong),
            ]),
            (Event::Text(text), _) if !verbatim => terms.mark(&text, marked, &mut events),
            (Event::Code(code), _) => {
                events.push(Event::InlineHtml(code_start_tag(&code).into()));
                match terms.find(&code) {
                    // Only code that starts with a term is marked.
                    Some((0, ..)) if !verbatim => terms.mark(&code, marked, &mut events),
                    _ => events.push(Event::Text(code)),
                }
                events.push(Event::InlineHtml("</code>".into()));
            }
            (event, _) => events.push(event),
        }
    }

    let mut output = String::new();
    html::push_html(&mut output, events.into_iter());
    // A new tab keeps the reader's place, and keeps another page out of an embedded lesson's frame.
    Ok(output.replace("<a href=", "<a target=\"_blank\" href="))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_number_is_bound_to_the_word_broker() {
        assert_eq!(
            bind_broker_numbers("브로커 2, 브로커 하나"),
            "브로커\u{a0}2, 브로커 하나"
        );
        assert_eq!(
            bind_broker_numbers("broker 12 是 broker 之一"),
            "broker\u{a0}12 是 broker 之一"
        );
    }
}
