//! Parses and validates the language files and generates the key table. The build script includes
//! this file, so an invalid entry fails the build with its key and file.

use std::collections::BTreeSet;

use super::template::{self, Form, Piece};

/// One message of a language file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The key, which becomes a Rust identifier.
    pub key: String,
    /// The message's template, with its placeholders.
    pub message: String,
    /// The line of the file, from 1.
    pub line: usize,
}

/// A language file, with one `Key = message` per line. Blank lines and `#` comments are ignored.
#[derive(Clone, Debug)]
pub struct LanguageFile {
    /// The file's path, as error messages show it.
    pub file: String,
    /// The file's messages, in order.
    pub entries: Vec<Entry>,
}

/// Parses and validates `text`, the content of the language file `file`. `tag` is the language,
/// such as `ko`.
///
/// # Errors
/// One error for each malformed line, duplicate key or invalid slot.
pub fn read(tag: &str, file: &str, text: &str) -> Result<LanguageFile, Vec<String>> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut errors = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let line_number = index + 1;
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        let Some((key, message)) = line.split_once(" = ") else {
            errors.push(format!(
                "{file}:{line_number}: expected `Key = message`, found `{line}`"
            ));
            continue;
        };

        if !is_key(key) {
            errors.push(format!(
                "{file}:{line_number}: `{key}` is not a valid key (letters and digits, a capital first)"
            ));
        }
        if entries.iter().any(|known| known.key == key) {
            errors.push(format!("{file}:{line_number}: `{key}` is defined twice"));
        }
        if let Some(error) = validate(tag, message) {
            errors.push(format!("{file}:{line_number}: {key}: {error}"));
        }

        entries.push(Entry {
            key: key.to_owned(),
            message: message.to_owned(),
            line: line_number,
        });
    }
    if errors.is_empty() {
        Ok(LanguageFile {
            file: file.to_owned(),
            entries,
        })
    } else {
        Err(errors)
    }
}

fn is_key(key: &str) -> bool {
    key.starts_with(|c: char| c.is_ascii_uppercase())
        && key.chars().all(|c| c.is_ascii_alphanumeric())
}

fn is_slot_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || c == '_')
}

/// Validates a message. Rejects malformed placeholders, plural forms outside English, particles
/// outside Korean, and a hard-coded Korean particle directly after a placeholder.
fn validate(tag: &str, message: &str) -> Option<String> {
    if message.trim() != message || message.is_empty() {
        return Some("the message is empty or begins or ends with a space".to_owned());
    }
    let mut rest = message;
    let mut after_slot = false;
    while let Some((piece, left)) = template::next(rest) {
        rest = left;
        match piece {
            Piece::Literal(text) => {
                if text.contains(['{', '}']) {
                    return Some(format!("`{text}` has an unmatched brace"));
                }
                if tag == "ko" && after_slot && begins_with_a_particle(text) {
                    return Some(format!(
                        "a particle is glued to a value before `{text}`: write {{name:은/는}}"
                    ));
                }
                after_slot = false;
            }
            Piece::Slot { name, form } => {
                if !is_slot_name(name) {
                    return Some(format!(
                        "`{{{name}}}` is not a valid slot (lower case letters and _)"
                    ));
                }
                match form {
                    Form::Count(..) if tag != "en" => {
                        return Some(format!("{{{name}|…}}: only English has plurals"));
                    }
                    Form::Particle(..) if tag != "ko" => {
                        return Some(format!("{{{name}:…}}: only Korean has particles"));
                    }
                    _ => {}
                }
                after_slot = matches!(form, Form::Plain);
            }
        }
    }
    None
}

/// The Korean particles whose form depends on the last sound of the preceding word.
const PARTICLES: [&str; 9] = ["은", "는", "이", "가", "을", "를", "과", "와", "으로"];

fn begins_with_a_particle(text: &str) -> bool {
    PARTICLES.iter().any(|particle| {
        text.strip_prefix(particle)
            .is_some_and(|after| after.is_empty() || after.starts_with([' ', ',', '.', ':', ')']))
    })
}

