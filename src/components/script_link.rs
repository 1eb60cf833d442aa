//! A link that opens a generated script in the lab.

use highwater_core::scenario::{Scenario, print};
use highwater_lab::link::{self, Content, Playhead, View};
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::route::{PLAY_FRAGMENT, Route, use_route};

/// Topic names can be longer than a scenario's title may be.
const MAX_TITLE_CHARS: usize = 100;

/// Opens `script` in the lab.
#[component]
pub fn ScriptLink(
    /// A script without a title.
    script: String,
    /// The title to give it.
    title: String,
    /// The text of the link.
    label: String,
    /// Opens at the end of the run, where a counterexample shows its violation.
    #[prop(optional)]
    at_end: bool,
    /// Plays the run from its start.
    #[prop(optional)]
    plays: bool,
) -> impl IntoView {
    let route = use_route();
    let heading = print(&Scenario {
        title: title.chars().take(MAX_TITLE_CHARS).collect(),
        ..Scenario::default()
    });
    let query = link::write(&View {
        content: Content::Script(heading + &script),
        language: Some(use_text().locale().folder().to_owned()),
        playhead: at_end.then_some(Playhead::End),
        ..View::default()
    });
    // An import is not in the URL, so its page stays open.
    let target = (route == Route::Import).then_some("_blank");
    let fragment = if plays { PLAY_FRAGMENT } else { "" };
    view! { <a href=format!("{}{query}{fragment}", route.root()) target=target>{label}</a> }
}
