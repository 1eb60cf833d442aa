//! Turns a run or a lesson step into a figure for a blog post: its URLs, its picture and the code
//! to paste (the snippet).

mod code;
mod draft;
mod fallback;
mod form;
pub mod hosting;
pub mod kind;
mod platform;
mod setup;
#[cfg(test)]
mod tests;
mod titles;
mod urls;
mod worked_example;

use highwater_diagram::file::MARGIN;
use highwater_diagram::style::Theme;
use highwater_i18n::{Text, say};

pub use draft::{Draft, Drafts};
pub use fallback::gallery_picture_path;
pub use form::{EmbedForm, LessonStep};
pub use kind::FigureKind;
pub use platform::Platform;
pub use setup::SetupFile;
pub use titles::{TitleField, TitledRows};
pub use urls::UrlTooLong;

use self::hosting::{AddressError, Addresses, Hosting};
use crate::export::{Export, ExportOptions, file_name_hash};
use crate::link::{self, widget};
use crate::session::outcomes::Outcomes;
use crate::session::{Session, naming};

/// The widths in px of a typical blog's text column on a desktop and on a phone.
pub const TEXT_COLUMN_WIDTHS: [u32; 2] = [700, 358];
/// The width in px of a picture for phones. Scaled down to a phone's text column, its 11 px text is
/// still 10 px high.
pub const NARROW_PICTURE_WIDTH: u32 = 390;
/// The height in px to reserve for the feedback that appears once the reader answers a question:
/// `[desktop, phone]`.
const FEEDBACK_HEIGHTS: [u32; 2] = [170, 280];

/// A figure to put into another page, with the options that the author chose in the Share dialog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Embed {
    form: EmbedForm,
    /// The URL of the Highwater site that the author is using. Unlike the snippet's URLs, it
    /// ignores the hosting options.
    local_site: String,
    /// The URLs that this figure uses.
    addresses: Addresses,
    /// The URLs that the author chose for all figures. They may name widget files that this figure
    /// cannot use.
    chosen_addresses: Addresses,
    /// The query of the lab link to the run, without the figure's attributes. It ends in `&v=1`.
    query: String,
    title: String,
    /// The text of the link to the lab below a picture.
    invitation: String,
    file_stem: String,
    /// The preview's height in px, as `[desktop, phone]`, once it has been measured.
    measured: Option<[u32; 2]>,
    is_recording: bool,
    /// The gallery figure whose ready-made picture serves as the placeholder.
    gallery_id: Option<String>,
    /// Whether the browser loads the placeholder's picture only once it is shown.
    is_picture_lazy: bool,
    alt: String,
    /// The figure's results as lines of text, shown until the widget has loaded.
    summary: Vec<String>,
}

impl Embed {
    /// Prepares a figure of the session. `site` is the URL of this copy of Highwater, with a
    /// trailing slash. `text` holds the translations for the figure's language.
    pub fn new(session: &Session, text: &Text, site: &str, mut form: EmbedForm) -> Embed {
        let published = session.for_figure(&form.figure.heading).whole_run();
        form.place_titles(&published);
        form.picture_url = hosting::without_credentials(form.picture_url.trim());
        let mut view = published.link_view(Some(form.locale.folder()));
        form.apply_to_view(&mut view);
        // The lab opens this link too, and must show the figure's moment.
        let opens_by_itself = form.figure.has_buttons() || form.figure.question.is_some();
        if view.playhead.is_none() && !opens_by_itself {
            let figure = published.with_link_view(&link::write(&view));
            view.playhead = figure.link_view(None).playhead;
        }
        let name = match (&form.lesson, &view.content) {
            (Some(step), _) => step.slug.as_str(),
            (_, link::Content::Library(id) | link::Content::Recording(id)) => id,
            (_, link::Content::Script(_)) => match form.figure.heading.trim() {
                "" => session.scenario().public_title(),
                heading => heading,
            },
        };

        Embed {
            local_site: site.to_owned(),
            addresses: Hosting::default().addresses(site),
            chosen_addresses: Hosting::default().addresses(site),
            query: link::write(&view),
            title: match (&form.lesson, form.figure.heading.trim()) {
                (Some(step), _) if form.kind == FigureKind::Lesson => step.title.clone(),
                (_, "") => naming::name(text, session),
                (_, heading) => heading.to_owned(),
            },
            invitation: say!(text, PictureInvitation),
            file_stem: file_stem(name),
            measured: None,
            is_recording: matches!(view.content, link::Content::Recording(_)),
            gallery_id: None,
            is_picture_lazy: false,
            alt: String::new(),
            summary: Vec::new(),
            form,
        }
    }

