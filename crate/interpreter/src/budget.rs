//! The steps and the memory that all nodes of a run may use together.
//!
//! Sizes are fixed estimates, never measured. So a run ends at the same step on every machine.

use crate::error::Problem;
use std::cell::Cell;
use std::rc::Rc;

/// The most steps of a run, in millions.
pub const MILLION_STEPS: u32 = 50;
/// The most memory of a run. The page has twice as much, and needs the rest to show the run.
const MEGABYTES: u32 = 128;
const BYTES_MAX: u64 = MEGABYTES as u64 * 1_000_000;

/// What a run has used. Its clones share the counts.
#[derive(Clone, Debug)]
pub struct Budget(Rc<Used>);

#[derive(Debug, Default)]
struct Used {
    /// The most steps, in millions.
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
    pub(crate) const OUT_OF_MEMORY: Problem = Problem::RunMemory { megabytes: MEGABYTES };

    /// A budget of so many million steps.
    pub fn new(millions: u32) -> Self {
        Self(Rc::new(Used { millions, ..Used::default() }))
    }

    /// A separate budget with the same limits.
    #[must_use]
    pub fn sibling(&self) -> Self {
        let millions = self.0.millions;
        let total = self.0.total.clone();
        Self(Rc::new(Used { millions, total, ..Used::default() }))
    }

    /// The steps that it and its siblings have counted.
    pub fn total_steps(&self) -> u64 {
        self.0.total.get()
    }

    /// Counts steps.
    ///
    /// # Errors
    /// The run has taken too many.
    pub fn spend(&self, steps: u64) -> Result<(), Problem> {
        self.0.steps.update(|before| before + steps);
        self.0.total.update(|before| before + steps);
        if self.0.steps.get() > u64::from(self.0.millions) * 1_000_000 {
            return Err(Problem::RunSteps { millions: self.0.millions });
        }
        Ok(())
    }

    /// Counts memory.
    ///
    /// # Errors
    /// The run needs too much.
    pub fn allocate(&self, bytes: u64) -> Result<(), Problem> {
        self.0.bytes.update(|before| before + bytes);
        if self.0.bytes.get() > BYTES_MAX {
            return Err(Self::OUT_OF_MEMORY);
        }
        Ok(())
    }

    /// Gives back memory that was counted.
    pub fn free(&self, bytes: u64) {
        self.0.bytes.update(|before| before - bytes);
    }

    /// The size to which a heap may grow, if `counted` of its bytes are in the budget already.
    pub(crate) fn heap_bytes_max(&self, counted: u64) -> u64 {
        (BYTES_MAX + counted).saturating_sub(self.0.bytes.get())
    }
}
