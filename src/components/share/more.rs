//! The figure options in the "More" section of the Share dialog.

use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::style::Theme;
use highwater_diagram::view::TimelineView;
use highwater_i18n::{Locale, say};
use highwater_lab::link::widget::PredictionKind;
use highwater_lab::question::default_prompt;
use highwater_lab::snippet::FigureKind;
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown, EmbedFormCheckbox, EmbedFormTextField};
use super::use_share;
use crate::i18n::use_text;

#[component]
pub fn MoreOptions() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let form = share.form;
    let themes = [
        say!(text, EmbedThemeAuto),
        say!(text, ThemeLight),
        say!(text, ThemeDark),
    ];

    view! {
        <div class="share-fields" hidden=move || form.read().kind.is_lesson()>
            <EmbedFormTextField
                label=say!(text, EmbedCaption)
                field=|form| &mut form.figure.caption
            />
        </div>
        <div class="share-fields" hidden=move || form.read().kind != FigureKind::Table>
            <EmbedFormTextField
                label=say!(text, EmbedColumns)
                field=|form| &mut form.figure.columns
            />
        </div>
        <div class="share-fields" hidden=move || !form.read().has_diagram_options()>
            <DiagramOptions />
        </div>
        <FigurePartCheckboxes />
        <div class="share-pair">
            <Dropdown
                label=say!(text, Language)
                options=Locale::ALL.map(|locale| locale.name().to_owned()).into()
                selected=Signal::derive(move || Some(form.read().locale as usize))
                on_change=move |index: usize| form.write().set_locale(Locale::ALL[index], &share.translations.read_value())
            />
            <Dropdown
                label=say!(text, Theme)
                options=themes.into()
                selected=Signal::derive(move || Some(form.read().figure.theme as usize))
                on_change=move |index: usize| form.write().figure.theme = Theme::ALL[index]
            />
        </div>
        <EmbedFormTextField
            label=say!(text, EmbedHeightField)
            field=|form| &mut form.height
            placeholder=say!(text, EmbedHeightFits)
        />
        <div hidden=move || !form.read().platform.accepts_svg()>
            <EmbedFormCheckbox label=say!(text, EmbedSvg) field=|form| &mut form.svg />
        </div>
        <div class="share-fields" hidden=move || !form.read().platform.runs_scripts()>
            <EmbedFormCheckbox label=say!(text, EmbedPicture) field=|form| &mut form.picture />
            <EmbedFormCheckbox label=say!(text, EmbedTouch) field=|form| &mut form.load_on_touch />
        </div>
    }
}

fn figure_part_checkbox(part: FigurePart) -> impl IntoView {
    let share = use_share();
    let checked = Signal::derive(move || share.form.read().figure.parts.has(part));
    let on_change = move |on: bool| {
        let mut form = share.form.write();
        form.figure.set_part_visible(part, on);
        form.match_kind_to_diagrams(&share.session.read_value());
    };
    view! { <Checkbox label=part.label(use_text()) checked on_change /> }
}

#[component]
fn FigurePartCheckboxes() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let parts = Memo::new(move |_| {
        share
            .form
            .read()
            .hideable_parts(&share.session.read_value())
    });
    view! {
        <div class="share-fields" hidden=move || parts.read().is_empty()>
            <fieldset>
                <legend>{say!(text, EmbedParts)}</legend>
                {move || parts.get().into_iter().map(figure_part_checkbox).collect_view()}
            </fieldset>
        </div>
    }
}

#[component]
fn DiagramOptions() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let form = share.form;
    // A running cluster always has Charts, and plays from its start.
    let has_buttons = Memo::new(move |_| form.read().figure.has_buttons());
    let views = move || {
        let all = FigurePart::of(PartView::IN_SHOW_ATTRIBUTE);
        all.filter(|part| *part != FigurePart::Requests || !has_buttons.get())
            .map(figure_part_checkbox)
            .collect_view()
    };

    let offered = form.with_untracked(|it| it.offered_toggles(&share.session.read_value()));
    let toggles = offered.into_iter().map(|toggle| {
        let checked = Signal::derive(move || form.read().figure.controls.contains(&toggle));
        let on_change = move |on: bool| {
            let controls = &mut form.write().figure.controls;
            controls.retain(|other| *other != toggle);
            if on {
                controls.push(toggle);
            }
        };
        view! { <Checkbox label=toggle.label(text) checked on_change /> }
    });

    let timeline_views = TimelineView::ALL.map(|timeline_view| timeline_view.label(text));
    let choose_view = move |index: usize| {
        let mut form = form.write();
        form.timeline_view = TimelineView::ALL[index];
        form.match_kind_to_diagrams(&share.session.read_value());
    };

    // The first option is "no question", so each kind's option is at its index plus one.
    let mut questions = vec![say!(text, EmbedNoQuestion)];
    questions.extend(PredictionKind::ALL.map(|asks| default_prompt(asks, text)));
    let question = Signal::derive(move || {
        let asked = form.read().figure.question.clone();
        Some(asked.map_or(0, |(asks, _)| asks as usize + 1))
    });
    let ask = move |index: usize| {
        let asks = index.checked_sub(1).map(|place| PredictionKind::ALL[place]);
        form.write().figure.question = asks.map(|asks| (asks, String::new()));
    };

    view! {
        <fieldset><legend>{say!(text, EmbedViews)}</legend>{views}</fieldset>
        <Dropdown
            label=say!(text, TimelineStyle)
            options=timeline_views.into()
            selected=Signal::derive(move || Some(form.read().timeline_view as usize))
            on_change=choose_view
            attr:hidden=has_buttons
        />
        <fieldset><legend>{say!(text, EmbedToggles)}</legend>{toggles.collect_view()}</fieldset>
        <Dropdown
            label=say!(text, EmbedQuestion)
            options=questions
            selected=question
            on_change=ask
            attr:hidden=has_buttons
        />
        <div class="share-pair" hidden=has_buttons>
            <EmbedFormTextField
                label=say!(text, EmbedStart)
                field=|form| &mut form.start
                placeholder=say!(text, EmbedExample, value = "500ms")
            />
            <EmbedFormTextField
                label=say!(text, EmbedEnd)
                field=|form| &mut form.end
                placeholder=say!(text, EmbedExample, value = "1.5s")
            />
        </div>
    }
}