    /// Points the URLs in the snippet and in the picture at the hosts that the author chose. A
    /// self-hosted widget folder is used only if [`Embed::can_self_host`] is true.
    pub fn with_hosting(self, hosting: &Hosting) -> Embed {
        let chosen_addresses = hosting.addresses(&self.local_site);
        let mut addresses = chosen_addresses.clone();
        if !self.can_self_host() {
            addresses.folder = None;
        }
        Embed {
            addresses,
            chosen_addresses,
            ..self
        }
    }

    /// Whether the author can serve this figure from their own copy of the widget files.
    pub fn can_self_host(&self) -> bool {
        !(self.form.platform.needs_picture() || self.needs_whole_site())
    }

    /// Whether the figure is a lesson or a recording, which the widget files do not contain.
    pub fn needs_whole_site(&self) -> bool {
        self.form.kind.is_lesson() || self.is_recording
    }

    /// Whether two embeds draw the same figure, even if their platform or hosting options differ.
    pub fn has_same_figure(&self, other: &Embed) -> bool {
        let [own, other] = [self, other].map(|embed| {
            let form = &embed.form;
            (
                &embed.query,
                form.kind,
                &form.figure,
                &form.start,
                &form.end,
            )
        });
        own == other
    }

    /// Records the figure's measured height in px in a desktop and in a phone text column. A height
    /// that the author typed takes precedence.
    pub fn with_measured_heights(self, measured: Option<[u32; 2]>) -> Embed {
        Embed { measured, ..self }
    }

    /// Whether the snippet shows the live figure, and not only a picture of it.
    pub fn shows_live_figure(&self) -> bool {
        let platform = self.form.platform;
        !platform.needs_picture() || platform == Platform::Notion
    }

    /// Whether the snippet uses a picture that the author has to publish.
    pub fn needs_published_picture(&self) -> bool {
        let platform = self.form.platform;
        let needs_placeholder = self.form.load_on_touch && self.gallery_id.is_none();
        let fallback = platform.runs_scripts() && (self.form.picture || needs_placeholder);
        fallback || platform.needs_picture()
    }

    /// Returns `highwater-NAME-HASH.png` or `.svg`. The hash distinguishes pictures of one scenario
    /// with different options.
    pub fn picture_file_name(&self) -> String {
        let extension = if self.is_svg() { "svg" } else { "png" };
        let query = self.widget_query(self.form.attributes(self.form.snippet_theme()));
        let view = format!("embed.html{query} {}", self.picture_width());
        format!("{}-{}.{extension}", self.file_stem, file_name_hash(&view))
    }

    /// Returns a warning if the snippet shows a picture that the author saved or linked before the
    /// figure's last change.
    pub fn outdated_picture_warning(&self, text: &Text) -> Option<String> {
        if !self.needs_published_picture() {
            return None;
        }

        let form = &self.form;
        let file = self.picture_file_name();
        let has_url = form.platform.uses_picture_url() && !form.picture_url.trim().is_empty();
        let is_older = |picture: &Option<String>| picture.as_ref().is_some_and(|old| *old != file);
        if has_url {
            is_older(&form.picture_at_url).then(|| say!(text, EmbedOldPictureUrl))
        } else {
            is_older(&form.saved_picture).then(|| say!(text, EmbedOldPicture))
        }
    }

    /// Returns a warning if the URL that the author typed for the picture is on this computer.
    pub fn local_picture_warning(&self, text: &Text) -> Option<String> {
        let url = &self.form.picture_url;
        hosting::is_loopback(url).then(|| AddressError::Loopback(url.clone()).message(text))
    }

    /// Returns the error messages that the published widget would show for these options. A lesson
    /// is not checked.
    pub fn errors(&self, session: &Session, text: &Text) -> Vec<String> {
        if self.form.kind.is_lesson() {
            return Vec::new();
        }

        let (_, options, outcomes) = self.preview_widget(session);
        if self.form.kind == FigureKind::Table && outcomes.is_none() && options.mistakes.is_empty()
        {
            return vec![say!(text, TableNoRows)];
        }
        widget::error_messages(text, &options.mistakes)
    }