/// The placeholder names in a message.
fn slots(message: &str) -> BTreeSet<String> {
    slots_with_form(message, |_| true)
}

fn slots_with_form(message: &str, is_wanted: fn(Form<'_>) -> bool) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let mut rest = message;
    while let Some((piece, left)) = template::next(rest) {
        if let Piece::Slot { name, form } = piece
            && is_wanted(form)
        {
            names.insert(name.to_owned());
        }
        rest = left;
    }
    names
}

/// Checks that a translation has the same keys as the English file, in the same order and with the
/// same placeholders.
pub fn check_translation(english: &LanguageFile, other: &LanguageFile) -> Vec<String> {
    let mut errors = Vec::new();
    for entry in &english.entries {
        match other.entries.iter().find(|o| o.key == entry.key) {
            None => errors.push(format!(
                "{}: `{}` is missing (\"{}\")",
                other.file, entry.key, entry.message
            )),
            Some(translated) => errors.extend(slot_errors(entry, translated, &other.file)),
        }
    }

    for entry in &other.entries {
        if !english.entries.iter().any(|known| known.key == entry.key) {
            errors.push(format!(
                "{}:{}: `{}` is not in {}",
                other.file, entry.line, entry.key, english.file
            ));
        }
    }
    if errors.is_empty() {
        let moved = english
            .entries
            .iter()
            .zip(&other.entries)
            .find(|(a, b)| a.key != b.key);
        if let Some((wanted, found)) = moved {
            errors.push(format!(
                "{}:{}: expected `{}` here as in {}, found `{}` (a loaded file is read by position)",
                other.file, found.line, wanted.key, english.file, found.key
            ));
        }
    }
    errors
}

/// Reports the first placeholder that a translation lacks, and the first that English lacks.
fn slot_errors(english: &Entry, translated: &Entry, file: &str) -> Vec<String> {
    let Entry { key, message, line } = translated;
    let found = slots(message);
    // A translation may omit a placeholder that only selects an English singular or plural.
    let required = slots_with_form(&english.message, |form| !matches!(form, Form::Count(..)));
    let allowed = slots(&english.message);

    let mut errors = Vec::new();
    if let Some(name) = required.difference(&found).next() {
        errors.push(format!("{file}:{line}: {key}: {{{name}}} is missing"));
    }
    if let Some(name) = found.difference(&allowed).next() {
        errors.push(format!("{file}:{line}: {key}: {{{name}}} is unknown"));
    }
    errors
}

/// Formats a language file as a catalogue: one message per line, in the file's order, without the
/// keys.
pub fn format_catalogue(file: &LanguageFile) -> String {
    let entries = file.entries.iter();
    entries.flat_map(|entry| [&entry.message, "\n"]).collect()
}

/// Generates the `Key` enum, and for each key a struct with one field per placeholder. The structs
/// let the compiler check `say!` calls.
pub fn generate_key_module(english: &LanguageFile) -> String {
    let mut variants = String::new();
    let mut all = String::new();
    let mut structs = String::new();
    let mut names = BTreeSet::new();
    for Entry { key, message, .. } in &english.entries {
        let doc = as_inline_code(message);
        let slots = slots(message);
        let fields: String = slots
            .iter()
            .flat_map(|name| ["pub ", name, ": (), "])
            .collect();
        variants += &format!("/// {doc}\n{key},\n");
        all += &format!("Key::{key},\n");
        structs += &format!("/// {doc}\npub struct {key} {{ {fields}}}\n");
        names.extend(slots);
    }

    let names: Vec<_> = names.into_iter().collect();
    let mut numbers = String::new();
    for (number, name) in names.iter().enumerate() {
        numbers += &format!("pub const {name}: u16 = {number};\n");
    }
    format!(
        r#"/// A message by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {{ {variants} }}

impl Key {{
    /// Every key, in the order of the language files.
    pub const ALL: &'static [Key] = &[{all}];
}}

/// One struct per message, with a field per placeholder. `say!` builds it so that the compiler
/// checks the names.
pub mod args {{ {structs} }}

/// The names of all placeholders, sorted. The constants in [`slot`] are indices into this list.
pub const SLOTS: &[&str] = &{names:?};

/// The index of each placeholder in [`SLOTS`].
#[allow(non_upper_case_globals, reason = "they are named as in the messages")]
pub mod slot {{ {numbers} }}
"#
    )
}

fn as_inline_code(message: &str) -> String {
    format!("`{}`", message.replace('`', "'"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str =
        "# a comment\n\nMoved = HW moves to {hw}.\nGone = {n} {n|record|records}: {names}\n";

    fn english() -> LanguageFile {
        read("en", "en.txt", ENGLISH).expect("it is well formed")
    }

    fn against_english(korean: &str) -> Vec<String> {
        match read("ko", "ko.txt", korean) {
            Ok(source) => check_translation(&english(), &source),
            Err(errors) => errors,
        }
    }

    #[test]
    fn a_complete_translation_has_no_fault() {
        let korean = "Moved = HW가 {hw:으로/로} 간다.\nGone = 레코드 {n}개: {names}\n";
        assert_eq!(against_english(korean), Vec::<String>::new());
        // A slot that only chooses an English plural may be left out.
        assert!(read("en", "a", "A = {n|it|them}").is_ok_and(|en| {
            read("ko", "b", "A = 그것").is_ok_and(|ko| check_translation(&en, &ko).is_empty())
        }));
    }

    #[test]
    fn what_is_missing_or_unknown_is_named() {
        for (korean, error) in [
            (
                "Moved = HW {hw}\n",
                "ko.txt: `Gone` is missing (\"{n} {n|record|records}: {names}\")",
            ),
            (
                "Moved = HW\nGone = {n} {names}\n",
                "ko.txt:1: Moved: {hw} is missing",
            ),
            (
                "Moved = {hw} {leo}\nGone = {n} {names}\n",
                "ko.txt:1: Moved: {leo} is unknown",
            ),
            (
                "Moved = {hw}\nGone = {n} {names}\nMore = x\n",
                "ko.txt:3: `More` is not in en.txt",
            ),
            (
                "Gone = {n} {names}\nMoved = {hw}\n",
                "ko.txt:1: expected `Moved` here as in en.txt, found `Gone` (a loaded file is read by position)",
            ),
            (
                "Moved = {hw}은 x\nGone = {n} {names}\n",
                "ko.txt:1: Moved: a particle is glued to a value before `은 x`: write {name:은/는}",
            ),
            (
                "Moved = {hw|a|b}\nGone = {n} {names}\n",
                "ko.txt:1: Moved: {hw|…}: only English has plurals",
            ),
        ] {
            assert_eq!(against_english(korean), [error]);
        }
    }

    #[test]
    fn a_line_that_cannot_be_read_is_named() {
        for (line, error) in [
            ("Moved", "x:1: expected `Key = message`, found `Moved`"),
            (
                "moved = a",
                "x:1: `moved` is not a valid key (letters and digits, a capital first)",
            ),
            ("A = b\nA = c", "x:2: `A` is defined twice"),
            ("A = {b", "x:1: A: `{b` has an unmatched brace"),
            ("A = b}", "x:1: A: `b}` has an unmatched brace"),
            (
                "A = {B}",
                "x:1: A: `{B}` is not a valid slot (lower case letters and _)",
            ),
            ("A = {b:은/는}", "x:1: A: {b:…}: only Korean has particles"),
            (
                "A =  b",
                "x:1: A: the message is empty or begins or ends with a space",
            ),
        ] {
            assert_eq!(read("en", "x", line).err(), Some(vec![error.to_owned()]));
        }
    }

    #[test]
    fn the_table_has_the_keys_and_their_slots() {
        let table = generate_key_module(&english());
        for part in [
            "\nMoved,\n",
            "Key::Gone,",
            "pub struct Moved { pub hw: (), }",
            "pub names: (),",
            "pub const hw: u16 = 0;",
        ] {
            assert!(table.contains(part), "{part} in {table}");
        }
        assert_eq!(
            format_catalogue(&english()),
            "HW moves to {hw}.\n{n} {n|record|records}: {names}\n"
        );
    }
}
