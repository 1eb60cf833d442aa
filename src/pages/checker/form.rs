//! The checker's controls. Each one edits a parameter of the query.

use highwater_checker::{SettingOverrides, layout};
use highwater_core::check::{Bounds, Fault, Property};
use highwater_core::kafka::release::Release;
use highwater_i18n::{kafka_names, say};
use highwater_lab::toggle::{Toggle, value_label};
use highwater_summary::setting_names::{IDEMPOTENCE, VERSION};
use leptos::prelude::*;

use super::placement::{self, PlacementControls};
use crate::components::segmented::Segmented;
use crate::components::term::Term;
use crate::i18n::use_text;

const COUNTS: &[&str] = &["1", "2", "3", "4", "5"];

/// Each setting with its glossary term and values.
const SETTINGS: [(&str, &str, &[&str]); 5] = [
    ("acks", "acks", &["0", "1", "all"]),
    ("min.insync.replicas", "min-isr", COUNTS),
    ("replication.factor", "replica", COUNTS),
    (
        "unclean.leader.election.enable",
        "unclean-election",
        &["false", "true"],
    ),
    ("eligible.leader.replicas", "elr", &["off", "on"]),
];

/// The options of a control, as `(value, label)` pairs.
pub type LabelledOptions = Vec<(String, String)>;

#[component]
pub fn SettingsForm(query: RwSignal<SettingOverrides>) -> impl IntoView {
    let text = use_text();
    let controls = SETTINGS.map(|(name, term, values)| {
        let (value, on_change) = bind(query, name);
        let label = match Toggle::from_name(name) {
            Some(toggle) => toggle.label(text),
            None => kafka_names::name(text, name),
        };
        let choices = values
            .iter()
            .map(|value| (value.to_string(), value_label(text, value)));
        let choices = Signal::stored(choices.collect());
        let heading = label.clone();
        view! {
            <div class="checker-setting">
                <Term id=term>{heading}</Term>
                <Segmented label options=options_including_value(value, choices) value on_change />
            </div>
        }
    });

    let versions = options_from_values(Release::all().rev());
    let lacks_elr = move || {
        query
            .read()
            .settings()
            .is_ok_and(|settings| settings.elr && !settings.elr_enabled())
    };

    // The URL may hold settings that have no control. They are listed, because they still apply.
    let others = move || {
        let has_control = |name: &str| {
            [VERSION, IDEMPOTENCE].contains(&name)
                || placement::SETTING_NAMES.contains(&name)
                || SETTINGS.iter().any(|(setting, ..)| *setting == name)
        };
        let query = query.get();
        let others = query.setting_pairs().filter(|(name, _)| !has_control(name));
        let list = kafka_names::settings(text, others);
        (!list.is_empty())
            .then(|| view! { <p class="quiet">{say!(text, CheckerAlsoSet, settings = list)}</p> })
    };

    view! {
        <section class="checker-settings" aria-label=say!(text, CheckerSettings)>
            {controls}
            <PlacementControls query />
            <Parameter query name=VERSION label=kafka_names::name(text, VERSION) options=versions />
            <Show when=lacks_elr><p class="quiet">{say!(text, CheckerNoElr)}</p></Show>
            {others}
        </section>
    }
}

#[component]
pub fn SearchForm(query: RwSignal<SettingOverrides>) -> impl IntoView {
    let text = use_text();
    let records = options_from_values(1..=Bounds::MOST_RECORDS);
    let epochs = options_from_values(1..=Bounds::MOST_EPOCHS);
    let meaning =
        move || Property::from_name(&query.read().value("property")).map(Property::meaning);

    view! {
        <div class="checker-form">
            <fieldset>
                <legend>{say!(text, CustomFaults)}</legend>
                {Fault::ALL.map(|fault| view! { <FaultBudget query fault /> })}
            </fieldset>
            <fieldset>
                <legend>{say!(text, CustomBounds)}</legend>
                <Parameter query name="records" label=say!(text, CustomRecords) options=records />
                <Parameter query name="epochs" label=say!(text, CustomEpochs) options=epochs />
                <Parameter query name=IDEMPOTENCE options=options_from_values([false, true]) />
                <Parameter
                    query
                    name="property"
                    label=say!(text, CustomProperty)
                    options=options_from_values(Property::ALL)
                />
                <p class="quiet" lang="en">{meaning}</p>
            </fieldset>
        </div>
    }
}

