//! The Markdown file of one language: `# Title`, `> Description`, optional `@topics`, then `## `
//! sections with at most one `### ` question. A lesson may end with an `@experiment` section.

use std::collections::BTreeMap;
use std::iter::once;
use std::path::Path;

use highwater_i18n::template::{self, Form, Piece};
use highwater_i18n::{Locale, Text, korean, say};

use super::annotation::{Annotation, Annotations};
use super::claim::{self, Claims, Runs};
use super::diagnostic::{Diagnostics, Source};
use super::markdown::{self, Marked, Terms};
use super::numbers::{self, Allowed};
use crate::query::{Mismatch, Value};

/// Starts a line that is a sentence of a walkthrough.
pub const SENTENCE_MARKER: &str = "@then";
/// Starts the heading of a lesson's experiment.
const EXPERIMENT_MARKER: &str = "@experiment";
/// Starts the list of the Kafka terms that a lesson teaches.
const TOPICS_MARKER: &str = "@topics";

/// The inputs that all lessons share.
pub struct Context<'a> {
    pub root: &'a Path,
    pub texts: Vec<Text>,
    pub terms: Terms,
}

/// The numbers that the prose may use.
pub struct Facts {
    pub claims: BTreeMap<String, Value>,
    pub allowed: Allowed,
    /// Replaces these facts in the section of a lesson's experiment.
    pub experiment: Option<Box<Facts>>,
}

impl Facts {
    /// Checks `claims` against `runs`. `names` are the other words with digits that are allowed.
    pub fn check(claims: &Claims, names: &[String], runs: &Runs, source: &mut Source) -> Facts {
        Facts {
            claims: claim::check_all(claims, runs, source),
            allowed: Allowed::new(names, runs),
            experiment: None,
        }
    }
}

#[derive(Debug, Default)]
pub struct Prose {
    pub title: String,
    pub description: String,
    pub topics: Vec<String>,
    pub sections: Vec<Section>,
    pub experiment: Option<ExperimentProse>,
    pub terms: Marked,
}

#[derive(Debug, Default)]
pub struct ExperimentProse {
    line: usize,
    pub heading: String,
    pub task: String,
    /// The text below `---`. Only invalid prose has none.
    pub result: Option<String>,
}

impl ExperimentProse {
    fn add_line(&mut self, number: usize, line: &str, source: &mut Source) {
        if line.starts_with(['#', '@']) {
            let expected = "plain text, because the experiment is the last section";
            source.error_on_line(number, Mismatch::new(line, expected));
        } else if line.trim() == "---" && self.result.is_none() {
            self.result = Some(String::new());
        } else {
            let block = self.result.as_mut().unwrap_or(&mut self.task);
            block.extend([line, "\n"]);
        }
    }

    fn is_complete(&self) -> bool {
        let result = self.result.as_deref().unwrap_or_default();
        [&self.heading, &self.task, result]
            .iter()
            .all(|part| !part.trim().is_empty())
    }
}

#[derive(Debug, Default)]
pub struct Section {
    pub line: usize,
    pub heading: String,
    pub body: String,
    /// The walkthrough's sentences above the question, or all of them if there is none.
    pub sentences: Vec<String>,
    /// The text under those sentences.
    pub after_sentences: String,
    pub prompt: Option<String>,
    /// The walkthrough's sentences under the question.
    pub answer_sentences: Vec<String>,
    /// The other text under the question.
    pub feedback: String,
    /// The text of the section's block quotes: a misconception, or the [takeaway](takeaway_index).
    pub quote: String,
    pub annotations: Annotations,
}

impl Section {
    /// Reports any walkthrough sentences, for a page that cannot play them.
    pub fn check_no_walkthrough(&self, source: &mut Source) {
        self.check_sentence_counts([0, 0], source);
    }

    /// Checks the numbers of walkthrough sentences above and below the question against those of
    /// the TOML file.
    pub fn check_sentence_counts(&self, [above, below]: [usize; 2], source: &mut Source) {
        for (written, expected, list) in [
            (&self.sentences, above, "the step's `walkthrough`"),
            (
                &self.answer_sentences,
                below,
                "the question's `walkthrough`",
            ),
        ] {
            if written.len() != expected {
                let found = format!("{} × {SENTENCE_MARKER}", written.len());
                let expected = format!("{expected}, one for each entry of {list}");
                source.error_on_line(self.line, Mismatch::new(found, expected));
            }
        }
    }
}

/// The index of the section that quotes the takeaway. That is the last section, unless a lesson goes
/// on after its summary. The first section and those with a question quote misconceptions instead.
pub fn takeaway_index(sections: &[Section]) -> Option<usize> {
    (0..sections.len()).rfind(|&index| {
        let section = &sections[index];
        let is_last = index + 1 == sections.len();
        !section.quote.is_empty() && (is_last || (index > 0 && section.prompt.is_none()))
    })
}

