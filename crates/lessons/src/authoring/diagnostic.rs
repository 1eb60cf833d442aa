//! Authoring errors and their positions.

use std::fmt::{self, Display};
use std::path::Path;

use serde::de::DeserializeOwned;
use toml::Spanned;

/// One error or warning in a file of the course.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    /// The path from the repository root.
    pub file: String,
    /// The line, from 1; `None` for the whole file.
    pub line: Option<usize>,
    pub message: String,
}

impl Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "{}:{line}: {}", self.file, self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

/// All errors found, displayed one per line.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))]
pub struct Diagnostics(pub Vec<Diagnostic>);

/// A file that is being checked, and the errors found so far.
pub struct Source {
    file: String,
    pub text: String,
    errors: Vec<Diagnostic>,
    /// Faults that do not fail the check.
    pub warnings: Vec<Diagnostic>,
}

impl Source {
    pub fn open(root: &Path, file: &str) -> Result<Source, Diagnostics> {
        let mut source = Source {
            file: file.to_owned(),
            text: String::new(),
            errors: Vec::new(),
            warnings: Vec::new(),
        };
        match std::fs::read_to_string(root.join(file)) {
            Ok(text) => source.text = text.trim_start_matches('\u{feff}').to_owned(),
            Err(error) => source.error(format!("cannot be read: {error}")),
        }
        source.check().map(|()| source)
    }

    pub fn toml<T: DeserializeOwned>(&mut self) -> Result<T, Diagnostics> {
        toml::from_str(&self.text).map_err(|error| {
            self.push(
                error.span().map(|span| self.line_of(span.start)),
                error.message(),
            );
            Diagnostics(self.errors.clone())
        })
    }

    pub fn error(&mut self, message: impl Display) {
        self.push(None, message);
    }

    pub fn error_on_line(&mut self, line: usize, message: impl Display) {
        self.push(Some(line), message);
    }

    pub fn error_at<T>(&mut self, at: &Spanned<T>, message: impl Display) {
        self.error_on_line(self.line_of(at.span().start), message);
    }

    /// Returns a warning, which does not fail the check. Without a position, it is about the whole
    /// file.
    pub fn warning<T>(&self, at: Option<&Spanned<T>>, message: impl Display) -> Diagnostic {
        Diagnostic {
            file: self.file.clone(),
            line: at.map(|at| self.line_of(at.span().start)),
            message: format!("warning: {message}"),
        }
    }

    pub fn warn_at<T>(&mut self, at: &Spanned<T>, message: impl Display) {
        self.warnings.push(self.warning(Some(at), message));
    }

    /// Returns the value, or records the error at a position.
    pub fn take<T, S>(&mut self, at: &Spanned<S>, result: Result<T, impl Display>) -> Option<T> {
        result.map_err(|error| self.error_at(at, error)).ok()
    }

    /// Returns the value, or records the errors of another file.
    pub fn include<T>(&mut self, result: Result<T, Diagnostics>) -> Option<T> {
        result.map_err(|errors| self.errors.extend(errors.0)).ok()
    }

    /// Fails if there are errors, so that later checks do not report their consequences.
    pub fn check(&mut self) -> Result<(), Diagnostics> {
        self.errors.sort();
        self.errors.dedup();
        if self.errors.is_empty() {
            Ok(())
        } else {
            Err(Diagnostics(self.errors.clone()))
        }
    }

    fn push(&mut self, line: Option<usize>, message: impl Display) {
        self.errors.push(Diagnostic {
            file: self.file.clone(),
            line,
            message: message.to_string(),
        });
    }

    fn line_of(&self, byte: usize) -> usize {
        self.text
            .get(..byte)
            .unwrap_or(&self.text)
            .matches('\n')
            .count()
            + 1
    }
}
