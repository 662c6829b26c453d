//! Colours and aligned tables for terminal output. `anstream` strips the colours unless a terminal
//! shows them.

use anstream::adapter::strip_str;
use anstyle::{AnsiColor, Style};
use std::fmt::Display;
use std::io::{self, Write};

pub(crate) const BOLD: Style = Style::new().bold();
pub(crate) const DIM: Style = Style::new().dimmed();
pub(crate) const GOOD: Style = AnsiColor::Green.on_default();
pub(crate) const BAD: Style = AnsiColor::Red.on_default().bold();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default();

/// Wraps `text` in the ANSI escape codes of `style`.
pub(crate) fn paint(style: Style, text: impl Display) -> String {
    format!("{style}{text}{style:#}")
}

/// Writes rows below a heading, without the columns that are empty in all rows.
pub(crate) fn write_table(
    heading: &[&str],
    rows: &[Vec<String>],
    out: &mut dyn Write,
) -> io::Result<()> {
    let is_used = |column: &usize| rows.iter().any(|row| !row[*column].is_empty());
    let columns: Vec<usize> = (0..heading.len()).filter(is_used).collect();
    if columns.is_empty() {
        return Ok(());
    }
    let mut lines = vec![columns.iter().map(|&column| paint(BOLD, heading[column])).collect()];
    lines.extend(rows.iter().map(|row| columns.iter().map(|&it| row[it].clone()).collect()));
    writeln!(out)?;
    write_aligned(&lines, out)
}

/// Writes lines with aligned columns.
pub(crate) fn write_aligned(lines: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    let length = |cell: &str| strip_str(cell).map(|part| part.chars().count()).sum::<usize>();
    let width = |column: usize| lines.iter().map(|line| length(&line[column])).max();
    let widths: Vec<usize> = (0..lines[0].len()).filter_map(width).collect();
    for line in lines {
        let padded =
            |(cell, width): (&String, &usize)| cell.clone() + &" ".repeat(width - length(cell));
        let cells: Vec<String> = line.iter().zip(&widths).map(padded).collect();
        writeln!(out, "{}", cells.join("  ").trim_end())?;
    }
    Ok(())
}
