//! The site header. Its menus are HTML popovers and its languages are links, so it also works
//! without scripts.
//!
//! `src/boot/preferences.js` applies the theme and stores the choices.

use highwater_i18n::{Locale, say};
use leptos::prelude::*;
use leptos::{ev, html, task};

use super::reload::ReloadHint;
use crate::i18n::{Localized, use_language, use_text};
use crate::route::{Route, use_route};

/// The site name, navigation and preferences.
#[component]
pub fn Header() -> impl IntoView {
    let language = use_language();
    view! {
        <header class="top">
            <Localized>
                <Navigation />
            </Localized>
            <Preferences />
        </header>
        {move || language.error().map(|error| view! {
            <p class="failed" role="alert">{error}<ReloadHint /></p>
        })}
    }
}

#[component]
fn Navigation() -> impl IntoView {
    let text = use_text();
    let route = use_route();

    let links = [
        (Route::Course, say!(text, NavLessons)),
        (Route::Lab, say!(text, NavLab)),
        (Route::Checker, say!(text, NavChecker)),
        (Route::Import, say!(text, NavImport)),
        (Route::Gallery, say!(text, NavGallery)),
        (Route::Evidence, say!(text, NavEvidence)),
    ]
    .map(|(target, label)| {
        let current = match (&route, &target) {
            (Route::Lesson(_), Route::Course) => Some("true"),
            _ => (route == target).then_some("page"),
        };
        let href = match target {
            Route::Lab => route.running_cluster_href(text.locale()),
            _ => route.href(&target, text.locale()),
        };
        view! { <a href=href aria-current=current>{label}</a> }
    });

    view! {
        <a class="skip" href="#main">{say!(text, SkipToContent)}</a>
        <a class="word" href=route.href(&Route::Front, text.locale())>
            <img src=format!("{}favicon.svg", route.root()) alt="" width="24" height="24" />
            "Highwater"
        </a>
        <button class="btn plain nav-button" popovertarget="site-nav">{say!(text, NavMenu)}</button>
        <nav id="site-nav" popover="auto" aria-label=say!(text, NavMain)>{links}</nav>
    }
}

#[component]
fn Preferences() -> impl IntoView {
    let language = use_language();
    let menu = NodeRef::<html::Div>::new();
    let name = move || language.text().locale().name();

    view! {
        <button
            class="btn plain"
            popovertarget="preferences"
            aria-label=move || say!(language.text(), Preferences, language = name())
        >
            {name}
        </button>
        <div id="preferences" popover="auto" node_ref=menu>
            <ul aria-label=move || say!(language.text(), Language)>
                {Locale::ALL.map(|locale| view! { <li><LanguageLink locale menu /></li> })}
            </ul>
            <Localized>
                <ThemePicker />
            </Localized>
        </div>
    }
}

#[component]
fn LanguageLink(locale: Locale, menu: NodeRef<html::Div>) -> impl IntoView {
    let language = use_language();
    let route = use_route();
    let href = route.href(&route, locale);

    let choose = move |event: ev::MouseEvent| {
        if !route.has_language_folder() {
            event.prevent_default();
            task::spawn_local(language.switch(locale));
            if let Some(menu) = menu.get() {
                let _ = menu.hide_popover();
            }
        }
    };
    let current = move || (language.text().locale() == locale).then_some("true");

    view! {
        <a href=href hreflang=locale.tag() lang=locale.tag() aria-current=current on:click=choose>
            {locale.name()}
        </a>
    }
}

#[component]
fn ThemePicker() -> impl IntoView {
    let text = use_text();
    let options = [
        ("", say!(text, ThemeSystem)),
        ("light", say!(text, ThemeLight)),
        ("dark", say!(text, ThemeDark)),
    ]
    .map(|(theme, label)| {
        view! {
            <label data-theme-choice=theme>
                <input type="radio" name="theme" value=theme />
                {label}
            </label>
        }
    });

    view! {
        <fieldset class="choice">
            <legend>{say!(text, Theme)}</legend>
            <div class="seg">{options}</div>
        </fieldset>
    }
}
