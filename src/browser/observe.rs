//! Subscriptions that end with the calling component. They do nothing in static rendering.

use leptos::ev::EventDescriptor;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::ResizeObserver;

pub fn on_window<E: EventDescriptor + 'static>(event: E, handler: impl Fn(E::EventType) + 'static)
where
    E::EventType: JsCast,
{
    if cfg!(target_arch = "wasm32") {
        let listener = window_event_listener(event, handler);
        on_cleanup(move || listener.remove());
    }
}

struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// The inner width of an element in px: zero until it is mounted, and while it is hidden.
pub fn use_width(node: NodeRef<Div>) -> Memo<u32> {
    let width = RwSignal::new(0);
    Effect::new(move |_: Option<Option<SizeObserver>>| {
        let element = node.get()?;
        let measure = move || {
            if let Some(element) = node.try_get_untracked().flatten() {
                width.set(element.client_width().unsigned_abs());
            }
        };
        measure();
        // Rendering inside the observer's callback would be reported as a resize loop.
        let callback = Closure::<dyn Fn()>::new(move || {
            request_animation_frame(measure);
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(SizeObserver {
            observer,
            _callback: callback,
        })
    });
    Memo::new(move |_| width.get())
}
