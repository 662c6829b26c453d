//! Converts message fields to and from the text of a schedule entry.
//!
//! Python has no literal for a message or a signed value that is nested in a field, so entries
//! write them as `Message_(sender=0, …)` and `Signed_(value='a', signers=[0])`.

use bivouac_interpreter::{Arguments, Data};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Each type of record, with the constructor name that schedule entries use for it.
const RECORD_CONSTRUCTORS: [(&str, &str); 2] =
    [("message", "Message_"), ("signed value", "Signed_")];

/// Formats message fields as the arguments of a schedule entry, such as `term=3, kind='vote'`.
pub fn write_fields(mut named: Vec<(String, Data)>) -> String {
    fn write(data: &mut Data) {
        data.parts_mut().into_iter().for_each(write);
        if let Data::Record(kind, fields) = data
            && let Some((_, name)) = RECORD_CONSTRUCTORS.iter().find(|(known, _)| known == kind)
        {
            let state = Arguments { values: Vec::new(), named: std::mem::take(fields) };
            *data = Data::Instance((*name).into(), Box::new(state));
        }
    }
    for (_, data) in &mut named {
        write(data);
    }
    Arguments { values: Vec::new(), named }.to_string()
}

/// A cache of the results of [`read_fields`]. The checker's runs often repeat the lies of an
/// earlier run, and parsing them again would take a fifth of the time when checking the library's
/// QBFT.
#[derive(Default)]
struct ParsedFields {
    by_text: BTreeMap<String, Vec<(String, Data)>>,
    text_bytes: usize,
}

/// The cache [`ParsedFields`] is cleared when its texts exceed this many bytes.
const PARSED_BYTES_MAX: usize = 1_000_000;

thread_local! {
    static PARSED: RefCell<ParsedFields> = RefCell::default();
}

/// Parses the message fields in the text of a schedule entry. This is the inverse of
/// [`write_fields`].
pub(crate) fn read_fields(text: &str) -> Option<Vec<(String, Data)>> {
    PARSED.with_borrow_mut(|parsed| {
        if let Some(known) = parsed.by_text.get(text) {
            return Some(known.clone());
        }
        let fields = parse_fields(text)?;
        if parsed.text_bytes > PARSED_BYTES_MAX {
            *parsed = ParsedFields::default();
        }
        parsed.text_bytes += text.len();
        parsed.by_text.insert(text.into(), fields.clone());
        Some(fields)
    })
}

fn parse_fields(text: &str) -> Option<Vec<(String, Data)>> {
    fn read(data: &mut Data) {
        data.parts_mut().into_iter().for_each(read);
        if let Data::Instance(name, state) = data
            && let Some((kind, _)) = RECORD_CONSTRUCTORS.iter().find(|(_, known)| known == name)
        {
            *data = Data::Record(kind, std::mem::take(&mut state.named));
        }
    }
    let mut named = Arguments::parse(text)?.named;
    for (_, data) in &mut named {
        read(data);
    }
    Some(named)
}
