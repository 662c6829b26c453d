//! A deterministic interpreter for a subset of Python 3.
//!
//! A program that runs here gives the same result in Python. If a program uses a feature that is
//! missing here, the error names it. A program has no clock, no files and no randomness of its own:
//! it asks its [`Host`]. Steps, memory and depth have limits that are the same on every machine.
//!
//! ```
//! use bivouac_interpreter::{Argument, Budget, Data, Machine, Program};
//! let program = Program::parse("def double(x):\n    return x + x\n").unwrap();
//! let mut machine = Machine::new(program.into(), &[], Budget::default(), &mut ()).unwrap();
//! let result = machine.call("double", vec![Argument::Data(Data::Int(21))], &mut ());
//! assert_eq!(result, Ok(Data::Int(42)));
//! ```

#![allow(clippy::cast_possible_wrap, reason = "no length comes near 2^63")]
#![allow(
    clippy::inline_always,
    reason = "measured; WebAssembly is optimised for size, and ignores hints"
)]

mod ast;
mod budget;
mod constants;
mod cost;
mod data;
mod error;
mod evaluator;
mod handlers;
mod heap;
mod host;
mod journal;
mod lexer;
mod library;
mod literal;
mod machine;
mod method;
mod parser;
mod resolver;
mod syntax;
mod value;

pub use ast::Program;
pub use budget::{Budget, MILLION_STEPS};
pub use constants::is_constant_name;
pub use data::{Arguments, Data, shortened, shortened_at_differences};
pub use error::{Error, Location, Problem, TracebackEntry};
pub use handlers::{HISTORY, Handler};
pub use heap::{Distinctions, Gauge, Revealed};
pub use host::Host;
pub use journal::{Change, Effects, Journal};
pub use lexer::source_text;
pub use machine::{Argument, FIELD_NAMES, FieldCopy, Machine, NODE, PropertyMachine, Shown};
