//! The Story view: a row for each scene, with the three timelines side by side.

mod cells;
mod fit;
mod legend;
mod row;

use std::sync::Arc;

use highwater_diagram::part::Parts;
use highwater_diagram::story::Story;
use highwater_diagram::view::{Options, Panel};
use highwater_i18n::say;
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Command, query};
use leptos::html::Div;
use leptos::prelude::*;

use super::{Models, scroll};
use crate::i18n::use_text;
use crate::store::{Lab, shared_memo, use_lab};
use fit::Folding;
pub use legend::StoryLegend;
use row::SceneRow;

/// The state that the rows share.
#[derive(Clone, Copy)]
struct Board {
    lab: Lab,
    models: Models,
    options: Memo<Options>,
    story: Memo<Arc<Story>>,
    panels: Memo<Parts>,
    /// The names that the brokers' cells repeat on a phone.
    log_names: Memo<Vec<String>>,
    /// The number of the scene at the playhead, unless the whole story is shown as finished.
    current: Memo<Option<usize>>,
    /// The index of the row that shows its Steps.
    opened: RwSignal<Option<usize>>,
    folding: Folding,
}

/// Derives the story of the [`Lab`] in context. Moving the playhead does not recompute it.
pub fn use_story(models: Models, options: Memo<Options>) -> Memo<Arc<Story>> {
    let (lab, text) = (use_lab(), use_text());
    let range = Memo::new(move |_| options.read().range);
    let parts = use_context::<Parts>().unwrap_or_default();
    shared_memo(move || {
        let (models, _) = (models.get(), range.get());
        Arc::new(lab.peek(|session| query::story_of(text, session, &models, parts)))
    })
}

#[component]
pub fn StoryView(
    story: Memo<Arc<Story>>,
    models: Models,
    options: Memo<Options>,
    /// Folds rows until the rest fits the height that CSS allows.
    compact: Signal<bool>,
) -> impl IntoView {
    let (lab, text, scroller) = (use_lab(), use_text(), NodeRef::<Div>::new());
    let is_midway = lab.select(|session| {
        session.is_positioned()
            && session.progress() != Progress::Finished
            && session.until() != Some(session.playhead())
    });
    let current = Memo::new(move |_| {
        let playhead = is_midway.get().then(|| lab.playhead.get())?;
        let story = story.get();
        let begun = story.rows.iter().filter(|row| row.start <= playhead);
        Some(begun.map(|row| row.heading.number).max().unwrap_or(0))
    });
    let opened = RwSignal::new(None);
    let logs = Memo::new(move |_| story.read().log_headings.clone());
    let board = Board {
        lab,
        models,
        options,
        story,
        panels: Memo::new(move |_| options.read().panels),
        log_names: Memo::new(move |_| story.read().cell_names.clone()),
        current,
        opened,
        folding: Folding::new(story, scroller, compact, opened),
    };
    Effect::watch(
        move || opened.get().is_some(),
        move |is_open, _, _| lab.dispatch(Command::ShowHops(*is_open)),
        false,
    );
    on_cleanup(move || {
        if opened.try_get_untracked().flatten().is_some() {
            lab.dispatch(Command::ShowHops(false));
        }
    });
    Effect::new(move || {
        if current.get().is_some() && opened.get_untracked().is_none() {
            scroll::reveal(scroller, ".st-current");
        }
    });
    let count = Memo::new(move |_| story.read().rows.len());
    let shown = move |panel: Panel| board.panels.get().has(panel);
    let columns = move || {
        let count = if shown(Panel::Lag) {
            logs.read().len()
        } else {
            0
        };
        format!("--logs:{count}")
    };
    let client_heading = move |panel: Panel, class: &'static str| {
        move || {
            shown(panel).then(
                || view! { <div class=class role="columnheader"><b>{panel.title(text)}</b></div> },
            )
        }
    };
    let log_headings = move || {
        let heading = |(index, (name, log)): (usize, (String, String))| {
            let is_repeated = index > 0 && !log.is_empty();
            view! {
                <div class="st-log" role="columnheader">
                    <b class:unseen=is_repeated>{name}</b>" "
                    <span>{log}</span>
                </div>
            }
        };
        shown(Panel::Lag).then(|| {
            logs.get()
                .into_iter()
                .enumerate()
                .map(heading)
                .collect_view()
        })
    };
    view! {
        <div class="timelines-scroll story" class:st-many={move || logs.read().len() > 4} style=columns node_ref=scroller>
            <div role="table" aria-label=say!(text, StoryName)>
                <div class="st-row st-head" role="row">
                    <div class="st-title" role="columnheader"><span class="unseen">{say!(text, TimelineStory)}</span></div>
                    {client_heading(Panel::Acks, "st-producer")}
                    {log_headings}
                    {client_heading(Panel::Visibility, "st-consumer")}
                </div>
                // Rows are keyed by position, so a toggle updates their cells in place.
                <For each=move || 0..count.get() key=|index| *index let:index><SceneRow board index /></For>
            </div>
        </div>
    }
}
