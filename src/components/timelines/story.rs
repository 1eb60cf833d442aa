//! The Story view. It divides a run into scenes (groups of related events) and gives each a row,
//! with the producer, the brokers and the consumer side by side.

mod cells;
mod fit;
mod layout;
mod row;

use std::sync::Arc;

use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::side::Side;
use highwater_diagram::story::{Role, Story};
use highwater_diagram::view::{Panel, TimelineOptions};
use highwater_i18n::{Text, say};
use highwater_lab::figure::SceneTitles;
use highwater_lab::session::playback::Progress;
use highwater_lab::session::run_names::run_name;
use highwater_lab::session::{Command, views};
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::{RunTimelines, scroll};
use crate::browser::fit::select_all;
use crate::browser::observe::use_width;
use crate::components::legend::Legend;
use crate::i18n::{use_run_text, use_text};
use crate::store::{Lab, shared_memo, use_lab};
use fit::FoldedRows;
use layout::RowLayout;
use row::{FoldedRowsLine, SceneRow};

/// Up to this width in px the story has its phone layout, and is read from the top.
const PHONE_WIDTH: u32 = 560;
/// With more broker columns than this, CSS may put a scene's title on a line of its own.
const MAX_LOGS_BESIDE_TITLE: usize = 4;
const LAST_ROW: &str = ".st-row:last-of-type";

/// The signals that the Story view shares with its rows.
#[derive(Clone, Copy)]
struct StoryState {
    lab: Lab,
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    story: Memo<Arc<Story>>,
    panels: Memo<Parts>,
    /// The names of the broker columns. On a phone, each broker's cell shows the name of its
    /// column.
    log_names: Memo<Vec<String>>,
    /// The number of the scene to highlight during or partway through playback, or 0 before the
    /// first scene. `None` while the playhead is at its default position, the end of the run or
    /// `Session::until`.
    current: Memo<Option<usize>>,
    /// The index of the row that the user has expanded to show its Steps view.
    opened: RwSignal<Option<usize>>,
    folding: FoldedRows,
    /// The index of the row that decides the result: the first loss, or else the last cause.
    deciding: Memo<Option<usize>>,
    width: Memo<u32>,
    /// Whether a row that belongs to one run names it.
    names_runs: bool,
}

impl StoryState {
    fn new(
        timelines: RunTimelines,
        options: Memo<TimelineOptions>,
        scroller: NodeRef<Div>,
        compact: Signal<bool>,
        names_runs: bool,
    ) -> StoryState {
        let story = use_story(timelines, options);
        let opened = RwSignal::new(None);
        StoryState {
            lab: use_lab(),
            timelines,
            options,
            story,
            panels: Memo::new(move |_| story.read().columns(options.read().panels)),
            log_names: Memo::new(move |_| story.read().log_names.clone()),
            current: use_current_scene(story),
            opened,
            folding: FoldedRows::new(story, scroller, compact, opened),
            deciding: Memo::new(move |_| deciding_row(&story.read())),
            width: use_width(scroller),
            names_runs,
        }
    }

    /// Whether the story has the columns of `panel`. Reactive.
    fn shows(self, panel: Panel) -> bool {
        self.panels.get().has(panel)
    }
}

/// Derives the story of the [`Lab`] in context. Only in live play does the playhead change it.
fn use_story(timelines: RunTimelines, options: Memo<TimelineOptions>) -> Memo<Arc<Story>> {
    let lab = use_lab();
    let text = use_run_text();
    let range = Memo::new(move |_| options.read().range);
    let parts = use_context::<Parts>().unwrap_or_default();
    let titles = use_context::<Memo<SceneTitles>>();
    shared_memo(move || {
        let timelines = timelines.get();
        // The story depends on the session's time range, which `peek` does not track.
        let _ = range.get();
        let text = text.get();
        let story = lab.peek(|session| {
            views::story_from_timelines(&text, session, &timelines, session.horizon(), parts)
        });
        Arc::new(titles.get().unwrap_or_default().apply(story))
    })
}

