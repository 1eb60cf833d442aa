//! Rasterizes SVG with a canvas.

use gloo_file::{Blob, ObjectUrl};
use js_sys::{Promise, Uint8Array};
use leptos::prelude::document;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// The largest canvas that all browsers support, in pixels.
const MAX_AREA: u64 = 4096 * 4096;
const MAX_SIDE: u32 = 16_384;

/// The browser could not draw the picture, usually because it is too large.
#[derive(Debug, thiserror::Error)]
#[error("the browser cannot draw a PNG of {0}×{1} pixels; try SVG")]
pub struct RasterError(u32, u32);

/// Draws an SVG of the given size as a PNG, at double resolution if that fits.
pub async fn png(svg: &str, (width, height): (u32, u32)) -> Result<Vec<u8>, RasterError> {
    let scale = if 4 * u64::from(width) * u64::from(height) <= MAX_AREA
        && 2 * width.max(height) <= MAX_SIDE
    {
        2
    } else {
        1
    };
    let (width, height) = (width * scale, height * scale);
    draw(svg, width, height)
        .await
        .map_err(|_| RasterError(width, height))
}

async fn draw(svg: &str, width: u32, height: u32) -> Result<Vec<u8>, JsValue> {
    let url = ObjectUrl::from(Blob::new_with_options(svg, Some("image/svg+xml")));
    let image = HtmlImageElement::new()?;
    image.set_src(&url);
    JsFuture::from(image.decode()).await?;

    let canvas: HtmlCanvasElement = document().create_element("canvas")?.dyn_into()?;
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d =
        canvas.get_context("2d")?.ok_or(JsValue::NULL)?.dyn_into()?;
    context.draw_image_with_html_image_element_and_dw_and_dh(
        &image,
        0.0,
        0.0,
        width.into(),
        height.into(),
    )?;

    let mut started = Ok(());
    let encoded = Promise::new(&mut |resolve, _| started = canvas.to_blob(&resolve));
    started?;
    // An oversized canvas yields null.
    let blob: web_sys::Blob = JsFuture::from(encoded).await?.dyn_into()?;
    Ok(Uint8Array::new(&JsFuture::from(blob.array_buffer()).await?).to_vec())
}
