//! The table of outcomes: a few runs, each with its answer. A widget's `rows` attribute lists them.

use highwater_core::kafka::message::Node;
use highwater_core::scenario::Expected;
use highwater_core::sim::Instant;
use highwater_i18n::answer::{self, Part, PartText};
use highwater_i18n::arg::isr_change;
use highwater_i18n::{Text, say};

use super::state::{CommandError, Session};
use super::{Command, naming};
use crate::link::widget::Options;
use crate::link::{self, Content, LinkError, Setting};
use crate::toggle::Toggle;

/// The largest number of rows. Each is a whole run.
pub const MAX_ROWS: usize = 12;

/// One run of a table.
#[derive(Clone, Debug)]
pub struct Row {
    /// The run, ready to show its story.
    pub session: Session,
    /// The author's name for the row. May be empty.
    label: String,
    /// Whether the row names its own scenario or script.
    has_content: bool,
    settings: Vec<Setting>,
}

/// Runs the rows of a widget. A row changes the settings of `base`, unless it names its own scenario or script. Invalid
/// rows are left out and added to the options' mistakes.
pub fn rows(base: &Session, options: &mut Options) -> Vec<Row> {
    let written = options.rows.split('|').map(str::trim);
    let written: Vec<&str> = written.filter(|row| !row.is_empty()).collect();
    if written.len() > MAX_ROWS {
        let (found, max) = (written.len().to_string(), MAX_ROWS as u64);
        let error = LinkError::new("rows", 0, &found, Expected::Number { min: 1, max });
        options.mistakes.push(error);
    }
    let mut rows = Vec::new();
    for (number, row) in (1..=MAX_ROWS).zip(written) {
        match Row::run(base, row) {
            Ok(row) => rows.push(row),
            Err(error) => options.mistakes.push(LinkError {
                part: format!("rows[{number}] {}", error.part).trim_end().into(),
                place: 0,
                ..error
            }),
        }
    }
    rows
}

/// The text of a table. A part of the answer that is alike in every row has no column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The part of the answer in each column, with its heading.
    pub columns: Vec<(Part, String)>,
    /// A sentence with the parts that have no column. May be empty.
    pub common: String,
}

impl Table {
    /// Chooses the columns for `rows`. The parts named in `hide` are left out, unless none would remain.
    pub fn new(text: &Text, rows: &[Row], hide: &[String]) -> Table {
        let is_alike = |part: &Part| {
            (rows.windows(2)).all(|pair| pair[0].cell(text, *part) == pair[1].cell(text, *part))
        };
        let mut parts = Part::ALL.to_vec();
        parts.retain(|part| !hide.iter().any(|hidden| hidden == name(*part)));
        if parts.is_empty() {
            parts = Part::ALL.to_vec();
        }
        let (mut alike, mut columns): (Vec<_>, Vec<_>) = parts.into_iter().partition(is_alike);
        if columns.is_empty() {
            std::mem::swap(&mut alike, &mut columns);
        }
        let lines = alike
            .iter()
            .map(|part| rows[0].cell(text, *part).line(text));
        let lines = lines.reduce(|a, b| say!(text, SceneAlso, a = a, b = b));
        Table {
            columns: columns
                .into_iter()
                .map(|part| (part, heading(text, part)))
                .collect(),
            common: lines.map_or_else(String::new, |list| say!(text, TableEveryRow, list = list)),
        }
    }

    /// The cells of a row, one for each column.
    pub fn cells(&self, text: &Text, row: &Row) -> Vec<PartText> {
        self.columns
            .iter()
            .map(|(part, _)| row.cell(text, *part))
            .collect()
    }
}

fn name(part: Part) -> &'static str {
    match part {
        Part::Data => "data",
        Part::Copies => "copies",
        Part::Writes => "writes",
        Part::Reads => "reads",
    }
}

fn heading(text: &Text, part: Part) -> String {
    match part {
        Part::Data => say!(text, AnswerData),
        Part::Copies => say!(text, TableCopies),
        Part::Writes => say!(text, AnswerWrites),
        Part::Reads => say!(text, AnswerReads),
    }
}

