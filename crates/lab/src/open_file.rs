//! Recognizes a file or pasted text by its content: a script, JSON, a cluster trace, an exported
//! picture, a snippet or a link.

use highwater_core::scenario::file::{self as scenario_file, File};
use highwater_core::scenario::{Expected, ScriptError, parser};
use highwater_i18n::mistake::mistake;
use highwater_i18n::{Text, say};

use crate::export::metadata;
use crate::figure::published;
use crate::link::{self, Content};
use crate::recording;
use crate::session::editing::lines::exceeds_step_limit;
use crate::session::{Command, library};

/// The file size limit. It allows for exported pictures, which can be larger than the largest
/// script.
pub const MAX_FILE_BYTES: usize = 8_000_000;
const MAX_REPORTED_ERRORS: usize = 3;

/// Why a file or pasted text cannot be opened.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum OpenError {
    #[error("the file exceeds the {max}-byte limit")]
    TooLarge {
        /// The limit in bytes.
        max: usize,
    },
    /// The browser could not read the file.
    #[error("the file cannot be read")]
    Unreadable,
    /// The file is a picture with no link in its metadata.
    #[error("the picture contains no scenario")]
    PlainPicture,
    /// The file is not a valid scenario.
    #[error("the scenario is invalid")]
    Invalid(Vec<ScriptError>),
}

impl OpenError {
    /// The error in the user's language, for the file `name`.
    pub fn message(&self, text: &Text, name: &str) -> String {
        match self {
            OpenError::TooLarge { max } => say!(text, FileTooLong, name, max = *max),
            OpenError::Unreadable => say!(text, FileUnreadable, name),
            OpenError::PlainPicture => say!(text, PictureWithoutView, name),
            OpenError::Invalid(errors) => say!(
                text,
                FileInvalid,
                name,
                reason = describe_errors(text, errors)
            ),
        }
    }
}

/// Returns the command that opens a file, given its `bytes` and their decoded `text`. A script with
/// errors opens too, so that the user can correct it.
///
/// # Errors
/// Fails if the file is too large, is a picture without a link, has too many steps, or is invalid
/// and not a script.
pub fn file(bytes: &[u8], text: &str) -> Result<Command, OpenError> {
    let errors = match open_strictly(bytes, text) {
        Err(OpenError::Invalid(errors)) => errors,
        other => return other,
    };

    // JSON, HTML, XML and a wrong encoding cannot be corrected in the script editor.
    if scenario_file::is_json(text)
        || text.trim_start().starts_with(['[', '<'])
        || errors
            .iter()
            .any(|error| error.expected == Expected::Encoding)
        || exceeds_step_limit(&errors)
    {
        Err(OpenError::Invalid(errors))
    } else if text.len() > parser::MAX_BYTES {
        Err(OpenError::TooLarge {
            max: parser::MAX_BYTES,
        })
    } else {
        Ok(Command::OpenText(text.to_owned()))
    }
}

/// Returns the command that opens pasted text. A paste may be accidental, so a script with errors
/// is rejected, and a link without a run is only reported.
///
/// # Errors
/// Fails if the text is too large, or is neither a link, a snippet nor a valid scenario, trace or
/// exported picture.
pub fn pasted(text: &str) -> Result<Command, OpenError> {
    let word = text.trim();
    let is_link =
        word.contains('?') && !word.starts_with('{') && !word.contains(char::is_whitespace);
    if is_link {
        let link = published::lab_link(word).unwrap_or_else(|| word.to_owned());
        return Ok(open_or_refuse(link));
    }

    open_strictly(text.as_bytes(), text)
        .or_else(|error| published::lab_link(text).map(open_or_refuse).ok_or(error))
}

/// Whether pasted text can never be part of a script, and so opens from the script editor too: a
/// snippet, or a JSON object. A set such as `{1, 2}` has no colon.
pub fn replaces_script(text: &str) -> bool {
    published::lab_link(text).is_some() || (scenario_file::is_json(text) && text.contains(':'))
}

