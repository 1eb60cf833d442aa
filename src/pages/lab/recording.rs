//! The values that a real cluster reported, beside those of the model.

use highwater_i18n::{Key, say, step};
use highwater_lab::recording::comparison::{Row, compare};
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
    let (lab, text) = (use_lab(), use_text());
    let only_differences = RwSignal::new(false);
    move || {
        let recording = lab.with_content(|session| session.recording().cloned())?;
        let result = lab.run.get();
        let mut rows = compare(&recording, &result);
        let differ = rows.iter().filter(|row| !row.same()).count();
        let summary = match differ {
            0 => say!(text, AgainstSame, n = rows.len()),
            _ => say!(text, AgainstDiffers, differ = differ, n = rows.len()),
        };
        if differ > 0 && only_differences.get() {
            rows.retain(|row| !row.same());
        }
        let steps = step::steps(text, &result.run.scenario);
        let lines = rows
            .chunk_by(|a, b| a.step == b.step)
            .flat_map(|group| group.iter().enumerate());
        let lines = lines
            .map(|(index, row)| line(row, steps.get(row.step).filter(|_| index == 0).cloned()));
        Some(view! {
            <h2 class="h" id="recording-title">{say!(text, AgainstTitle, version = recording.kafka)}</h2>
            <p><b>{summary}</b>" "{say!(text, AgainstTimes, n = recording.times)}</p>
            <label hidden={differ == 0}><input type="checkbox" bind:checked=only_differences />{say!(text, AgainstOnly)}</label>
            <div class="data-table" tabindex="0" role="region" aria-labelledby="recording-title">
                <table>
                    <thead><tr>{COLUMNS.map(|key| view! { <th scope="col">{text.fill(key, &[])}</th> })}</tr></thead>
                    <tbody>{lines.collect_view()}</tbody>
                </table>
            </div>
        })
    }
}

fn line(row: &Row, step: Option<String>) -> impl IntoView + use<> {
    let same = row.same();
    view! {
        <tr>
            <td>{step}</td>
            <td translate="no"><code>{row.what.clone()}</code></td>
            <td translate="no"><code>{row.recorded.clone()}</code></td>
            <td translate="no" class:differs-mark=!same>{if same { "✓ " } else { "≠ " }}<code>{row.model.clone()}</code></td>
        </tr>
    }
}
