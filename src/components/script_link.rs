//! A link that opens a generated script in the lab.

use highwater_core::scenario::{Scenario, print};
use highwater_lab::link::{self, Content, Playhead, View};
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::route::{AUTOPLAY_FRAGMENT, Route, use_route};

/// Longer titles are truncated, because a long topic name could make the script's `title` line
/// invalid.
const MAX_TITLE_CHARS: usize = 100;

/// A link to the lab, with `script` encoded in its URL.
#[component]
pub fn ScriptLink(
    /// The script to open. It must have no `title` line.
    script: String,
    /// The text of the `title` line that is added to the script.
    title: String,
    label: String,
    /// Opens at the end of the run, where a counterexample shows its violation.
    #[prop(optional)]
    at_end: bool,
    /// Makes the lab play the run from its start when the link is opened, unless the user prefers
    /// reduced motion.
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

    // On the import page, open the lab in a new tab, because leaving the page would discard what
    // the user entered.
    let target = (route == Route::Import).then_some("_blank");
    let fragment = if plays { AUTOPLAY_FRAGMENT } else { "" };
    view! { <a href=format!("{}{query}{fragment}", route.root()) target=target>{label}</a> }
}
