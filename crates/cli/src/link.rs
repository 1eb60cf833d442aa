//! `highwater link`: turns a scenario into a URL of the lab.

use highwater_core::scenario::Script;
use highwater_lab::link::{self, Content, View};
use highwater_lab::session::editing::comments::without_comments;

use crate::error::Result;
use crate::input::Input;
use crate::overrides::Overrides;
use crate::terminal;

/// The address of `cargo xtask serve`.
const LOCAL_ADDRESS: &str = "http://127.0.0.1:8080/";

#[derive(clap::Args)]
pub struct Args {
    /// A script, a JSON scenario or a recording; `-` reads standard input
    file: Input,
    #[command(flatten)]
    overrides: Overrides,
    #[command(flatten)]
    site: BaseUrlOption,
    /// The language of the page [default: the visitor's]
    #[arg(long, value_parser = ["en", "ko", "zh"])]
    lang: Option<String>,
}

impl Args {
    pub fn execute(self) -> Result {
        let view = View {
            language: self.lang,
            ..view_of(&self.file, &self.overrides)?
        };
        let url = self.site.address() + &link::write(&view);
        if url.len() > link::LONGEST {
            terminal::warn(&format!(
                "warning: many servers reject URLs over {} characters and this one has {}; share the file instead",
                link::LONGEST,
                url.len()
            ));
        }
        terminal::print(&(url + "\n"))
    }
}

#[derive(clap::Args)]
pub struct BaseUrlOption {
    /// The address of the site that links point to [default: $HIGHWATER_ADDRESS, or
    /// http://127.0.0.1:8080/]
    #[arg(long, value_name = "URL")]
    base: Option<String>,
}

impl BaseUrlOption {
    /// The lab's URL without a query.
    pub fn address(&self) -> String {
        let base = self
            .base
            .clone()
            .or_else(|| std::env::var("HIGHWATER_ADDRESS").ok());
        let base = base
            .as_deref()
            .filter(|base| !base.is_empty())
            .unwrap_or(LOCAL_ADDRESS);

        let page = base.split(['?', '#']).next().unwrap_or(base);
        if page.ends_with('/') || page.ends_with(".html") {
            page.to_owned()
        } else {
            format!("{page}/")
        }
    }
}

/// The view that opens a scenario file. An unchanged script keeps its comments and layout.
pub fn view_of(input: &Input, overrides: &Overrides) -> Result<View> {
    let text = input.read_scenario()?;
    let mut parsed = input.parse(&text)?.into_script();
    overrides.apply_to_script(&mut parsed, input)?;

    let printed = parsed.to_string();
    let script = match Script::parse(&text) {
        Ok(original) if original.to_string() == printed => text,
        // Printing has dropped every comment but the title's.
        Ok(_) => without_comments(&printed),
        // JSON and recordings have no comment in their titles.
        Err(_) => printed,
    };
    Ok(View {
        content: Content::Script(script),
        ..View::default()
    })
}
