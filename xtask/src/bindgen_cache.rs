//! Skips wasm-bindgen for a wasm module that has not changed.
//!
//! Trunk runs wasm-bindgen on every module after every edit, even a CSS edit, which is slow for
//! large debug modules. Under `--watch`, [`crate::wrapper`] sends those calls here.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

/// Runs the real wasm-bindgen (`program`), unless its existing output was generated from an
/// identical input module.
pub fn run(program: &Path, arguments: &[OsString]) -> Result<()> {
    let bind = || {
        let status = Command::new(program).args(arguments).status()?;
        ensure!(status.success(), "wasm-bindgen ended with {status}");
        Ok(())
    };
    let Some((input, output)) = input_and_output_paths(arguments) else {
        return bind();
    };

    // Compare the module with a saved copy, because Cargo updates its timestamp even when the
    // contents do not change.
    let module = fs::read(input).with_context(|| format!("cannot read {}", input.display()))?;
    let last_input = output.with_extension("input");
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();

    // Distrust an output newer than the saved copy: a plain `trunk build` may have generated it
    // from another module.
    let is_ours = modified(&output).is_some_and(|time| Some(time) <= modified(&last_input));
    let is_up_to_date = is_ours && fs::read(&last_input)? == module;
    if !is_up_to_date {
        bind()?;
        fs::write(last_input, module)?;
    }
    Ok(())
}

/// Returns the paths of the wasm modules that wasm-bindgen reads and writes, or `None` if
/// `arguments` do not give both.
fn input_and_output_paths(arguments: &[OsString]) -> Option<(&Path, PathBuf)> {
    let words = || arguments.iter().filter_map(|word| word.to_str());
    let value = |flag| words().find_map(|word| word.strip_prefix(flag));
    let input = words().find(|word| word.ends_with(".wasm"))?;
    let output = Path::new(value("--out-dir=")?).join(format!("{}_bg.wasm", value("--out-name=")?));
    Some((Path::new(input), output))
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use xshell::Shell;

    use super::*;

    #[test]
    fn only_a_changed_module_or_a_missing_output_is_bound_again() {
        let temporary = Shell::new().unwrap().create_temp_dir().unwrap();
        let folder = temporary.path().to_str().unwrap();
        let [input, output, log] =
            ["a.wasm", "a_bg.wasm", "log"].map(|name| format!("{folder}/{name}"));
        let script = format!("cp {input} {output}; cat {input} >> {log}");
        let arguments = [
            "-c",
            &script,
            &format!("--out-dir={folder}"),
            "--out-name=a",
            &input,
        ];
        let bind = |module: &str| {
            fs::write(&input, module).unwrap();
            run(Path::new("sh"), &arguments.map(OsString::from)).unwrap();
        };
        ["1", "1", "2", "2", "1"].into_iter().for_each(bind);
        fs::remove_file(&output).unwrap();
        bind("1");
        assert_eq!(fs::read_to_string(&log).unwrap(), "1211");
    }
}