/// Loads the prose of a folder in every language. `check` reports a structure that does not fit the
/// TOML file.
pub fn load(
    context: &Context<'_>,
    slug: &str,
    facts: &Facts,
    toml: &mut Source,
    check: impl Fn(&[Section], &mut Source),
) -> BTreeMap<Locale, Prose> {
    let load_one = |text: &Text| -> Result<_, Diagnostics> {
        let mut source = Source::open(
            context.root,
            &format!("lessons/{slug}/{}.md", text.locale().folder()),
        )?;
        let mut prose = parse(&mut source, facts, text);
        render(&mut prose, &context.terms, text, &mut source);
        check(&prose.sections, &mut source);
        source.check().map(|()| ((text.locale(), prose), source))
    };

    let texts = context.texts.iter();
    let loaded = texts.filter_map(|text| toml.include(load_one(text)));
    let (languages, sources): (Vec<_>, Vec<_>) = loaded.unzip();

    for ((_, prose), mut source) in languages.iter().zip(sources) {
        check_translated(prose, &languages, &mut source);
        toml.include(source.check());
    }
    languages.into_iter().collect()
}

/// Reports each annotation of `prose` that the same section lacks in another language.
fn check_translated(prose: &Prose, languages: &[(Locale, Prose)], source: &mut Source) {
    for (index, section) in prose.sections.iter().enumerate() {
        for annotation in section.annotations.iter() {
            let lacking = languages.iter().filter(|(_, other)| {
                let section = other.sections.get(index);
                section.is_none_or(|section| {
                    section
                        .annotations
                        .get(annotation.kind, &annotation.name)
                        .is_none()
                })
            });
            let files: Vec<_> = lacking
                .map(|(locale, _)| format!("{}.md", locale.folder()))
                .collect();
            if !files.is_empty() {
                let message = format!("`{annotation}` is missing from {}", files.join(" and "));
                source.error_on_line(annotation.line, message);
            }
        }
    }
}

fn parse(source: &mut Source, facts: &Facts, text: &Text) -> Prose {
    let mut prose = Prose::default();
    for (number, line) in (1..).zip(source.text.clone().lines()) {
        let is_experiment = prose.experiment.is_some() || line.starts_with(EXPERIMENT_MARKER);
        let facts = match &facts.experiment {
            Some(own) if is_experiment => own,
            _ => facts,
        };

        // The name in an annotation is checked against the step instead.
        let annotation = Annotation::parse(number, line);
        let words = annotation.as_ref().map_or(line, |one| one.text.as_str());
        for bare in numbers::bare(words, &facts.allowed) {
            source.error_on_line(
                number,
                format!("the number `{bare}` is unchecked; add a claim and write {{its_name}}"),
            );
        }

        let line = fill(line, facts, text).unwrap_or_else(|error| {
            source.error_on_line(number, error);
            line.to_owned()
        });
        if let Some(experiment) = &mut prose.experiment {
            experiment.add_line(number, &line, source);
        } else if let Some(heading) = line.strip_prefix(EXPERIMENT_MARKER) {
            prose.experiment = Some(ExperimentProse {
                line: number,
                heading: heading.trim().to_owned(),
                ..ExperimentProse::default()
            });
        } else if let Some(annotation) = Annotation::parse(number, &line)
            && let Some(section) = prose.sections.last_mut()
        {
            section.annotations.add(annotation, source);
        } else {
            add_line(&mut prose, number, &line, source);
        }
    }

    if prose.title.is_empty() {
        source.error("the title is missing; expected `# Title`");
    }
    if prose.description.is_empty() {
        source.error("the description is missing; expected `> One sentence.` under the title");
    }
    check_experiment(&prose, facts, source);
    prose
}

fn check_experiment(prose: &Prose, facts: &Facts, source: &mut Source) {
    const FORM: &str = "expected `@experiment Heading`, the task, `---` and what it shows";
    match (&prose.experiment, &facts.experiment) {
        (None, Some(_)) => source.error(format!("the experiment is missing; {FORM}")),
        (Some(own), None) => {
            source.error_on_line(
                own.line,
                "`@experiment` needs `[experiment]` in lesson.toml",
            );
        }
        (Some(own), Some(_)) if !own.is_complete() => {
            source.error_on_line(own.line, format!("the experiment is incomplete; {FORM}"));
        }
        _ => {}
    }
}

