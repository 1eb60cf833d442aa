//! Joins the files of each `locales/LANG/` into one catalogue and generates the message keys.
//!
//! A missing translation or a mismatched placeholder fails the build with its file and line.

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

#[path = "src/source.rs"]
mod source;
#[path = "src/template.rs"]
mod template;

use source::LanguageFile;

const ROOT: &str = "../..";

fn main() {
    println!("cargo::rerun-if-changed={ROOT}/locales");
    if let Err(error) = generate() {
        for line in error.to_string().lines() {
            println!("cargo::error={line}");
        }
    }
}

fn generate() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let mut names = Vec::new();
    for entry in fs::read_dir(Path::new(ROOT).join("locales/en"))? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name.ends_with(".txt"));
    names.sort();

    let english = read_language_files("en", &names)?;
    let mut errors = duplicate_key_errors(&english);
    for language in ["en", "ko", "zh"] {
        let mut bundle = String::new();
        for (original, translation) in english.iter().zip(read_language_files(language, &names)?) {
            errors.extend(source::check_translation(original, &translation));
            bundle += &source::format_catalogue(&translation);
        }
        fs::write(out.join(format!("{language}.txt")), bundle)?;
    }
    if !errors.is_empty() {
        return Err(errors.join("\n").into());
    }

    let all = LanguageFile {
        file: "locales/en".to_owned(),
        entries: english.into_iter().flat_map(|file| file.entries).collect(),
    };
    fs::write(out.join("keys.rs"), source::generate_key_module(&all))?;
    Ok(())
}

fn read_language_files(language: &str, names: &[String]) -> Result<Vec<LanguageFile>, String> {
    let read_one = |name| {
        let file = format!("locales/{language}/{name}");
        let text = fs::read_to_string(Path::new(ROOT).join(&file))
            .map_err(|error| format!("{file}: {error}"))?;
        source::read(language, &file, &text).map_err(|errors| errors.join("\n"))
    };
    names.iter().map(read_one).collect()
}

fn duplicate_key_errors(sources: &[LanguageFile]) -> Vec<String> {
    let mut seen = BTreeMap::new();
    let mut errors = Vec::new();
    for LanguageFile { file, entries } in sources {
        for source::Entry { key, line, .. } in entries {
            if let Some(first) = seen.insert(key, file) {
                errors.push(format!(
                    "{file}:{line}: `{key}` is already defined in {first}"
                ));
            }
        }
    }
    errors
}
