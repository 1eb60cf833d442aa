//! The switch between A and B, which CSS shows only where the two do not fit side by side.

use highwater_diagram::side::Side;
use highwater_i18n::say;
use leptos::prelude::*;

use crate::components::segmented::side_switch;
use crate::i18n::use_text;

#[component]
pub fn RunChoice(shown: RwSignal<Side>) -> impl IntoView {
    side_switch(say!(use_text(), TimelineRun), shown)
}
