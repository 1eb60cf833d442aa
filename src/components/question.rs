//! A prediction question. In static HTML, a `<details>` element and the style sheet grade it
//! without scripts.

use highwater_i18n::arg::list;
use highwater_i18n::{Text, say};
use highwater_lab::question::{self as model, Mode, Response};
use leptos::prelude::*;
use leptos::{ev, html};

use crate::browser::{IS_IN_BROWSER, focus, scroll};
use crate::components::inline_code::inline;
use crate::i18n::use_text;

#[derive(Clone, Copy)]
struct QuestionForm {
    question: StoredValue<model::Question>,
    /// The indexes of the selected choices, or of all choices in the reader's order.
    picks: RwSignal<Vec<usize>>,
    /// The submitted answer. `picks` can change only while this is `None`.
    response: RwSignal<Option<Response>>,
    /// Whether the reader submitted without choosing an answer.
    incomplete: RwSignal<bool>,
    status: NodeRef<html::Div>,
    is_playing_outcome: Signal<bool>,
}

impl QuestionForm {
    fn is_answered(self) -> bool {
        self.response.read().is_some()
    }

    fn shows_feedback(self) -> bool {
        self.is_answered() && !self.is_playing_outcome.get()
    }

    /// The label of a choice, without the backticks that mark code.
    fn plain_label(self, index: usize) -> String {
        self.question.read_value().choices[index]
            .label
            .replace('`', "")
    }

    /// Lists the labels of `picks` for use in a sentence.
    fn describe(self, picks: &[usize], text: &Text) -> String {
        let question = self.question.read_value();
        let labels: Vec<_> = question
            .choices
            .iter()
            .enumerate()
            .filter(|(index, _)| picks.contains(index))
            .map(|(_, choice)| choice.label.clone())
            .collect();
        if labels.is_empty() {
            say!(text, QuestionNone)
        } else {
            list(text, labels)
        }
    }

    fn submit(self) {
        let picks = self.picks.get_untracked();
        if let Some(answer) = self.question.read_value().answer_of(&picks) {
            self.respond(Response::Picked(answer));
        } else {
            self.incomplete.set(true);
            scroll::reveal(self.status);
        }
    }

    fn respond(self, response: Response) {
        self.incomplete.set(false);
        self.response.set(Some(response));

        // The pressed button is about to be hidden.
        if let Some(status) = self.status.get_untracked() {
            focus::in_place(&status);
        }
    }
}

