//! A table of the inspector.

use highwater_i18n::Key;

/// The state of one Kafka class, under Kafka's own field names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The table's heading: the process and the Kafka class. Unique among the tables shown together.
    pub name: String,
    /// The description of the table.
    pub description: Key,
    /// The column names.
    pub columns: Vec<&'static str>,
    /// The cells, row by row.
    pub rows: Vec<Vec<String>>,
    /// Explanations of the columns or fields.
    pub legend: Vec<(&'static str, Key)>,
}

impl Table {
    /// A table whose columns each have a name and an explanation.
    pub(super) fn new<const N: usize>(
        name: impl Into<String>,
        description: Key,
        columns: [(&'static str, Key); N],
        rows: impl Iterator<Item = [String; N]>,
    ) -> Table {
        Table {
            name: name.into(),
            description,
            columns: columns.map(|(name, _)| name).into(),
            rows: rows.map(Vec::from).collect(),
            legend: columns.into(),
        }
    }

    /// A table with one row for each name, value and explanation.
    pub(super) fn from_fields(
        name: &str,
        description: Key,
        fields: &[(&'static str, String, Key)],
    ) -> Table {
        Table {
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
