//! Entry point of the widget that other sites embed.

#[cfg(target_arch = "wasm32")]
fn main() {
    use highwater::pages::embed::{EmbedPage, Widget};
    use highwater::{app, i18n};
    use leptos::prelude::*;

    i18n::name_brokers(Widget::broker_names());
    app::start(async |language| {
        let widget = Widget::load().await;
        app::mount("app", language, move || view! { <EmbedPage widget /> });
        Some(())
    });
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {}
