//! Checks a widget's URL options and the messages that its host page posts.

use highwater_core::kafka::ids::Millis;
use highwater_lab::link::message::{self, HostRequest, MAX_LENGTH, PREFIX};
use highwater_lab::link::{self, widget};
use highwater_lab::session::Session;

thread_local! {
    /// The state of an embedded widget with a short simulation. Each fuzzed request gets its own
    /// clone.
    static SESSION: Session = Session::of_widget("?scenario=state-a&start=5ms").0;
}

pub fn check(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let options = widget::read(&text);
    let figure = &options.figure;
    assert!(
        figure
            .attributes()
            .iter()
            .all(|(name, value)| *name != "show" || !value.is_empty())
    );
    let _ = link::read(&options.link);
    for text in [text.to_string(), format!("{PREFIX}{text}")] {
        let Some(requests) = message::read(&text) else {
            continue;
        };
        assert!(text.len() <= MAX_LENGTH && !requests.is_empty());
        if !SESSION.with(|session| session.can_apply_host_requests(&requests)) {
            continue;
        }
        for request in requests {
            // Skip setting changes: they start a new simulation, which the `scenario` fuzz target
            // already covers.
            if matches!(request, HostRequest::Set(..)) {
                continue;
            }
            let mut session = SESSION.with(Session::clone);
            session.apply_host_request(request);
            assert!(session.playhead().at >= Millis(5));
            assert!(session.playhead().at <= session.result().end().at);
        }
    }
}
