//! A snippet's fallback content, which readers see before the widget loads, in print, and if
//! scripts are disabled.

use highwater_diagram::outcomes::{OutcomeHeading, OutcomeTable};
use highwater_diagram::side::Side;
use highwater_i18n::{Locale, Text, answer, say};

use super::hosting::{ARCHIVE_FOLDER_NAME, PICTURE_FOLDER_NAME, is_loopback};
use super::{Embed, FigureKind, Platform};
use crate::export::shared_settings_for_display;
use crate::figure::AnswerLength;
use crate::link::query;
use crate::link::widget::{NARROW_BREAKPOINT, caption_lines};
use crate::session::{Session, run_names};
use crate::short_answer::ShortAnswer;

/// Returns a path from the site root, such as `gallery/en/ID.svg`. `narrow` selects
/// `ID-narrow.svg`, the version for phones.
pub fn gallery_picture_path(id: &str, locale: Locale, narrow: bool) -> String {
    let suffix = if narrow { "-narrow" } else { "" };
    format!("gallery/{}/{id}{suffix}.svg", locale.folder())
}

/// Writes a `<link>` that applies `css`. Unlike a `<style>`, it has no text that an excerpt or a
/// sanitizer could expose.
pub(super) fn stylesheet_link(css: &str) -> String {
    let mut url = "data:text/css,".to_owned();
    query::encode(&mut url, css);
    format!(r#"<link rel="stylesheet" href="{url}" />"#)
}

impl Embed {
    /// Shows the gallery's picture of figure `id` until `embed.js` has loaded, so that the author
    /// need not upload a picture. A picture that the author chooses to publish takes precedence. A
    /// lesson has none, because it shows without the wasm.
    pub fn with_gallery_picture(self, id: &str) -> Embed {
        let gallery_id = self.form.lesson.is_none().then(|| id.to_owned());
        Embed { gallery_id, ..self }
    }

    /// Suits a page that hides the figure at first. Browsers download even a hidden picture unless
    /// it is lazy.
    pub fn with_lazy_picture(mut self) -> Embed {
        self.is_picture_lazy = true;
        self
    }

    /// Fills in the text that substitutes for the widget: the picture's alt text or, for a run
    /// without a picture, a summary.
    pub fn with_fallback_text(mut self, session: &Session, text: &Text) -> Embed {
        if self.needs_published_picture()
            || (self.gallery_id.is_some() && self.form.platform.runs_scripts())
        {
            self.alt = self.picture(session, text).alt;
        } else if !self.form.kind.is_lesson() {
            self.summary = self.summarize(session, text);
        }
        self
    }

    /// Summarizes the figure's main content as lines of text: its table, its question, its outcome
    /// or a description of it.
    fn summarize(&self, session: &Session, text: &Text) -> Vec<String> {
        let (run, options, outcomes) = self.preview_widget(session);
        let text = &options.figure.named_text(text, &run);
        if let Some(outcomes) = outcomes {
            let parts = options.figure.parts;
            let settings =
                shared_settings_for_display(text, &outcomes.results(), parts).join(" · ");
            return table_lines(text, settings, outcomes.table(text, parts));
        }
        if let Some(question) = run.question() {
            return vec![question.wording(text)];
        }

        if !options.figure.answer.is_shown() || options.figure.has_buttons() {
            // Build the alt text without the caption, which is shown separately and could crowd out
            // the description.
            let mut bare = self.clone();
            bare.form.figure.caption.clear();
            let alt = bare.picture(session, text).alt;
            let description = alt.strip_prefix(&self.title).unwrap_or(&alt);
            return vec![description.trim_start_matches([':', '：', ' ']).to_owned()];
        }

        let mut answers: Vec<Vec<String>> = if options.figure.answer.is_one_result() {
            let ShortAnswer {
                results, reason, ..
            } = ShortAnswer::for_figure(text, &run, AnswerLength::Short);
            results
                .into_iter()
                .map(|(words, _)| [words].into_iter().chain(reason.lines.clone()).collect())
                .collect()
        } else {
            run.runs()
                .map(|it| answer::format_lines(text, it.answer()))
                .collect()
        };
        if run.compared().is_none() {
            return answers.remove(0);
        }

        let runs = Side::enumerate(&answers).map(|(side, lines)| {
            let name = run_names::run_name(text, &run, side);
            format!("{name} · {}", lines.join(" · "))
        });
        runs.collect()
    }

    /// Writes the content of `<highwater-lab>`, which readers see until `embed.js` has loaded. It
    /// links to the run and reserves the widget's height, unless scripts are disabled.
    pub(super) fn fallback_html(&self) -> String {
        let platform = self.form.platform;
        let height = self.css_height();
        let link = self.fallback_href();

        // Let content scroll if it exceeds the reserved height. Otherwise it would stretch the
        // element, which would then shrink when the widget loads.
        let reserve = [
            ("display", "block"),
            ("min-height", height.as_str()),
            ("contain", "size"),
            ("overflow", "auto"),
        ];
        let reserve = platform.style(&reserve);

        let content = match self.fallback_picture_html(&height) {
            Some(picture) => format!(r#"<a href="{link}" {reserve}>{picture}</a>"#),
            None => {
                let title = format!(
                    r#"<a href="{link}">{}</a>"#,
                    platform.escape_text(&self.title)
                );
                format!("<span {reserve}>{}</span>", self.summary_box_html(&title))
            }
        };

        // Without scripts no widget loads, so give up the reserved height.
        let release =
            stylesheet_link("highwater-lab>*{min-height:0!important;contain:none!important}");
        format!("{content}<noscript>{release}</noscript>")
    }

    fn fallback_picture_html(&self, height: &str) -> Option<String> {
        let platform = self.form.platform;
        let mut img = platform.img_tag_start().to_owned();
        if self.is_picture_lazy {
            img += r#" loading="lazy""#;
        }
        let alt = platform.escape_attribute(&self.alt);

        if self.needs_published_picture() {
            let file = self.picture_file_name();
            let source = match (self.form.picture_url.trim(), self.picture_folder_url()) {
                ("", Some(folder)) => platform.escape_attribute(&(folder + &file)),
                ("", None) => platform.picture_source(&file),
                (url, _) => platform.escape_attribute(url),
            };
            let width = self.picture_width();
            let style = platform.style(&[("max-width", "100%")]);
            return Some(format!(
                r#"{img} src="{source}" alt="{alt}" width="{width}" {style} />"#
            ));
        }

        let id = self.gallery_id.as_deref()?;
        let [wide, narrow] = [false, true].map(|narrow| {
            let path = gallery_picture_path(id, self.form.locale, narrow);
            self.addresses.widget_file_url(platform, &path)
        });
        let srcset = if platform == Platform::Mdx {
            "srcSet"
        } else {
            "srcset"
        };
        let source =
            format!(r#"<source media="(max-width:{NARROW_BREAKPOINT}px)" {srcset}="{narrow}" />"#);

        // A gallery picture is about as tall as its widget, so scale it down to fit instead of
        // letting it scroll.
        let style = platform.style(&[
            ("display", "block"),
            ("margin", "auto"),
            ("max-width", "100%"),
            ("max-height", height),
        ]);
        Some(format!(
            r#"<picture>{source}{img} src="{wide}" alt="{alt}" {style} /></picture>"#
        ))
    }

    /// The URL of the folder for the author's pictures on a plain HTML site that serves the widget
    /// files: beside their folder, or in it if the author renamed it. A bare file name would fail
    /// where a post's URL is a folder, as in MkDocs.
    pub(super) fn picture_folder_url(&self) -> Option<String> {
        if self.form.platform != Platform::Html {
            return None;
        }

        let widget_files = self.chosen_addresses.folder.as_deref()?;
        let parent = widget_files.strip_suffix(&format!("/{ARCHIVE_FOLDER_NAME}/"));
        let parent = parent.unwrap_or(widget_files.trim_end_matches('/'));
        Some(format!("{parent}/{PICTURE_FOLDER_NAME}/"))
    }

    /// The `href` of the fallback's link, normally [`Embed::lab_or_lesson_url`]. It opens
    /// `embed.html` for a table, which the lab cannot show, and if the author hosts that page while
    /// the lab is on `localhost`, which readers cannot reach.
    fn fallback_href(&self) -> String {
        let platform = self.form.platform;
        let addresses = &self.addresses;
        let has_no_lab = addresses.folder.is_some() && is_loopback(&addresses.site);
        if self.form.kind != FigureKind::Table && !has_no_lab {
            return platform.escape_attribute(&self.lab_or_lesson_url());
        }
        let query = platform.escape_attribute(&self.own_page_query());
        addresses.widget_file_url(platform, "embed.html") + &query
    }

    /// Writes a bordered box with the HTML `title`, the summary and the caption. It uses only
    /// inline elements, because a blog may wrap the snippet in a paragraph.
    pub(super) fn summary_box_html(&self, title: &str) -> String {
        let platform = self.form.platform;
        let caption = caption_lines(self.form.figure.caption.trim());
        let mut body = String::new();
        for lines in [&self.summary, &caption] {
            let lines: Vec<_> = lines
                .iter()
                .map(|line| platform.escape_text(line))
                .collect();
            let paragraph = lines.join("<br />");
            if !paragraph.is_empty() {
                body.extend(["<br /><br />", &paragraph]);
            }
        }

        let style = platform.style(&[
            ("display", "block"),
            ("box-sizing", "border-box"),
            ("min-height", "inherit"),
            ("padding", "12px"),
            ("border", "1px solid #8886"),
            ("font-size", "14px"),
            ("line-height", "1.5"),
        ]);
        format!("<span {style}><b>{title}</b>{body}</span>")
    }

    /// Appends the title and the summary, which a plain iframe shows while it loads, to the
    /// fragment of its `url`.
    pub(super) fn append_placeholder_text(&self, url: &mut String) {
        query::append(url, "heading", &self.title);
        for line in &self.summary {
            query::append(url, "text", line);
        }
    }
}

/// Returns a table as text: the settings that all runs share, a line for each run, and the results
/// that all runs share.
fn table_lines(text: &Text, settings: String, table: OutcomeTable) -> Vec<String> {
    let name = |heading: &OutcomeHeading| {
        let parts = [&*heading.label, &heading.settings, &heading.isr].into_iter();
        parts
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join(" · ")
    };

    let mut lines = vec![settings];
    for (row, cells) in &table.rows {
        let cells = table.columns.iter().map(|(column, _)| column).zip(cells);
        if table.is_grid {
            lines.extend(cells.map(|(column, cell)| {
                let result = cell
                    .notes
                    .iter()
                    .fold(cell.value.clone(), |a, b| say!(text, SceneAlso, a, b));
                format!("{} / {} – {result}", name(row), name(column))
            }));
        } else {
            let results = cells.map(|(column, cell)| {
                let value = with_notes(text, &cell.value, &cell.notes);
                say!(text, AnswerLine, name = name(column), value)
            });
            let results = results.collect::<Vec<_>>().join(" · ");
            lines.push(format!("{} – {results}", name(row)));
        }
    }

    lines.push(table.common);
    lines.retain(|line| !line.is_empty());
    lines
}

/// Writes `value (note; note)`, or only `value` if there is no note.
fn with_notes(text: &Text, value: &str, notes: &[String]) -> String {
    match notes
        .iter()
        .cloned()
        .reduce(|a, b| say!(text, SceneAlso, a, b))
    {
        Some(note) => say!(text, AnswerWithNote, value, note),
        None => value.to_owned(),
    }
}
