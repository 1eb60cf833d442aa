//! A step's cluster, over hidden copies of it at other moments. The copies reserve the height of the
//! tallest, for each card and for the whole, so that nothing moves with the playhead.

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_lab::session::{Command, Session};
use highwater_lessons::clip::View;
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;

use super::views::{ClipView, StepFigure};
use super::walkthrough::WalkthroughPlayer;
use crate::browser::{IS_IN_BROWSER, fit};
use crate::store::{Lab, use_lab};

/// The cluster, with a copy for each sentence of `player` and for some instants of the lanes.
#[component]
pub fn LayeredCluster(figure: StepFigure, player: Option<WalkthroughPlayer>) -> impl IntoView {
    let lanes = figure.clip.read_value().lanes.clone();
    let has_lanes = lanes.is_some();

    // An answer renders the cards anew, and one column lays the copies out only once sentences run.
    let element = NodeRef::<Div>::new();
    fit::share_heights(element, ".cl-card", move || {
        figure.waiting.track();
        if let Some(player) = player {
            player.is_stepping.track();
        }
    });

    let sentence_copies = player.filter(|_| IS_IN_BROWSER).map(|player| {
        let is_needed =
            Memo::new(move |_| has_lanes || player.has_caption() || figure.waiting.get());
        let copy = move |index: usize| {
            let at = player.walkthrough.read_value().moments[index].at;
            let is_withheld = Signal::derive(move || index >= player.available());
            view! { <HiddenCopy figure at sentence=Some(index) is_withheld /> }
        };
        let count = player.walkthrough.read_value().moments.len();
        view! { <Show when=move || is_needed.get()>{(0..count).map(copy).collect_view()}</Show> }
    });
    let pause = figure.clip.read_value().pause;
    // The question's own picture may have a line that no sentence has.
    let question_copy =
        (IS_IN_BROWSER && !has_lanes && figure.waiting.get_untracked()).then(|| {
            view! { <HiddenCopy figure at=pause sentence=None is_withheld=Signal::stored(true) /> }
        });
    let lane_copies = lanes.filter(|_| IS_IN_BROWSER).map(|lanes| {
        let copy = |at| view! { <HiddenCopy figure at sentence=None is_withheld=figure.waiting /> };
        let instants = lanes.sample_instants().chain([pause]);
        instants.map(copy).collect_view()
    });

    view! {
        <div class="lesson-layers" class:walk-stage=player.is_some() node_ref=element>
            <div class:walk-about-b=move || is_about_b(figure)>
                <ClipView figure kind=View::Cluster />
            </div>
            {sentence_copies}
            {question_copy}
            {lane_copies}
        </div>
    }
}

#[component]
fn HiddenCopy(
    figure: StepFigure,
    at: Instant,
    /// The sentence whose subject and decision line the copy has.
    sentence: Option<usize>,
    /// Whether the copy is outside the part of the step that the reader can play now.
    is_withheld: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let mut session = lab.peek(Session::clone);
    // The step's own session may still be limited to the question.
    if at > figure.clip.read_value().pause {
        session.set_until(Some(figure.clip.read_value().end));
    }
    session.apply(Command::Seek(at));

    let still = Lab::new(session);
    // A withheld copy reserves room for what the question masks, too.
    let is_masked = Memo::new(move |_| figure.waiting.get() && !is_withheld.get());
    let figure = StepFigure {
        waiting: is_masked.into(),
        ..figure.resting_at(sentence)
    };
    let cluster = move || {
        // One legend covers all copies, so that it keeps its height too. The entries of a withheld
        // copy could give the answer away.
        let mut still = still;
        if !is_withheld.get() {
            still.legends = lab.legends;
        }
        view! { <Provider value=still><ClipView figure kind=View::Cluster /></Provider> }
    };

    view! {
        <div
            class="walk-spacer"
            class:walk-withheld=is_withheld
            class:walk-about-b=move || is_about_b(figure)
            data-sentence=sentence
        >
            {cluster}
        </div>
    }
}

/// Whether a phone that shows only one run shows B. For a sentence about both runs, it shows the
/// first with a decision line.
fn is_about_b(figure: StepFigure) -> bool {
    let side = || {
        let subjects = figure.subjects?;
        let clip = figure.clip.read_value();
        let lines = clip.decisions.of_sentence(subjects.sentence()?);
        let deciding = lines.map(|line| line.place.side).min();
        subjects.moment()?.side.or(deciding)
    };
    side() == Some(Side::B)
}
