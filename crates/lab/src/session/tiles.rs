//! The words of the answer's tiles, for run A and run B.

use highwater_i18n::answer::{Part, PartText, Severity, format_part};
use highwater_i18n::{Text, say};

use super::present::Present;
use super::{RunResult, Session};

/// The words of one tile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TileText {
    pub a: PartText,
    /// Run B's words, unless they are those of run A.
    pub b: Option<PartText>,
    /// Whether run B has another result. Words can differ by less, such as by a small duration.
    pub differs: bool,
}

impl Session {
    /// The tile of `part`. During live play, it describes the present.
    pub fn tile(&self, text: &Text, part: Part) -> TileText {
        let a = self.tile_of_run(text, &self.result, part);
        let compared = self.compared().map(|b| &*b.result);
        let b = compared
            .map(|b| self.tile_of_run(text, b, part))
            .filter(|b| *b != a);

        let is_ranked_apart = |b: &RunResult| b.answer().differs(self.result.answer(), part);
        let differs = b.is_some() && (self.is_live() || compared.is_some_and(is_ranked_apart));
        TileText { a, b, differs }
    }

    pub(crate) fn tile_of_run(&self, text: &Text, result: &RunResult, part: Part) -> PartText {
        let words = match self.present() {
            Some(now) => Present::new(text, result, now).tile(part),
            None => format_part(text, result.answer(), part),
        };
        if self.errors.is_empty() {
            return words;
        }

        // The run lacks the invalid lines. One of them may do harm, or prevent it.
        PartText {
            value: say!(text, AnswerIncomplete),
            note: match part {
                Part::Data => say!(text, TileScriptErrors),
                _ => String::new(),
            },
            severity: Severity::Neutral,
            ..words
        }
    }
}

#[cfg(test)]
mod tests {
    use highwater_summary::trial::SettingsChange;

    use super::*;
    use crate::session::outcomes::Outcomes;
    use crate::session::{Command, library};
    use crate::short_answer::ShortAnswer;

    fn data_line(session: &Session) -> String {
        let text = Text::english();
        session.tile(&text, Part::Data).a.line(&text)
    }

    #[test]
    fn every_tile_of_a_script_with_errors_is_unknown() {
        let mut typed = Session::of_script("produce");
        assert_eq!(data_line(&typed), "Data: nothing lost");
        typed.apply(Command::EditText("produce\nkil 1".to_owned()));

        let mut sessions = vec![typed];
        sessions.extend(
            [
                "?script=set_acks=1~produce~kil_1&v=1",
                "?script=produce~kil_1&b.acks=1&v=1",
                "?script=produce~kill_3&replicas=1,2&v=1",
                // Without its invalid line, each of these loses records.
                "?script=start_leader=1_isr=1,2,3~broker_1_log=0:6_hw=6~broker_2_log=0:6_hww=3~broker_3_log=0:6_hw=6~kill_1~.await-fenced_1&v=1",
                "?script=set_acks=1~pause-fetch_2,3~.produce~.resume-fech_2,3~after_1s_kill_1~.await-fenced_1&v=1",
                "?script=traffic_every_500ms_for_9s~1s_kil_1&at=5000&live=on&v=1",
            ]
            .map(Session::from_link),
        );
        for session in sessions {
            assert_eq!(data_line(&session), "Data: unknown (the script has errors)");
            for part in Part::ALL {
                let TileText { a, b, .. } = session.tile(&Text::english(), part);
                assert_eq!(
                    (a.value.as_str(), a.severity, b),
                    ("unknown", Severity::Neutral, None)
                );
            }
        }
    }

    #[test]
    fn an_error_hides_the_loss_and_its_cause_but_keeps_the_drawing() {
        let mut session = Session::from_link("?scenario=four-toggles&was.elr=on&v=1");
        let scenario = session.scenario().clone();
        assert!(data_line(&session).contains("m2") && session.flip().is_some());

        session.apply(Command::EditText("kil 1".to_owned()));
        let answer = ShortAnswer::for_lab(&Text::english(), &session);
        let unknown = "Data: unknown (the script has errors)".to_owned();
        assert_eq!(answer.results, [(unknown, Severity::Neutral)]);
        assert_eq!((answer.reason, answer.clients), Default::default());
        assert_eq!(*session.scenario(), scenario);
    }

    #[test]
    fn a_table_has_no_row_for_a_script_with_errors() {
        let query = "?script=produce~kil_1&rows=acks=1|scenario=state-a&v=1";
        let (session, mut options) = Session::of_widget(query);
        let table = Outcomes::new(&session, &mut options).expect("a row");
        assert_eq!(table.runs.len(), 1);
        assert_eq!(options.mistakes[0].part, "rows[1] script");
    }

    #[test]
    fn close_durations_are_both_shown() {
        let session = Session::from_link("?scenario=four-toggles-traffic&b.elr=on&v=1");
        let tile = session.tile(&Text::english(), Part::Reads);
        assert!(tile.a.value.contains("15.5"), "{tile:?}");
        assert!(tile.b.is_some_and(|b| b.value.contains("14.5")));
        assert!(!tile.differs);
    }

    #[test]
    fn a_tile_is_true_of_run_b() {
        let text = Text::english();
        for entry in test_sample::of(library::entries()) {
            let mut session = Session::new(entry.id);
            for (name, value) in [
                ("acks", "all"),
                ("acks", "1"),
                ("elr", "on"),
                ("elr", "off"),
            ] {
                session.apply(Command::StartComparison(SettingsChange::of(name, value)));
                let answer = session.compared().expect("run B").result.answer();
                for part in Part::ALL {
                    let TileText { a, b, .. } = session.tile(&text, part);
                    assert_eq!(b.unwrap_or(a), format_part(&text, answer, part));
                }
            }
        }
    }
}
