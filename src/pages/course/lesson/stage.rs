//! The simulation beside a step's text: the lesson's own run, or a sandbox copy that the reader can
//! change.

use highwater_i18n::say;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lessons::clip::View;
use leptos::context::Provider;
use leptos::prelude::*;

use super::picture::StepPicture;
use super::player::StepPlayer;
use super::setting::{SettingChoice, SettingControl};
use super::views::{FoldedView, StepFigure};
use crate::browser::{IS_IN_BROWSER, fit, focus};
use crate::components::cluster::{ClusterOverrides, ClusterView};
use crate::components::lab_link::LabLink;
use crate::components::playback::Playback;
use crate::components::toggles::Toggles;
use crate::components::verdict::Verdict;
use crate::i18n::use_text;
use crate::pages::course::more::MoreSection;
use crate::route::use_route;
use crate::store::Lab;

/// Shows a step's figure, or its sandbox. `children` are placed in the "More" section.
#[component]
pub fn SimulationColumn(
    figure: StepFigure,
    player: StepPlayer,
    overrides: ClusterOverrides,
    /// The results of two runs.
    results: Option<[String; 2]>,
    /// The text directly under the cluster.
    caption: ViewFn,
    /// The control above the picture. The run of its value replaces that of `figure` and `player`.
    setting: Option<SettingChoice>,
    in_sandbox: RwSignal<bool>,
    /// Whether "Try it yourself" is under the picture, instead of in "More".
    offers_sandbox: bool,
    children: ChildrenFn,
) -> impl IntoView {
    let text = use_text();

    leave_sandbox_on_progress(player, in_sandbox);

    // Open "More" when the reader leaves the sandbox, because the "Try it yourself" button in
    // "More" must take the focus.
    let was_in_sandbox = StoredValue::new(false);
    let toggle = move || view! { <SandboxToggle in_sandbox label=say!(text, LessonTry) /> };
    let lesson_run = move |figure: StepFigure, player: StepPlayer| {
        let caption = caption.clone();
        let overrides = overrides.clone();
        let results = results.clone();
        let children = children.clone();
        // The first view is the picture itself. The others are collapsed under "More".
        let folded = figure.clip.read_value().views[1..].to_vec();
        view! {
            <Provider value=player.lab>
                <StepPicture figure player overrides results caption />
                {offers_sandbox.then(|| view! {
                    <div class="lesson-try lesson-live">{toggle()}</div>
                })}
                <MoreSection open=was_in_sandbox.get_value() && !offers_sandbox>
                    {(IS_IN_BROWSER && !offers_sandbox).then(toggle)}
                    {children()}
                    {folded.into_iter().map(|kind| view! {
                        <FoldedView figure kind />
                    }).collect_view()}
                </MoreSection>
            </Provider>
        }
    };

    let content = move || {
        let player = match setting.map(SettingChoice::clip) {
            Some(clip) => {
                let skips_walkthrough = false;
                untrack(|| {
                    StepPlayer::new(StoredValue::new(clip), player.waiting, skips_walkthrough)
                })
            }
            None => player,
        };
        let figure = StepFigure {
            clip: player.clip,
            ..figure
        };

        if in_sandbox.get() {
            was_in_sandbox.set_value(true);
            view! { <Sandbox figure in_sandbox /> }.into_any()
        } else {
            untrack(|| lesson_run(figure, player)).into_any()
        }
    };
    let control = setting.map(
        |choice| view! { <Show when=move || !in_sandbox.get()><SettingControl choice /></Show> },
    );

    // The wires get the room that the logs leave.
    let cells = log_cells_at_outcome(figure, player);
    let group = NodeRef::new();
    fit::hold_top_margin(group);
    view! {
        <div class="lesson-column lesson-stage stage" style=format!("--log-cells:{cells}")>
            <div class="lesson-group" class:lesson-group-top=in_sandbox node_ref=group>
                {control}{content}
            </div>
        </div>
    }
}

/// Returns to the lesson's run when the reader answers, replays or moves to another sentence.
fn leave_sandbox_on_progress(player: StepPlayer, in_sandbox: RwSignal<bool>) {
    Effect::watch(
        move || {
            player.waiting.track();
            player.replayed.track();
            if let Some(walkthrough) = player.walkthrough {
                walkthrough.cursor.track();
            }
        },
        move |_, _, _| {
            if in_sandbox.get_untracked() {
                in_sandbox.set(false);
            }
        },
        false,
    );
}

fn log_cells_at_outcome(figure: StepFigure, player: StepPlayer) -> usize {
    let outcome = figure.clip.read_value().outcome;
    let result = player.lab.run.get_untracked();
    let is_half_width = false;
    let snapshot = result.cluster_snapshot(outcome, is_half_width);
    snapshot
        .brokers
        .first()
        .map_or(0, |first| first.cells.len())
}

/// The "Try it yourself" copy of the run. It has its own [`Lab`], so changes here do not affect the
/// question.
#[component]
fn Sandbox(figure: StepFigure, in_sandbox: RwSignal<bool>) -> impl IntoView {
    let text = use_text();
    let root = use_route().root();

    let fresh = move || figure.clip.read_value().sandbox();
    let lab = Lab::new(fresh());
    let reset = move |_| lab.update(|session| *session = fresh());
    let address = move |session: &Session| {
        Some(format!(
            "{root}{}",
            session.link(Some(text.locale().folder()))
        ))
    };

    view! {
        <Provider value=lab>
            <div class="lesson-sandbox">
                <div class="lesson-buttons">
                    <SandboxToggle in_sandbox label=say!(text, LessonTryClose) />
                    <button class="btn" on:click=reset>{say!(text, LessonReset)}</button>
                    <LabLink lab address label=say!(text, LessonOpenLab) />
                </div>
                <Toggles />
                <ClusterView controls=Controls::All />
                <Playback />
                <Verdict />
                <p class="quiet">{say!(text, LessonTryNote)}</p>
                <FoldedView figure kind=View::Timelines />
            </div>
        </Provider>
    }
}

/// Switches between the lesson's own run and the sandbox, then focuses the button that switches
/// back.
#[component]
fn SandboxToggle(in_sandbox: RwSignal<bool>, label: String) -> impl IntoView {
    const BUTTON_ID: &str = "switch-run";
    let switch = move |_| {
        in_sandbox.update(|on| *on = !*on);
        focus::after_render(BUTTON_ID);
    };
    view! {
        <button class="btn" id=BUTTON_ID disabled=!IS_IN_BROWSER on:click=switch>{label}</button>
    }
}
