//! Writes `check/` and `import/`.

use anyhow::Result;
use highwater::pages::checker::CheckerPage;
use highwater::pages::import::ImportPage;
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::{PageMetadata, UntilReady};
use crate::site::{Site, text};

pub fn write(site: &Site) -> Result<()> {
    for locale in Locale::ALL {
        let text = text(locale);
        let page = |route, title, description| PageMetadata {
            route,
            locale,
            title,
            description,
            preview: None,
        };

        let checker = page(
            Route::Checker,
            say!(text, CheckerTitle),
            say!(text, CheckerIntro),
        );
        site.write_page(
            checker,
            || view! { <UntilReady><CheckerPage /></UntilReady> },
        )?;

        let import = page(
            Route::Import,
            say!(text, NavImport),
            say!(text, ImportIntro),
        );
        site.write_page(import, || view! { <UntilReady><ImportPage /></UntilReady> })?;
    }
    Ok(())
}
