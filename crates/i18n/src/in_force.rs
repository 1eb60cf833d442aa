//! Notes on settings that have no effect, or whose effect differs from their configured value.

use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::Batch;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::value::{Action, Produce, Scenario};
use highwater_core::sim::Run;

use super::Text;
use crate::say;

/// One note for each setting that is ignored or capped. ELR is on by default, so it gets a note only
/// if the script `names_elr`.
pub fn not_in_force(text: &Text, run: &Run, names_elr: bool) -> Vec<String> {
    let scenario = &run.scenario;
    let settings = &scenario.settings;
    let mut sentences = Vec::new();
    if every_call_has_acks(scenario) {
        sentences.push(say!(text, NoteAcks));
    }

    // Idempotence is on and the release has it, but `acks`, `retries` or the limit of requests in
    // flight conflicts with it.
    if settings.idempotence && settings.rules.idempotence && !settings.idempotence_in_force() {
        if settings.acks == Acks::All && settings.retries > 0 {
            let limit = settings.idempotent_in_flight_limit();
            sentences.push(say!(text, NoteIdempotenceInFlight, limit));
        } else if !settings.idempotence_by_default || has_duplicate(run) {
            // A user who tries acks=1 needs to hear of this default only if its absence caused a
            // problem.
            sentences.push(say!(text, NoteIdempotence));
        }
    }

    if names_elr && settings.elr && !settings.elr_enabled() {
        sentences.push(say!(text, NoteElr, version = settings.release_name()));
    }

    let min = settings.effective_min_isr(settings.min_insync_replicas);
    if min != settings.min_insync_replicas {
        sentences.push(say!(text, NoteMinIsr, min));
    }
    sentences
}

/// Whether any replica ends with the same batch twice.
fn has_duplicate(run: &Run) -> bool {
    run.last().cluster().brokers.iter().any(|broker| {
        let mut batches = broker.log.batches().iter().filter_map(Batch::records);
        let mut seen = Set::new();
        batches.any(|records| !seen.insert(records.start))
    })
}

/// Whether the script has produce steps and each sets its own `acks`. Resends inherit `acks`, so
/// they are ignored.
fn every_call_has_acks(scenario: &Scenario) -> bool {
    let mut calls = scenario.steps.iter().filter_map(|step| match &step.action {
        Action::Produce(Produce {
            acks,
            retry_of: None,
            ..
        }) => Some(acks.is_some()),
        Action::Traffic(_) => Some(false),
        _ => None,
    });
    calls
        .next()
        .is_some_and(|first| first && calls.all(|own| own))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use highwater_core::scenario::{names, parse};
    use highwater_core::sim;

    #[test]
    fn a_setting_without_effect_is_said_and_one_in_force_is_not() {
        let text = Text::english();
        let said = |pairs: &[(&str, &str)]| {
            let mut scenario = Scenario::default();
            names::set_all(&mut scenario.settings, pairs).expect("settings");
            not_in_force(
                &text,
                &sim::run(&scenario),
                pairs.iter().any(|it| it.0 == "elr"),
            )
        };
        assert_eq!(said(&[("acks", "all")]), Vec::<String>::new());
        let with = |retries| {
            said(&[
                ("acks", "all"),
                ("enable.idempotence", "true"),
                ("retries", retries),
            ])
        };
        assert_eq!(with("3"), Vec::<String>::new());
        assert_matches!(&with("0")[..], [one] if one.contains("enable.idempotence"));
        let old = said(&[("version", "3.7"), ("elr", "true")]);
        assert!(
            old.iter().any(|sentence| sentence.contains("3.7")),
            "{old:?}"
        );
    }

    #[test]
    fn idempotence_that_is_only_a_default_gets_a_note_only_after_a_duplicate() {
        let notes = |send: &str| {
            let scenario = parse(&format!("set client=java acks=1\nat 1s {send}\n"));
            not_in_force(
                &Text::english(),
                &sim::run(&scenario.expect("a good script")),
                false,
            )
            .concat()
        };
        assert_eq!(notes("produce"), "");
        assert!(notes("produce lose=response").starts_with("enable.idempotence"));
    }

    #[test]
    fn acks_that_every_produce_step_names_itself_are_said_to_have_no_effect() {
        let said = |script: &str| {
            let scenario = parse(script).expect("a good script");
            not_in_force(&Text::english(), &sim::run(&scenario), false).join(" ")
        };
        let own = "at 0 produce acks=1 id=a\nat 5 produce retry-of=a\n";
        assert!(said(own).starts_with("acks has no effect"), "{}", said(own));
        for other in ["at 0 kill 1\n", &format!("{own}at 9 produce\n")] {
            assert_eq!(said(other), "");
        }
    }
}
