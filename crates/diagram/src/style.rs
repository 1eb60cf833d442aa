//! Builds the style sheet of an exported SVG from the page's CSS. Variables are resolved, because
//! few viewers other than browsers support them.

use core::fmt::Write;

use highwater_core::kafka::map::Map;

/// The definitions of the CSS variables.
const TOKENS: &str = include_str!("../../../style/tokens.css");
/// The style sheets for everything that an exported picture can contain.
const STYLE_SHEETS: [&str; 6] = [
    include_str!("../../../style/marks.css"),
    include_str!("../../../style/export.css"),
    include_str!("../../../style/arrows.css"),
    include_str!("../../../style/charts.css"),
    include_str!("../../../style/cluster-svg.css"),
    include_str!("../../../style/record-marks.css"),
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Theme {
    /// Follows the viewer's preference, and is light if there is none.
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// All themes, in menu order.
    pub const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// The theme's name on the page and in links.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    pub fn of(name: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.name() == name)
    }
}

/// Builds a picture's style sheet. `chinese` puts Chinese fonts first, because Korean fonts draw
/// Han characters differently.
pub(crate) fn style_sheet(theme: Theme, chinese: bool) -> String {
    let rules = rules(&STYLE_SHEETS.concat());
    let resolved = |dark: bool| -> Vec<(String, String)> {
        let tokens = CssVariables::read(dark, chinese);
        let own = rules
            .iter()
            .filter(|(selector, _)| !selector.starts_with('@'));
        own.map(|(selector, body)| (scoped(selector), tokens.resolve(body)))
            .collect()
    };

    let first = resolved(theme == Theme::Dark);
    let mut out = String::new();
    for rule in &first {
        write_rule(&mut out, rule);
    }

    if theme == Theme::Auto {
        out.push_str("@media(prefers-color-scheme:dark){");
        for (dark, light) in resolved(true).iter().zip(&first) {
            if dark != light {
                write_rule(&mut out, dark);
            }
        }
        out.push('}');
    }
    out
}

fn write_rule(out: &mut String, (selector, body): &(String, String)) {
    let _ = write!(out, "{selector}{{{body}}}");
}

/// Prefixes each selector with `.pic`, so that an SVG pasted into a page does not restyle the page.
fn scoped(selector: &str) -> String {
    let one = |part: &str| {
        if part.starts_with(".pic") {
            part.to_owned()
        } else {
            format!(".pic {part}")
        }
    };
    let parts: Vec<String> = selector.split(',').map(|part| one(part.trim())).collect();
    parts.join(",")
}

/// The CSS variables of one theme, by name without the leading `--`.
struct CssVariables(Map<String, String>);

impl CssVariables {
    fn read(dark: bool, chinese: bool) -> CssVariables {
        let mut values = Map::default();
        for (selector, body) in rules(TOKENS) {
            let applies = selector == ":root" || (dark && selector == ":root[data-theme=\"dark\"]");
            if !applies {
                continue;
            }

            let variables = body
                .split(';')
                .filter_map(|declaration| declaration.trim().strip_prefix("--")?.split_once(':'));
            for (name, value) in variables {
                let value = if name == "sans" && chinese {
                    chinese_first(value)
                } else {
                    value.trim().to_owned()
                };
                values.insert(name.to_owned(), value);
            }
        }
        CssVariables(values)
    }

