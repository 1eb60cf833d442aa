//! The outcome of the script under every combination of the four toggles.

use gloo_timers::callback::Timeout;
use highwater_core::sim::matrix::Toggles;
use highwater_diagram::side::Side;
use highwater_i18n::arg::acks_word;
use highwater_i18n::{Text, say};
use highwater_lab::session::comparison::toggles_as_overrides;
use highwater_lab::session::matrix::{Matrix, cell_for_answer};
use highwater_lab::session::{Command, Session};
use js_sys::Date;
use leptos::prelude::*;

use super::comparison::compare;
use super::state::use_page;
use crate::i18n::use_text;

/// How long to compute before yielding to the browser, in ms.
const SLICE_MS: f64 = 8.0;

fn compute_slice(session: &mut Session) {
    let deadline = Date::now() + SLICE_MS;
    if session.matrix().is_none() {
        session.apply(Command::ShowMatrix(true));
    }
    loop {
        session.apply(Command::MatrixStep);
        if session.matrix().is_none_or(Matrix::finished) || Date::now() >= deadline {
            break;
        }
    }
}

#[component]
pub fn MatrixView() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();

    let all = lab.select(|session| {
        session
            .matrix()
            .map(|matrix| matrix.all.clone())
            .unwrap_or_default()
    });
    let done = lab.select(|session| session.matrix().map_or(0, |matrix| matrix.done.len()));
    let busy = lab.select(|session| !session.matrix().is_some_and(Matrix::finished));

    // Each slice changes `done`, which schedules the next one. Dropping the timeout cancels it.
    Effect::new(move |_: Option<Option<Timeout>>| {
        done.get();
        busy.get()
            .then(|| Timeout::new(0, move || lab.update(compute_slice)))
    });
    let table = move || table_content(text, &all.get());

    view! {
        <p class="quiet">
            {say!(text, MatrixAbout)}" "
            {move || busy.get().then(|| say!(text, MatrixDone, n = done.get(), total = all.read().len()))}
        </p>
        <div class="data-table" tabindex="0" role="region" aria-label=say!(text, MatrixTitle)>
            <table aria-busy=move || busy.get().to_string()>{table}</table>
        </div>
    }
}

/// Lays out `all` combinations, with a row for each pair of `acks` and `min.insync.replicas`.
fn table_content(text: &Text, all: &[Toggles]) -> impl IntoView + use<> {
    // The columns are unclean election off and on, each with and without ELR if that is available.
    let has_elr = all.iter().any(|toggles| toggles.elr);
    let column_count = if has_elr { 4 } else { 2 };

    let on_or_off = |on| {
        if on {
            say!(text, SettingOn)
        } else {
            say!(text, SettingOff)
        }
    };
    let headings = all.iter().take(column_count).map(|toggles| {
        view! {
            <th scope="col">
                {say!(text, SettingUnclean)}" "<b>{on_or_off(toggles.unclean_leader_election)}</b>
                {has_elr.then(|| view! { <br />"ELR "<b>{on_or_off(toggles.elr)}</b> })}
            </th>
        }
    });

    let rows = all.chunks(column_count).map(|row| {
        view! {
            <tr>
                <th scope="row">
                    "acks="{acks_word(row[0].acks)}" "
                    <small>{say!(text, MatrixMin, min = row[0].min_insync_replicas)}</small>
                </th>
                {row.iter().map(|&toggles| view! { <MatrixCell toggles /> }).collect_view()}
            </tr>
        }
    });

    view! {
        <thead><tr><td />{headings.collect_view()}</tr></thead>
        <tbody>{rows.collect_view()}</tbody>
    }
}

#[component]
fn MatrixCell(toggles: Toggles) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let lab = page.lab;
    let cell = lab.select(move |session| session.matrix()?.answer(toggles).cloned());

    let letters = move || {
        let a = Toggles::of(&lab.settings.read()) == toggles;
        let b = lab
            .run_b
            .get()
            .is_some_and(|b| Toggles::of(&b.result.run.scenario.settings) == toggles);
        Side::BOTH.map(|side| {
            [a, b][side].then(|| view! { " "<b class="run-letter">{side.letter()}</b> })
        })
    };

    let open = move |_| compare(page, toggles_as_overrides(toggles));
    let content = move || {
        let label = cell_for_answer(text, &cell.get()?);
        Some(view! {
            <button type="button" on:click=open>
                <span class=label.tone.class()>{label.data}</span>{letters}" "
                {label.warnings.into_iter().map(|line| view! {
                    <small class="tone-warning">{line}</small>
                }).collect_view()}
            </button>
        })
    };
    view! { <td>{content}</td> }
}
