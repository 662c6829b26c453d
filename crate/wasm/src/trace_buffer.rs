//! Writes the encoded trace piece by piece into a JavaScript `ArrayBuffer`, because the WebAssembly
//! memory has no room for both a long trace and its encoding.

use bivouac::trace::encode::Sink;
use js_sys::Uint8Array;

/// A [`Sink`] that writes into a JavaScript byte array.
#[derive(Default)]
pub(crate) struct TraceBuffer {
    pub(crate) bytes: Uint8Array,
    written: u32,
}

impl Sink for TraceBuffer {
    fn reserve(&mut self, bytes: usize) {
        self.bytes = Uint8Array::new_with_length(bytes as u32);
    }

    fn write(&mut self, part: &[u8]) {
        let end = self.written + part.len() as u32;
        self.bytes.subarray(self.written, end).copy_from(part);
        self.written = end;
    }
}
