//! Finds the errors that leave a widget without its author's run.
//!
//! A widget ignores an invalid attribute. But if that attribute was to choose the run, the session
//! falls back to the default scenario, which readers would take for the author's. The same goes
//! for a script without its invalid lines. The widget then shows only the error.

use highwater_core::scenario::Expected;
use highwater_i18n::Text;
use highwater_i18n::mistake::mistake;

use super::WidgetOptions;
use crate::link::v1::CONTENT_PARAMETERS;
use crate::link::widget::error_messages;
use crate::link::{self, LinkError};
use crate::session::Session;
use crate::session::outcomes::Outcomes;

/// Returns a sentence for each such error, or none if the widget has its run. `table` is its table
/// of outcomes, if any row is valid. Other errors are omitted, because they may be about the
/// default scenario.
pub fn missing_run_messages(
    text: &Text,
    session: &Session,
    options: &WidgetOptions,
    table: Option<&Outcomes>,
) -> Vec<String> {
    // A table has only valid rows.
    if table.is_none() && !session.errors().is_empty() {
        return session
            .errors()
            .iter()
            .map(|it| mistake(text, it))
            .collect();
    }

    let is_content = |name: &str| CONTENT_PARAMETERS.contains(&name);
    let places = link::read(&options.link).places;
    let names_run = places.iter().any(|(name, _)| is_content(name));

    let loses_run = |error: &&LinkError| {
        if names_run {
            return error.is_unknown_id();
        }
        let is_misspelled = error.instead.as_deref().is_some_and(is_content);
        is_misspelled || error.names_a_lesson() || (error.is_in_table() && table.is_none())
    };
    let mut errors: Vec<_> = options.mistakes.iter().filter(loses_run).cloned().collect();

    // The list of all ids would fill the figure.
    for error in errors.iter_mut().filter(|error| error.is_unknown_id()) {
        error.expected = Expected::Name;
    }
    error_messages(text, &errors)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn messages(query: &str) -> Vec<String> {
        let (mut session, mut options) = Session::of_widget(query);
        if session.wanted_recording().is_some() {
            session.reject_unknown_recording(&["lso-open-transaction"]);
            session.apply_widget_options(&mut options);
        }
        let table = Outcomes::new(&session, &mut options);
        assert!(
            options.mistakes.len() + session.errors().len() > 0,
            "{query}"
        );
        missing_run_messages(&Text::english(), &session, &options, table.as_ref())
    }

    #[test]
    fn an_unknown_id_is_the_only_error_and_lists_no_other_ids() {
        assert_eq!(
            messages("?scenario=split-brian&start=9000s&theme=blue"),
            [
                "scenario: found `split-brian`, expected an id from the list of scenarios. Did you mean `split-brain`?"
            ]
        );
    }

    #[test]
    fn a_widget_has_no_run_if_the_attribute_that_chooses_it_is_invalid() {
        for (query, part) in [
            ("?scenario=", "scenario"),
            ("?scenario=nope&rows=acks=1|acks=all", "scenario"),
            ("?scenario=nope&buttons=crash", "scenario"),
            ("?recording=nope", "recording"),
            ("?senario=state-e", "senario"),
            ("?scirpt=produce", "scirpt"),
            ("?lesson=five-states", "lesson"),
            ("?rows=scenario=nope", "rows[1]"),
        ] {
            let found = messages(query);
            let first = found.first();
            assert!(
                first.is_some_and(|it| it.starts_with(part)),
                "{query}: {found:?}"
            );
        }
    }

    #[test]
    fn a_widget_has_no_run_if_its_script_has_an_error() {
        let script = "?script=set_acks=1~0_cut_1_2~0_cut_1_3~10_produce~20_kil_1";
        for (query, word) in [
            (format!("{script}&v=1"), "kil"),
            (format!("{script}&question=lost&v=1"), "kil"),
            (format!("{script}&rows=acks=0|acks=all&v=1"), "kil"),
            ("?script=produce~kill_3&replicas=1,2&v=1".to_owned(), "3"),
        ] {
            let found = messages(&query);
            assert!(found.len() == 1 && found[0].contains(word), "{found:?}");
        }
    }

    #[test]
    fn other_errors_leave_the_run() {
        for query in [
            "?theme=blue",
            "?contrls=acks",
            "?scenario=state-e&scenario=nope",
            "?scenario=state-e&scirpt=produce",
            "?scenario=state-e&rows=acks=7",
            "?rows=scenario=nope|scenario=state-e",
            "?script=kil_1&rows=acks=1|scenario=state-e&v=1",
        ] {
            assert_eq!(messages(query), [""; 0], "{query}");
        }
    }
}
