//! The options under "More".

use highwater_diagram::view::Style;
use highwater_i18n::{Locale, say};
use highwater_lab::link::widget::{Asks, QUESTIONS, THEMES};
use highwater_lab::question::default_prompt;
use highwater_lab::snippet::Kind;
use highwater_lab::toggle::Toggle;
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown, Switch, TextField};
use super::use_share;
use crate::i18n::use_text;

#[component]
pub fn MoreOptions() -> impl IntoView {
    let (form, text) = (use_share().form, use_text());
    let themes = [
        say!(text, EmbedThemeAuto),
        say!(text, ThemeLight),
        say!(text, ThemeDark),
    ];
    view! {
        <div class="share-fields" hidden=move || form.read().kind.is_lesson()>
            <TextField label=say!(text, EmbedCaption) field=|form| &mut form.caption />
        </div>
        <div class="share-fields" hidden=move || form.read().kind != Kind::Table>
            <TextField label=say!(text, EmbedRows) field=|form| &mut form.rows />
            <TextField label=say!(text, EmbedColumns) field=|form| &mut form.columns />
        </div>
        <div class="share-fields" hidden=move || !form.read().has_diagram_options()><DiagramOptions /></div>
        <Parts />
        <div class="share-pair">
            <Dropdown
                label=say!(text, Language)
                options=Locale::ALL.map(|locale| locale.name().to_owned()).into()
                selected=Signal::derive(move || Some(form.read().locale as usize))
                on_change=move |index: usize| form.write().locale = Locale::ALL[index]
            />
            <Dropdown
                label=say!(text, Theme)
                options=themes.into()
                selected=Signal::derive(move || THEMES.iter().position(|theme| *theme == form.read().theme))
                on_change=move |index: usize| form.write().theme = THEMES[index]
            />
        </div>
        <TextField label=say!(text, EmbedHeightField) field=|form| &mut form.height placeholder=say!(text, EmbedHeightFits) />
        <div hidden=move || !form.read().platform.accepts_svg()>
            <Switch label=say!(text, EmbedSvg) field=|form| &mut form.svg />
        </div>
        <div class="share-fields" hidden=move || !form.read().platform.runs_scripts()>
            <Switch label=say!(text, EmbedPicture) field=|form| &mut form.picture />
            <Switch label=say!(text, EmbedTouch) field=|form| &mut form.load_on_touch />
        </div>
    }
}

#[component]
fn Parts() -> impl IntoView {
    let (form, text) = (use_share().form, use_text());
    let parts = Memo::new(move |_| form.read().parts(text));
    let part = move |(name, label): (&'static str, String)| {
        let checked = Signal::derive(move || !form.read().hide.iter().any(|hidden| hidden == name));
        view! { <Checkbox label checked on_change=move |on| form.write().set_part(name, on) /> }
    };
    view! {
        <div class="share-fields" hidden=move || parts.read().is_empty()>
            <fieldset><legend>{say!(text, EmbedParts)}</legend>{move || parts.get().into_iter().map(part).collect_view()}</fieldset>
        </div>
    }
}

#[component]
fn DiagramOptions() -> impl IntoView {
    let (form, text) = (use_share().form, use_text());
    let views = [
        say!(text, PanelAcks),
        say!(text, PanelLag),
        say!(text, PanelVisibility),
        say!(text, ClusterName),
        say!(text, KindRequests),
    ];
    let views = views.into_iter().enumerate().map(|(index, label)| {
        let checked = Signal::derive(move || form.read().views[index]);
        view! { <Checkbox label checked on_change=move |on| form.write().set_view(index, on) /> }
    });
    let toggles = Toggle::ALL.into_iter().enumerate().map(|(index, toggle)| {
        let checked = Signal::derive(move || form.read().toggles[index]);
        view! { <Checkbox label=toggle.label(text) checked on_change=move |on| form.write().toggles[index] = on /> }
    });
    const STYLES: [Style; 3] = [Style::Story, Style::Steps, Style::Charts];
    let styles = [
        say!(text, StoryName),
        say!(text, TimelineSteps),
        say!(text, TimelineCharts),
    ];
    let mut questions = vec![say!(text, EmbedNoQuestion)];
    questions.extend(Asks::ALL.map(|asks| default_prompt(asks, text)));
    let question = Signal::derive(move || {
        let place = QUESTIONS.iter().position(|q| *q == form.read().question);
        Some(place.map_or(0, |place| place + 1))
    });
    let ask = move |index: usize| {
        form.write().question = index.checked_sub(1).map_or("", |place| QUESTIONS[place]);
    };
    view! {
        <fieldset><legend>{say!(text, EmbedViews)}</legend>{views.collect_view()}</fieldset>
        <Dropdown
            label=say!(text, TimelineStyle)
            options=styles.into()
            selected=Signal::derive(move || STYLES.iter().position(|style| *style == form.read().style))
            on_change=move |index: usize| form.write().style = STYLES[index]
        />
        <fieldset><legend>{say!(text, EmbedToggles)}</legend>{toggles.collect_view()}</fieldset>
        <Dropdown label=say!(text, EmbedQuestion) options=questions selected=question on_change=ask />
        <div class="share-pair">
            <TextField label=say!(text, EmbedStart) field=|form| &mut form.start placeholder=say!(text, EmbedExample, value = "500ms") />
            <TextField label=say!(text, EmbedEnd) field=|form| &mut form.end placeholder=say!(text, EmbedExample, value = "1.5s") />
        </div>
    }
}
