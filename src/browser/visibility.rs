//! Waits for an element to scroll into view.

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

const VISIBLE_FRACTION: f64 = 0.5;

struct Subscription {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(Vec<IntersectionObserverEntry>, IntersectionObserver)>,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Calls `action` once, when half of the element is on screen. This also works inside a cross-origin frame.
pub fn on_first_visible(node: NodeRef<Div>, action: impl Fn() + Copy + 'static) {
    Effect::new(move |_: Option<Option<Subscription>>| {
        let element = node.get()?;
        let callback = Closure::new(
            move |entries: Vec<IntersectionObserverEntry>, observer: IntersectionObserver| {
                if entries
                    .iter()
                    .any(|entry| entry.intersection_ratio() >= VISIBLE_FRACTION)
                {
                    observer.disconnect();
                    action();
                }
            },
        );
        let options = IntersectionObserverInit::new();
        options.set_threshold(&VISIBLE_FRACTION.into());
        let observer =
            IntersectionObserver::new_with_options(callback.as_ref().unchecked_ref(), &options)
                .ok()?;
        observer.observe(&element);
        Some(Subscription {
            observer,
            _callback: callback,
        })
    });
}
