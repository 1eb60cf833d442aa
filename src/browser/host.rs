//! Messages from the page that embeds this one. `boot.js` posts the height in the other direction.

use gloo_timers::callback::Timeout;
use highwater_lab::link::message::{self, HostRequest, RateLimiter};
use js_sys::{JsString, Object};
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Window};

use super::observe::on_window;

/// The text of a message event, if `sender` posted it and it is short enough to be one of ours.
pub fn text_from(sender: &Window, event: &MessageEvent) -> Option<String> {
    event.source().filter(|source| Object::is(source, sender))?;
    let text = event.data().dyn_into::<JsString>().ok()?;
    (text.length() as usize <= message::MAX_LENGTH).then(|| text.into())
}

fn parent() -> Option<Window> {
    window()
        .parent()
        .ok()?
        .filter(|parent| !Object::is(parent, &window()))
}

/// Whether this page is in a frame.
pub fn is_framed() -> bool {
    parent().is_some()
}

/// The height in px of the frame that holds this page, if there is one.
pub fn frame_height() -> Option<u32> {
    parent()?;
    Some(window().inner_height().ok()?.as_f64()? as u32)
}

/// Listens for messages from the parent window, if there is one, and passes the requests of each
/// valid message to `handle`. Over the rate limit, only the newest message is handled, after a
/// delay.
pub fn on_requests(handle: impl Fn(Vec<HostRequest>) + Copy + 'static) {
    let Some(parent) = parent() else {
        return;
    };

    let limiter = StoredValue::new(RateLimiter::default());
    let deferred = StoredValue::new_local(None);

    on_window(ev::message, move |event| {
        let Some(requests) = text_from(&parent, &event)
            .as_deref()
            .and_then(message::read)
        else {
            return;
        };

        // Replacing the timeout cancels it, so an old message never overrides a newer one.
        if limiter.write_value().allows(event.time_stamp()) {
            deferred.set_value(None);
            handle(requests);
        } else {
            deferred.set_value(Some(Timeout::new(RateLimiter::WINDOW_MS, move || {
                handle(requests)
            })));
        }
    });
}
