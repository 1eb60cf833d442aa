//! The end of a lesson: the score, links to retry missed or unanswered questions, and links to the
//! lab and to the chapter's next page.

use highwater_i18n::say;
use highwater_lessons::address::ReturnPage;
use highwater_lessons::content::QuestionSolution;
use highwater_lessons::progress::Grade;
use leptos::prelude::*;

use super::navigation::Navigator;
use crate::browser::{IS_IN_BROWSER, scroll};
use crate::i18n::use_text;
use crate::pages::course::progress::use_progress;
use crate::pages::course::prose::{inline, link_target_attribute};
use crate::route::use_route;

#[component]
pub fn Ending(navigator: Navigator, finished: Signal<bool>) -> impl IntoView {
    let lesson = navigator.lesson.read_value();
    let is_scored = !lesson.entry.questions.is_empty();
    // No link competes with the main button if that leads to an experiment.
    let has_links = lesson.experiment.is_none();
    let next_in_chapter = lesson.next_in_chapter.clone().map(|link| {
        view! {
            <p class="lesson-ending" hidden=move || IS_IN_BROWSER && !finished.get()>
                <a href=link.href target=link_target_attribute()>{inline(&link.label)}</a>
            </p>
        }
    });

    view! {
        {(has_links && lesson.is_introduction).then(|| view! { <RunningClusterLink /> })}
        {is_scored.then(|| view! { <ScoreSummary navigator finished /> })}
        {has_links.then_some(next_in_chapter)}
    }
}

#[component]
fn RunningClusterLink() -> impl IntoView {
    let text = use_text();
    let href = use_route().running_cluster_href(text.locale());

    view! {
        <p class="lesson-ending lesson-prose lesson-live">
            <a href=href target=link_target_attribute()>{say!(text, FrontRunning)}</a>
        </p>
    }
}

#[component]
fn ScoreSummary(navigator: Navigator, finished: Signal<bool>) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    let lesson = navigator.lesson;

    // Only a reader who is new to the last step has to play it first.
    let is_revisit = navigator.seen().contains(&lesson.read_value().steps.len());
    let is_target = navigator.opens_at_score();
    let is_shown = move || is_revisit || is_target || finished.get();
    let element = NodeRef::new();
    if is_target {
        scroll::reveal(element);
    }

    let score = move || {
        let entry = &lesson.read_value().entry;
        let n = progress.with(|progress| progress.score(entry));
        say!(text, LessonScore, n = n, all = entry.questions.len())
    };
    let questions = lesson.read_value().entry.questions.clone().into_iter();
    let rows = questions.map(|solution| view! { <QuestionResultRow navigator solution /> });

    view! {
        <div class="lesson-ending lesson-score lesson-live" hidden=move || !is_shown() node_ref=element>
            <h3>{score}</h3>
            <ul class="lesson-results">{rows.collect_view()}</ul>
        </div>
    }
}

#[component]
fn QuestionResultRow(navigator: Navigator, solution: QuestionSolution) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    let lesson = navigator.lesson;
    let QuestionSolution {
        step,
        heading,
        prompt,
        ..
    } = solution.clone();

    let grade = Memo::new(move |_| {
        progress.with(|progress| progress.grade(&lesson.read_value().entry.slug, &solution))
    });
    let retry = move |event| {
        progress.update(|progress| progress.respond(&lesson.read_value().entry.slug, step, None));
        navigator.follow_step_link(step, Some(ReturnPage::Lesson), &event);
    };

    move || {
        let (class, mark, state, action) = match grade.get() {
            Grade::Right => ("question-right", "✓", say!(text, LessonRight), None),
            Grade::Missed => (
                "question-wrong",
                "✕",
                say!(text, LessonMissed),
                Some(say!(text, LessonRetry)),
            ),
            Grade::Unanswered => (
                "",
                "○",
                say!(text, LessonOpen),
                Some(say!(text, LessonAnswerIt)),
            ),
        };

        // The last step's question needs no link, because this summary is shown in that step.
        let link = match action {
            Some(label) if step < lesson.read_value().steps.len() => {
                Some(view! { <a href=format!("#step-{step}") on:click=retry>{label}</a> })
            }
            _ => None,
        };
        view! {
            <li>
                <b class=class role="img" aria-label=state>{mark}</b>
                <span>{inline(&prompt)}<small>{inline(&heading)}</small></span>
                {link}
            </li>
        }
    }
}
