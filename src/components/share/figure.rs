//! The controls for the kind of figure and its main options. The other options are in `more.rs`.

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::part::Parts;
use highwater_i18n::say;
use highwater_lab::session::{naming, views};
use highwater_lab::snippet::{FigureKind, kind};
use leptos::prelude::*;

use super::fields::{Checkbox, Dropdown, EmbedFormCheckbox, EmbedFormTextField, TextField};
use super::table::TableRowsEditor;
use super::use_share;
use crate::i18n::use_text;
use crate::route::{Route, use_route};

const BROKER_NAME_RULE_ID: &str = "share-name-rule";

/// The SVG path data of a figure kind's icon, for a 24×18 view box.
fn icon_path(kind: FigureKind) -> &'static str {
    match kind {
        FigureKind::Step => "M2 4h8M2 9h8M2 14h5M14 3h8v12h-8z",
        FigureKind::Question => "M8 6a4 4 0 1 1 6 3.4c-1.3.8-2 1.3-2 2.6M12 15.5v.5",
        FigureKind::Lesson => "M12 4C9 2 6 2 2 2v12c4 0 7 0 10 2 3-2 6-2 10-2V2c-4 0-7 0-10 2v12",
        FigureKind::Story => "M2 3h1M7 3h15M2 9h1M7 9h11M2 15h1M7 15h14",
        FigureKind::Cluster => "M2 2h20v5H2zM7 2v5M12 2v5M17 2v5M2 11h10v5H2zM7 11v5",
        FigureKind::Charts => "M2 2v14h20M5 13h4V8h4V4h3v9h6",
        FigureKind::Messages => "M2 1v16M22 1v16M5 5h14l-3-2.5M19 13H5l3 2.5",
        FigureKind::Table => "M2 2h20v14H2zM2 7h20M2 11.5h20M9 2v14",
    }
}

#[component]
pub fn FigureKindPicker() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let route = use_route();

    let card = move |kind: FigureKind| {
        let choose = move |_| {
            share
                .form
                .write()
                .choose_kind(kind, &share.session.read_value())
        };
        view! {
            <label>
                <input
                    type="radio"
                    name="share-kind"
                    prop:checked=move || share.form.read().selected_kind() == Some(kind)
                    on:change=choose
                />
                <svg viewBox="0 0 24 18" aria-hidden="true"><path d=icon_path(kind) /></svg>
                {kind.name(text)}
            </label>
        }
    };

    let kinds = share.form.read_untracked().kinds();
    view! {
        <div class="share-heading">
            <h3 id="share-kinds">{say!(text, EmbedKind)}</h3>
            // Leaving the page would lose the draft.
            <a
                href=route.href(&Route::Gallery, text.locale())
                target="_blank"
                hidden=route == Route::Gallery
            >
                {say!(text, GalleryTitle)}
            </a>
        </div>
        <div class="share-kinds" role="radiogroup" aria-labelledby="share-kinds">
            {kinds.into_iter().map(card).collect_view()}
        </div>
    }
}

#[component]
pub fn FigureOptions() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let kind = Memo::new(move |_| share.form.read().kind);
    let has_buttons = Memo::new(move |_| share.form.read().figure.has_buttons());
    let set_breakable = move |is_on| {
        let session = share.session.read_value();
        share.form.write().set_breakable(is_on, &session);
    };
    let locale = Memo::new(move |_| share.form.read().locale);
    let has_traffic = share.session.read_value().scenario().has_traffic();
    let name = Signal::derive(move || naming::name(share.text.get(), &share.session.read_value()));

    view! {
        <div class="share-fields" hidden=move || kind.get().is_lesson()>
            <EmbedFormTextField
                label=say!(text, EmbedHeading)
                field=|form| &mut form.figure.heading
                placeholder=name
            />
            {move || match kind.get() {
                FigureKind::Cluster if !has_buttons.get() => {
                    Some(view! { <ClusterFigureOptions /> }.into_any())
                }
                // The editor reads the rows once, and another language may translate them.
                FigureKind::Table => Some(view! {
                    <For
                        each=move || [locale.get()]
                        key=|locale| *locale
                        children=|_| TableRowsEditor()
                    />
                }.into_any()),
                _ => None,
            }}
            <div class="share-checks" hidden=move || kind.get() == FigureKind::Table>
                <Checkbox
                    label=say!(text, EmbedAnswer)
                    checked=Signal::derive(move || share.form.read().figure.answer.is_shown())
                    on_change=move |is_on| share.form.write().set_answer_shown(is_on)
                />
                <Show when=move || share.form.read().has_story()>
                    <Checkbox
                        label=say!(text, EmbedOffsets)
                        checked=Signal::derive(move || share.form.read().shows_offsets())
                        on_change=move |is_on| share.form.write().set_offsets_shown(is_on)
                    />
                </Show>
                <Checkbox
                    label=say!(text, EmbedBreakable)
                    checked=has_buttons
                    disabled=!has_traffic
                    on_change=set_breakable
                />
                {(!has_traffic).then(|| view! { <p class="quiet">{say!(text, EmbedNeedsTraffic)}</p> })}
            </div>
            <DroppedTitles />
            <details class="share-words">
                <summary>{say!(text, EmbedOwnWords)}</summary>
                <div class="share-fields"><BrokerNameFields /><SceneTitleFields /></div>
            </details>
        </div>
    }
}

