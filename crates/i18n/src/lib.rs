//! Message catalogues, and the sentences that describe a run.
//!
//! The messages of a language are in `locales/LANG/`. The build script checks them and generates
//! [`Key`]. Format a message with [`say!`]: an unknown key, or an unknown or missing placeholder
//! (slot), does not compile. The browser embeds English and loads other languages with
//! [`Text::read`].

pub mod answer;
pub mod arg;
pub mod because;
pub mod catalogue;
mod chinese;
pub mod describe;
pub mod difference;
pub mod entry;
pub mod flip;
pub mod glossary;
pub mod headline;
pub mod impact;
pub mod in_force;
pub mod kafka_names;
pub mod keys;
pub mod korean;
pub mod locale;
pub mod mistake;
mod names;
pub mod other_clients;
pub mod prevention;
#[cfg(test)]
mod source;
pub mod step;
pub mod template;
pub mod timeout;
pub mod transcript;
pub mod waits;
pub mod warnings;

use std::sync::Arc;

pub use arg::Arg;
pub use catalogue::{Catalogue, CatalogueError};
pub use keys::Key;
pub use locale::Locale;
pub use names::RecordOffsets;

use keys::slot;
use names::Names;
use template::{Form, Piece};

/// A handle that formats messages. It pairs a language's [`Catalogue`] with the names that a figure
/// gives its brokers and records. A clone shares both.
#[derive(Clone, Debug)]
pub struct Text {
    locale: Locale,
    catalogue: Arc<Catalogue>,
    names: Names,
}

impl Text {
    /// English, which is compiled into every binary.
    pub fn english() -> Text {
        Text {
            locale: Locale::En,
            catalogue: Arc::new(Catalogue::english()),
            names: Names::default(),
        }
    }

    /// Loads a language from the contents of its catalogue file (see [`bundle`]).
    ///
    /// # Errors
    /// [`CatalogueError`] when the file is incomplete.
    pub fn read(locale: Locale, file: String) -> Result<Text, CatalogueError> {
        Ok(Text {
            locale,
            catalogue: Arc::new(Catalogue::read(file)?),
            names: Names::default(),
        })
    }

    /// Loads a language that is compiled into the binary. Calling this in the browser app would
    /// embed every language.
    pub fn bundled(locale: Locale) -> Text {
        Text::read(locale, bundle(locale).to_owned())
            .expect("the build script checked the catalogue")
    }

    pub fn locale(&self) -> Locale {
        self.locale
    }

    /// Formats a message. Prefer [`say!`](crate::say), which checks the placeholder names at
    /// compile time. A placeholder without a value is printed as `{name}`.
    pub fn fill(&self, key: Key, args: &[(u16, Arg<'_>)]) -> String {
        let mut out = String::new();
        let mut rest = self.catalogue.message(key);
        while let Some((piece, left)) = template::next(rest) {
            match piece {
                Piece::Literal(literal) => out.push_str(literal),
                Piece::Slot { name, form } => match args
                    .iter()
                    .find(|(slot, _)| keys::SLOTS.get(usize::from(*slot)) == Some(&name))
                {
                    Some((_, arg)) => self.write_slot(&mut out, arg, form),
                    None => out.extend(["{", name, "}"]),
                },
            }
            rest = left;
        }

        match self.locale {
            Locale::Zh => chinese::spaced(&out),
            Locale::Ko => korean::with_spelled_seconds(&out),
            Locale::En => out,
        }
    }

    /// Joins sentences with the language's separator.
    pub fn sentences(&self, all: impl IntoIterator<Item = String>) -> String {
        self.join(Key::Sentences, &mut all.into_iter())
    }

    /// The parts of [`sentences`](Text::sentences), for a page that folds them one by one. Each but
    /// the first begins with the separator.
    pub fn sentence_parts(&self, all: Vec<String>) -> Vec<String> {
        let part = |(index, sentence)| match index {
            0 => sentence,
            _ => self.sentences([String::new(), sentence]),
        };
        all.into_iter().enumerate().map(part).collect()
    }

    /// Joins items with a translated separator. `pair` is a message such as `{a}, {b}`. The
    /// iterator is `dyn` to keep the Wasm binary small.
    pub(crate) fn join(&self, pair: Key, items: &mut dyn Iterator<Item = String>) -> String {
        let both = |a: String, b: String| {
            self.fill(pair, &[(slot::a, Arg::Text(&a)), (slot::b, Arg::Text(&b))])
        };
        items.reduce(both).unwrap_or_default()
    }

    fn write_slot(&self, out: &mut String, arg: &Arg<'_>, form: Form<'_>) {
        match form {
            Form::Plain => out.push_str(&arg.write(self)),
            Form::Capital => out.push_str(&capitalize(&arg.write(self))),
            Form::Count(one, many) => out.push_str(if arg.count() == 1 { one } else { many }),
            Form::Particle(after_consonant, after_vowel) => {
                let value = arg.write(self);
                out.push_str(&value);
                out.push_str(korean::particle(&value, after_consonant, after_vowel));
            }
        }
    }
}

/// The catalogue file of a language, as the site serves it.
pub fn bundle(locale: Locale) -> &'static str {
    match locale {
        Locale::En => include_str!(concat!(env!("OUT_DIR"), "/en.txt")),
        Locale::Ko => include_str!(concat!(env!("OUT_DIR"), "/ko.txt")),
        Locale::Zh => include_str!(concat!(env!("OUT_DIR"), "/zh.txt")),
    }
}

/// All languages, in the order of [`Locale::ALL`].
pub fn every_language() -> Vec<Text> {
    Locale::ALL.map(Text::bundled).into()
}

fn capitalize(word: &str) -> String {
    let mut chars = word.chars();
    match chars.next() {
        Some(first) => first.to_ascii_uppercase().to_string() + chars.as_str(),
        None => String::new(),
    }
}

/// Formats a translated message: `say!(text, QueryLatest, offset = latest)`. Every placeholder
/// needs a value. As in a struct literal, `offset` alone is short for `offset = offset`.
#[macro_export]
macro_rules! say {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($text:expr, $key:ident $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        // This zero-sized struct makes a wrong or missing placeholder name a compile error.
        let _ = $crate::keys::args::$key { $($name: ()),* };
        $text.fill(
            $crate::Key::$key,
            &[$(($crate::keys::slot::$name, $crate::Arg::from(&$crate::say!(@value $name $($value)?)))),*],
        )
    }};
}
