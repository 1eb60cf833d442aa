//! Entry point of the lab.

#[cfg(target_arch = "wasm32")]
fn main() {
    use highwater::app;
    use highwater::components::footer::Footer;
    use highwater::components::header::Header;
    use highwater::pages::lab::LabPage;

    app::start(async |language| {
        app::mount("header", language, Header);
        app::mount("app", language, LabPage);
        app::mount("footer", language, Footer);
        Some(())
    });
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!("Highwater is a web page: `cargo xtask serve` builds and serves it.");
}
