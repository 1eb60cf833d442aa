//! Keeps the cluster's buttons on screen, and in place, where the page has to scroll.

use highwater_diagram::view::TimelineView;
use highwater_lab::session::{Session, views};
use leptos::ev;
use leptos::prelude::*;
use web_sys::Event;

use super::keyboard::is_within;
use super::state::{Page, Tab};
use crate::browser::observe::on_window;
use crate::browser::scroll;

/// Whether a narrow screen shows the top of Charts over the cluster. That begins when a script with
/// traffic plays, and outlasts the playback, so that the result stays on screen.
pub fn use_docked_charts(page: Page) -> Memo<bool> {
    let lab = page.lab;
    let script_id = lab.select(Session::script_id);
    let played_script = Memo::new(move |previous: Option<&Option<u64>>| {
        if lab.is_live.get() {
            Some(script_id.get())
        } else {
            previous.copied().flatten()
        }
    });
    let view = lab.select(views::timeline_view);

    Memo::new(move |_| {
        played_script.get() == Some(script_id.get())
            && lab.run.read().run.scenario.has_traffic()
            && page.tab.get() == Tab::Timelines
            && view.get() == TimelineView::Charts
            && !page.comparing.get()
    })
}

/// Scrolls to the cluster when playback starts. With traffic it does so only once, because the user
/// then aims at buttons while the run plays.
pub fn reveal_playback(page: Page) {
    let lab = page.lab;
    let is_running = Memo::new(move |_| lab.is_live.get() || lab.playing.get());
    Effect::new(move || {
        lab.is_live.track();
        if is_running.get() {
            // Wait until `anchor_cluster` has made up for the answer's new height.
            request_animation_frame(|| {
                scroll::reveal_unless_passed(".lab-cluster .cl-boards, .lab-views");
            });
        }
    });
}

/// In one column the answer is above the cluster. Its changes must not move the controls below it
/// while the user works with them.
pub fn anchor_cluster(page: Page) {
    let works_below = StoredValue::new(false);
    let follow = move |event: &Event| {
        works_below.set_value(is_within(event, ".lab-workspace, .lab-playback"));
    };
    on_window(ev::pointerdown, move |event| follow(&event));
    on_window(ev::keydown, move |event| follow(&event));
    // A link can start a running cluster without any input.
    Effect::new(move || {
        if page.lab.is_live.get() {
            works_below.set_value(true);
        }
    });

    scroll::anchor(".lab-cluster", move || {
        works_below.try_get_value() == Some(true)
    });
}
