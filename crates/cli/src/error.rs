//! Errors and their exit codes.

use std::process::ExitCode;

use highwater_raster::RasterError;

pub type Result<T = ()> = std::result::Result<T, Error>;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Invalid arguments or input. The message says where, what was found and what was expected.
    #[error("{0}")]
    Input(String),
    /// `import --fail-on-risk` found a risk.
    #[error("risk: {0}")]
    Risk(String),
    /// `import --fail-on-risk` could not rule out a risk.
    #[error("unknown: {0}")]
    Unknown(String),
    #[error("cannot write {target}: {source}")]
    Write {
        target: String,
        source: std::io::Error,
    },

    #[error(transparent)]
    Raster(#[from] RasterError),
    #[error(transparent)]
    Png(#[from] highwater_lab::export::png::PngError),
}

impl Error {
    /// Invalid input, with one line per problem.
    pub fn lines(problems: impl IntoIterator<Item = String>) -> Error {
        let lines: Vec<_> = problems.into_iter().collect();
        Error::Input(lines.join("\n"))
    }

    /// An invalid option value. clap adds the option and the value.
    pub fn expected(what: &str) -> Error {
        Error::Input(format!("expected {what}"))
    }

    pub fn exit_code(&self) -> ExitCode {
        match self {
            Error::Input(_) | Error::Raster(RasterError::TooLarge { .. }) => ExitCode::from(2),
            _ => ExitCode::FAILURE,
        }
    }
}

/// Fails if there are any problems.
pub fn reject(problems: impl IntoIterator<Item = String>) -> Result {
    let mut problems = problems.into_iter().peekable();
    match problems.peek() {
        Some(_) => Err(Error::lines(problems)),
        None => Ok(()),
    }
}