#[component]
fn BrokerNameFields() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let is_invalid = move |broker| share.form.read().figure.has_invalid_name(broker);
    let field = move |broker: BrokerId| {
        view! {
            <TextField
                label=say!(text, EmbedBrokerName, broker)
                value=Signal::derive(move || share.form.read().broker_name(broker))
                placeholder=broker.to_string()
                on_input=move |name| share.form.write().set_broker_name(broker, name)
                rule_id=BROKER_NAME_RULE_ID
                is_invalid=Signal::derive(move || is_invalid(broker))
            />
        }
    };

    let brokers = share.session.read_value().all_brokers();
    let fields = brokers.iter().copied().map(field).collect_view();
    let has_error = move || brokers.iter().copied().any(is_invalid);
    view! {
        <div class="share-names">{fields}</div>
        <p id=BROKER_NAME_RULE_ID class=move || if has_error() { "share-warning" } else { "quiet" }>
            {say!(text, EmbedBrokerNameRule)}
        </p>
    }
}

/// A field for each row of Story, with the generated title as its placeholder.
#[component]
fn SceneTitleFields() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let rows = Memo::new(move |_| {
        share
            .embed
            .read()
            .title_fields(&share.session.read_value(), share.text.get())
    });
    let row = move |index: usize| rows.read().get(index).cloned().unwrap_or_default();
    let set_title = move |index, title| {
        let session = share.session.read_value();
        share.form.write().set_scene_title(&session, index, title);
    };

    view! {
        <For each=move || 0..rows.read().len() key=|index| *index let:index>
            <TextField
                label=Signal::derive(move || say!(text, EmbedSceneTitle, name = row(index).row))
                value=Signal::derive(move || row(index).typed)
                placeholder=Signal::derive(move || row(index).generated)
                on_input=move |title| set_title(index, title)
            />
        </For>
    }
}

/// Quotes the titles whose rows an edit has removed, so that the author can use them again.
#[component]
fn DroppedTitles() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let titles = Memo::new(move |_| share.embed.read().dropped_titles().to_vec());
    let notice = move |title: String| {
        view! { <p class="share-warning" role="status">{say!(text, EmbedTitleDropped, title)}</p> }
    };
    move || titles.get().into_iter().map(notice).collect_view()
}

#[component]
fn ClusterFigureOptions() -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let (moments, options): (Vec<_>, _) = kind::playhead_choices(text, &share.session.read_value())
        .into_iter()
        .unzip();
    let moments = StoredValue::new(moments);
    let selected = Signal::derive(move || {
        let playhead = share.form.read().playhead?;
        moments.read_value().iter().position(|at| *at == playhead)
    });
    let on_change =
        move |index: usize| share.form.write().playhead = Some(moments.read_value()[index]);

    let mut parts = Parts::ALL;
    parts.tree = true;
    let can_be_tree = views::cluster_parts(&share.session.read_value(), parts).tree;

    view! {
        <Dropdown label=say!(text, EmbedMoment) options selected on_change />
        {can_be_tree.then(|| view! {
            <EmbedFormCheckbox
                label=say!(text, EmbedTree)
                field=|form| &mut form.figure.parts.tree
            />
        })}
    }
}
