//! The trace as CSV: a line for each row, with names instead of numbers. Missing values are empty.

use bivouac::trace::{CHANGE_NAMES, Changes, EVENT_NAMES, NO_VALUE, NONE, Trace};
use bivouac::{Alphabet, Value};
use std::io::{self, Write};

/// Writes the header and every row.
pub(crate) fn rows(trace: &Trace, alphabet: Alphabet, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "row,time,kind,node,peer,message,cause,value,round,message_kind,fields")?;
    let rows = trace.rows();
    let number = |number: u32| if number == NONE { String::new() } else { number.to_string() };
    for row in 0..rows.time.len() {
        let value = rows.value[row];
        let known = (value != NO_VALUE).then(|| alphabet.name(Value(value)));
        writeln!(
            out,
            "{row},{},{},{},{},{},{},{},{},{},{}",
            rows.time.at(row),
            EVENT_NAMES[usize::from(rows.kind[row])],
            number(rows.node[row]),
            number(rows.peer[row]),
            number(rows.message[row]),
            number(rows.cause[row]),
            known.unwrap_or_default(),
            rows.round[row],
            cell(trace.descriptions().kind(rows.message[row] as usize)),
            cell(trace.descriptions().fields.at(rows.message[row] as usize)),
        )?;
    }
    Ok(())
}

/// Writes the header and every change of a state or a timer. A last line says if more are missing.
pub(crate) fn changes(changes: &Changes, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "time,node,instance,kind,name,value")?;
    for (index, time) in changes.time.iter().enumerate() {
        let (node, instance) = (changes.node[index], changes.instance[index]);
        let kind = CHANGE_NAMES[usize::from(changes.kind[index])];
        let (name, value) = (cell(changes.name.at(index)), cell(changes.value.at(index)));
        writeln!(out, "{time},{node},{instance},{kind},{name},{value}")?;
    }
    changes.truncated.map_or(Ok(()), |time| writeln!(out, "{time},,,truncated,,"))
}

/// A text of a program as a cell. One that a spreadsheet would take for a formula gets an
/// apostrophe in front, and control characters are escaped.
fn cell(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@']) && text.parse::<f64>().is_err();
    let mut cell = String::from(if formula { "'" } else { "" });
    for character in text.chars() {
        match character {
            '"' => cell.push_str("\"\""),
            _ if character.is_control() => {
                cell.extend(format!("\\u{:04x}", character as u32).chars());
            }
            _ => cell.push(character),
        }
    }
    if cell.contains(['"', ',']) { format!("\"{cell}\"") } else { cell }
}
