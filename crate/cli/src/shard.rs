//! Shards of a sweep, and `bivouac merge`, which puts them together. The table is the same as from
//! one machine, byte for byte.
//!
//! A shard consists of JSON lines: a header, then a line for each block. They are merged block by
//! block, so no shard has to fit into memory.

use crate::output::{file_error, invalid_input};
use crate::sentences;
use crate::table::{BlockResult, Destination, Each, Table};
use bivouac::MAJOR_VERSION;
use bivouac::sweep::{Block, Grid};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

/// One of several parts of a sweep. Each part gets the next block in turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Shard {
    /// Which part, from 1.
    pub(crate) part: u64,
    /// Of how many.
    pub(crate) of: u64,
}

/// Reads `2/8`.
pub(crate) fn parse(text: &str) -> Result<Shard, String> {
    let numbers = text.split_once('/').map(|(part, of)| (part.parse(), of.parse()));
    match numbers {
        Some((Ok(part), Ok(of))) if (1..=of).contains(&part) => Ok(Shard { part, of }),
        _ => Err("allowed: I/N with I from 1 to N, such as 2/8".into()),
    }
}

/// The first line of a shard.
#[derive(Serialize, Deserialize)]
struct Header {
    /// The grid.
    sweep: serde_json::Value,
    each: Each,
    /// The major version of Bivouac.
    engine: u32,
    shard: Shard,
}

/// Any other line.
#[derive(Serialize, Deserialize)]
struct Line {
    cell: usize,
    /// The number of the block's first run.
    from: u64,
    result: BlockResult,
}

/// Begins a shard.
pub(crate) fn write_header(
    grid: &Grid,
    each: Each,
    shard: Shard,
    out: &mut impl Write,
) -> io::Result<()> {
    let header = Header { sweep: serde_json::to_value(grid)?, each, engine: MAJOR_VERSION, shard };
    writeln!(out, "{}", serde_json::to_string(&header)?)
}

/// Adds a block to a shard.
pub(crate) fn write_block(
    block: &Block,
    result: BlockResult,
    out: &mut impl Write,
) -> io::Result<()> {
    let line = Line { cell: block.cell, from: block.seeds.start, result };
    writeln!(out, "{}", serde_json::to_string(&line)?)
}

/// What to merge.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The files that `bivouac sweep --shard` wrote, all of them, in any order.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    #[command(flatten)]
    destination: Destination,
}

/// Merges what the arguments name.
pub(crate) fn merge(arguments: &Arguments) -> io::Result<u8> {
    let (header, mut readers) = open_all(&arguments.files)?;
    let grid = Grid::from_json(&header.sweep)
        .map_err(|error| readers[0].error(sentences::error(&error)))?;
    let mut table = Table::open(&grid, header.each, &arguments.destination)?;
    for (block, part) in grid.blocks().zip((0..readers.len()).cycle()) {
        let reader = &mut readers[part];
        let line = reader.read_line()?;
        if !line.ends_with(b"\n") {
            return Err(reader.error("the shard is incomplete"));
        }
        let Line { cell, from, result } =
            serde_json::from_slice(&line).map_err(|error| reader.error(error))?;
        if (cell, from) != (block.cell, block.seeds.start) || !table.allows(&block, &result) {
            return Err(reader.error("this is not the next block of the shard"));
        }
        table.push(&block, &result)?;
    }
    for reader in &mut readers {
        if !reader.read_line()?.is_empty() {
            return Err(reader.error("the shard has more lines than blocks"));
        }
    }
    table.write_cells(&[])?;
    table.finish()
}

/// Checks that the files are all shards of one sweep. Returns the first header, and the readers in
/// the order of their parts.
fn open_all(files: &[PathBuf]) -> io::Result<(Header, Vec<Reader<'_>>)> {
    let (first, _) = Reader::open(&files[0])?;
    let (other, of) = (files[0].display(), first.shard.of);
    let mut readers = BTreeMap::new();
    for file in files {
        let (Header { sweep, each, engine, shard }, reader) = Reader::open(file)?;
        let (name, part) = (file.display(), shard.part);
        let error = if engine != first.engine {
            let version = first.engine;
            format!(
                "{name} was made with version {engine} of Bivouac, {other} with version {version}"
            )
        } else if (&sweep, each, shard.of) != (&first.sweep, first.each, of) {
            format!("{name} and {other} belong to different sweeps")
        } else if !(1..=of).contains(&part) {
            format!("{name} claims to be part {part} of {of}")
        } else if readers.insert(part, reader).is_some() {
            format!("{name}: shard {part}/{of} is given twice")
        } else {
            continue;
        };
        return Err(invalid_input(error));
    }
    if let Some(part) = (1..=of).find(|part| !readers.contains_key(part)) {
        let more = of - readers.len() as u64 - 1;
        let rest = if more > 0 { format!("and {more} more are") } else { "is".into() };
        let error = format!("shard {part}/{of} {rest} missing: merge all shards at once");
        return Err(invalid_input(error));
    }
    Ok((first, readers.into_values().collect()))
}

/// A position in a shard. The file is opened for each line, because a sweep may have more shards
/// than a process may have open files.
struct Reader<'a> {
    path: &'a Path,
    offset: u64,
    line: u64,
}

impl<'a> Reader<'a> {
    fn open(path: &'a Path) -> io::Result<(Header, Self)> {
        let mut reader = Self { path, offset: 0, line: 0 };
        let line = reader.read_line()?;
        let header = serde_json::from_slice(&line).map_err(|error| {
            let reason = if line.is_empty() { "it is empty".into() } else { error.to_string() };
            invalid_input(format!("{} is not a shard of a sweep: {reason}", path.display()))
        })?;
        Ok((header, reader))
    }

    /// The next line with its line end; empty at the end of the file.
    fn read_line(&mut self) -> io::Result<Vec<u8>> {
        let mut line = Vec::new();
        let length = File::open(self.path).and_then(|mut file| {
            file.seek(SeekFrom::Start(self.offset))?;
            BufReader::new(file).read_until(b'\n', &mut line)
        });
        self.offset += length.map_err(|error| file_error(self.path, &error))? as u64;
        self.line += 1;
        Ok(line)
    }

    /// An error in the line that was read last.
    fn error(&self, message: impl Display) -> io::Error {
        invalid_input(format!("{}, line {}: {message}", self.path.display(), self.line))
    }
}
