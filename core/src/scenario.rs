//! The script language, which describes the input of a run.
//!
//! A [`Scenario`] has settings, an optional initial state and a list of steps. Parse it from text
//! or build it as a value, then pass it to [`sim::run`](crate::sim::run()). The language reference
//! is `docs/scenario-language.md` in Highwater's repository.
//!
//! ```
//! use highwater_core::kafka::ids::{BrokerId, Millis};
//! use highwater_core::scenario::{self, Action, Step, When};
//!
//! let mut scenario = scenario::parse("at 1s produce").unwrap();
//! scenario::names::set(&mut scenario.settings, "acks", "1").unwrap();
//! scenario.steps.push(Step {
//!     when: When::After(Millis(10)),
//!     action: Action::Kill(BrokerId(1)),
//! });
//!
//! // Parsing validates a scenario. Validate it again after changing it in code.
//! assert!(scenario::check::check(&scenario).is_empty());
//! assert_eq!(scenario::print(&scenario), "set acks=1\nat 1s produce\nafter 10ms kill 1\n");
//! ```
//!
//! Each [`ScriptError`] has a position and, where possible, a suggestion:
//!
//! ```
//! let errors = highwater_core::scenario::parse("at 1s prodcue").unwrap_err();
//! assert_eq!((errors[0].line, errors[0].column), (1, 7));
//! assert_eq!(errors[0].instead.as_deref(), Some("produce"));
//! ```

mod arguments;
pub mod check;
mod convert;
#[doc(hidden)]
pub mod error;
mod expand;
#[cfg(feature = "json")]
#[doc(hidden)]
pub mod file;
mod form;
mod informal;
#[cfg(feature = "json")]
#[doc(hidden)]
pub mod json;
#[cfg(feature = "json")]
mod json_item;
#[cfg(feature = "json")]
mod json_repair;
mod leader_alias;
mod lexer;
mod lists;
pub mod names;
#[doc(hidden)]
pub mod normalize;
#[doc(hidden)]
pub mod notices;
#[doc(hidden)]
pub mod parser;
mod placement;
#[doc(hidden)]
pub mod printer;
mod quorum;
mod script;
mod setup;
mod shorthand;
mod step_line;
#[doc(hidden)]
pub mod time;
#[doc(hidden)]
pub mod title;
#[cfg(feature = "json")]
#[doc(hidden)]
pub mod trace;
mod traffic;
#[doc(hidden)]
pub mod unmodelled;
mod usage;
#[doc(hidden)]
pub mod value;
#[doc(hidden)]
pub mod verbs;
mod words;

pub use error::{Counted, Expected, ScriptError, SettingError};
#[cfg(feature = "json")]
pub use json::{from_json, to_json};
pub use parser::parse;
pub use placement::{Placement, Voter};
pub use printer::{print, print_action, print_step, print_when};
pub use script::{Script, Statement, StepOrigin};
pub use traffic::Traffic;
pub use usage::Usage;
pub use value::{
    Action, ConfigChange, ElectionKind, Produce, Scenario, Start, StartReplica, Step, When,
};
pub use words::nearest;
