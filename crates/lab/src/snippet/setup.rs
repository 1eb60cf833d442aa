//! The file that a site generator needs, once, before snippets work.

use super::hosting::{ARCHIVE_FOLDER_NAME, Addresses, DEFAULT_FOLDER_URL, PICTURE_FOLDER_NAME};
use super::{Embed, Platform};

/// A file that the author adds to their site, or merges into the one that is there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetupFile {
    /// The path from the root of the site's sources.
    pub path: &'static str,
    pub content: String,
}

impl Addresses {
    /// The file that `platform` needs, if any.
    pub fn setup_file(&self, platform: Platform) -> Option<SetupFile> {
        let (path, content) = match platform {
            Platform::Hugo => ("layouts/shortcodes/highwater.html", self.hugo_shortcode()),
            Platform::Eleventy => ("eleventy.config.mjs", eleventy_config()),
            Platform::Hexo => (
                "_config.yml",
                format!("skip_render: {ARCHIVE_FOLDER_NAME}/**"),
            ),
            _ => return None,
        };
        Some(SetupFile { path, content })
    }

    /// Passes the URLs of both folders through Hugo's `relURL`, so that they also work on a site
    /// such as `example.com/blog/`.
    fn hugo_shortcode(&self) -> String {
        const ELEMENT: &str = r#"<highwater-lab {{ .Get 0 | safeHTMLAttr }}>
  {{ replaceRE `="/highwater(-pictures)?/` (printf `="%s$1/` (relURL "highwater")) .Inner | safeHTML }}
</highwater-lab>"#;
        let script = match self.widget_base_url() {
            DEFAULT_FOLDER_URL => format!(
                r#"<script async src="{{{{ relURL `{ARCHIVE_FOLDER_NAME}/embed.js` }}}}"></script>"#
            ),
            _ => self.script_tag(Platform::Hugo),
        };
        format!("{script}\n{ELEMENT}")
    }
}

/// Eleventy copies no folder unless told to, and would treat `embed.html` as a template.
fn eleventy_config() -> String {
    format!(
        r#"export default function (eleventyConfig) {{
  eleventyConfig.addPassthroughCopy("{ARCHIVE_FOLDER_NAME}");
  eleventyConfig.addPassthroughCopy("{PICTURE_FOLDER_NAME}");
  eleventyConfig.ignores.add("{ARCHIVE_FOLDER_NAME}/**");
}}"#
    )
}

impl Embed {
    /// The file that the figure's platform needs, if any.
    pub fn setup_file(&self) -> Option<SetupFile> {
        self.chosen_addresses.setup_file(self.form.platform)
    }
}
