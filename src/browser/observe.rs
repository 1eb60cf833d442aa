//! Subscriptions that end with the calling component. They do nothing in static rendering.

use leptos::ev::EventDescriptor;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};

use super::IS_IN_BROWSER;

pub fn on_window<E: EventDescriptor + 'static>(event: E, handler: impl Fn(E::EventType) + 'static)
where
    E::EventType: JsCast,
{
    if IS_IN_BROWSER {
        let listener = window_event_listener(event, handler);
        on_cleanup(move || listener.remove());
    }
}

/// Observes the size of an element until it is dropped.
pub(super) struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl SizeObserver {
    /// Calls `on_resize` after each layout that resizes `element`, before it is painted.
    pub(super) fn new(element: &Element, on_resize: impl Fn() + 'static) -> Option<SizeObserver> {
        let callback = Closure::<dyn Fn()>::new(on_resize);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SizeObserver {
            observer,
            _callback: callback,
        })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// The inner width of an element in px: zero until it is mounted, and while it is hidden.
pub fn use_width(node: NodeRef<Div>) -> Memo<u32> {
    let size = use_size(move || node.get().map(Element::from));
    Memo::new(move |_| size.get().0)
}

/// Like [`use_width`], for the inner width and height of the element that `find` returns.
pub fn use_size(find: impl Fn() -> Option<Element> + 'static) -> Memo<(u32, u32)> {
    let size = RwSignal::new((0, 0));
    // The effect keeps the observer that it returns, until it runs again or is disposed.
    Effect::new(move |_: Option<Option<SizeObserver>>| {
        let element = find()?;
        let measured = element.clone();
        let measure = move || {
            let (width, height) = (measured.client_width(), measured.client_height());
            (width.unsigned_abs(), height.unsigned_abs())
        };
        size.set(measure());

        // Measuring inside the observer's callback needs no further layout, but rendering there
        // would be reported as a resize loop.
        SizeObserver::new(&element, move || {
            let new_size = measure();
            request_animation_frame(move || {
                size.try_set(new_size);
            });
        })
    });
    Memo::new(move |_| size.get())
}

/// Observes whether an element is on screen until it is dropped.
struct VisibilityObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(Vec<IntersectionObserverEntry>)>,
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Whether any part of an element is on screen. In a frame, that is the host page's screen.
pub fn use_on_screen(node: NodeRef<Div>) -> Memo<bool> {
    let is_on_screen = RwSignal::new(false);
    Effect::new(move |_: Option<Option<VisibilityObserver>>| {
        let element = node.get()?;
        let callback = Closure::new(move |changes: Vec<IntersectionObserverEntry>| {
            if let Some(latest) = changes.last() {
                is_on_screen.try_set(latest.is_intersecting());
            }
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(VisibilityObserver {
            observer,
            _callback: callback,
        })
    });
    Memo::new(move |_| is_on_screen.get())
}