/// Asks a question and grades the answer.
#[component]
pub fn Question(
    /// The element id, which must be unique in the page. It is also the `name` of the inputs.
    #[prop(into)]
    id: String,
    /// The choices and the solution.
    question: model::Question,
    #[prop(into)] prompt: ViewFn,
    /// `None` until the reader answers.
    response: RwSignal<Option<Response>>,
    /// The indexes of the selected choices. For an ordering question, it lists all choices in the
    /// reader's order. Pass this if the parent also changes the selection.
    #[prop(optional)]
    picks: Option<RwSignal<Vec<usize>>>,
    /// Replaces the default instruction.
    #[prop(optional_no_strip)]
    hint: Option<String>,
    /// Delays the feedback while the run plays to its outcome.
    #[prop(optional, into)]
    is_playing_outcome: Signal<bool>,
    /// Submits the answer when it notifies, in place of the question's own button.
    #[prop(optional_no_strip)]
    submit: Option<Trigger>,
    /// Replaces the label of the button that submits the answer.
    #[prop(optional_no_strip)]
    action: Option<String>,
    /// Leaves it to the parent to scroll to the grade, and to offer another try.
    #[prop(optional)]
    grades_only: bool,
    /// More feedback, shown with the solution.
    #[prop(optional)]
    children: Option<ChildrenFn>,
) -> impl IntoView {
    let text = use_text();
    let mode = question.mode;
    let picks = picks.unwrap_or_else(|| RwSignal::new(question.initial_picks()));
    if let Some(Response::Picked(saved)) = response.get_untracked() {
        picks.set(question.picks_of(&saved));
    }
    let form = QuestionForm {
        question: StoredValue::new(question),
        picks,
        response,
        incomplete: RwSignal::new(false),
        status: NodeRef::new(),
        is_playing_outcome,
    };
    Effect::watch(
        move || picks.track(),
        move |_, _, _| form.incomplete.set(false),
        false,
    );
    if let Some(submit) = submit {
        Effect::watch(move || submit.track(), move |_, _, _| form.submit(), false);
    }

    let graded = Memo::new(move |_| form.shows_feedback());
    let reveal = move |graded: &bool, _: Option<&bool>, _| {
        if *graded && !grades_only {
            scroll::reveal(form.status);
        }
    };
    Effect::watch(move || graded.get(), reveal, false);

    let hint = hint.unwrap_or_else(|| match mode {
        Mode::One => say!(text, QuestionHintOne),
        Mode::Many => say!(text, QuestionHintMany),
        Mode::Order => say!(text, QuestionHintOrder),
    });
    let choices = match mode {
        Mode::Order if IS_IN_BROWSER => view! { <SortableChoices form /> }.into_any(),
        Mode::Order => view! { <StaticOrderChoices form /> }.into_any(),
        Mode::One | Mode::Many => view! { <ChoiceInputs form name=id.clone() /> }.into_any(),
    };

    let choices_id = format!("{id}-choices");
    let fieldset = NodeRef::<html::Fieldset>::new();
    let explanation = move || children.as_ref().map(|children| children());
    let feedback = if IS_IN_BROWSER {
        let label = action.unwrap_or_else(|| say!(text, QuestionCheck));
        let submit_label = submit.is_none().then_some(label);
        view! {
            <AnswerStatus form />
            {move || graded.get().then(&explanation)}
            <QuestionButtons form fieldset submit_label offers_retry=!grades_only />
        }
        .into_any()
    } else {
        view! { <StaticFeedback form>{explanation()}</StaticFeedback> }.into_any()
    };

    view! {
        <div
            class="question"
            class:question-graded=graded
            class:question-scriptless=!IS_IN_BROWSER
            id=id
        >
            <fieldset
                id=choices_id
                node_ref=fieldset
                tabindex="-1"
                disabled=move || form.is_answered()
            >
                <legend>{prompt.run()}</legend>
                <p class="quiet question-hint">{hint}</p>
                {choices}
            </fieldset>
            {feedback}
        </div>
    }
}

#[component]
fn ChoiceInputs(form: QuestionForm, name: String) -> impl IntoView {
    let text = use_text();
    let question = form.question.get_value();
    let mode = question.mode;
    let solution = question.picks_of(&question.solution);
    let none = question.none_pick().map(|_| model::Choice {
        label: say!(text, QuestionNone),
        reason: String::new(),
    });
    let choices = question.choices.into_iter().chain(none);

    // Not a <form>: a sandbox without allow-forms blocks submission.
    let submit_on_enter = move |event: ev::KeyboardEvent| {
        if event.key() == "Enter" {
            form.submit();
        }
    };

    let choices = choices.enumerate().map(|(index, choice)| {
        let choose = move |event: ev::Event| {
            let question = form.question.read_value();
            question.pick(&mut form.picks.write(), index, event_target_checked(&event));
        };
        let is_correct = solution.contains(&index);
        let is_picked = move || form.picks.read().contains(&index);

        // The style sheet shows this paragraph if the choice was a mistake.
        let static_feedback = (!IS_IN_BROWSER).then(|| static_reason(text, mode, &choice));

        view! {
            <label
                class:question-picked=is_picked
                class:question-solution=move || is_correct && form.shows_feedback()
            >
                <input
                    type=if mode == Mode::Many { "checkbox" } else { "radio" }
                    name=name.clone()
                    value=index
                    data-correct=is_correct
                    prop:checked=is_picked
                    on:change=choose
                    on:keydown=submit_on_enter
                />
                <span>{inline(&choice.label)}</span>
            </label>
            {static_feedback}
        }
    });

    view! { <div class="question-choices">{choices.collect_view()}</div> }
}

