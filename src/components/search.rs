//! Runs a search that reruns the script, without blocking the page.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

/// Begins a search anew whenever a signal that `track` reads changes, and advances it by one step
/// per browser task while `is_due`. `step` gets `None` at first, and returns whether the search goes
/// on.
pub fn use_search<S: Send + Sync + 'static>(
    track: impl Fn() + 'static,
    is_due: impl Fn() -> bool + 'static,
    step: impl Fn(&mut Option<S>) -> bool + Copy + 'static,
) -> ReadSignal<Option<S>> {
    let (search, set_search) = signal(None);
    let goes_on = RwSignal::new(false);

    Effect::new(move || {
        track();
        set_search.set(None);
        goes_on.set(false);
        // Delay the search until the new run is on screen. Setting the flag in an animation frame
        // is enough, because the search starts from a timeout, which fires after that frame is
        // painted.
        request_animation_frame(move || _ = goes_on.try_set(true));
    });

    // Each step sets `goes_on`, which reruns this effect to schedule the next step. Dropping the
    // timeout cancels it.
    Effect::new(move |_: Option<Option<Timeout>>| {
        let advance = move || goes_on.set(set_search.try_update(step) == Some(true));
        (goes_on.get() && is_due()).then(|| Timeout::new(0, advance))
    });
    search
}
