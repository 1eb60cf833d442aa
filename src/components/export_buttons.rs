//! Saves the current view as an SVG or PNG file.

use highwater_diagram::style::Theme;
use highwater_i18n::say;
use highwater_lab::export::png::PngError;
use highwater_lab::export::{Export, ExportOptions, name_suffix};
use highwater_lab::session::naming;
use leptos::prelude::*;

use super::segmented::Segmented;
use crate::browser::raster::{self, RasterError};
use crate::browser::{download, root};
use crate::i18n::use_text;
use crate::store::use_lab;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Content {
    Diagram,
    Cluster,
    Both,
}

#[derive(Debug, thiserror::Error)]
enum SaveError {
    #[error(transparent)]
    Raster(#[from] RasterError),
    #[error(transparent)]
    Png(#[from] PngError),
}

/// Exports the lab's diagram, its cluster view or both.
#[component]
pub fn ExportButtons() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let content = RwSignal::new(Content::Diagram);
    let choices = Signal::stored(vec![
        (Content::Diagram, say!(text, ExportDiagram)),
        (Content::Cluster, say!(text, ClusterName)),
        (Content::Both, say!(text, ExportBoth)),
    ]);
    let on_change = Callback::new(move |choice| content.set(choice));
    let draw = move || {
        let address = location().href().unwrap_or_default();
        let options = ExportOptions {
            page: address.split(['?', '#']).next().unwrap_or_default(),
            theme: root::attribute("data-theme")
                .and_then(|name| Theme::of(&name))
                .unwrap_or_default(),
            cluster: content.get_untracked() != Content::Diagram,
            hidden: [content.get_untracked() == Content::Cluster; 3],
            ..ExportOptions::default()
        };
        lab.peek(|session| Export::of(session, text, &options))
    };
    let button = move |format: &'static str| {
        let export = Callback::new(move |()| {
            let export = draw();
            let ending = format!("{}.{}", name_suffix(&export.svg), format.to_lowercase());
            (
                lab.peek(|session| naming::file_name(text, session, &ending)),
                export,
            )
        });
        view! { <SaveButton export label=say!(text, ExportSave, format = format) /> }
    };
    view! {
        <div class="export-buttons">
            <Segmented label=say!(text, ExportContent) options=choices value=content.into() on_change />
            {["SVG", "PNG"].map(button)}
        </div>
    }
}

/// Saves a picture.
#[component]
pub fn SaveButton(
    /// Returns the file name and the picture. The extension, `.svg` or `.png`, selects the format.
    export: Callback<(), (String, Export)>,
    /// The text of the button.
    label: String,
) -> impl IntoView {
    let text = use_text();
    let error = RwSignal::new(None);
    let save = move |_| {
        let (name, export) = export.run(());
        if name.ends_with(".svg") {
            return download::save(&name, "image/svg+xml", export.svg.as_bytes());
        }
        wasm_bindgen_futures::spawn_local(async move {
            let failure = save_png(&export, &name).await.err();
            error.try_set(
                failure.map(|failure| say!(text, ExportFailed, reason = failure.to_string())),
            );
        });
    };
    view! {
        <button type="button" class="btn" on:click=save>{label}</button>
        {move || error.get().map(|message| view! { <p class="export-error" role="alert">{message}</p> })}
    }
}

async fn save_png(export: &Export, name: &str) -> Result<(), SaveError> {
    let image = raster::png(&export.svg, export.size).await?;
    download::save(name, "image/png", &export.annotate_png(&image)?);
    Ok(())
}
