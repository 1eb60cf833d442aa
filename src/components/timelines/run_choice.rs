//! The switch between A and B, which CSS shows only where the two do not fit side by side.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::components::segmented::bool_switch;
use crate::i18n::use_text;

#[component]
pub fn RunChoice(shows_b: RwSignal<bool>) -> impl IntoView {
    let letters = ["A", "B"].map(String::from);
    bool_switch(say!(use_text(), TimelineRun), letters, shows_b)
}