/// Derives [`StoryState::current`] from the playhead.
fn use_current_scene(story: Memo<Arc<Story>>) -> Memo<Option<usize>> {
    let lab = use_lab();
    // Without a player, nothing would bring back the rows after a clicked one.
    let has_player = use_context::<Parts>()
        .unwrap_or_default()
        .has(FigurePart::Player);
    let is_midway = lab.select(move |session| {
        (has_player || session.playing())
            && session.is_playhead_placed()
            && session.progress() != Progress::Finished
            && session.until() != Some(session.playhead())
    });

    Memo::new(move |_| {
        if !is_midway.get() {
            return None;
        }
        let playhead = lab.playhead.get();
        let story = story.get();
        let begun = story.rows.iter().filter(|row| row.start <= playhead);
        Some(begun.map(|row| row.heading.number).max().unwrap_or(0))
    })
}

fn deciding_row(story: &Story) -> Option<usize> {
    let rows = &story.rows;
    let loss = rows.iter().position(|row| row.heading.role == Role::Loss);
    let deciding = loss.or_else(|| rows.iter().rposition(|row| row.heading.is_cause))?;

    // The view scrolls until this row is its last, so take the scene's row for run B if it has one.
    let scene = rows[deciding].heading.number;
    rows.iter().rposition(|row| row.heading.number == scene)
}

#[component]
pub fn StoryView(
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    /// Whether to hide the less important rows until the story fits the height that CSS allows.
    compact: Signal<bool>,
    /// Puts the legend behind a disclosure.
    folds_legend: bool,
    /// Opens at the playhead's row even at the end of the run, instead of the deciding row.
    opens_at_playhead: bool,
    /// Names the run in each row that belongs to only one.
    names_runs: bool,
) -> impl IntoView {
    let text = use_text();
    let run_text = use_run_text();
    let scroller = NodeRef::<Div>::new();
    let state = StoryState::new(timelines, options, scroller, compact, names_runs);
    let StoryState {
        story, log_names, ..
    } = state;

    play_by_event_while_expanded(state);
    follow_playhead(state, scroller);
    reveal_opening_row(state, scroller, opens_at_playhead);

    let count = Memo::new(move |_| story.read().rows.len());
    let layout =
        Memo::new(move |_| RowLayout::new(&story.read(), options.read().panels, state.width.get()));
    let logs_title = Memo::new(move |_| story.read().logs_title.clone());
    let is_folded = move |index| state.folding.is_folded(index);
    let entries = Memo::new(move |_| {
        story
            .read()
            .legend(&run_text.get(), state.panels.get(), &is_folded)
    });
    let legend = view! { <Legend entries is_main=true /> };

    view! {
        {names_runs.then(|| view! { <AlikeRuns story /> })}
        <div
            class="timelines-scroll story"
            class:st-tight=state.folding.is_tight
            class:st-logs=move || state.shows(Panel::Lag)
            class:st-many={move || log_names.read().len() > MAX_LOGS_BESIDE_TITLE}
            class:st-title-above=move || layout.get().has_title_above
            class:st-wrapped=move || layout.get().is_wrapped
            style=move || layout.get().style()
            node_ref=scroller
        >
            <div
                role="table"
                aria-label=say!(text, StoryName)
                style=move || format!("--spare:{}px", state.folding.spare.get())
            >
                <div class="st-row st-head" role="row">
                    <div class="st-title" role="columnheader">
                        <span class="unseen">{say!(text, TimelineStory)}</span>
                    </div>
                    {move || client_heading(text, state, Panel::Acks)}
                    {move || state.shows(Panel::Lag).then(|| log_headings(log_names.get(), logs_title))}
                    {move || client_heading(text, state, Panel::Visibility)}
                </div>
                // Rows are keyed by position, so that changing a setting updates their cells in
                // place.
                <For each=move || 0..count.get() key=|index| *index let:index>
                    <SceneRow state index />
                </For>
                <FoldedRowsLine state index=count />
            </div>
            {opens_at_playhead.then(|| view! { <div /> })}
        </div>
        {if folds_legend {
            view! {
                <details class="st-legend"><summary>{say!(text, MarkLegend)}</summary>{legend}</details>
            }.into_any()
        } else {
            legend.into_any()
        }}
    }
}

