//! Resolves the manual's links, and the references to it in the code, the site and `--help`.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag};

use super::{files, pages, read};
use crate::support::repository;

/// The folders whose files may name a page. `core/cases` is left out, because it cites other
/// projects' pages.
const SOURCE_FOLDERS: [&str; 13] = [
    ".github",
    "core/src",
    "core/tests",
    "crates",
    "e2e",
    "gallery",
    "lessons",
    "locales",
    "public",
    "src",
    "style",
    "tools",
    "xtask",
];

/// The destinations of a page's relative links and images.
fn relative_links(page: &Path) -> Vec<String> {
    Parser::new_ext(&read(page), Options::ENABLE_TABLES)
        .filter_map(|event| match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                Some(dest_url.to_string())
            }
            _ => None,
        })
        .filter(|link| !link.contains("://"))
        .collect()
}

/// The anchor that GitHub gives to a heading such as `## The start section`.
fn anchor_of(heading: &str) -> String {
    let title = heading.trim_start_matches('#').trim();
    let mut anchor = title.to_lowercase().replace(' ', "-");
    anchor.retain(|c| c.is_alphanumeric() || c == '-' || c == '_');
    anchor
}

fn has_anchor(page: &str, anchor: &str) -> bool {
    Parser::new(page)
        .into_offset_iter()
        .filter(|(event, _)| matches!(event, Event::Start(Tag::Heading { .. })))
        .any(|(_, range)| anchor_of(&page[range]) == anchor)
}

/// The file that a link on `page` leads to. `None` if the file or its heading does not exist.
fn resolve(page: &Path, link: &str) -> Option<PathBuf> {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() {
        page.to_owned()
    } else {
        page.parent()?.join(file)
    };

    let target = target.canonicalize().ok()?;
    (anchor.is_empty() || has_anchor(&read(&target), anchor)).then_some(target)
}

/// The pages and images that a source file names, as paths from the repository's root.
fn references(source: &str) -> impl Iterator<Item = &str> {
    let prefixes = ["docs/", "lessons/README", "CONTRIBUTING"];
    let is_in_path = |c: char| c.is_ascii_alphanumeric() || "/.-_#".contains(c);

    prefixes
        .into_iter()
        .flat_map(|prefix| source.match_indices(prefix))
        .filter_map(move |(start, _)| source[start..].split(|c| !is_in_path(c)).next())
        .map(|path| path.trim_end_matches('.'))
        .filter(|path| path.contains(".md") || path.ends_with(".png"))
}

#[test]
fn every_relative_link_resolves() {
    let mut broken = Vec::new();
    for page in pages() {
        for link in relative_links(&page) {
            if resolve(&page, &link).is_none() {
                broken.push(format!("{page:?}: {link}"));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn the_readme_lists_every_page_and_every_image_is_used() {
    let targets = |page: &PathBuf| -> Vec<PathBuf> {
        let links = relative_links(page);
        links
            .iter()
            .filter_map(|link| resolve(page, link))
            .collect()
    };
    let listed = targets(&repository().join("README.md"));
    let used: Vec<PathBuf> = pages().iter().flat_map(targets).collect();

    for file in files("docs") {
        let file = file.canonicalize().expect("a file");
        match file.extension().and_then(|extension| extension.to_str()) {
            Some("md") => assert!(listed.contains(&file), "the README omits {file:?}"),
            Some("png") => assert!(used.contains(&file), "no page shows {file:?}"),
            _ => {}
        }
    }
}

/// The texts of the site and of `--help` come from these sources too.
#[test]
fn every_page_that_the_sources_name_exists() {
    let readme = repository().join("README.md");
    let mut broken = Vec::new();
    let mut checked = 0;

    for file in SOURCE_FOLDERS.into_iter().flat_map(files) {
        let bytes = fs::read(&file).expect("a readable file");
        for reference in references(&String::from_utf8_lossy(&bytes)) {
            checked += 1;
            if resolve(&readme, reference).is_none() {
                broken.push(format!("{file:?}: {reference}"));
            }
        }
    }

    assert!(broken.is_empty(), "{}", broken.join("\n"));
    assert!(checked >= 30, "found only {checked} references");
}

#[test]
fn a_missing_file_or_heading_does_not_resolve() {
    let readme = repository().join("README.md");

    assert!(resolve(&readme, "#limits").is_some());
    assert!(resolve(&readme, "#nowhere").is_none());
    assert!(resolve(&readme, "nowhere.md").is_none());
}

#[test]
fn every_path_in_the_architecture_exists() {
    let page = read(&repository().join("docs/architecture.md"));
    let paths: Vec<_> = Parser::new(&page)
        .filter_map(|event| match event {
            Event::Code(code) if code.contains('/') => Some(code),
            _ => None,
        })
        .collect();

    assert!(!paths.is_empty());
    for path in paths {
        assert!(repository().join(&*path).exists(), "{path}");
    }
}
