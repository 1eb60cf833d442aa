//! Chooses the faces for a text, and for the characters that its first face lacks.
//!
//! resvg's own fallback takes the first installed face that has the character, whatever its weight.
//! It also ignores the rest of `font-family`, which decides between the Chinese, Japanese and
//! Korean forms of a Han character.

use std::sync::mpsc::Sender;

use resvg::usvg::fontdb::{Database, FaceInfo, Family, ID, Query, Stretch, Style, Weight};
use resvg::usvg::{Font, FontData, FontFamily, FontKey, FontResolver};
use skrifa::{FontRef, MetadataProvider};

/// Gives resvg the installed faces. A face's key is its position in the database.
pub struct Resolver<'a> {
    pub fonts: &'a Database,
    /// Receives each visible character that no face has.
    pub missing: Sender<char>,
}

impl Resolver<'_> {
    /// The best face of each installed family in `request`, in order.
    fn listed_faces(&self, request: &Font) -> impl Iterator<Item = ID> {
        let families = request.families().iter().map(database_family);
        families.filter_map(|family| self.best_face(family, request))
    }

    fn best_face(&self, family: Family, request: &Font) -> Option<ID> {
        self.fonts.query(&Query {
            families: &[family],
            weight: Weight(request.weight()),
            stretch: request.stretch().into(),
            style: request.style().into(),
        })
    }

    fn key(&self, face: ID) -> Option<FontKey> {
        let position = self.fonts.faces().position(|info| info.id == face)?;
        Some(FontKey(position as u64))
    }
}

impl FontResolver for Resolver<'_> {
    fn select_font(&self, request: &Font) -> Option<FontKey> {
        let listed = self.listed_faces(request).next();
        self.key(listed.or_else(|| self.best_face(Family::SansSerif, request))?)
    }

    /// The face of the first family in `request` that has `c`, or else the most similar installed
    /// face that has it.
    fn select_fallback(&self, c: char, request: &Font, used: &[FontKey]) -> Option<FontKey> {
        let usable = |face| {
            self.key(face)
                .filter(|key| !used.contains(key) && has_character(self.fonts, face, c))
        };
        let found = self.listed_faces(request).find_map(usable).or_else(|| {
            let mut faces: Vec<_> = self.fonts.faces().collect();
            faces.sort_by_key(|face| difference(face, request));
            faces.iter().map(|face| face.id).find_map(usable)
        });
        if found.is_none() && !c.is_whitespace() && !c.is_control() {
            self.missing.send(c).ok()?;
        }
        found
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        let face = self.fonts.faces().nth(key.0 as usize)?;
        self.fonts
            .with_face_data(face.id, |data, index| FontData::new(data.to_vec(), index))
    }
}

pub fn is_sans(family: &str) -> bool {
    !family.contains("Serif") && !family.contains("Mono")
}

/// Orders upright sans-serif faces first, and those by their distance from the requested weight.
fn difference(face: &FaceInfo, request: &Font) -> impl Ord + use<> {
    (
        !face.families.iter().any(|(name, _)| is_sans(name)),
        face.style != Style::Normal,
        face.stretch != Stretch::Normal,
        face.weight.0.abs_diff(request.weight()),
    )
}

fn database_family(family: &FontFamily) -> Family<'_> {
    match family {
        FontFamily::Serif => Family::Serif,
        FontFamily::SansSerif => Family::SansSerif,
        FontFamily::Cursive => Family::Cursive,
        FontFamily::Fantasy => Family::Fantasy,
        FontFamily::Monospace => Family::Monospace,
        FontFamily::Named(name) => Family::Name(name),
    }
}

fn has_character(fonts: &Database, face: ID, c: char) -> bool {
    let glyph = fonts.with_face_data(face, |data, index| {
        FontRef::from_index(data, index).ok()?.charmap().map(c)
    });
    glyph.flatten().is_some()
}
