//! Parses Terraform into a document tree. It evaluates only literals and references to locals and
//! variable defaults that nothing in the input overrides.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use hcl_edit::Span;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Body, Structure};

use super::context::Context;
use super::deployment::MSK_CONFIGURATION_PREFIX;
use super::document;
use super::line::{self, Line, mark_used};
use super::tree::{EXPRESSION, Node, Value};
use super::variables::Overrides;
use crate::limit::InputLimit;
use crate::parsed_input::{BYTES_PER_VALUE, Format, ParsedInput};
use crate::problem::Problem;
use crate::source::Source;

const TERRAFORM_BLOCK_STARTS: [&str; 7] = [
    "resource \"",
    "variable \"",
    "module \"",
    "provider \"",
    "data \"",
    "locals {",
    "terraform {",
];

/// The value of each `var.NAME` and `local.NAME`, and how much each reference to it counts toward
/// [`InputLimit::Values`].
type Variables = BTreeMap<String, (Node, usize)>;

/// The sources that are Terraform files, which share their variables and locals.
#[derive(Default)]
pub struct Module {
    sources: BTreeSet<usize>,
    variables: Variables,
    overrides: Overrides,
}

impl Module {
    /// Collects the variables that several files share. A single file defines its own when read.
    pub fn parse(sources: &[Source], parsed: &mut ParsedInput) -> Module {
        let mut module = Module {
            overrides: Overrides::find(sources),
            ..Module::default()
        };

        let is_candidate = |text: &str| {
            let mut blocks = TERRAFORM_BLOCK_STARTS.into_iter().chain(["output \""]);
            text.len() <= InputLimit::ItemLength.max() && blocks.any(|block| text.contains(block))
        };
        // The page joins the files that the user adds, with a separator between them.
        let files = sources.iter().enumerate().flat_map(|(index, source)| {
            let parts = source.text.split("\n---\n");
            let parts = parts.flat_map(|part| part.split("\n---\r\n"));
            parts.map(move |text| (index, text))
        });
        if files.clone().nth(1).is_none() {
            return module;
        }

        let mut files: Vec<_> = files.filter(|(_, text)| is_candidate(text)).collect();
        // Locals may refer to the variables of any file, so the files with locals go last.
        files.sort_by_key(|(_, text)| text.contains("locals {"));
        for (index, text) in files {
            let text = line::clean(text);
            let Ok(body) = hcl_edit::parser::parse_body(&text) else {
                continue;
            };
            let mut converter = Converter::new(&text, &module, parsed);
            converter.define_variables(&body);
            for (name, value) in converter.variables {
                // A name with two definitions belongs to two modules, and neither can be chosen.
                let unknown = Node {
                    line: 0,
                    value: Value::Scalar(EXPRESSION.into()),
                };
                let entry = module.variables.entry(name);
                entry
                    .and_modify(|known| *known = (unknown, 1))
                    .or_insert(value);
            }
            module.sources.insert(index);
        }
        module
    }

    pub fn includes(&self, source: usize) -> bool {
        self.sources.contains(&source)
    }
}

/// Reads and blanks the Terraform in each section, from its first block to the end of its last.
pub fn read(lines: &mut [Line], module: &Module, context: &Context, parsed: &mut ParsedInput) {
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
        read_file(&mut lines[start..end], module, context, parsed);
    }
}

fn read_file(lines: &mut [Line], module: &Module, context: &Context, parsed: &mut ParsedInput) {
    let text: String = lines.iter().flat_map(|line| [line.text, "\n"]).collect();
    if !parsed.check_limit(InputLimit::ItemLength, text.len()) {
        return;
    }

    match hcl_edit::parser::parse_body(&text) {
        Ok(body) => {
            let mut converter = Converter::new(&text, module, parsed);
            converter.define_variables(&body);
            let root = converter.body(&body, 0);
            document::read(&root, lines, Format::Terraform, context, parsed);
        }
        Err(error) => {
            let line = &lines[error.location().line().clamp(1, lines.len()) - 1];
            parsed.formats.insert(Format::Terraform);
            parsed.warn(line.at, Problem::InvalidSyntax);
        }
    }
    mark_used(lines);
}

