//! The supported languages.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Locale {
    /// English. Its messages are compiled in, while the browser app downloads the other languages.
    #[default]
    En,
    /// Korean.
    Ko,
    /// Chinese in simplified characters.
    Zh,
}

impl Locale {
    /// Every language, in the order of the site's language menu.
    pub const ALL: [Locale; 3] = [Locale::En, Locale::Ko, Locale::Zh];

    /// The BCP 47 language tag, used in HTML `lang` attributes and in links.
    pub fn tag(self) -> &'static str {
        match self {
            Locale::En => "en",
            Locale::Ko => "ko",
            Locale::Zh => "zh-Hans",
        }
    }

    /// The language's native name.
    pub fn name(self) -> &'static str {
        match self {
            Locale::En => "English",
            Locale::Ko => "한국어",
            Locale::Zh => "中文",
        }
    }

    /// The folder name of this language's pages.
    pub fn folder(self) -> &'static str {
        self.tag().get(..2).unwrap_or("en")
    }

    /// The language for a tag such as `ko-KR`, `zh` or `zh-Hans-CN`. Returns `None` for an
    /// unsupported language, including Traditional Chinese.
    pub fn of_tag(tag: &str) -> Option<Locale> {
        let tag = tag.to_ascii_lowercase();
        let mut parts = tag.split(['-', '_']);
        let language = parts.next()?;
        let is_traditional = parts.any(|part| ["hant", "tw", "hk", "mo"].contains(&part));
        match language {
            "en" => Some(Locale::En),
            "ko" => Some(Locale::Ko),
            "zh" if !is_traditional => Some(Locale::Zh),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_tag_finds_its_language() {
        for (tag, expect) in [
            ("en", Some(Locale::En)),
            ("en-GB", Some(Locale::En)),
            ("ko-KR", Some(Locale::Ko)),
            ("zh", Some(Locale::Zh)),
            ("zh-CN", Some(Locale::Zh)),
            ("zh-Hans-SG", Some(Locale::Zh)),
            ("zh-TW", None),
            ("zh-Hant", None),
            ("de", None),
            ("", None),
        ] {
            assert_eq!(Locale::of_tag(tag), expect, "{tag}");
        }
        for locale in Locale::ALL {
            assert_eq!(Locale::of_tag(locale.tag()), Some(locale));
        }
    }
}
