//! Renders SVG to PNG with resvg and the system's fonts.

mod resolver;

use std::collections::BTreeSet;
use std::sync::mpsc;

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::{Database, Family, Query};
use resvg::usvg::{Options, Resolvers, Tree};

use resolver::{Resolver, is_sans};

/// The longest side of a PNG, in pixels.
const MAX_SIDE: u32 = 16_000;

const FONT_HINT: &str = "on Debian, run `apt-get install fonts-dejavu-core fonts-noto-cjk`";

#[derive(Debug, thiserror::Error)]
pub enum RasterError {
    #[error("PNG output needs system fonts; {FONT_HINT}")]
    NoFonts,
    /// No font has these characters.
    #[error("no installed font has the characters {0}; {FONT_HINT}")]
    MissingGlyphs(String),
    /// The width or the height exceeds the limit.
    #[error(
        "the picture would be {0} × {1} px, expected at most {MAX_SIDE} each; use a lower --scale, or SVG"
    )]
    TooLarge(u32, u32),
    #[error("cannot render the picture: {0}")]
    Svg(#[from] resvg::usvg::Error),
    #[error("cannot encode the picture: {0}")]
    Png(#[from] std::io::Error),
}

/// A renderer that loads the system's fonts once.
pub struct Rasterizer {
    fonts: Database,
}

impl Rasterizer {
    /// Loads the fonts.
    pub fn new() -> Result<Rasterizer, RasterError> {
        let mut fonts = Database::new();
        fonts.load_system_fonts();

        // fontconfig's first choice for a generic family may not be installed, and resvg omits text
        // that matches no font.
        let fallback = fallback_family(&fonts).ok_or(RasterError::NoFonts)?;
        if !is_installed(&fonts, Family::SansSerif) {
            fonts.set_sans_serif_family(&fallback);
        }

        Ok(Rasterizer { fonts })
    }

    /// Renders an SVG of the given size as a PNG file, enlarged by `scale`.
    pub fn draw(&self, svg: &str, size: (u32, u32), scale: u32) -> Result<Vec<u8>, RasterError> {
        let pixmap = self.render(svg, size, scale)?;
        Ok(pixmap.encode_png().map_err(std::io::Error::other)?)
    }

    /// Like [`Rasterizer::draw`], but returns the pixels.
    pub fn render(&self, svg: &str, size: (u32, u32), scale: u32) -> Result<Pixmap, RasterError> {
        let (width, height) = (size.0.saturating_mul(scale), size.1.saturating_mul(scale));
        if width.max(height) > MAX_SIDE {
            return Err(RasterError::TooLarge(width, height));
        }

        let tree = self.parse(svg)?;
        let mut pixmap = Pixmap::new(width, height).ok_or(resvg::usvg::Error::InvalidSize)?;
        let transform = Transform::from_scale(scale as f32, scale as f32);
        resvg::render(&tree, transform, &mut pixmap.as_mut());
        Ok(pixmap)
    }

    /// Parses an SVG. Fails if a visible character is missing from every font, because resvg would
    /// silently omit it.
    fn parse(&self, svg: &str) -> Result<Tree, RasterError> {
        let (report_missing, missing) = mpsc::channel();
        let resolvers = Resolvers {
            font: &Resolver {
                fonts: &self.fonts,
                missing: report_missing,
            },
            ..Resolvers::default()
        };

        // resvg treats weights between the hundreds as normal.
        let svg = svg.replace("font-weight:650", "font-weight:600");
        let tree = Tree::from_str(&svg, &Options::default(), &resolvers)?;
        let missing: BTreeSet<char> = missing.try_iter().collect();
        if !missing.is_empty() {
            return Err(RasterError::MissingGlyphs(
                missing.iter().take(12).collect(),
            ));
        }
        Ok(tree)
    }
}

fn is_installed(fonts: &Database, family: Family) -> bool {
    let query = Query {
        families: &[family],
        ..Query::default()
    };
    fonts.query(&query).is_some()
}

/// An installed family, sans-serif if possible. The shortest name is that of the plain variant.
fn fallback_family(fonts: &Database) -> Option<String> {
    let families = fonts.faces().flat_map(|face| &face.families);
    families
        .map(|(name, _)| name)
        .min_by_key(|name| (!is_sans(name), !name.contains("Sans"), name.len(), *name))
        .cloned()
}