/// Refuses a link that would only fall back to the default scenario, such as one to a lesson or to
/// another site.
fn open_or_refuse(link: String) -> Command {
    let read = link::read(&link);
    // Without such a parameter, `content` holds the default scenario.
    let names_content = read.places.iter().any(|(name, _)| name == "scenario");
    let has_run = match &read.view.content {
        Content::Script(_) | Content::Recording(_) => true,
        Content::Library(id) if names_content => library::find(id).is_some(),
        // A valid link such as `?acks=0&v=1` means the default scenario.
        Content::Library(_) => read.mistakes.is_empty() && !link::opens_front_page(&link),
    };

    if has_run {
        Command::OpenLink(link)
    } else {
        Command::RefuseLink(link)
    }
}

/// A warning if the file repeats a setting. Such a file still opens.
pub fn warning(text: &Text, content: &str) -> Option<String> {
    let duplicates = scenario_file::duplicate_settings(content);
    if duplicates.is_empty() {
        return None;
    }

    let reason = describe_errors(text, &duplicates);
    Some(say!(text, FileRepeatsSetting, reason))
}

fn describe_errors(text: &Text, errors: &[ScriptError]) -> String {
    let reported = errors.iter().take(MAX_REPORTED_ERRORS);
    text.sentences(reported.map(|error| mistake(text, error)))
}