    fn value(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Replaces each `var(--name)` with its value, which may use further variables.
    fn resolve(&self, body: &str) -> String {
        let mut out = body.to_owned();
        for _ in 0..MAX_SUBSTITUTIONS {
            let Some((front, rest)) = out.split_once("var(--") else {
                break;
            };
            let Some((name, back)) = rest.split_once(')') else {
                break;
            };
            out = format!("{front}{}{back}", self.value(name));
        }
        out
    }
}

/// The maximum number of variable substitutions in one CSS rule. It prevents an endless loop if
/// variables form a cycle.
const MAX_SUBSTITUTIONS: usize = 16;

/// Reorders a font list so that Chinese fonts precede Korean ones.
fn chinese_first(list: &str) -> String {
    let is_korean = |font: &&str| {
        ["KR\"", "Apple SD", "Malgun"]
            .iter()
            .any(|sign| font.contains(sign))
    };
    let fonts = || list.split(',').map(str::trim);
    let latin = fonts().take_while(|font| !is_korean(font));
    let rest = || fonts().skip_while(|font| !is_korean(font));
    let chinese = rest().filter(|font| !is_korean(font) && *font != "sans-serif");

    let ordered: Vec<&str> = latin
        .chain(chinese)
        .chain(rest().filter(is_korean))
        .chain(["sans-serif"])
        .collect();
    ordered.join(",")
}

fn without_comments(sheet: &str) -> String {
    let mut plain = String::with_capacity(sheet.len());
    let mut rest = sheet;
    while let Some((front, comment)) = rest.split_once("/*") {
        plain.push_str(front);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    plain.push_str(rest);
    plain
}

/// Splits a style sheet into minified `(selector, declarations)` pairs. A whole at-rule is one
/// pair.
fn rules(sheet: &str) -> Vec<(String, String)> {
    let plain = without_comments(sheet);

    let mut rules = Vec::new();
    let mut rest = plain.as_str();
    while let Some((selector, after)) = rest.split_once('{') {
        let end = end_of_block(after);
        let (body, after) = after.split_at_checked(end).unwrap_or((after, ""));
        rules.push((minify(selector), minify(body)));
        rest = after.strip_prefix('}').unwrap_or("");
    }
    rules
}

/// The index of the first unmatched `}`.
fn end_of_block(text: &str) -> usize {
    let mut depth = 0_u32;
    for (place, c) in text.char_indices() {
        match c {
            '{' => depth += 1,
            '}' if depth == 0 => return place,
            '}' => depth -= 1,
            _ => {}
        }
    }
    text.len()
}

/// Collapses white space and removes it after punctuation.
fn minify(text: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    let mut out = words.join(" ");
    for sign in [":", ";", ","] {
        out = out.replace(&format!("{sign} "), sign);
    }
    out.trim_end_matches(';').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_are_resolved_and_selectors_are_scoped() {
        for theme in Theme::ALL {
            for chinese in [false, true] {
                let sheet = style_sheet(theme, chinese);
                for sign in ["var(", "/*", "\n", "--", "{}", ":;", ":}", ": "] {
                    assert!(!sheet.contains(sign), "{sign}: {sheet}");
                }
                let parts = sheet.split("@media(prefers-color-scheme:dark){");
                let selectors = parts.flat_map(|part| part.split(['{', '}']).step_by(2));
                let mut each = selectors.flat_map(|selector| selector.split(','));
                assert!(
                    each.all(|s| s.is_empty() || s.starts_with(".pic")),
                    "{sheet}"
                );
            }
        }
    }

    #[test]
    fn the_sheet_has_the_rules_of_the_page() {
        let light = style_sheet(Theme::Light, false);
        let dark = style_sheet(Theme::Dark, false);
        for (sheet, is_dark) in [(&light, false), (&dark, true)] {
            let tokens = CssVariables::read(is_dark, false);
            let paper = tokens.value("paper");
            assert!(paper.starts_with('#'), "{paper}");
            assert!(
                sheet.contains(&format!(".pic .x-paper{{fill:{paper}}}")),
                "{sheet}"
            );
        }
        assert_ne!(light, dark);
        assert!(!light.contains("@media") && !dark.contains("@media"));
        let auto = style_sheet(Theme::Auto, false);
        assert!(auto.starts_with(&light));
        assert!(auto.contains("@media(prefers-color-scheme:dark){"));
        // Only rules with colours are repeated for the dark theme.
        assert_eq!(auto.matches(".pic .x-panel").count(), 2);
        assert_eq!(auto.matches(".pic .x-stalled{").count(), 1);
    }

    #[test]
    fn in_chinese_the_fonts_for_chinese_come_first() {
        let korean = style_sheet(Theme::Light, false);
        let chinese = style_sheet(Theme::Light, true);
        let before = |sheet: &str| sheet.find("CJK SC") < sheet.find("CJK KR");
        assert!(before(&chinese) && !before(&korean));
        let fonts = |sheet: &str| {
            sheet
                .split('"')
                .filter(|part| part.contains(" CJK "))
                .count()
        };
        assert_eq!(fonts(&chinese), fonts(&korean));
    }
}
