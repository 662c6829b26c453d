//! Keeps the totals of a sweep's cells until its table is written. The columns depend on all of them,
//! and a million would not fit into memory, so they wait in a temporary file if they are many.

use bivouac::sweep::Sums;
use std::io::{self, BufRead, BufReader, BufWriter, Seek, Write};
use tempfile::SpooledTempFile;

/// Up to this many bytes of totals stay in memory.
const MEMORY_MAX: usize = 16 << 20;

/// The totals of the cells that a sweep has reached.
pub(crate) struct CellTotals {
    /// The totals of all runs together.
    pub(crate) all: Sums,
    /// The index of the first cell with a refused run.
    pub(crate) first_refused: Option<usize>,
    /// The cell and the number of the first run with an error.
    pub(crate) first_error: Option<(usize, u64)>,
    /// The last cell, which may get further runs.
    current: Option<(usize, Sums)>,
    /// The earlier cells, each as a line of JSON.
    earlier: BufWriter<SpooledTempFile>,
}

impl CellTotals {
    pub(crate) fn new() -> Self {
        let earlier = BufWriter::new(SpooledTempFile::new(MEMORY_MAX));
        Self {
            all: Sums::default(),
            first_refused: None,
            first_error: None,
            current: None,
            earlier,
        }
    }

    /// Adds the `sums` of further runs to the totals of the whole sweep.
    pub(crate) fn count(&mut self, cell: usize, sums: &Sums) {
        self.all.merge(sums);
        self.first_refused = self.first_refused.or((sums.refused > 0).then_some(cell));
        self.first_error = self.first_error.or(sums.first_error.map(|run| (cell, run)));
    }

    /// Adds the `sums` of further runs to the totals of `cell`. Cells must come in ascending order.
    pub(crate) fn keep(&mut self, cell: usize, sums: &Sums) -> io::Result<()> {
        if self.current.as_ref().is_some_and(|&(current, _)| current != cell) {
            self.close_cell()?;
        }
        self.current.get_or_insert_with(|| (cell, Sums::default())).1.merge(sums);
        Ok(())
    }

    fn close_cell(&mut self) -> io::Result<()> {
        // An interrupted sweep has not reached every cell.
        if let Some(cell) = self.current.take().filter(|(_, sums)| sums.runs + sums.refused > 0) {
            serde_json::to_writer(&mut self.earlier, &cell)?;
            writeln!(self.earlier)?;
        }
        Ok(())
    }

    /// Reads the index and the totals of each cell that was kept.
    pub(crate) fn read(&mut self) -> io::Result<impl Iterator<Item = io::Result<(usize, Sums)>>> {
        self.close_cell()?;
        self.earlier.rewind()?;
        let lines = BufReader::new(self.earlier.get_mut()).lines();
        Ok(lines.map(|line| Ok(serde_json::from_str(&line?)?)))
    }
}
