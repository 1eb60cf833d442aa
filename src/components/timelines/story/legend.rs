//! The legend of the Story view, which lists only the marks in use.

use std::sync::Arc;

use highwater_diagram::part::Parts;
use highwater_diagram::story::{BlockKind, Story};
use highwater_diagram::view::Panel;
use highwater_i18n::say;
use leptos::prelude::*;

use super::cells::block;
use crate::components::term::Term;
use crate::i18n::use_text;

#[component]
pub fn StoryLegend(story: Memo<Arc<Story>>, panels: Signal<Parts>) -> impl IntoView {
    let text = use_text();
    let legend = Memo::new(move |_| story.read().legend(panels.get().has(Panel::Lag)));
    let entries = move || {
        let legend = legend.get();
        let blocks = legend.blocks.into_iter().map(|(kind, key)| {
            let meaning = text.fill(key, &[]);
            let meaning = match kind {
                BlockKind::Committed => view! { <Term id="hw">{meaning}</Term> }.into_any(),
                _ => meaning.into_any(),
            };
            view! { <li><span aria-hidden="true">{block(kind, "m".to_owned())}</span>{meaning}</li> }
        });
        let term =
            |(id, key): (&'static str, _)| view! { <li data-term=id>{text.fill(key, &[])}</li> };
        view! {
            {blocks.collect_view()}
            {legend.has_lag.then(|| view! { <li><i class="st-bar" />{say!(text, StoryKeyLag)}</li> })}
            {legend.terms.into_iter().map(term).collect_view()}
            {legend.has_stall.then(|| view! { <li><i class="st-swatch tl-stalled" />{say!(text, StoryKeyStalled)}</li> })}
            {legend.has_initial.then(|| view! { <li>{say!(text, StoryKeyOffsets)}</li> })}
            {legend.has_cause.then(|| view! { <li class="st-cause"><i class="st-number" />{say!(text, StoryKeyCause)}</li> })}
        }
    };
    view! { <ul class="st-key">{entries}</ul> }
}
