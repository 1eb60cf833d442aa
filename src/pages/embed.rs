//! The widget that other sites show in a frame. It uses no storage, and the reader's changes do not
//! reach its URL.

mod diagrams;
mod errors;
mod layout;
mod short_answer;
mod state;
mod table;

use highwater_diagram::part::FigurePart;
use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::export::{missing_retries, shared_settings};
use highwater_lab::figure::{AnswerLength, SceneTitles};
use highwater_lab::link::widget::{Height, NARROW_BREAKPOINT, caption_lines};
use highwater_lab::question;
use highwater_lab::session::{Session, naming};
use highwater_lab::toggle::Toggle;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::{assets, root};
use crate::components::clamp::Clamp;
use crate::components::lab_link::LabLink;
use crate::components::playback::Playback;
use crate::components::prevention::PreventedByLine;
use crate::components::question::Question;
use crate::components::records::RecordsTable;
use crate::components::run_key::RunKey;
use crate::components::run_warnings::RunWarnings;
use crate::components::running_cluster::RunningCluster;
use crate::components::timelines::charts::HasChips;
use crate::components::timelines::scroll;
use crate::components::toggles::{Published, Toggles};
use crate::components::verdict::Verdict;
use crate::i18n::{Localized, use_language, use_run_text, use_text};
use crate::store::use_lab;
use diagrams::Diagrams;
use errors::Errors;
use short_answer::FigureAnswer;
pub use state::Widget;
use table::OutcomeTableView;

/// With more records than this, "Show all" leaves their table folded.
const MAX_LISTED_RECORDS: usize = 20;

/// The root component of the embedded widget.
#[component]
pub fn EmbedPage(
    /// The session and options to show, as returned by [`Widget::load`].
    widget: Widget,
) -> impl IntoView {
    provide_context(widget.lab);
    provide_context(Published(widget.original));
    widget.connect();
    let language = use_language();

    provide_context(widget.options.read_value().figure.parts);
    provide_context(Memo::new(move |_| {
        let figure = &widget.options.read_value().figure;
        widget.lab.with_content(|it| figure.record_offsets(it))
    }));
    provide_scene_titles(widget);
    let is_table = widget.outcomes.read_value().is_some();
    let has_buttons = widget.options.read_value().figure.has_buttons();
    let has_run = widget.has_run(language.text());
    let title = Memo::new(
        move |_| match widget.options.read_value().figure.heading.as_str() {
            "" if !has_run => say!(language.text(), WidgetNoRun),
            "" => naming::name(language.text(), &widget.original.read_value()),
            heading => heading.to_owned(),
        },
    );
    Effect::new(move || document().set_title(&format!("{} · Highwater", title.get())));

    let root = NodeRef::new();
    let [wide, narrow] = widget.collapsed_heights();
    let content = move || {
        let heading = view! { <h1>{title}<ReleaseLabel widget /></h1> };
        if has_buttons {
            // The caption says what to press, so it comes first.
            return view! {
                <div class="widget-head">{heading}<OpenInLab widget /></div>
                <Caption widget />
                <RunningContent widget />
            }
            .into_any();
        }

        let body = if is_table {
            view! { <OutcomeTableView widget /> }.into_any()
        } else {
            view! { <Content widget /> }.into_any()
        };
        view! {
            <div class="widget-title">{heading}<RunKey /></div>
            {body}
            <Footer widget can_expand=!is_table />
            <Caption widget />
        }
        .into_any()
    };

    view! {
        <main
            id="main"
            class=layout::root_classes(widget, root)
            node_ref=root
            style=format!("--wide:{wide}px;--narrow:{narrow}px")
            aria-label=title
        >
            <Localized>
                <Errors widget />
                {has_run.then(content)}
            </Localized>
        </main>
    }
}

/// Provides the author's titles for Story's rows. They describe the published run, so a reader's
/// change of a setting takes them away.
fn provide_scene_titles(widget: Widget) {
    let figure = &widget.options.read_value().figure;
    let titles = SceneTitles::new(use_text(), &widget.original.read_value(), figure);
    provide_context(Memo::new(move |_| {
        if widget.is_changed() {
            SceneTitles::default()
        } else {
            titles.clone()
        }
    }));
}

#[component]
fn RunningContent(widget: Widget) -> impl IntoView {
    let options = widget.options.get_value();
    let figure = options.figure;
    let has_logs = options.height == Height::Content && figure.parts.has(FigurePart::Cluster);

    view! {
        <RunningCluster
            original=widget.original
            buttons=figure.buttons
            toggles=figure.controls
            parts=figure.parts
            has_answer=figure.answer.is_shown()
            has_hints=true
            has_logs
        >
            <Credit widget />
        </RunningCluster>
    }
}

