//! Entry point of the course, the checker and "My cluster".

#[cfg(target_arch = "wasm32")]
fn main() {
    use highwater::app::{self, mount};
    use highwater::browser::root;
    use highwater::components::header::Header;
    use highwater::pages::checker::CheckerPage;
    use highwater::pages::course::{self, CoursePage};
    use highwater::pages::import::ImportPage;
    use highwater::route::Route;
    use leptos::prelude::*;

    app::start(async |language| {
        mount("header", language, Header);
        match root::route() {
            Route::Course | Route::Lesson(_) => {
                let (page, draft) = course::read_static_page()?;
                mount("app", language, move || view! { <CoursePage page draft /> });
            }
            Route::Checker => {
                let search = location().search().unwrap_or_default();
                mount("app", language, move || view! { <CheckerPage search /> });
            }
            Route::Import => mount("app", language, ImportPage),
            Route::Lab | Route::Embed | Route::Evidence => return None,
        }
        Some(())
    });
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {}
