//! The values that a real cluster reported, beside those of the model.

use highwater_i18n::{Key, Text, say, step};
use highwater_lab::recording::RecordedValue;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

const COLUMNS: [Key; 4] = [
    Key::AgainstStep,
    Key::AgainstWhat,
    Key::AgainstRecorded,
    Key::AgainstModel,
];

#[component]
pub fn RecordingView() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let only_differences = RwSignal::new(false);

    move || {
        let recording = lab.with_content(|session| session.recording().cloned())?;
        let totals = recording.totals;
        let differ = totals.differing;
        let summary = match differ {
            0 => say!(text, AgainstSame, n = totals.compared),
            _ => say!(text, AgainstDiffers, differ = differ, n = totals.compared),
        };
        let omitted = (totals.omitted > 0).then(|| say!(text, AgainstOmitted, n = totals.omitted));
        let unobserved = (totals.unobserved_steps > 0)
            .then(|| say!(text, AgainstUnobserved, n = totals.unobserved_steps));

        let show_all = differ == 0 || !only_differences.get();
        let rows: Vec<_> = recording
            .rows
            .iter()
            .filter(|row| show_all || row.differs())
            .collect();
        let steps = step::steps(text, &lab.run.read().run.scenario);
        let label = |row: &RecordedValue| match row.step {
            Some(index) => steps.get(index).cloned().unwrap_or_default(),
            None => say!(text, AgainstStart),
        };
        // Only the first row of each step names the step.
        let lines = rows
            .chunk_by(|a, b| a.step == b.step)
            .flat_map(|group| group.iter().enumerate())
            .map(|(index, row)| recorded_value_row(text, row, (index == 0).then(|| label(row))));

        Some(view! {
            <h2 class="h" id="recording-title">
                {say!(text, AgainstTitle, version = recording.kafka)}
            </h2>
            <p>
                <b>{summary}</b>" "
                {say!(text, AgainstTimes, n = recording.times)}" "
                {omitted}" "
                {unobserved}
            </p>
            <label hidden={differ == 0}>
                <input type="checkbox" bind:checked=only_differences />{say!(text, AgainstOnly)}
            </label>
            <div class="data-table" tabindex="0" role="region" aria-labelledby="recording-title">
                <table>
                    <thead>
                        <tr>
                            {COLUMNS.map(|key| view! {
                                <th scope="col">{text.fill(key, &[])}</th>
                            })}
                        </tr>
                    </thead>
                    <tbody>{lines.collect_view()}</tbody>
                </table>
            </div>
        })
    }
}

fn recorded_value_row(
    text: &Text,
    row: &RecordedValue,
    step: Option<String>,
) -> impl IntoView + use<> {
    let differs = row.differs();
    let mark = match row.values {
        // A row without a name stands for a step at which the real cluster was not observed.
        None if row.name.is_empty() => say!(text, AgainstNotRead),
        None => say!(text, AgainstNotCompared),
        Some(_) if differs => "≠ ".to_owned(),
        Some(_) => "✓ ".to_owned(),
    };
    let code =
        |value: String| (!value.is_empty()).then(|| view! { <code translate="no">{value}</code> });
    let (recorded, model) = row.values.clone().unwrap_or_default();

    view! {
        <tr>
            <td>{step}</td>
            <td>{code(row.name.clone())}</td>
            <td>{code(recorded)}</td>
            <td class:differs-mark=differs>{mark}{code(model)}</td>
        </tr>
    }
}
