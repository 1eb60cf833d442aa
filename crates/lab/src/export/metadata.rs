//! Recognises image files and extracts the link from an exported picture.

use super::png;

/// The format of an image file, as detected from its first bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageFormat {
    /// An SVG file. An exported one has its link in `<metadata>`.
    Svg,
    /// A PNG file. An exported one has its link in a text chunk.
    Png,
    /// A JPEG, GIF or WebP file, which never carries a link.
    Other,
}

/// The format of a file, if it is an image.
pub fn image_format(bytes: &[u8]) -> Option<ImageFormat> {
    if bytes.starts_with(png::SIGNATURE) {
        return Some(ImageFormat::Png);
    }
    let is_riff = bytes.starts_with(b"RIFF") && bytes.get(8..12) == Some(b"WEBP");
    if is_riff || bytes.starts_with(b"\xff\xd8\xff") || bytes.starts_with(b"GIF8") {
        return Some(ImageFormat::Other);
    }
    let start = bytes
        .get(..bytes.len().min(SVG_SEARCH_BYTES))
        .unwrap_or_default();
    let start = String::from_utf8_lossy(start);
    let is_svg = start
        .trim_start_matches('\u{feff}')
        .trim_start()
        .starts_with('<')
        && start.contains("<svg");
    is_svg.then_some(ImageFormat::Svg)
}

/// How many bytes to search for `<svg`, which may follow a declaration or a comment.
const SVG_SEARCH_BYTES: usize = 4096;

/// The link in an exported picture, unless an image optimiser has stripped it.
pub fn link(bytes: &[u8]) -> Option<String> {
    let link = match image_format(bytes)? {
        ImageFormat::Png => png::text(bytes, png::LINK)?,
        ImageFormat::Svg => in_svg(&String::from_utf8_lossy(bytes))?,
        ImageFormat::Other => return None,
    };
    // Other programs write `<metadata>` too, so check that the text looks like a lab link.
    let link = link.trim();
    let is_link = link.contains('?') && link.contains("v=") && !link.contains(['<', '\n']);
    is_link.then(|| link.to_owned())
}

fn in_svg(svg: &str) -> Option<String> {
    let (_, rest) = svg.split_once("<metadata")?;
    let (_, rest) = rest.split_once('>')?;
    let (escaped, _) = rest.split_once("</metadata>")?;
    let plain = escaped.replace("&quot;", "\"").replace("&gt;", ">");
    Some(plain.replace("&lt;", "<").replace("&amp;", "&"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_are_recognised_by_content() {
        for (bytes, expected) in [
            (&b"\x89PNG\r\n\x1a\n"[..], Some(ImageFormat::Png)),
            (b"\xff\xd8\xff\xe0", Some(ImageFormat::Other)),
            (b"GIF89a", Some(ImageFormat::Other)),
            (b"RIFF....WEBPVP8 ", Some(ImageFormat::Other)),
            (b"<svg xmlns=\"x\"/>", Some(ImageFormat::Svg)),
            (
                b"\xef\xbb\xbf <?xml version=\"1.0\"?>\n<!-- a --><svg>",
                Some(ImageFormat::Svg),
            ),
            (b"title <svg>\nat 0ms produce\n", None),
            (b"{\"kafka\":\"4.4.0\"}", None),
            (b"", None),
        ] {
            assert_eq!(image_format(bytes), expected, "{bytes:?}");
        }
    }

    #[test]
    fn a_picture_without_a_link_has_none() {
        for svg in [
            "<svg></svg>",
            "<svg><metadata/></svg>",
            "<svg><metadata><rdf:RDF><a>?v=1</a></rdf:RDF></metadata></svg>",
            "<svg><metadata>made with love</metadata></svg>",
            "<svg><metadata>?scenario=state-a&amp;v=1",
        ] {
            assert_eq!(link(svg.as_bytes()), None, "{svg}");
        }
        let svg = "<svg><metadata id=\"a\"> ?scenario=state-a&amp;v=1\n</metadata></svg>";
        assert_eq!(
            link(svg.as_bytes()).as_deref(),
            Some("?scenario=state-a&v=1")
        );
    }
}
