//! Real networks: the file of `--edges`, and the networkx graphs of the Python package.

use crate::error::{Error, Result};
use crate::{text_file, texts};
use bivouac::edge_list::{EdgeList, FILE_MAX};
use serde_json::{Value, json};
use std::io::{self, Write};
use std::path::Path;

/// Reads an edge list, prints its notice, and returns its settings.
pub(crate) fn read(path: &Path) -> Result<String> {
    let file = path.display();
    // Comments may have any encoding, so it is the parser that looks for invalid bytes.
    let (text, _) =
        text_file::read_lossy(path, FILE_MAX).map_err(|error| Error::unreadable(path, &error))?;
    let list = EdgeList::parse(&text)
        .map_err(|error| Error::Usage(format!("{file}: {}", texts::edge_list_error(&error))))?;
    eprintln!("bivouac: {file}: {}", notice_lines(&list).join(" "));
    Ok(list.settings)
}

/// Prints the settings, the notice and the id of each label for a `graph` such as `[["x", "y"],
/// [[0, 1]]]`, as JSON.
pub(crate) fn convert_and_print(graph: &str) -> Result<u8> {
    let (labels, pairs): (Vec<_>, Vec<_>) = serde_json::from_str(graph).map_err(io::Error::from)?;
    let list = EdgeList::new(&labels, &pairs)
        .map_err(|error| Error::Usage(format!("edges: {}", texts::edge_list_error(&error))))?;
    writeln!(io::stdout(), "{}", json!([list.settings, notice_lines(&list), list.ids]))?;
    Ok(0)
}

fn notice_lines(list: &EdgeList) -> Vec<String> {
    let parts = [json!(list.counts), json!(list.quotes)];
    let fields: Value = parts.iter().filter_map(Value::as_object).flat_map(Clone::clone).collect();
    list.notice.iter().map(|code| texts::translate("edge-list", code, &fields)).collect()
}
