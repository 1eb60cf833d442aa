//! Suggests setting changes that would have prevented a run's bad outcome, such as lost records.

use highwater_i18n::prevention::{self, RemedyLine};
use highwater_i18n::{kafka_names, say};
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Command, Session};
use highwater_summary::prevention::{Prevention, PreventionSearch, Problem, Remedy};
use leptos::prelude::*;

use super::remark::UNDO_BUTTON_ID;
use super::search::use_search;
use crate::browser::focus;
use crate::i18n::{use_run_text, use_text};
use crate::store::{Lab, use_lab};

/// The full verdict has the other safeguards.
const MAX_SAFEGUARDS: usize = 2;

/// The "Prevented by" line, which lists setting changes that would have avoided the run's
/// [`Problem`], such as lost records, with their costs.
#[component]
pub fn PreventedByLine() -> impl IntoView {
    let text = use_run_text();
    fixes_line(Box::new(move |problem, found| match found {
        Some(found) => {
            let lines = prevention::remedy_lines(&text.get(), found).into_iter();
            lines.map(remedy_line).collect_view().into_any()
        }
        None => view! { <b>{prevention::safeguards_heading(&text.get(), problem)}</b> }.into_any(),
    }))
}

/// The lab's line of fixes, which only names the safeguards.
#[component]
pub fn SafeguardsLine() -> impl IntoView {
    let text = use_text();
    fixes_line(Box::new(move |_, found| {
        let remedies = found.into_iter().flat_map(|it| &it.remedies);
        let safeguards = remedies.filter(|it| !it.is_trade_off).take(MAX_SAFEGUARDS);
        let links: Vec<_> = safeguards
            .map(|remedy| view! { <span>{remedy_link(remedy)}</span>" " })
            .collect();
        let heading = say!(text, PreventionTry, list = "");
        (!links.is_empty())
            .then(|| view! { <b>{heading}</b>{links} })
            .into_any()
    }))
}

/// Shows a run's problem, and the fixes once the search has found them.
type FixesView = Box<dyn Fn(&Problem, Option<&Prevention>) -> AnyView + Send>;

/// The line's space is reserved during the search and during playback, so that the layout does not
/// shift. Live play leaves it out, because even its space tells of a problem.
fn fixes_line(content: FixesView) -> impl IntoView {
    let lab = use_lab();

    let is_allowed = lab.select(|session| {
        session.until().is_none()
            && session.compared().is_none()
            && !session.is_live()
            && session.errors().is_empty()
    });
    let problem = Memo::new(move |_| lab.run.with(|run| Problem::of(run.answer(), &run.verdict)));
    let is_shown = Memo::new(move |_| is_allowed.get() && problem.read().is_some());
    let progress = lab.select(Session::progress);

    let found = use_prevention_search(lab, is_shown);
    let content = move || {
        let problem = problem.get().filter(|_| is_shown.get())?;
        Some(content(&problem, found.read().as_ref()))
    };

    view! {
        <p
            class="prevention"
            class:prevention-waiting=move || progress.get() == Progress::Playing
            hidden=move || !is_shown.get()
            aria-busy=move || found.read().is_none().to_string()
        >
            {content}
        </p>
    }
}

fn remedy_line(line: RemedyLine<'_>) -> impl IntoView + use<> {
    let text = use_run_text().get_untracked();
    let remedies = line.remedies.iter().map(|remedy| {
        let costs = prevention::side_effects_note(&text, remedy);
        let costs =
            (!costs.is_empty()).then(|| view! { <span class="prevention-cost">{costs}</span> });
        view! { <span>{remedy_link(remedy)}{costs}</span>" " }
    });
    view! {
        <b>{line.heading}</b>
        {remedies.collect_view()}
        {line.note.map(|note| view! { <span>{note}</span>" " })}
    }
}

/// Searches for settings that prevent the run's bad outcome, and returns `None` until the search
/// ends. To keep the page responsive, it tries one setting change per browser task and waits during
/// playback.
fn use_prevention_search(lab: Lab, is_wanted: Memo<bool>) -> Memo<Option<Prevention>> {
    let step = move |search: &mut Option<PreventionSearch>| {
        match search {
            Some(search) => search.step(),
            None => *search = PreventionSearch::new(lab.run.get_untracked().analyzed()),
        }
        search.as_ref().is_some_and(|it| it.result().is_none())
    };
    let is_due = move || is_wanted.get() && !lab.playing.get();
    let search = use_search(move || lab.run.with(|_| ()), is_due, step);

    let found = Memo::new(move |_| search.with(|search| search.as_ref()?.result().cloned()));
    super::clamp::remeasure_on(move || found.track());
    found
}

/// A button that applies a suggested change of settings.
fn remedy_link(remedy: &Remedy) -> impl IntoView + use<> {
    let lab = use_lab();
    let text = use_text();
    let label = prevention::describe_remedy_settings(text, remedy);
    let settings = kafka_names::settings(text, remedy.change.pairs());
    let title = say!(text, PreventionApply, settings);

    let command = if remedy.edits_config_steps {
        Command::ChangeSettingsAndSteps(remedy.change.clone())
    } else {
        Command::ChangeSettings(remedy.change.clone())
    };
    let apply = move |_| {
        lab.dispatch(command.clone());
        focus::after_render(UNDO_BUTTON_ID);
    };
    view! { <button type="button" class="link" title=title on:click=apply>{label}</button> }
}