    /// Applies the Share dialog's options to a copy of `session`, as the published widget will.
    /// Also runs the figure's table of outcomes, if it has one.
    fn preview_widget(
        &self,
        session: &Session,
    ) -> (Session, widget::WidgetOptions, Option<Outcomes>) {
        let mut attributes = self.form.attributes(self.form.snippet_theme());
        attributes.extend(self.form.custom_height().map(|height| ("height", height)));
        let mut options = widget::read(&self.widget_query(attributes));

        let mut session = session.for_publishing().with_link_view(&options.link);
        session.apply_widget_options(&mut options);
        let outcomes = Outcomes::new(&session, &mut options);
        (session, options, outcomes)
    }

    /// Draws `session` as the widget will show it.
    pub fn picture(&self, session: &Session, text: &Text) -> Export {
        let (session, options, outcomes) = self.preview_widget(session);
        let mut export = ExportOptions {
            figure: options.figure,
            width: Some(self.picture_width() - 2 * MARGIN),
            page: self.public_lab_url().unwrap_or_default(),
            link: Some(self.figure_link()),
            outcomes: outcomes.as_ref(),
        };
        // Draw a PNG with the `auto` theme as light. A PNG cannot adapt to the reader's theme, and
        // would otherwise get the author's.
        if export.figure.theme == Theme::Auto && !self.is_svg() {
            export.figure.theme = Theme::Light;
        }
        Export::of(&session, text, &export)
    }

    fn is_svg(&self) -> bool {
        self.form.svg && self.form.platform.accepts_svg()
    }

    fn picture_width(&self) -> u32 {
        if self.form.narrow {
            NARROW_PICTURE_WIDTH
        } else {
            let [desktop, _] = TEXT_COLUMN_WIDTHS;
            desktop
        }
    }

    /// Returns the value of the `height` attribute: the typed height, or else the measured heights
    /// plus a margin, as `desktop,phone`. `None` if there is neither.
    fn height_attribute(&self) -> Option<String> {
        if let Some(typed) = self.form.custom_height() {
            return Some(typed);
        }

        let [wide, narrow] = self.measured?;
        let [wide_feedback, narrow_feedback] = if self.form.figure.question.is_some() {
            FEEDBACK_HEIGHTS
        } else {
            [0, 0]
        };
        let wide = padded_height(wide + wide_feedback);
        let narrow = padded_height(narrow + narrow_feedback).max(wide);
        Some(format!("{wide},{narrow}"))
    }

    fn lesson_step(&self) -> Option<&LessonStep> {
        if self.form.kind.is_lesson() {
            self.form.lesson.as_ref()
        } else {
            None
        }
    }

    /// Returns the attribute that limits a lesson to one step or one question, or `None` for the
    /// whole lesson.
    fn lesson_scope_attribute(&self) -> Option<(&'static str, String)> {
        let name = match self.form.kind {
            FigureKind::Step => "step",
            FigureKind::Question => "question",
            _ => return None,
        };
        Some((name, self.lesson_step()?.number.to_string()))
    }

    /// The snippet's `<highwater-lab>` attributes. A lesson gets only `lesson`, `theme`, `height`,
    /// and `step` or `question`.
    fn attributes(&self) -> Vec<(&'static str, String)> {
        let mut attributes = self.form.attributes(self.form.snippet_theme());
        if let Some(step) = self.lesson_step() {
            attributes.retain(|(name, _)| *name == "theme");
            attributes.insert(0, ("lesson", step.slug.clone()));
            attributes.extend(self.lesson_scope_attribute());
        }
        attributes.extend(self.height_attribute().map(|height| ("height", height)));
        attributes
    }
}

/// Adds 12 px, in case the reader's font wraps the text differently, and rounds to a valid height.
fn padded_height(measured: u32) -> u32 {
    let (min, max) = widget::HEIGHT_LIMITS;
    (measured + 12).next_multiple_of(10).clamp(min, max)
}

/// Converts `name` to a file name stem that every file system and URL accepts unchanged.
fn file_stem(name: &str) -> String {
    let words = name
        .split(|c: char| !c.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty());
    let slug = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
    format!(
        "highwater-{}",
        if slug.is_empty() { "script" } else { &slug }
    )
}