#[component]
fn FaultBudget(query: RwSignal<SettingOverrides>, fault: Fault) -> impl IntoView {
    let text = use_text();
    let label = match fault {
        Fault::Crash => say!(text, CustomCrash),
        Fault::PowerLoss => say!(text, CustomPowerLoss),
        Fault::CleanShutdown => say!(text, CustomCleanShutdown),
        Fault::Fence => say!(text, CustomFence),
        Fault::Bounce => say!(text, CustomBounce),
        Fault::BouncePowerLoss => say!(text, CustomBouncePowerLoss),
        Fault::Move => say!(text, CustomMove),
        Fault::Retry => say!(text, CustomRetry),
        Fault::LostFetchResponse => say!(text, CustomLostFetch),
        Fault::LostAlterPartitionResponse => say!(text, CustomLostAlterPartition),
    };

    let mut options = options_from_values(1..=3);
    options.insert(0, ("0".to_owned(), say!(text, CustomNever)));
    options.push(("unbounded".to_owned(), say!(text, CustomUnbounded)));

    let value = Signal::derive(move || query.read().fault(fault));
    let on_change = Callback::new(move |times: String| query.write().set_fault(fault, &times));
    view! { <SelectField label options value on_change /> }
}

#[component]
fn Parameter(
    query: RwSignal<SettingOverrides>,
    name: &'static str,
    options: LabelledOptions,
    #[prop(optional)] label: Option<String>,
) -> impl IntoView {
    let (value, on_change) = bind(query, name);
    view! { <SelectField label=label.unwrap_or_else(|| name.to_owned()) options value on_change /> }
}

#[component]
pub fn SelectField(
    label: String,
    #[prop(into)] options: Signal<LabelledOptions>,
    value: Signal<String>,
    on_change: Callback<String>,
) -> impl IntoView {
    let options = options_including_value(value, options);
    let option = move |(option, label): (String, String)| {
        let attribute = option.clone();
        view! {
            <option value=attribute prop:selected=move || value.get() == option>{label}</option>
        }
    };

    view! {
        <label class="checker-setting">
            <span>{label}</span>
            <select class="field" on:change=move |event| on_change.run(event_target_value(&event))>
                <For each=move || options.get() key=Clone::clone children=option />
            </select>
        </label>
    }
}

/// Returns the value of the parameter `name`, and a callback that sets it.
fn bind(
    query: RwSignal<SettingOverrides>,
    name: &'static str,
) -> (Signal<String>, Callback<String>) {
    let zones = StoredValue::new(layout::WantedZones::default());
    (
        Memo::new(move |_| query.read().value(name)).into(),
        Callback::new(move |value: String| match name {
            "replication.factor" => {
                layout::set_replication_factor(&mut query.write(), &value, &mut zones.write_value())
            }
            _ => query.write().set(name, &value),
        }),
    )
}

fn options_from_values(values: impl IntoIterator<Item = impl ToString>) -> LabelledOptions {
    values
        .into_iter()
        .map(|value| (value.to_string(), value.to_string()))
        .collect()
}

/// Appends `value` to `options` if it is missing, because the URL may set a value that the form
/// does not offer.
fn options_including_value(
    value: Signal<String>,
    options: Signal<LabelledOptions>,
) -> Signal<LabelledOptions> {
    Signal::derive(move || {
        let value = value.get();
        let mut options = options.get();
        if options.iter().all(|(option, _)| *option != value) {
            options.push((value.clone(), value));
        }
        options
    })
}
