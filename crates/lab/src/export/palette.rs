//! Reduces a picture to 256 colours. Diagrams use few colours, and an indexed PNG is several times
//! smaller than an RGBA one. Unlike a quantizer for photographs, this keeps flat colours exact.

/// Any two palette colours differ by at least this much in red, green or blue, so that similar
/// shades share one entry.
const MIN_COLOUR_DISTANCE: u8 = 8;
const MAX_COLOURS: usize = 256;
const BYTES_PER_PIXEL: usize = 4;
/// The size of the colour histogram. A pixel's bucket is given by the upper 6 bits of its red,
/// green and blue.
const BUCKET_COUNT: usize = 1 << 18;

type Colour = [u8; 3];

/// A picture as a palette and an index for each pixel.
pub struct IndexedImage {
    /// Red, green and blue of each entry.
    pub palette: Vec<Colour>,
    /// The palette index of each pixel.
    pub indices: Vec<u8>,
}

impl IndexedImage {
    /// Converts opaque RGBA pixels. The palette takes the most frequent colours that are at least
    /// `MIN_COLOUR_DISTANCE` apart, and every other colour maps to the nearest of them.
    pub fn new(rgba: &[u8]) -> IndexedImage {
        let seen = colours_by_frequency(rgba);
        let mut palette: Vec<Colour> = Vec::new();
        for colour in &seen {
            let is_new =
                |entry: &Colour| max_channel_difference(entry, colour) >= MIN_COLOUR_DISTANCE;
            if palette.len() < MAX_COLOURS && palette.iter().all(is_new) {
                palette.push(*colour);
            }
        }

        let mut index_of_bucket = vec![0; BUCKET_COUNT];
        for colour in &seen {
            let entries = (0..=u8::MAX).zip(&palette);
            let nearest = entries.min_by_key(|(_, entry)| max_channel_difference(entry, colour));
            index_of_bucket[bucket_index(colour)] = nearest.map_or(0, |(index, _)| index);
        }

        let indices = rgba
            .as_chunks::<BYTES_PER_PIXEL>()
            .0
            .iter()
            .map(|pixel| index_of_bucket[bucket_index(pixel)])
            .collect();
        IndexedImage { palette, indices }
    }
}

/// Returns the first colour found in each histogram bucket, starting with the fullest bucket.
fn colours_by_frequency(rgba: &[u8]) -> Vec<Colour> {
    let mut counts = vec![0_u32; BUCKET_COUNT];
    let mut colours = Vec::new();
    for pixel in rgba.as_chunks::<BYTES_PER_PIXEL>().0 {
        let count = &mut counts[bucket_index(pixel)];
        if *count == 0 {
            colours.push([pixel[0], pixel[1], pixel[2]]);
        }
        *count += 1;
    }

    colours.sort_by_cached_key(|colour| u32::MAX - counts[bucket_index(colour)]);
    colours
}

fn bucket_index(colour: &[u8]) -> usize {
    let upper = |channel: usize| usize::from(colour[channel] >> 2);
    upper(0) << 12 | upper(1) << 6 | upper(2)
}

fn max_channel_difference(a: &Colour, b: &Colour) -> u8 {
    let channel = |channel: usize| a[channel].abs_diff(b[channel]);
    channel(0).max(channel(1)).max(channel(2))
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use png::{Decoder, Transformations};

    use super::*;
    use crate::export::png::{Pixels, encode};

    #[test]
    fn flat_colours_stay_exact_and_blends_stay_close() {
        let flat = [[255; 3], [246, 245, 242], [21, 24, 28], [192, 48, 26]];
        let mut colours: Vec<Colour> = flat.iter().flat_map(|colour| [*colour; 256]).collect();
        // The edges of text: each colour fades into the paper.
        for ink in flat {
            let blend = |alpha: u32| ink.map(|c| 255 - (u32::from(255 - c) * alpha / 255) as u8);
            colours.extend((0..256).map(blend));
        }
        let rgba: Vec<u8> = colours
            .iter()
            .flat_map(|c| [c[0], c[1], c[2], 255])
            .collect();
        let pixels = Pixels::Indexed(IndexedImage::new(&rgba));
        let mut decoder = Decoder::new(Cursor::new(encode((256, 8), &pixels, &[]).unwrap()));
        decoder.set_transformations(Transformations::EXPAND);
        let mut decoded = vec![0; 3 * colours.len()];
        decoder
            .read_info()
            .unwrap()
            .next_frame(&mut decoded)
            .unwrap();
        for (index, (found, expected)) in decoded.as_chunks().0.iter().zip(&colours).enumerate() {
            let limit = if index < 4 * 256 {
                0
            } else {
                MIN_COLOUR_DISTANCE + 3
            };
            assert!(
                max_channel_difference(found, expected) <= limit,
                "{found:?} {expected:?}"
            );
        }
    }
}
