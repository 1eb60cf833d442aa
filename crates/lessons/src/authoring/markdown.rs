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

/// The longest code span, in bytes, that fits on one line of the narrowest phone. A longer span must be allowed to wrap.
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
            if !glossary::IDS.contains(&id.as_str()) {
                source.error_at(wordings, Mismatch::new(id, glossary::IDS.join(", ")));
            }
        }
        source.check().map(|()| terms)
    }

    /// The first term in `text` that is not marked yet: its position, wording and id.
    fn find(&self, text: &str, marked: &Marked) -> Option<(usize, &str, &str)> {
        let unmarked = self.0.iter().filter(|(id, _)| !marked.contains_key(*id));
        unmarked
            .flat_map(|(id, wordings)| wordings.get_ref().iter().map(move |wording| (wording, id)))
            .filter_map(|(wording, id)| {
                Some((find_word(text, wording)?, wording.as_str(), id.as_str()))
            })
            .min_by_key(|(start, wording, _)| (*start, Reverse(wording.len())))
    }

    fn mark(&self, mut text: &str, marked: &mut Marked, events: &mut Vec<Event<'_>>) {
        while let Some((start, wording, id)) = self.find(text, marked) {
            events.extend([
                Event::Text(text[..start].to_owned().into()),
                // Use a <span>, because browsers may break the line next to a <button>, even before a comma or inside `acks=all`.
                Event::InlineHtml(
                    format!(r#"<span role="button" tabindex="0" class="term" data-term="{id}">"#)
                        .into(),
                ),
                Event::Text(wording.to_owned().into()),
                Event::InlineHtml("</span>".into()),
            ]);
            marked.insert(id.to_owned(), wording.to_owned());
            text = &text[start + wording.len()..];
        }
        events.push(Event::Text(text.to_owned().into()));
    }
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
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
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
                let is_name = !code.contains(' ') && code.len() <= MAX_NOWRAP_CODE_LEN;
                let tag = if is_name {
                    r#"<code class="name">"#
                } else {
                    "<code>"
                };
                events.push(Event::InlineHtml(tag.into()));
                match terms.find(&code, marked) {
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
    Ok(output)
}