/// Converts the syntax tree of one file into [`Node`]s.
struct Converter<'a> {
    text: &'a str,
    line_ends: Vec<usize>,
    /// The file's own definitions, which take precedence over the module's.
    variables: Variables,
    module: &'a Module,
    parsed: &'a mut ParsedInput,
}

impl<'a> Converter<'a> {
    fn new(text: &'a str, module: &'a Module, parsed: &'a mut ParsedInput) -> Self {
        Converter {
            text,
            line_ends: text.match_indices('\n').map(|(offset, _)| offset).collect(),
            variables: Variables::new(),
            module,
            parsed,
        }
    }

    /// The value of a reference on `line`. A value from another file takes that line as its
    /// position.
    fn resolve(&mut self, name: &str, line: usize) -> Option<Node> {
        let own = self.variables.get(name);
        let (node, size) = own.or(self.module.variables.get(name))?;
        self.parsed.values += size;
        let is_allowed = self
            .parsed
            .check_limit(InputLimit::Values, self.parsed.values);
        if !is_allowed {
            return None;
        }

        Some(if own.is_some() {
            node.clone()
        } else {
            node.moved_to(line)
        })
    }

    fn define_variables(&mut self, body: &Body) {
        let mut defaults = BTreeMap::new();
        for block in body.get_blocks("variable").chain(body.get_blocks("locals")) {
            for attribute in block.body.attributes() {
                let name = match block.labels.first() {
                    None => format!("local.{}", attribute.key.as_str()),
                    Some(label) if attribute.has_key("default") => {
                        format!("var.{}", label.as_str())
                    }
                    Some(_) => continue,
                };

                let before = self.parsed.values;
                let mut node = self.expression(&attribute.value);
                let default = self.source(&attribute.value);
                let overrides = &self.module.overrides;
                let is_overridden = block
                    .labels
                    .first()
                    .is_some_and(|label| overrides.contradict(label.as_str(), default));
                // Two different definitions belong to two modules, and neither can be chosen.
                let is_ambiguous = *defaults.entry(name.clone()).or_insert(default) != default;
                if is_overridden || is_ambiguous {
                    node.value = Value::Scalar(EXPRESSION.into());
                    defaults.insert(name.clone(), EXPRESSION);
                }
                self.variables
                    .insert(name, (node, self.parsed.values - before));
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
            // Skip these blocks: variables and locals are substituted where they are used, and
            // outputs configure nothing.
            Structure::Block(block)
                if ["variable", "locals", "output"].contains(&block.ident.as_str()) =>
            {
                None
            }
            Structure::Block(block) => {
                let line = self.line(block);
                // A Terraform block has at most two labels: a type and a name.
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
        let source = self.source(expression);
        self.parsed.values += 1 + source.len() / BYTES_PER_VALUE;
        let value = match expression {
            Expression::Null(_) | Expression::Bool(_) | Expression::Number(_) => {
                Value::Scalar(source.into())
            }
            Expression::String(text) => Value::Scalar(text.as_str().into()),
            Expression::HeredocTemplate(_) => {
                // The content starts below the `<<EOF` line.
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
            // A reference to an MSK configuration is kept as text, because it shows which
            // configuration a cluster uses.
            _ if source.contains(MSK_CONFIGURATION_PREFIX) && source.contains(".arn") => {
                Value::Scalar(format!("${{{source}}}").into())
            }
            _ => match self.resolve(source.trim_matches(['"', '$', '{', '}']), line) {
                Some(node) => return node,
                None => Value::Scalar(EXPRESSION.into()),
            },
        };
        Node { line, value }
    }

    fn source(&self, expression: &Expression) -> &'a str {
        let text = expression.span().and_then(|span| self.text.get(span));
        text.unwrap_or_default().trim()
    }

    fn line(&self, item: &impl Span) -> usize {
        let offset = item.span().map_or(0, |span| span.start);
        self.line_ends.partition_point(|end| *end < offset)
    }
}