#[component]
fn Content(widget: Widget) -> impl IntoView {
    let lab = widget.lab;
    let text = use_text();
    let figure = widget.options.get_value().figure;
    let at_question = lab.select(|session| session.until() == Some(session.playhead()));
    let note = Signal::derive(move || at_question.get().then(|| say!(text, LessonWaiting)));
    let has_few_records = move || lab.run.read().verdict.records.len() <= MAX_LISTED_RECORDS;
    if figure.answer == AnswerLength::Why {
        provide_context(HasChips);
    }
    let asking = lab.select(|session| session.question().is_some());
    // On a phone, Play can be a screen below the row that it starts with.
    let reveal_story = move |event: MouseEvent| {
        let speed_menu = event_target::<Element>(&event).closest("select");
        if lab.peek(Session::playing)
            && !matches!(speed_menu, Ok(Some(_)))
            && root::matches_media(&format!("(width < {NARROW_BREAKPOINT}px)"))
        {
            scroll::reveal_in_host(&[
                ".st-row[aria-current]:not([hidden])",
                ".st-row:not(.st-head, [hidden])",
            ]);
        }
    };

    view! {
        {move || asking.get().then(Settings)}
        <Prediction widget />
        {(!figure.controls.is_empty()).then(|| view! {
            <Toggles which=figure.controls names_run=true attr:hidden=asking />
        })}
        <RunWarnings only=WarningSeverity::Warning />
        {(figure.answer == AnswerLength::Full).then(|| view! { <Verdict /><Clamp><PreventedByLine /></Clamp> })}
        {figure.answer.is_one_result().then(|| view! { <FigureAnswer length=figure.answer /> })}
        <Diagrams parts=figure.parts expanded=widget.expanded />
        {figure.parts.has(FigurePart::Player).then(|| view! { <Playback note on:click=reveal_story /> })}
        <Show when=move || widget.expanded.get() && !asking.get() && !lab.is_live.get()>
            <details class="widget-details" open=has_few_records>
                <summary>{say!(text, WidgetDetails)}</summary>
                <RecordsTable />
            </details>
        </Show>
        <details
            class="widget-details widget-notes"
            hidden=move || figure.answer != AnswerLength::Full && !widget.expanded.get()
        >
            <summary>{say!(text, WidgetNotes)}</summary>
            <RunWarnings only=WarningSeverity::Note />
        </details>
    }
}

/// The author's caption. It may be false once the reader has changed a setting, so it then gets a
/// label, unless it is a running cluster's, which says what to press.
#[component]
fn Caption(widget: Widget) -> impl IntoView {
    let text = use_text();
    let caption = widget.options.read_value().figure.caption.clone();
    if caption.is_empty() {
        return None;
    }

    let is_task = widget.options.read_value().figure.has_buttons();
    let label = move || {
        (!is_task && widget.is_changed())
            .then(|| view! { <small>{say!(text, CaptionOriginal)}</small> })
    };
    let lines = caption_lines(&caption)
        .into_iter()
        .map(|line| view! { <p>{line}</p> });
    Some(view! { <div class="widget-caption">{label}{lines.collect_view()}</div> })
}

/// Shows a label such as "Kafka 0.10" if all the runs simulate the same older release.
#[component]
fn ReleaseLabel(widget: Widget) -> impl IntoView {
    move || {
        let name = naming::non_default_release_name(widget.shared_release()?)?;
        Some(view! { " "<small>{name}</small> })
    }
}

/// The settings that decide the answer to an open question, read-only.
#[component]
fn Settings() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let items = move || {
        let pairs =
            lab.with_content(|session| shared_settings(text, &session.runs().collect::<Vec<_>>()));
        pairs
            .into_iter()
            .map(|pair| view! { <li>{pair}</li> })
            .collect_view()
    };
    view! { <ul class="widget-settings" aria-label=say!(text, WidgetSettings)>{items}</ul> }
}

#[component]
fn Prediction(widget: Widget) -> impl IntoView {
    let text = use_text();
    let run_text = use_run_text();
    move || {
        let prompt = widget.prompt.get()?;
        let question =
            question::Question::about_run(prompt.asks, &widget.lab.run.get(), &run_text.get());
        Some(view! {
            <Question
                id="prediction"
                question
                prompt=move || prompt.wording(text)
                response=widget.response
            />
        })
    }
}

#[component]
fn Footer(widget: Widget, can_expand: bool) -> impl IntoView {
    let expanded = widget.expanded;
    let text = use_text();
    view! {
        <p class="widget-footer">
            <button
                type="button"
                class="btn widget-all"
                hidden=!can_expand
                aria-expanded=move || expanded.get().to_string()
                on:click=move |_| expanded.set(!expanded.get())
            >
                {move || if expanded.get() { say!(text, WidgetShowLess) } else { say!(text, WidgetShowAll) }}
            </button>
            <OpenInLab widget />
            <Credit widget />
        </p>
    }
}

#[component]
fn OpenInLab(widget: Widget) -> impl IntoView {
    let text = use_text();
    let address =
        move |session: &Session| assets::lab_link(&widget.lab_link(session, text.locale().tag()));
    assets::lab_link("")
        .map(|_| view! { <LabLink lab=widget.lab address label=say!(text, OpenInLab) /> })
}

/// Names the release, and the settings without which the figure would mislead.
#[component]
fn Credit(widget: Widget) -> impl IntoView {
    let lab = widget.lab;
    let text = use_text();

    // The cluster view depends on `acks` but does not name it, so name it here unless a toggle
    // does.
    let figure = widget.options.read_value().figure.clone();
    let names_acks = figure.parts.has(FigurePart::Cluster)
        && figure.parts.has(FigurePart::Settings)
        && !figure.controls.contains(&Toggle::Acks);
    let acks = move || {
        let is_named = names_acks && lab.run_b.read().is_none();
        is_named.then(|| Toggle::Acks.describe(text, &lab.settings.read()) + " · ")
    };

    let retries = Memo::new(move |_| match &*widget.outcomes.read_value() {
        // A table names it in its line of settings.
        Some(_) if figure.parts.has(FigurePart::Settings) => None,
        Some(table) => missing_retries(&table.results()),
        None => lab.with_content(|session| missing_retries(&session.runs().collect::<Vec<_>>())),
    });

    view! {
        <span class="widget-credit">
            {acks}
            {move || retries.get().map(|setting| setting + " · ")}
            {move || match widget.shared_release() {
                Some(release) => view! {
                    <span class:widget-wide-only=move || retries.read().is_some()>"Highwater · "</span>
                    {format!("Kafka {release}")}
                }.into_any(),
                None => "Highwater".into_any(),
            }}
        </span>
    }
}
