//! Lengths and text in SVG markup.

/// A length in tenths of a px. Whole numbers keep the markup the same on every platform.
pub type Tenths = i32;

/// Converts whole pixels to tenths of a pixel.
pub const fn px(px: i32) -> Tenths {
    px * 10
}

/// Appends text, escaped for XML.
pub fn escape(out: &mut String, text: &str) {
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // XML forbids control characters, even escaped ones.
            ..' ' | '\u{7f}'..='\u{9f}' => out.push(' '),
            // XML forbids the noncharacters U+FFFE and U+FFFF.
            '\u{fffe}' | '\u{ffff}' => out.push(char::REPLACEMENT_CHARACTER),
            // Drop bidirectional embeddings, overrides and isolates, which could reorder the
            // displayed text.
            '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {}
            c => out.push(c),
        }
    }
}
