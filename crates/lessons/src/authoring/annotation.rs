//! Parses prose lines that give the text of one page element, such as `@label lost: m3 is gone`.

use std::fmt;

use super::diagnostic::Source;
use crate::query::Mismatch;

/// The `@label` name of a step's main button.
pub const BUTTON: &str = "button";
/// The `@label` name of the control for a step's setting.
pub const SETTING: &str = "setting";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnnotationKind {
    /// A sentence for the reader who gets a choice wrong.
    Choice,
    /// The label of a choice, a run, a button or a challenge's setting.
    Label,
    /// The line under one run of a comparison or of a setting.
    Result,
}

impl AnnotationKind {
    const ALL: [AnnotationKind; 3] = [Self::Choice, Self::Label, Self::Result];

    fn keyword(self) -> &'static str {
        match self {
            Self::Choice => "@choice",
            Self::Label => "@label",
            Self::Result => "@result",
        }
    }
}

/// A line of the form `@KIND NAME: TEXT`.
#[derive(Debug)]
pub struct Annotation {
    pub line: usize,
    pub kind: AnnotationKind,
    pub name: String,
    /// Empty if the line has no colon and space after the name.
    pub text: String,
}

impl Annotation {
    /// Returns `None` for a line of ordinary prose.
    pub fn parse(line: usize, content: &str) -> Option<Annotation> {
        let (keyword, rest) = content.split_once(' ')?;
        let mut kinds = AnnotationKind::ALL.into_iter();
        let kind = kinds.find(|kind| kind.keyword() == keyword)?;
        // A name may contain a colon, as in `broker.rack=1:a,2:b`, but no space follows that one.
        let (name, text) = rest.split_once(": ").unwrap_or((rest, ""));
        Some(Annotation {
            line,
            kind,
            name: name.trim().to_owned(),
            text: text.trim().to_owned(),
        })
    }
}

/// Writes the start of the line, such as `@choice 2`.
impl fmt::Display for Annotation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.keyword(), self.name)
    }
}

/// The annotations of one section.
#[derive(Debug, Default)]
pub struct Annotations(Vec<Annotation>);

impl Annotations {
    pub fn add(&mut self, annotation: Annotation, source: &mut Source) {
        let line = annotation.line;
        if annotation.text.is_empty() {
            let expected = format!("`{} NAME: TEXT`", annotation.kind.keyword());
            source.error_on_line(line, Mismatch::new(annotation.to_string(), expected));
        } else if self.get(annotation.kind, &annotation.name).is_some() {
            source.error_on_line(line, format!("this step already has `{annotation}`"));
        } else {
            self.0.push(annotation);
        }
    }

    /// The text that the author wrote for `name`.
    pub fn get(&self, kind: AnnotationKind, name: &str) -> Option<String> {
        let found = self.iter().find(|one| one.kind == kind && one.name == name);
        found.map(|annotation| annotation.text.clone())
    }

    pub fn iter(&self) -> impl Iterator<Item = &Annotation> {
        self.0.iter()
    }

    /// Reports each annotation whose name is not among those that `offered` returns for its kind.
    pub fn check_names(
        &self,
        offered: impl Fn(AnnotationKind) -> Vec<String>,
        source: &mut Source,
    ) {
        for annotation in self.iter() {
            let names = offered(annotation.kind);
            if names.contains(&annotation.name) {
                continue;
            }

            let subject = match annotation.kind {
                AnnotationKind::Choice => "a choice that can be wrong",
                AnnotationKind::Label => "something to label",
                AnnotationKind::Result => "a run of a comparison",
            };
            let keyword = annotation.kind.keyword();
            let expected = if names.is_empty() {
                format!("no `{keyword}` in a section without {subject}")
            } else {
                format!("{subject}: `{}`", names.join("`, `"))
            };
            source.error_on_line(
                annotation.line,
                Mismatch::new(annotation.to_string(), expected),
            );
        }
    }
}