/// The feedback on one choice, for a page without scripts.
fn static_reason(text: &Text, mode: Mode, choice: &model::Choice) -> impl IntoView + use<> {
    let chosen = (mode == Mode::One).then(|| say!(text, QuestionChosen, answer = choice.label));
    let feedback = text.sentences(chosen.into_iter().chain([choice.reason.clone()]));
    view! { <p class="question-reason">{inline(feedback.trim_end())}</p> }
}

#[component]
fn SortableChoices(form: QuestionForm) -> impl IntoView {
    let text = use_text();
    let announcement = RwSignal::new(String::new());
    let label = move |index: usize| form.plain_label(index);

    let shift = move |index: usize, by: isize, button: web_sys::HtmlElement| {
        let mut picks = form.picks.write();
        if let Some(from) = picks.iter().position(|pick| *pick == index) {
            let to = from.saturating_add_signed(by).min(picks.len() - 1);
            picks.swap(from, to);
            announcement.set(format!("{}: {}", to + 1, label(index)));
        }
        // Moving an element drops its focus.
        request_animation_frame(move || drop(button.focus()));
    };

    let button = move |index: usize, by: isize, name: String| {
        let on_key = move |event: ev::KeyboardEvent| {
            let by = match event.key().as_str() {
                "ArrowUp" => -1,
                "ArrowDown" => 1,
                _ => return,
            };
            event.prevent_default();
            shift(index, by, event_target(&event));
        };
        let on_click = move |event: ev::MouseEvent| shift(index, by, event_target(&event));
        view! {
            <button class="btn" aria-label=name on:click=on_click on:keydown=on_key>
                {if by < 0 { "↑" } else { "↓" }}
            </button>
        }
    };

    let sortable = move || {
        view! {
            <ol class="question-order">
                <For each=move || form.picks.get() key=|index| *index let:index>
                    <li>
                        <span>{inline(&form.question.read_value().choices[index].label)}</span>
                        {button(index, -1, say!(text, QuestionEarlier, name = label(index)))}
                        {button(index, 1, say!(text, QuestionLater, name = label(index)))}
                    </li>
                </For>
            </ol>
        }
    };

    view! {
        <Show when=move || form.shows_feedback() fallback=sortable><CorrectOrder form /></Show>
        <p class="unseen" aria-live="polite">{announcement}</p>
    }
}

/// Replaces the reader's list once it is graded, and says where the reader put each misplaced
/// event.
#[component]
fn CorrectOrder(form: QuestionForm) -> impl IntoView {
    let text = use_text();
    let question = form.question.get_value();
    let picks = match form.response.get_untracked() {
        Some(Response::Picked(picks)) => picks,
        _ => Vec::new(),
    };

    let rows = question
        .solution
        .iter()
        .enumerate()
        .map(|(position, index)| {
            let chosen = picks.iter().position(|pick| pick == index);
            let note = chosen.filter(|chosen| *chosen != position).map(|chosen| {
                view! { " "<small>{say!(text, QuestionChosenPosition, n = chosen + 1)}</small> }
            });
            view! { <li>{inline(&question.choices[*index].label)}{note}</li> }
        });
    view! { <ol class="question-sorted">{rows.collect_view()}</ol> }
}

/// Renders an ordering question without JavaScript: the reader selects a position for each event.
#[component]
fn StaticOrderChoices(form: QuestionForm) -> impl IntoView {
    let text = use_text();
    let model::Question {
        choices, solution, ..
    } = form.question.get_value();
    let shown = form.question.read_value().initial_picks();

    let rows = shown.into_iter().enumerate().map(|(row, index)| {
        let choice = &choices[index];
        let positions = solution.iter().enumerate().map(|(position, right)| {
            view! {
                <option selected={position == row} data-correct={*right == index}>
                    {position + 1}
                </option>
            }
        });
        let position = solution.iter().take_while(|right| **right != index).count();
        view! {
            <li>
                <span>
                    {inline(&choice.label)}" "
                    <small>{say!(text, QuestionPosition, n = position + 1)}</small>
                </span>
                <select class="field" aria-label=form.plain_label(index) data-choice=index>
                    {positions.collect_view()}
                </select>
                <p class="question-reason">{inline(&choice.reason)}</p>
            </li>
        }
    });

    view! { <ol class="question-order">{rows.collect_view()}</ol> }
}

