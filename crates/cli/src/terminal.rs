//! All output goes through this module, which escapes control characters.

use std::borrow::Cow;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, Write};
use std::time::{Duration, Instant};

use crate::error::{Error, Result};

/// Writes to standard output. A closed pipe (`| head`) is not an error.
pub fn print(text: &str) -> Result {
    ignore_broken_pipe(
        EscapedStdout
            .write_all(text.as_bytes())
            .and_then(|()| EscapedStdout.flush()),
    )
}

fn ignore_broken_pipe(written: io::Result<()>) -> Result {
    match written {
        Err(source) if source.kind() != ErrorKind::BrokenPipe => Err(Error::Write {
            target: "standard output".to_owned(),
            source,
        }),
        _ => Ok(()),
    }
}

/// Writes a value to standard output as indented JSON.
pub fn print_json(value: &impl serde::Serialize) -> Result {
    stream_json(|out| serde_json::to_writer_pretty(out, value))
}

/// Writes a value to standard output as one line of JSON.
pub fn print_json_line(value: &impl serde::Serialize) -> Result {
    stream_json(|out| serde_json::to_writer(out, value))
}

fn stream_json(
    write: impl FnOnce(&mut BufWriter<EscapedStdout>) -> serde_json::Result<()>,
) -> Result {
    let mut out = BufWriter::new(EscapedStdout);
    let written = write(&mut out).map_err(io::Error::from);
    ignore_broken_pipe(
        written
            .and_then(|()| writeln!(out))
            .and_then(|()| out.flush()),
    )
}

/// A writer to standard output that escapes control characters. Each write must hold whole UTF-8
/// characters, as the writes of `serde_json` do.
struct EscapedStdout;

impl Write for EscapedStdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        io::stdout().write_all(escape(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stdout().flush()
    }
}

/// Writes a message to standard error.
pub fn warn(message: &str) {
    write_stderr(&(escape(message.trim_end()) + "\n"));
}

fn write_stderr(text: &str) {
    // There is nowhere left to report a failure.
    let _ = io::stderr().write_all(text.as_bytes());
}

/// Escapes characters that could control the terminal or reorder its text: ESC becomes `\u001b`.
/// This is JSON's syntax, so JSON output keeps its meaning.
fn escape(text: &str) -> Cow<'_, str> {
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\n')) {
        return Cow::Borrowed(text);
    }

    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        let reorders_text = matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if reorders_text || (c.is_control() && !matches!(c, '\n' | '\t')) {
            escaped += &format!("\\u{:04x}", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    Cow::Owned(escaped)
}

/// Shows progress on standard error: one updating line in a terminal, an occasional line in a log.
pub struct ProgressLine {
    /// The earliest time at which the next update is printed.
    due: Instant,
    /// The width of the line that is on the screen.
    width: usize,
}

impl ProgressLine {
    /// Work that finishes sooner prints nothing.
    const DELAY: Duration = Duration::from_secs(2);

    pub fn start() -> Self {
        ProgressLine {
            due: Instant::now() + Self::DELAY,
            width: 0,
        }
    }

    pub fn update(&mut self, message: &str) {
        let now = Instant::now();
        if now < self.due {
            return;
        }

        if io::stderr().is_terminal() {
            self.width = self.width.max(message.len());
            write_stderr(&format!("\r{message:0$}", self.width));
            self.due = now + Duration::from_millis(200);
        } else {
            warn(message);
            self.due = now + Duration::from_secs(5);
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.width > 0 {
            write_stderr(&format!("\r{}\r", " ".repeat(self.width)));
        }
    }
}
