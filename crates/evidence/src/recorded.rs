//! Recordings of real clusters as the page fetches them ([`highwater_lab::session::recorded`]).

use highwater_core::scenario::trace::Trace;

pub use highwater_lab::recording::file;

/// The name of the list of recordings, and its text: `id<TAB>version<TAB>title` a line. A script that was recorded with ELR
/// on and off has two recordings of one title, which then says which it is.
pub fn index(recordings: &[Trace]) -> (&'static str, String) {
    let mut index = String::new();
    for recording in recordings {
        let Trace {
            id, kafka, title, ..
        } = recording;
        let named = |other: &&Trace| (&other.kafka, &other.title) == (kafka, title);
        let elr = match (
            recordings.iter().filter(named).count(),
            recording.settings.elr,
        ) {
            (1, _) => "",
            (_, true) => " (ELR on)",
            (_, false) => " (ELR off)",
        };
        index.push_str(&format!("{id}\t{kafka}\t{title}{elr}\n"));
    }
    ("index.txt", index)
}

#[cfg(test)]
mod tests {
    use highwater_lab::recording::Recording;
    use highwater_lab::recording::comparison::compare;
    use highwater_lab::session::{Command, Session};

    /// Nobody can choose between two lines that say the same.
    #[test]
    fn every_recording_of_the_list_has_a_line_of_its_own() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let recordings = crate::files::recordings(&root).expect("the recordings can be read");
        let (_, index) = super::index(&recordings);
        let lines = index.lines().filter_map(|line| line.split_once('\t'));
        let mut shown: Vec<&str> = lines.map(|(_, shown)| shown).collect();
        assert_eq!(shown.len(), recordings.len());
        shown.sort_unstable();
        let twice: Vec<_> = shown.windows(2).filter(|two| two[0] == two[1]).collect();
        assert_eq!(twice, Vec::<&[&str]>::new());
    }

    /// What a reader sees on the page for a recording is what the conformance test asserts: every value is the same.
    #[test]
    fn the_page_shows_every_recorded_value_and_the_model_has_it() {
        let (mut values, mut wrong) = (0, Vec::new());
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        for recording in crate::files::recordings(&root).expect("the recordings can be read") {
            let file = super::file(&recording);
            let mut session = Session::default();
            session.apply(Command::LoadTrace {
                id: recording.id.clone(),
                file: file.clone(),
            });
            assert_eq!(session.refusal(), None, "{}", recording.id);
            assert_eq!(**session.errors(), [], "{}", recording.id);
            let recorded = Recording::read(&recording.id, &file).expect("the file can be read");
            let rows = compare(&recorded, session.ran());
            values += rows.len();
            wrong.extend(
                rows.into_iter()
                    .filter(|row| !row.same())
                    .map(|row| format!("{}: {row:?}", recording.id)),
            );
        }
        assert!(values > 3_000, "{values}");
        assert_eq!(wrong, Vec::<String>::new());
    }
}
