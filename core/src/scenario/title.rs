//! The comment on a title's line. The parser keeps it in the title, so that stored titles open
//! whole. An output that omits comments cuts it here.

use super::{Scenario, normalize};

/// Cuts `title` at the first `#` with a space on both sides. `Bug #7` and `C# client` stay whole.
pub fn without_comment(title: &str) -> &str {
    let mut end = 0;
    for word in title.split_inclusive(char::is_whitespace) {
        if word.ends_with(char::is_whitespace) && normalize::keyword(word) == "#" {
            break;
        }
        end += word.len();
    }
    title[..end].trim_end()
}

impl Scenario {
    /// The title without its comment.
    pub fn public_title(&self) -> &str {
        without_comment(&self.title)
    }

    /// A copy with the [public title](Scenario::public_title).
    pub fn with_public_title(&self) -> Scenario {
        Scenario {
            title: self.public_title().to_owned(),
            ..self.clone()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_hash_between_spaces_begins_a_comment() {
        for (title, expected) in [
            ("Outage # INC-4711", "Outage"),
            ("Bug #7   # a # b", "Bug #7"),
            ("故障\u{3000}＃\u{3000}内部", "故障"),
            ("# INC-4711", ""),
            ("C# client", "C# client"),
            ("Record #", "Record #"),
        ] {
            assert_eq!(without_comment(title), expected);
        }
    }
}
