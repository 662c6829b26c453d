//! Connects the core to the browser at start-up: installs the browser's Unicode functions, and
//! turns panics into JavaScript exceptions.

use bivouac::scenario::unicode;
use js_sys::{JsString, RegExp};
use wasm_bindgen::prelude::wasm_bindgen;

/// Runs when the WebAssembly module is initialised. From then on, a panic throws its message as a
/// JavaScript exception, so that an error report can include it. The instance cannot be used after
/// a panic.
#[wasm_bindgen(start)]
pub fn start() {
    std::panic::set_hook(Box::new(|panic| wasm_bindgen::throw_str(&panic.to_string())));
    let to_nfc = |text: &str| String::from(JsString::from(text).normalize("NFC"));
    let is_combining_mark = |c: char| RegExp::new("^\\p{M}", "u").test(c.encode_utf8(&mut [0; 4]));
    unicode::install_unicode_functions(to_nfc, is_combining_mark);
}
