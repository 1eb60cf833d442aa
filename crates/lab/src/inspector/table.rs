//! The table type in which the inspector shows broker and controller state.

use highwater_i18n::Key;

/// A table that shows the simulated state of one class in Kafka's source, using Kafka's field
/// names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InspectorTable {
    /// The table's heading: the process and the Kafka class. Unique among the tables shown
    /// together.
    pub name: String,
    /// The translation key of the sentence that describes the table, shown below its heading.
    pub description: Key,
    /// The untranslated column headings. Some are Kafka's field names, and others are labels such
    /// as `role` or `value`.
    pub columns: Vec<&'static str>,
    /// The cells, row by row.
    pub rows: Vec<Vec<String>>,
    /// Each column or field name, with the translation key of its explanation.
    pub legend: Vec<(&'static str, Key)>,
}

impl InspectorTable {
    /// A table whose columns each have a name and an explanation.
    pub(super) fn new<const N: usize>(
        name: impl Into<String>,
        description: Key,
        columns: [(&'static str, Key); N],
        rows: impl Iterator<Item = [String; N]>,
    ) -> InspectorTable {
        InspectorTable {
            name: name.into(),
            description,
            columns: columns.map(|(name, _)| name).into(),
            rows: rows.map(Vec::from).collect(),
            legend: columns.into(),
        }
    }

    /// Builds a two-column table (field and value) from `(name, value, explanation)` tuples.
    pub(super) fn from_fields(
        name: &str,
        description: Key,
        fields: &[(&'static str, String, Key)],
    ) -> InspectorTable {
        InspectorTable {
            name: name.to_owned(),
            description,
            columns: vec!["field", "value"],
            rows: fields
                .iter()
                .map(|(name, value, _)| vec![name.to_string(), value.clone()])
                .collect(),
            legend: fields
                .iter()
                .map(|(name, _, meaning)| (*name, *meaning))
                .collect(),
        }
    }
}
