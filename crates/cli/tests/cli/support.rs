//! Starts the binary, and checks its output.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;

pub fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Runs `highwater` in the repository root, with `input` on standard input.
pub fn highwater(command: &str, arguments: &[&str], input: &str) -> Output {
    highwater_in(&repository(), command, arguments, input)
}

/// Runs `highwater` in `folder`, with `input` on standard input.
pub fn highwater_in(folder: &Path, command: &str, arguments: &[&str], input: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_highwater"))
        .arg(command)
        .args(arguments)
        .current_dir(folder)
        .env_remove("HIGHWATER_ADDRESS")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary starts");
    // A command that rejects its arguments closes the pipe early.
    let _ = child
        .stdin
        .take()
        .expect("a pipe")
        .write_all(input.as_bytes());
    child.wait_with_output().expect("the binary exits")
}

/// The standard output of a command that must succeed.
pub fn success(output: Output) -> String {
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

/// The message of a command that must reject its input.
pub fn rejection(output: Output) -> String {
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    assert!(output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

/// Asserts that `now` has every key of `released`, with a value of the same type.
pub fn assert_has_shape(now: &Value, released: &Value, path: &str) {
    let kind = std::mem::discriminant::<Value>;
    assert_eq!(kind(now), kind(released), "{path}: {released} became {now}");

    for (key, value) in released.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        let found = now.get(key).unwrap_or_else(|| panic!("{path} is gone"));
        assert_has_shape(found, value, &path);
    }
    for (index, value) in released.as_array().into_iter().flatten().enumerate() {
        assert_has_shape(&now[index], value, &format!("{path}[{index}]"));
    }
}
