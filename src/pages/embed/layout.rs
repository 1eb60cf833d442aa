//! Computes the root element's CSS classes, which select a layout in `widget.css`. Selecting it
//! with `:has()` instead would triple the cost of restyling.

use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::view::TimelineView;
use highwater_i18n::answer::Part;
use highwater_lab::figure::AnswerLength;
use highwater_lab::link::widget::{Height, NARROW_BREAKPOINT};
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Session, views};
use highwater_lab::toggle::Toggle;
use leptos::html::Main;
use leptos::prelude::*;
use web_sys::Element;

use super::state::Widget;
use crate::browser::fit::{excess_height, select_all};
use crate::browser::observe::use_size;
use crate::browser::root::matches_media;

/// A lower box shows hardly more than one broker.
const LEAST_CLUSTER_HEIGHT: u32 = 180;

/// Whether the published figure is taller than the height that its post has reserved, or leaves its
/// cluster too little of that. Its words then give way to its diagram, until the width changes.
fn use_is_crowded(widget: Widget, root: NodeRef<Main>) -> RwSignal<bool> {
    let is_crowded = RwSignal::new(false);
    let size = use_size(move || root.get().map(Element::from));
    let diagrams = move || select_all(&root.get()?.into(), ".widget-diagrams").pop();
    let diagrams_size = use_size(diagrams);
    let options = widget.options.read_value();
    let is_measured_cluster = !matches!(options.height, Height::Auto | Height::Unspecified)
        && !options.figure.has_timelines_or_messages();
    // A widget may grow for an error or a question's feedback.
    let may_grow = options.height == Height::Content
        || options.figure.question.is_some()
        || !options.mistakes.is_empty();

    Effect::new(move |previous_width: Option<u32>| {
        let (width, _) = size.get();
        let height = root
            .get()
            .map_or(0, |root| root.offset_height().unsigned_abs());
        let has_opened = root
            .get()
            .is_none_or(|root| !select_all(&root, "[aria-expanded=true], [open]").is_empty());
        let is_narrow = matches_media(&format!("(width < {NARROW_BREAKPOINT}px)"));
        let reserved = widget.collapsed_heights()[usize::from(is_narrow)];
        let is_squeezed = is_measured_cluster
            && (1..LEAST_CLUSTER_HEIGHT).contains(&diagrams_size.get().1)
            && diagrams().is_some_and(|diagrams| {
                let boards = select_all(&diagrams, ".cl-boards");
                boards.iter().any(|it| excess_height(it) > 0)
            });
        let is_short = height > reserved || is_squeezed;

        if previous_width != Some(width) && is_crowded.get_untracked() {
            is_crowded.set(false);
        } else if is_short && !may_grow && !has_opened && !untrack(|| widget.is_changed()) {
            is_crowded.set(true);
        }
        width
    });
    is_crowded
}

pub fn root_classes(widget: Widget, root: NodeRef<Main>) -> Memo<String> {
    let lab = widget.lab;
    let is_crowded = use_is_crowded(widget, root);
    let options = widget.options.get_value();
    let parts = options.figure.parts;
    let height = options.height;
    let has_phone_height = matches!(height, Height::Fitted([wide, narrow]) if narrow > wide);
    let has_tiles = options.figure.answer == AnswerLength::Full;
    // A table and a running cluster have layouts of their own.
    let is_replay = widget.outcomes.read_value().is_none() && !options.figure.has_buttons();
    let has_all_toggles = options.figure.controls.len() >= Toggle::ALL.len();
    let has_timelines = is_replay && parts.has_any(&[PartView::Timelines]);
    let has_cluster = is_replay && parts.has(FigurePart::Cluster);
    let has_two_diagrams = has_cluster && options.figure.has_timelines_or_messages();

    let timeline_view =
        lab.select(move |session| has_timelines.then(|| views::timeline_view(session)));
    let is_tree =
        lab.select(move |session| has_cluster && views::cluster_parts(session, parts).tree);
    let is_scene_open = lab.select(Session::is_scene_expanded);
    let first_playhead = lab.peek(Session::playhead);
    // Whether the reader is playing the run, or has stepped to somewhere before its end.
    let is_following = lab.select(move |session| {
        let has_moved = session.is_playhead_placed() && session.playhead() != first_playhead;
        session.playing() || (has_moved && session.progress() == Progress::Midway)
    });

    Memo::new(move |_| {
        let timeline_view = timeline_view.get();
        let compared = lab.run_b.get();
        let is_story = timeline_view == Some(TimelineView::Story);
        let is_charts = timeline_view == Some(TimelineView::Charts);
        let is_collapsed = !widget.expanded.get() && is_replay;
        let is_opened = is_story && is_scene_open.get();
        let has_question = widget.prompt.read().is_some();
        let differs = compared.as_ref().is_some_and(|b| {
            let a = lab.run.get();
            Part::ALL
                .into_iter()
                .any(|part| b.result.answer().differs(a.answer(), part))
        });

        // Charts drops its playback caption, and the style sheet words of a pair's or a tree's tiles.
        let folds_unseen = is_charts || (has_tiles && (compared.is_some() || is_tree.get()));

        let classes = [
            ("widget", true),
            ("widget-collapsed", is_collapsed),
            ("widget-crowded", is_collapsed && is_crowded.get()),
            ("widget-content", height == Height::Content),
            (
                "widget-standard",
                matches!(height, Height::Auto | Height::Unspecified),
            ),
            ("widget-fixed", matches!(height, Height::Fixed(_))),
            ("widget-phone-height", has_phone_height),
            ("widget-all-toggles", has_all_toggles),
            ("widget-question", has_question),
            (
                "widget-graded",
                has_question && widget.response.read().is_some(),
            ),
            ("widget-story", is_story),
            ("widget-following", is_following.get()),
            ("widget-opened", is_opened),
            ("widget-charts", is_charts),
            ("widget-may-fold", folds_unseen),
            ("widget-tree", is_tree.get()),
            ("widget-two-diagrams", has_two_diagrams),
            ("widget-pair", compared.is_some()),
            ("widget-differs", differs),
            // Hide the playback caption where the Charts or Story view already shows the state at
            // the playhead.
            (
                "widget-uncaptioned",
                (is_charts && is_collapsed) || (is_story && !is_opened && !has_cluster),
            ),
        ];
        let set = classes
            .into_iter()
            .filter_map(|(class, is_set)| is_set.then_some(class));
        set.collect::<Vec<_>>().join(" ")
    })
}
