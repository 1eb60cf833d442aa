//! The link that opens a widget's or a lesson's session in the lab.

use highwater_lab::session::Session;
use leptos::ev::MouseEvent;
use leptos::html::A;
use leptos::prelude::*;

use crate::store::Lab;

/// Opens a new tab. Using the link pauses live play, so that both tabs show the same instant.
#[component]
pub fn LabLink(
    lab: Lab,
    /// The address that reopens a session.
    address: impl Fn(&Session) -> Option<String> + Copy + Send + Sync + 'static,
    label: String,
) -> impl IntoView {
    // Building the address is too slow for every frame of playback.
    let href = move || {
        if lab.playing.get() {
            lab.with_content(address)
        } else {
            lab.with(address)
        }
    };

    // The browser may read the address before an effect has updated it.
    let node = NodeRef::<A>::new();
    let pause = move |_: MouseEvent| {
        lab.update(Session::pause_live_play);
        if let (Some(link), Some(href)) = (node.get_untracked(), lab.peek(address)) {
            link.set_href(&href);
        }
    };

    view! {
        <a
            href=href
            target="_blank"
            rel="noopener"
            node_ref=node
            on:click=pause
            on:auxclick=pause
            on:contextmenu=pause
        >
            {label}
        </a>
    }
}
