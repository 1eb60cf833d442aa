//! Parses the messages that a host page posts to a widget, such as
//! `highwater:1?theme=dark&at=530.2`.

use highwater_core::scenario::names;

use super::widget::THEMES;
use super::{Playhead, query, v1};

/// The prefix of every `postMessage` string that a host page sends to a widget. It includes the
/// protocol version.
pub const PREFIX: &str = "highwater:1?";
/// The maximum length of a message from the host page, in bytes.
pub const MAX_LENGTH: usize = 1_000;
const MAX_PARTS: usize = 12;

/// One `name=value` parameter of a message from the host page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostRequest {
    /// `theme`: one of `auto`, `light` and `dark`.
    Theme(&'static str),
    /// `lang`: a language tag for English, Korean or Chinese.
    Language(String),
    /// `at`: the new position of the playhead.
    At(Playhead),
    /// `play`: starts or pauses playback.
    Play(bool),
    /// Changes a setting. Holds the setting's full name and its new value in script syntax.
    Set(&'static str, String),
}

/// Parses a message from the host page into its requests, in order. One invalid request rejects the
/// whole message. The values of settings are not validated here.
pub fn read(text: &str) -> Option<Vec<HostRequest>> {
    if text.len() > MAX_LENGTH {
        return None;
    }

    let parts = text.strip_prefix(PREFIX)?;
    let found = query::parameters(&format!("?{parts}"));
    // `parameters` skips a part without a name, so a lower count means that one was invalid.
    if found.is_empty() || found.len() > MAX_PARTS || found.len() != parts.split('&').count() {
        return None;
    }

    found
        .iter()
        .map(|parameter| {
            if parameter.utf8 {
                parse_request(&parameter.name, &parameter.value)
            } else {
                None
            }
        })
        .collect()
}

/// Parses the message in which an embedded widget reports its height, in px, to the host page.
pub fn read_height(text: &str) -> Option<u32> {
    text.strip_prefix(PREFIX)?
        .strip_prefix("height=")?
        .parse()
        .ok()
}

fn parse_request(name: &str, value: &str) -> Option<HostRequest> {
    Some(match name {
        "theme" => HostRequest::Theme(THEMES.iter().find(|theme| **theme == value)?),
        "lang" => HostRequest::Language(v1::language(value)?.to_owned()),
        "at" => HostRequest::At(v1::playhead(value)?),
        "play" if !["on", "off"].contains(&value) => return None,
        "play" => HostRequest::Play(value == "on"),
        _ => HostRequest::Set(names::find(name)?.name, value.to_owned()),
    })
}

/// A fixed-window rate limiter for incoming messages.
#[derive(Clone, Copy, Debug, Default)]
pub struct RateLimiter {
    window_start: f64,
    count: u32,
}

impl RateLimiter {
    /// The length of one rate-limiting window.
    pub const WINDOW_MS: u32 = 500;
    /// The maximum number of messages accepted in one rate-limiting window.
    pub const LIMIT: u32 = 20;

    /// Counts a message and returns whether it is within the limit. `now` is a monotonic time in
    /// ms.
    pub fn allows(&mut self, now: f64) -> bool {
        if now - self.window_start >= f64::from(RateLimiter::WINDOW_MS) {
            self.window_start = now;
            self.count = 0;
        }
        self.count = self.count.saturating_add(1);
        self.count <= RateLimiter::LIMIT
    }
}

#[cfg(test)]
mod tests;
