//! Writes an [`Embed`] in the syntax of its platform, with the instructions for pasting it.

use highwater_i18n::{Text, say};

use super::fallback::stylesheet_link;
use super::hosting::{Addresses, DEFAULT_FOLDER_URL};
use super::{Embed, Platform};
use crate::link::widget::{self, NARROW_BREAKPOINT};

/// The attributes that a snippet writes with the prefix `data-`. Minifiers drop the value of
/// `controls`, which is a boolean attribute in HTML. An older `embed.js` ignores `data-lab`,
/// whereas it would report `lab` as an error.
const DATA_ATTRIBUTES: [&str; 2] = ["controls", "lab"];

impl Addresses {
    pub(super) fn script_tag(&self, platform: Platform) -> String {
        let source = self.widget_file_url(platform, "embed.js");
        format!(r#"<script async src="{source}"></script>"#)
    }

    /// Returns the URL of the widget file at `path`, escaped for use in an HTML attribute.
    pub(super) fn widget_file_url(&self, platform: Platform, path: &str) -> String {
        match self.widget_base_url() {
            DEFAULT_FOLDER_URL => platform.author_site_url(&format!("{DEFAULT_FOLDER_URL}{path}")),
            files => platform.escape_attribute(&format!("{files}{path}")),
        }
    }
}

impl Embed {
    /// Returns the code that the author pastes into a post. Call [`Embed::with_fallback_text`]
    /// first, to fill in its fallback text.
    pub fn code(&self) -> String {
        let platform = self.form.platform;
        let script = self.addresses.script_tag(platform);
        let attributes = self.element_attributes();
        let fallback = self.fallback_html();
        let element = format!("<highwater-lab {attributes}>\n  {fallback}\n</highwater-lab>");

        match platform {
            // Markdown leaves the content of a `<div>` alone, whereas some parsers do not know a
            // custom element as a block.
            Platform::Html
            | Platform::Jekyll
            | Platform::Eleventy
            | Platform::Hexo
            | Platform::WordPress => format!("<div>\n{script}\n{element}\n</div>"),
            Platform::Frame | Platform::Tistory => self.iframe_html(),
            Platform::Hugo => {
                format!("{{{{< highwater `{attributes}` >}}}}{fallback}{{{{< /highwater >}}}}")
            }
            Platform::Mdx => format!("{script}\n\n{element}"),
            Platform::Notion => format!("{}\n\n{}", self.frame_url(), self.picture_link_url()),
            Platform::Medium => self.picture_link_url(),
            Platform::DevTo | Platform::Markdown | Platform::Zhihu => {
                self.linked_picture_markdown()
            }
        }
    }

    /// Returns instructions that tell the author where to paste the snippet, and where to put any
    /// picture they must publish.
    pub fn instructions(&self, text: &Text) -> String {
        let platform = self.form.platform;
        let file = self.picture_file_name();
        let mut sentences = vec![text.fill(platform.instructions_key(), &[])];

        if self.needs_published_picture() && platform.uses_picture_url() {
            let folder = platform.source_folder(platform.picture_folder());
            let folder = folder.or(self.picture_folder_url());
            sentences.push(match (platform, folder) {
                (_, Some(folder)) => say!(text, EmbedPictureFolder, file, folder),
                (Platform::Html, _) => say!(text, EmbedPictureBeside, file),
                (Platform::WordPress, _) => say!(text, EmbedPictureWordPress, file),
                _ => say!(text, EmbedPictureUpload, file),
            });
            if matches!(
                platform,
                Platform::Eleventy | Platform::Hexo | Platform::Mdx
            ) {
                sentences.push(say!(text, EmbedPictureBasePath));
            }
        }
        text.sentences(sentences)
    }

