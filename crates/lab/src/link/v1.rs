//! Version 1:
//! `?scenario=state-e&unclean.leader.election.enable=true&at=530.2&record=3&lang=ko&v=1`.
//!
//! `v` comes last, so that both truncation and appended text can be detected.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Expected, names, nearest, time};
use highwater_diagram::view::TimelineView;

use super::query::{self, Parameter};
use super::tracking::is_tracking;
use super::{Content, Link, LinkError, Playhead, Tab, View, script};
use crate::toggle::Toggle;

/// The names of a link's query parameters, other than those that change a setting.
const NAMES: &[&str] = &[
    "v",
    "scenario",
    "recording",
    "script",
    "at",
    "live",
    "record",
    "open",
    "view",
    "tab",
    "lang",
    "b",
    "lesson",
    "step",
];
/// The parameters that choose the scenario.
pub(crate) const CONTENT_PARAMETERS: &[&str] = &["scenario", "recording", "script"];
/// Precedes a toggle's name in the parameter that has its value before a flip, as in `was.acks=1`.
const BEFORE_FLIP_PREFIX: &str = "was.";
const BEFORE_FLIP_NAMES: &[&str] = &["was.acks", "was.min.isr", "was.unclean", "was.elr"];
/// The valid values of the `view` query parameter. The first is the default.
const VIEWS: &[&str] = &["timelines", "messages", "story", "steps", "charts"];
/// `open=all` makes the Messages view draw all idle polling. Other `open` values are the times of
/// idle periods to expand.
const OPEN_ALL_KEYWORD: &str = "all";
/// The languages that the `lang` parameter accepts, alone or with subtags, as in `ko-KR`.
const LANGUAGES: &[&str] = &["en", "ko", "zh"];

const EXPECTED_TIME: Expected = Expected::Time {
    min: Millis(0),
    max: time::LONGEST,
};

/// Parses a link or its query. Invalid parameters are reported and skipped.
pub fn read(link: &str) -> Link {
    let mut read = Link::default();
    for parameter in query::parameters(link) {
        if let Some(name) = canonical_name(&parameter.name) {
            if let Err(expected) = read_parameter(&mut read, &name, &parameter) {
                let Parameter {
                    name, value, place, ..
                } = &parameter;
                read.mistakes
                    .push(LinkError::new(name, *place, value, expected));
            }
        } else if !is_tracking(&parameter.name) {
            let name = &parameter.name;
            let expected = if name.to_ascii_lowercase().starts_with(BEFORE_FLIP_PREFIX) {
                Expected::OneOf(BEFORE_FLIP_NAMES)
            } else {
                Expected::SettingName
            };
            let mistake = LinkError::new(name, parameter.place, name, expected);
            let instead = suggest_name(name, &read);
            read.mistakes.push(LinkError { instead, ..mistake });
        }
    }

    let is_versioned = read.places.iter().any(|(name, _)| name == "v");
    if matches!(read.view.content, Content::Script(_)) && !is_versioned {
        // `v` is written last, so a link without it may have been truncated. Only links with a
        // script are long enough for that, so other links may omit `v`.
        let place = link.chars().count() + 1;
        let expected = Expected::Number { min: 1, max: 1 };
        read.mistakes.push(LinkError::new("v", place, "", expected));
    }
    read
}

/// Records the position of the parameter with the canonical `name`, and applies it to the view.
fn read_parameter(link: &mut Link, name: &str, parameter: &Parameter) -> Result<(), Expected> {
    let key = place_name(name);
    if link.places.iter().any(|(known, _)| known == key) {
        return Err(Expected::Once);
    }
    link.places.push((key.to_owned(), parameter.place));

    // The link may have been truncated inside a character, so use the valid prefix in any case.
    let applied = apply(&mut link.view, name, &parameter.value);
    if parameter.utf8 {
        applied
    } else {
        Err(Expected::Utf8)
    }
}

