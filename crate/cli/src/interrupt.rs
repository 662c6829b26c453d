//! Handles Ctrl+C for the subcommands that keep their partial results when they are interrupted.

use signal_hook::consts::SIGINT;
use signal_hook::flag;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, LazyLock};

pub(crate) const EXIT_INTERRUPTED: u8 = 130;

static INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Installs the handler for Ctrl+C. The first Ctrl+C then only sets a flag, and a second one ends
/// the process.
pub(crate) fn install_handler() -> io::Result<()> {
    flag::register_conditional_default(SIGINT, INTERRUPTED.clone())?;
    flag::register(SIGINT, INTERRUPTED.clone()).map(drop)
}

/// Keeps this thread from handling Ctrl+C. In a pipeline, Ctrl+C also ends the input. The thread that
/// reads it must have run the handler by then, or it would take a partial result for a complete one.
#[cfg(unix)]
pub(crate) fn leave_to_other_threads() {
    use nix::sys::signal::{SigSet, Signal};
    SigSet::from(Signal::SIGINT).thread_block().expect("SIGINT can be blocked");
}

/// The exit code of a subcommand: `code`, unless the user has pressed Ctrl+C.
pub(crate) fn exit_code_or(code: u8) -> u8 {
    if is_interrupted() { EXIT_INTERRUPTED } else { code }
}

/// Whether the user has pressed Ctrl+C.
pub(crate) fn is_interrupted() -> bool {
    INTERRUPTED.load(Relaxed)
}
