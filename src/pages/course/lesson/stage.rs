//! The running part of a step: the authored run, or the reader's own copy of it.

use highwater_i18n::say;
use highwater_lab::controls::Controls;
use highwater_lab::session::{Command, Session};
use highwater_lessons::scene::View;
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;

use super::views::{Figure, FoldedView, SceneView};
use crate::browser::focus;
use crate::browser::visibility::on_first_visible;
use crate::components::cluster::ClusterView;
use crate::components::playback::Playback;
use crate::components::toggles::Toggles;
use crate::components::verdict::Verdict;
use crate::i18n::use_text;
use crate::pages::course::prefers_reduced_motion;
use crate::pages::course::prose::inline;
use crate::route::use_route;
use crate::store::Lab;

#[component]
pub fn Stage(figure: Figure, captions: Vec<String>) -> impl IntoView {
    let lab = Lab::new(
        figure
            .scene
            .read_value()
            .session(!figure.waiting.get_untracked()),
    );
    let experimenting = RwSignal::new(false);
    let on_answer = move |waiting: &bool, _: Option<&bool>, _| {
        let scene = figure.scene.read_value();
        experimenting.set(false);
        lab.update(|session| {
            session.set_until(Some(if *waiting { scene.pause } else { scene.end }.into()))
        });
        if !waiting {
            lab.dispatch(Command::Play {
                from: Some(scene.pause.into()),
                to: Some(scene.outcome.into()),
            });
        }
    };
    Effect::watch(move || figure.waiting.get(), on_answer, false);
    let authored =
        move || view! { <AuthoredRun figure lab experimenting captions=captions.clone() /> };
    view! {
        <div class="lesson-column lesson-stage">
            <Show when=move || experimenting.get() fallback=authored><Sandbox figure experimenting /></Show>
        </div>
    }
}

#[component]
fn AuthoredRun(
    figure: Figure,
    lab: Lab,
    experimenting: RwSignal<bool>,
    captions: Vec<String>,
) -> impl IntoView {
    let (text, scene) = (use_text(), figure.scene.get_value());
    let live = cfg!(target_arch = "wasm32");
    let (start, pause, narrate) = (scene.start.into(), scene.pause.into(), scene.narrate);
    let (main, folded) = (scene.views[0], scene.views[1..].to_vec());

    let element = NodeRef::<Div>::new();
    let initial = lab.playhead.get_untracked();
    on_first_visible(element, move || {
        let untouched = lab.peek(|session| !session.playing() && session.playhead() == initial);
        // Timelines show the whole step at once.
        if main == View::Cluster && untouched && initial <= pause && !prefers_reduced_motion() {
            lab.dispatch(Command::Play {
                from: Some(start),
                to: None,
            });
        }
    });
    let at_question =
        lab.select(move |session| !session.playing() && session.playhead().at >= pause.at);
    let has_spoilers = !scene.spoilers.is_empty();
    let note = Signal::derive(move || match figure.waiting.get() {
        true if at_question.get() => Some(say!(text, LessonWaiting)),
        true if has_spoilers => Some(String::new()),
        _ => (!narrate).then(String::new),
    });
    let outcome =
        (!live && figure.waiting.get_untracked()).then(|| view! { <StaticOutcome figure /> });
    let captions = captions
        .iter()
        .map(|caption| view! { <li>{inline(caption)}</li> })
        .collect_view();
    view! {
        <Provider value=lab>
            <div class="lesson-figure">
                <div class="lesson-picture" node_ref=element><SceneView figure kind=main /></div>
                {outcome}
                <div class="lesson-live" inert=!live><Playback note /></div>
            </div>
            <div class="lesson-extras">
                <ul class="lesson-list">{captions}</ul>
                <ModeButton figure experimenting label=say!(text, LessonTry) />
                <span class="quiet lesson-live" hidden=move || !figure.waiting.get()>" "{say!(text, LessonTrySpoils)}</span>
                {folded.into_iter().map(|kind| view! { <FoldedView figure kind /> }).collect_view()}
            </div>
        </Provider>
    }
}

/// The cluster after the answer. The style sheet shows it when the static question is checked.
#[component]
fn StaticOutcome(figure: Figure) -> impl IntoView {
    let lab = Lab::new(figure.scene.read_value().session(true));
    let figure = Figure {
        waiting: false.into(),
        ..figure
    };
    view! { <div class="lesson-outcome"><Provider value=lab><SceneView figure kind=View::Cluster /></Provider></div> }
}

/// "Try it yourself". It has its own store, so nothing here affects the question.
#[component]
fn Sandbox(figure: Figure, experimenting: RwSignal<bool>) -> impl IntoView {
    let (text, root) = (use_text(), use_route().root());
    let fresh = move || figure.scene.read_value().sandbox();
    let lab = Lab::new(fresh());
    let reset = move |_| lab.update(|session| *session = fresh());
    let href = move || {
        let query =
            lab.with_content(|session: &Session| session.link(Some(text.locale().folder())));
        format!("{root}?{}", query.trim_start_matches('?'))
    };
    view! {
        <Provider value=lab>
            <div class="lesson-figure lesson-sandbox">
                <div class="lesson-buttons">
                    <ModeButton figure experimenting label=say!(text, LessonTryClose) />
                    <button class="btn" on:click=reset>{say!(text, LessonReset)}</button>
                    <a href=href target="_blank">{say!(text, LessonOpenLab)}</a>
                </div>
                <Toggles />
                <ClusterView controls=Controls::ALL />
                <Playback />
                <Verdict />
                <p class="quiet">{say!(text, LessonTryNote)}</p>
                <FoldedView figure kind=View::Timelines />
            </div>
        </Provider>
    }
}

/// Switches between the two runs. The button that replaces it gets the focus.
#[component]
fn ModeButton(figure: Figure, experimenting: RwSignal<bool>, label: String) -> impl IntoView {
    let id = move || format!("mode-{}", figure.number);
    let switch = move |_| {
        experimenting.update(|on| *on = !*on);
        focus::after_render(id());
    };
    let disabled = !cfg!(target_arch = "wasm32");
    view! { <button class="btn lesson-live" id=id() disabled=disabled on:click=switch>{label}</button> }
}
