//! The budget of interpreter steps and memory that all nodes of a run share.
//!
//! Sizes are fixed estimates and are never measured, so a run exhausts its budget at the same step
//! on every machine.

use crate::error::Problem;
use std::cell::Cell;
use std::rc::Rc;

/// The default limit on the interpreter steps of a run, in millions.
pub const MILLION_STEPS: u32 = 50;
/// The memory limit of a run, in megabytes. The page has twice as much, and needs the rest to
/// display the run.
const MEMORY_LIMIT_MEGABYTES: u32 = 128;
const BYTES_MAX: u64 = MEMORY_LIMIT_MEGABYTES as u64 * 1_000_000;

/// Counts the steps and memory that a run has used, and enforces their limits. Clones share the
/// same counters.
#[derive(Clone, Debug)]
pub struct Budget(Rc<Used>);

#[derive(Debug, Default)]
struct Used {
    /// The limit on steps, in millions.
    millions: u32,
    steps: Cell<u64>,
    bytes: Cell<u64>,
    /// The steps of this budget and of its siblings.
    total: Rc<Cell<u64>>,
}

impl Default for Budget {
    fn default() -> Self {
        Self::new(MILLION_STEPS)
    }
}

impl Budget {
    pub(crate) const OUT_OF_MEMORY: Problem =
        Problem::RunMemory { megabytes: MEMORY_LIMIT_MEGABYTES };

    /// Creates a budget of `millions` million steps, with the standard memory limit.
    pub fn new(millions: u32) -> Self {
        Self(Rc::new(Used { millions, ..Used::default() }))
    }

    /// Creates a budget with the same limits but its own counters. Its steps also count towards
    /// [`Self::total_steps`].
    #[must_use]
    pub fn with_same_limits(&self) -> Self {
        let millions = self.0.millions;
        let total = self.0.total.clone();
        Self(Rc::new(Used { millions, total, ..Used::default() }))
    }

    /// The steps that this budget and all its siblings have counted together.
    pub fn total_steps(&self) -> u64 {
        self.0.total.get()
    }

    /// Charges `steps` to the budget.
    ///
    /// # Errors
    ///
    /// If the total now exceeds the limit on steps.
    pub fn spend(&self, steps: u64) -> Result<(), Problem> {
        self.0.steps.update(|before| before + steps);
        self.0.total.update(|before| before + steps);
        if self.0.steps.get() > u64::from(self.0.millions) * 1_000_000 {
            return Err(Problem::RunSteps { millions: self.0.millions });
        }
        Ok(())
    }

    /// Charges `bytes` of memory to the budget.
    ///
    /// # Errors
    ///
    /// If the total now exceeds the memory limit.
    pub fn allocate(&self, bytes: u64) -> Result<(), Problem> {
        self.0.bytes.update(|before| before + bytes);
        if self.0.bytes.get() > BYTES_MAX {
            return Err(Self::OUT_OF_MEMORY);
        }
        Ok(())
    }

    /// Returns `bytes` of memory that were charged with [`Self::allocate`].
    pub fn free(&self, bytes: u64) {
        self.0.bytes.update(|before| before - bytes);
    }

    /// The size to which a heap may grow before it exhausts the budget. `counted` is how many of
    /// that heap's bytes have already been charged.
    pub(crate) fn heap_bytes_max(&self, counted: u64) -> u64 {
        (BYTES_MAX + counted).saturating_sub(self.0.bytes.get())
    }
}
