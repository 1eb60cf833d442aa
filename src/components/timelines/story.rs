//! The Story view. It divides a run into scenes (groups of related events) and gives each a row, with the producer, the
//! brokers and the consumer side by side.

mod cells;
mod fit;
mod row;

use std::sync::Arc;

use highwater_diagram::part::Parts;
use highwater_diagram::story::{Role, Story};
use highwater_diagram::view::{Panel, TimelineOptions};
use highwater_i18n::say;
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Command, views};
use leptos::html::Div;
use leptos::prelude::*;

use super::{RunTimelines, scroll};
use crate::browser::observe::use_width;
use crate::components::legend::Legend;
use crate::i18n::use_text;
use crate::store::{Lab, shared_memo, use_lab};
use fit::FoldedRows;
use row::{FoldedRowsLine, SceneRow};

/// Up to this width in px the story has its phone layout, and is read from the top.
const PHONE_WIDTH: u32 = 560;

#[derive(Clone, Copy)]
struct StoryState {
    lab: Lab,
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    story: Memo<Arc<Story>>,
    panels: Memo<Parts>,
    /// The names of the broker columns. On a phone, each broker's cell shows the name of its column.
    log_names: Memo<Vec<String>>,
    /// The number of the scene to highlight during or partway through playback, or 0 before the first scene. `None` while
    /// the playhead is at its default position, the end of the run or `Session::until`.
    current: Memo<Option<usize>>,
    /// The index of the row that the user has expanded to show its Steps view.
    opened: RwSignal<Option<usize>>,
    folding: FoldedRows,
    /// The index of the row that decides the result: the first loss, or else the last cause.
    deciding: Memo<Option<usize>>,
    width: Memo<u32>,
}

/// Derives the story of the [`Lab`] in context. Moving the playhead does not recompute it.
fn use_story(timelines: RunTimelines, options: Memo<TimelineOptions>) -> Memo<Arc<Story>> {
    let (lab, text) = (use_lab(), use_text());
    let range = Memo::new(move |_| options.read().range);
    let parts = use_context::<Parts>().unwrap_or_default();
    shared_memo(move || {
        let (timelines, _) = (timelines.get(), range.get());
        Arc::new(lab.peek(|session| views::story_from_timelines(text, session, &timelines, parts)))
    })
}

#[component]
pub fn StoryView(
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    /// Whether to hide the less important rows until the story fits the height that CSS allows.
    compact: Signal<bool>,
) -> impl IntoView {
    let (lab, text, scroller) = (use_lab(), use_text(), NodeRef::<Div>::new());
    let story = use_story(timelines, options);
    let is_midway = lab.select(|session| {
        session.is_playhead_placed()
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
    let logs = Memo::new(move |_| story.read().log_names.clone());
    let state = StoryState {
        lab,
        timelines,
        options,
        story,
        panels: Memo::new(move |_| options.read().panels),
        log_names: logs,
        current,
        opened,
        folding: FoldedRows::new(story, scroller, compact, opened),
        deciding: Memo::new(move |_| {
            let rows = &story.read().rows;
            let loss = rows.iter().position(|row| row.heading.role == Role::Loss);
            loss.or_else(|| rows.iter().rposition(|row| row.heading.is_cause))
        }),
        width: use_width(scroller),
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
    follow_playhead(state, scroller);
    reveal_deciding_row(state, scroller);
    let count = Memo::new(move |_| story.read().rows.len());
    let shown = move |panel: Panel| state.panels.get().has(panel);
    let columns = move || {
        let count = if shown(Panel::Lag) {
            logs.read().len()
        } else {
            0
        };
        format!("--logs:{count}")
    };
    let client_heading = move |panel: Panel| {
        move || {
            shown(panel).then(
                || view! { <div class="st-client" role="columnheader"><b>{panel.title(text)}</b></div> },
            )
        }
    };
    let logs_title = Memo::new(move |_| story.read().logs_title.clone());
    let log_headings = move || {
        let heading = |(index, name): (usize, String)| {
            let title = (index == 0).then(|| view! { <b>{logs_title.get()}</b>" " });
            view! { <div class="st-log" role="columnheader">{title}<span>{name}</span></div> }
        };
        shown(Panel::Lag).then(|| {
            logs.get()
                .into_iter()
                .enumerate()
                .map(heading)
                .collect_view()
        })
    };
    let is_folded = move |index| state.folding.is_folded(index);
    let legend = Memo::new(move |_| story.read().legend(text, state.panels.get(), &is_folded));
    view! {
        <div class="timelines-scroll story" class:st-tight=state.folding.is_tight class:st-logs=move || shown(Panel::Lag) class:st-many={move || logs.read().len() > 4} style=columns node_ref=scroller>
            <div role="table" aria-label=say!(text, StoryName)>
                <div class="st-row st-head" role="row">
                    <div class="st-title" role="columnheader"><span class="unseen">{say!(text, TimelineStory)}</span></div>
                    {client_heading(Panel::Acks)}
                    {log_headings}
                    {client_heading(Panel::Visibility)}
                </div>
                // Rows are keyed by position, so that changing a setting updates their cells in place.
                <For each=move || 0..count.get() key=|index| *index let:index><SceneRow state index /></For>
                <FoldedRowsLine state index=count />
            </div>
        </div>
        <Legend entries=legend is_main=true />
    }
}

/// Scrolls to the row that decides the result when the run changes, unless the user is following another row.
fn reveal_deciding_row(state: StoryState, scroller: NodeRef<Div>) {
    let is_wide = Memo::new(move |_| state.width.get() > PHONE_WIDTH);
    Effect::new(move || {
        state.story.track();
        let followed = (state.current.get_untracked()).or(state.opened.get_untracked());
        if is_wide.get() && followed.is_none() {
            scroll::reveal_as_last(scroller, "[data-deciding]");
        }
    });
}

/// Keeps the current scene in view, and the last one when playback ends. Does not scroll while a row is expanded.
fn follow_playhead(state: StoryState, scroller: NodeRef<Div>) {
    Effect::new(move |was_playing: Option<bool>| {
        let playing = state.lab.playing.get();
        let row = match state.current.get() {
            Some(_) => Some(".st-row[aria-current]"),
            None => (was_playing == Some(true)).then_some(".st-row:last-of-type"),
        };
        if let Some(row) = row.filter(|_| state.opened.get_untracked().is_none()) {
            scroll::reveal(scroller, row);
            // Do not scroll the page on the effect's first run, so that a newly loaded page stays at its top.
            if playing || was_playing.is_some() {
                scroll::reveal_above_playback_bar(scroller, row);
            }
        }
        playing
    });
}