    /// Writes a plain `<iframe>`, preceded by a `<noscript>` element with the figure's title,
    /// summary and caption. Without scripts, that text replaces a widget's frame.
    fn iframe_html(&self) -> String {
        let platform = self.form.platform;
        let mut url = self.frame_url();
        if !self.form.kind.is_lesson() {
            self.append_placeholder_text(&mut url);
        }
        let [_, narrow_height] = self.reserved_heights();

        format!(
            r#"<div style="container-type:inline-size"><noscript>{}{}</noscript><iframe src="{}" title="{}" loading="lazy" width="100%" height="{}" style="display:block;height:{};border:0"></iframe></div>"#,
            self.summary_box_html(&platform.escape_text(&self.title)),
            stylesheet_link("noscript+iframe[src*='/embed.html']{display:none!important}"),
            platform.escape_attribute(&url),
            platform.escape_attribute(&self.title),
            narrow_height,
            self.css_height(),
        )
    }

    fn element_attributes(&self) -> String {
        let mut attributes = self.attributes();
        attributes.extend(self.lab_attribute());
        // A page uses one `embed.js`. If that is the author's own, it must be told where lessons
        // and recordings are.
        if self.addresses != self.chosen_addresses {
            attributes.push(("lab", self.addresses.site.clone()));
        }
        attributes.push(("lang", self.form.locale.folder().to_owned()));
        if self.form.load_on_touch {
            attributes.push(("load", "touch".to_owned()));
        }
        // The frame normally takes its accessible name from the fallback link's text. A link that
        // holds a picture has no text, so set a title.
        if self.needs_published_picture() || self.gallery_id.is_some() {
            attributes.push(("title", self.title.clone()));
        }

        let written = attributes.iter().map(|(name, value)| {
            let prefix = if DATA_ATTRIBUTES.contains(name) {
                "data-"
            } else {
                ""
            };
            let value = self.form.platform.escape_attribute(value);
            format!(r#"{prefix}{name}="{value}""#)
        });
        let style = [("display", "block"), ("container-type", "inline-size")];
        let written: Vec<_> = written.chain([self.form.platform.style(&style)]).collect();
        written.join(" ")
    }

    /// The heights in px that the page reserves for the widget, in a wide and in a narrow column.
    fn reserved_heights(&self) -> [u32; 2] {
        widget::read(&self.widget_query(self.attributes())).collapsed_heights()
    }

    /// Returns [`Embed::reserved_heights`] as one CSS length. An inline style cannot hold a
    /// container query, so a `clamp()` with a large factor jumps to the narrow height when the
    /// container is narrower than [`NARROW_BREAKPOINT`].
    pub(super) fn css_height(&self) -> String {
        match self.reserved_heights() {
            [wide, narrow] if wide == narrow => format!("{wide}px"),
            [wide, narrow] => {
                format!("clamp({wide}px,({NARROW_BREAKPOINT}px - 100cqw)*9999,{narrow}px)")
            }
        }
    }

    /// Writes Markdown with a linked picture. A text link follows, for the sites that remove the
    /// link from a picture.
    fn linked_picture_markdown(&self) -> String {
        let target = |url: &str| {
            url.replace(' ', "%20")
                .replace('(', "%28")
                .replace(')', "%29")
                .replace('<', "%3C")
                .replace('\\', "%5C")
        };

        let source = match self.form.picture_url.trim() {
            "" => self.picture_file_name(),
            url => target(url),
        };
        let [alt, invitation] = [&self.alt, &self.invitation].map(|words| escape_markdown(words));
        let link = target(&self.picture_link_url());
        // An `<img>` could set the width, but Hugo and other tools remove HTML from Markdown.
        format!("[![{alt}]({source})]({link})\n\n[{invitation}]({link})")
    }
}

/// Escapes Markdown and template syntax. It leaves harmless punctuation alone, as in `5%` and
/// `NOT_LEADER`, because some parsers keep the backslash in a picture's alt text, and others drop
/// the character.
fn escape_markdown(words: &str) -> String {
    let mut escaped = String::new();
    for (index, c) in words.char_indices() {
        let (before, after) = (&words[..index], &words[index + c.len_utf8()..]);
        let is_syntax = match c {
            '_' => {
                !(before.ends_with(char::is_alphanumeric)
                    && after.starts_with(char::is_alphanumeric))
            }
            '%' => before.ends_with('{'),
            '&' => !after.starts_with(' '),
            _ => "[]\\`*<$~|{".contains(c),
        };
        if is_syntax {
            escaped.push('\\');
        }
        escaped.push(if c.is_control() { ' ' } else { c });
    }
    escaped
}
