//! The controls for the brokers' zones, the controller quorum and the client library.

use highwater_checker::{SettingOverrides, layout};
use highwater_core::clients::Client;
use highwater_core::scenario::Script;
use highwater_core::scenario::names::{CLIENT, VOTERS};
use highwater_i18n::{Text, say};
use highwater_summary::setting_names::RACK;
use leptos::prelude::*;

use super::form::{LabelledOptions, SelectField};
use crate::i18n::use_text;

/// The names of the settings that [`PlacementControls`] edits.
pub const SETTING_NAMES: [&str; 3] = [RACK, VOTERS, CLIENT];
const UNSET_OPTION: &str = "none";

#[component]
pub fn PlacementControls(query: RwSignal<SettingOverrides>) -> impl IntoView {
    let text = use_text();
    let cluster = Memo::new(move |_| query.read().cluster().unwrap_or_default());

    let zones = Signal::derive(move || zone_options(text, &cluster.read()));
    let voters = Signal::derive(move || voter_options(text, &cluster.read()));

    // Label the unset option with the producer defaults that then apply: the Java client's, or the
    // lab's if the URL has `defaults=lab`.
    let clients = Signal::derive(move || {
        let is_lab = query.read().has("defaults") && query.read().value("defaults") == "lab";
        let needs_java_id = is_lab || cluster.read().client() == Some(Client::Java);
        let option = |client: &Client| match client {
            Client::Java if !needs_java_id => (UNSET_OPTION.to_owned(), client.name().to_owned()),
            _ => (client.id().to_owned(), client.name().to_owned()),
        };
        let lab = is_lab.then(|| (UNSET_OPTION.to_owned(), say!(text, WhatIfLabClient)));
        lab.into_iter()
            .chain(Client::ALL.iter().map(option))
            .collect()
    });

    let control = move |name: &'static str, label: String, options: Signal<LabelledOptions>| {
        let value = Signal::derive(move || {
            cluster
                .read()
                .get(name)
                .unwrap_or_else(|| UNSET_OPTION.to_owned())
        });
        let on_change = Callback::new(move |value: String| {
            let value = Some(value.as_str()).filter(|value| *value != UNSET_OPTION);
            match (name, value) {
                (RACK, racks) => layout::set_zones(&mut query.write(), racks),
                (_, Some(value)) => query.write().set(name, value),
                (_, None) => query.write().remove(name),
            }
        });
        view! { <SelectField label options value on_change /> }
    };

    view! {
        {control(RACK, say!(text, WhatIfZones), zones)}
        {control(VOTERS, say!(text, WhatIfControllers), voters)}
        {control(CLIENT, say!(text, ClientDefaults), clients)}
    }
}

fn zone_options(text: &Text, cluster: &Script) -> LabelledOptions {
    let mut options = vec![(UNSET_OPTION.to_owned(), say!(text, WhatIfNoZones))];
    options.extend(layout::zone_choices(cluster));
    options
}

fn voter_options(text: &Text, cluster: &Script) -> LabelledOptions {
    let mut options = vec![
        (UNSET_OPTION.to_owned(), say!(text, WhatIfVotersNone)),
        (
            layout::voters_on_brokers(cluster),
            say!(text, WhatIfVotersBrokers),
        ),
    ];
    if layout::offers_dedicated_voters(cluster) {
        options.push((
            layout::dedicated_voters(cluster, 3),
            say!(text, WhatIfVotersThree),
        ));
        options.push((
            layout::dedicated_voters(cluster, 2),
            say!(text, WhatIfVotersTwo),
        ));
    }
    options
}