impl Row {
    /// Runs `LABEL: name=value name=value`. The label is optional.
    fn run(base: &Session, written: &str) -> Result<Row, LinkError> {
        let (label, parameters) = written.rsplit_once(": ").unwrap_or(("", written));
        let parameters: Vec<&str> = parameters.split_whitespace().collect();
        if let Some(word) = parameters.iter().find(|word| !word.contains('=')) {
            return Err(LinkError::new("", 0, word, Expected::NameAndValue));
        }
        let query = format!("?{}&v=1", parameters.join("&"));
        let read = link::read(&query);
        if let Some(mistake) = read.mistakes.into_iter().next() {
            return Err(mistake);
        }
        let has_content = read.places.iter().any(|(name, _)| name == "scenario");
        let mut session = match read.view.content {
            Content::Recording(_) => {
                let expected = Expected::OneOf(&["scenario", "script"]);
                return Err(LinkError::new("", 0, "recording", expected));
            }
            _ if has_content => open(&query)?,
            _ => with_settings(base, &read.view.settings)?,
        };
        session.apply(Command::CloseB);
        (session.messages, session.style) = (false, None);
        session.player.reset(false);
        session.set_window(Default::default());
        session.focus_on_outcome();
        Ok(Row {
            session,
            label: label.trim().to_owned(),
            has_content,
            settings: read.view.settings,
        })
    }

    /// The author's label, or else the row's scenario and settings.
    pub fn label(&self, text: &Text) -> String {
        if !self.label.is_empty() {
            return self.label.clone();
        }
        let name = self.has_content.then(|| naming::name(text, &self.session));
        let describe = |Setting { name, value }: &Setting| match Toggle::from_name(name) {
            Some(toggle) => toggle.describe(text, &self.session.scenario.settings),
            None => format!("{name}={value}"),
        };
        let parts = name.into_iter().chain(self.settings.iter().map(describe));
        parts.collect::<Vec<_>>().join(" · ")
    }

    /// The ISR at the start of the run, and at its end if it differs.
    pub fn isr(&self, text: &Text) -> String {
        let run = &self.session.result.run;
        let states = [Instant::default(), run.end()].map(|at| run.at(at));
        let [first, last] = states
            .each_ref()
            .map(|state| &state.cluster().controller.partition);
        let mut isr = isr_change(&first.isr, &last.isr);
        // Without ELR, the last member stays in the ISR while it is down.
        let is_down = |id| !states[1].cluster().is_up(Node::Broker(id));
        if !last.isr.is_empty() && last.isr.iter().all(is_down) {
            isr = say!(text, TableAllDown, value = isr);
        }
        match last.leader {
            Some(_) => isr,
            None => say!(text, AnswerNotes, a = isr, b = say!(text, ClusterNoLeader)),
        }
    }

    /// One part of the row's answer.
    pub fn cell(&self, text: &Text, part: Part) -> PartText {
        answer::cell(text, self.session.result.answer(), part)
    }
}

fn open(query: &str) -> Result<Session, LinkError> {
    let mut session = Session::from_link(query);
    let opened = session.opened.take();
    if let Some(mistake) = opened.iter().flat_map(|opened| &opened.mistakes).next() {
        return Err(mistake.clone());
    }
    match session.errors.first() {
        Some(error) => Err(LinkError::new(
            "script",
            0,
            &error.found,
            error.expected.clone(),
        )),
        None => Ok(session),
    }
}

