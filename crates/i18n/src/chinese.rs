//! Chinese spacing: a space separates a Han character from a Latin letter or digit, but not from
//! another Han character. Literal message text already includes these spaces; this module handles
//! the boundaries of inserted values.

/// Inserts a space between Han and Latin characters, and removes one between two Han characters.
pub fn spaced(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 8);
    let mut before: Option<char> = None;
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        if before.is_some_and(|b| (is_han(b) && is_latin(c)) || (is_latin(b) && is_han(c))) {
            out.push(' ');
        }
        let is_between_han =
            before.is_some_and(is_han) && chars.peek().copied().is_some_and(is_han);
        if c == ' ' && is_between_han {
            continue;
        }
        out.push(c);
        before = Some(c);
    }
    out
}

fn is_han(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}

/// Includes the delimiters of inline code and of a set such as `{1, 2}`, which are spaced alike.
fn is_latin(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '`' || c == '{' || c == '}'
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_space_stands_between_han_and_latin() {
        assert_eq!(
            spaced("把m3追加到 offset 2，LEO变为3。"),
            "把 m3 追加到 offset 2，LEO 变为 3。"
        );
        assert_eq!(spaced("ISR{1, 2}中"), "ISR{1, 2} 中");
        assert_eq!(spaced("消费者"), "消费者");
        assert_eq!(spaced("从 生产者 到 broker 1"), "从生产者到 broker 1");
    }
}
