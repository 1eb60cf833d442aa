//! The current step, kept in sync with the URL and the saved progress.

use highwater_i18n::say;
use highwater_lessons::address::{self, Address, ReturnPage};
use highwater_lessons::content::Lesson;
use leptos::ev;
use leptos::prelude::*;

use crate::browser::observe::on_window;
use crate::browser::{IS_IN_BROWSER, focus, history, root};
use crate::i18n::use_text;
use crate::pages::course::is_framed;
use crate::pages::course::progress::{SavedProgress, use_progress};

#[derive(Clone, Copy)]
pub struct Navigator {
    pub lesson: StoredValue<Lesson>,
    address: RwSignal<Address>,
    progress: SavedProgress,
}

impl Navigator {
    pub fn new(lesson: Lesson) -> Navigator {
        let text = use_text();
        let progress = use_progress();
        if root::query() == "?resume" {
            let url = match untrack(|| progress.with(|it| it.place(&lesson.entry))) {
                Some(step @ 2..) => format!("?step={step}"),
                _ => location().pathname().unwrap_or_default(),
            };
            history::write(None, Some(&url), false);
        }

        let lesson = StoredValue::new(lesson);
        let read = move || {
            let hash = IS_IN_BROWSER.then(history::fragment).unwrap_or_default();
            Address::read(&root::query(), &hash, &lesson.read_value().steps, text)
        };
        let address = RwSignal::new(read());
        on_window(ev::popstate, move |_| {
            // The skip link changes the fragment too.
            if history::fragment() != "#main" {
                address.set(read());
            }
        });

        Effect::new(move || root::set_attribute("data-only", address.read().only.then_some("")));

        let navigator = Navigator {
            lesson,
            address,
            progress,
        };
        // The back button can restore this page after another lesson has become the current one.
        on_window(ev::pageshow, move |_| navigator.record_visit());
        navigator
    }

    /// Saves the current step in the reader's progress.
    pub fn record_visit(self) {
        let entry = &self.lesson.read_value().entry;
        let address = self.address.get_untracked();
        self.progress.update(|progress| {
            if address.names_step {
                progress.visit(entry, address.step);
            } else {
                progress.open(entry);
            }
        });
    }

    /// The steps whose visit has been recorded.
    pub fn seen(self) -> Vec<usize> {
        let slug = &self.lesson.read_value().entry.slug;
        untrack(|| self.progress.with(|progress| progress.seen(slug)))
    }

    /// The number of the current step, counted from 1. Reactive.
    pub fn step(self) -> usize {
        self.address.read().step
    }

    /// Whether the lesson fills its window, with the buttons in a bar at the bottom. A frame, a
    /// step that is shown alone and the static page have them inline.
    pub fn has_bar(self) -> bool {
        IS_IN_BROWSER
            && !is_framed()
            && self.address.try_with_untracked(|it| it.only) == Some(false)
    }

    pub fn opens_at_question(self) -> bool {
        self.address.read_untracked().at_question
    }

    pub fn error(self) -> Option<String> {
        self.address.read().error.clone()
    }

    /// The page that sent the reader here to retry a question, and to which Next returns. Reactive.
    pub fn return_page(self) -> Option<ReturnPage> {
        self.address.read().retry
    }

    /// Whether the reader has come back to the last step for the score, after retrying a question.
    pub fn opens_at_score(self) -> bool {
        let address = self.address.read_untracked();
        address.retry == Some(ReturnPage::Lesson)
            && address.step == self.lesson.read_value().steps.len()
    }

    /// Handles a click on a link to a step.
    pub fn follow_step_link(self, step: usize, retry: Option<ReturnPage>, event: &ev::MouseEvent) {
        // Leave it to the browser to open a new tab or window.
        if event.ctrl_key() || event.meta_key() || event.shift_key() {
            return;
        }
        event.prevent_default();

        let url = address::query_for_step(&root::query(), step, retry);
        history::write(None, Some(&url), true);

        self.address.set(Address {
            step,
            names_step: true,
            only: false,
            at_question: false,
            retry,
            error: None,
        });

        window().scroll_to_with_x_and_y(0.0, 0.0);
        focus::after_render(format!("heading-{step}"));
    }
}

/// A link to each step.
#[component]
pub fn StepList(navigator: Navigator, current: usize) -> impl IntoView {
    let text = use_text();
    let lesson = navigator.lesson.read_value();
    let seen = navigator.seen();

    let links = (1_usize..).zip(&lesson.steps).map(|(number, step)| {
        // Hide the heading of a later step that the reader has not seen, because it may reveal an
        // answer.
        let label = if number > current && !seen.contains(&number) {
            say!(text, LessonStepNumber, n = number, all = lesson.steps.len())
        } else {
            say!(
                text,
                LessonStepOf,
                n = number,
                all = lesson.steps.len(),
                name = step.heading.replace('`', "")
            )
        };
        view! {
            <li>
                <a
                    href=format!("#step-{number}")
                    title=label.clone()
                    aria-label=label.clone()
                    aria-current=(number == current).then_some("step")
                    class:lesson-seen=seen.contains(&number)
                    on:click=move |event| navigator.follow_step_link(number, None, &event)
                ></a>
            </li>
        }
    });

    view! {
        <ol class="lesson-steps" aria-label=say!(text, LessonSteps)>{links.collect_view()}</ol>
    }
}
