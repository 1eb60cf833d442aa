//! Splits the lines of a listing into cells, and matches a row's cells with their headings.

/// The text of one column in one line.
#[derive(Clone, Copy)]
pub struct Cell<'a> {
    pub text: &'a str,
    /// The number of characters before it.
    offset: usize,
}

/// Splits at tabs and at runs of spaces. Of a quoted command, only the first part is kept.
pub fn split(line: &str) -> Vec<Cell<'_>> {
    let mut cells = Vec::new();
    let mut offset = 0;
    let mut in_quotes = false;
    for part in line.split('\t').flat_map(|part| part.split("  ")) {
        let text = part.trim();
        if !text.is_empty() && !in_quotes {
            let offset = offset + usize::from(part.starts_with(' '));
            cells.push(Cell { text, offset });
        }
        in_quotes = (in_quotes || text.starts_with('"')) && !text.ends_with('"');
        offset += part.chars().count() + "  ".len();
    }
    cells
}

/// Returns the text under each heading, which is empty where the row has none.
pub fn under_headings<'a>(header: &[Cell], row: &[Cell<'a>]) -> Vec<&'a str> {
    let mut texts = vec![""; header.len()];
    let column_of = |cell: &Cell| {
        header
            .binary_search_by_key(&cell.offset, |it| it.offset)
            .ok()
    };

    // Only an aligned table shows which of its cells are empty.
    let aligned: Option<Vec<usize>> = row.iter().map(column_of).collect();
    let columns = aligned.unwrap_or_else(|| (0..header.len()).collect());
    for (column, cell) in columns.into_iter().zip(row) {
        texts[column] = cell.text;
    }
    texts
}
