//! The switch between A and B, which CSS shows only where the two do not fit side by side.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::components::segmented::Segmented;
use crate::i18n::use_text;

#[component]
pub fn RunChoice(shows_b: RwSignal<bool>) -> impl IntoView {
    let options = Signal::stored(vec![(false, "A".to_owned()), (true, "B".to_owned())]);
    let on_change = Callback::new(move |is_b| shows_b.set(is_b));
    view! { <Segmented label=say!(use_text(), TimelineRun) options value=shows_b.into() on_change /> }
}
