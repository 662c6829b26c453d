//! The threads on which `sweep`, `check` and `grade` work.

use crate::interrupt::{POLL_INTERVAL, is_overdue};
use clap::value_parser;
use std::panic::{self, AssertUnwindSafe};
use std::sync::mpsc::{self, Receiver};
use std::{io, thread};

/// The stack of each thread that runs programs, which may recurse deeply.
pub(crate) const STACK_BYTES: usize = 16 << 20;

/// The option `--threads`.
#[derive(clap::Args)]
pub(crate) struct Threads {
    /// The number of threads to use. The default is one per CPU core. This option does not affect
    /// the results.
    #[arg(long, allow_negative_numbers = true, value_parser = value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

impl Threads {
    /// Starts the global thread pool that all parallel iterators use.
    ///
    /// # Errors
    ///
    /// If the system cannot create a thread.
    pub(crate) fn start(&self) -> io::Result<()> {
        // For 0 threads, rayon uses one per core.
        let pool = rayon::ThreadPoolBuilder::new().num_threads(self.threads.map_or(0, usize::from));
        pool.stack_size(STACK_BYTES).build_global().map_err(io::Error::other)
    }
}

/// Work on the thread pool that its caller can give up after a signal. A parallel iterator would
/// wait for it, and a single run can take minutes.
pub(crate) struct Task<T>(Receiver<thread::Result<T>>);

impl<T: Send + 'static> Task<T> {
    /// Queues `work`. Tasks start in the order of these calls.
    pub(crate) fn spawn(work: impl FnOnce() -> T + Send + 'static) -> Self {
        let (sender, receiver) = mpsc::sync_channel(1);
        rayon::spawn_fifo(move || drop(sender.send(panic::catch_unwind(AssertUnwindSafe(work)))));
        Self(receiver)
    }

    /// Waits for the result. Returns `None` if the work goes on for too long after a signal.
    pub(crate) fn wait(self) -> Option<T> {
        let result = loop {
            if is_overdue() {
                break self.0.try_recv().ok()?;
            }
            if let Ok(result) = self.0.recv_timeout(POLL_INTERVAL) {
                break result;
            }
        };
        Some(result.unwrap_or_else(|panic| panic::resume_unwind(panic)))
    }
}
