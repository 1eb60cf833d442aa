//! The hint of live play.

use highwater_i18n::say;
use highwater_lab::session::Command;
use highwater_lab::session::recipe::Hint;
use highwater_lab::toggle::Toggle;
use leptos::html::P;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Says what to try next. A setting in it is a link that applies it.
#[component]
pub fn HintLine(hint: Memo<Option<Hint>>) -> impl IntoView {
    let lab = use_lab();
    let node = NodeRef::<P>::new();

    let link = move |value: &'static str| {
        let name = Toggle::Acks.name();
        let label = format!("{name}={value}");
        let apply = move |_| {
            // The next hint replaces the link, which would drop the focus.
            let _ = node.get().map(|line| line.focus());
            let (name, value) = (name.to_owned(), value.to_owned());
            lab.dispatch(Command::SetSetting { name, value });
        };
        view! { <button type="button" class="link" on:click=apply>{label}</button> }
    };
    let content = move || {
        let Hint { words, acks } = hint.get()?;
        Some((words, acks.map(link)))
    };

    view! {
        <p class="lab-hint" role="status" aria-label=say!(use_text(), RecipeLabel) tabindex="-1" node_ref=node>
            {content}
        </p>
    }
}
