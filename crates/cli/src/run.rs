//! `highwater run`: runs a scenario or a recording and prints what happened.

mod comparison;
mod story;

use highwater_core::kafka::ids::Millis;
use highwater_core::operator::{self, Section, Topic};
use highwater_core::scenario::file::File;
use highwater_core::scenario::trace::Trace;
use highwater_core::scenario::{Script, time};
use highwater_core::sim::{self, json as run_json, replay};
use highwater_i18n::answer;
use highwater_i18n::entry::describe_forecast;
use highwater_i18n::transcript::{Detail, transcript, verdict_text};
use highwater_i18n::warnings::{WarningSeverity, script_warnings, traffic_pause, warnings};
use highwater_i18n::{Locale, Text, other_clients, prevention, say};
use highwater_summary::Analysis;
use highwater_summary::forecast::Forecast;
use highwater_summary::prevention::{Prevention, PreventionJson};
use highwater_summary::trial::AnalyzedRun;
use serde::Serialize;
use serde_json::{Value, json};

use crate::error::{Error, Result};
use crate::input::Input;
use crate::overrides::Overrides;
use crate::terminal;

#[derive(clap::Args)]
pub struct Args {
    /// A script, a JSON scenario or a recording; `-` reads standard input
    file: Input,
    #[command(flatten)]
    overrides: Overrides,
    /// Include messages, idle events and every repeated retry
    #[arg(long)]
    all: bool,
    /// Print the scenes and the answer instead of every event
    #[arg(long, conflicts_with_all = ["all", "json", "operator"])]
    story: bool,
    /// The language of the text: en, ko or zh
    #[arg(long, value_name = "LANG", default_value = "en", value_parser = parse_language)]
    lang: Locale,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Print what an operator would see: --describe output, logs, checkpoint files and metrics
    #[arg(long)]
    operator: bool,
    /// The time of the operator's view, such as 528ms or 10.2s [default: the end]
    #[arg(long, value_name = "TIME", requires = "operator", value_parser = parse_time)]
    at: Option<Millis>,
}

impl Args {
    pub fn execute(self) -> Result {
        let text = self.file.read_scenario()?;
        match self.file.parse(&text)? {
            File::Script(mut script) => {
                self.overrides.apply_to_script(&mut script, &self.file)?;
                self.run_script(&script)
            }
            File::Trace(mut trace) => {
                // The recorded steps must stay valid under the changed settings.
                self.overrides
                    .apply_to_script(&mut trace.scenario().into(), &self.file)?;
                self.overrides.apply(&mut trace.settings)?;
                self.run_recording(&trace)
            }
        }
    }

    fn run_script(&self, script: &Script) -> Result {
        let run = sim::run(script.scenario());

        // These outputs have no place for the warning.
        if (self.operator || self.json)
            && let Some(pause) = traffic_pause(&Text::english(), script, &run)
        {
            terminal::warn(&format!("warning: {pause}"));
        }

        if self.operator {
            return terminal::print(&self.operator_view(&run));
        }
        if self.json {
            print_client_notes(script, &run);
            return print_json(run_json::script_run_document(script, &run), script, &run);
        }
        terminal::print(&self.format_run(script, &run))
    }

    fn run_recording(&self, trace: &Trace) -> Result {
        let report = replay::report(trace);
        let mut scenario = trace.scenario();
        // Run the periodic ISR check at the same times as the comparison with the recording did.
        scenario.settings.isr_tick_phase = report.isr_tick_phase;
        let run = sim::run(&scenario);
        let script = &Script::from(scenario);

        if self.operator {
            return terminal::print(&self.operator_view(&run));
        }
        if self.json {
            let comparisons = report.comparisons();
            let document = run_json::recording_document(&run, trace, &comparisons);
            return print_json(document, script, &run);
        }
        terminal::print(&format!(
            "{}\n{}",
            self.format_run(script, &run),
            comparison::text(trace, &report)
        ))
    }

