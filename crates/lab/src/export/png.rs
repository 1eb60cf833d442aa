//! Writes PNG files and reads their text chunks. The caller compresses the pixels, and they are
//! never decoded, so the wasm needs no image codec.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

/// The keyword of the PNG text chunk that stores the link to the exported view.
pub const LINK: &str = "Highwater";
/// The first bytes of every PNG file.
pub(super) const SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
/// The combined size of a PNG chunk's length, type and checksum fields, in bytes.
const CHUNK_OVERHEAD: usize = 12;
/// The maximum size of a PNG text chunk after decompression.
const MAX_TEXT_BYTES: usize = 2 << 20;

/// The input is not a PNG file.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid PNG: expected a signature and an IHDR chunk")]
pub struct PngError;

/// Encodes an [indexed](super::palette::IndexedImage) picture as a PNG file. `data` holds its
/// zlib-compressed scanlines.
pub fn encode((width, height): (u32, u32), palette: &[[u8; 3]], data: &[u8]) -> Vec<u8> {
    // The header fields: 8 bits per pixel, indexed colour, the standard compression and filter
    // methods, and no interlacing.
    let format = [8, 3, 0, 0, 0];
    let header = [&width.to_be_bytes()[..], &height.to_be_bytes(), &format].concat();

    let mut out = SIGNATURE.to_vec();
    write_chunk(&mut out, b"IHDR", &header);
    write_chunk(&mut out, b"PLTE", palette.as_flattened());
    write_chunk(&mut out, b"IDAT", data);
    write_chunk(&mut out, b"IEND", &[]);
    out
}

fn write_chunk(out: &mut Vec<u8>, kind: &[u8; 4], data: &[u8]) {
    out.extend((data.len() as u32).to_be_bytes());
    out.extend(kind);
    out.extend(data);
    out.extend(checksum(kind, data).to_be_bytes());
}

/// Copies an image and inserts `(keyword, text)` pairs as `iTXt` chunks after its header.
pub fn with_texts(image: &[u8], texts: &[(&str, &str)]) -> Result<Vec<u8>, PngError> {
    let header = chunks(image).next().filter(|chunk| chunk.kind == b"IHDR");
    let header_end = SIGNATURE.len() + CHUNK_OVERHEAD + header.ok_or(PngError)?.data.len();

    let mut out = image[..header_end].to_vec();
    for (keyword, text) in texts {
        // The zeros end the keyword, turn compression off, and leave the language and the
        // translated keyword empty.
        let data = [keyword.as_bytes(), &[0; 5], text.as_bytes()].concat();
        write_chunk(&mut out, b"iTXt", &data);
    }
    out.extend(&image[header_end..]);
    Ok(out)
}

/// The text stored under `keyword`. Image editors may compress the chunk, change its type or move
/// it after the pixels.
pub fn text(image: &[u8], keyword: &str) -> Option<String> {
    let (chunk, body) = chunks(image).find_map(|chunk| {
        let body = chunk
            .data
            .strip_prefix(keyword.as_bytes())?
            .strip_prefix(b"\0")?;
        Some((chunk, body))
    })?;
    if chunk.checksum != checksum(chunk.kind, chunk.data) {
        return None;
    }

    let inflate = |bytes| decompress_to_vec_zlib_with_limit(bytes, MAX_TEXT_BYTES).ok();
    let latin1 = |bytes: &[u8]| bytes.iter().copied().map(char::from).collect();
    match (chunk.kind, body) {
        (b"tEXt", text) => Some(latin1(text)),
        (b"zTXt", [_method, text @ ..]) => Some(latin1(&inflate(text)?)),
        (b"iTXt", [compressed, _method, fields @ ..]) => {
            // The language and the translated keyword precede the text.
            let text = fields.splitn(3, |byte| *byte == 0).nth(2)?;
            let bytes = if *compressed == 0 {
                text.to_vec()
            } else {
                inflate(text)?
            };
            String::from_utf8(bytes).ok()
        }
        _ => None,
    }
}

struct Chunk<'a> {
    kind: &'a [u8; 4],
    data: &'a [u8],
    checksum: u32,
}

/// The chunks of a file, up to the first incomplete one.
fn chunks(image: &[u8]) -> impl Iterator<Item = Chunk<'_>> {
    let mut remaining = image.strip_prefix(SIGNATURE).unwrap_or_default();
    std::iter::from_fn(move || {
        let (length, rest) = remaining.split_first_chunk()?;
        let (kind, rest) = rest.split_first_chunk()?;
        let (data, rest) = rest.split_at_checked(u32::from_be_bytes(*length) as usize)?;
        let (checksum, rest) = rest.split_first_chunk()?;
        remaining = rest;
        Some(Chunk {
            kind,
            data,
            checksum: u32::from_be_bytes(*checksum),
        })
    })
}

/// Computes the CRC-32 of a chunk's type and data, bit by bit. A table-based library is faster but
/// enlarges the wasm.
fn checksum(kind: &[u8], data: &[u8]) -> u32 {
    let shift = |crc: u32, _| (crc >> 1) ^ ((crc & 1) * 0xedb8_8320);
    let add = |crc: u32, byte: &u8| (0..8).fold(crc ^ u32::from(*byte), shift);
    !kind.iter().chain(data).fold(u32::MAX, add)
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use png::text_metadata::{ITXtChunk, TEXtChunk, ZTXtChunk};
    use png::{Decoder, Encoder};

    use super::*;

    const PIXELS: [u8; 4] = [0, 80, 160, 255];

    /// A grey 2×2 image with each type of text chunk after its pixels.
    fn image() -> Vec<u8> {
        let mut out = Vec::new();
        let mut writer = Encoder::new(&mut out, 2, 2).write_header().unwrap();
        writer.write_image_data(&PIXELS).unwrap();
        writer
            .write_text_chunk(&TEXtChunk::new("tEXt", "?v=1"))
            .unwrap();
        writer
            .write_text_chunk(&ZTXtChunk::new("zTXt", "?v=1"))
            .unwrap();
        let mut compressed = ITXtChunk::new("iTXt", "?v=1");
        compressed.compressed = true;
        writer.write_text_chunk(&compressed).unwrap();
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
        let mut reader = Decoder::new(Cursor::new(file)).read_info().unwrap();
        assert_eq!(reader.info().utf8_text[1].get_text().unwrap(), texts[1].1);
        reader.next_frame(&mut pixels).unwrap();
        assert_eq!(pixels, PIXELS);
    }

    #[test]
    fn text_rewritten_by_an_image_editor_is_found() {
        for kind in ["tEXt", "zTXt", "iTXt"] {
            assert_eq!(text(&image(), kind).as_deref(), Some("?v=1"), "{kind}");
        }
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
        assert_eq!(with_texts(b"not a picture", &[]), Err(PngError));
    }
}
