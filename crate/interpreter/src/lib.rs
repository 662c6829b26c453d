//! A deterministic interpreter for a subset of Python 3.
//!
//! [`Program`] is a parsed source, and a [`Machine`] is one running copy of it. Values cross the
//! boundary as [`Data`]. This crate knows nothing about the simulation.
//!
//! The interpreter follows Python, apart from the differences that `docs/programs.md` lists under
//! "Which Python". If a program uses a feature that is missing here, the error names it.
//!
//! A program has no clock, no files and no randomness of its own: it asks its [`Host`]. Steps,
//! memory and depth are counted by fixed rules and never measured (`cost.rs`), so their limits are
//! hit at the same point on every machine.
//!
//! The interpreter walks the syntax tree with a single evaluator (`evaluator.rs`). Its speed comes
//! from work done before a run: the resolver puts variables on a stack unless a closure or a
//! generator may keep them, and marks the operands that can be read without recursion
//! (`evaluator/operands.rs`). Every fast path either gives the same result as the general path, or
//! leaves the work to it.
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
pub use handlers::{HISTORY_PARAMETER, Handler};
pub use heap::Gauge;
pub use host::Host;
pub use journal::{Change, Effects, Journal};
pub use lexer::source_text;
pub use machine::{Argument, FIELD_NAMES, FieldCopy, Machine, PropertyMachine, Shown};
