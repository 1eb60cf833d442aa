//! Positions in the input, in words.

use highwater_i18n::{Text, say};

use crate::location::Location;
use crate::report::ImportReport;

/// A line number, with the name of its source if there are several.
pub fn format_location(text: &Text, report: &ImportReport, at: Location) -> String {
    let source = match report.sources.get(at.source) {
        Some(name) if report.sources.len() > 1 => name.as_str(),
        _ => "",
    };
    line(text, source, at.line)
}

pub(super) fn line(text: &Text, source: &str, number: usize) -> String {
    let line = say!(text, ImportLine, n = number);
    if source.is_empty() {
        line
    } else {
        format!("{source}, {line}")
    }
}
