//! Reads standard input line by line. A line that is too long for a scenario is measured, but not
//! kept. A line that is not valid UTF-8 is an error like any other wrong line.

use bivouac::InputError;
use bivouac::scenario::{Allowed, Reason, SCENARIO};
use std::io::{self, BufRead};

/// How long the address of the page before the scenario may be.
const ADDRESS_MAX: usize = 4_096;

/// How many bytes are shown before the first invalid one.
const BEFORE: usize = 20;

/// The text of a line, or what is wrong with it.
pub(crate) type Line = Result<String, InputError>;

/// The next line, without its line end; `None` at the end of the input.
///
/// # Errors
/// The input cannot be read.
pub(crate) fn next(input: &mut impl BufRead) -> io::Result<Option<Line>> {
    let limit = bivouac::TEXT_MAX;
    let (mut kept, mut length) = (Vec::new(), 0);
    loop {
        let piece = input.fill_buf()?;
        if piece.is_empty() && length == 0 {
            return Ok(None);
        }
        let end = piece.iter().position(|&byte| byte == b'\n');
        let text = &piece[..end.unwrap_or(piece.len())];
        let room = (limit + ADDRESS_MAX).saturating_sub(length);
        kept.extend_from_slice(&text[..text.len().min(room)]);
        length += text.len();
        let (over, used) = (end.is_some() || piece.is_empty(), text.len());
        input.consume(used + usize::from(end.is_some()));
        if over {
            let long = kept.len() < length;
            let line = if long {
                Err(InputError::too_long(SCENARIO, length, limit))
            } else {
                text_of(kept)
            };
            return Ok(Some(line));
        }
    }
}

/// The text, without the byte order mark that some editors put before it.
fn text_of(bytes: Vec<u8>) -> Line {
    let text = String::from_utf8(bytes);
    text.map(|text| text.trim_start_matches('\u{feff}').to_owned()).map_err(|error| {
        let (bytes, at) = (error.as_bytes(), error.utf8_error().valid_up_to());
        let got = String::from_utf8_lossy(&bytes[at.saturating_sub(BEFORE)..]).into_owned();
        InputError::new(Reason::Unreadable, SCENARIO, &got, Allowed::Utf8)
    })
}