/// Returns the command that opens the content, or an error if any part of it is invalid.
fn open_strictly(bytes: &[u8], text: &str) -> Result<Command, OpenError> {
    if metadata::is_image(bytes) {
        return metadata::link(bytes)
            .map(Command::OpenLink)
            .ok_or(OpenError::PlainPicture);
    }
    if bytes.len() > scenario_file::MAX_BYTES {
        return Err(OpenError::TooLarge {
            max: scenario_file::MAX_BYTES,
        });
    }

    let had_errors = str::from_utf8(bytes).is_err();
    scenario_file::check_encoding(text, had_errors)
        .map_err(|error| OpenError::Invalid(vec![error]))?;
    match scenario_file::read(text).map_err(OpenError::Invalid)? {
        File::Trace(trace) => Ok(Command::LoadTrace {
            id: String::new(),
            file: recording::file(&trace),
        }),
        File::Script(script) if scenario_file::is_json(text) => {
            Ok(Command::OpenText(script.to_string()))
        }
        // The text keeps its comments and spacing.
        File::Script(_) => Ok(Command::OpenText(text.to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use highwater_core::scenario::check::MAX_STEPS;
    use highwater_core::scenario::{parse, print, to_json};

    use super::*;
    use crate::session::Session;

    #[test]
    fn json_replaces_the_script_and_a_part_of_a_script_does_not() {
        let json = to_json(&parse("produce\nkill 1").unwrap());
        for text in [json.clone(), format!("\u{feff}\r\n {json}")] {
            assert!(replaces_script(&text), "{text}");
            assert_eq!(pasted(&text), file(text.as_bytes()));
        }
        for text in ["kill 1", "{1, 2}", "# {\"acks\": 1}", ""] {
            assert!(!replaces_script(text), "{text}");
        }
    }

    /// Decodes the file as a browser does, and opens it.
    fn file(bytes: &[u8]) -> Result<Command, OpenError> {
        super::file(bytes, &encoding_rs::UTF_8.decode(bytes).0)
    }

    fn opened(bytes: &[u8]) -> Session {
        let mut session = Session::default();
        session.apply(file(bytes).unwrap());
        session
    }

    #[test]
    fn scripts_json_and_traces_open() {
        let script = "# mine\nset acks=1\nat 0ms produce\n";
        let scenario = parse(script).unwrap();
        assert_eq!(&**opened(script.as_bytes()).text(), script);
        assert_eq!(**opened(to_json(&scenario).as_bytes()).scenario(), scenario);
        assert_eq!(
            pasted(&to_json(&scenario)),
            Ok(Command::OpenText(print(&scenario)))
        );
        let trace =
            include_bytes!("../../../core/cases/cluster-traces/acks-1-lost-on-crash.elr.json");
        assert_eq!(opened(trace).recording().unwrap().kafka, "4.4.0");
    }

    #[test]
    fn loosely_typed_scripts_can_be_edited_and_linked() {
        let edited = |bytes: &[u8]| {
            let mut session = opened(bytes);
            session.apply(Command::SetSetting {
                name: "acks".into(),
                value: "0".into(),
            });
            session.apply(Command::Last);
            session.apply(Command::Act(highwater_core::scenario::Action::Check));
            Session::from_link(&session.link(None)).scenario().clone()
        };
        let folder =
            std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../core/tests/typed");
        let expected = edited(&std::fs::read(folder.join("clean.hw")).unwrap());
        for entry in folder.read_dir().unwrap() {
            let path = entry.unwrap().path();
            let bytes = std::fs::read(&path).unwrap();
            if scenario_file::read(&encoding_rs::UTF_8.decode(&bytes).0).is_ok() {
                let found = edited(&bytes);
                assert_eq!(
                    (&found.settings, &found.steps),
                    (&expected.settings, &expected.steps),
                    "{path:?}"
                );
            }
        }
    }

    #[test]
    fn an_invalid_script_opens_from_a_file_but_not_from_a_paste() {
        assert_eq!(opened(b"at 0ms kil 1").errors().len(), 1);
        assert_matches!(pasted("at 0ms kil 1"), Err(OpenError::Invalid(_)));
    }

    #[test]
    fn a_pasted_link_replaces_the_run_only_if_it_has_one() {
        let mine = opened(b"produce 7");
        for (text, opens) in [
            (
                r#"<highwater-lab lesson="leader-epochs" step="2" lang="en">"#,
                false,
            ),
            (
                r#"<highwater-lab lesson="leader-epochs" question="2">"#,
                false,
            ),
            ("https://a.example/lessons/en/leader-epochs/?step=2", false),
            ("https://a.example/search?q=kafka", false),
            ("https://a.example/post?utm_source=chat", false),
            ("?scenario=state-z&v=1", false),
            ("really?", false),
            ("?acks=0&v=1", true),
            ("?scenario=state-e&acks=2&v=1", true),
            ("?script=0_produce", true),
        ] {
            let mut session = mine.clone();
            session.apply(pasted(text).unwrap());

            assert_eq!(session.text() != mine.text(), opens, "{text}");
            assert_eq!(session.opened().unwrap().is_refused, !opens, "{text}");
        }
    }

    #[test]
    fn unusable_files_are_rejected_with_their_cause() {
        assert_matches!(file(b"abc\xff"), Err(OpenError::Invalid(_)));
        assert_matches!(file(b"k\0i\0l\0l\0"), Err(OpenError::Invalid(_)));
        assert_eq!(
            opened("title \u{fffd}".as_bytes()).scenario().title,
            "\u{fffd}"
        );
        assert_eq!(file(b"<svg></svg>"), Err(OpenError::PlainPicture));
        assert_matches!(
            file(&vec![b' '; scenario_file::MAX_BYTES + 1]),
            Err(OpenError::TooLarge { .. })
        );
        let error = file(br#"{"steps":[{"at":"0ms","do":"kil"}]}"#).unwrap_err();
        let message = error.message(&Text::english(), "mine.json");
        assert!(
            message.contains("mine.json") && message.contains("steps"),
            "{message}"
        );
    }

    #[test]
    fn a_script_over_the_step_limit_never_runs_in_part() {
        let script = "after 1ms check\n".repeat(MAX_STEPS + 1);
        assert_matches!(file(script.as_bytes()), Err(OpenError::Invalid(_)));
        let mut session = Session::default();
        session.apply(Command::OpenText(script));
        assert!(exceeds_step_limit(session.errors()));
        assert_eq!(session.scenario().steps, []);
    }
}
