//! The controls for a widget's attributes.

use highwater_i18n::{Locale, say};
use highwater_lab::link::widget::{Asks, QUESTIONS, THEMES};
use highwater_lab::question::default_prompt;
use highwater_lab::snippet::EmbedForm;
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown, TextField};
use crate::i18n::use_text;

#[component]
pub fn WidgetOptions(form: RwSignal<EmbedForm>) -> impl IntoView {
    let (text, initial) = (use_text(), form.get_untracked());
    let views = [
        say!(text, PanelAcks),
        say!(text, PanelLag),
        say!(text, PanelVisibility),
        say!(text, ClusterName),
    ];
    let views = views.into_iter().enumerate().map(|(index, label)| {
        let checked = Signal::derive(move || form.read().views[index]);
        view! { <Checkbox label checked on_change=move |on| form.write().set_view(index, on) /> }
    });
    let toggles = [
        "acks",
        "min.insync.replicas",
        &say!(text, SettingUnclean),
        "ELR",
    ]
    .map(String::from);
    let toggles = toggles.into_iter().enumerate().map(|(index, label)| {
        let checked = Signal::derive(move || form.read().toggles[index]);
        view! { <Checkbox label checked on_change=move |on| form.write().toggles[index] = on /> }
    });
    let mut questions = vec![("", say!(text, EmbedNoQuestion))];
    questions.extend(
        QUESTIONS
            .iter()
            .copied()
            .zip(Asks::ALL.map(|asks| default_prompt(asks, text))),
    );
    let themes = [
        say!(text, EmbedThemeAuto),
        say!(text, ThemeLight),
        say!(text, ThemeDark),
    ];
    view! {
        <div class="embed-options">
            <fieldset><legend>{say!(text, EmbedViews)}</legend>{views.collect_view()}</fieldset>
            <fieldset><legend>{say!(text, EmbedToggles)}</legend>{toggles.collect_view()}</fieldset>
            <Dropdown
                label=say!(text, EmbedQuestion)
                options=questions
                initial=initial.question
                on_change=move |question| form.write().question = question
            />
            <div class="embed-row">
                <TextField
                    label=say!(text, EmbedStart)
                    placeholder=say!(text, EmbedExample, value = "500ms")
                    on_input=move |start| form.write().start = start
                />
                <TextField
                    label=say!(text, EmbedEnd)
                    placeholder=say!(text, EmbedExample, value = "1.5s")
                    on_input=move |end| form.write().end = end
                />
            </div>
            <TextField label=say!(text, EmbedCaption) on_input=move |caption| form.write().caption = caption />
            <div class="embed-row">
                <Dropdown
                    label=say!(text, Language)
                    options=Locale::ALL.map(|locale| (locale, locale.name().to_owned())).into()
                    initial=initial.locale
                    on_change=move |locale| form.write().locale = locale
                />
                <Dropdown
                    label=say!(text, Theme)
                    options=THEMES.iter().copied().zip(themes).collect()
                    initial=initial.theme
                    on_change=move |theme| form.write().theme = theme
                />
            </div>
        </div>
    }
}
