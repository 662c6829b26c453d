//! `bivouac merge`: puts the shards of a sweep together. The table is the same as from one machine,
//! byte for byte.

mod cells;
mod runs;

use crate::arrow::is_arrow;
use crate::sentences;
use crate::shard::Header;
use crate::table::{self, Format};
use bivouac::sweep::Grid;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// What to merge.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The files that `bivouac sweep --shard` wrote, all of them, in any order.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The format of the table. Without it, cells in a terminal are a table for people, and
    /// everything else is csv.
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file instead of standard output. It appears when it is complete.
    #[arg(long)]
    out: Option<PathBuf>,
}

/// Merges what the arguments name.
pub(crate) fn merge(arguments: &Arguments) -> ExitCode {
    for file in &arguments.files {
        if let Err(error) = File::open(file) {
            let message = format!("{}: {error}", file.display());
            return table::failed(&io::Error::new(error.kind(), message));
        }
    }
    let of_runs = arguments.files.first().is_some_and(|file| is_arrow(file));
    let merged = if of_runs {
        runs::open_all(&arguments.files).map(|mut shards| {
            let format = arguments.format.unwrap_or(Format::Csv);
            let out = table::open(arguments.out.as_deref(), format);
            let written = out.and_then(|out| shards.write(format, out));
            table::finish(written, &shards.grid, false, None)
        })
    } else {
        cells::add_up(&arguments.files).map(|(grid, cells)| {
            let path = arguments.out.as_deref();
            let format = arguments.format.unwrap_or_else(|| table::usual_format(path));
            let out = table::open(path, format);
            let written = out.and_then(|out| table::write(&grid, &cells, format, &[], out));
            table::finish(written, &grid, false, None)
        })
    };
    merged.unwrap_or_else(|message| table::refuse(&message))
}

/// The sweep of the first shard. All other shards must belong to it, too.
#[derive(Default)]
struct Sweep {
    first: Option<(Header, PathBuf)>,
}

impl Sweep {
    /// Checks the header of a shard.
    fn add(&mut self, header: Header, file: &Path) -> Result<(), String> {
        let name = file.display();
        match &self.first {
            None => self.first = Some((header, file.into())),
            Some((first, _)) if header.fits(first) => {}
            Some((first, other)) if header.engine != first.engine => {
                return Err(format!(
                    "{name} was made with version {} of Bivouac, {} with version {}",
                    header.engine,
                    other.display(),
                    first.engine
                ));
            }
            Some((_, other)) => {
                return Err(format!("{name} and {} belong to different sweeps", other.display()));
            }
        }
        Ok(())
    }

    /// The grid of the sweep.
    fn grid(&self) -> Result<Grid, String> {
        let (header, file) = self.first.as_ref().ok_or("there is nothing to merge")?;
        Grid::from_json(&header.sweep)
            .map_err(|error| format!("{}: {}", file.display(), sentences::error(&error)))
    }
}

fn parse<T: serde::de::DeserializeOwned>(line: &str) -> Result<T, serde_json::Error> {
    serde_json::from_str(line)
}
