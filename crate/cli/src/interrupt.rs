//! Handles the signals that ask a subcommand to stop: Ctrl+C, SIGTERM, which a cluster sends at its
//! time limit, and SIGHUP, which means that the terminal is gone.
//!
//! A signal only sets a flag. The subcommand then starts no new work, waits for [`GRACE`] at most for
//! the work in progress, and saves what is finished. Finally the process dies of the signal, so that
//! a shell also ends the loop or script that has started it.

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use std::ffi::c_int;
use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use std::{process, thread};

/// The exit code by which a shell reports Ctrl+C.
const EXIT_INTERRUPTED: i32 = 130;
/// How long the command waits for unfinished work after a signal.
const GRACE: Duration = Duration::from_millis(500);
/// How often a waiting thread looks whether a signal has arrived.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The number of the signal that has arrived, or 0.
static SIGNAL: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);
static IS_OVERDUE: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Installs the handlers. If the process is still alive [`GRACE`] after a signal, `when_overdue` is
/// called on another thread, and a further Ctrl+C ends the process at once. An earlier one does not,
/// because programs such as `timeout` send each signal twice.
pub(crate) fn install_handlers(when_overdue: impl FnOnce() + Send + 'static) -> io::Result<()> {
    flag::register_conditional_default(SIGINT, IS_OVERDUE.clone())?;
    for signal in [SIGINT, SIGTERM].into_iter().chain(hangup_signal()) {
        flag::register_usize(signal, SIGNAL.clone(), signal as usize)?;
    }
    let watch = || {
        leave_to_other_threads();
        while !is_interrupted() {
            thread::sleep(POLL_INTERVAL);
        }
        thread::sleep(GRACE);
        IS_OVERDUE.store(true, Relaxed);
        when_overdue();
    };
    thread::Builder::new().spawn(watch).map(drop)
}

/// SIGHUP, unless the process was started to ignore it, as by `nohup`. Safe Rust cannot query that,
/// but a child inherits it, and then survives the signal.
#[cfg(unix)]
fn hangup_signal() -> Option<c_int> {
    let child = process::Command::new("/bin/sh").args(["-c", "kill -s HUP $$"]).status();
    (!child.is_ok_and(|status| status.success())).then_some(signal_hook::consts::SIGHUP)
}

#[cfg(not(unix))]
fn hangup_signal() -> Option<c_int> {
    None
}

/// Keeps this thread from handling the signals. In a pipeline, a signal also ends the input. The
/// thread that reads it must have run the handler by then, or it would take a partial result for a
/// complete one.
pub(crate) fn leave_to_other_threads() {
    #[cfg(unix)]
    {
        use nix::sys::signal::{SigSet, Signal};
        let signals = SigSet::from_iter([Signal::SIGINT, Signal::SIGTERM, Signal::SIGHUP]);
        signals.thread_block().expect("these signals can be blocked");
    }
}

/// Whether a signal has asked the subcommand to stop.
pub(crate) fn is_interrupted() -> bool {
    SIGNAL.load(Relaxed) != 0
}

/// Whether it is time to give up the work that was in progress when the signal arrived.
pub(crate) fn is_overdue() -> bool {
    IS_OVERDUE.load(Relaxed)
}

/// Flushes standard output, and ends the process as the signal would have without a handler.
pub(crate) fn die() -> ! {
    let _ = io::stdout().flush();
    // On Windows, this would exit with code 3, which has another meaning.
    if cfg!(unix)
        && let Ok(signal) = SIGNAL.load(Relaxed).try_into()
    {
        let _ = signal_hook::low_level::emulate_default_handler(signal);
    }
    process::exit(EXIT_INTERRUPTED)
}
