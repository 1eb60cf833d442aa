//! Words the errors in a widget's attributes.

use highwater_i18n::mistake::{expected, with_instead};
use highwater_i18n::{Text, say};

use crate::link::LinkError;

/// A sentence for each error, then the syntax of a table if one of them is in its rows or columns.
pub fn errors(text: &Text, mistakes: &[LinkError]) -> Vec<String> {
    let is_in_table = |error: &LinkError| {
        ["rows", "columns"]
            .iter()
            .any(|name| error.part.starts_with(name))
    };
    let syntax = (mistakes.iter().any(is_in_table)).then(|| say!(text, TableSyntax));
    let sentences = mistakes.iter().map(|error| describe(text, error));
    sentences.chain(syntax).collect()
}

fn describe(text: &Text, error: &LinkError) -> String {
    // Authors do not write the version, so the lab's explanation of a truncated or newer link applies.
    if error.part == "v" {
        return error.message(text);
    }
    let (found, expected) = (
        format!("`{}`", error.found),
        expected(text, &error.expected),
    );
    let message = say!(text, WidgetMistake, part = error.part, found, expected);
    with_instead(text, message, error.instead.as_deref())
}
