//! A YAML tree with line numbers that keeps everything before a syntax error.

use std::collections::HashMap;

use saphyr_parser::{Event, Parser, ScalarStyle, Span, StrInput};

/// Deeper nesting counts as a syntax error, which bounds the recursion.
const MAX_DEPTH: usize = 40;
/// Longer scalars cannot be settings, and are not worth copying for an alias.
const MAX_ALIASED_BYTES: usize = 64;

/// Lines count from 0.
pub enum Node {
    Scalar {
        value: String,
        line: usize,
    },
    /// A `|` or `>` scalar, which often holds a whole config file.
    Block(std::ops::RangeInclusive<usize>),
    List(Vec<Node>),
    Map(Vec<(String, Node)>),
}

impl Node {
    pub fn get(&self, path: &[&str]) -> Option<&Node> {
        path.iter().try_fold(self, |node, name| match node {
            Node::Map(entries) => entries
                .iter()
                .find(|(key, _)| key == name)
                .map(|(_, value)| value),
            _ => None,
        })
    }

    pub fn text(&self, path: &[&str]) -> Option<&str> {
        match self.get(path)? {
            Node::Scalar { value, .. } => Some(value),
            _ => None,
        }
    }
}

/// The first document, and the line of the first error.
pub fn parse(text: &str) -> (Option<Node>, Option<usize>) {
    let mut builder = Builder {
        parser: Parser::new_from_str(text),
        anchors: HashMap::new(),
        error: None,
    };
    (builder.node(0), builder.error)
}

struct Builder<'a> {
    parser: Parser<'a, StrInput<'a>>,
    /// Only scalars: an anchored collection is read where it is defined, so aliases cannot multiply the input.
    anchors: HashMap<usize, String>,
    error: Option<usize>,
}

impl<'a> Builder<'a> {
    fn event(&mut self) -> Option<(Event<'a>, Span)> {
        if self.error.is_some() {
            return None;
        }
        self.parser
            .next()?
            .inspect_err(|error| self.error = Some(error.marker().line().saturating_sub(1)))
            .ok()
    }

    /// `None` at the end of a collection.
    fn node(&mut self, depth: usize) -> Option<Node> {
        let (event, span) = self.event()?;
        let line = span.start.line().saturating_sub(1);
        if depth > MAX_DEPTH {
            self.error = Some(line);
            return None;
        }
        Some(match event {
            Event::StreamStart | Event::DocumentStart(_) => self.node(depth)?,
            Event::Scalar(value, ScalarStyle::Literal | ScalarStyle::Folded, ..) => {
                Node::Block(line + 1..=line + value.lines().count())
            }
            Event::Scalar(value, _, anchor, _) => {
                if anchor > 0 && value.len() <= MAX_ALIASED_BYTES {
                    self.anchors.insert(anchor, value.to_string());
                }
                Node::Scalar {
                    value: value.into_owned(),
                    line,
                }
            }
            Event::Alias(anchor) => Node::Scalar {
                value: self.anchors.get(&anchor).cloned().unwrap_or_default(),
                line,
            },
            Event::SequenceStart(..) => {
                Node::List(std::iter::from_fn(|| self.node(depth + 1)).collect())
            }
            Event::MappingStart(..) => {
                Node::Map(std::iter::from_fn(|| self.entry(depth + 1)).collect())
            }
            _ => return None,
        })
    }

    fn entry(&mut self, depth: usize) -> Option<(String, Node)> {
        let key = match self.node(depth)? {
            // Spring's `[a.b]: value` without quotes.
            Node::List(mut items) if items.len() == 1 => items.pop()?,
            key => key,
        };
        Some((
            key.text(&[]).unwrap_or_default().to_owned(),
            self.node(depth)?,
        ))
    }
}
