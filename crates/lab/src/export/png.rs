//! Reads and writes the text chunks of PNG files.

use std::io::{Cursor, Write};

use png::{Decoder, Encoder, Info, Transformations};

/// The keyword of the chunk that holds a picture's link.
pub const LINK: &str = "Highwater";

/// A failure to add text to a PNG file.
#[derive(Debug, thiserror::Error)]
pub enum PngError {
    /// The input is not a valid PNG file.
    #[error("invalid PNG: {0}")]
    Decode(#[from] png::DecodingError),
    /// The input is interlaced, which no renderer of ours produces.
    #[error("interlaced PNG files are not supported")]
    Interlaced,
    /// The output could not be encoded.
    #[error("cannot encode the PNG: {0}")]
    Encode(#[from] png::EncodingError),
}

/// Copies an image and adds `(keyword, text)` pairs as `iTXt` chunks. It works row by row to keep wasm memory small.
pub fn with_texts(image: &[u8], texts: &[(&str, &str)]) -> Result<Vec<u8>, PngError> {
    let mut decoder = Decoder::new(Cursor::new(image));
    decoder.set_transformations(Transformations::EXPAND);
    let mut reader = decoder.read_info()?;
    if reader.info().interlaced {
        return Err(PngError::Interlaced);
    }
    let (color, depth) = reader.output_color_type();
    let mut out = Vec::new();
    let mut encoder = Encoder::new(&mut out, reader.info().width, reader.info().height);
    encoder.set_color(color);
    encoder.set_depth(depth);
    encoder.set_filter(png::Filter::NoFilter);
    for &(keyword, text) in texts {
        encoder.add_itxt_chunk(keyword.to_owned(), text.to_owned())?;
    }
    let mut writer = encoder.write_header()?;
    let mut rows = writer.stream_writer()?;
    while let Some(row) = reader.next_row()? {
        rows.write_all(row.data())
            .map_err(png::EncodingError::from)?;
    }
    rows.finish()?;
    writer.finish()?;
    Ok(out)
}

/// The text stored under `keyword`. Image editors may change the kind of chunk or move it behind the pixels.
pub fn text(image: &[u8], keyword: &str) -> Option<String> {
    let mut reader = Decoder::new(Cursor::new(image)).read_info().ok()?;
    find(reader.info(), keyword).or_else(|| {
        reader.finish().ok()?;
        find(reader.info(), keyword)
    })
}

fn find(info: &Info<'_>, keyword: &str) -> Option<String> {
    if let Some(chunk) = info.utf8_text.iter().find(|chunk| chunk.keyword == keyword) {
        // Unlike `get_text` alone, this limits the decompressed size.
        let mut chunk = chunk.clone();
        chunk.decompress_text().ok()?;
        return chunk.get_text().ok();
    }
    let chunk = info
        .uncompressed_latin1_text
        .iter()
        .find(|chunk| chunk.keyword == keyword)?;
    Some(chunk.text.clone())
}

#[cfg(test)]
mod tests {
    use png::text_metadata::TEXtChunk;

    use super::*;

    const PIXELS: [u8; 4] = [0, 80, 160, 255];

    /// A grey 2×2 image with a `tEXt` chunk behind its pixels.
    fn image() -> Vec<u8> {
        let mut out = Vec::new();
        let mut writer = Encoder::new(&mut out, 2, 2).write_header().unwrap();
        writer.write_image_data(&PIXELS).unwrap();
        writer
            .write_text_chunk(&TEXtChunk::new("Late", "?v=1"))
            .unwrap();
        writer.finish().unwrap();
        out
    }

    #[test]
    fn texts_and_pixels_round_trip() {
        let texts = [(LINK, "?script=a&v=1"), ("Title", "높은 水位")];
        let file = with_texts(&image(), &texts).unwrap();
        for (keyword, expected) in texts {
            assert_eq!(text(&file, keyword).as_deref(), Some(expected));
        }
        assert_eq!(text(&file, "Titl"), None);
        let mut pixels = [0; 4];
        Decoder::new(Cursor::new(file))
            .read_info()
            .unwrap()
            .next_frame(&mut pixels)
            .unwrap();
        assert_eq!(pixels, PIXELS);
    }

    #[test]
    fn latin1_text_behind_the_pixels_is_found() {
        assert_eq!(text(&image(), "Late").as_deref(), Some("?v=1"));
    }

    #[test]
    fn a_damaged_file_never_yields_a_wrong_link() {
        let whole = with_texts(&image(), &[(LINK, "?v=1")]).unwrap();
        for index in 0..whole.len() {
            let mut flipped = whole.clone();
            flipped[index] ^= 1;
            for damaged in [&whole[..index], &flipped] {
                assert!(text(damaged, LINK).is_none_or(|link| link == "?v=1"));
            }
        }
        assert!(matches!(
            with_texts(b"not a picture", &[]),
            Err(PngError::Decode(_))
        ));
    }
}