#[component]
fn QuestionButtons(
    form: QuestionForm,
    fieldset: NodeRef<html::Fieldset>,
    submit_label: Option<String>,
    offers_retry: bool,
) -> impl IntoView {
    let text = use_text();
    let retry = move |_| {
        form.response.set(None);
        if let Some(fieldset) = fieldset.get() {
            request_animation_frame(move || drop(fieldset.focus()));
        }
    };

    view! {
        <div class="question-actions" hidden=move || form.is_answered()>
            {submit_label.map(|label| view! {
                <button class="btn main" on:click=move |_| form.submit()>{label}</button>
            })}
            <button class="btn plain" on:click=move |_| form.respond(Response::Revealed)>
                {say!(text, QuestionReveal)}
            </button>
        </div>
        <div class="question-actions" hidden=move || !offers_retry || !form.shows_feedback()>
            <button class="btn plain" on:click=retry>{say!(text, QuestionRetry)}</button>
        </div>
    }
}

#[component]
fn AnswerStatus(form: QuestionForm) -> impl IntoView {
    let text = use_text();
    let content = move || match form.response.get() {
        None => form
            .incomplete
            .get()
            .then(|| say!(text, QuestionIncomplete))
            .into_any(),
        Some(_) if form.is_playing_outcome.get() => say!(text, QuestionPlaying).into_any(),
        Some(Response::Revealed) => view! { <SolutionText form /> }.into_any(),
        Some(Response::Picked(picks)) => graded_answer(text, form, &picks),
    };
    view! {
        <div class="question-status" role="status" tabindex="-1" node_ref=form.status>
            {content}
        </div>
    }
}

/// The grade for `picks`, the reason for each mistake, and the solution.
fn graded_answer(text: &Text, form: QuestionForm, picks: &[usize]) -> AnyView {
    let question = form.question.get_value();
    let reasons: Vec<_> = question
        .mistakes(picks)
        .into_iter()
        .filter_map(|index| question.choices.get(index))
        .map(|choice| choice.reason.clone())
        .filter(|reason| !reason.is_empty())
        .collect();

    let correct = question.is_correct(picks);
    let chosen = if correct || question.mode == Mode::Order {
        None
    } else {
        Some(say!(
            text,
            QuestionChosen,
            answer = form.describe(picks, text)
        ))
    };
    if reasons.is_empty() {
        return view! { <Grade correct /><SolutionText form chosen /> }.into_any();
    }

    // After the solution, a reply such as "That is the offset of m3" would seem to describe the
    // solution.
    let reply = text.sentences(chosen.into_iter().chain(reasons));
    view! {
        <Grade correct />
        <span>{inline(&reply)}" "</span>
        <p class="question-reason"><SolutionText form /></p>
    }
    .into_any()
}

#[component]
fn StaticFeedback(form: QuestionForm, children: Children) -> impl IntoView {
    view! {
        <details class="question-static">
            <summary class="btn main">{say!(use_text(), QuestionCheckStatic)}</summary>
            <div class="question-status">
                <Grade correct=true />
                <Grade correct=false />
                <SolutionText form />
            </div>
            {children()}
        </details>
    }
}

#[component]
fn Grade(correct: bool) -> impl IntoView {
    let text = use_text();
    let (class, label) = if correct {
        ("question-right", say!(text, QuestionRight))
    } else {
        ("question-wrong", say!(text, QuestionWrong))
    };
    view! { <strong class=class>{label}" "</strong> }
}

#[component]
fn SolutionText(
    form: QuestionForm,
    /// A sentence that names the reader's wrong answer.
    #[prop(optional_no_strip)]
    chosen: Option<String>,
) -> impl IntoView {
    let text = use_text();
    let question = form.question.get_value();
    let solution = match question.mode {
        Mode::Order => say!(text, QuestionOrder),
        Mode::One | Mode::Many => say!(
            text,
            QuestionSolution,
            answer = form.describe(&question.solution, text)
        ),
    };
    view! { <span>{inline(&text.sentences(chosen.into_iter().chain([solution])))}</span> }
}
