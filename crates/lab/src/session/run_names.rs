//! Names the runs of a comparison by the settings in which they differ.

use highwater_core::kafka::release::Release;
use highwater_diagram::side::Side;
use highwater_i18n::prevention::setting_label;
use highwater_i18n::{Text, say};

use super::run_result::RunResult;
use super::state::Session;
use crate::toggle::Toggle;

/// Describes run A and run B by the settings in which they differ, such as "Kafka 0.10" and
/// "Kafka 0.11". `None` outside a comparison.
pub fn differing_settings(text: &Text, session: &Session) -> Option<[String; 2]> {
    let compared = session.compared()?;
    let scripts = [&session.result().script, &compared.result.script];
    let changed = compared.changed_settings(scripts[0]);

    Some(Side::BOTH.map(|side| {
        let own = scripts[side].settings();
        let other = scripts[side.other()].settings();

        let mut labels = Vec::new();
        for (name, a, b) in &changed {
            let is_missing = Toggle::from_name(name)
                .is_some_and(|toggle| toggle.required_release(own).is_some());
            if !is_missing {
                labels.push(setting_label(text, name, [a, b][side]));
            }
        }

        // Another release can also add a toggle, or change its default.
        for toggle in Toggle::ALL {
            let is_shared = toggle.exists_in(other) && toggle.value(other) == toggle.value(own);
            let label = toggle.describe(text, own);
            if toggle.exists_in(own) && !is_shared && !labels.contains(&label) {
                labels.push(label);
            }
        }
        labels.join(", ")
    }))
}

/// Labels a run with its letter and its [`differing_settings`], as in "B: ELR on". Returns an
/// empty string outside a comparison.
pub fn run_name(text: &Text, session: &Session, side: Side) -> String {
    match differing_settings(text, session) {
        None => String::new(),
        Some(settings) if settings[side].is_empty() => side.letter().to_owned(),
        Some(settings) => format!("{}: {}", side.letter(), settings[side]),
    }
}

/// Says what A and B are, as in "A: acks=1 vs B: acks=all", or else that they do not differ. Empty
/// outside a comparison.
pub fn key_line(text: &Text, session: &Session) -> String {
    match differing_settings(text, session) {
        None => String::new(),
        Some([a, b]) if a == b => say!(text, ComparisonSameSettings),
        Some(_) => {
            let [a, b] = Side::BOTH.map(|side| run_name(text, session, side));
            format!("{a} {}", say!(text, Versus, value = b))
        }
    }
}

/// The Kafka release of `runs`, unless they differ in it.
pub fn shared_release<'a>(runs: impl IntoIterator<Item = &'a RunResult>) -> Option<Release> {
    let mut releases = runs.into_iter().map(|run| run.script.settings().release);
    let first = releases.next()?;
    releases.all(|other| other == first).then_some(first)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(settings: &str) -> String {
        let session = Session::from_link(&format!("?script=0_produce&{settings}&v=1"));
        key_line(&Text::english(), &session)
    }

    #[test]
    fn the_runs_are_named_by_what_differs() {
        for (settings, expected) in [
            ("acks=1", ""),
            ("acks=1&b.acks=all", "A: acks=1 vs B: acks=all"),
            ("elr=off&b.elr=on", "A: ELR off vs B: ELR on"),
            (
                "version=0.10&b.version=0.11",
                "A: Kafka 0.10 vs B: Kafka 0.11",
            ),
            ("b=a", "No setting in effect differs between A and B."),
        ] {
            assert_eq!(key(settings), expected);
        }
    }

    #[test]
    fn a_name_has_the_toggles_that_the_release_changes() {
        assert_eq!(
            key("version=3.9&b.version=4.4"),
            "A: Kafka 3.9 vs B: Kafka 4.4, ELR on"
        );
        assert_eq!(
            key("defaults=kafka&version=0.10&b.version=0.11"),
            "A: Kafka 0.10, Unclean election on vs B: Kafka 0.11, Unclean election off"
        );
    }

    #[test]
    fn no_name_claims_elr_for_a_release_without_it() {
        assert_eq!(key("version=0.10&b.elr=off"), key("b=a"));
        assert_eq!(
            key("elr=off&b.elr=on&b.version=3.9"),
            "A: ELR off, Kafka 4.4 vs B: Kafka 3.9"
        );
    }

    #[test]
    fn a_release_is_shared_only_if_both_runs_have_it() {
        let shared = |settings: &str| {
            let session = Session::from_link(&format!("?version=0.10&{settings}&v=1"));
            shared_release(session.runs()).map(|release| release.to_string())
        };
        assert_eq!(shared("b.acks=0").as_deref(), Some("0.10"));
        assert_eq!(shared("b.version=0.11"), None);
    }
}
