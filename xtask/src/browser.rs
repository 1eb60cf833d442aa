//! Runs Node scripts and Playwright against a served site.

use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::Value;
use xshell::{Cmd, Shell, cmd};

use crate::report::{Counts, warn};
use crate::{paths, server, tools};

/// The headless shell comes first because it starts fastest.
const CHROMIUM: &[&str] = &[
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
];

/// The layout tests expect Arial's widths, which Liberation Sans has. Tests of the wider DejaVu Sans
/// ask for it by name.
const FONTS: &[&str] = &["fonts-liberation", "fonts-dejavu-core", "fonts-noto-cjk"];

/// Finds or installs Chromium, the fonts and the Node packages.
pub fn prepare(sh: &Shell) -> Result<()> {
    tools::install_debian_packages(sh, FONTS)?;
    let packages = ["chromium-headless-shell"];
    sh.set_var(
        "HIGHWATER_CHROMIUM",
        tools::system_program(sh, "HIGHWATER_CHROMIUM", CHROMIUM, &packages)?,
    );
    tools::ensure_node_packages(sh, "e2e")
}

/// Finds or installs what only the `@full` tests need.
pub fn prepare_full(sh: &Shell) -> Result<()> {
    tools::ensure_node_packages(sh, "e2e/blog-tools")?;
    let firefox = [
        "firefox",
        "firefox-esr",
        "/Applications/Firefox.app/Contents/MacOS/firefox",
    ];
    for (variable, names, package) in [
        ("HIGHWATER_FIREFOX", &firefox[..], "firefox-esr"),
        ("HIGHWATER_HUGO", &["hugo"], "hugo"),
        (
            "HIGHWATER_NGINX",
            &["nginx", "/usr/sbin/nginx"],
            "nginx-light",
        ),
    ] {
        sh.set_var(
            variable,
            tools::system_program(sh, variable, names, &[package])?,
        );
    }

    if cfg!(target_os = "linux") {
        let packages = ["webkit2gtk-driver", "xvfb", "xauth", "dbus-x11"];
        for (variable, name) in [
            ("HIGHWATER_WEBKIT", "WebKitWebDriver"),
            ("HIGHWATER_XVFB", "xvfb-run"),
        ] {
            sh.set_var(
                variable,
                tools::system_program(sh, variable, &[name], &packages)?,
            );
        }
    }
    Ok(())
}

/// Node, with `site` served at `HIGHWATER_URL`. The deep path exposes any absolute reference.
pub fn node<'a>(sh: &'a Shell, site: &Path) -> Result<Cmd<'a>> {
    ensure!(
        site.join("index.html").is_file(),
        "{} has no site; run `cargo xtask build`",
        site.display()
    );
    Ok(cmd!(sh, "node").env("HIGHWATER_URL", server::spawn(site, 0, "/some/sub/path")?))
}

/// Runs the Playwright tests.
pub fn test(sh: &Shell, site: &Path, arguments: &[String]) -> Result<Counts> {
    let results = paths::target().join("playwright.json");
    sh.remove_path(&results)?;
    let _dir = sh.push_dir("e2e");
    let outcome = node(sh, site)?
        .args(["node_modules/@playwright/test/cli.js", "test"])
        .args(arguments)
        .env("HIGHWATER_SITE", site)
        .env("PLAYWRIGHT_JSON_OUTPUT_FILE", &results)
        .run();

    let report: Value = serde_json::from_str(&sh.read_file(results)?)?;
    for test in retried_tests(&report) {
        warn(sh, &format!("Passed only on a retry: {test}"));
    }
    Ok(counts(&report, outcome.is_ok()))
}

/// A test that passed on a retry counts as passed only if Playwright's configuration accepts that,
/// which its exit status shows.
fn counts(report: &Value, has_succeeded: bool) -> Counts {
    let count = |name: &str| report["stats"][name].as_u64().unwrap_or(0);
    let failed = count("unexpected");
    if has_succeeded || failed > 0 {
        let passed = count("expected") + count("flaky");
        return Counts { passed, failed };
    }

    Counts {
        passed: count("expected"),
        // A run that fails outside any test still counts as one failure.
        failed: count("flaky").max(1),
    }
}

/// Names the tests of a report or a suite that failed at first and then passed.
fn retried_tests(suite: &Value) -> Vec<String> {
    let mut names = Vec::new();
    for spec in items(&suite["specs"]) {
        for test in items(&spec["tests"]).filter(|test| test["status"] == "flaky") {
            let parts = [&test["projectName"], &spec["file"], &spec["title"]];
            let [project, file, title] = parts.map(|part| part.as_str().unwrap_or_default());
            names.push(format!("[{project}] {file}: {title}"));
        }
    }
    names.extend(items(&suite["suites"]).flat_map(retried_tests));
    names
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_retried_test_is_listed_and_passes_only_if_playwright_accepts_it() {
        let spec = |title, status| {
            let tests = json!([{"projectName": "phone", "status": status}]);
            json!({"title": title, "file": "lab.spec.ts", "tests": tests})
        };
        let group = json!({"specs": [spec("plays", "flaky")]});
        let report = json!({
            "suites": [{"specs": [spec("opens", "expected")], "suites": [group]}],
            "stats": {"expected": 1, "unexpected": 0, "flaky": 1},
        });

        assert_eq!(retried_tests(&report), ["[phone] lab.spec.ts: plays"]);
        let totals = |report, has_succeeded| {
            let Counts { passed, failed } = counts(report, has_succeeded);
            (passed, failed)
        };
        assert_eq!(totals(&report, true), (2, 0));
        assert_eq!(totals(&report, false), (1, 1));
        assert_eq!(totals(&Value::Null, false), (0, 1));
    }
}