fn with_settings(base: &Session, settings: &[Setting]) -> Result<Session, LinkError> {
    let mut session = base.clone();
    for Setting { name, value } in settings {
        session.set_setting(name.clone(), value.clone());
        if let Some(CommandError::Setting { error, .. }) = session.error.take() {
            return Err(LinkError {
                instead: error.instead,
                ..LinkError::new(name, 0, value, error.expected)
            });
        }
    }
    Ok(session)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(written: &str) -> (Vec<Row>, Vec<LinkError>) {
        let mut query = "?scenario=state-c&b.acks=1&at=5&rows=".to_owned();
        link::query::encode(&mut query, written);
        let (session, mut options) = Session::of_widget(&(query + "&v=1"));
        (rows(&session, &mut options), options.mistakes)
    }

    #[test]
    fn each_row_has_the_answer_of_its_own_link() {
        let text = Text::english();
        let (rows, mistakes) = table(
            "min.insync.replicas=1 | Note: two: min.insync.replicas=2 || scenario=state-e unclean=on | 한 번: script=0_produce acks=1",
        );
        assert_eq!(mistakes, []);
        let expected = [
            (
                "min.insync.replicas=1",
                "scenario=state-c&min.insync.replicas=1",
            ),
            ("Note: two", "scenario=state-c"),
            (
                "What if only a stale replica is left? · Unclean election on",
                "scenario=state-e&unclean=true",
            ),
            ("한 번", "script=0_produce&acks=1"),
        ];
        assert_eq!(rows.len(), expected.len());
        for (row, (label, query)) in rows.iter().zip(expected) {
            let alone = Session::from_link(&format!("?{query}&v=1"));
            assert_eq!(row.label(&text), label);
            assert_eq!(row.session.result().answer(), alone.result().answer());
            assert_eq!(row.session.link(None), alone.link(None));
        }
        assert_eq!(rows[0].cell(&text, Part::Copies).value, "1 of 3");
    }

    /// The table as text: its headings, a line for each row, and what the rows have in common.
    fn lines(written: &str) -> Vec<String> {
        let (text, (rows, _)) = (Text::english(), table(written));
        let table = Table::new(&text, &rows, &[]);
        let headings: Vec<_> = table.columns.iter().map(|(_, name)| name.clone()).collect();
        let line = |row: &Row| {
            let cells = table
                .cells(&text, row)
                .into_iter()
                .map(|cell| cell.full_value(&text));
            [row.isr(&text)]
                .into_iter()
                .chain(cells)
                .collect::<Vec<_>>()
                .join(" | ")
        };
        let lines = [headings.join(" | ")]
            .into_iter()
            .chain(rows.iter().map(line));
        lines.chain([table.common.clone()]).collect()
    }

    #[test]
    fn a_table_has_the_isr_and_only_the_columns_that_differ() {
        assert_eq!(
            lines("min.insync.replicas=2 | script=0_stop_2~.stop_3~.produce min.insync.replicas=1"),
            [
                "Copies at ack | Writes",
                "ISR {1} | no ack | rejected (NOT_ENOUGH_REPLICAS)",
                "ISR {1, 2, 3} → {1} | 1 of 3 | acknowledged (with one copy, so one failure can lose it)",
                "Every row – Data: nothing lost; Reads: never stopped."
            ]
        );
    }

    #[test]
    fn a_partition_without_a_leader_says_so() {
        let line = &lines("scenario=state-e")[1];
        assert!(
            line.starts_with("ISR {1, 2} → {1} (down), no leader"),
            "{line}"
        );
        assert!(
            line.contains("unavailable (no replica can be elected)"),
            "{line}"
        );
    }

    #[test]
    fn hidden_columns_are_left_out_unless_none_would_remain() {
        let (rows, _) = table("scenario=state-a | scenario=state-e unclean=on");
        let columns = |hide: &str| -> Vec<Part> {
            let options = link::widget::read(&format!("?hide={hide}"));
            let table = Table::new(&Text::english(), &rows, &options.hide);
            table.columns.into_iter().map(|(part, _)| part).collect()
        };
        assert_eq!(columns("copies,reads,legend"), [Part::Data, Part::Writes]);
        assert_eq!(columns("data,copies,writes,reads"), Part::ALL);
    }

    #[test]
    fn rows_that_are_all_alike_keep_every_column() {
        for written in ["scenario=state-a", "scenario=state-a | scenario=state-a"] {
            let lines = lines(written);
            assert_eq!(lines[0], "Data | Copies at ack | Writes | Reads");
            assert!(
                lines[1].contains("stopped for 312 ms (waiting for broker 3)"),
                "{lines:?}"
            );
        }
    }

    #[test]
    fn an_invalid_row_is_named_and_the_others_run() {
        for (row, part, found) in [
            ("acks=2", "rows[2] acks", "2"),
            ("ackz=1", "rows[2] ackz", "ackz"),
            ("Only a label", "rows[2]", "Only"),
            ("scenario=state-z", "rows[2] scenario", "state-z"),
            ("scenario=state-a acks=2", "rows[2] acks", "2"),
            ("script=0_prodce", "rows[2] script", "prodce"),
            ("recording=x", "rows[2]", "recording"),
        ] {
            let (rows, mistakes) = table(&format!("acks=1 | {row} | acks=all"));
            let reported: Vec<_> = mistakes.iter().map(|m| (&*m.part, &*m.found)).collect();
            assert_eq!((rows.len(), reported), (2, vec![(part, found)]));
        }
        let (rows, mistakes) = table(&"acks=all |".repeat(MAX_ROWS + 1));
        assert_eq!((rows.len(), &*mistakes[0].found), (MAX_ROWS, "13"));
    }
}