/// Names the runs of a comparison that share every row, and so would look like one run.
#[component]
fn AlikeRuns(story: Memo<Arc<Story>>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    move || {
        let is_shared = story.read().rows.iter().all(|it| it.heading.side.is_none());
        (is_shared && lab.run_b.read().is_some()).then(|| {
            let [a, b] = Side::BOTH.map(|side| lab.with_content(|it| run_name(text, it, side)));
            view! { <p class="run-key">{say!(text, TimelineNoDifference, a, b)}</p> }
        })
    }
}

/// The heading of the producer's or the consumer's column, if that is shown. Reactive.
fn client_heading(text: &Text, state: StoryState, panel: Panel) -> Option<impl IntoView + use<>> {
    if !state.shows(panel) {
        return None;
    }
    Some(view! { <div class="st-client" role="columnheader"><b>{panel.title(text)}</b></div> })
}

/// A heading for each broker's column. The first also carries the title of them all. Reactive.
fn log_headings(names: Vec<String>, logs_title: Memo<String>) -> impl IntoView {
    let heading = |(index, name): (usize, String)| {
        let title = (index == 0).then(|| view! { <b>{logs_title.get()}</b>" " });
        view! { <div class="st-log" role="columnheader">{title}<span>{name}</span></div> }
    };
    names.into_iter().enumerate().map(heading).collect_view()
}

/// Switches playback from whole scenes to single events while a row shows its Steps view.
fn play_by_event_while_expanded(state: StoryState) {
    let StoryState { lab, opened, .. } = state;
    Effect::watch(
        move || opened.get().is_some(),
        move |is_open, _, _| lab.dispatch(Command::PlayByEvent(*is_open)),
        false,
    );
    on_cleanup(move || {
        if opened.try_get_untracked().flatten().is_some() {
            lab.dispatch(Command::PlayByEvent(false));
        }
    });
}

/// Scrolls to the last or the deciding row when the run changes, unless the user is following
/// another.
fn reveal_opening_row(state: StoryState, scroller: NodeRef<Div>, opens_at_last: bool) {
    let is_wide = Memo::new(move |_| state.width.get() > PHONE_WIDTH);
    Effect::new(move || {
        state.story.track();
        let followed = state
            .current
            .get_untracked()
            .or(state.opened.get_untracked());
        if !is_wide.get() || followed.is_some() {
            return;
        }

        if opens_at_last {
            scroll::reveal_as_last(scroller, LAST_ROW);
            request_animation_frame(move || _ = scroll_past_cut_row(scroller));
        } else {
            scroll::reveal_as_last(scroller, "[data-deciding]");
        }
    });
}

/// Scrolls past a row that the headings partly cover, unless it is the last. The story is already
/// at its end, so a spacer below it makes the room.
fn scroll_past_cut_row(scroller: NodeRef<Div>) -> Option<()> {
    let scroller = scroller.try_get_untracked()??;
    let spacer = HtmlElement::style(scroller.last_element_child()?.unchecked_ref());
    spacer.remove_property("height").ok()?;

    let rows = select_all(&scroller, ".st-row");
    let [head, rows @ .., _] = &rows[..] else {
        return None;
    };
    let edge = head.get_bounding_client_rect().bottom();
    let mut areas = rows.iter().map(|row| row.get_bounding_client_rect());
    let cut = areas.find(|area| area.top() < edge - 1.0 && edge < area.bottom())?;

    let distance = (cut.bottom() - edge).round() as i32;
    spacer
        .set_property("height", &format!("{distance}px"))
        .ok()?;
    scroller.set_scroll_top(scroller.scroll_top() + distance);
    Some(())
}

/// Keeps the current scene in view, and the last one when playback ends. Does not scroll while a
/// row is expanded.
fn follow_playhead(state: StoryState, scroller: NodeRef<Div>) {
    Effect::new(move |was_playing: Option<bool>| {
        let playing = state.lab.playing.get();
        let row = match state.current.get() {
            Some(_) => Some(".st-row[aria-current]"),
            None => (was_playing == Some(true)).then_some(LAST_ROW),
        };

        if let Some(row) = row
            && state.opened.get_untracked().is_none()
        {
            scroll::reveal(scroller, row);
        }
        playing
    });
}
