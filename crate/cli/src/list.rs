//! `bivouac list`: the algorithms and the examples.

use crate::sentences;
use crate::style::{self, BOLD, paint};
use std::io::{self, Write};

/// The examples: name, title and text.
pub(crate) const EXAMPLES: &[(&str, &str, &str)] =
    include!(concat!(env!("OUT_DIR"), "/examples.rs"));

/// The name and the title of each algorithm.
pub(crate) fn algorithms() -> Vec<(&'static str, &'static str)> {
    let described = bivouac::describe();
    let title = |name| described.library.get(name).copied();
    let names = described.algorithms.iter().map(|algorithm| algorithm.name);
    names.map(|it| (it, title(it).unwrap_or_else(|| sentences::text("algorithms", it)))).collect()
}

/// The names of all algorithms and examples.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    algorithms().into_iter().map(|(name, _)| name).chain(EXAMPLES.iter().map(|(name, ..)| *name))
}

/// Prints both lists.
pub(crate) fn list() -> io::Result<u8> {
    let mut out = anstream::stdout();
    let examples = EXAMPLES.iter().map(|&(name, title, _)| (name, title)).collect();
    for (heading, entries) in [("Algorithms", algorithms()), ("Examples", examples)] {
        writeln!(out, "{}", paint(BOLD, heading))?;
        let rows = entries.iter().map(|(name, title)| vec![format!("  {name}"), (*title).into()]);
        style::align(&rows.collect::<Vec<_>>(), &mut out)?;
        writeln!(out)?;
    }
    writeln!(out, "For example: bivouac open seven-generals, or bivouac run raft n=5 loss=5%")
        .map(|()| 0)
}
