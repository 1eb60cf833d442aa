//! Parses Terraform into a document tree. It evaluates only literals and references to the same file's locals and
//! variable defaults.

use std::collections::BTreeMap;
use std::rc::Rc;

use hcl_edit::Span;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Body, Structure};

use super::context::Context;
use super::deployment::MSK_CONFIGURATION_PREFIX;
use super::document;
use super::line::{Line, mark_used};
use super::tree::{EXPRESSION, Node, Value};
use crate::limit::InputLimit;
use crate::problem::Problem;
use crate::reading::{BYTES_PER_VALUE, Format, Reading};

const TERRAFORM_BLOCK_STARTS: [&str; 7] = [
    "resource \"",
    "variable \"",
    "module \"",
    "provider \"",
    "data \"",
    "locals {",
    "terraform {",
];

pub fn read(lines: &mut [Line], context: &Context, reading: &mut Reading) {
    let opens = |line: &Line| {
        TERRAFORM_BLOCK_STARTS
            .iter()
            .any(|block| line.text.trim_start().starts_with(block))
    };
    for lines in lines.chunk_by_mut(|a, b| a.section == b.section) {
        let Some((start, last)) = lines
            .iter()
            .position(opens)
            .zip(lines.iter().rposition(opens))
        else {
            continue;
        };
        let closes = |line: &Line| {
            line.indent() <= lines[last].indent() && line.text.trim_end().ends_with('}')
        };
        let end = lines[last..]
            .iter()
            .rposition(closes)
            .map_or(lines.len(), |index| last + index + 1);
        read_file(&mut lines[start..end], context, reading);
    }
}

fn read_file(lines: &mut [Line], context: &Context, reading: &mut Reading) {
    let text: String = lines.iter().flat_map(|line| [line.text, "\n"]).collect();
    if !reading.check_limit(InputLimit::ItemLength, text.len()) {
        return;
    }
    match hcl_edit::parser::parse_body(&text) {
        Ok(body) => {
            let line_ends = text.match_indices('\n').map(|(offset, _)| offset).collect();
            let mut converter = Converter {
                text: &text,
                line_ends,
                variables: BTreeMap::new(),
                reading,
            };
            converter.define_variables(&body);
            let root = converter.body(&body, 0);
            document::read(&root, lines, Format::Terraform, context, reading);
        }
        Err(error) => {
            let line = &lines[error.location().line().clamp(1, lines.len()) - 1];
            reading.formats.insert(Format::Terraform);
            reading.warn(line.at, Problem::InvalidSyntax);
        }
    }
    mark_used(lines);
}

struct Converter<'a> {
    text: &'a str,
    line_ends: Vec<usize>,
    /// The value of each `var.NAME` and `local.NAME`, and how much each reference to it counts toward [`InputLimit::Values`].
    variables: BTreeMap<String, (Node, usize)>,
    reading: &'a mut Reading,
}

impl Converter<'_> {
    fn define_variables(&mut self, body: &Body) {
        for block in body.get_blocks("variable").chain(body.get_blocks("locals")) {
            for attribute in block.body.attributes() {
                let name = match block.labels.first() {
                    None => format!("local.{}", attribute.key.as_str()),
                    Some(label) if attribute.has_key("default") => {
                        format!("var.{}", label.as_str())
                    }
                    Some(_) => continue,
                };
                let before = self.reading.values;
                let node = self.expression(&attribute.value);
                self.variables
                    .insert(name, (node, self.reading.values - before));
            }
        }
    }

    /// A block's labels become nested keys, as in Terraform's JSON syntax.
    fn body(&mut self, body: &Body, line: usize) -> Node {
        let entry = |structure: &Structure| match structure {
            Structure::Attribute(attribute) => Some((
                attribute.key.as_str().into(),
                self.expression(&attribute.value),
            )),
            // Skip these blocks: variables and locals are substituted where they are used, and outputs configure nothing.
            Structure::Block(block)
                if ["variable", "locals", "output"].contains(&block.ident.as_str()) =>
            {
                None
            }
            Structure::Block(block) => {
                let line = self.line(block);
                let node = block.labels.iter().take(2).rev().fold(
                    self.body(&block.body, line),
                    |node, label| Node {
                        line,
                        value: Value::Map(Rc::new([(label.as_str().into(), node)])),
                    },
                );
                Some((block.ident.as_str().into(), node))
            }
        };
        Node {
            line,
            value: Value::Map(body.iter().filter_map(entry).collect()),
        }
    }

    fn expression(&mut self, expression: &Expression) -> Node {
        let mut line = self.line(expression);
        let text = self.text;
        let source = expression
            .span()
            .and_then(|span| text.get(span))
            .unwrap_or_default()
            .trim();
        self.reading.values += 1 + source.len() / BYTES_PER_VALUE;
        let value = match expression {
            Expression::Null(_) | Expression::Bool(_) | Expression::Number(_) => {
                Value::Scalar(source.into())
            }
            Expression::String(text) => Value::Scalar(text.as_str().into()),
            Expression::HeredocTemplate(_) => {
                line += 1;
                Value::Scalar(source.split_once('\n').unwrap_or_default().1.into())
            }
            Expression::Array(items) => {
                Value::List(items.iter().map(|item| self.expression(item)).collect())
            }
            Expression::Object(object) => {
                let entries = object.iter().map(|(key, value)| {
                    let key = match key {
                        ObjectKey::Ident(name) => name.as_str(),
                        ObjectKey::Expression(key) => key.as_str().unwrap_or(EXPRESSION),
                    };
                    (key.into(), self.expression(value.expr()))
                });
                Value::Map(entries.collect())
            }
            // A reference to an MSK configuration is kept as text, because it shows which configuration a cluster uses.
            _ if source.contains(MSK_CONFIGURATION_PREFIX) && source.contains(".arn") => {
                Value::Scalar(format!("${{{source}}}").into())
            }
            _ => match self
                .variables
                .get(source.trim_matches(['"', '$', '{', '}']))
            {
                Some((node, size))
                    if self
                        .reading
                        .check_limit(InputLimit::Values, self.reading.values + size) =>
                {
                    self.reading.values += size;
                    return node.clone();
                }
                _ => Value::Scalar(EXPRESSION.into()),
            },
        };
        Node { line, value }
    }

    fn line(&self, item: &impl Span) -> usize {
        let offset = item.span().map_or(0, |span| span.start);
        self.line_ends.partition_point(|end| *end < offset)
    }
}
