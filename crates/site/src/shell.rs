//! Turns Trunk's output into the assets that all pages share.
//!
//! Assets are named after their content, so that a cached page can never load a file of another
//! build.

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use highwater::route::Route;
use highwater_i18n::Locale;

/// The shared parts of `<head>`. File names are relative to the site root.
#[derive(Clone)]
pub struct Shell {
    /// The content security policy.
    pub policy: String,
    pub stylesheet: String,
    pub boot: String,
    front: Module,
    pub lab: Module,
    widget: Module,
    pages: Module,
    pub worker: Module,
    /// The file of the Korean messages. English has none, because it is in the wasm.
    pub korean: String,
    pub chinese: String,
    /// The inline script that `trunk serve` adds to reload the page.
    pub live_reload: Option<String>,
    /// Overrides the lab's URL, which is the site root by default. An empty string hides the link
    /// to the lab.
    pub lab_url: Option<String>,
}

/// The paths of one wasm binary and of the JavaScript that loads it.
#[derive(Clone)]
pub struct Module {
    pub js: String,
    pub wasm: String,
}

impl Module {
    /// Renames Trunk's two files for the binary `name` after their content.
    fn build(output: &Path, name: &str) -> Result<Module> {
        let rename = |source: String, extension: &str| {
            let content = concat_and_remove_files(output, &[source])?;
            write_hashed(output, name, extension, &content)
        };
        Ok(Module {
            js: rename(format!("{name}.js"), "js")?,
            wasm: rename(format!("{name}_bg.wasm"), "wasm")?,
        })
    }
}

impl Shell {
    /// Joins and renames the files in `output` that the repository's `index.html` lists.
    pub fn build(output: &Path) -> Result<Shell> {
        let source = fs::read_to_string("index.html").context("cannot read index.html")?;
        let built =
            String::from_utf8(concat_and_remove_files(output, &["index.html".to_owned()])?)?;

        let live_reload = built
            .split_once("<script>")
            .and_then(|(_, rest)| rest.split_once("</script>"))
            .map(|(script, _)| script.to_owned());
        let policy = security_policy(&source, live_reload.is_some())?;

        // The boot script keeps its name, so that an outdated page can still report that its module
        // is gone.
        let boot = concat_and_remove_files(output, &attribute_values(&source, "src/boot/")?)?;
        fs::write(output.join("boot.js"), &boot)?;

        let messages = |locale: Locale| {
            let bundle = highwater_i18n::bundle(locale);
            write_hashed(output, locale.folder(), "txt", bundle.as_bytes())
        };
        let styles = concat_and_remove_files(output, &attribute_values(&source, "style/")?)?;

        Ok(Shell {
            policy,
            stylesheet: write_hashed(output, "style", "css", &styles)?,
            boot: format!("boot.js?{}", hash(&boot)),
            front: Module::build(output, "front")?,
            lab: Module::build(output, "lab")?,
            widget: Module::build(output, "widget")?,
            pages: Module::build(output, "pages")?,
            worker: Module::build(output, "worker")?,
            korean: messages(Locale::Ko)?,
            chinese: messages(Locale::Zh)?,
            live_reload,
            lab_url: None,
        })
    }

    /// Finds the assets of a finished site, for pages whose server adds a script that reloads them.
    pub fn of_finished_site(folder: &Path) -> Result<Shell> {
        let source = fs::read_to_string("index.html").context("cannot read index.html")?;
        let entries =
            fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
        let names: Vec<String> = entries
            .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
            .collect();

        let find = |stem: &str, extension: &str| {
            let prefix = format!("{stem}-");
            let found = names
                .iter()
                .find(|name| name.starts_with(&prefix) && name.ends_with(extension));
            found
                .cloned()
                .with_context(|| format!("{} has no {prefix}*{extension}", folder.display()))
        };
        let module = |name| {
            anyhow::Ok(Module {
                js: find(name, ".js")?,
                wasm: find(name, ".wasm")?,
            })
        };

        let has_live_reload = true;
        Ok(Shell {
            policy: security_policy(&source, has_live_reload)?,
            stylesheet: find("style", ".css")?,
            boot: "boot.js".to_owned(),
            front: module("front")?,
            lab: module("lab")?,
            widget: module("widget")?,
            pages: module("pages")?,
            worker: module("worker")?,
            korean: find(Locale::Ko.folder(), ".txt")?,
            chinese: find(Locale::Zh.folder(), ".txt")?,
            live_reload: None,
            lab_url: None,
        })
    }

    /// The URL with which the page at `route` links to the lab. Empty in the widget zip if
    /// `HIGHWATER_ADDRESS` is not set.
    pub fn lab_url(&self, route: &Route) -> String {
        self.lab_url.as_deref().unwrap_or(route.root()).to_owned()
    }

    pub fn hashed_widget_files(&self) -> [&str; 5] {
        let Module { js, wasm } = &self.widget;
        [js, wasm, &self.stylesheet, &self.korean, &self.chinese].map(String::as_str)
    }

    /// Every file with a content hash in its name. These can be cached forever.
    pub fn hashed_files(&self) -> impl Iterator<Item = &str> {
        let modules = [&self.front, &self.lab, &self.pages, &self.worker].into_iter();
        let files = modules.flat_map(|module| [module.js.as_str(), module.wasm.as_str()]);
        files.chain(self.hashed_widget_files())
    }

    /// The module that makes a page interactive, if it needs one.
    pub fn module(&self, route: &Route) -> Option<&Module> {
        match route {
            Route::Front => Some(&self.front),
            Route::Lab => Some(&self.lab),
            Route::Embed => Some(&self.widget),
            Route::Course | Route::Lesson(_) | Route::Checker | Route::Import | Route::Gallery => {
                Some(&self.pages)
            }
            Route::Evidence => None,
        }
    }
}

/// The content security policy of `index.html`. Live reload needs an inline script.
fn security_policy(html: &str, has_live_reload: bool) -> Result<String> {
    let policy = attribute_values(html, "default-src")?.concat();
    Ok(if has_live_reload {
        policy.replace("script-src", "script-src 'unsafe-inline'")
    } else {
        policy
    })
}

/// The attribute values in `html` that start with `prefix`, in order.
fn attribute_values(html: &str, prefix: &str) -> Result<Vec<String>> {
    let matching = html.split('"').filter(|value| value.starts_with(prefix));
    let values: Vec<String> = matching.map(str::to_owned).collect();
    ensure!(
        !values.is_empty(),
        "index.html: expected an attribute that starts with `{prefix}`"
    );
    Ok(values)
}

/// Returns the concatenated content of Trunk's copies of `sources` in `output`, and deletes the
/// copies. The site serves one bundle instead, because many small files would delay the first
/// paint.
fn concat_and_remove_files(output: &Path, sources: &[String]) -> Result<Vec<u8>> {
    let mut content = Vec::new();
    for source in sources {
        let path = output.join(Path::new(source).file_name().unwrap_or_default());
        content.extend(fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?);
        // The minifier drops a script's last semicolon.
        if source.ends_with(".js") {
            content.extend(b";\n");
        }
        fs::remove_file(path)?;
    }
    Ok(content)
}

/// Writes a file whose name includes the hash of `content`, and returns that name.
fn write_hashed(output: &Path, stem: &str, extension: &str, content: &[u8]) -> Result<String> {
    let name = format!("{stem}-{}.{extension}", hash(content));
    fs::write(output.join(&name), content)?;
    Ok(name)
}

fn hash(content: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    hasher.write(content);
    format!("{:016x}", hasher.finish())
}
