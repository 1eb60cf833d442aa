//! Message templates: literal text with named slots. Build-time validation and rendering share this
//! parser.
//!
//! - `{hw}` inserts the value.
//! - `{^node}` inserts it with a capital first letter.
//! - `{n|record|records}` inserts only the word that matches the count.
//! - `{broker:이/가}` inserts the value and the particle that matches its last sound.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    Literal(&'a str),
    /// A named placeholder.
    Slot {
        /// The placeholder's name, such as `hw` in `{hw}`.
        name: &'a str,
        /// How the value is rendered.
        form: Form<'a>,
    },
}

/// How a placeholder renders its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form<'a> {
    /// The value, unchanged.
    Plain,
    /// The value with its first letter capitalized.
    Capital,
    /// The singular or the plural word, chosen by the value's count.
    Count(&'a str, &'a str),
    /// The value followed by a Korean particle: the first after a consonant, the second after a
    /// vowel.
    Particle(&'a str, &'a str),
}

/// Splits a message into its first piece and the rest, or returns `None` for an empty message. An
/// unclosed slot is returned as literal text, which the build script then rejects.
pub fn next(message: &str) -> Option<(Piece<'_>, &str)> {
    if message.is_empty() {
        return None;
    }
    let Some(open) = message.find('{') else {
        return Some((Piece::Literal(message), ""));
    };
    if open > 0 {
        let (literal, rest) = message.split_at(open);
        return Some((Piece::Literal(literal), rest));
    }

    let inside = message.strip_prefix('{').unwrap_or(message);
    match inside.split_once('}') {
        Some((slot, rest)) => Some((read_slot(slot), rest)),
        None => Some((Piece::Literal(message), "")),
    }
}

fn read_slot(slot: &str) -> Piece<'_> {
    let (name, form) = if let Some((name, words)) = slot.split_once('|') {
        let (one, many) = words.split_once('|').unwrap_or((words, words));
        (name, Form::Count(one, many))
    } else if let Some((name, particles)) = slot.split_once(':') {
        let (consonant, vowel) = particles.split_once('/').unwrap_or((particles, particles));
        (name, Form::Particle(consonant, vowel))
    } else if let Some(name) = slot.strip_prefix('^') {
        (name, Form::Capital)
    } else {
        (slot, Form::Plain)
    };
    Piece::Slot { name, form }
}
