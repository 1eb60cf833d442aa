//! Builds a tree from the YAML parser's events, and keeps everything before a syntax error.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::iter;
use std::rc::Rc;

use saphyr_parser::{Event, Input, Parser, ScalarStyle, Span};

use crate::limit::InputLimit;
use crate::parsed_input::{BYTES_PER_VALUE, ParsedInput};
use crate::read::tree::{EXPRESSION, Node, Value};

/// Deeper nesting counts as a syntax error, which bounds the recursion.
const MAX_DEPTH: usize = 40;

pub struct ParsedYaml {
    pub root: Option<Node>,
    /// The index of the line with the first error.
    pub error: Option<usize>,
    /// The lines before this index are in the tree.
    pub complete_lines: usize,
}

/// Parses the first document.
pub fn parse(text: impl Iterator<Item = char>, parsed: &mut ParsedInput) -> ParsedYaml {
    // The parser buffers a `{…}` or `[…]` that might be a key, at about fifty times its size.
    let buffered = Cell::new(0);
    let text =
        text.take_while(|_| buffered.replace(buffered.get() + 1) <= InputLimit::ItemLength.max());
    let mut builder = TreeBuilder {
        parser: Parser::new_from_iter(text),
        buffered: &buffered,
        parsed,
        anchors: BTreeMap::new(),
        error: None,
        line: 0,
    };

    ParsedYaml {
        root: builder.node(0),
        error: builder.error,
        complete_lines: builder.line,
    }
}

struct TreeBuilder<'a, T: Input> {
    parser: Parser<'a, T>,
    /// The number of characters that the parser has taken since its last event.
    buffered: &'a Cell<usize>,
    parsed: &'a mut ParsedInput,
    /// Each anchored node, and the number of values in it.
    anchors: BTreeMap<usize, (Node, usize)>,
    error: Option<usize>,
    /// The index of the latest event's line.
    line: usize,
}

impl<'a, T: Input> TreeBuilder<'a, T> {
    fn event(&mut self) -> Option<(Event<'a>, Span)> {
        if self.error.is_some()
            || !self
                .parsed
                .check_limit(InputLimit::Values, self.parsed.values)
        {
            return None;
        }

        let event = self.parser.next()?;
        self.parsed
            .check_limit(InputLimit::ItemLength, self.buffered.take());
        event
            .inspect_err(|error| self.error = Some(error.marker().line().saturating_sub(1)))
            .ok()
    }

    /// Parses the next node. Returns `None` at the end of a collection or the input, on an error,
    /// or past an input limit.
    fn node(&mut self, depth: usize) -> Option<Node> {
        let (event, span) = self.event()?;
        let mut line = span.start.line().saturating_sub(1);
        self.line = line;
        if depth > MAX_DEPTH {
            self.error = Some(line);
            return None;
        }

        let values_before = self.parsed.values;
        let (value, anchor) = match event {
            Event::StreamStart | Event::DocumentStart(_) => return self.node(depth),
            Event::Alias(anchor) => {
                let Some((node, size)) = self.anchors.get(&anchor) else {
                    self.error = Some(line);
                    return None;
                };
                self.parsed.values += size;
                return Some(node.clone());
            }
            Event::Scalar(text, style, anchor, _) => {
                // The content of a block scalar starts below its `|` or `>`.
                line += usize::from(matches!(style, ScalarStyle::Literal | ScalarStyle::Folded));
                self.parsed.values += text.len() / BYTES_PER_VALUE;
                (Value::Scalar(text.into()), anchor)
            }
            Event::SequenceStart(anchor, ..) => (
                Value::List(iter::from_fn(|| self.value(depth + 1)).collect()),
                anchor,
            ),
            Event::MappingStart(anchor, ..) => (
                resolve_merge_keys(iter::from_fn(|| self.entry(depth + 1)).collect()),
                anchor,
            ),
            _ => return None,
        };

        let node = Node { line, value };
        // The parser numbers anchors from 1, and gives 0 for a node without one.
        if anchor > 0 {
            self.anchors
                .insert(anchor, (node.clone(), self.parsed.values - values_before));
            self.parsed.values += 1;
        }
        Some(node)
    }

    /// Parses a list item or a map value, and counts it towards [`InputLimit::Values`].
    fn value(&mut self, depth: usize) -> Option<Node> {
        self.node(depth).inspect(|_| self.parsed.values += 1)
    }

    fn entry(&mut self, depth: usize) -> Option<(Rc<str>, Node)> {
        let key = match self.node(depth)?.value {
            Value::Scalar(key) => key,
            // Spring's unquoted `[a.b]: value` parses as a key that is a list.
            Value::List(items) => items
                .first()
                .and_then(Node::scalar)
                .unwrap_or_default()
                .into(),
            Value::Map(_) => EXPRESSION.into(),
        };
        Some((key, self.value(depth)?))
    }
}

/// Applies merge keys. A map's own entries win, then those of the first merged map.
fn resolve_merge_keys(mut entries: Vec<(Rc<str>, Node)>) -> Value {
    // A template's `{{ x }}` parses as a map whose key is a map.
    if matches!(&entries[..], [(key, _)] if &**key == EXPRESSION) {
        return Value::Scalar(EXPRESSION.into());
    }

    let merged: Vec<_> = entries.extract_if(.., |(key, _)| &**key == "<<").collect();
    if !merged.is_empty() {
        let mut keys: BTreeSet<Rc<str>> = entries.iter().map(|(key, _)| key.clone()).collect();
        let maps = merged.iter().flat_map(|(_, node)| match &node.value {
            Value::List(maps) => &maps[..],
            _ => std::slice::from_ref(node),
        });
        entries.extend(
            maps.flat_map(Node::entries)
                .filter(|(key, _)| keys.insert(key.clone()))
                .cloned(),
        );
    }
    Value::Map(entries.into())
}