    /// Formats the plain-text report of a run, with or without `--story`.
    fn format_run(&self, script: &Script, run: &sim::Run) -> String {
        let text = Text::bundled(self.lang);
        let title = run.scenario.public_title();
        let mut out = String::new();
        if !title.is_empty() {
            out.push_str(&format!("{title}\n\n"));
        }

        let analysis = Analysis::of(run);
        let Analysis {
            verdict,
            impact,
            summary,
        } = &analysis;
        if self.story {
            out.push_str(&story::format_scenes(
                &text, script, run, verdict, impact, summary,
            ));
        } else {
            let detail = if self.all {
                Detail::Everything
            } else {
                Detail::Plain
            };
            out.push_str(&format!(
                "{}\n{}",
                transcript(&text, run, detail),
                verdict_text(&text, run)
            ));
        }

        let mut lines = answer::format_tiles(&text, &summary.answer);
        let analyzed = AnalyzedRun::new(script, &analysis);
        // Without `--story`, every entry and finding has been printed already.
        if self.story {
            lines.extend(answer::format_explanation(&text, &summary.answer));
        }
        lines.extend(Forecast::of(analyzed, run).map(|it| describe_forecast(&text, &it)));
        if self.story
            && let Some(found) = Prevention::of(analyzed)
        {
            lines.extend(prevention::format_remedy_lines(&text, &found));
        }
        out.push_str(&format!("\n{}\n", lines.join("\n")));

        for warning in script_warnings(&text, script, run) {
            let label = match warning.severity {
                WarningSeverity::Warning => say!(text, RunWarning, text = warning.text),
                WarningSeverity::Note => say!(text, RunNote, text = warning.text),
            };
            out.push_str(&format!("{label}\n"));
        }
        out
    }

    /// The tool output, logs and metrics after every event up to `--at`.
    fn operator_view(&self, run: &sim::Run) -> String {
        for warning in warnings(&Text::english(), run) {
            if warning.severity == WarningSeverity::Warning {
                terminal::warn(&format!("warning: {}", warning.text));
            }
        }

        let topic = Topic::default();
        let instant = self.at.map_or(run.end(), sim::Instant::end_of);
        let sections = operator::sections(&operator::view(run, instant, &topic), &topic);

        if self.json {
            let origin_name = |section: &Section| section.origin.map(|origin| origin.to_string());
            let parts: Vec<Value> = sections
                .iter()
                .map(|section| json!({ "origin": origin_name(section), "name": section.name, "text": section.text }))
                .collect();
            let view =
                json!({ "form": "highwater-operator/1", "at": instant.at.0, "sections": parts });
            return format!("{view}\n");
        }

        let parts = sections.iter().map(|section| {
            let origin_name = section.origin.map(|origin| format!("{origin}: "));
            let heading = format!("# {}{}\n", origin_name.unwrap_or_default(), section.name);
            heading + &section.text
        });
        parts.collect::<Vec<_>>().join("\n")
    }
}

/// Says on standard error how the script's client library differs from the simulated Java client.
fn print_client_notes(script: &Script, run: &sim::Run) {
    let Some(client) = script.client() else {
        return;
    };

    let text = Text::english();
    let notes = other_clients::java_logic_note(&text, client).into_iter();
    for note in notes.chain(other_clients::describe_differences(&text, client, run)) {
        terminal::warn(&format!("note: {note}"));
    }
}

#[derive(Serialize)]
struct AnsweredRun<D> {
    #[serde(flatten)]
    document: D,
    /// The run's effect on data, writes and reads, and what would have prevented the problem.
    answer: Value,
}

/// Streams a run's JSON `document`, with the key `answer` added.
fn print_json(document: impl Serialize, script: &Script, run: &sim::Run) -> Result {
    let analysis = Analysis::of(run);
    let prevention = Prevention::of(AnalyzedRun::new(script, &analysis));
    let answer = json!(PreventionJson::new(
        &analysis.summary.answer,
        prevention.as_ref()
    ));

    terminal::print_json_line(&AnsweredRun { document, answer })
}

fn parse_language(tag: &str) -> Result<Locale> {
    Locale::of_tag(tag).ok_or_else(|| Error::expected("en, ko or zh"))
}

fn parse_time(text: &str) -> Result<Millis> {
    time::read(text).ok_or_else(|| Error::expected("a time such as 528ms or 10.2s"))
}
