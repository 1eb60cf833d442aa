//! Normalizes queries and documents, so that they match whatever their case, spacing and word
//! endings.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WritingSystem {
    Letters,
    Digits,
    Hangul,
    Han,
}

impl WritingSystem {
    pub fn of(c: char) -> Option<WritingSystem> {
        match c {
            '0'..='9' => Some(WritingSystem::Digits),
            '\u{ac00}'..='\u{d7a3}' => Some(WritingSystem::Hangul),
            '\u{3400}'..='\u{9fff}' => Some(WritingSystem::Han),
            _ => c.is_alphabetic().then_some(WritingSystem::Letters),
        }
    }
}

/// Splits text into lower-case stems and numbers. Each Korean syllable and Chinese character counts
/// as a word, which makes a match independent of spacing and particles.
pub fn split(text: &str) -> Vec<(WritingSystem, String)> {
    let mut words: Vec<(WritingSystem, String)> = Vec::new();
    let mut previous = None;
    for c in text.chars().map(to_half_width) {
        let system = WritingSystem::of(c);
        let continues = system == previous
            && matches!(system, Some(WritingSystem::Letters | WritingSystem::Digits));
        match (system, words.last_mut()) {
            (None, _) => {}
            (_, Some((_, word))) if continues => word.push(c.to_ascii_lowercase()),
            (Some(system), _) => words.push((system, c.to_ascii_lowercase().to_string())),
        }
        previous = system;
    }

    words.iter_mut().for_each(|(_, word)| stem(word));
    words
}

/// Like [`split`], but a capital after a lower-case letter also starts a word.
pub fn split_camel_case(text: &str) -> Vec<(WritingSystem, String)> {
    let chars: Vec<_> = text.chars().collect();
    let parts = chars.chunk_by(|a, b| !(a.is_lowercase() && b.is_uppercase()));
    parts
        .flat_map(|part| split(&part.iter().collect::<String>()))
        .collect()
}

/// Joins words with a space before and after each, so that a substring search matches whole words
/// only.
pub fn join(words: &[(WritingSystem, String)]) -> String {
    let spaced = words.iter().flat_map(|(_, word)| [word.as_str(), " "]);
    [" "].into_iter().chain(spaced).collect()
}

/// Converts text to the form that searches compare: "Truncates LOGS" becomes " truncat log ".
pub fn normalize(text: &str) -> String {
    join(&split(text))
}

/// Converts the full-width letters, digits and punctuation of Chinese and Korean input methods to
/// ASCII.
fn to_half_width(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        _ => c,
    }
}

/// Removes English endings, so that "truncates", "truncating" and "truncation" are the same word.
fn stem(word: &mut String) {
    for endings in [&["s"][..], &["ing", "ion", "ied", "ed", "ie", "e", "y"]] {
        let stems = endings
            .iter()
            .filter_map(|ending| word.strip_suffix(ending));
        if let Some(length) = stems.map(str::len).find(|length| *length >= 3) {
            word.truncate(length);
        }
    }

    // Reduce a repeated final letter to one, so that "stopped" becomes "stop" and not "stopp".
    while let [_, _, .., a, b] = word.as_bytes()
        && a == b
        && a.is_ascii_alphabetic()
    {
        word.pop();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forms_of_a_word_are_equal() {
        for forms in [
            &["truncate", "Truncates", "truncating", "truncation"][..],
            &["stop", "stops", "stopped", "stopping"],
            &["retry", "retries", "retried"],
            &["crash", "crashes", "crashed"],
            &["KIP-101", "kip101", "ＫＩＰ　１０１"],
            &["하이 워터마크", "하이워터마크"],
        ] {
            for form in forms {
                assert_eq!(normalize(form), normalize(forms[0]));
            }
        }
        assert_eq!(normalize("ISR缩小, 1100"), " isr 缩 小 1100 ");
    }
}
