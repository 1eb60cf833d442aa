//! Entry point of the front page.

#[cfg(target_arch = "wasm32")]
fn main() {
    use highwater::app;
    use highwater::components::footer::Footer;
    use highwater::components::header::Header;
    use highwater::pages::front::FrontPage;

    app::start(async |language| {
        app::mount("header", language, Header);
        app::mount("app", language, FrontPage);
        app::mount("footer", language, Footer);
        Some(())
    });
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {}
