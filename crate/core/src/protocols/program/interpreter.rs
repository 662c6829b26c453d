//! The only way into the code that reads and runs programs.
//!
//! The page downloads this code only for programs. `crate/split` moves all that is reached only
//! through [`install_interpreter`] into a module of its own. Code that is also called directly
//! stays in the module that every reader downloads.

use super::{params, run, search, watch};
use crate::analysis::moment::{LineMoment, ProgramCall};
use crate::analysis::report::Output;
use crate::analysis::search::{Goal, SearchSteps};
use crate::protocol::{ContestedPayments, ProtocolRun};
use crate::scenario::{InputError, ParamReader, Scenario};
use crate::simulation::engine::{Engine, World};
use crate::terms::{NodeId, Tick};
use crate::trace::Record;
use bivouac_program::Program;
use std::sync::{Arc, OnceLock};

type BeginSearch = fn(&Scenario, Goal, u64) -> Result<Box<dyn SearchSteps>, InputError>;

/// The functions that need the interpreter.
pub(super) struct Interpreter {
    pub(super) read: fn(&mut ParamReader, String) -> (String, Arc<Program>),
    pub(super) start: fn(&Scenario, Record) -> Box<dyn ProtocolRun>,
    pub(super) about_payments: fn(&ContestedPayments, World) -> Box<Engine>,
    pub(super) output: fn(&Engine) -> Output,
    pub(super) search: BeginSearch,
    pub(super) last_call: fn(&Scenario, Tick, Option<NodeId>) -> Option<ProgramCall>,
    pub(super) line_moments: fn(&Scenario, u32) -> Vec<LineMoment>,
}

static INSTALLED: OnceLock<Interpreter> = OnceLock::new();

/// Lets the core run programs. Only WebAssembly needs this call. Before it, a scenario with a
/// program has the error `E_INTERPRETER`.
pub fn install_interpreter() {
    INSTALLED.get_or_init(|| Interpreter {
        read: params::program,
        start: |scenario, record| Box::new(run::ProgramRun::begin(scenario, record)),
        about_payments: run::about_payments,
        output: run::output,
        search: search::begin,
        last_call: watch::last_call,
        line_moments: watch::line_moments,
    });
}

/// The interpreter, or `None` until it is installed.
pub(super) fn installed() -> Option<&'static Interpreter> {
    #[cfg(not(target_family = "wasm"))]
    install_interpreter();
    INSTALLED.get()
}

/// The interpreter, for a valid scenario with a program.
pub(super) fn interpreter() -> &'static Interpreter {
    installed().expect("without the interpreter no scenario with a program is valid")
}