/// Returns a parameter's key in [`Link::places`]. `scenario`, `recording` and `script` share one
/// key, because a link may have only one of them. So do the values before a flip.
pub fn place_name(name: &str) -> &str {
    if CONTENT_PARAMETERS.contains(&name) {
        "scenario"
    } else if name.starts_with(BEFORE_FLIP_PREFIX) {
        BEFORE_FLIP_PREFIX
    } else {
        name
    }
}

/// Applies one parameter to `view`. On failure, returns the valid values.
fn apply(view: &mut View, name: &str, given: &str) -> Result<(), Expected> {
    let value = given.trim();

    match name {
        "v" => {
            // Ignore text that was appended to a pasted link.
            let number: String = value.chars().take_while(char::is_ascii_digit).collect();
            if number != "1" {
                return Err(Expected::Number { min: 1, max: 1 });
            }
        }
        "scenario" => view.content = Content::Library(value.to_owned()),
        "recording" => view.content = Content::Recording(value.to_owned()),
        "script" => view.content = Content::Script(script::lengthen(given)),
        "at" => view.playhead = Some(playhead(value).ok_or(EXPECTED_TIME)?),
        "live" if ["on", "off"].contains(&value) => view.is_live = value == "on",
        "live" => return Err(Expected::OneOf(&["on", "off"])),
        _ if let Some(toggle) = flipped_toggle(name) => {
            view.before_flip = Some((toggle, value.to_owned()));
        }
        "record" => match (value, value.parse()) {
            ("none", _) => view.record = Some(None),
            (_, Ok(record)) => view.record = Some(Some(record)),
            _ => {
                let max = names::INT_MAX;
                return Err(Expected::Number { min: 1, max });
            }
        },
        "open" => {
            for word in value.split(',') {
                if word == OPEN_ALL_KEYWORD {
                    view.idle = true;
                } else {
                    view.open.push(parse_time(word)?.0);
                }
            }
        }
        "view" => {
            if !VIEWS.contains(&value) {
                return Err(Expected::OneOf(VIEWS));
            }
            // If a link has both parameters, Messages wins over `tab`, and `tab` over a timeline.
            let mut timelines = TimelineView::ALL.into_iter();
            view.tab = match timelines.find(|timeline| timeline.name() == value) {
                _ if value == Tab::Messages.name() => Some(Tab::Messages),
                timeline => view.tab.or(timeline.map(Tab::Timeline)),
            };
        }
        // The cluster is always on screen.
        "tab" if value == "cluster" => {}
        "tab" => {
            let Some(tab) = Tab::LAB_ONLY.into_iter().find(|tab| tab.name() == value) else {
                return Err(Expected::Words(Tab::LAB_ONLY.map(Tab::name).into()));
            };
            if view.tab != Some(Tab::Messages) {
                view.tab = Some(tab);
            }
        }
        "lang" => {
            if language(value).is_none() {
                return Err(Expected::OneOf(LANGUAGES));
            }
            view.language = Some(value.to_owned());
        }
        // `b=a` asks for a comparison in which run B has the settings of run A.
        "b" if value == "a" => {
            view.against.get_or_insert_default();
        }
        "b" => return Err(Expected::OneOf(&["a"])),
        // `lesson` and `step` identify a lesson, so reject them here. The lab turns the error into
        // a link to that lesson.
        "lesson" | "step" => return Err(Expected::OneOf(NAMES)),
        _ => {
            let (settings, name) = match name.strip_prefix("b.") {
                Some(name) => (view.against.get_or_insert_default(), name),
                None => (&mut view.settings, name),
            };
            // `replicas` wins over `replication.factor`, whichever comes first.
            if name == "replicas" || settings.get(name).is_none() {
                settings.set(name, value);
            }
        }
    }
    Ok(())
}

/// The canonical name of a parameter, if it is known.
fn canonical_name(name: &str) -> Option<String> {
    let lower = name.to_ascii_lowercase();
    if NAMES.contains(&lower.as_str())
        || lower.strip_prefix("b.").unwrap_or(&lower) == names::VOTERS
    {
        return Some(lower);
    }
    if let Some(toggle) = flipped_toggle(&lower) {
        return Some(before_flip_name(toggle));
    }
    if let Some(setting) = lower.strip_prefix("b.").and_then(names::find) {
        return Some(format!("b.{}", setting.name));
    }
    names::find(name).map(|setting| setting.name.to_owned())
}

