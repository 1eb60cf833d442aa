//! The front page's stage: one sentence, the record rows, and the scenes beside Play.

use std::sync::Arc;

use gloo_timers::callback::Timeout;
use highwater_i18n::{Text, say};
use highwater_lab::puzzle::stage::{Cell, Frame, Role, Row, Scene, Stage};
use highwater_lab::session::RunResult;
use leptos::prelude::*;

use crate::browser::history;
use crate::browser::root::prefers_reduced_motion;
use crate::components::playback::play_or_pause;
use crate::i18n::use_text;
use crate::route::AUTOPLAY_FRAGMENT;

/// The stage's position in the run. It is not part of the address.
#[derive(Clone, Copy)]
pub struct Player {
    pub frame: RwSignal<Frame>,
    is_playing: RwSignal<bool>,
}

impl Player {
    /// Starts on the last scene, and returns there when the run changes.
    pub fn new(run: Signal<Arc<RunResult>>) -> Player {
        let player = Player {
            frame: RwSignal::new(Frame::LAST),
            is_playing: RwSignal::new(false),
        };

        Effect::watch(
            move || run.track(),
            move |(), _, _| player.stop_at(Frame::LAST),
            false,
        );
        Effect::new(move || {
            if history::fragment() == AUTOPLAY_FRAGMENT && !prefers_reduced_motion() {
                player.play_or_pause();
            }
        });
        // The effect keeps its timeout, which is cancelled when the effect runs again or is disposed.
        Effect::new(move |_: Option<Option<Timeout>>| player.schedule_next_frame());
        player
    }

    fn schedule_next_frame(self) -> Option<Timeout> {
        if !self.is_playing.get() {
            return None;
        }

        let (next, delay) = self.frame.get().next(!prefers_reduced_motion())?;
        Some(Timeout::new(delay.as_millis() as u32, move || {
            self.frame.set(next);
            self.is_playing.set(next != Frame::LAST);
        }))
    }

    fn play_or_pause(self) {
        if self.frame.get_untracked() == Frame::LAST {
            self.frame.set(Frame::FIRST);
        }
        self.is_playing.update(|playing| *playing = !*playing);
    }

    fn stop_at(self, frame: Frame) {
        if self.is_playing.get_untracked() || self.frame.get_untracked() != frame {
            self.is_playing.set(false);
            self.frame.set(frame);
        }
    }
}

#[component]
pub fn StageView(stage: Signal<Option<Stage>>, player: Player) -> impl IntoView {
    let text = use_text();
    let scene = Memo::new(move |_| Some(stage.get()?.scene(player.frame.get())));
    let sentence = Memo::new(move |_| Some(stage.get()?.sentence(text, player.frame.get())));
    // A screen reader waits for the scene, instead of announcing each count on the way to it.
    let is_counting = move || {
        let is_on_scene = scene.get().map(Scene::frame) == Some(player.frame.get());
        (player.is_playing.get() && !is_on_scene).then_some("true")
    };
    let columns = move || format!("--columns:{}", stage.get().map_or(1, |it| it.columns()));
    let rows = move || {
        let rows = stage.get()?.rows(text, player.frame.get());
        Some(rows.into_iter().map(|it| row_view(text, it)).collect_view())
    };

    let scene_button = move |own: Scene| {
        view! {
            <button
                type="button"
                class:front-reached={move || scene.get() >= Some(own)}
                aria-current=move || (scene.get() == Some(own)).then_some("step")
                on:click=move |_| player.stop_at(own.frame())
            >
                {own.name(text)}
            </button>
        }
    };

    view! {
        <section class="front-stage stage" aria-label=say!(text, ClusterName)>
            <p
                class="front-sentence"
                role="status"
                aria-label=say!(text, FrontScene)
                aria-busy=is_counting
            >
                {sentence}
            </p>
            <div class="front-rows" style=columns>{rows}</div>
            <div class="front-scenes" role="group" aria-label=say!(text, PlayerName)>
                <button type="button" class="btn" on:click=move |_| player.play_or_pause()>
                    {play_or_pause(player.is_playing.into())}
                </button>
                {Scene::ALL.map(scene_button)}
            </div>
        </section>
    }
}

fn row_view(text: &Text, row: Row) -> impl IntoView + use<> {
    let class = match row.role {
        None => "front-row",
        Some(Role::Leader) => "front-row card front-leading",
        Some(Role::Follower | Role::Restarted) => "front-row card",
        Some(Role::ShutDown | Role::Crashed) => "front-row card front-down",
    };
    let role = row.role.map(|role| {
        let class = (role == Role::Leader).then_some("mark mark-strong");
        view! { <small class=class>{role.name(text)}</small> }
    });
    let label = row.label.map(|label| {
        view! { <strong class:front-loss=label.is_about_loss>{label.text}</strong> }
    });
    let cells = row.cells.into_iter().map(cell_view).collect_view();

    view! {
        <div class=class role="group" aria-label=row.name.clone()>
            <p><b>{row.name.clone()}</b>" "{role}</p>
            <div role="img" aria-label=row.description>{cells}</div>
            {label}
        </div>
    }
}

fn cell_view(cell: Cell) -> impl IntoView {
    let class = match cell {
        Cell::Has(mark) => mark.class(),
        Cell::Missed => "front-lacked",
        Cell::LacksLost => "front-lacked front-loss",
    };
    view! { <i class=class /> }
}
