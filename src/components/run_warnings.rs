//! Warnings and notes about a run, such as where the script's client library differs from the
//! simulated Java client.

use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_i18n::warnings::{WarningSeverity, script_warnings};
use highwater_lab::session::RunResult;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Lists the warnings of one severity: those of run A, then those that only run B has.
#[component]
pub fn RunWarnings(only: WarningSeverity) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    move || {
        let warnings_of = |result: &RunResult| script_warnings(text, &result.script, &result.run);
        let mut all = warnings_of(&lab.run.read());
        for mut warning in lab.run_b.get().iter().flat_map(|b| warnings_of(&b.result)) {
            if all.iter().all(|known| known.text != warning.text) {
                warning.text = say!(text, InRun, run = Side::B.letter(), text = warning.text);
                all.push(warning);
            }
        }

        all.into_iter()
            .filter(|warning| warning.severity == only)
            .map(|warning| {
                let (class, role) = match warning.severity {
                    WarningSeverity::Warning => ("lab-warning", "alert"),
                    WarningSeverity::Note => ("quiet", "note"),
                };
                view! { <p class=class role=role>{warning.text}</p> }
            })
            .collect_view()
    }
}