/// Adds a line to the part of `prose` that its first word and its position select.
fn add_line(prose: &mut Prose, number: usize, line: &str, source: &mut Source) {
    let (marker, rest) = line.split_once(' ').unwrap_or_default();
    let rest = rest.trim().to_owned();
    match (marker, prose.sections.last_mut()) {
        ("#", _) => prose.title = rest,
        ("##", _) => prose.sections.push(Section {
            line: number,
            heading: rest,
            ..Section::default()
        }),
        ("###", Some(section)) => {
            if section.prompt.replace(rest).is_some() {
                source.error_on_line(number, "a step has at most one question (`### `)");
            }
        }
        (SENTENCE_MARKER, Some(section)) => {
            if rest.is_empty() {
                source.error_on_line(number, Mismatch::new(marker, "`@then SENTENCE`"));
            }
            match section.prompt {
                Some(_) => section.answer_sentences.push(rest),
                None => section.sentences.push(rest),
            }
        }
        (_, Some(section)) => {
            if let Some(quoted) = line.trim_start().strip_prefix('>') {
                section.quote += quoted;
            }
            let block = if section.prompt.is_some() {
                &mut section.feedback
            } else if section.sentences.is_empty() {
                &mut section.body
            } else {
                &mut section.after_sentences
            };
            block.extend([line, "\n"]);
        }
        (">", None) => prose.description += &rest,
        (TOPICS_MARKER, None) => {
            let topics = rest.split([',', '，', '、']).map(str::trim);
            prose.topics = topics.map(str::to_owned).collect();
            if prose.topics.iter().any(String::is_empty) {
                source.error_on_line(number, Mismatch::new(line, "`@topics TERM, TERM`"));
            }
        }
        _ if line.trim().is_empty() => {}
        _ => source.error_on_line(number, "text before the first step (`## `)"),
    }
}

/// Replaces the Markdown of each section with HTML.
fn render(prose: &mut Prose, terms: &Terms, text: &Text, source: &mut Source) {
    let misconception = say!(text, LessonMisconception);
    let takeaway = say!(text, LessonTakeaway);
    let summary = takeaway_index(&prose.sections);

    for (index, section) in prose.sections.iter_mut().enumerate() {
        // Apart from the takeaway, a quotation is a misconception in the first section or under a
        // question.
        let closing = (Some(index) == summary).then_some(("takeaway", takeaway.as_str()));
        let refuted = Some(("misconception", misconception.as_str()));
        let opening = if index == 0 { refuted } else { None };

        let mut marked = Marked::new();
        let above = once(&mut section.body)
            .chain(&mut section.sentences)
            .chain([&mut section.after_sentences])
            .map(|block| (block, opening.or(closing)));
        let below = section
            .answer_sentences
            .iter_mut()
            .chain([&mut section.feedback])
            .map(|block| (block, closing.or(refuted)));
        for (block, quote) in above.chain(below) {
            match markdown::render(block, quote, terms, &mut marked) {
                Ok(html) => *block = html,
                Err(error) => source.error_on_line(section.line, error),
            }
        }
        prose.terms.extend(marked);
    }

    if let Some(experiment) = &mut prose.experiment {
        let mut marked = Marked::new();
        for block in once(&mut experiment.task).chain(&mut experiment.result) {
            match markdown::render(block, None, terms, &mut marked) {
                Ok(html) => *block = html,
                Err(error) => source.error_on_line(experiment.line, error),
            }
        }
        prose.terms.extend(marked);
    }
}

/// Replaces each `{claim}` with its value.
fn fill(line: &str, facts: &Facts, text: &Text) -> Result<String, Mismatch> {
    let mut output = String::new();
    let mut rest = line;
    while let Some((piece, mut after)) = template::next(rest) {
        match piece {
            Piece::Literal(literal) => output += literal,
            Piece::Slot { name, form } => {
                let value = facts
                    .claims
                    .get(name)
                    .ok_or_else(|| Mismatch::new(name, "the name of a claim"))?;
                let starts_line = output.trim_start_matches(['>', ' ']).is_empty();
                output += &inflect(value, form, text);

                // Chinese sets a space after "16 ms", but none between 秒 and the next character.
                if output.ends_with('秒')
                    && let Some(word) = after.strip_prefix(' ')
                    && word.starts_with(|c: char| !c.is_ascii())
                {
                    after = word;
                }
                // "2. It has m2" would start a list.
                if starts_line && after.starts_with(['.', ')']) {
                    output.push('\\');
                }
            }
        }
        rest = after;
    }
    Ok(output)
}

/// Writes a claim's value as its placeholder asks: alone, with a Korean particle, or as the
/// singular or plural word that it selects.
fn inflect(value: &Value, form: Form<'_>, text: &Text) -> String {
    let word = match (value, text.locale()) {
        // Korean and Chinese prose spells out the unit that pictures abbreviate.
        (Value::Millis(_), Locale::Ko) => value.localized(text).replace("\u{a0}s", "초"),
        (Value::Millis(_), Locale::Zh) => value.localized(text).replace("\u{a0}s", "\u{a0}秒"),
        _ => value.localized(text),
    };

    match form {
        Form::Plain | Form::Capital => word,
        Form::Count(one, many) => if value.count() == 1 { one } else { many }.to_owned(),
        Form::Particle(after_consonant, after_vowel) => {
            let particle = korean::particle(&word, after_consonant, after_vowel);
            word + particle
        }
    }
}
