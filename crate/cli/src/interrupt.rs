//! Ctrl+C, for the subcommands that then write what they have so far.

use signal_hook::consts::SIGINT;
use signal_hook::flag;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, LazyLock};

pub(crate) const EXIT_INTERRUPTED: u8 = 130;

static INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// From now on, only a second Ctrl+C ends the process.
pub(crate) fn catch() -> io::Result<()> {
    flag::register_conditional_default(SIGINT, INTERRUPTED.clone())?;
    flag::register(SIGINT, INTERRUPTED.clone()).map(drop)
}

/// Whether the user has pressed Ctrl+C.
pub(crate) fn is_interrupted() -> bool {
    INTERRUPTED.load(Relaxed)
}
