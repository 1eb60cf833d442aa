//! The course index: the core path, "continue" and the chapters.

use highwater_i18n::say;
use highwater_lessons::content::{Chapter, Entry, RecapScope};
use leptos::prelude::*;

use super::progress::use_progress;
use super::prose::inline;
use crate::i18n::use_text;

#[component]
pub fn IndexPage(chapters: Vec<Chapter>) -> impl IntoView {
    let text = use_text();
    let entries: Vec<Entry> = chapters
        .iter()
        .flat_map(|chapter| chapter.entries.clone())
        .collect();
    let core: Vec<Entry> = entries.iter().filter(|entry| entry.core).cloned().collect();
    let chapters = chapters.into_iter().map(|chapter| {
        view! {
            <section class="course-chapter">
                <h2>{chapter.title}</h2>
                <ol>
                    {chapter.entries.into_iter().map(|entry| view! {
                        <Card entry />
                    }).collect_view()}
                </ol>
            </section>
        }
    });

    view! {
        <main id="main" class="course">
            <div class="course-top">
                <div>
                    <h1>{say!(text, CourseTitle)}</h1>
                    <p class="course-intro">{say!(text, CourseIntro)}</p>
                    <Resume entries />
                </div>
                {(!core.is_empty()).then(|| view! { <CorePath entries=core /> })}
            </div>
            {chapters.collect_view()}
            <RecapLink scope=RecapScope::Course />
        </main>
    }
}

#[component]
fn Resume(entries: Vec<Entry>) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    move || {
        let progress = progress.with(Clone::clone);
        let started = entries
            .iter()
            .any(|entry| progress.is_done(&entry.slug) || !progress.seen(&entry.slug).is_empty());
        let link = progress.resume(&entries).map(|(entry, step)| {
            let label = if started {
                say!(text, CourseContinue, name = entry.title)
            } else {
                say!(text, CourseStart, name = entry.title)
            };
            let href = step_href(&entry.slug, step);
            view! { <a class="btn main course-resume" href=href><span>{inline(&label)}</span></a> }
        });

        let [(lessons_done, lessons), (challenges_done, challenges)] =
            [false, true].map(|is_challenge| {
                let all = entries
                    .iter()
                    .filter(|entry| entry.is_challenge() == is_challenge);
                let done = all.clone().filter(|entry| progress.is_done(&entry.slug));
                (done.count(), all.count())
            });

        view! {
            {link}
            <p class="quiet">
                {say!(text, CourseLessonsDone, n = lessons_done, all = lessons)}" · "
                {say!(text, CourseChallengesDone, n = challenges_done, all = challenges)}
            </p>
        }
    }
}

#[component]
fn CorePath(entries: Vec<Entry>) -> impl IntoView {
    let text = use_text();
    let minutes: usize = entries.iter().map(|entry| entry.minutes).sum();
    let links = entries.into_iter().map(|entry| {
        view! { <li><EntryLink entry=entry.clone() />" "<ProgressBadge entry /></li> }
    });

    view! {
        <section class="course-core">
            <h2>{say!(text, CourseCorePath)}</h2>
            <p>{say!(text, CourseCoreIntro, n = minutes)}</p>
            <ol>{links.collect_view()}</ol>
            <RecapLink scope=RecapScope::Core />
        </section>
    }
}

#[component]
fn Card(entry: Entry) -> impl IntoView {
    let text = use_text();
    let challenge = entry.is_challenge();
    let tag = if challenge {
        Some(say!(text, Challenge))
    } else {
        entry.core.then(|| say!(text, CourseCore))
    };

    let topics = entry.topics.join(" · ");

    view! {
        <li class="course-card" class:course-challenge=challenge>
            <EntryLink entry=entry.clone() />
            <p>{inline(&entry.description)}</p>
            {(!topics.is_empty()).then(|| view! { <p class="course-topics">{topics}</p> })}
            <p class="course-meta">
                {tag.map(|tag| view! { <b class="course-tag">{tag}</b> })}
                {say!(text, CourseMinutes, n = entry.minutes)}
                <ProgressBadge entry />
            </p>
        </li>
    }
}

/// The link to a lesson or challenge. A started lesson opens at its place.
#[component]
fn EntryLink(entry: Entry) -> impl IntoView {
    let progress = use_progress();
    let title = inline(&entry.title);
    let href = move || {
        let place = progress.with(|progress| progress.place(&entry));
        step_href(&entry.slug, place.unwrap_or(1))
    };
    view! { <a href=href>{title}</a> }
}

fn step_href(slug: &str, step: usize) -> String {
    match step {
        1 => format!("{slug}/"),
        _ => format!("{slug}/?step={step}"),
    }
}

/// Shows where a started lesson resumes, or that it is done.
#[component]
fn ProgressBadge(entry: Entry) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    let done = view! { <DoneBadge entry=entry.clone() /> };
    let place = move || {
        let n = progress.with(|it| it.place(&entry).filter(|_| !it.is_done(&entry.slug)))?;
        Some(view! { <b class="course-place">{say!(text, CoursePlace, n, all = entry.steps)}</b> })
    };
    view! { {place}{done} }
}

#[component]
fn RecapLink(scope: RecapScope) -> impl IntoView {
    view! {
        <a class="btn course-recap" href=format!("{}/", scope.slug())>{scope.title(use_text())}</a>
    }
}

/// Shows the score and what is left, once every step of a lesson was opened or a challenge is
/// solved.
#[component]
pub fn DoneBadge(entry: Entry) -> impl IntoView {
    let text = use_text();
    let progress = use_progress();
    move || {
        let progress = progress.with(Clone::clone);
        if !progress.is_done(&entry.slug) {
            return None;
        }

        let n = progress.score(&entry);
        let all = entry.questions.len();
        let mut result = format!("✓ {}", say!(text, CourseDone));
        if progress.unanswered(&entry) < all {
            result += &format!(" · {}", say!(text, CourseScore, n, all));
        }

        let left = progress.left_to_try(&entry, text);
        Some(view! {
            <b class="course-done" class:course-missed={n < all}>{result}</b>" "
            <b class="course-left">{left}</b>
        })
    }
}
