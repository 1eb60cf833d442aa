//! Positions in the input, in words.

use highwater_i18n::{Text, say};

use crate::location::Location;
use crate::report::ImportReport;

/// A line number, with the name of its source if there are several.
pub fn format_location(text: &Text, report: &ImportReport, at: Location) -> String {
    let source = report
        .sources
        .get(at.source)
        .filter(|_| report.sources.len() > 1);
    line(text, source.map_or("", String::as_str), at.line)
}

pub(super) fn line(text: &Text, source: &str, number: usize) -> String {
    let line = say!(text, ImportLine, n = number);
    if source.is_empty() {
        line
    } else {
        format!("{source}, {line}")
    }
}
