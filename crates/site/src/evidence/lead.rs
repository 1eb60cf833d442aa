//! The top of the evidence page: a summary sentence, and one recorded run beside its simulation.

use highwater::i18n::use_text;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::trace::{Ack, LogEntry, Observation};
use highwater_evidence::claim::release_sort_key;
use highwater_evidence::history::{History, Moment, Replay};
use highwater_i18n::arg::record_range;
use highwater_i18n::step::describe_action;
use highwater_i18n::{Text, say};
use leptos::prelude::*;
use thousands::Separable;

use super::layout::recording_href;

/// The id of the recording that [`ExampleLogComparison`] shows.
pub const EXAMPLE_RECORDING_ID: &str = "acks-1-lost-on-crash.elr";

#[component]
pub fn AgreementSummary<'a>(replays: &'a [Replay]) -> impl IntoView + use<> {
    let text = use_text();
    let reports = || replays.iter().map(|replay| &replay.report);
    let values: usize = reports().map(|report| report.compared()).sum();
    let versions = || replays.iter().map(|replay| &replay.trace.kafka);
    let release_order = |release: &&String| release_sort_key(release);

    let sentence = say!(
        text,
        EvidenceAnswer,
        matching = reports().filter(|report| report.differing() == 0).count(),
        all = replays.len(),
        oldest = versions()
            .min_by_key(release_order)
            .cloned()
            .unwrap_or_default(),
        newest = versions()
            .max_by_key(release_order)
            .cloned()
            .unwrap_or_default(),
        values = values.separate_with_commas()
    );
    view! { <p class="evidence-answer">{sentence}</p> }
}

/// A table of a real cluster's logs beside the model's, with a row for each recorded change of
/// logs, leader or running brokers.
#[component]
pub fn ExampleLogComparison<'a>(replay: &'a Replay) -> impl IntoView + use<> {
    let text = use_text();
    let shown_state = |moment: &Moment| {
        let state = &moment.state;
        (state.logs.clone(), state.leader, state.running.clone())
    };
    let recorded = &replay.recorded.moments;
    let model = &replay.model.moments;
    let changes = (1..recorded.len())
        .filter(|at| shown_state(&recorded[*at]) != shown_state(&recorded[at - 1]));

    let rows = changes.map(|at| {
        view! {
            <tr>
                <th scope="row">{describe_moment(text, &replay.recorded, at)}</th>
                <td><ReplicaLogs state=&recorded[at].state /></td>
                <td><ReplicaLogs state=&model[at].state /></td>
            </tr>
        }
    });

    view! {
        <figure class="evidence-example">
            <table>
                <thead>
                    <tr>
                        <th scope="col">{say!(text, TimelineStory)}</th>
                        <th scope="col">
                            {say!(text, EvidenceReal, version = replay.trace.kafka)}
                        </th>
                        <th scope="col">{say!(text, EvidenceModel)}</th>
                    </tr>
                </thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
            <figcaption>
                {say!(text, EvidenceExample)}" "
                <a href=recording_href(&replay.trace.id)>{say!(text, EvidenceOpenExample)}</a>
            </figcaption>
        </figure>
    }
}

/// Returns the row heading for `history.moments[at]`: a new ack, else a new leader, else the
/// script's actions.
fn describe_moment(text: &Text, history: &History, at: usize) -> String {
    let before = &history.moments[at - 1].state;
    let moment = &history.moments[at];
    let acks = moment.state.acks.iter();
    let mut acked = acks
        .filter(|(id, ack)| matches!(ack, Ack::Success(_)) && before.acks.get(*id) != Some(ack));
    if let Some(sent) = acked.find_map(|(id, _)| history.sent.get(id)) {
        let records = record_range(sent.first, sent.records);
        return say!(text, EvidenceAcked, records, acks = sent.acks);
    }

    if let Some(Some(leader)) = moment.state.leader
        && moment.state.leader != before.leader
    {
        return say!(text, TimelineElection, broker = leader);
    }

    let steps = moment
        .actions
        .iter()
        .map(|action| describe_action(text, action, None));
    say!(
        text,
        TimelineStep,
        step = steps.collect::<Vec<_>>().join("; ")
    )
}

#[component]
fn ReplicaLogs<'a>(state: &'a Observation) -> impl IntoView + use<> {
    let text = use_text();
    let is_down = |broker: BrokerId| {
        state
            .running
            .as_ref()
            .is_some_and(|up| !up.contains(broker))
    };

    let line = |(&broker, log): (&BrokerId, &Vec<LogEntry>)| {
        let hw = state.hw.get(&broker).map_or(0, |hw| hw.0);
        let cells = (0..).zip(log).map(|(offset, entry)| {
            let name = entry.record.map(|record| format!("m{record}"));
            view! { <span class="evidence-record" class:committed={offset < hw}>{name}</span>" " }
        });
        let role = if is_down(broker) {
            Some(say!(text, ClusterDown))
        } else {
            (state.leader == Some(Some(broker))).then(|| say!(text, ClusterLeader))
        };

        view! {
            <div class="evidence-log" class:down=is_down(broker)>
                <b>
                    <span class="unseen">{say!(text, ClusterBroker, broker)}</span>
                    <span aria-hidden="true">{broker.to_string()}</span>
                </b>" "
                {cells.collect_view()}
                <small>{role}</small>
            </div>
        }
    };
    state.logs.iter().map(line).collect_view()
}
