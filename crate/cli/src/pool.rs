//! Computes the blocks of a sweep on all cores. They are computed in any order, and their results
//! are returned in the order of the blocks. Ctrl+C stops the work.

use crate::output::EXIT_STOPPED;
use crate::progress;
use bivouac::sweep::{Block, Grid};
use indicatif::HumanCount;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use std::collections::BTreeMap;
use std::io;
use std::num::NonZero;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread;

/// Which blocks of a grid, on how many threads.
pub(crate) struct Pool<'a> {
    pub(crate) grid: &'a Grid,
    /// The first block, and the distance from one block to the next.
    pub(crate) first: u64,
    pub(crate) step: u64,
    /// How many threads; `None` for as many as there are cores.
    pub(crate) threads: Option<u16>,
}

/// How the work ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    /// How many blocks were done.
    pub(crate) blocks: u64,
    /// How many there are in all.
    pub(crate) of: u64,
}

impl Progress {
    /// Whether the work was stopped before its end.
    pub(crate) fn stopped(self) -> bool {
        self.blocks < self.of
    }
}

/// How many blocks may be begun before the next result is taken. This limits the memory.
const AHEAD: u64 = 1024;

/// No code that holds the lock can panic.
const NO_PANIC: &str = "no thread panics while it holds the lock";

/// What the threads share.
struct QueueState<T> {
    /// How many blocks were begun, and how many results were taken.
    begun: u64,
    taken: u64,
    ready: BTreeMap<u64, T>,
    working: usize,
    closed: bool,
}

/// The blocks that are computed, and the results that have not been taken.
struct BlockQueue<T> {
    state: Mutex<QueueState<T>>,
    changed: Condvar,
}

impl<T> BlockQueue<T> {
    fn state(&self) -> MutexGuard<'_, QueueState<T>> {
        self.state.lock().expect(NO_PANIC)
    }

    /// The next block to compute. Waits if too many results have not been taken.
    fn next(&self, count: u64, stop: &AtomicBool) -> Option<u64> {
        let mut state = self.state();
        while !state.closed && state.begun < count && state.begun >= state.taken + AHEAD {
            state = self.changed.wait(state).expect(NO_PANIC);
        }
        if state.closed || state.begun >= count || stop.load(Ordering::Relaxed) {
            return None;
        }
        state.begun += 1;
        Some(state.begun - 1)
    }

    fn put(&self, number: u64, result: T) {
        self.state().ready.insert(number, result);
        self.changed.notify_all();
    }

    /// The next result in order, when it is ready; `None` if no more will come.
    fn take(&self) -> Option<(u64, T)> {
        let mut state = self.state();
        loop {
            let due = state.taken;
            if let Some(result) = state.ready.remove(&due) {
                state.taken += 1;
                self.changed.notify_all();
                return Some((due, result));
            }
            if state.working == 0 {
                return None;
            }
            state = self.changed.wait(state).expect(NO_PANIC);
        }
    }

    fn close(&self) {
        self.state().closed = true;
        self.changed.notify_all();
    }
}

/// A thread that computes blocks. Even if it panics, it is no longer counted as working.
struct Worker<'a, T>(&'a BlockQueue<T>);

impl<T> Drop for Worker<'_, T> {
    fn drop(&mut self) {
        self.0.state().working -= 1;
        self.0.changed.notify_all();
    }
}

impl Pool<'_> {
    /// How many blocks it has.
    fn count(&self) -> u64 {
        self.grid.block_count().saturating_sub(self.first).div_ceil(self.step)
    }

    /// Computes every block on several threads, and passes the results in order to `take` on this
    /// one. After Ctrl+C no new block begins. A second Ctrl+C ends the command at once.
    ///
    /// # Errors
    /// The first error of `take`, which ends the work.
    pub(crate) fn run<T: Send>(
        &self,
        compute: impl Fn(&Block) -> T + Sync,
        mut take: impl FnMut(&Block, T) -> io::Result<()>,
    ) -> io::Result<Progress> {
        let all = self.count();
        let cores = || thread::available_parallelism().map_or(1, NonZero::get);
        let threads = self.threads.map_or_else(cores, usize::from);
        // More threads than blocks would have nothing to do.
        let threads = threads.min(usize::try_from(all).unwrap_or(usize::MAX)).max(1);
        let state = QueueState {
            begun: 0,
            taken: 0,
            ready: BTreeMap::new(),
            working: threads,
            closed: false,
        };
        let queue = BlockQueue { state: Mutex::new(state), changed: Condvar::new() };
        let stop = stop_flag()?;
        let block = |number| self.grid.block(self.first + number * self.step);
        let progress_bar = progress::bar(all, "{wide_bar} {percent}%, {msg} runs, {eta} left");
        let worker = || {
            let worker = Worker(&queue);
            while let Some(number) = worker.0.next(all, &stop) {
                worker.0.put(number, compute(&block(number)));
            }
        };
        let (mut blocks, mut runs) = (0, 0);
        let result = thread::scope(|scope| {
            for _ in 0..threads {
                scope.spawn(worker);
            }
            while let Some((number, result)) = queue.take() {
                let block = block(number);
                if let Err(error) = take(&block, result) {
                    queue.close();
                    return Err(error);
                }
                blocks += 1;
                runs += block.seeds.end - block.seeds.start;
                progress_bar.set_message(HumanCount(runs).to_string());
                progress_bar.inc(1);
            }
            Ok(())
        });
        progress_bar.finish_and_clear();
        result.map(|()| Progress { blocks, of: all })
    }
}

/// A flag that is set by Ctrl+C. A second Ctrl+C ends the command at once.
fn stop_flag() -> io::Result<Arc<AtomicBool>> {
    let stop = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        flag::register_conditional_shutdown(signal, EXIT_STOPPED.into(), Arc::clone(&stop))?;
        flag::register(signal, Arc::clone(&stop))?;
    }
    Ok(stop)
}
