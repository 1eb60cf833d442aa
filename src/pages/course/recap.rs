//! The recap pages: one after the core lessons and one after the whole course. A recap shows the
//! score, the missed or skipped questions, the takeaways and, if it has one, a printable settings
//! summary.

use highwater_i18n::say;
use highwater_lessons::address::{ReturnPage, query_for_step};
use highwater_lessons::content::{Card, Entry, QuestionSolution, Recap, RecapScope};
use leptos::prelude::*;

use super::index::DoneBadge;
use super::progress::use_progress;
use super::prose::{NextLink, Prose, inline};
use crate::i18n::use_text;

#[component]
pub fn RecapPage(recap: Recap) -> impl IntoView {
    let text = use_text();
    let Recap {
        scope,
        lessons,
        card,
        next,
    } = recap;
    let has_card = card.is_some();
    let entries: Vec<Entry> = lessons.iter().map(|(entry, _)| entry.clone()).collect();
    let takeaways = lessons.into_iter().map(|(entry, takeaway)| {
        let href = format!("../{}/", entry.slug);
        view! {
            <li>
                <a href=href>{inline(&entry.title)}</a>" "
                <DoneBadge entry />
                <p>{inline(&takeaway)}</p>
            </li>
        }
    });

    view! {
        <main id="main" class="course recap" class:recap-printable=has_card>
            <header>
                <h1>{scope.title(text)}</h1>
                <p class="course-intro">{say!(text, RecapIntro)}</p>
            </header>
            <RecapResults scope entries />
            <section>
                <h2>{say!(text, RecapTakeaways)}</h2>
                <ol class="recap-takeaways">{takeaways.collect_view()}</ol>
            </section>
            {card.map(|card| view! { <SettingsCard card /> })}
            <NextLink link=next recommend=true />
        </main>
    }
}

#[component]
fn RecapResults(scope: RecapScope, entries: Vec<Entry>) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    let content = move || {
        let progress = progress.with(Clone::clone);
        let right: usize = entries.iter().map(|entry| progress.score(entry)).sum();
        let all: usize = entries.iter().map(|entry| entry.questions.len()).sum();
        let done = entries
            .iter()
            .filter(|entry| progress.is_done(&entry.slug))
            .count();

        let missed = entries.iter().flat_map(|entry| {
            let questions = progress.questions_to_retry(entry).into_iter();
            questions
                .map(|solution| view! { <MissedQuestion scope entry=entry.clone() solution /> })
        });
        let missed: Vec<_> = missed.collect();

        view! {
            <p class="recap-score">{say!(text, LessonScore, n = right, all = all)}</p>
            <p class="quiet">{say!(text, CourseLessonsDone, n = done, all = entries.len())}</p>
            <h2>{say!(text, RecapMissed)}</h2>
            {missed.is_empty().then(|| view! { <p>{say!(text, RecapNoneMissed)}</p> })}
            <ul class="lesson-results">{missed}</ul>
        }
    };
    view! { <section class="lesson-score lesson-live">{content}</section> }
}

#[component]
fn MissedQuestion(scope: RecapScope, entry: Entry, solution: QuestionSolution) -> impl IntoView {
    let progress = use_progress();
    let slug = entry.slug;
    let step = solution.step;
    let href = format!(
        "../{slug}/{}",
        query_for_step("", step, Some(ReturnPage::Recap(scope)))
    );
    let forget = move |_| progress.update(|progress| progress.respond(&slug, step, None));

    view! {
        <li>
            <span>
                {inline(&solution.prompt)}
                <small>{inline(&entry.title)}" · "{inline(&solution.heading)}</small>
            </span>
            <a href=href on:click=forget>{say!(use_text(), LessonRetry)}</a>
        </li>
    }
}

/// The printable summary of settings. When the page is printed, CSS hides everything else.
#[component]
fn SettingsCard(card: Card) -> impl IntoView {
    let sections = card.sections.into_iter().map(|(heading, html)| {
        view! { <div><h3>{inline(&heading)}</h3><Prose html /></div> }
    });
    // Ignore a failure, because the reader can still use the browser's Print command.
    let print = |_| drop(window().print());

    view! {
        <section id="settings" class="recap-card" aria-labelledby="settings-title">
            <h2 id="settings-title">{inline(&card.title)}</h2>
            <p class="quiet">{inline(&card.description)}</p>
            <div class="recap-settings">{sections.collect_view()}</div>
            <button class="btn lesson-live" on:click=print>{say!(use_text(), RecapPrint)}</button>
        </section>
    }
}
