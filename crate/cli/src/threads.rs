//! The threads on which `sweep`, `check` and `grade` work.

use clap::value_parser;
use std::io;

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
