//! The CLI's CSV, as a spreadsheet and the Python package read it.

use bivouac::scenario::escape;
use serde_json::{Value, json};
use std::fs;

use crate::support::command::call;
use crate::support::folder::Folder;

/// Texts in which a formula follows each way to begin a cell.
fn texts_with_formulas() -> Vec<String> {
    let starts = ["", " ", "k,", "k;", "k; ", "k;\"", "k\t", "k\n", "k\r", "k;;"];
    let with_formulas = |start| ["=", "+", "-", "@"].map(|sign| format!("{start}{sign}1+1;"));
    starts.into_iter().flat_map(with_formulas).collect()
}

/// A program that uses each text as the kind of a message, as a field and as the name of a timer.
fn scenario(texts: &[String]) -> String {
    let program = format!(
        "def start(me):\n for text in {}:\n  me.send(1, kind=text, text=text)\n  me.wake_in(1, text)\ndef wake(me, name): pass",
        json!(texts)
    );
    format!("alg=program&n=2&py={}", escape(&program))
}

fn cells(table: &str, separator: u8) -> Vec<String> {
    let mut reader = csv::ReaderBuilder::new();
    let reader = reader.delimiter(separator).flexible(true).from_reader(table.as_bytes());
    let rows = reader.into_records().map(Result::unwrap);
    rows.flat_map(|row| row.iter().map(String::from).collect::<Vec<_>>()).collect()
}

#[test]
fn no_cell_is_a_formula_whichever_separator_a_spreadsheet_expects() {
    let texts = texts_with_formulas();
    for format in ["--format=csv", "--format=states"] {
        let table = call(&["run", &scenario(&texts), format], "").out;
        assert!(table.contains("1+1"), "{table}");
        for cell in b",;\t".iter().flat_map(|&separator| cells(&table, separator)) {
            assert!(!cell.trim_start().starts_with(['=', '+', '-', '@']), "{format}: {cell}");
        }
    }
    let table = call(&["run", &scenario(&texts), "--format=csv"], "").out;
    let fields: Vec<Value> = cells(&table, b',').iter().flat_map(|it| it.parse()).collect();
    for text in texts {
        assert!(fields.iter().any(|it| it["text"] == text), "the JSON has lost {text:?}");
    }
}

#[test]
fn the_python_package_gets_every_text_unchanged() {
    let texts = texts_with_formulas();
    let arguments = json!(["run", scenario(&texts), "--format=csv"]);
    let cells = cells(&call(&["--from-python"], &arguments.to_string()).out, b',');
    for text in texts {
        assert!(cells.contains(&text), "{text:?}");
    }
}

#[test]
fn only_a_csv_file_of_grades_begins_with_a_byte_order_mark() {
    let folder = Folder::new("excel");
    let (submission, out) = (folder.file("Müller.py"), folder.file("grades"));
    fs::write(&submission, "pass").unwrap();
    for (format, mark) in [("--format=csv", "\u{feff}"), ("--format=json", "")] {
        let grade = ["grade", "floodset", &submission, "--case=1", format];
        let printed = call(&grade, "").out;
        call(&[&grade[..], &["--out", &out]].concat(), "");
        assert!(printed.is_char_boundary(1) && printed.contains("Müller"), "{printed}");
        assert_eq!(fs::read_to_string(&out).unwrap(), format!("{mark}{printed}"));
    }
}