fn flipped_toggle(name: &str) -> Option<Toggle> {
    Toggle::from_name(name.strip_prefix(BEFORE_FLIP_PREFIX)?)
}

/// The canonical name of the parameter that has the value of `toggle` before a flip.
pub fn before_flip_name(toggle: Toggle) -> String {
    format!("{BEFORE_FLIP_PREFIX}{}", toggle.name())
}

/// Suggests a name for an unknown parameter. Only the first few errors get one, to bound the cost.
fn suggest_name(name: &str, read: &Link) -> Option<String> {
    const MAX_SUGGESTIONS: usize = 3;
    if read.mistakes.len() >= MAX_SUGGESTIONS {
        return None;
    }

    let all = names::ALL.iter().flat_map(|s| [Some(s.name), s.alias]);
    let all = all.flatten().chain(NAMES.iter().copied());
    nearest(name, all).map(str::to_owned)
}

/// Returns a language tag, such as `ko-KR`, unchanged if its language is supported, or else `None`.
pub fn language(tag: &str) -> Option<&str> {
    let base = tag.split(['-', '_']).next().unwrap_or_default();
    let known = LANGUAGES.iter().any(|tag| tag.eq_ignore_ascii_case(base));
    known.then_some(tag)
}

/// Parses a playhead position. `530` and `530ms` mean before the first event at 530 ms, `530.2`
/// means after the second event at 530 ms, and `end` means the end of the run.
pub fn playhead(value: &str) -> Option<Playhead> {
    if value == "end" {
        return Some(Playhead::End);
    }
    // In `10.2s`, the dot is a decimal point and starts no position.
    let (at, position) = match value.split_once('.') {
        Some((at, position)) if position.parse::<u32>().is_ok() => (at, position.parse().ok()?),
        _ => (value, 0),
    };
    Some(Playhead::At(parse_time(at).ok()?.0, position))
}

pub(super) fn parse_time(word: &str) -> Result<Millis, Expected> {
    let at = time::read(word).filter(|at| *at <= time::LONGEST);
    at.ok_or(EXPECTED_TIME)
}

/// Encodes `view` as a URL query, including the leading `?`.
pub fn write(view: &View) -> String {
    let mut out = String::from("?");
    let mut add = |name: &str, value: &str| {
        query::encode(&mut out, name);
        out.push('=');
        query::encode(&mut out, value);
        out.push('&');
    };

    match &view.content {
        Content::Library(id) => add("scenario", id),
        Content::Recording(id) => add("recording", id),
        Content::Script(text) => add("script", &script::shorten(text)),
    }
    for (name, value) in view.settings.pairs() {
        add(name, value);
    }
    match &view.against {
        None => {}
        Some(settings) if settings.is_empty() => add("b", "a"),
        Some(settings) => {
            for (name, value) in settings.pairs() {
                add(&format!("b.{name}"), value);
            }
        }
    }

    if let Some((toggle, value)) = &view.before_flip {
        add(&before_flip_name(*toggle), value);
    }

    match view.playhead {
        None => {}
        Some(Playhead::End) => add("at", "end"),
        Some(Playhead::At(at, 0)) => add("at", &at.to_string()),
        Some(Playhead::At(at, position)) => add("at", &format!("{at}.{position}")),
    }
    if view.is_live {
        add("live", "on");
    }
    match view.record {
        None => {}
        Some(None) => add("record", "none"),
        Some(Some(record)) => add("record", &record.to_string()),
    }

    let mut open = Vec::new();
    if view.idle {
        open.push(OPEN_ALL_KEYWORD.to_owned());
    }
    open.extend(view.open.iter().map(u64::to_string));
    if !open.is_empty() {
        add("open", &open.join(","));
    }

    if let Some(tab) = view.tab {
        add(if tab.is_diagram() { "view" } else { "tab" }, tab.name());
    }
    if let Some(tag) = &view.language {
        add("lang", tag);
    }

    out.push_str("v=1");
    out
}
